package dev.refundfence.engine.migration;

import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.SchemaHistory;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jooq.CloseableDSLContext;
import org.jooq.impl.DSL;

/** A schema of its own, as its migration user sees it. */
record TestDatabase(SchemaAccess access, CloseableDSLContext sql) implements AutoCloseable {

    static TestDatabase empty() {
        SchemaAccess access = DatabaseServer.shared().freshSchema();
        return new TestDatabase(access, DSL.using(access.url(), access.migrationUser(), access.migrationPassword()));
    }

    /** The empty tables of version 0.1 or 0.2. */
    static TestDatabase ofSchema(int version) {
        TestDatabase database = empty();
        SchemaHistory.flyway(database.login())
                .locations("db/upgrade")
                .target("" + version)
                .load()
                .migrate();
        return database;
    }

    /** Schema 2 with the situations that the releases' dumps lack, because they need a failover or a removed provider. */
    static TestDatabase withRareRows() {
        TestDatabase database = ofSchema(2);
        Scripts.statements("dev/refundfence/engine/migration/rare-rows.sql").forEach(database.sql::execute);
        return database;
    }

    DatabaseLogin login() {
        return new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword());
    }

    void migrate() {
        Schema.migrate(login(), access.user(), List.of("%"));
    }

    /** Each row as its values, separated by spaces. */
    List<String> rows(String query) {
        return sql.fetch(query)
                .map(row -> row.intoList().stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    /** The definition and rows of every table, and the procedures, without the times and IDs that differ between two runs. */
    Map<String, List<String>> contents() {
        Map<String, List<String>> tables = new TreeMap<>();
        for (String table : rows("SHOW TABLES")) {
            // A transaction that is rolled back leaves a gap in the generated IDs.
            String columns = String.join(", ", rows("""
                    SELECT column_name FROM information_schema.columns
                    WHERE table_schema = DATABASE() AND table_name = '%s' AND column_name NOT IN ('id', 'installed_by', 'execution_time')
                    ORDER BY ordinal_position""".formatted(table)));
            tables.put(
                    table,
                    columns.isEmpty() ? List.of() : withoutTimesAndIds(rows("SELECT " + columns + " FROM " + table)));
            tables.put(table + " definition", definition(table));
        }
        tables.put(
                "procedures",
                rows(
                        "SELECT routine_name FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY 1"));
        return tables;
    }

    private List<String> definition(String table) {
        return rows("SHOW CREATE TABLE " + table)
                .getFirst()
                .lines()
                .map(line -> line.replaceAll(",$| AUTO_INCREMENT=\\d+", ""))
                .sorted()
                .toList();
    }

    private static List<String> withoutTimesAndIds(List<String> rows) {
        return rows.stream()
                .map(row -> row.replaceAll("\\d{4}-\\d\\d-\\d\\d[T ][\\d:.]+|[0-9a-f]{8}-[0-9a-f-]{27}", "*"))
                .sorted()
                .toList();
    }

    @Override
    public void close() {
        sql.close();
    }
}
