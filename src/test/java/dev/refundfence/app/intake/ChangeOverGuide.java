package dev.refundfence.app.intake;

import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of docs/how-to/change-over.md as the page prints them, in this folder and against the shared stack. */
record ChangeOverGuide(Path folder) {
    static final String CALLER = "mover";

    /** The page's only code block that contains this text. */
    static String block(String text) throws IOException {
        return Guide.block("change-over", text);
    }

    /** Loads these lines, and returns the printed counts of the statuses, such as {@code 3 201}. */
    List<String> load(List<String> lines) throws IOException, InterruptedException {
        Files.write(folder.resolve("payments.jsonl"), lines);
        return run(block("load payments.jsonl")).lines().map(String::strip).toList();
    }

    /** Sends the page's refund request, and returns the response. */
    JsonNode repeatRequest() throws IOException, InterruptedException {
        return JsonMapper.shared().readTree(run(block("Idempotency-Key")));
    }

    /** All refunds of the caller, as the page lists them for going back. */
    List<JsonNode> listRefunds() throws IOException, InterruptedException {
        run(block("list_refunds"));
        return Files.readAllLines(folder.resolve("refunds.jsonl")).stream()
                .map(JsonMapper.shared()::readTree)
                .toList();
    }

    private String run(String commands) throws IOException, InterruptedException {
        Map<String, String> variables = Map.of(
                "REFUND_FENCE_URL",
                SharedStack.STACK.applicationUrl(),
                "REFUND_FENCE_BEARER_KEY",
                SharedStack.BEARER_KEY);
        return new Guide(folder, variables).run(commands);
    }
}
