package dev.refundfence.app.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What each version promised, in one folder for each version. See docs/how-to/release.md. */
final class Records {
    static final Path HOME = Path.of(System.getProperty("refunds.home"));
    private static final Path FOLDER = HOME.resolve("src/test/resources/released");

    private Records() {}

    /** Writes only with {@code -Drelease.record=VERSION}. */
    static void recordIfAsked(String file, String text) throws IOException {
        String version = System.getProperty("release.record", "");
        if (!version.isEmpty()) {
            Files.writeString(Files.createDirectories(FOLDER.resolve(version)).resolve(file), text);
        }
    }

    /** The text of that file, by version. */
    static Map<String, String> read(String file) throws IOException {
        Map<String, String> texts = new LinkedHashMap<>();
        try (Stream<Path> folders = Files.list(FOLDER)) {
            for (Path folder : folders.filter(Files::isDirectory).sorted().toList()) {
                texts.put(folder.getFileName().toString(), Files.readString(folder.resolve(file)));
            }
        }
        return texts;
    }

    /** The files below the folder whose names end so, sorted. */
    static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .sorted()
                    .toList();
        }
    }
}
