package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.RecentCommits;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.rules.RefundTransitions;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.RefundTransitionsRecord;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.sql.DuplicateKeyException;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * What goes with every change of a refund's state: the check against {@link RefundTransitions}, the payment's balance, the row in
 * {@code refund_transitions} and the outgoing event. An open refund reserves its amount, so only an
 * acceptance and a transition to a closed state change the balance.
 */
public final class Transitions {
    /** The recorded actor of a change that the application makes by itself. */
    public static final String SYSTEM_ACTOR = "refund-fence";

    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_ACTOR_LENGTH = 128;

    private Transitions() {}

    /**
     * What was left of the payment when a refund was rejected as {@code exceeds_refundable}, in minor units; null for any other refund.
     * Select it from {@code refund_jobs}.
     */
    public static Field<Long> refundableMinorAtRejection() {
        return DSL.when(
                REFUND_JOBS.REJECTED.isTrue(),
                DSL.select(DSL.max(REFUND_TRANSITIONS.REFUNDABLE_MINOR))
                        .from(REFUND_TRANSITIONS)
                        .where(REFUND_TRANSITIONS.JOB_ID.eq(REFUND_JOBS.ID)));
    }

    /** Stores a new refund of this payment. Throws {@link DuplicateKeyException} if its key is taken. */
    public static void insert(LockedPayment payment, RefundJobsRecord row, TransitionCause cause) {
        DSLContext sql = payment.sql;
        RefundTransitions.Row transition = RefundTransitions.require(null, cause);
        if (row.getWaitsFor() == null) {
            Waits.setWaitingForProvider(row);
        }
        setStateAndDependentColumns(row, transition.to(), row.getCreatedAt());
        row.setRejected(cause == TransitionCause.REJECTED);
        row.setEndedUnpaid(cause == TransitionCause.CANCELLED);
        row.setId(sql.insertInto(REFUND_JOBS)
                .set(row)
                .returningResult(REFUND_JOBS.ID)
                .fetchSingle()
                .value1());
        MetadataIndex.add(sql, row);
        String actor = Objects.requireNonNullElse(row.getRequestedBy(), "caller " + row.getCaller());
        appendHistoryAndEvent(payment, row, transition, actor, row.getFailureCode());
        if (!transition.to().isClosed()) {
            payment.reserve(row.getAmountMinor());
            // This refund is external money to the payment's other requesters.
            if (!(PaymentTables.requester(row) instanceof Requester.Shop) || !payment.canLoadRefundsAsSum()) {
                payment.markForRecount();
            }
        }
    }

    /**
     * Applies the transition, and saves any other changes to {@code refund.row}. Save the refund's outflows first.
     *
     * @param statement the UPDATE, whose WHERE clause says who may make this change
     * @return false if the statement matched no row; roll back then
     */
    static boolean apply(
            LockedRefund refund, TransitionCause cause, String actor, String reason, LockedRefund.Statement statement) {
        RefundTransitions.Row transition = RefundTransitions.require(refund.state(), cause);
        RefundState to = transition.to();

        if (transition.from() == RefundState.MANUAL_REVIEW) {
            Waits.setWaitingForProvider(refund.row);
        }
        setStateAndDependentColumns(refund.row, to, refund.now());
        if (to.isClosed()) {
            Waits.set(refund.row, followUp(refund, transition.from(), cause), refund.now());
        }
        if (to.isClosed() && (to != RefundState.SUCCEEDED || refund.row.getRejected())) {
            refund.row.setEndedUnpaid(true);
            refund.row.setRejected(false);
            refund.payment.note(PaymentChange.RECORDS);
        }
        // The provider's responses and webhooks count as evaluated once the refund leaves RUNNING or closes. If one
        // still
        // needs the provider's confirmation, the query for that stays scheduled in the table outflows.
        if (to.isClosed() || (transition.from() == RefundState.RUNNING && to != RefundState.RUNNING)) {
            refund.markAllEvidenceRead();
        }
        if (to.isClosed()) {
            refund.payment.applyRefundChange(
                    () -> refund.books().with(refund.history().asBooksEntry(refund.row)));
        }
        if (!refund.save(statement)) {
            return false;
        }
        appendHistoryAndEvent(refund.payment, refund.row, transition, actor, reason);
        return true;
    }

    /**
     * Why a refund that has just closed stays in the operators' inbox; null if it does not. For example, support asks for 30.00 at the desk,
     * and the provider declines them an hour later. Operators need no reminder of their own rejection or decision. Other
     * requesters follow up on their refunds themselves.
     */
    private static @Nullable WaitsFor followUp(LockedRefund refund, @Nullable RefundState from, TransitionCause cause) {
        String code = refund.row.getFailureCode();
        if (refund.state() == RefundState.RETURNED) {
            return WaitsFor.Simple.RETURNED;
        }
        // Only the shop hears of it if a refund that counted as paid fails after all. A file may have ended long ago.
        if (cause == TransitionCause.CONFIRM_NOTHING_MOVED
                && from != RefundState.MANUAL_REVIEW
                && !(PaymentTables.requester(refund.row) instanceof Requester.Shop)) {
            return WaitsFor.Simple.UNPAID;
        }
        boolean isNewsToOperators = cause == TransitionCause.FAILED
                || (cause == TransitionCause.CANCELLED
                        && !ProposalStatus.REJECTED.word().equals(code));
        return isNewsToOperators && PaymentTables.requester(refund.row) instanceof Requester.Operator
                ? WaitsFor.Simple.UNPAID
                : null;
    }

    private static void setStateAndDependentColumns(RefundJobsRecord row, RefundState state, Instant now) {
        // A returned refund keeps the time of its success, and a refund that another system has paid keeps the time
        // that the calling service gave for it.
        boolean keepsTime =
                state == RefundState.RETURNED || (state == RefundState.SUCCEEDED && row.getState() == state);
        row.setState(state);

        if (state == RefundState.MANUAL_REVIEW) {
            row.setNextRunAt(null);
        } else {
            row.setReviewReason(null);
        }
        if (state.isClosed()) {
            row.setNextRunAt(null);
            row.setNotBefore(null);
            row.setPendingReason(null);
            row.setClosedAt(keepsTime ? row.getClosedAt() : now);
            Waits.set(row, null, now);
        }
    }

    private static void appendHistoryAndEvent(
            LockedPayment payment,
            RefundJobsRecord row,
            RefundTransitions.Row transition,
            String actor,
            @Nullable String reason) {
        DSLContext sql = payment.sql;
        RefundState from = transition.from();
        var historyRow = new RefundTransitionsRecord();
        historyRow.setJobId(row.getId());
        historyRow.setAttempt(row.getAttempt());
        historyRow.setFromState(from);
        historyRow.setToState(row.getState());
        historyRow.setCause(transition.cause());
        historyRow.setActor(Truncate.text(actor, MAX_ACTOR_LENGTH));
        historyRow.setReason(Truncate.textOrNull(reason, MAX_REASON_LENGTH));
        historyRow.setReviewReason(row.getReviewReason());
        historyRow.setAt(row.getUpdatedAt());
        if (transition.cause() == TransitionCause.REJECTED
                && RejectionCode.of(row.getFailureCode()) == RejectionCode.EXCEEDS_REFUNDABLE) {
            historyRow.setRefundableMinor(StoredPayment.of(payment.row()).refundableMinor());
        }
        long id = sql.insertInto(REFUND_TRANSITIONS)
                .set(historyRow)
                .returningResult(REFUND_TRANSITIONS.ID)
                .fetchSingle()
                .value1();
        RecentCommits recentCommits = Transactions.of(sql).recentCommits();
        Transactions.afterCommit(sql, () -> recentCommits.addTransition(id, historyRow.getAt()));
        if (transition.event() != null) {
            OutboxWriter.publish(
                    sql,
                    transition.event(),
                    row,
                    payment.secondId(),
                    PaymentTables.paidAmountToldToCaller(row),
                    historyRow.getRefundableMinor());
            if (from != null && from != transition.to()) {
                Duration sinceAccepted = Duration.between(row.getCreatedAt(), row.getUpdatedAt());
                Transactions.reportAfterCommit(
                        sql,
                        new MetricEvent.StateChanged(
                                transition.to(), LowerCaseEnum.wordOrNull(row.getReviewReason()), sinceAccepted));
            }
        }
    }
}
