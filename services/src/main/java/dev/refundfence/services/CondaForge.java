package dev.refundfence.services;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs that conda-forge builds from their makers' sources, installed once under {@code .cache/conda-forge}. */
enum CondaForge {
    MYSQL("mysql-server==9.6.0", "mysqld"),
    TEMPORAL("temporalio-cli==1.7.0", "temporal");

    static final String NO_INSTALLER = "none of micromamba, mamba and conda is on the PATH";

    private final String spec;
    private final String program;

    CondaForge(String spec, String program) {
        this.spec = spec;
        this.program = program;
    }

    /**
     * The program, installed now if need be; empty if there is nothing to install it with.
     *
     * @throws ServiceMissingException if the installation fails
     */
    Optional<Path> program(Progress progress) {
        Optional<Path> installer = Stream.of("micromamba", "mamba", "conda")
                .flatMap(name -> Executables.find(name).stream())
                .findFirst();
        return program(progress, Home.cache().resolve("conda-forge"), installer);
    }

    Optional<Path> program(Progress progress, Path root, Optional<Path> installer) {
        // Test JVMs start side by side: one installs, the others wait for it.
        try (FolderLock lock = FolderLock.await(root.resolve(spec.replace("==", "-")))) {
            Path prefix = lock.folder().resolve("env");
            Path done = prefix.resolveSibling("installed");
            if (!Files.exists(done)) {
                if (installer.isEmpty()) {
                    return Optional.empty();
                }
                progress.say("installing " + spec + " from conda-forge into " + prefix + " (once)");
                try {
                    install(installer.get(), prefix);
                } catch (ServiceMissingException failed) {
                    progress.say("trying once more: " + failed.getMessage());
                    install(installer.get(), prefix);
                }
                // Last, so that an installation that broke off is done again.
                Folders.write(done, "");
            }
            return Optional.of(prefix.resolve("bin").resolve(program));
        }
    }

    private void install(Path installer, Path prefix) {
        Folders.delete(prefix);
        Child.run(
                List.of(
                        "" + installer,
                        "create",
                        "--yes",
                        "--quiet",
                        "--prefix",
                        "" + prefix,
                        "--override-channels",
                        "--channel",
                        "conda-forge",
                        spec),
                prefix.resolveSibling("install.log"),
                Duration.ofMinutes(10));
    }
}
