package dev.refundfence.engine;

import dev.refundfence.engine.schema.DefaultSchema;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jooq.Table;

/** Summarizes a statement as its verb and its tables. */
final class StatementSummary {
    private static final Pattern OURS = Pattern.compile(DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
            .map(Table::getName)
            .collect(Collectors.joining("|", "\\b(", ")\\b(?!`?\\.)")));
    private static final Pattern VERB =
            Pattern.compile("(?i)^(PREPARE )?(SELECT|INSERT|UPDATE|DELETE|COMMIT|ROLLBACK|SAVEPOINT)");

    private StatementSummary() {}

    /** The summary; empty for the driver's session statements. */
    static Optional<String> name(String statement) {
        String text = statement.toLowerCase(Locale.ROOT);
        String tables =
                OURS.matcher(text).results().map(hit -> hit.group(1)).distinct().collect(Collectors.joining(", "));
        return VERB.matcher(statement)
                .results()
                .findFirst()
                .map(verb -> verb.group().toUpperCase(Locale.ROOT))
                .filter(verb -> !verb.endsWith("SELECT") || !tables.isEmpty() || text.contains("@@server_uuid"))
                .map(verb -> verb
                        + (tables.isEmpty() ? rest(text, verb) : " " + tables)
                        + (text.contains("for update") ? " FOR UPDATE" : ""));
    }

    private static String rest(String text, String verb) {
        return text.contains("@@server_uuid") ? " @@server_uuid" : text.substring(verb.length());
    }
}
