package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.PausePoint;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.payment.Balances;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** A refund's row, locked for one transaction. This lock is always taken first; the order is refund, attempt, outflow, payment. */
public final class LockedRefund {
    private static final String LOCK = "SELECT " + PlainSql.columns(REFUND_JOBS) + " FROM refund_jobs WHERE ";

    private static final String JOIN_CLAIM = " JOIN refund_attempts ON refund_attempts.job_id = refund_jobs.id"
            + " AND refund_attempts.claim_id = refund_jobs.claim_id";

    public final DSLContext sql;
    /** Changes to it are written by {@link #update}. */
    public final RefundJobsRecord row;

    /** Changes to the record of the claim that holds it. {@link #update} writes them too. */
    final RefundAttemptsRecord claim = new RefundAttemptsRecord();

    private @Nullable RefundHistory history;
    private boolean gainedOutflow;
    private boolean isOfItsWorkflow;

    private LockedRefund(DSLContext sql, RefundJobsRecord row) {
        this.sql = sql;
        this.row = row;
    }

    /** Null if there is no such refund. */
    public static @Nullable LockedRefund lock(DSLContext sql, RefundKey key) {
        return lock(
                sql,
                "scope = ? AND operation_key = ?",
                key.scope().value(),
                key.operationKey().value());
    }

    /** Null unless this fence holds the refund. An expired lease still counts until another claim takes over. */
    static @Nullable LockedRefund lock(DSLContext sql, Fence fence) {
        return forItsWorkflow(lock(
                sql,
                "id = ? AND attempt = ? AND claim_id = ?",
                fence.jobId(),
                fence.attempt().number(),
                fence.claimId().toString()));
    }

    /** Null if there is no such refund. */
    static @Nullable LockedRefund lockForClaim(DSLContext sql, RefundKey key) {
        return forItsWorkflow(lock(sql, key));
    }

    private static @Nullable LockedRefund forItsWorkflow(@Nullable LockedRefund refund) {
        if (refund != null) {
            refund.isOfItsWorkflow = true;
        }
        return refund;
    }

    /** The same, for a provider call, which also needs its {@link #signs}. {@code takesTurns}: by provider, whether the payment is locked too. */
    static @Nullable LockedRefund lockForCall(DSLContext sql, Fence fence, Predicate<String> takesTurns) {
        LockedRefund refund = lock(sql, fence);
        if (refund != null) {
            if (takesTurns.test(refund.row.getProvider())) {
                Balances.lock(sql, refund.row.getScope(), refund.row.getPaymentId());
            }
            refund.history = RefundHistory.read(sql, refund.row, true);
        }
        return refund;
    }

    /** Locks by an id that was read from this database, so the row exists. */
    public static LockedRefund lock(DSLContext sql, long jobId) {
        return Objects.requireNonNull(lock(sql, "id = ?", jobId), "refunds are never deleted");
    }

    // Reads only this table: a join would miss what was committed to the others while it waited for the lock.
    private static @Nullable LockedRefund lock(DSLContext sql, String where, Object... values) {
        RefundJobsRecord row = PlainSql.query(
                sql, LOCK + where + " FOR UPDATE", rows -> PlainSql.fill(new RefundJobsRecord(), rows), values);
        PausePoint.ROW_LOCKED.reach();
        return row == null ? null : new LockedRefund(sql, row);
    }

    /** Everything else about the refund, read at the first use. */
    public RefundHistory history() {
        if (history == null) {
            history = RefundHistory.read(sql, row);
        }
        return history;
    }

    RefundHistory.Signs signs() {
        return Objects.requireNonNull(history().signs(), "the refund was not locked for a call");
    }

    /** Whether any outflow pays it, apart from one that its own completion adds. */
    boolean hasOutflows() {
        return gainedOutflow || history().hasOutflows();
    }

    void gainedOutflow() {
        gainedOutflow = true;
    }

    /** Its payment, read without a lock. */
    public PaymentsRecord payment() {
        return sql.fetchSingle(PAYMENTS, Balances.is(row.getScope(), row.getPaymentId()));
    }

    public Instant now() {
        return history().now();
    }

    public RefundState state() {
        return RefundState.of(row.getState());
    }

    public RefundStatus status() {
        return Jobs.status(row, now());
    }

    /** The fence of the claim that holds it; null if none does. */
    @Nullable
    Fence holder() {
        return row.getClaimId() == null
                ? null
                : new Fence(row.getId(), new Attempt(row.getAttempt()), UUID.fromString(row.getClaimId()));
    }

    /** The data for a provider call. */
    public CallOrder order() {
        return Jobs.order(row, history().providerPaymentId());
    }

    /** Ends the current claim, if any. {@link #update} must follow. */
    void endClaim(String endedAs) {
        if (row.getClaimId() != null) {
            claim.setEndedAt(now());
            claim.setEndedAs(endedAs);
            claim.setOutcome(history().claims().getLast().call().outcome());
            row.setClaimId(null);
            row.setLeaseUntil(null);
        }
    }

    /** Whether the dispatcher has admitted it, and no claim has come since. */
    boolean isAdmitted() {
        return Lane.of(row.getLane()) == Lane.ADMITTED;
    }

    /** Ends its admission, or its wait to be woken, because its workflow is reading the row. An update must follow. */
    void answerWakeUp() {
        row.setPermits(isAdmitted() ? row.getPermits() : 0);
        // If the refund is claimed, the claim may belong to a run that this one has replaced. Nothing else would tell
        // this run that the old one has closed the refund, so it is woken when that lease ends.
        row.setWakeAt(row.getLeaseUntil());
        row.setLane(Lane.next(this).word());
    }

    /** For a claim that has changed nothing else: writes its place in the queue if that has changed, and returns whether it has. */
    boolean updateQueue() {
        return !Objects.equals(row.getWakeAt(), row.original(REFUND_JOBS.WAKE_AT))
                && 1
                        == PlainSql.execute(
                                sql,
                                "UPDATE refund_jobs SET lane = ?, wake_at = ? WHERE id = ?",
                                row.getLane(),
                                row.getWakeAt(),
                                row.getId());
    }

    // Every update puts the refund into the right lane, and the dispatcher then wakes its workflow. For example, a
    // cancel over HTTP leaves no call due, so it sets wake_at, and the waiting run reads the row and ends.
    private void requeue() {
        if (isAdmitted()) {
            return;
        }
        row.setLane(Lane.next(this).word());
        if (Jobs.dueAt(row) == null) {
            if (!isOfItsWorkflow && (row.touched(REFUND_JOBS.STATE) || row.touched(REFUND_JOBS.HOLD))) {
                row.setWakeAt(now());
            }
        } else if (holder() == null) {
            row.setWakeAt(null);
        }
    }

    /**
     * Writes the changed columns. The WHERE clause is the fence: state, attempt and claim id must be as they were read, and a call
     * is begun only once.
     */
    void update() {
        var unused = update(null);
    }

    /**
     * The same statement also frees the refund's reservation and books {@code refundedMinor}, unless that is null. Only for a refund that
     * has closed, and has no other outflows.
     *
     * @return whether it did; if not, the payment needs a {@link Balances#recount}
     */
    boolean update(@Nullable Long refundedMinor) {
        row.setUpdatedAt(now());
        requeue();
        List<@Nullable Object> values = new ArrayList<>();
        boolean withClaim = claim.touched();
        String text = "UPDATE refund_jobs"
                + (withClaim ? JOIN_CLAIM : "")
                + (refundedMinor == null ? "" : Balances.JOIN_PLAIN_PAYMENT)
                + PlainSql.assignments(values, row, claim);
        if (refundedMinor != null) {
            text += Balances.SETTLE;
            values.add(refundedMinor);
        }
        text += " WHERE id = ? AND state = ? AND refund_jobs.attempt = ? AND refund_jobs.claim_id <=> ?"
                + (claim.touched(REFUND_ATTEMPTS.CALLED_AT) ? " AND called_at IS NULL" : "");
        Stream.of(REFUND_JOBS.ID, REFUND_JOBS.STATE, REFUND_JOBS.ATTEMPT, REFUND_JOBS.CLAIM_ID)
                .forEach(column -> values.add(row.original(column)));
        int payments = PlainSql.execute(sql, text, values.toArray()) - (withClaim ? 2 : 1);
        if (payments < 0) {
            throw new IllegalStateException("refund " + Jobs.key(row) + " changed under its lock; nothing is written");
        }
        row.touched(false);
        claim.touched(false);
        return payments == 1;
    }
}
