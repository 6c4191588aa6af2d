package dev.refundfence.engine.migration;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.SchemaHistory;
import dev.refundfence.engine.db.SchemaHistory.Status;
import dev.refundfence.engine.types.Policy;
import java.util.List;
import java.util.function.Consumer;
import org.flywaydb.core.api.MigrationInfo;
import org.jooq.CloseableDSLContext;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Creates or updates the tables and procedures, and grants the application's user its privileges.
 *
 * @param migrating a login that may create tables and grant privileges
 * @param policy the application's settings, by which a conversion recomputes cases
 * @param progress gets a line for the operator at each step of a conversion, which can take minutes
 */
public record Schema(DatabaseLogin migrating, Policy policy, Consumer<String> progress) {

    // The server releases the lock when the session ends. If our process is killed, that is only after its last
    // statement has ended.
    private static final String LOCK =
            "SELECT GET_LOCK(CONCAT('refund-fence-migrate-', LEFT(SHA2(DATABASE(), 256), 32)), ?)";
    private static final int LOCK_WAIT_SECONDS = 5;

    /** Runs {@link #migrate(String, List)} with the default settings, and prints nothing. */
    public static void migrate(DatabaseLogin migrating, @Nullable String applicationUser, List<String> hosts) {
        new Schema(migrating, Policy.DEFAULT, _ -> {}).migrate(applicationUser, hosts);
    }

    /**
     * Migrates the schema to this version and grants privileges. If it is interrupted or fails, the next call continues where it stopped.
     *
     * @param applicationUser gets privileges table by table. If null or the migrating user, nothing is granted and the
     *     append-only tables are unprotected
     * @param hosts the hosts of the application user's accounts, as in {@code 'user'@'host'}
     * @throws IllegalStateException if the database is newer, damaged or still in use by an old version; nothing is changed then
     */
    public void migrate(@Nullable String applicationUser, List<String> hosts) {
        try (CloseableDSLContext sql = DSL.using(migrating.url(), migrating.user(), migrating.password())) {
            lock(sql);
            var privileges = new Privileges(sql, migrating, applicationUser, hosts);
            var plan = new MigrationPlan(sql);
            SchemaHistory history = SchemaHistory.read(migrating);
            if (history.status() instanceof Status.Unusable(String cause)) {
                throw DamageCheck.rejection(cause);
            }
            if (plan.isStarted()) {
                progress.accept("continuing the migration that was interrupted");
                plan.add(List.of(), history.pending());
            } else {
                start(sql, plan, history, privileges);
            }
            if (plan.isStarted()) {
                plan.run(progress);
                if (plan.hasConversion()) {
                    finishConversion(sql, privileges);
                }
            }
            plan.finish();
            privileges.createProceduresAndGrant();
        }
    }

    private void lock(DSLContext sql) {
        for (int tries = 0; sql.fetchSingle(LOCK, LOCK_WAIT_SECONDS).get(0, int.class) != 1; tries++) {
            if (tries == 0) {
                progress.accept("waiting for another migration of this database (see SHOW PROCESSLIST)");
            }
        }
    }

    /** Checks the database without changing it, and then stores the plan, unless there is nothing to do. */
    private void start(DSLContext sql, MigrationPlan plan, SchemaHistory history, Privileges privileges) {
        var damage = new DamageCheck(sql);
        List<String> conversion = List.of();
        if (history.status() instanceof Status.BeforeBaseline) {
            conversion = new SchemaConversion(sql, migrating).checkAndListScripts();
            privileges.dropOldProcedures();
        } else if (history.applied().stream()
                .allMatch(migration -> migration.getState().isFailed())) {
            damage.requireNoTablesOfOurs(history.status() instanceof Status.Unfinished);
            // This runs no migration. It creates the history table, unless the schema holds somebody else's tables.
            SchemaHistory.flyway(migrating)
                    .locations(SchemaHistory.MIGRATIONS)
                    .target("0?")
                    .load()
                    .migrate();
        } else {
            damage.requireTablesOf(SchemaHistory.MIGRATIONS, history);
        }
        List<MigrationInfo> pending = history.pending();
        if (!pending.isEmpty()) {
            plan.add(conversion, pending);
        }
    }

    private void finishConversion(DSLContext sql, Privileges privileges) {
        try (HikariDataSource pool = Databases.forReports(migrating)) {
            var transactions = Engine.transactions(pool, policy);
            new ConvertedBatches(transactions).convertTotals();
            new ConvertedPayments(transactions, progress).convertAll();
        }
        privileges.revokeOn(SchemaConversion.TABLES_WITH_OUTDATED_GRANTS);
        SchemaConversion.nextSteps(sql).forEach(progress);
    }
}
