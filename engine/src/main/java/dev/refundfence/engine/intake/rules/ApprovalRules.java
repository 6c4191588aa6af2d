package dev.refundfence.engine.intake.rules;

import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a new refund needs an approval.
 *
 * @param approvalAbove how many minor units of one payment may be refunded without an approval, by upper-case currency. If it is empty
 *     there is no limit; otherwise the limit of an unlisted currency is zero
 */
public record ApprovalRules(Map<String, Long> approvalAbove) {

    public enum Approval {
        NOT_NEEDED,
        /**
         * Approved together with the request, or by an operator within the {@link SingleOperatorAllowance}. Correcting the payment voids the
         * approval.
         */
        GIVEN,
        AWAITED
    }

    /**
     * The refunds that a payment already has, in minor units.
     *
     * @param areAllOrdinary whether the payment has only ordinary refunds, so that {@code totalMinor} is an upper bound for {@code withoutApprovalMinor}
     * @param withoutApprovalMinor the sum of those that needed no approval. It costs a query, so it is used only near the threshold
     */
    public record EarlierRefunds(boolean areAllOrdinary, long totalMinor, LongSupplier withoutApprovalMinor) {}

    public ApprovalRules {
        approvalAbove = Map.copyOf(approvalAbove);
    }

    /** A file that an operator uploaded needs an approval whatever its amounts. */
    public static Approval forShopOrBatch(Requester requester, BooleanSupplier exceedsThreshold) {
        if (requester.operatorName() == null && !exceedsThreshold.getAsBoolean()) {
            return Approval.NOT_NEEDED;
        }
        return requester.isApproved() ? Approval.GIVEN : Approval.AWAITED;
    }

    /** Whether this amount takes the sum of the payment's refunds without approval over {@code approvalAbove}. */
    public boolean exceedsThreshold(String currency, long amountMinor, EarlierRefunds earlier) {
        long room = approvalAbove.getOrDefault(currency, 0L) - amountMinor;
        boolean surelyFits = earlier.areAllOrdinary() && earlier.totalMinor() <= room;
        return !approvalAbove.isEmpty()
                && !surelyFits
                && (room < 0 || earlier.withoutApprovalMinor().getAsLong() > room);
    }

    /**
     * Whether the requester knows about the payment's other refunds and chargebacks, which an approver would see. If not, the request needs
     * a second approval. This is false in three situations:
     *
     * <ul>
     *   <li>Money has left and the request has no seen balance. For example, a script requests 20.00 twice under two keys.
     *   <li>The amount exceeds the balance, for example because a dispute has taken the whole payment. A balance of zero does not reveal
     *       what else was requested.
     *   <li>Another refund is in manual review. If 30.00 is stuck there and the customer calls, a new 35.00 may be for the same thing.
     * </ul>
     */
    public static boolean knowsAboutOtherRefunds(
            ValidRefundRequest request, long capturedMinor, long refundableMinor, Supplier<CompleteBooks> allBooks) {
        return request.amount().minor() <= refundableMinor
                && (request.seenRefundableMinor() != null || refundableMinor == capturedMinor)
                && allBooks.get().refunds().stream().noneMatch(other -> other.state() == RefundState.MANUAL_REVIEW);
    }
}
