package dev.refundfence.engine;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.MysqlProxy.Cut;
import dev.refundfence.engine.Operation.PreparedCall;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Cuts a real database connection at the COMMIT of every operation: once just before the server receives the COMMIT, and once just after
 * the server has committed.
 */
@Tag("service")
class LostAckTest {
    static StoreFixture store;
    static MysqlProxy proxy;
    static StoreFixture proxied;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
        proxy = new MysqlProxy(store.server.hostAndPort());
        proxied = store.over(proxy);
    }

    @AfterAll
    static void close() {
        proxied.close();
        proxy.close();
        store.close();
    }

    @ParameterizedTest
    @EnumSource
    void retry_changes_nothing_if_unacknowledged_commit_succeeded(Operation operation) {
        PreparedCall call = operation.prepared(store);
        loseTheCommit(call, Cut.AFTER_STATEMENT);
        operation.assertRepeatedResult(call.run().apply(proxied));
        assertThat(rows(call)).isEqualTo(rowsWithoutFault(operation));
    }

    @ParameterizedTest
    @EnumSource
    void retry_applies_operation_if_commit_never_reached_database(Operation operation) {
        PreparedCall call = operation.prepared(store);
        loseTheCommit(call, Cut.BEFORE_STATEMENT);
        operation.assertFirstResult(call.run().apply(proxied));
        assertThat(rows(call)).isEqualTo(rowsWithoutFault(operation));
    }

    /** Cuts the connection at the COMMIT, and checks that the operation reports an unknown commit and does not retry automatically. */
    private static void loseTheCommit(PreparedCall call, Cut cut) {
        proxy.cutAtNext("commit", cut);
        assertThatThrownBy(() -> call.run().apply(proxied)).isInstanceOf(CommitUnknownException.class);
        assertThat(proxy.hasLostResponse()).isEqualTo(cut == Cut.AFTER_STATEMENT);
        List<String> sent = statements();
        assertThat(sent).containsOnlyOnce("COMMIT").endsWith("COMMIT");
    }

    // Ignores the statements with which the pool sets up the replacement connection.
    private static List<String> statements() {
        return proxy.statements().stream()
                .map(StatementSummary::name)
                .flatMap(Optional::stream)
                .toList();
    }

    private static List<Object> rowsWithoutFault(Operation operation) {
        PreparedCall twin = operation.prepared(store);
        operation.assertFirstResult(twin.run().apply(store));
        return rows(twin);
    }

    /** The rows that the operations leave, without the values that differ between equivalent refunds. */
    private static List<Object> rows(PreparedCall call) {
        long id = call.jobId().getAsLong();
        RefundJobsRecord job = store.rows.job(id);
        PaymentsRecord payment = store.rows.paymentOf(id);
        return Arrays.asList(
                job.getState(),
                job.getAttempt(),
                job.getNextAction(),
                job.getFirstSentAt() != null,
                payment.getReservedMinor(),
                payment.getRefundedMinor(),
                payment.getExternalMinor(),
                store.rows.openCases(job.getPaymentId()),
                store.rows.count(OUTFLOWS, id),
                store.rows.causes(id),
                store.rows.events(id),
                store.rows.unread(id).size(),
                store.rows.count(PROVIDER_OBSERVATIONS, id),
                attempts(id),
                appliedResolutions(id));
    }

    private static List<List<Object>> attempts(long id) {
        return store.transactions.read(sql -> sql.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(id))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .fetch(row ->
                        Arrays.asList(row.getKind(), row.getCalledAt() != null, row.getOutcome(), row.getEndedAs())));
    }

    private static int appliedResolutions(long id) {
        return store.transactions.read(sql -> sql.fetchCount(
                REVIEW_RESOLUTIONS, REVIEW_RESOLUTIONS.JOB_ID.eq(id).and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())));
    }
}
