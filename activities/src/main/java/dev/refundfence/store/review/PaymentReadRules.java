package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.DifferenceRules;
import dev.refundfence.rules.Outflow.Kind;
import dev.refundfence.store.job.RefundsWithoutPayment;
import dev.refundfence.store.payment.PaymentTables;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Says which resolutions need a read of the payment at its provider first, and refuses those that the read's result makes unsafe. */
record PaymentReadRules(DecisionFacts situation, ProviderContract contract) {

    // A transfer that is recorded under a wrong provider_payment_id would not stop a refund of the correctly
    // registered payment, and no report of the provider would reach it.
    private static final Refused WRONG_ID = new Refused(
            Obstacle.PAYMENT_UNREAD,
            "the provider shows nothing as captured under this payment's provider_payment_id: dismiss a transfer that was recorded"
                    + " here, and have the caller correct the id (POST /v1/payments/{id}/correction); if a refund was sent, the caller must"
                    + " register the right payment anew");

    /** The read that this resolution needs first; null if none. A resolution that sends needs none, because the send has its own read. */
    @Nullable
    PaymentQuery query(Resolution resolution, boolean isApproval) {
        long amountMinor =
                situation.job() == null ? 0 : situation.requestedAmount().minor();
        return needsRead(resolution, isApproval) && contract.showsOutflows()
                ? PaymentTables.toPayment(situation.payment()).query(amountMinor, null, null)
                : null;
    }

    private boolean needsRead(Resolution resolution, boolean isApproval) {
        if (resolution == Resolution.RECORD_TRANSFER) {
            // Only the approval reads: a proposed transfer must count at once, or a send could begin during the read.
            // The read checks the payment's id, which is not needed once the provider has confirmed a refund of it.
            return isApproval
                    && situation.books().outflows().stream()
                            .noneMatch(outflow -> outflow.kind() == Kind.REFUND
                                    && outflow.status().proven() == ReportedRefund.Status.SUCCEEDED);
        }
        return dependsOnOtherOutflows(resolution)
                || (resolution == Resolution.CONFIRM_NOTHING_MOVED && hasOpenSendWithoutKey());
    }

    private boolean hasOpenSendWithoutKey() {
        return situation.job() != null && situation.refund().hasTurn();
    }

    // Whether the refunded total has grown since our last call saw it. A provider without keys reports no late send.
    private boolean hasTotalChangedSinceLastCall(RefundedTotal total) {
        return situation
                .sql()
                .selectFrom(REFUND_ATTEMPTS)
                .where(
                        REFUND_ATTEMPTS.JOB_ID.eq(situation.refundRow().getId()),
                        REFUND_ATTEMPTS.REFUNDED_MINOR.isNotNull())
                .orderBy(REFUND_ATTEMPTS.ATTEMPT.desc())
                .limit(1)
                .fetchOptional()
                // At NewebPay a pending refund may be missing from the total, so any other change of the reply counts
                // too.
                .filter(seen -> total.minor() > seen.getRefundedMinor()
                        || (total.pending() && !total.evidence().equals(seen.getPaymentRead())))
                .isPresent();
    }

    private boolean dependsOnOtherOutflows(Resolution resolution) {
        return (resolution == Resolution.ALREADY_PAID
                        || (resolution == Resolution.PAID_ANOTHER_WAY && !situation.isTransferConfirmed()))
                && !situation.history().isAccountGone();
    }

    /** The provider's answer to {@link #query}, and the database's time before the call. The refunds that it lists are stored already. */
    record CompletedRead(PaymentRead answer, Instant askedAt) {}

    /** Why the read's result, or money under way, forbids the resolution; else null. {@code read} is null if none was needed. */
    @Nullable
    Refused refusal(Resolution resolution, @Nullable CompletedRead read) {
        Refused refused = read == null ? null : refusal(resolution, read.answer());
        if (refused != null || resolution != Resolution.PAID_ANOTHER_WAY || !dependsOnOtherOutflows(resolution)) {
            return refused;
        }
        Instant askedAt = read == null ? situation.history().now() : read.askedAt();
        // We hold the payment's lock, so no look-up can attach such a refund between reading the books and this query.
        if (RefundsWithoutPayment.ofAnyAmount(situation.sql(), situation.refundRow())
                .mustBeAwaited(contract, askedAt)) {
            return new Refused(
                    Obstacle.MAY_BE_PAID,
                    "a refund was reported whose payment is not known yet: try again when it has been looked up");
        }
        return situation.books().mayUnansweredSendArrive(situation.refund(), contract, askedAt)
                ? new Refused(
                        Obstacle.MAY_BE_PAID,
                        "a send of another refund of this payment got no answer, and may still be carried out: try again later")
                : null;
    }

    private @Nullable Refused refusal(Resolution resolution, RefundedTotal total) {
        if (resolution == Resolution.CONFIRM_NOTHING_MOVED) {
            return hasTotalChangedSinceLastCall(total)
                    ? new Refused(
                            Obstacle.MAY_BE_PAID,
                            "a refund has appeared on the payment since it was last read: decide look_up_again")
                    : null;
        }
        return total.minor() < DifferenceRules.expectedTotal(situation.books())
                ? new Refused(
                        Obstacle.MAY_BE_PAID,
                        "the provider shows less as refunded than our records, so a refund may have come back:"
                                + " use dismiss_outflow on that one first")
                : null;
    }

    private @Nullable Refused refusal(Resolution resolution, PaymentRead read) {
        // These two resolutions move no money, so they stay possible even if the provider does not answer.
        if (resolution == Resolution.CONFIRM_NOTHING_MOVED || resolution == Resolution.ALREADY_PAID) {
            return read instanceof PaymentRead.Described shown && shown.total() != null
                    ? refusal(resolution, shown.total())
                    : null;
        }
        if (read instanceof PaymentRead.Described shown && shown.captured().minor() == 0) {
            return WRONG_ID;
        }
        // The transfer has counted since its proposal. Refusing the approval keeps its case open until the id is
        // verified.
        if (resolution == Resolution.RECORD_TRANSFER) {
            return read instanceof PaymentRead.NoAnswer(ProviderOutcome.NotSent notSent, var hint)
                    ? new Refused(
                            Obstacle.PAYMENT_UNREAD,
                            "the provider did not show a payment under this id (" + notSent.why()
                                    + "): try again. If you have"
                                    + " checked the id there, use confirm_outflow on the transfer; if it is wrong, dismiss the transfer,"
                                    + " have the caller correct the id, and record the transfer again")
                    : null;
        }
        String anyway = "; if you have checked it there and paid anyway, "
                + (situation.ownOutflows(Kind.TRANSFER).isEmpty()
                        ? "use record_transfer on the payment"
                        : "use confirm_outflow on the transfer, and propose this again");
        return switch (read) {
            case PaymentRead.NoAnswer(ProviderOutcome.NotSent notSent, var hint) ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider did not say what has left this payment (" + notSent.why() + "): try again"
                                + anyway);
            case PaymentRead.Described shown
            when !shown.captured().currency().equals(situation.payment().getCurrency()) ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider took this payment in " + shown.captured().currency()
                                + ", so its refunds cannot be compared: end its open refunds, and have the caller correct the currency"
                                + anyway);
            case PaymentRead.Described shown
            when shown.captured().minor() < situation.payment().getCapturedMinor() ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider shows only " + shown.captured()
                                + " as captured under this payment's id: have the caller correct the amount" + anyway);
            case PaymentRead.Described shown when shown.disputeOpen() -> ResolutionRules.DISPUTED;
            case PaymentRead.Described shown ->
                shown.coverage() == PaymentRead.RefundCoverage.EXPLAINED
                        ? null
                        : new Refused(
                                Obstacle.PAYMENT_UNREAD,
                                "the provider has refunded more of this payment than its list explains: try again"
                                        + anyway);
        };
    }
}
