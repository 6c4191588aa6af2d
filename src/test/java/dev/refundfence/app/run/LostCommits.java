package dev.refundfence.app.run;

import dev.refundfence.services.SchemaAccess;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ServerIdentity;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Simulates a failover that lost every row of a refund that the provider has already paid. */
record LostCommits(SchemaAccess schema) {

    private static final List<String> TABLES = List.of(
            "unread_evidence",
            "provider_observations",
            "refund_attempts",
            "refund_transitions",
            "outflows",
            "outbox_events");

    void deleteRefund(String scope, String operationKey) {
        JdbcClient owner = JdbcClient.create(Invariants.asOwner(schema));
        long job = owner.sql("SELECT id FROM refund_jobs WHERE scope = ? AND operation_key = ?")
                .params(scope, operationKey)
                .query(Long.class)
                .single();
        TABLES.forEach(table -> owner.sql("DELETE FROM " + table + " WHERE job_id = ?")
                .param(job)
                .update());
        owner.sql("UPDATE payments p JOIN refund_jobs j ON j.scope = p.scope AND j.payment_id = p.payment_id"
                        + " SET p.reserved_minor = 0, p.refunded_minor = 0 WHERE j.id = ?")
                .param(job)
                .update();
        owner.sql("DELETE FROM refund_jobs WHERE id = ?").param(job).update();
    }

    /** An operator adopts the database as it is. */
    void adopt() {
        try (var pool = Databases.pool(new DatabaseLogin(schema.url(), schema.user(), schema.password()), "adopt", 1)) {
            new ServerIdentity(new Transactions(pool)).adopt(new ProviderControl.By("ann", "the replica was behind"));
        }
    }

    /** Moves the adoption 30 days into the past. */
    void backdateAdoption() {
        JdbcClient.create(Invariants.asOwner(schema))
                .sql("UPDATE database_identity SET adopted_at = adopted_at - INTERVAL 30 DAY")
                .update();
    }
}
