package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.PlainSql;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jooq.TableRecord;
import org.jspecify.annotations.Nullable;

/**
 * A refund's row, locked for one transaction after its {@link LockedPayment}. A <em>claim</em> is one worker's exclusive right to act on
 * the refund, and a {@link Fence} identifies it. Not thread-safe.
 */
public final class LockedRefund {

    // The derived table finds the refund without a lock. The joins then lock the payment first, and the refund second.
    private static final String LOCK_SQL =
            "SELECT STRAIGHT_JOIN " + LockedPayment.COLUMNS + ", " + PlainSql.columns(REFUND_JOBS)
                    + " FROM (SELECT id, caller, payment_id FROM refund_jobs WHERE %s LIMIT 1) found"
                    + " JOIN payments ON payments.caller = found.caller AND payments.payment_id = found.payment_id"
                    + " JOIN refund_jobs ON refund_jobs.id = found.id%s FOR UPDATE";
    private static final String JOIN_PAYMENT =
            " JOIN payments ON payments.caller = refund_jobs.caller AND payments.payment_id = refund_jobs.payment_id";
    private static final String JOIN_CLAIM = " JOIN refund_attempts ON refund_attempts.job_id = refund_jobs.id"
            + " AND refund_attempts.claim_id = refund_jobs.claim_id";

    public final DSLContext sql;

    public final LockedPayment payment;
    /** The refund's row. {@link #update} writes the changes made to it. */
    public final RefundJobsRecord row;

    /** Collects changes to the current claim's row in {@code refund_attempts}. {@link #update} writes them too. */
    final RefundAttemptsRecord claimRowChanges = new RefundAttemptsRecord();

    private @Nullable RefundHistory history;

    private boolean isLockedByItsWorkflow;

    private LockedRefund(LockedPayment payment, RefundJobsRecord row) {
        this.sql = payment.sql;
        this.payment = payment;
        this.row = row;
    }

    public static @Nullable LockedRefund lock(DSLContext sql, RefundKey key) {
        return lock(
                sql,
                "caller = ? AND operation_key = ?",
                List.of(key.caller().value(), key.operationKey().value()),
                null);
    }

    /** Null if no refund has this key at the provider. */
    public static @Nullable LockedRefund lockByProviderKey(
            DSLContext sql, String provider, String account, String providerKey) {
        return lock(
                sql,
                "provider = ? AND provider_account = ? AND provider_key = ?",
                List.of(provider, account, providerKey),
                null);
    }

    /** Null unless the fence is that of the refund's current claim. A claim whose lease has expired stays current until it is replaced. */
    static @Nullable LockedRefund lock(DSLContext sql, Fence fence) {
        LockedRefund refund = lock(sql, "id = ?", List.of(fence.jobId()), fence);
        if (refund != null) {
            refund.isLockedByItsWorkflow = true;
        }
        return refund;
    }

    /** Locks by an id that was read from this database, so the row exists. */
    public static LockedRefund lock(DSLContext sql, long jobId) {
        return Objects.requireNonNull(lock(sql, "id = ?", List.of(jobId), null), "refunds are never deleted");
    }

    // Reads only the two locked rows. A join to another table would miss what was committed there while this statement
    // waited for the lock.
    private static @Nullable LockedRefund lock(
            DSLContext sql, String where, List<Object> keyValues, @Nullable Fence fence) {
        if (!LockedPayment.noteLockAndMayWait(sql)) {
            PlainSql.query(
                    sql,
                    "SELECT caller, payment_id FROM refund_jobs WHERE " + where,
                    found -> LockedPayment.lockExisting(sql, found.getString(1), found.getString(2)),
                    keyValues.toArray());
        }
        List<Object> values = new ArrayList<>(keyValues);
        if (fence != null) {
            Collections.addAll(values, fence.attempt().number(), fence.claimId().toString());
        }
        LockedRefund refund = PlainSql.query(
                sql,
                LOCK_SQL.formatted(where, fence == null ? "" : " WHERE attempt = ? AND claim_id = ?"),
                rows -> {
                    LockedPayment payment = LockedPayment.fromLockedRow(sql, rows);
                    return new LockedRefund(
                            payment, PlainSql.fill(new RefundJobsRecord(), rows, payment.row.size() + 1));
                },
                values.toArray());
        PausePoint.ROW_LOCKED.reach();
        return refund;
    }

    /** The refund's claims, provider reports and pauses, read from the database at the first use. */
    public RefundHistory history() {
        if (history == null) {
            history = RefundHistory.read(sql, row);
            if (!history.hasOtherRefundsToLoad() && !history.hasOutflows()) {
                payment.preloadOnlyRefund(history.asBooksEntry(row.original()));
            }
        }
        return history;
    }

    /** The facts that the rules decide on, including this transaction's changes to the row. */
    public RefundFacts facts() {
        return history().facts();
    }

    /** The payment's refunds and money movements. This refund is always listed singly, even if the others are loaded only as a sum. */
    public PaymentBooks books() {
        history();
        return payment.books(row.getId());
    }

    /** The movements of money that are attributed to this refund, including failed ones. */
    List<Outflow> outflows() {
        return books().outflows().stream()
                .filter(outflow -> row.getId().equals(outflow.paysRefundId()))
                .toList();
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

    @Nullable
    Fence currentFence() {
        return row.getClaimId() == null
                ? null
                : new Fence(row.getId(), new Attempt(row.getAttempt()), UUID.fromString(row.getClaimId()));
    }

    public SendRequest sendRequest() {
        return Jobs.sendRequest(row, payment.row.getProviderPaymentId());
    }

    /** Ends the current claim, if any. {@link #update} must follow. */
    void endClaim(String endedAs) {
        if (row.getClaimId() != null) {
            claimRowChanges.setEndedAt(now());
            claimRowChanges.setEndedAs(endedAs);
            claimRowChanges.setOutcome(history().claims().getLast().call().outcome());
            row.setClaimId(null);
            row.setLeaseUntil(null);
        }
    }

    /** Whether the dispatcher has admitted the refund (reserved rate limit for its next call), and no worker has claimed it since. */
    boolean isAdmitted() {
        return LowerCaseEnum.parse(Lane.class, row.getLane()) == Lane.ADMITTED;
    }

    /**
     * Notes that the refund's workflow is reading the row, so that the dispatcher need not wake it, and puts the refund back into the queue
     * for its next step. An update of the row must follow.
     */
    void acknowledgeWakeUp() {
        isLockedByItsWorkflow = true;
        row.setPermits(isAdmitted() ? row.getPermits() : 0);
        // If the refund is claimed, the claim may belong to an older workflow run that the reading run has replaced.
        // Nothing tells the reading run if the older one closes the refund, so wake it when the claim's lease ends.
        row.setWakeAt(row.getLeaseUntil());
        row.setLane(Lanes.forNextStep(this).word());
    }

    /**
     * After a worker was refused a claim, writes only {@code lane} and {@code wake_at}, if the latter changed. Returns whether it wrote.
     */
    boolean saveWakeUpIfChanged() {
        return !Objects.equals(row.getWakeAt(), row.original(REFUND_JOBS.WAKE_AT))
                && 1
                        == PlainSql.execute(
                                sql,
                                "UPDATE refund_jobs SET lane = ?, wake_at = ? WHERE id = ?",
                                row.getLane(),
                                row.getWakeAt(),
                                row.getId());
    }

    // Sets the lane (the dispatcher's queue) for the refund's next step, and wake_at if the workflow must learn of a
    // change although no provider call is due. For example, after a cancel over HTTP the waiting workflow is woken,
    // reads the row and ends.
    private void requeue() {
        if (isAdmitted()) {
            return;
        }
        row.setLane(Lanes.forNextStep(this).word());
        if (Jobs.dueAt(row) == null) {
            if (!isLockedByItsWorkflow && (row.touched(REFUND_JOBS.STATE) || row.touched(REFUND_JOBS.WAITS_FOR))) {
                row.setWakeAt(now());
            }
        } else if (currentFence() == null) {
            row.setWakeAt(null);
        }
    }

    /**
     * Writes the changed columns of the refund, its claim and its payment. The WHERE clause rejects a stale writer: state, attempt and
     * claim id must be as they were read, and {@code called_at} can be set only once.
     */
    void update() {
        row.setUpdatedAt(now());
        requeue();
        List<@Nullable Object> values = new ArrayList<>();
        String text = "UPDATE refund_jobs"
                + (claimRowChanges.touched() ? JOIN_CLAIM : "")
                + (payment.row.touched() ? JOIN_PAYMENT : "")
                + PlainSql.buildSetClause(values, row, claimRowChanges, payment.row)
                + " WHERE id = ? AND state = ? AND refund_jobs.attempt = ? AND refund_jobs.claim_id <=> ?"
                + (claimRowChanges.touched(REFUND_ATTEMPTS.CALLED_AT) ? " AND called_at IS NULL" : "");
        Stream.of(REFUND_JOBS.ID, REFUND_JOBS.STATE, REFUND_JOBS.ATTEMPT, REFUND_JOBS.CLAIM_ID)
                .forEach(column -> values.add(row.original(column)));
        List<TableRecord<?>> written = Stream.<TableRecord<?>>of(row, claimRowChanges, payment.row)
                .filter(TableRecord::touched)
                .toList();
        if (PlainSql.execute(sql, text, values.toArray()) != written.size()) {
            throw new IllegalStateException("refund " + Jobs.key(row) + " changed under its lock; nothing is written");
        }
        written.forEach(record -> record.touched(false));
    }

    /** Doubts again whether a failover lost a send. For a corrected payment id: the send was looked for only under the old id. */
    public void unmarkNoSendLost() {
        if (row.getDoubtClearedEpoch() > 0) {
            row.setDoubtClearedEpoch(0L);
            update();
        }
    }
}
