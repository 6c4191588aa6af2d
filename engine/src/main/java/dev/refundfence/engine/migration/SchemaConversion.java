package dev.refundfence.engine.migration;

import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.SchemaHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.api.MigrationInfo;
import org.jooq.DSLContext;

/**
 * Plans the conversion of schema 1 or 2, which versions 0.1 and 0.2 wrote, to schema 3. The result equals a new installation, and has the
 * same history. {@link ConvertedBatches} and {@link ConvertedPayments} finish it after any later migrations, because they use today's code.
 */
record SchemaConversion(DSLContext sql, DatabaseLogin migrating) {

    /** The released migrations of schemas 1 and 2. */
    private static final String OLD_MIGRATIONS = "db/upgrade";

    private static final List<String> SCRIPTS = List.of(
            "db/conversion/1-add.sql", RenamedWords.SCRIPT, "db/conversion/2-convert.sql", "db/conversion/3-drop.sql");

    static final List<String> TABLES_WITH_OUTDATED_GRANTS = List.of(
            "refund_jobs",
            "payments",
            "batches",
            "review_resolutions",
            "suspect_answers",
            "database_identity",
            "database_seal",
            "lost_periods",
            "closed_webhook_gaps",
            "commit_counters");

    /** Only reads. Throws {@link IllegalStateException} if the database is damaged or in use. */
    List<String> checkAndListScripts() {
        SchemaHistory history = SchemaHistory.read(migrating, OLD_MIGRATIONS);
        if (history.status() instanceof SchemaHistory.Status.Unusable(String cause)) {
            throw DamageCheck.rejection(cause);
        }
        var damage = new DamageCheck(sql);
        damage.requireTablesOf(OLD_MIGRATIONS, history);
        damage.requireNoPartsOf(texts(history.applied()), texts(history.migrations()));
        RenamedWords.requireKnownWords(sql, damage.readParts());
        // Last, because the other checks take time, in which an instance could start.
        requireStoppedInstances(history.pending().isEmpty());
        return Stream.concat(paths(history.pending()), SCRIPTS.stream()).toList();
    }

    private static Stream<String> paths(List<MigrationInfo> migrations) {
        return migrations.stream().map(migration -> OLD_MIGRATIONS + "/" + migration.getScript());
    }

    private static List<String> texts(List<MigrationInfo> migrations) {
        return paths(migrations).map(Scripts::text).toList();
    }

    private void requireStoppedInstances(boolean hasSeal) {
        // Instances write no heartbeat while the database is sealed.
        if (hasSeal
                && sql.fetch("SELECT 1 FROM database_seal WHERE sealed_at IS NOT NULL")
                        .isNotEmpty()) {
            throw DamageCheck.rejection("it is sealed for a move. Unseal it with version 0.2, stop all instances,"
                    + " and run migrate again.");
        }
        if (sql.fetch("SELECT 1 FROM heartbeats WHERE NOT gone AND at > UTC_TIMESTAMP() - INTERVAL 30 SECOND")
                .isNotEmpty()) {
            throw DamageCheck.rejection("an instance of version 0.1 or 0.2 was running in the last 30 seconds."
                    + " Stop all instances, wait that long, and run migrate again.");
        }
    }

    /** What the operator must know after a conversion, one line each. */
    static List<String> nextSteps(DSLContext sql) {
        List<String> lines = new ArrayList<>();
        sql.fetch("""
                SELECT provider, COUNT(*), SUM(state = 'manual_review') FROM refund_jobs
                WHERE closed_at IS NULL GROUP BY provider ORDER BY provider""")
                .forEach(open ->
                        lines.add("open refunds at %s: %s, of which %s are in review".formatted(open.intoArray())));
        lines.add("the database is converted; start this version in a new Temporal namespace (docs/how-to/upgrade.md)");
        return lines;
    }
}
