package dev.refundfence.engine.migration;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.db.SchemaHistory;
import java.sql.Statement;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.flywaydb.core.api.MigrationInfo;
import org.jooq.DSLContext;
import org.jooq.Record;
import org.jooq.exception.DataAccessException;
import org.jooq.exception.SQLStateClass;
import org.jspecify.annotations.Nullable;

/**
 * Runs each statement of a migration exactly once, however often the process is killed. Flyway cannot, because MySQL commits every change
 * of a table's definition at once.
 *
 * <p>The table {@code migration_plan} lists the scripts, and counts the statements that are done. A statement that changes rows commits
 * together with its count. Before a statement that changes a table, a hash of the table's definition is stored. If the definition differs
 * from that hash after an interruption, the statement has run.
 *
 * <p>From the start to the end of the plan, Flyway's history lists its migrations as failed. No version starts on such a schema.
 *
 * @param sql one connection in auto-commit mode, which holds the migration's lock
 */
record MigrationPlan(DSLContext sql) {

    static final String TABLE = "migration_plan";

    private static final Pattern CHANGED_TABLE =
            Pattern.compile("(?:CREATE|ALTER|DROP) (?:TABLE|(?:UNIQUE )?INDEX \\w+ ON) (\\w+)");

    boolean isStarted() {
        return exists(TABLE) && sql.fetch("SELECT 1 FROM migration_plan").isNotEmpty();
    }

    boolean hasConversion() {
        return sql.fetch("SELECT 1 FROM migration_plan WHERE script = ?", RenamedWords.SCRIPT)
                .isNotEmpty();
    }

    /** @param conversion scripts that take the place of the first migration and of the whole history so far; may be empty */
    void add(List<String> conversion, List<MigrationInfo> migrations) {
        sql.execute("""
                CREATE TABLE IF NOT EXISTS migration_plan (
                    id              INT          NOT NULL AUTO_INCREMENT PRIMARY KEY,
                    script          VARCHAR(200) NOT NULL,
                    statements_done INT          NOT NULL DEFAULT 0,
                    table_before    CHAR(64)     NULL
                ) ENGINE = InnoDB""");
        sql.transaction(transaction -> {
            DSLContext tx = transaction.dsl();
            if (!conversion.isEmpty()) {
                tx.execute("DELETE FROM flyway_schema_history");
            }
            conversion.forEach(script -> addScript(tx, script));
            migrations.stream()
                    .skip(conversion.isEmpty() ? 0 : 1)
                    .forEach(migration -> addScript(tx, SchemaHistory.MIGRATIONS + "/" + migration.getScript()));
            migrations.forEach(migration -> addToHistoryAsFailed(tx, migration));
        });
    }

    private static void addScript(DSLContext tx, String script) {
        tx.execute("INSERT INTO migration_plan (script) VALUES (?)", script);
    }

    private static void addToHistoryAsFailed(DSLContext tx, MigrationInfo migration) {
        tx.execute(
                """
                INSERT INTO flyway_schema_history
                    (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
                SELECT COALESCE(MAX(installed_rank), 0) + 1, ?, ?, 'SQL', ?, ?, SUBSTRING_INDEX(USER(), '@', 1), 0, FALSE
                FROM flyway_schema_history""",
                migration.getVersion().getVersion(),
                migration.getDescription(),
                migration.getScript(),
                migration.getChecksum());
    }

    void run(Consumer<String> progress) {
        boolean isConversion = hasConversion();
        List<Record> steps = sql.fetch("SELECT script, statements_done, table_before FROM migration_plan ORDER BY id");
        for (Record step : steps) {
            String script = step.get(0, String.class);
            List<String> statements = Scripts.statements(script);
            int done = step.get(1, int.class);
            String tableBefore = step.get(2, String.class);
            if (tableBefore != null && !tableBefore.equals(hashOfChangedTable(statements.get(done)))) {
                store(sql, script, ++done, null);
            }
            if (isConversion && done < statements.size()) {
                progress.accept("converting the tables: step " + (steps.indexOf(step) + 1) + " of " + steps.size());
            }
            for (; done < statements.size(); done++) {
                run(script, done, statements.get(done));
            }
        }
    }

    private void run(String script, int done, String statement) {
        String tableBefore = hashOfChangedTable(statement);
        if (tableBefore != null) {
            store(sql, script, done, tableBefore);
        }
        try {
            sql.transaction(transaction -> {
                transaction.dsl().connection(connection -> {
                    try (Statement plain = connection.createStatement()) {
                        plain.execute(statement);
                    }
                });
                store(transaction.dsl(), script, done + 1, null);
            });
        } catch (DataAccessException e) {
            // The server has rejected the statement. An administrator's fix of that table must not look as if it had
            // run.
            if (e.sqlStateClass() != SQLStateClass.C08_CONNECTION_EXCEPTION
                    && tableBefore != null
                    && tableBefore.equals(hashOfChangedTable(statement))) {
                store(sql, script, done, null);
            }
            throw e;
        }
    }

    private static void store(DSLContext sql, String script, int done, @Nullable String tableBefore) {
        sql.execute(
                "UPDATE migration_plan SET statements_done = ?, table_before = ? WHERE script = ?",
                done,
                tableBefore,
                script);
    }

    /** Null if the statement changes no table's definition. */
    private @Nullable String hashOfChangedTable(String statement) {
        Matcher change = CHANGED_TABLE.matcher(statement);
        if (!change.lookingAt()) {
            return null;
        }
        String table = change.group(1);
        String definition =
                exists(table) ? sql.fetchSingle("SHOW CREATE TABLE " + table).get(1, String.class) : "";
        return Sha256.hex(definition.replaceFirst(" AUTO_INCREMENT=\\d+", ""));
    }

    private boolean exists(String table) {
        return sql.fetch(
                        "SELECT 1 FROM information_schema.tables WHERE table_schema = DATABASE() AND table_name = ?",
                        table)
                .isNotEmpty();
    }

    /** Marks the plan's migrations as successful, and drops the plan. Idempotent. */
    void finish() {
        if (isStarted()) {
            sql.transaction(transaction -> {
                transaction.dsl().execute("UPDATE flyway_schema_history SET success = TRUE");
                transaction.dsl().execute("DELETE FROM migration_plan");
            });
        }
        sql.execute("DROP TABLE IF EXISTS migration_plan");
    }
}
