package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_APPROVALS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Scope;
import dev.refundfence.core.Sha256;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.RefundFacts;
import dev.refundfence.rules.SendRules;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.Payment;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Holds a refund that {@link SendRules} stops for a cause that will pass. Begin-call enforces those rules; a hold only spares the claims
 * that would be refused. A held refund is {@code ready} without a due time. Thread-safe.
 */
public final class Holds {
    /** The {@code decision} in {@code refund_approvals} that allows a send. */
    public static final String APPROVED = "approved";

    private static final Condition IS_PAYMENT_OF_REFUND =
            PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE).and(PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID));

    private final Transactions transactions;
    private final WaitingRefunds.Scan held =
            new WaitingRefunds.Scan(group -> group.waitsFor().startsWith(WaitingRefunds.HELD));

    public Holds(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Whether the refund needs an approval and has none for its present {@link #digest}. */
    public static boolean lacksApproval(LockedRefund refund) {
        return lacksApproval(refund.sql, refund.row, refund.history());
    }

    /** The same for a refund that need not be locked. */
    public static boolean lacksApproval(DSLContext sql, RefundJobsRecord row, RefundHistory history) {
        return row.getApprovalRequired()
                && !sql.fetchExists(
                        REFUND_APPROVALS,
                        REFUND_APPROVALS.JOB_ID.eq(row.getId()),
                        REFUND_APPROVALS.DIGEST.eq(digest(row, history.providerPaymentId())),
                        REFUND_APPROVALS.DECISION.eq(APPROVED));
    }

    /** The SHA-256, in hexadecimal digits, of everything that says what is paid to whom. A new provider key needs no new approval. */
    public static String digest(RefundJobsRecord row, String providerPaymentId) {
        // No field can contain a NUL, so different refunds give different text.
        return Sha256.hex(String.join(
                "\0",
                row.getScope(),
                row.getOperationKey(),
                row.getPaymentId(),
                row.getProvider(),
                row.getProviderAccount(),
                providerPaymentId,
                row.getAmountMinor().toString(),
                row.getCurrency()));
    }

    /** Makes a row that is not stored yet wait for an approval. {@code requestedBy}: the operator who asks; null for a caller. */
    public static void requireApproval(RefundJobsRecord row, @Nullable String requestedBy) {
        row.setApprovalRequired(true);
        row.setRequestedBy(requestedBy);
        set(row, Hold.APPROVAL);
        // Whatever needs a person has a workflow, so that it shows in Temporal's UI.
        row.setLane(Lane.NO_CALL.word());
        row.setWakeAt(row.getCreatedAt());
    }

    /** Sets or lifts the hold of a ready refund, as it and its payment stand now. Returns whether the row changed. */
    public static boolean update(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (refund.state() != RefundState.READY) {
            return false;
        }
        Hold hold = hold(refund);
        if (Objects.equals(hold == null ? null : hold.word(), row.getHold())) {
            return false;
        }
        if (hold == null) {
            row.setHold(null);
            row.setPendingReason(null);
            row.setNextRunAt(refund.now().plus(DatabaseClock.between(refund.now(), row.getNotBefore())));
        } else {
            set(row, hold);
        }
        refund.update();
        return true;
    }

    private static void set(RefundJobsRecord row, Hold hold) {
        row.setHold(hold.word());
        row.setPendingReason(hold.text());
        row.setNextRunAt(null);
    }

    // A refund with an open send is never held: its time limits must keep running, so that a person hears of it. Nor is
    // one whose send may be lost, which must be looked up, or one whose cancel waits for a claim to carry it out.
    private static @Nullable Hold hold(LockedRefund refund) {
        if (NextAction.of(refund.row.getNextAction()) != NextAction.SEND || refund.row.getCancelRequested()) {
            return null;
        }
        SendRules.Refund order = SendFacts.refund(refund);
        Hold hold = SendRules.mayBeHeld(order, refund.history().disputed())
                ? SendRules.hold(order, SendFacts.payment(refund))
                : null;
        if (hold == null && !Turns.isTakenByAnother(refund)) {
            return null;
        }
        RefundFacts facts = refund.history().facts(refund.row);
        if (hold == null) {
            return facts.doubt() == null ? Hold.TURN : null;
        }
        return facts.openSends().isEmpty() && facts.doubt() == null ? hold : null;
    }

    /**
     * Sets or lifts the holds of a payment's refunds after its dispute has changed. Idempotent. Returns the ids of the
     * refunds that changed.
     */
    public List<Long> recheck(Scope scope, String paymentId) {
        return recheck(Balances.is(scope.value(), paymentId));
    }

    /** As {@link #recheck(Scope, String)}, by the provider's id of the payment. */
    public List<Long> recheck(Payment.At payment) {
        return recheck(Balances.is(payment));
    }

    /**
     * Lifts the holds whose payment's turn is free, those that outlived their dispute because a process died between the two commits,
     * and those whose end and send may be among lost commits. Each call goes on where this object's last call ended, and lifts at most
     * {@code limit} holds of each kind and provider. Returns the refunds' ids.
     */
    public List<Long> liftLeftOver(int limit) {
        Condition outlived = REFUND_JOBS.HOLD.eq(Hold.DISPUTED.word()).and(hasPayment(PAYMENTS.DISPUTED.isFalse()));
        Condition free = REFUND_JOBS.HOLD.eq(Hold.TURN.word()).and(hasPayment(PAYMENTS.TURN_JOB_ID.isNull()));
        return updateEach(
                transactions.read(sql -> held.next(sql, outlived.or(free).or(LostCommits.IS_IN_DOUBT), limit)));
    }

    private static Condition hasPayment(Condition which) {
        return DSL.exists(DSL.selectOne().from(PAYMENTS).where(IS_PAYMENT_OF_REFUND, which));
    }

    private List<Long> recheck(Condition payment) {
        return updateEach(transactions.read(sql -> sql.select(REFUND_JOBS.ID)
                .from(PAYMENTS)
                .straightJoin(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .on(IS_PAYMENT_OF_REFUND)
                .where(payment, REFUND_JOBS.STATE.eq(RefundState.READY.word()))
                .fetch(REFUND_JOBS.ID)));
    }

    // Each refund has a transaction of its own, because a refund is locked before its payment and never after.
    private List<Long> updateEach(List<Long> ids) {
        return ids.stream()
                .filter(id -> transactions.write(sql -> update(LockedRefund.lock(sql, id))))
                .toList();
    }
}
