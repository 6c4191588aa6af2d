package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.services.Ports;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;

/** A PostgreSQL server in a temporary folder. */
final class PostgresServer {

    // PostgreSQL refuses to run as root.
    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private @Nullable Path programs;
    private @Nullable Path folder;

    /** Returns the URL, user and password. Skips the test unless PostgreSQL is on the {@code PATH} or in Debian's default location. */
    List<String> start() throws IOException, InterruptedException {
        Optional<Path> found = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .map(Path::of),
                        Stream.ofNullable(new File("/usr/lib/postgresql").listFiles())
                                .flatMap(Stream::of)
                                .map(version -> version.toPath().resolve("bin")))
                .filter(place -> Files.isExecutable(place.resolve("initdb")))
                .findFirst();
        assumeTrue(found.isPresent() || System.getenv("POSTGRES_REQUIRED") != null, "needs PostgreSQL's initdb");
        programs = found.orElseThrow();
        folder = Files.createTempDirectory("refunds-postgres");
        String password = UUID.randomUUID().toString();
        Files.writeString(folder.resolve("password"), password);
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        int port = Ports.reserveFree();
        run(
                "initdb",
                "-D",
                "data",
                "-U",
                "shop",
                "--pwfile=password",
                "-A",
                "scram-sha-256",
                "-E",
                "UTF8",
                "--no-locale",
                "--no-sync");
        run("pg_ctl", "-D", "data", "-l", "log", "-o", "-F -h 127.0.0.1 -k '' -p " + port, "start");
        return List.of("jdbc:postgresql://127.0.0.1:" + port + "/postgres", "shop", password);
    }

    void stop() throws IOException, InterruptedException {
        if (folder != null) {
            run("pg_ctl", "-D", "data", "-m", "immediate", "stop");
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private void run(String program, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(IS_ROOT ? List.of("setpriv", "--reuid=nobody") : List.of());
        command.add(programs.resolve(program).toString());
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
