package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the commands of docs/how-to/change-over.md as the page prints them, in this folder and against the shared stack. */
record ChangeOverGuide(Path folder) {
    static final String SCOPE = "mover";

    private static final Pattern CODE = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

    /** The page's only code block that contains this text. */
    static String block(String text) throws IOException {
        List<String> blocks = CODE.matcher(Files.readString(Folders.home().resolve("docs/how-to/change-over.md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .toList();
        assertThat(blocks).hasSize(1);
        return blocks.getFirst();
    }

    /** Loads these lines, and returns the printed counts of the statuses, such as {@code 3 201}. */
    List<String> load(List<String> lines) throws IOException, InterruptedException {
        Files.write(folder.resolve("payments.jsonl"), lines);
        return run(block("load payments.jsonl")).lines().map(String::strip).toList();
    }

    /** Sends the page's refund request, and returns the reply. */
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
        Path errors = folder.resolve("errors.txt");
        var shell = new ProcessBuilder("sh", "-e", "-c", commands)
                .directory(folder.toFile())
                .redirectError(errors.toFile());
        shell.environment().put("REFUND_FENCE_URL", SharedStack.STACK.applicationUrl());
        shell.environment().put("REFUND_FENCE_BEARER_KEY", SharedStack.BEARER_KEY);
        shell.environment().put("no_proxy", "*");
        Process process = shell.start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        assertThat(status).as(Files.readString(errors)).isZero();
        return printed;
    }
}
