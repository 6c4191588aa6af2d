package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import dev.refundfence.services.Ports;
import dev.refundfence.services.StackPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** The project's files in a temporary folder, as after a clone, and a shell there. Its stack and its shop take free ports. */
record ProjectCopy(Path folder, int shopPort) {

    /** Shares only the downloaded servers with the project. */
    static ProjectCopy make() throws IOException, InterruptedException {
        ProjectCopy copy = new ProjectCopy(Folders.createTemporary("refunds-copy"), Ports.reserveFree());
        copy.run("""
                (cd '%1$s' && tar -c --exclude=target --exclude=.cache --exclude=.git --exclude=node_modules .) | tar -x
                mkdir -p .cache '%1$s/.cache/conda-forge'
                ln -s '%1$s/.cache/conda-forge' .cache/conda-forge
                """.formatted(Folders.home()));
        return copy;
    }

    /** Shares the project's jars too. Its {@code ./refunds} builds nothing, and runs the commands on this JVM's class path. */
    static ProjectCopy alreadyBuilt() throws IOException, InterruptedException {
        ProjectCopy copy = new ProjectCopy(Folders.createTemporary("refunds-copy"), Ports.reserveFree());
        Files.writeString(copy.folder.resolve("refunds"), """
                #!/bin/sh
                export JDK_JAVA_OPTIONS=@.mvn/short-lived.options
                exec java -cp '%s' %s "$@"
                """.formatted(
                        System.getProperty("java.class.path"), DevMain.class.getName()));
        copy.run("""
                chmod +x refunds
                mkdir -p .cache '%1$s/.cache/conda-forge'
                for shared in .mvn docker-compose.yml src ledger dev .cache/conda-forge; do ln -s '%1$s'/$shared $shared; done
                """.formatted(Folders.home()));
        return copy;
    }

    Path stack() {
        return folder.resolve(".cache/stack");
    }

    /** Not started yet. The script ends at the first command that fails. */
    ProcessBuilder shell(String script) {
        ProcessBuilder shell = new ProcessBuilder("sh", "-ec", script).directory(folder.toFile());
        for (StackPort port : StackPort.values()) {
            shell.environment().put(port.variable(), "0");
        }
        // With Docker, up would leave volumes behind.
        shell.environment().put("TEST_SERVERS", "path,conda-forge,embedded");
        shell.environment().put("SHOP_PORT", "" + shopPort);
        shell.environment()
                .merge(
                        "PATH",
                        Path.of(System.getProperty("java.home"), "bin").toString(),
                        (path, java) -> java + ":" + path);
        return shell.redirectErrorStream(true);
    }

    /** Returns what the script has printed. */
    String run(String script) throws IOException, InterruptedException {
        Path output = Files.createTempFile(Folders.createTemporary("refunds-output"), "sh", ".log");
        Process process = shell(script).redirectOutput(output.toFile()).start();
        if (!process.waitFor(15, TimeUnit.MINUTES)) {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
        assertThat(process.waitFor()).as("%s", Files.readString(output)).isZero();
        return Files.readString(output);
    }

    String runAsCaller(String script) throws IOException, InterruptedException {
        return run(". .cache/stack/caller.env\n" + script);
    }
}
