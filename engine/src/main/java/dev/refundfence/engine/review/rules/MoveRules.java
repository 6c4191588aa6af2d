package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.Rejected;
import org.jspecify.annotations.Nullable;

/**
 * When a payment may go to another caller. For example, support registers 100.00 for the outlet and not for the shop, and asks for 30.00.
 * Once that request is rejected, the payment can be moved. Had the 30.00 been sent, it could not: an operation key holds only within one
 * caller, so the shop's request for the same 30.00 would not be recognised as a repeat.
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
    static boolean isNothingSent(PaymentBooks books) {
        return books.refunds().stream().noneMatch(PaymentBooks.Refund::sent)
                && books.outflows().stream().noneMatch(MoveRules::tiesPaymentToCaller);
    }

    private static boolean tiesPaymentToCaller(Outflow outflow) {
        return outflow.paysRefundId() != null
                || (outflow.lowersBalance() && outflow.source().isOnlyInOurRecords());
    }

    static @Nullable Rejected rejectionIfRefundIsOpen(PaymentBooks books) {
        return books.refunds().stream()
                .filter(refund -> !refund.state().isClosed())
                .findFirst()
                .map(open -> new Rejected(
                        Obstacle.NOT_APPLICABLE,
                        "the refund " + open.operationKey() + " is open; reject or cancel it first"))
                .orElse(null);
    }

    static @Nullable Rejected rejection(Facts move) {
        if (!move.isVisible()) {
            return new Rejected(Obstacle.ROLE_MISSING, "moving a payment needs an account that may see both callers");
        }
        if (move.isIdTaken()) {
            return new Rejected(Obstacle.NOT_APPLICABLE, "that caller has a payment of this id already");
        }
        return null;
    }
}
