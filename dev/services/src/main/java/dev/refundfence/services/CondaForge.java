package dev.refundfence.services;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs from conda-forge, installed once under {@code .cache/conda-forge}. */
public enum CondaForge {
    MYSQL("mysql-server", "mysqld"),
    /** MySQL's client programs. {@code mysql} and {@code mysqlbinlog} are in the same folder as {@code mysqldump}. */
    MYSQL_CLIENT("mysql-client", "mysqldump"),
    HELM("kubernetes-helm", "helm"),
    TEMPORAL("temporalio-cli", "temporal");

    static final String NO_INSTALLER = "micromamba, mamba or conda must be on the PATH";

    private static final String PLATFORM = (System.getProperty("os.name") + "-" + System.getProperty("os.arch"))
            .toLowerCase(Locale.ROOT)
            .replace(" ", "");

    private final String packageName;
    private final String programName;

    CondaForge(String packageName, String programName) {
        this.packageName = packageName;
        this.programName = programName;
    }

    /** Prints the path of the program that the first argument names, such as {@code HELM}. The script {@code .ci/release} runs this. */
    public static void main(String[] arguments) {
        System.out.println(valueOf(arguments[0])
                .findOnPathOrInstall(Progress.printingTo(System.err))
                .orElseThrow(() -> new ServiceMissingException(NO_INSTALLER)));
    }

    /** The program on the PATH, or else conda-forge's build; empty if that must be installed and the PATH has no installer. */
    public Optional<Path> findOnPathOrInstall(Progress progress) {
        return Processes.findOnPath(programName).or(() -> findOrInstall(progress));
    }

    /**
     * Returns the path of conda-forge's build, installing it at first use; empty if that needs an installer and the PATH has none.
     *
     * @throws ServiceMissingException if the installation fails, or no checksums are pinned for this platform
     */
    Optional<Path> findOrInstall(Progress progress) {
        Optional<Path> installer = Stream.of("micromamba", "mamba", "conda")
                .flatMap(name -> Processes.findOnPath(name).stream())
                .findFirst();
        return findOrInstall(progress, Folders.cache().resolve("conda-forge"), installer);
    }

    Optional<Path> findOrInstall(Progress progress, Path root, Optional<Path> installer) {
        // Before the pins are read, so that a Mac without conda is not told that its platform has none.
        if (installer.isEmpty() && !Files.exists(root)) {
            return Optional.empty();
        }
        List<String> pins = pins(PLATFORM);
        // Each set of pinned versions gets its own folder, because a server may still be running from an older set.
        Path folder = root.resolve(packageName + "-" + Integer.toHexString(pins.hashCode()));
        // Test JVMs start at the same time. The lock lets one install while the others wait.
        try (FolderLock lock = FolderLock.acquireWhenFree(folder)) {
            Path prefix = lock.folder().resolve("env");
            Path installedMarker = prefix.resolveSibling("installed");
            if (!Files.exists(installedMarker)) {
                if (installer.isEmpty()) {
                    return Optional.empty();
                }
                progress.say("installing " + packageName + " from conda-forge (once)");
                try {
                    install(installer.get(), prefix, pins);
                } catch (ServiceMissingException failed) {
                    progress.say("retrying: " + failed.getMessage());
                    install(installer.get(), prefix, pins);
                }
                // This marker file is written last, so that an interrupted installation is repeated.
                Folders.write(installedMarker, "");
            }
            return Optional.of(prefix.resolve("bin").resolve(programName));
        }
    }

    /** The pinned versions and checksums of the package and its dependencies, one a line, as {@code .ci/pin} writes them. */
    List<String> pins(String platform) {
        String file = "/conda-forge/" + packageName + "." + platform + ".txt";
        try (InputStream lock = CondaForge.class.getResourceAsStream(file)) {
            if (lock == null) {
                throw new ServiceMissingException("no checksums of " + packageName + " are pinned for " + platform
                        + "; install it yourself and put " + programName + " on the PATH");
            }
            return new String(lock.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static void install(Path installer, Path prefix, List<String> pins) {
        Folders.delete(prefix);
        Path file = prefix.resolveSibling("pins.txt");
        Folders.write(file, String.join("\n", pins));
        ChildProcess.run(
                List.of(
                        "" + installer,
                        "create",
                        "--yes",
                        "--no-deps",
                        "--prefix",
                        "" + prefix,
                        "--override-channels",
                        "--channel",
                        "conda-forge",
                        "--file",
                        "" + file),
                prefix.resolveSibling("install.log"),
                Duration.ofMinutes(10));
        // An installer may ignore the checksums that we pass. But it verifies each download against the channel's
        // checksum and records that in conda-meta, so comparing the record with our pin verifies the download.
        for (String pin : pins) {
            String build = pin.replaceFirst("==(.*)\\[build=(.*),.*", "-$1-$2");
            String sha256 = pin.replaceFirst(".*sha256=(.*)]", "\"sha256\": \"$1\"");
            if (Folders.readLines(prefix.resolve("conda-meta/" + build + ".json")).stream()
                    .noneMatch(line -> line.contains(sha256))) {
                throw new ServiceMissingException(build + " does not have the pinned checksum");
            }
        }
    }
}
