package dev.refundfence.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * An operator's script for a released version must work with every later one. ReferencePagesTest keeps the pages that
 * are read here equal to the code. They take a reply's fields from Javadoc, so a rename that skips it is missed.
 */
class ReleasedOperatorApiTest {
    private static final String RECORD = "operator-api.txt";

    @Test
    void the_api_keeps_what_every_release_documented() throws IOException {
        Set<String> today = new TreeSet<>();
        for (String part : section("api.md").split("\n#### ", -1)) {
            addEndpoint(part, today);
        }
        find("(?m)^\\| (\\d+) \\| `(\\w+)`", section("errors.md"))
                .forEach(error -> today.add("error " + error.group(2) + " " + error.group(1)));
        Records.recordIfAsked(RECORD, String.join("\n", today) + "\n");

        assertThat(Records.read(RECORD)).isNotEmpty();
        Records.read(RECORD)
                .forEach((version, record) -> assertThat(record.lines())
                        .hasSizeGreaterThan(100)
                        .filteredOn(fact -> !today.contains(fact))
                        .as("changed or removed since %s", version)
                        .isEmpty());
    }

    private static void addEndpoint(String part, Set<String> facts) {
        String name = part.lines().findFirst().orElse("").replace("`", "");
        if (name.contains(" /operator/")) {
            facts.add(name);
        }
        for (String paragraph : part.split("\n\n", -1)) {
            String kind = paragraph.startsWith("| query parameter") ? "query" : "reply";
            boolean isBody = paragraph.startsWith("| body field");
            find("(?m)^\\| `(.+?)` \\| (.*?) ?\\|", paragraph)
                    .map(row -> isBody ? "body " + row.group(1) + " " + row.group(2) : kind + " " + row.group(1))
                    .forEach(field -> facts.add(name + ": " + field));
        }
        // As in `{id, status}` or `{"status": "approved"}`.
        find("`\\{(.+?)}`", name.isEmpty() ? "" : part.substring(part.indexOf('\n')))
                .flatMap(fields -> Stream.of(fields.group(1).replace("\"", "").split(", ", -1)))
                .forEach(field -> facts.add(name + ": reply " + field));
    }

    private static String section(String page) throws IOException {
        String text = Files.readString(Records.HOME.resolve("docs/reference").resolve(page));
        return find("(?s)\n## The operator API(\n.*?)\n## ", text)
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static Stream<MatchResult> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results();
    }
}
