package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.refund.rules.PayoutFacts;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Says which operators' decisions need a payment read first, and rejects those that its result makes unsafe. A payment read fetches a
 * payment's captured amount, refunds and disputes from its provider. A transfer is a payout outside the provider, such as by bank.
 */
public record PaymentReadRules(DecisionFacts facts, ProviderContract contract) {

    // Rejects a payment whose provider_payment_id looks wrong. A transfer recorded there would not stop a second payout
    // once the caller registers the payment under the right id.
    private static final Rejected WRONG_PAYMENT_ID = new Rejected(
            Obstacle.PAYMENT_UNREAD,
            "the provider shows no captured payment with this provider_payment_id."
                    + " Dismiss any manual payout recorded on this payment, and have the caller correct the ID (POST"
                    + " /v1/payments/{id}/correction). If a refund was already sent, the caller must register the correct"
                    + " payment separately");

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

    /** The provider's response to {@link #requiredQuery}, whose refunds are stored already, and the database's time before that call. */
    public record CompletedRead(PaymentRead response, Instant askedAt) {}

    /** Whether the decision is a manual payout that must pass the send rules. */
    public boolean passesGate(Resolution resolution) {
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
     *     may have missed; ignored unless the decision {@link #passesGate}
     */
    public @Nullable Rejected rejection(
            Resolution resolution, @Nullable CompletedRead read, boolean isRefundWithoutPaymentAwaited) {
        if (passesGate(resolution)) {
            PaymentBooks books = facts.booksOfManualPayout();
            PaymentBooks.Refund payout = books.refund(facts.reviewed().id());
            return ResolutionRules.rejectionByGate(new PayoutFacts(
                    books,
                    payout,
                    facts.disputed(),
                    isRefundWithoutPaymentAwaited
                            || books.mayOtherUnpaidRefundStillBePaid(payout, contract, askedAt(read)),
                    read == null ? PaymentRead.NOT_READ : read.response(),
                    Set.of()));
        }
        return resolution == Resolution.RECORD_TRANSFER && read != null
                ? rejectionToConfirmTransfer(read.response())
                : null;
    }

    /**
     * A recorded manual payout has already happened, so the send rules do not apply. Fetching the payment only verifies that the payout was
     * recorded on the right payment.
     */
    private static @Nullable Rejected rejectionToConfirmTransfer(PaymentRead read) {

        if (read instanceof PaymentRead.Described shown && shown.capture() == Capture.AWAITED) {
            return new Rejected(
                    Obstacle.PAYMENT_UNREAD,
                    "the customer's payment has not been captured yet, and may still fail;"
                            + " try again when the provider shows it as captured");
        }
        if (read instanceof PaymentRead.Described shown
                && (shown.capture() == Capture.ENDED || shown.captured().minor() == 0)) {
            return WRONG_PAYMENT_ID;
        }
        // Rejecting the approval is safe, because the transfer has lowered the balance since it was proposed. It stays
        // on the operators' list until the payment's id is verified.
        return read instanceof PaymentRead.NoResponse(ProviderOutcome.NotSent notSent, var hint)
                ? new Rejected(
                        Obstacle.PAYMENT_UNREAD,
                        "the payment could not be fetched from the provider (" + notSent.why()
                                + "); try again. If you have verified the payment ID with the provider, use confirm_outflow on the"
                                + " manual payout. If the ID is wrong, dismiss the manual payout, have the caller correct the ID, and"
                                + " record the payout again")
                : null;
    }
}
