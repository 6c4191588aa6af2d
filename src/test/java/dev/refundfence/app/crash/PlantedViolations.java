package dev.refundfence.app.crash;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Invariants;
import dev.refundfence.services.SchemaAccess;
import java.io.OutputStream;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Tests {@link Invariants} itself: corrupts the records of a clean run, checks that this is detected, and rolls back. */
final class PlantedViolations implements AutoCloseable {

    private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream());

    private static final double REQUESTS_PER_SECOND = 100;

    private final SingleConnectionDataSource refunds;
    private final SingleConnectionDataSource ledger;
    private final Invariants invariants;

    PlantedViolations(SchemaAccess schema, SchemaAccess ledgerSchema) {
        refunds = open(schema);
        ledger = open(ledgerSchema);
        invariants = new Invariants(
                refunds,
                ledger,
                new SingleConnectionDataSource(schema.url(), schema.user(), schema.password(), true),
                REQUESTS_PER_SECOND);
    }

    // Nothing is committed. The checks use the same connection, so they see the uncommitted changes.
    private static SingleConnectionDataSource open(SchemaAccess schema) {
        SingleConnectionDataSource one =
                new SingleConnectionDataSource(schema.url(), schema.migrationUser(), schema.migrationPassword(), true);
        one.setAutoCommit(false);
        return one;
    }

    /** Fails if a planted violation is not detected, or if the records have one to begin with. */
    void assertAllFound() {
        assertThat(inOurTables()).isEmpty();
        assertFoundInLedger();
        assertFoundInOurTables();
    }

    private void assertFoundInLedger() {
        String copied = "caller, op, account_id, amount_minor, currency, request_hash, status, response, ref_tx,"
                + " refunded_minor, pending_minor, settled_at, created_at";
        assertThat(inLedger("INSERT INTO wallet_tx (tx_id, " + copied + ")"
                        + " SELECT CONCAT('forgotten:', tx_id, ':1'), " + copied
                        + " FROM wallet_tx WHERE tx_id = @refund"))
                .contains("I1");
        assertThat(inLedger("UPDATE wallet_tx SET refunded_minor = 0 WHERE tx_id = @refund"))
                .contains("I4");
        assertThat(inLedger("INSERT INTO request_nonces (caller, path, nonce) WITH RECURSIVE n (i) AS"
                        + " (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 201)"
                        + " SELECT 'refunds', '/ledger/v1/refunds', CONCAT('planted-', i) FROM n"))
                .contains("I7", "I8");
    }

    private void assertFoundInOurTables() {
        assertThat(inOurTables("DELETE FROM refund_attempts WHERE job_id = @job"))
                .contains("I2");
        assertThat(inOurTables("UPDATE refund_jobs SET attempt = attempt - 1 WHERE id = @job"))
                .contains("I2");
        assertThat(inOurTables("UPDATE refund_transitions SET attempt = 0 WHERE job_id = @job AND cause = 'completed'"))
                .contains("I3");
        assertThat(inOurTables(
                        "UPDATE refund_transitions SET cause = 'returned' WHERE job_id = @job AND cause = 'completed'"))
                .contains("I3");
        assertThat(inOurTables("DELETE FROM outflows WHERE job_id = @job")).contains("I4");
        assertThat(inOurTables("DELETE FROM provider_observations WHERE job_id = @job"))
                .contains("I5");
        assertThat(inOurTables(
                        "UPDATE refund_attempts SET ended_as = 'taken_over' WHERE job_id = @job",
                        "INSERT INTO refund_attempts (job_id, attempt, claim_id, kind, claimed_at, called_at, worker)"
                                + " SELECT job_id, attempt + 1, UUID(), 'send', UTC_TIMESTAMP(6), UTC_TIMESTAMP(6), 'x'"
                                + " FROM refund_attempts WHERE job_id = @job"))
                .contains("I6");
        assertThat(inOurTables(
                        "UPDATE refund_attempts SET called_at = claimed_at - INTERVAL 1 SECOND WHERE job_id = @job"))
                .contains("I7");
        assertThat(inOurTables("UPDATE refund_jobs SET state = 'ready', closed_at = NULL WHERE id = @job"))
                .contains("I9");
        assertThat(inOurTables("UPDATE refund_transitions SET actor = '' WHERE job_id = @job AND cause = 'completed'"))
                .contains("I11");
    }

    /** The invariants that are violated after running the statements on our tables; {@code @job} is a succeeded refund. */
    private Set<String> inOurTables(String... statements) {
        return violations(
                refunds, "SET @job = (SELECT MAX(id) FROM refund_jobs WHERE state = 'succeeded')", statements);
    }

    /** The same for the ledger's tables; {@code @refund} is an entry that moved money. */
    private Set<String> inLedger(String... statements) {
        return violations(
                ledger,
                "SET @refund = (SELECT MAX(tx_id) FROM wallet_tx WHERE refunded_minor > 0 AND op = 'REFUND')",
                statements);
    }

    private Set<String> violations(SingleConnectionDataSource where, String first, String... statements) {
        JdbcClient sql = JdbcClient.create(where);
        sql.sql(first).update();
        for (String statement : statements) {
            if (sql.sql(statement).update() == 0) {
                throw new IllegalStateException("nothing was planted by " + statement);
            }
        }
        Set<String> found = invariants.violationsWithoutVerify(NOWHERE).stream()
                .map(Invariants.Finding::invariant)
                .collect(Collectors.toSet());
        rollBack();
        return found;
    }

    private void rollBack() {
        try {
            refunds.getConnection().rollback();
            ledger.getConnection().rollback();
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        refunds.destroy();
        ledger.destroy();
    }
}
