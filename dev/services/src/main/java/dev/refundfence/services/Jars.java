package dev.refundfence.services;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Copies the built jars to a folder from which they can run. */
public final class Jars {
    private Jars() {}

    static Path application() {
        return Folders.home().resolve("src/target/refunds-exec.jar");
    }

    static Path ledger() {
        return Folders.home().resolve("ledger/target/ledger-exec.jar");
    }

    /**
     * The Java arguments that run the production jar of the ledger (this project's own payment provider) with the fault injection jar on
     * its class path. Both jars are first copied into the folder.
     */
    static List<String> ledgerArgsWithFaultInjection(Path folder) {
        Path ledger = unpack(ledger(), folder);
        Path faults = copy(Folders.home().resolve("dev/ledger-faults/target/ledger-faults.jar"), folder);
        try (JarFile jar = new JarFile(ledger.toFile())) {
            String main = jar.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
            return List.of("-cp", ledger + File.pathSeparator + faults, main);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + ledger, e);
        }
    }

    /**
     * Unpacks a Spring Boot jar and returns the jar to start. Unpacked, a service starts twice as fast, and a later build cannot
     * replace the jar under a running JVM.
     *
     * @throws ServiceMissingException if it is not built
     */
    public static Path unpack(Path jar, Path folder) {
        return copyOncePerBuild(jar, folder, Jars::extract);
    }

    /** Copies a jar into the folder without unpacking it, so that a later build cannot replace it under a running JVM. */
    static Path copy(Path jar, Path folder) {
        return copyOncePerBuild(
                jar,
                folder,
                (from, to) -> Files.copy(from, Files.createDirectory(to).resolve(from.getFileName())));
    }

    private interface CopyOrExtract {
        void run(Path jar, Path folder) throws IOException;
    }

    private static Path copyOncePerBuild(Path jar, Path folder, CopyOrExtract transfer) {
        if (!Files.isRegularFile(jar)) {
            throw new ServiceMissingException(jar + " is not built. Run: ./refunds build");
        }
        Path jars = Folders.create(folder.resolve("jars"));
        Path target = jars.resolve(jar.getFileName() + "-" + contentHash(jar));
        if (!Files.exists(target)) {
            transferAtomically(jar, jars, target, transfer);
            deleteOldCopies(jars, jar.getFileName() + "-");
        }
        return target.resolve(jar.getFileName());
    }

    /** Tells two builds apart. Modification times cannot, because reproducible builds all have the same. */
    private static String contentHash(Path jar) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            String entries = zip.stream()
                    .map(entry -> entry.getName() + " " + entry.getCrc())
                    .collect(Collectors.joining("\n"));
            return "" + UUID.nameUUIDFromBytes(entries.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + jar, e);
        }
    }

    /**
     * Fills a temporary folder and renames it to {@code target}, so that nobody sees a half-filled folder. If another
     * process gets there first, its copy is used.
     */
    private static void transferAtomically(Path jar, Path jars, Path target, CopyOrExtract transfer) {
        try {
            Path staging = Files.createTempDirectory(jars, "half");
            try {
                transfer.run(jar, staging.resolve("all"));
                Files.move(staging.resolve("all"), target, StandardCopyOption.ATOMIC_MOVE);
            } catch (FileSystemException taken) {
                if (!Files.exists(target)) {
                    throw taken;
                }
            } finally {
                Folders.delete(staging);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot unpack " + jar + " to " + target, e);
        }
    }

    /** Deletes all but the two newest copies of a jar. A service that is still stopping may run from the second newest. */
    private static void deleteOldCopies(Path jars, String name) {
        try (Stream<Path> copies = Files.list(jars)) {
            copies.filter(build -> build.getFileName().toString().startsWith(name))
                    .sorted(Comparator.comparingLong(
                                    (Path build) -> build.toFile().lastModified())
                            .reversed())
                    .skip(2)
                    .forEach(Folders::delete);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + jars, e);
        }
    }

    /** Unpacks the jar with the {@code extract} tool that Spring Boot puts into each executable jar. */
    private static void extract(Path jar, Path folder) {
        List<String> tool =
                Processes.javaCommand(List.of("-XX:TieredStopAtLevel=1", "-Djarmode=tools", "-jar", "" + jar));
        tool.addAll(List.of("extract", "--destination", "" + folder));
        ChildProcess.run(tool, folder.resolveSibling("extract.log"), Duration.ofMinutes(3));
    }
}
