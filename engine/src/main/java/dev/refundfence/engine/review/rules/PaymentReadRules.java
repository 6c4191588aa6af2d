package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Refused;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Says which operators' decisions need a payment read first, and refuses those that its result makes unsafe. A payment read fetches a
 * payment's captured amount, refunds and disputes from its provider. A transfer is a payout outside the provider, such as by bank.
 */
public record PaymentReadRules(DecisionFacts facts, ProviderContract contract) {

    // Refuses a payment whose provider_payment_id looks wrong. A transfer recorded there would not stop a second payout
    // once the caller registers the payment under the right id.
    private static final Refused WRONG_PAYMENT_ID = new Refused(
            Obstacle.PAYMENT_UNREAD,
            "the provider shows nothing as captured under this payment's provider_payment_id: dismiss a transfer that was recorded"
                    + " here, and have the caller correct the id (POST /v1/payments/{id}/correction); if a refund was sent, the caller must"
                    + " register the right payment anew");

    /** The payment read that this decision needs; null if none. A decision to send needs none, because the send reads the payment. */
    public @Nullable PaymentQuery requiredQuery(Resolution resolution, boolean isApproval) {
        return needsRead(resolution, isApproval) && contract.canReadRefundsOfPayment()
                ? facts.payment().query()
                : null;
    }

    private boolean needsRead(Resolution resolution, boolean isApproval) {
        if (resolution == Resolution.RECORD_TRANSFER) {
            // Fetch the payment only at the approval: a proposed transfer must lower the balance at once, or a refund
            // could be sent during the call. The call verifies the payment's id, which is unnecessary if the provider
            // has confirmed a refund under it.
            return isApproval
                    && facts.books().outflows().stream()
                            .noneMatch(outflow -> outflow.kind() == OutflowKind.REFUND
                                    && outflow.status().proven() == ReportedRefund.Status.SUCCEEDED);
        }
        return needsProvidersCurrentRefunds(resolution);
    }

    private boolean needsProvidersCurrentRefunds(Resolution resolution) {
        return (resolution == Resolution.ALREADY_PAID
                        || (resolution == Resolution.PAID_ANOTHER_WAY && !facts.isTransferConfirmed()))
                && !facts.history().isAccountNoLongerConfigured();
    }

    /** The provider's answer to {@link #requiredQuery}, whose refunds are stored already, and the database's time before that call. */
    public record CompletedRead(PaymentRead answer, Instant askedAt) {}

    /** Whether the decision must wait for other refunds that may be under way. */
    public boolean waitsForOtherRefunds(Resolution resolution) {
        return resolution == Resolution.PAID_ANOTHER_WAY && needsProvidersCurrentRefunds(resolution);
    }

    /** The database's time before the payment read or, without one, when the refund's facts were loaded. */
    public Instant askedAt(@Nullable CompletedRead read) {
        return read == null ? facts.history().now() : read.askedAt();
    }

    /**
     * Why the payment read, or a refund that may be under way, forbids the decision; else null.
     *
     * @param read null if not needed
     * @param isRefundWithoutPaymentAwaited whether the provider has yet to name the payment of a refund that a read at {@link #askedAt}
     *     may have missed; ignored unless the decision {@link #waitsForOtherRefunds}
     */
    public @Nullable Refused refusal(
            Resolution resolution, @Nullable CompletedRead read, boolean isRefundWithoutPaymentAwaited) {
        Refused refused = read == null ? null : refusalByProviderReply(resolution, read.answer());
        if (refused != null || !waitsForOtherRefunds(resolution)) {
            return refused;
        }
        // A provider's refund whose payment is still unknown may be this payment's. We hold the payment's lock, so none
        // can be attached to it unnoticed.
        if (isRefundWithoutPaymentAwaited) {
            return new Refused(
                    Obstacle.MAY_BE_PAID,
                    "a refund was reported whose payment is not known yet: try again when it has been looked up");
        }
        return facts.books().mayOtherUnpaidRefundStillBePaid(facts.refund(), contract, askedAt(read))
                ? new Refused(
                        Obstacle.MAY_BE_PAID,
                        "a send of another refund of this payment got no answer, and may still be carried out: try again later")
                : null;
    }

    private @Nullable Refused refusalByProviderReply(Resolution resolution, PaymentRead read) {
        // This decision moves no money, so it stays possible even if the provider does not answer.
        if (resolution == Resolution.ALREADY_PAID) {
            return null;
        }
        if (read instanceof PaymentRead.Described shown && shown.capture() == Capture.AWAITED) {
            return new Refused(
                    Obstacle.PAYMENT_UNREAD,
                    "the payment's own money has not arrived yet, and may never: try again when the provider shows it as captured");
        }
        if (read instanceof PaymentRead.Described shown
                && (shown.capture() == Capture.ENDED || shown.captured().minor() == 0)) {
            return WRONG_PAYMENT_ID;
        }
        // Refusing the approval is safe, because the transfer has lowered the balance since it was proposed. It stays
        // on the operators' list until the payment's id is verified.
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
        String adviceIfPaidAnyway = "; if you have checked it there and paid anyway, "
                + (facts.outflowsPayingRefund(OutflowKind.TRANSFER).isEmpty()
                        ? "use record_transfer on the payment"
                        : "use confirm_outflow on the transfer, and propose this again");
        return switch (read) {
            case PaymentRead.NoAnswer(ProviderOutcome.NotSent notSent, var hint) ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider did not say what has left this payment (" + notSent.why() + "): try again"
                                + adviceIfPaidAnyway);
            case PaymentRead.Described shown
            when !shown.captured().currency().equals(facts.currency()) ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider took this payment in " + shown.captured().currency()
                                + ", so its refunds cannot be compared: end its open refunds, and have the caller correct the currency"
                                + adviceIfPaidAnyway);
            case PaymentRead.Described shown
            when shown.captured().minor() < facts.payment().captured().minor() ->
                new Refused(
                        Obstacle.PAYMENT_UNREAD,
                        "the provider shows only " + shown.captured()
                                + " as captured under this payment's id: have the caller correct the amount"
                                + adviceIfPaidAnyway);
            case PaymentRead.Described shown when shown.disputeOpen() -> ResolutionRules.DISPUTED;
            case PaymentRead.Described shown ->
                shown.coverage() == PaymentRead.RefundCoverage.EXPLAINED
                        ? null
                        : new Refused(
                                Obstacle.PAYMENT_UNREAD,
                                "the provider has refunded more of this payment than its list explains: try again"
                                        + adviceIfPaidAnyway);
        };
    }
}
