package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.Wait;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * A refund that is locked for one transaction, together with the history that was loaded under the lock. Its {@link LockedPayment} is
 * always locked first.
 *
 * <p>The refund's state changes in three ways: {@link WokenRefund} assigns it to a worker, that worker writes through
 * {@link ClaimedRefund}, and everybody else uses {@link UnclaimedRefund}. Not thread-safe.
 */
public final class LockedRefund {
    private static final int MAX_FAILURE_CODE_LENGTH = 128;

    public final Tx tx;
    public final LockedPayment payment;

    /** The refund's row, with the changes that {@link #save} will write. */
    final RefundJobsRecord row;

    private RefundHistory history;
    private boolean isLockedByItsWorkflow;

    private LockedRefund(LockedPayment payment, RefundJobsRecord row) {
        // Detach the record, so that neither it nor a copy can bypass the fence by storing itself.
        row.detach();
        this.tx = payment.tx;
        this.payment = payment;
        this.row = row;
        this.history = RefundHistoryReader.read(tx, row);
    }

    /** Locks the refund with this key. Returns null if there is none. */
    public static @Nullable LockedRefund lock(Tx tx, RefundKey key) {
        return lock(tx, Jobs.hasKey(key));
    }

    /** Locks the refund that has this idempotency key at the provider. Returns null if there is none. */
    public static @Nullable LockedRefund lockByProviderKey(Tx tx, String provider, String account, String providerKey) {
        return lock(
                tx,
                DSL.and(
                        REFUND_JOBS.PROVIDER.eq(provider),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(account),
                        REFUND_JOBS.PROVIDER_KEY.eq(providerKey)));
    }

    /** Locks the refund with this ID. The ID must have been read from this database, so that the row exists. */
    public static LockedRefund lock(Tx tx, long jobId) {
        return Objects.requireNonNull(lock(tx, REFUND_JOBS.ID.eq(jobId)), "refunds are never deleted");
    }

    private static @Nullable LockedRefund lock(Tx tx, Condition which) {
        return lock(
                tx,
                which,
                id -> tx.selectFrom(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(id))
                        .forUpdate()
                        .fetchSingle());
    }

    /**
     * Takes the locks in the required order: finds the refund without a lock, locks its payment, and then locks the refund with
     * {@code lockRow}.
     */
    static @Nullable LockedRefund lock(Tx tx, Condition which, LongFunction<RefundJobsRecord> lockRow) {
        var found = tx.select(REFUND_JOBS.ID, REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID)
                .from(REFUND_JOBS)
                .where(which)
                .fetchOne();
        if (found == null) {
            return null;
        }
        LockedPayment payment =
                PaymentLocks.lockExisting(tx, found.get(REFUND_JOBS.CALLER), found.get(REFUND_JOBS.PAYMENT_ID));
        RefundJobsRecord row = lockRow.apply(found.get(REFUND_JOBS.ID));
        PausePoint.ROW_LOCKED.reach();
        return new LockedRefund(payment, row);
    }

    /** The refund as it is now. The result does not follow later changes. */
    public Refund row() {
        return new Refund(row);
    }

    /** The refund's claims, evidence and pauses, including the evidence that was stored through this object. */
    public RefundHistory history() {
        return history;
    }

    /** Matches a report that was stored without a refund to this refund. Fails with a duplicate key error if it is already matched. */
    public Observation matchObservation(long id) {
        tx.insertInto(OBSERVATION_MATCHES)
                .set(OBSERVATION_MATCHES.OBSERVATION_ID, id)
                .set(OBSERVATION_MATCHES.JOB_ID, row.getId())
                .set(OBSERVATION_MATCHES.AT, DatabaseClock.NOW)
                .execute();
        reloadEvidence();
        return history.observation(id);
    }

    /** Flags a new observation for the worker that next writes a result. */
    public void markUnread(Observation observation) {
        tx.insertInto(UNREAD_EVIDENCE)
                .set(UNREAD_EVIDENCE.JOB_ID, row.getId())
                .set(UNREAD_EVIDENCE.OBSERVATION_ID, observation.id())
                .set(UNREAD_EVIDENCE.SINCE, now())
                .execute();
        Map<Observation, Instant> unread = new HashMap<>(history.unread());
        unread.put(observation, now());
        history = history.withUnread(unread);
    }

    void markAllEvidenceRead() {
        if (!history.unread().isEmpty()) {
            tx.deleteFrom(UNREAD_EVIDENCE)
                    .where(UNREAD_EVIDENCE.JOB_ID.eq(row.getId()))
                    .execute();
            history = history.withUnread(Map.of());
        }
    }

    /** Call this after appending to the {@link ObservationLog}. */
    public void reloadEvidence() {
        history = history.with(history.claims(), RefundHistoryReader.evidence(tx, row));
    }

    /** Call this after writing to {@code refund_attempts}, if the transaction will still make a decision from the history. */
    public void reloadClaims() {
        history = history.with(RefundHistoryReader.claims(tx, row), history.evidence());
    }

    /** The facts that the rules decide on, including this transaction's changes to the row. */
    public RefundFacts facts() {
        return history().facts();
    }

    /** Reads the payment's refunds and outflows. This refund always has its own entry, even if the others are loaded only as a total. */
    public PaymentBooks books() {
        return payment.booksAround(history.asBooksEntry(row.original()));
    }

    /** Reads the outflows that are attributed to this refund, including failed ones. */
    public List<Outflow> outflows() {
        return tx.selectFrom(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(isOwnOutflow())
                .fetch(Outflows::toOutflow);
    }

    /**
     * Returns the provider refund ID of this refund's only payout, if a webhook reported its success and two operators confirmed that
     * instead of a lookup. Otherwise returns null.
     *
     * <p>For example, the response to our refund of 70.00 is lost, and the seller disconnects just after the webhook arrives. Lookups no
     * longer work, so operators find the 70.00 in the provider's dashboard and choose {@code confirm_outflow}.
     */
    public @Nullable String payoutConfirmedByOperators() {
        List<ProviderOutcome> reports = history.observationsOfCurrentKey().stream()
                .map(Observation::outcome)
                .filter(ProviderOutcome.Succeeded.class::isInstance)
                .toList();
        if (reports.isEmpty()) {
            return null;
        }
        List<Outflow> payouts =
                outflows().stream().filter(Outflow::lowersBalance).toList();
        if (payouts.size() != 1) {
            return null;
        }
        Outflow payout = payouts.getFirst();
        boolean isOfOurSend = reports.contains(new ProviderOutcome.Succeeded(payout.reference()))
                && !payout.source().isSettlementFileOrOperator()
                && !payout.assigned()
                && row().amount().equals(payout.amount());
        return isOfOurSend && payout.status().isConfirmedOnlyByOperators() ? payout.reference() : null;
    }

    /** Whether an operator has proposed a decision about the refund that nobody has approved, rejected or replaced. */
    public boolean hasWaitingProposal() {
        return tx.fetchExists(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.JOB_ID.eq(row.getId()),
                REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING));
    }

    /** Takes the decisions that await approval off the approvers' list, because the refund is being closed in another way. */
    public void outdateWaitingProposals() {
        tx.update(REVIEW_RESOLUTIONS)
                .set(REVIEW_RESOLUTIONS.STATUS, ProposalStatus.OUTDATED)
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(row.getId()), REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .execute();
    }

    /**
     * Prepares the row for the state {@code paid_another_way}. All current external money is marked as seen. A case therefore opens if
     * some of that money is returned, or if much more leaves the payment.
     */
    void markAsPaidAnotherWay(TransitionCause how) {
        PaymentBooks books = payment.allBooks();
        row.setSeenMinor(
                books.duplicateRule().externalTo(books.refund(row.getId())).minor());
        row.setFailureCode(how.word());
    }

    void setFailureCode(String code) {
        row.setFailureCode(Truncate.text(code, MAX_FAILURE_CODE_LENGTH));
    }

    public boolean hasOutflows() {
        return tx.fetchExists(OUTFLOWS.forceIndex("ix_outflows_payment"), isOwnOutflow());
    }

    private Condition isOwnOutflow() {
        return Outflows.ofPayment(row.getCaller(), row.getPaymentId()).and(OUTFLOWS.JOB_ID.eq(row.getId()));
    }

    /** The database's time just after the lock was taken. */
    public Instant now() {
        return history().now();
    }

    public RefundState state() {
        return row.getState();
    }

    public RefundStatus status() {
        return row().status(now());
    }

    /** The fence of the worker that has claimed the refund; null if none has. */
    public @Nullable Fence currentFence() {
        return row().currentFence();
    }

    public SendRequest sendRequest() {
        return row().sendRequest(payment.row());
    }

    /** Notes that the refund's own workflow runs this transaction. The workflow sees the changes, so the dispatcher need not wake it. */
    public void markLockedByItsWorkflow() {
        isLockedByItsWorkflow = true;
    }

    /** Makes a ready refund's next call due at this time, unless it is due earlier. Does nothing for a refund on hold. */
    public void bringForward(Instant at) {
        Instant due = row.getNextRunAt();
        if (due != null && at.isBefore(due)) {
            reschedule(new Schedule.Due(row.getNextAction(), at, row().waiting(), row.getPendingReason()));
        }
    }

    /**
     * The time from which new evidence or the end of a hold may make the refund due. That is now, unless the provider has asked us to
     * wait.
     */
    Instant earliestCallAt() {
        return now().plus(DatabaseClock.timeLeft(now(), row.getNotBefore()));
    }

    /**
     * What the refund waits for after its latest call. If that call was not stopped before it reached the provider, the refund only waits
     * for its provider. A wait for a top-up continues, unless the seller has disconnected.
     */
    public Schedule.Waiting waitingAfterLatestCall() {
        Wait wait = facts().currentWait();
        if (WaitsFor.isQueuedForFunds(row.getWaitsFor())
                && (wait == null || wait.cause() != StopReason.SELLER_DISCONNECTED)) {
            return row().waiting();
        }
        return wait == null
                ? row().waitingForProvider()
                : new Schedule.Waiting(new WaitsFor.Stopped(wait.cause()), wait.since());
    }

    /** Queues the refund for its next step, and writes the changed columns with {@code statement}, which decides who may do that. */
    void save(Consumer<RefundJobsRecord> statement) {
        row.setUpdatedAt(now());
        // An admitted refund keeps its share of the rate limit until its workflow has seen it.
        if (row.getLane() != Lane.ADMITTED) {
            row.setLane(Lanes.forNextStep(this));
            row.setWakeAt(Schedule.wakeUpAfterChange(row, now(), isLockedByItsWorkflow));
        }
        statement.accept(row);
        row.touched(false);
    }

    /** Changes the schedule of a refund that no worker has claimed, and that stays in its state. */
    void reschedule(Schedule next) {
        Schedule.write(next, row);
        save(this::updateUnlessClaimed);
    }

    /** The statement for every change that needs no fence. */
    void updateUnlessClaimed(RefundJobsRecord changes) {
        requireMatched(Jobs.update(tx)
                .set(changes)
                .where(isAsLoaded(), REFUND_JOBS.CLAIM_ID.isNull())
                .execute());
    }

    /** Matches the refund, unless this transaction has changed its state through another object, which would be a bug. */
    Condition isAsLoaded() {
        return REFUND_JOBS.ID.eq(row.getId()).and(REFUND_JOBS.STATE.eq(row.original(REFUND_JOBS.STATE)));
    }

    void requireMatched(int rows) {
        if (rows != 1) {
            throw new IllegalStateException(
                    "refund " + row().key() + " changed while it was locked; nothing was written");
        }
    }
}
