package dev.refundfence.engine;

import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OUTBOX_EVENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.RefundTransitionsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.refund.Fence;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads rows for assertions, and simulates the passing of time by changing timestamps. */
public final class Rows {
    private final Transactions transactions;
    private final Map<Long, RefundKey> keys = new ConcurrentHashMap<>();

    public Rows(Transactions transactions) {
        this.transactions = transactions;
    }

    public RefundJobsRecord job(long jobId) {
        return transactions.read(sql -> sql.fetchSingle(REFUND_JOBS, REFUND_JOBS.ID.eq(jobId)));
    }

    /** Cached, so that a test that pauses a step at its first transaction does not pause at this query. */
    public RefundKey key(long jobId) {
        return keys.computeIfAbsent(jobId, id -> Jobs.toRefund(job(id)).key());
    }

    void remember(long jobId, RefundKey key) {
        keys.put(jobId, key);
    }

    public RefundHistory history(long jobId) {
        return transactions.read(sql -> LockedRefund.lock(sql, jobId).history());
    }

    public long jobId(RefundKey key) {
        return transactions.read(
                sql -> Objects.requireNonNull(Jobs.find(sql, key)).id());
    }

    public PaymentsRecord paymentOf(long jobId) {
        String id = job(jobId).getPaymentId();
        return transactions.read(sql -> sql.fetchSingle(PAYMENTS, PAYMENTS.PAYMENT_ID.eq(id)));
    }

    public RefundAttemptsRecord attempt(Fence fence) {
        return transactions.read(sql -> sql.fetchSingle(
                REFUND_ATTEMPTS, REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString())));
    }

    /** All claims that were ever granted for a refund, oldest first. */
    public List<RefundAttemptsRecord> attempts(long jobId) {
        return transactions.read(sql -> sql.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .fetch());
    }

    /** A refund's transitions, oldest first. */
    public List<RefundTransitionsRecord> transitions(long jobId) {
        return transactions.read(sql -> sql.selectFrom(REFUND_TRANSITIONS)
                .where(REFUND_TRANSITIONS.JOB_ID.eq(jobId))
                .orderBy(REFUND_TRANSITIONS.ID)
                .fetch());
    }

    /** How many table and index rows this session has read so far. Meaningful only for a pool with one connection. */
    public long rowsRead() {
        return transactions.read(sql -> sql.fetch("SHOW SESSION STATUS LIKE 'Handler_read%'").stream()
                .mapToLong(counter -> Long.parseLong(counter.get(1, String.class)))
                .sum());
    }

    /** The causes of a refund's transitions, oldest first. */
    public List<String> causes(long jobId) {
        return transitions(jobId).stream().map(move -> move.getCause().word()).toList();
    }

    /** The types of a refund's outgoing events, oldest first. */
    public List<String> events(long jobId) {
        return transactions.read(sql -> sql.select(OUTBOX_EVENTS.TYPE)
                .from(OUTBOX_EVENTS)
                .where(OUTBOX_EVENTS.JOB_ID.eq(jobId))
                .orderBy(OUTBOX_EVENTS.ID)
                .fetch(OUTBOX_EVENTS.TYPE));
    }

    public String lastEvent(long jobId) {
        return transactions.read(sql -> sql.select(OUTBOX_EVENTS.PAYLOAD)
                .from(OUTBOX_EVENTS)
                .where(OUTBOX_EVENTS.JOB_ID.eq(jobId))
                .orderBy(OUTBOX_EVENTS.ID.desc())
                .limit(1)
                .fetchSingle(OUTBOX_EVENTS.PAYLOAD));
    }

    public int count(Table<?> table, long jobId) {
        return transactions.read(sql ->
                sql.fetchCount(table, DSL.field(DSL.name("job_id"), Long.class).eq(jobId)));
    }

    /** A refund's observations in the order of storing, each as kind, attempt and outcome: "send 1 succeeded". */
    public List<String> observations(long jobId) {
        return history(jobId).observations().stream()
                .sorted(Comparator.comparing(Observation::id))
                .map(observation -> "%s %s %s"
                        .formatted(
                                observation.kind().word(),
                                observation.attempt(),
                                observation.outcome().word()))
                .toList();
    }

    /** The lane from which the dispatcher would take the refund now; null if the refund is not due. */
    public @Nullable Lane dueLane(long jobId) {
        Lane lane = transactions.read(sql -> sql.fetchValue(
                REFUND_JOBS.LANE, REFUND_JOBS.ID.eq(jobId).and(REFUND_JOBS.DUE_AT.le(DatabaseClock.NOW))));
        return lane;
    }

    /** The IDs of the account's outflows whose lookup is due, newest first. */
    public List<Long> dueOutflows(String provider, String account) {
        return transactions.read(sql -> sql.select(OUTFLOWS.ID)
                .from(OUTFLOWS)
                .where(OUTFLOWS.PROVIDER.eq(provider), OUTFLOWS.PROVIDER_ACCOUNT.eq(account))
                .and(OUTFLOWS.NEXT_LOOKUP_AT.le(DatabaseClock.NOW))
                .orderBy(OUTFLOWS.NEXT_LOOKUP_AT.desc(), OUTFLOWS.ID.desc())
                .fetch(OUTFLOWS.ID));
    }

    /** The caller and the payment ID of each of the account's payments that is due to be read. */
    public List<Map.Entry<String, String>> dueReads(String provider, String account) {
        return transactions.read(sql -> sql.select(PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID)
                .from(PAYMENTS)
                .where(PAYMENTS.PROVIDER.eq(provider), PAYMENTS.PROVIDER_ACCOUNT.eq(account))
                .and(PAYMENTS.READ_DUE_AT.le(DatabaseClock.NOW))
                .fetch(row -> Map.entry(row.value1(), row.value2())));
    }

    public void expireLease(long jobId) {
        changeTime(jobId, REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) - INTERVAL 1 SECOND");
    }

    /** Backdates all of the refund's sends. {@code ago} is a SQL interval, such as {@code 2 HOUR}. */
    public void backdateSends(long jobId, String ago) {
        execute("UPDATE refund_attempts SET called_at = UTC_TIMESTAMP(6) - INTERVAL " + ago
                + " WHERE kind = 'send' AND called_at IS NOT NULL AND job_id = " + jobId);
        execute("UPDATE refund_jobs SET first_sent_at = UTC_TIMESTAMP(6) - INTERVAL " + ago
                + " WHERE first_sent_at IS NOT NULL AND id = " + jobId);
    }

    /** Simulates the passing of time for this refund, and makes it due. {@code time} is a SQL interval, such as {@code 2 HOUR}. */
    public void advanceTime(long jobId, String time) {
        execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL " + time
                + ", called_at = called_at - INTERVAL " + time + " WHERE job_id = " + jobId);
        execute("UPDATE refund_jobs SET first_sent_at = first_sent_at - INTERVAL " + time
                + ", waiting_since = waiting_since - INTERVAL " + time + " WHERE id = " + jobId);
        makeDue(jobId);
    }

    /** The IDs of the observations that no worker has evaluated yet. */
    public List<Long> unread(long jobId) {
        return transactions.read(sql -> sql.select(UNREAD_EVIDENCE.OBSERVATION_ID)
                .from(UNREAD_EVIDENCE)
                .where(UNREAD_EVIDENCE.JOB_ID.eq(jobId))
                .orderBy(UNREAD_EVIDENCE.OBSERVATION_ID)
                .fetch(UNREAD_EVIDENCE.OBSERVATION_ID));
    }

    /** The outflow with this provider refund ID, which must exist. */
    public OutflowsRecord outflow(String reference) {
        return transactions.read(sql -> sql.fetchSingle(OUTFLOWS, OUTFLOWS.REFERENCE.eq(reference)));
    }

    /** How many outflows are recorded as the payout of this refund. */
    public int payoutCount(long jobId) {
        return transactions.read(
                sql -> sql.fetchCount(OUTFLOWS, OUTFLOWS.JOB_ID.eq(jobId), OUTFLOWS.BOOKED_AT.isNotNull()));
    }

    /** The reasons of the payment's open cases, oldest first. */
    public List<String> openCases(String paymentId) {
        return transactions.read(sql -> sql.select(CASES.REASON)
                .from(CASES)
                .where(CASES.PAYMENT_ID.eq(paymentId), CASES.ACCEPTED.isFalse())
                .orderBy(CASES.ID)
                .fetch(row -> row.value1().word()));
    }

    /** Backdates the unconfirmed reports about the payment's outflows. {@code time} is a SQL interval, such as {@code 2 HOUR}. */
    public void backdateHints(String paymentId, String time) {
        execute("UPDATE outflows SET hinted_at = hinted_at - INTERVAL " + time
                + " WHERE '" + paymentId
                + "' IN (payment_id, provider_account)");
    }

    /** Makes the refund due, also for the dispatcher. An admission keeps its deadline. */
    public void makeDue(long jobId) {
        execute("UPDATE refund_jobs SET next_run_at = UTC_TIMESTAMP(6) - INTERVAL 1 SECOND,"
                + " wake_at = IF(lane = 'admitted', wake_at, NULL) WHERE id = " + jobId);
    }

    /** Sets a time column of the refund to a SQL expression. */
    public void changeTime(long jobId, Field<?> column, String expression) {
        execute("UPDATE refund_jobs SET " + column.getName() + " = " + expression + " WHERE id = " + jobId);
    }

    public void dispute(String paymentId) {
        execute("UPDATE payments SET marked_disputed = TRUE WHERE payment_id = '" + paymentId + "'");
    }

    public void pauseSends(String reason) {
        transactions.write(sql -> sql.execute(
                "INSERT INTO provider_controls (provider, sends_paused, pause_reason, changed_by, changed_at)"
                        + " VALUES (?, TRUE, ?, 'test', UTC_TIMESTAMP(6))"
                        + " ON DUPLICATE KEY UPDATE sends_paused = TRUE, pause_reason = ?",
                StoreFixture.LEDGER,
                reason,
                reason));
    }

    public void resumeSends() {
        execute("UPDATE provider_controls SET sends_paused = FALSE");
    }

    /** Returns a fence for the same refund and attempt, with a claim ID that was never issued. */
    public static Fence withUnknownClaimId(Fence fence) {
        return new Fence(fence.jobId(), fence.attempt(), UUID.randomUUID());
    }

    public void execute(String statement) {
        transactions.write(sql -> sql.execute(statement));
    }
}
