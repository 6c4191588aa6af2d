package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Installs packages from PyPI into a virtual environment of their own, so that the machine's Python stays unchanged. */
public final class PythonPackages {
    private static final Duration VENV_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration INSTALL_TIMEOUT = Duration.ofMinutes(5);

    private PythonPackages() {}

    /**
     * Returns a Python with exactly these packages, cached between runs; empty if Python is not installed.
     *
     * @param name the name of its folder in the cache
     * @param pinned the lines of a requirements file, with hashes. They must include all dependencies.
     * @throws ServiceMissingException if the installation fails
     */
    public static Optional<Path> findOrInstallPythonWith(String name, List<String> pinned) {
        // Each set of pinned versions gets its own folder, because pip does not check the hashes of installed packages.
        Path folder = Folders.cache().resolve(name + "-" + Integer.toHexString(pinned.hashCode()));
        Path installed = folder.resolve("installed.txt");
        Path python = folder.resolve("bin/python");
        if (Folders.readLines(installed).equals(pinned)) {
            return Optional.of(python);
        }
        return Processes.findOnPath("python3").map(found -> {
            install(found, folder, pinned);
            // This marker file is written last, so that an interrupted installation is repeated.
            Folders.write(installed, String.join("\n", pinned));
            return python;
        });
    }

    private static void install(Path python3, Path folder, List<String> packages) {
        // Two builds at once must not install into one folder.
        try (FolderLock lock = FolderLock.acquireWhenFree(folder.resolveSibling(folder.getFileName() + "-install"))) {
            Path log = lock.folder().resolve("install.log");
            ChildProcess.run(List.of(python3.toString(), "-m", "venv", folder.toString()), log, VENV_TIMEOUT);
            String pip = folder.resolve("bin/pip").toString();
            Path file = folder.resolve("requirements.txt");
            Folders.write(file, String.join("\n", packages));
            ChildProcess.run(
                    List.of(pip, "install", "--quiet", "--no-deps", "--require-hashes", "-r", "" + file),
                    log,
                    INSTALL_TIMEOUT);
        }
    }
}
