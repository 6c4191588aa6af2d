package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.rules.Cause;
import dev.refundfence.rules.DifferenceRules;
import dev.refundfence.rules.SendRules;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.payment.Balances;
import java.time.Instant;
import java.util.Set;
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
                null,
                history.irregular() ? Balances.books(refund.sql, refund.payment()) : null);
    }

    /** Whether there is a reason to think that somebody has refunded the same debt at the provider. */
    static boolean mayBePaidUnseen(LockedRefund refund) {
        return refund.signs().any()
                || refund.history().irregular()
                || refund.row.getApprovalRequired()
                // The report of such a refund may be among lost commits.
                || refund.row.getClearedEpoch() > 0
                || refund.now().isAfter(refund.row.getCreatedAt().plus(SendRules.LONG_WAIT));
    }

    /** The same, with the wait for {@link UnplacedRefunds} and {@link UnansweredSends}. */
    static SendRules.Payment payment(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        if (!refund.signs().any()) {
            return payment(refund);
        }
        Instant claimedAt = history.claims().getLast().call().claimedAt();
        SendRules.Unseen unseen = null;
        if (UnplacedRefunds.ofSend(refund).areAwaited(contract, claimedAt)) {
            unseen = SendRules.Unseen.UNPLACED_REFUND;
        } else if (UnansweredSends.mayArrive(refund.sql, refund.row, contract, claimedAt)) {
            unseen = SendRules.Unseen.UNANSWERED_SEND;
        }
        // Our records are read last, whatever the history says, because a look-up may have placed the refund meanwhile.
        return new SendRules.Payment(
                history.disputed(), history.exceeded(), unseen, Balances.books(refund.sql, refund.payment()));
    }

    static SendRules.Read read(LockedRefund refund, PaymentRead answer) {
        PaymentsRecord payment = refund.payment();
        Set<StopReason> overruled = refund.row.getAttempt() > 1 ? overruled(refund) : Set.of();
        boolean hasTotal = answer instanceof PaymentRead.Shown shown && shown.total() != null;
        return new SendRules.Read(
                hasMissedADispute(refund, answer) ? PaymentRead.NONE : answer,
                new Money(payment.getCapturedMinor(), payment.getCurrency()),
                overruled,
                hasTotal ? DifferenceRules.booked(Balances.books(refund.sql, payment)) : 0,
                hasTotal && wasJustDeclined(refund));
    }

    private static boolean wasJustDeclined(LockedRefund refund) {
        return refund.history().facts(refund.row).isRefusalUnexplained()
                && refund.history().lastRefusal() == ReviewReason.REFUSAL_UNCLEAR;
    }

    /** Whether the caller has cleared the flag since the claim. That dispute may be newer than the read, and open or lost. */
    private static boolean hasMissedADispute(LockedRefund refund, PaymentRead answer) {
        Instant clearedAt = refund.payment().getDisputeClearedAt();
        return clearedAt != null
                && answer instanceof PaymentRead.Shown
                && clearedAt.isAfter(refund.history().claims().getLast().call().claimedAt());
    }

    static PaymentQuery query(LockedRefund refund) {
        PaymentsRecord payment = refund.payment();
        return new PaymentQuery(
                payment.getProvider(),
                payment.getProviderAccount(),
                payment.getProviderPaymentId(),
                Jobs.amount(refund.row),
                refund.order().providerKey(),
                knownTotal(refund),
                new Money(payment.getCapturedMinor(), payment.getCurrency()));
    }

    /** Null while a refund is unplaced, so that the refunds are listed: an unreported return could hide it in the total. */
    private static @Nullable Long knownTotal(LockedRefund refund) {
        if (refund.signs().any() && UnplacedRefunds.ofSend(refund).exist()) {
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
