package dev.refundfence.provider.paypal;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the disputes of one capture (https://developer.paypal.com/docs/api/customer-disputes/v1/). A dispute whose money PayPal also
 * lists as a refund is reported as {@code WON}, or that money would be deducted twice.
 */
final class PayPalDisputes {

    /** The values of {@code outcome_reason} which say that the buyer's money came from a refund. */
    private static final Set<String> ENDED_BY_REFUND_REASONS = Set.of(
            "SELLER_ISSUED_REFUND",
            "SELLER_ISSUED_CREDIT_TO_BUYER",
            "VALID_PROOF_OF_REFUND",
            "PARTIAL_REFUND_OFFER_ACCEPTED",
            "PARTIAL_REFUND_ISSUED_FOR_MISSING_ITEMS");

    /** How long after a dispute's last update PayPal may create the refund that pays it. Our estimate. */
    private static final Duration MAX_PAYOUT_DELAY = Duration.ofMinutes(10);

    private final String captureId;
    private final long listedMinor;
    private final List<PayPalRefund> unmatchedRefunds;
    private boolean hasUnclearOutcome;

    PayPalDisputes(String captureId, List<PayPalRefund> refunds) {
        this.captureId = captureId;
        this.unmatchedRefunds = new ArrayList<>(refunds);
        unmatchedRefunds.removeIf(refund -> refund.parsed().status() == Status.FAILED);
        this.listedMinor = unmatchedRefunds.stream()
                .mapToLong(refund ->
                        Objects.requireNonNull(refund.parsed().amount()).minor())
                .sum();
    }

    /** A complaint that the buyer has not escalated to PayPal. */
    static boolean isOpenInquiry(Json dispute) {
        return isInquiry(dispute) && !dispute.string("status").equals("RESOLVED");
    }

    private static boolean isInquiry(Json dispute) {
        return dispute.string("dispute_life_cycle_stage").equals("INQUIRY");
    }

    /** The total of the capture's refunds that have not failed. */
    long listedMinor() {
        return listedMinor;
    }

    /** Whether a dispute has ended without showing whether the buyer got money that our records lack. */
    boolean hasUnclearOutcome() {
        return hasUnclearOutcome;
    }

    /** {@code hasOthers}: whether the capture has further disputes. */
    Dispute parse(Json dispute, Money captured, boolean hasOthers) {
        Money refunded = PayPalRefund.amount(dispute, "dispute_outcome", "amount_refunded");
        Money amount =
                refunded != null && refunded.minor() > 0 ? refunded : PayPalRefund.amount(dispute, "dispute_amount");
        boolean isResolved = dispute.string("status").equals("RESOLVED");
        Dispute.Status status = switch (isResolved ? dispute.string("dispute_outcome", "outcome_code") : "OPEN") {
            case "OPEN" -> Dispute.Status.OPEN;
            case "RESOLVED_SELLER_FAVOUR", "CANCELED_BY_BUYER", "DENIED" -> Dispute.Status.WON;
            case "RESOLVED_BUYER_FAVOUR", "ACCEPTED" -> statusOfLoss(dispute, amount, captured);
            // Closed without a decision, because another dispute has replaced it.
            case "NONE" -> hasOthers ? Dispute.Status.WON : flagUnclearAndCountAsWon();
            default -> flagUnclearAndCountAsWon();
        };
        return new Dispute(
                dispute.string("dispute_id"),
                List.of(captureId),
                status,
                amount == null || amount.minor() == 0 ? null : amount,
                null);
    }

    private Dispute.Status statusOfLoss(Json dispute, @Nullable Money amount, Money captured) {
        if (PayPalRefund.items(dispute, "links").stream()
                .anyMatch(link -> link.string("rel").equals("appeal"))) {
            return Dispute.Status.OPEN;
        }
        boolean endedByRefund = ENDED_BY_REFUND_REASONS.contains(dispute.string("dispute_outcome", "outcome_reason"));
        boolean isCovered =
                amount != null && amount.currency().equals(captured.currency()) && listedMinor >= amount.minor();
        if (matchPayout(dispute, amount, captured) || (endedByRefund && isCovered)) {
            return Dispute.Status.WON;
        }
        return endedByRefund || (isInquiry(dispute) && listedMinor > 0)
                ? flagUnclearAndCountAsWon()
                : Dispute.Status.LOST;
    }

    /**
     * Whether a refund of this amount was made during the dispute, and so has paid it. A refund from before the dispute is other money: the
     * buyer then has both. One of our own refunds can settle only an inquiry, because we send none during any other dispute.
     */
    private boolean matchPayout(Json dispute, @Nullable Money amount, Money captured) {
        Instant opened = dispute.time("create_time");
        Instant updated = dispute.time("update_time");
        if (opened == null || updated == null || amount == null) {
            return false;
        }
        for (PayPalRefund refund : unmatchedRefunds) {
            Money refunded = Objects.requireNonNull(refund.parsed().amount());
            Instant createdAt = refund.createdAt();
            // A dispute may be in the buyer's currency, and we know no exchange rate.
            boolean isConverted = !amount.currency().equals(refunded.currency());
            if ((isConverted || amount.equals(refunded))
                    && (refund.parsed().providerKey() == null || isInquiry(dispute))
                    && createdAt != null
                    && !createdAt.isBefore(opened)
                    && createdAt.isBefore(updated.plus(MAX_PAYOUT_DELAY))) {
                // A partial refund in the middle of the dispute may be much smaller than the loss.
                hasUnclearOutcome |= isConverted
                        && !refunded.equals(captured)
                        && createdAt.isBefore(updated.minus(MAX_PAYOUT_DELAY));
                return unmatchedRefunds.remove(refund);
            }
        }
        return false;
    }

    /** Returns WON, so that nothing is deducted from the refundable balance, but sets the flag that keeps refunds from being sent. */
    private Dispute.Status flagUnclearAndCountAsWon() {
        hasUnclearOutcome = true;
        return Dispute.Status.WON;
    }
}
