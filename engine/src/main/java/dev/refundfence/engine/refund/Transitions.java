package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;

import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentChange;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.RefundColumns;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.RecentCommits;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.RefundTransitions;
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
import java.util.Objects;
import java.util.function.Consumer;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Does everything that accompanies a change of a refund's state. It checks the change against {@link RefundTransitions}, updates the
 * payment's balance, adds a row to {@code refund_transitions}, and stores the outgoing event.
 *
 * <p>An open refund reserves its amount, so the balance changes only when a refund is accepted or moves to a final state.
 */
public final class Transitions {
    /** The actor that is recorded when the application makes a change automatically. */
    public static final String SYSTEM_ACTOR = "refund-fence";

    private static final int MAX_REASON_LENGTH = 500;
    private static final int MAX_ACTOR_LENGTH = 128;

    private Transitions() {}

    /**
     * The payment's refundable balance, in minor units, at the time when a refund was rejected as {@code exceeds_refundable}. Null for any
     * other refund, and if the balance was not recorded. Select this field from {@code refund_jobs}.
     */
    public static Field<Long> refundableMinorAtRejection() {
        return DSL.when(
                REFUND_JOBS.REJECTED.isTrue(),
                DSL.select(DSL.max(REFUND_TRANSITIONS.REFUNDABLE_MINOR))
                        .from(REFUND_TRANSITIONS)
                        .where(REFUND_TRANSITIONS.JOB_ID.eq(REFUND_JOBS.ID)));
    }

    /** Stores a new refund of this payment. Throws {@link DuplicateKeyException} if a refund with its key already exists. */
    static void insert(LockedPayment payment, RefundJobsRecord row, TransitionCause cause) {
        Tx tx = payment.tx;
        RefundTransitions.Row transition = RefundTransitions.require(null, cause);
        if (transition.to().isClosed()) {
            Schedule.write(new Schedule.Closed(followUp(row, transition), row.getCreatedAt()), row);
            // A refund that another system paid keeps the time that the caller declared.
            row.setClosedAt(Objects.requireNonNullElse(row.getClosedAt(), row.getCreatedAt()));
        }
        row.setState(transition.to());
        row.setRejected(cause == TransitionCause.REJECTED);
        row.setEndedUnpaid(cause == TransitionCause.CANCELLED);
        row.setId(tx.dsl()
                .insertInto(REFUND_JOBS)
                .set(row)
                .returningResult(REFUND_JOBS.ID)
                .fetchSingle()
                .value1());
        MetadataIndex.add(tx, row);
        String actor = Objects.requireNonNullElse(row.getRequestedBy(), "caller " + row.getCaller());
        appendHistoryAndEvent(payment, row, transition, actor, row.getFailureCode());
        if (!transition.to().isClosed()) {
            payment.reserve(row.getAmountMinor());
            // For the payment's other requesters, this refund counts as external money.
            if (!(RefundColumns.requester(row) instanceof Requester.Shop) || !payment.canLoadRefundsAsSum()) {
                payment.markForRecount();
            }
        }
    }

    /**
     * Moves the refund to an open state, and saves any other changes to {@code refund.row}.
     *
     * @param statement the UPDATE, whose WHERE clause decides who may make this change
     */
    static void apply(
            LockedRefund refund,
            TransitionCause cause,
            Schedule next,
            String actor,
            String reason,
            Consumer<RefundJobsRecord> statement) {
        RefundTransitions.Row transition = RefundTransitions.require(refund.state(), cause);
        refund.row.setState(transition.to());
        Schedule.write(next, refund.row);
        // The provider's responses and webhooks count as evaluated once the refund leaves RUNNING or finishes. If a
        // report still needs the provider's confirmation, that lookup stays scheduled in the outflows table.
        if (transition.from() == RefundState.RUNNING && transition.to() != RefundState.RUNNING) {
            refund.markAllEvidenceRead();
        }
        refund.save(statement);
        appendHistoryAndEvent(refund.payment, refund.row, transition, actor, reason);
    }

    /** Like {@link #apply}, for a final state. Save the refund's outflows first. */
    static void close(
            LockedRefund refund,
            TransitionCause cause,
            String actor,
            String reason,
            Consumer<RefundJobsRecord> statement) {
        RefundJobsRecord row = refund.row;
        RefundTransitions.Row transition = RefundTransitions.require(refund.state(), cause);
        RefundState to = transition.to();
        // A returned or corrected refund keeps the time of its success.
        boolean keepsTime = to == RefundState.RETURNED || (to == RefundState.SUCCEEDED && transition.from() == to);
        row.setClosedAt(keepsTime ? row.getClosedAt() : refund.now());
        row.setState(to);
        Schedule.write(new Schedule.Closed(followUp(row, transition), refund.now()), row);
        if (to != RefundState.SUCCEEDED || row.getRejected()) {
            row.setEndedUnpaid(true);
            row.setRejected(false);
            refund.payment.note(PaymentChange.RECORDS);
        }
        // An item may have been closed because of this refund, which will not take its place in the inbox.
        if (to == RefundState.CANCELLED && row.getWaitsFor() == null) {
            refund.tx.paymentEffects().reopenHandledItems(refund.payment, row.getCreatedAt());
        }

        refund.markAllEvidenceRead();
        refund.payment.applyRefundChange(
                () -> refund.books().with(refund.history().asBooksEntry(row)));
        refund.save(statement);
        appendHistoryAndEvent(refund.payment, row, transition, actor, reason);
    }

    /**
     * Returns why a refund that has just finished stays in the operators' inbox, or null if it does not. A customer who is owed money and
     * was not paid is in the inbox, whoever requested the refund.
     */
    private static @Nullable WaitsFor followUp(RefundJobsRecord row, RefundTransitions.Row transition) {
        Requester requester = RefundColumns.requester(row);
        boolean wasOpen = transition.from() != null && !transition.from().isClosed();
        return switch (transition.to()) {
            case RETURNED -> WaitsFor.Simple.RETURNED;
            // A requester with its own list no longer watches a refund that was reported as paid.
            case FAILED -> requester.listsOwnFailures() && wasOpen ? null : WaitsFor.Simple.UNPAID;
            // An approver who rejects a refund needs no reminder, unless that refund has taken the place of an item.
            case CANCELLED -> {
                boolean isRejected = ProposalStatus.REJECTED.word().equals(row.getFailureCode());
                boolean replacesItem = new Refund(row).replacesItem();
                yield wasOpen && (replacesItem || (requester instanceof Requester.Operator && !isRejected))
                        ? WaitsFor.Simple.UNPAID
                        : null;
            }
            case READY, RUNNING, MANUAL_REVIEW, SUCCEEDED, PAID_ANOTHER_WAY -> null;
        };
    }

    private static void appendHistoryAndEvent(
            LockedPayment payment,
            RefundJobsRecord row,
            RefundTransitions.Row transition,
            String actor,
            @Nullable String reason) {
        Tx tx = payment.tx;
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
        long id = tx.insertInto(REFUND_TRANSITIONS)
                .set(historyRow)
                .returningResult(REFUND_TRANSITIONS.ID)
                .fetchSingle()
                .value1();
        RecentCommits recentCommits = tx.recentCommits();
        tx.afterCommit(() -> recentCommits.addTransition(id, historyRow.getAt()));
        if (transition.event() != null) {
            RefundEvents.publish(
                    tx, transition.event(), new Refund(row), payment.secondId(), historyRow.getRefundableMinor());
            if (from != null && from != transition.to()) {
                Duration sinceAccepted = Duration.between(row.getCreatedAt(), row.getUpdatedAt());
                tx.reportAfterCommit(new MetricEvent.StateChanged(transition.to(), sinceAccepted));
            }
        }
    }
}
