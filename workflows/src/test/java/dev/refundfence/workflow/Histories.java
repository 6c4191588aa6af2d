package dev.refundfence.workflow;

import dev.refundfence.services.Folders;
import io.temporal.common.WorkflowExecutionHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The recorded workflow histories, which {@link ReplayTest} replays. */
final class Histories {
    static final Path MODULE = Folders.home().resolve("workflows");
    /** How to record them again after a change of a workflow's steps. */
    static final String RECORD = "./refunds test -pl workflows -am -Dtest=RealServerTest -Dhistories.record=true";

    private static final Path FOLDER = MODULE.resolve("src/test/resources/histories");

    private Histories() {}

    /** Names such as {@code cancelled.json}. */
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

    /** Writes only with {@code -Dhistories.record=true}. */
    static void recordIfAsked(String file, WorkflowExecutionHistory history) throws IOException {
        if (Boolean.getBoolean("histories.record")) {
            Files.writeString(FOLDER.resolve(file), history.toJson(true) + "\n");
        }
    }
}
