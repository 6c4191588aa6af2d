package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.simulator.Play.Result;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of {@code known-faults.txt}, which explains the fields.
 *
 * @param symptom a regular expression for the whole symptom
 * @param cause a regular expression for the text of a move, without its {@code @which}
 * @param needs a regular expression for a part of the story's text
 */
record KnownFault(String name, Story story, String symptom, String cause, String needs) {

    static final List<KnownFault> ALL = read();

    /** Whether the violation looks like this fault. {@link Simulator#unexplained} checks that it ends with its cause. */
    boolean matches(Result result) {
        return result.symptom().matches(symptom)
                && Pattern.compile(needs).matcher(result.story().toString()).find()
                && !withoutCause(result.story()).equals(result.story());
    }

    Story withoutCause(Story failing) {
        return failing.with(failing.moves().stream()
                .filter(move -> !move.toString().matches("(" + cause + ")(@\\d+)?"))
                .toList());
    }

    @Override
    public String toString() {
        return name;
    }

    private static List<KnownFault> read() {
        try (InputStream file = KnownFault.class.getResourceAsStream("known-faults.txt")) {
            String text = new String(file.readAllBytes(), UTF_8).replaceAll("(?m)^#.*\n", "");
            return Stream.of(text.split("\n\n"))
                    .filter(block -> !block.isBlank())
                    .map(KnownFault::parse)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KnownFault parse(String block) {
        Map<String, String> fields = block.strip()
                .lines()
                .map(line -> line.split(": +", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field[1]));
        return new KnownFault(
                fields.get("fault"),
                Story.parse(fields.get("story")),
                fields.get("symptom"),
                fields.get("cause"),
                fields.getOrDefault("needs", ""));
    }
}
