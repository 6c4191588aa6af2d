package dev.refundfence.engine.migration;

import dev.refundfence.engine.db.SchemaHistory;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.Meta;
import org.jooq.SQLDialect;
import org.jooq.conf.ParseUnknownFunctions;
import org.jooq.conf.Settings;
import org.jooq.impl.DSL;

/** Rejects a database whose tables are not those that its history promises, before a migration changes anything. Only reads. */
record DamageCheck(DSLContext sql) {

    static final String RESTORE = "Restore the database from a complete backup (docs/how-to/restore.md).";

    private static final int MAX_NAMES_SHOWN = 5;

    private static final String PARTS = """
            SELECT CONCAT('table ', table_name) FROM information_schema.tables WHERE table_schema = DATABASE()
            UNION SELECT CONCAT('column ', table_name, '.', column_name)
                FROM information_schema.columns WHERE table_schema = DATABASE()
            UNION SELECT CONCAT('index ', table_name, '.', index_name)
                FROM information_schema.statistics WHERE table_schema = DATABASE()""";

    static IllegalStateException rejection(String cause) {
        return new IllegalStateException(cause + " Nothing was changed.");
    }

    /** For a database whose history lists no finished migration. */
    void requireNoTablesOfOurs(boolean hasFailedMigration) {
        Set<String> found = readParts();
        if (!hasFailedMigration && !found.contains("table refund_jobs")) {
            return;
        }
        boolean hasData = Stream.of("refund_jobs", "payments")
                .anyMatch(table -> found.contains("table " + table)
                        && sql.fetch("SELECT 1 FROM " + table + " LIMIT 1").isNotEmpty());
        throw rejection(
                hasData
                        ? "it holds payments, but its flyway_schema_history is missing or lists no finished migration. "
                                + RESTORE
                        : "it has only some of our tables, and holds no payments. If an earlier version's first migrate was"
                                + " interrupted, drop the schema, create it again, and run migrate.");
    }

    /** Compares the tables with those that the applied migrations, which are in this folder, have created. */
    void requireTablesOf(String location, SchemaHistory history) {
        if (history.status() instanceof SchemaHistory.Status.Unfinished) {
            throw rejection("a migration by an earlier version has failed halfway. " + RESTORE);
        }
        Set<String> expected = partsCreatedBy(history.applied().stream()
                .map(migration -> Scripts.text(location + "/" + migration.getScript()))
                .toList());
        Set<String> found = readParts();
        List<String> missing = expected.stream()
                .filter(part -> !found.contains(part) && (part.startsWith("table ") || found.contains(tableOf(part))))
                .toList();
        if (!missing.isEmpty()) {
            throw rejection("it is damaged, because it lacks " + list(missing) + ". " + RESTORE);
        }
    }

    /** Rejects a column or table that a later script is about to add, which shows that the script was interrupted. */
    void requireNoPartsOf(List<String> applied, List<String> all) {
        Set<String> early = partsCreatedBy(all);
        early.removeAll(partsCreatedBy(applied));
        early.retainAll(readParts());
        if (!early.isEmpty()) {
            throw rejection("a migration by an earlier version was interrupted, and has left "
                    + list(List.copyOf(early)) + ". " + RESTORE);
        }
    }

    private static String tableOf(String part) {
        return "table " + part.substring(part.indexOf(' ') + 1, part.indexOf('.'));
    }

    private static String list(List<String> parts) {
        return parts.stream().limit(MAX_NAMES_SHOWN).collect(Collectors.joining(", "))
                + (parts.size() > MAX_NAMES_SHOWN ? " and " + (parts.size() - MAX_NAMES_SHOWN) + " more" : "");
    }

    Set<String> readParts() {
        return lowerCase(sql.fetch(PARTS).getValues(0, String.class).stream());
    }

    private static Set<String> partsCreatedBy(List<String> scripts) {
        Meta schema = DSL.using(
                        SQLDialect.MYSQL,
                        new Settings()
                                .withParseIgnoreComments(true)
                                .withParseUnknownFunctions(ParseUnknownFunctions.IGNORE))
                .meta(scripts.toArray(String[]::new));
        return lowerCase(schema.getTables().stream()
                .flatMap(table -> Stream.of(
                                Stream.of("table " + table.getName()),
                                table.fieldStream().map(column -> "column " + table.getName() + "." + column.getName()),
                                Stream.concat(
                                                table.getIndexes().stream().map(index -> index.getName()),
                                                table.getUniqueKeys().stream().map(key -> key.getName()))
                                        .map(index -> "index " + table.getName() + "." + index))
                        .flatMap(parts -> parts)));
    }

    private static Set<String> lowerCase(Stream<String> parts) {
        return parts.map(part -> part.toLowerCase(Locale.ROOT)).collect(Collectors.toCollection(TreeSet::new));
    }
}
