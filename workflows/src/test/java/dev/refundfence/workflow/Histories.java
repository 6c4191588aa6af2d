package dev.refundfence.workflow;

import io.temporal.common.WorkflowExecutionHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The recorded workflow histories, in one folder for each version. See docs/how-to/release.md. */
final class Histories {
    static final Path MODULE = Path.of(System.getProperty("refunds.home"), "workflows");
    private static final Path FOLDER = MODULE.resolve("src/test/resources/histories");

    private Histories() {}

    /** Names such as {@code 0.1.0/cancelled.json}. */
    static List<String> all() throws IOException {
        try (Stream<Path> files = Files.walk(FOLDER)) {
            return files.map(file -> FOLDER.relativize(file).toString())
                    .filter(name -> name.endsWith(".json"))
                    .sorted()
                    .toList();
        }
    }

    static String read(String name) throws IOException {
        return Files.readString(FOLDER.resolve(name));
    }

    /** Writes only with {@code -Drelease.record=VERSION}. */
    static void recordIfAsked(String file, WorkflowExecutionHistory history) throws IOException {
        String version = System.getProperty("release.record", "");
        if (!version.isEmpty()) {
            Files.writeString(
                    Files.createDirectories(FOLDER.resolve(version)).resolve(file), history.toJson(true) + "\n");
        }
    }
}
