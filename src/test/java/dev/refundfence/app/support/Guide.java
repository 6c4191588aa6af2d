package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A shell in which a test runs the commands of a how-to guide, in this folder and with these environment variables. */
public record Guide(Path folder, Map<String, String> variables) {

    private static final Pattern CODE = Pattern.compile("```\\w+\n(.*?)```", Pattern.DOTALL);

    /** The only code block that contains this text on that page of docs/how-to, such as {@code restore}. */
    public static String block(String page, String text) throws IOException {
        List<String> blocks = CODE.matcher(Files.readString(Folders.home().resolve("docs/how-to/" + page + ".md")))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(text))
                .toList();
        assertThat(blocks).as("blocks with %s", text).hasSize(1);
        return blocks.getFirst();
    }

    /** Runs commands that must succeed, and returns their standard output. */
    public String run(String commands) throws IOException, InterruptedException {
        Path errors = Files.createTempFile(folder, "errors", ".txt");
        Process process = shell(commands).redirectError(errors.toFile()).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        assertThat(status)
                .as("%s%s%s", commands, printed, Files.readString(errors))
                .isZero();
        return printed;
    }

    /** Runs commands that must fail, and returns all that they print. */
    public String runRejected(String commands) throws IOException, InterruptedException {
        Process process = shell(commands).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s%s", commands, printed).isNotZero();
        return printed;
    }

    /** The commands as a process that is not yet started. */
    public ProcessBuilder shell(String commands) {
        var shell = new ProcessBuilder("sh", "-e", "-c", commands).directory(folder.toFile());
        shell.environment().putAll(variables);
        shell.environment().put("no_proxy", "*");
        return shell;
    }
}
