package dev.refundfence.services;

import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/** The project's folders, and file operations that throw unchecked exceptions. */
public final class Folders {
    private static final Path HOME = findHome();

    private Folders() {}

    /** The root of the project's checkout, as an absolute path. */
    public static Path home() {
        return HOME;
    }

    /**
     * The system property {@code refunds.home}, which {@code ./refunds} sets. Without it, as under Maven or an IDE, the nearest folder at
     * or above the working directory that contains {@code mvnw}.
     */
    private static Path findHome() {
        String given = System.getProperty("refunds.home", "");
        Path start = Path.of(given).toAbsolutePath().normalize();
        return given.isEmpty()
                ? Stream.iterate(start, Objects::nonNull, Path::getParent)
                        .filter(folder -> Files.exists(folder.resolve("mvnw")))
                        .findFirst()
                        .orElse(start)
                : start;
    }

    /** The folder for generated and downloaded files, which Git ignores. */
    static Path cache() {
        return create(home().resolve(".cache"));
    }

    static Path create(Path folder) {
        try {
            return Files.createDirectories(folder.toAbsolutePath().normalize());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the folder " + folder, e);
        }
    }

    /** Creates the folder if necessary and restricts it to its owner. */
    public static Path createPrivate(Path folder) {
        try {
            return Files.setPosixFilePermissions(create(folder), PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot restrict the folder " + folder + " to its owner", e);
        }
    }

    /** Creates a temporary folder. It is deleted when this JVM ends, after the services that use it have stopped. */
    public static Path createTemporary(String name) {
        try {
            Path folder = Files.createTempDirectory(name);
            AtExit.add(() -> delete(folder));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the temporary folder " + name, e);
        }
    }

    /** Deletes a file, or a folder and everything in it. Does nothing if the path does not exist. */
    static void delete(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(folder)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot delete the folder " + folder, e);
        }
    }

    /** Copies a database server's data folder, without the socket that the server has left in it. {@code to} must not exist. */
    static void copyDataFolder(Path from, Path to) {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(path -> !path.endsWith("mysql.sock")).toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot copy " + from + " to " + to, e);
        }
    }

    static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** The lines of a text file; empty if it does not exist. Invalid UTF-8 is replaced, because logs may contain any bytes. */
    static List<String> readLines(Path file) {
        return readLines(file, 0);
    }

    static List<String> readLines(Path file, long skippedBytes) {
        try {
            byte[] all = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
            int from = (int) Math.min(skippedBytes, all.length);
            return new String(all, from, all.length - from, StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    static Properties readPropertiesIfPresent(Path file) {
        return Files.exists(file) ? readProperties(file) : new Properties();
    }

    static Properties readProperties(Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            Properties properties = new Properties();
            properties.load(reader);
            return properties;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }
}
