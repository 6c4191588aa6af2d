package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.Outflow;
import dev.refundfence.refund.PaymentQuery;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.refund.SendRules;
import dev.refundfence.refund.StopReason;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.Outflows;
import java.time.Instant;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads what {@link SendRules} decides on. For the usual refund that takes no statement besides those of its lock. */
final class SendFacts {

    private SendFacts() {}

    static SendRules.Refund refund(LockedRefund refund) {
        return new SendRules.Refund(refund.row.getId(), refund.row.getAmountMinor(), Holds.lacksApproval(refund));
    }

    static SendRules.Payment payment(LockedRefund refund) {
        RefundHistory history = refund.history();
        return new SendRules.Payment(
                history.disputed(),
                history.exceeded(),
                false,
                history.irregular() ? Balances.books(refund.sql, refund.payment()) : null);
    }

    /** Whether there is a reason to think that somebody has refunded the same debt at the provider. */
    static boolean mayBePaidUnseen(LockedRefund refund) {
        RefundHistory history = refund.history();
        return history.mayBeSettled()
                || history.unplaced()
                || history.irregular()
                || refund.row.getApprovalRequired()
                || refund.now().isAfter(refund.row.getCreatedAt().plus(SendRules.LONG_WAIT));
    }

    /**
     * A list shows whether an unplaced refund is of this payment, unless its report is too new for that list. The send then waits for
     * the report's look-up, as it does without a list if the refund can be found by its id.
     */
    static SendRules.Payment payment(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        boolean lists = contract.showsOutflows();
        if (!contract.lookup().findsAnyRefund() || !(history.unplaced() || (history.mayBeSettled() && !lists))) {
            return payment(refund);
        }
        Instant listedUpTo = history.claims()
                .getLast()
                .call()
                .claimedAt()
                .minus(contract.lookup().visibilityDelay());
        boolean waits = awaitsUnplaced(refund, lists ? OUTFLOWS.HINTED_AT.gt(listedUpTo) : DSL.noCondition());
        // The books are read last, whatever the history says, because a look-up may have placed the refund meanwhile.
        return new SendRules.Payment(
                history.disputed(), history.exceeded(), waits, Balances.books(refund.sql, refund.payment()));
    }

    /** Operators cannot dismiss an outflow without a payment, so an overdue one is not waited for. */
    private static boolean awaitsUnplaced(LockedRefund refund, Condition unlisted) {
        return refund.sql.fetchExists(
                OUTFLOWS,
                Outflows.ofAccount(refund.row.getProvider(), refund.row.getProviderAccount(), Outflow.Kind.REFUND),
                OUTFLOWS.PROVIDER_PAYMENT_ID.isNull().and(OUTFLOWS.SCOPE.isNull()),
                refund.history().mayBeSettled()
                        ? DSL.noCondition()
                        : OUTFLOWS.AMOUNT_MINOR.eq(refund.row.getAmountMinor()).or(OUTFLOWS.AMOUNT_MINOR.isNull()),
                OUTFLOWS.STATE.eq(Outflow.State.REPORTED.word()),
                OUTFLOWS.NEXT_LOOK_UP_AT.isNotNull().and(OUTFLOWS.OVERDUE.isFalse()),
                unlisted);
    }

    static SendRules.Read read(LockedRefund refund, PaymentRead answer) {
        PaymentsRecord payment = refund.payment();
        Set<StopReason> overruled = refund.row.getAttempt() > 1 ? overruled(refund) : Set.of();
        return new SendRules.Read(answer, new Money(payment.getCapturedMinor(), payment.getCurrency()), overruled);
    }

    static PaymentQuery query(LockedRefund refund) {
        PaymentsRecord payment = refund.payment();
        return new PaymentQuery(
                payment.getProvider(),
                payment.getProviderAccount(),
                payment.getProviderPaymentId(),
                Jobs.amount(refund.row),
                refund.order().providerKey(),
                knownTotal(refund));
    }

    /** Null while a refund is unplaced, so that the refunds are listed: an unreported return could hide it in the total. */
    private static @Nullable Long knownTotal(LockedRefund refund) {
        if (refund.history().unplaced()) {
            return null;
        }
        return refund.history().irregular()
                ? Balances.books(refund.sql, refund.payment()).refundedAtProvider()
                : refund.payment().getRefundedMinor();
    }

    /** The causes of the reviews that operators answered with a send. Such a send overrules no cause that they were not shown. */
    private static Set<StopReason> overruled(LockedRefund refund) {
        return refund.sql
                .selectDistinct(REFUND_ATTEMPTS.STOP_REASON)
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REVIEW_RESOLUTIONS.ATTEMPT))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Cause.SEND_AGAIN.word()))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.STOP_REASON.isNotNull())
                .fetchSet(row -> StopReason.of(row.value1()));
    }
}
