package dev.refundfence.engine.migration;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** The SQL scripts of migrations. A script's name is its path on the class path. */
final class Scripts {

    private Scripts() {}

    static String text(String script) {
        try (InputStream text = Scripts.class.getResourceAsStream("/" + script)) {
            if (text == null) {
                throw new IllegalStateException("another version of Refund Fence has started a migration with " + script
                        + ". Run that version's migrate command.");
            }
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** In our scripts, a statement ends with a semicolon at the end of a line, and a comment has its own line. */
    static List<String> statements(String script) {
        if (script.equals(RenamedWords.SCRIPT)) {
            return RenamedWords.statements();
        }
        String code = text(script).replaceAll("(?m)^\\s*--.*$|/\\* \\[jooq ignore \\w+] \\*/", "");
        return Stream.of(code.split("(?m);\\s*$"))
                .map(String::strip)
                .filter(statement -> !statement.isEmpty())
                .toList();
    }
}
