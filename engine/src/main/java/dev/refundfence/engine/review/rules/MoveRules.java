package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a payment can be moved to another caller.
 *
 * <p>For example, support registers a payment of 100.00 for the caller "outlet" instead of "shop", and requests a refund of 30.00. Once
 * that request is rejected, the payment can be moved. If the 30.00 had been sent, it could not be moved. Operation keys are unique only
 * within one caller, so the shop's request for the same 30.00 would not be detected as a duplicate.
 */
public final class MoveRules {

    private MoveRules() {}

    /**
     * What a move depends on besides the payment's books.
     *
     * @param isVisible whether the operator may see the caller that gets the payment
     * @param isIdTaken whether that caller has a payment of the same id
     */
    public record Facts(boolean isVisible, boolean isIdTaken) {}

    /** Whether no refund was sent or paid, and all money that has left the payment is known from its provider. */
    static boolean isNothingSent(CompleteBooks books) {
        return books.refunds().stream().noneMatch(PaymentBooks.Refund::sent)
                && books.outflows().stream().noneMatch(MoveRules::tiesPaymentToCaller);
    }

    private static boolean tiesPaymentToCaller(Outflow outflow) {
        return outflow.paysRefundId() != null
                || (outflow.lowersBalance() && outflow.source().isOnlyInOurRecords());
    }

    static @Nullable Rejected rejectionIfRefundIsOpen(CompleteBooks books) {
        return books.refunds().stream()
                .filter(refund -> !refund.state().isClosed())
                .findFirst()
                .map(open -> new Rejected(
                        Obstacle.NOT_APPLICABLE,
                        "refund " + open.operationKey()
                                + " is still open; reject or cancel it before you move the payment"))
                .orElse(null);
    }

    static @Nullable Rejected rejection(Facts move) {
        if (!move.isVisible()) {
            return new Rejected(
                    Obstacle.ROLE_MISSING, "moving a payment requires an account with access to both callers");
        }
        if (move.isIdTaken()) {
            return new Rejected(Obstacle.NOT_APPLICABLE, "to_caller already has a payment with this ID");
        }
        return null;
    }
}
