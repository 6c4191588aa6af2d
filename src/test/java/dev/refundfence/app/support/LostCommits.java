package dev.refundfence.app.support;

import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.services.SchemaAccess;
import java.time.Duration;
import java.util.List;

/** Simulates a failover that lost every row of a refund that the provider has already paid. */
public record LostCommits(SchemaAccess schema) {

    private static final List<String> TABLES = List.of(
            "unread_evidence",
            "provider_observations",
            "refund_attempts",
            "refund_transitions",
            "outflows",
            "outbox_events");

    /** One transaction, which is tried again after a deadlock with the delivery of the refund's event. */
    public void deleteRefund(String caller, String operationKey) {
        var owner = new DatabaseLogin(schema.url(), schema.migrationUser(), schema.migrationPassword());
        try (var pool = Databases.pool(owner, "lose", 1)) {
            new Transactions(pool).write(sql -> {
                long job = sql.fetchSingle(
                                "SELECT id FROM refund_jobs WHERE caller = ? AND operation_key = ?",
                                caller,
                                operationKey)
                        .get(0, Long.class);
                TABLES.forEach(table -> sql.execute("DELETE FROM " + table + " WHERE job_id = ?", job));
                sql.execute(
                        "UPDATE payments p JOIN refund_jobs j ON j.caller = p.caller AND j.payment_id = p.payment_id"
                                + " SET p.reserved_minor = 0, p.refunded_minor = 0 WHERE j.id = ?",
                        job);
                return sql.execute("DELETE FROM refund_jobs WHERE id = ?", job);
            });
        }
    }

    /** An operator adopts the database as it is. */
    public void adopt() {
        try (var pool = Databases.pool(new DatabaseLogin(schema.url(), schema.user(), schema.password()), "adopt", 1)) {
            var watch = new FailoverMonitor(
                    new Transactions(pool),
                    new InMemoryBindingStore(),
                    new FailoverMonitor.Settings(Duration.ZERO, Duration.ofDays(30), Duration.ZERO, false));
            watch.check();
            TestSql.client(Invariants.asOwner(schema))
                    .sql("UPDATE database_identity SET server = 'restored'")
                    .update();
            watch.adopt(new ProviderControl.AuditInfo("ann", "the replica was behind"), true);
        }
    }

    /** Ends the doubt about all refunds. */
    public void endDoubt() {
        var owner = TestSql.client(Invariants.asOwner(schema));
        owner.sql("UPDATE database_identity SET lost_until = NULL, doubt_until = NULL")
                .update();
        owner.sql("DELETE FROM lost_periods").update();
    }
}
