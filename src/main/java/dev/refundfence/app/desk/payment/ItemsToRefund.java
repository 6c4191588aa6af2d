package dev.refundfence.app.desk.payment;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.situation.Situations;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.engine.types.UnpaidItem;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the inbox item from which an operator is making a new refund. Thread-safe. */
@Component
final class ItemsToRefund {

    private final RefundQueries refunds;
    private final RejectedRequests rejected;
    private final Situations situations;

    ItemsToRefund(RefundQueries refunds, RejectedRequests rejected, Situations situations) {
        this.refunds = refunds;
        this.rejected = rejected;
        this.situations = situations;
    }

    /**
     * @param owedMinor the least that a refund must pay to take the item's place; zero if
     *     the item has no amount in the payment's currency
     * @param cancelsRequest whether such a refund also cancels the caller's request
     */
    record Item(UnpaidItem id, long owedMinor, boolean cancelsRequest) {

        /** Zero for a conflict whose payment has other money, because nothing records which of it has paid a part. */
        long suggestedMinor(StoredPayment payment) {
            return id instanceof UnpaidItem.Conflict
                            && payment.refundableMinor()
                                    < payment.payment().captured().minor()
                    ? 0
                    : owedMinor;
        }

        /** What a refund of this amount is made from; null for a part of a conflict, whose key belongs to another refund. */
        @Nullable
        Debt takenOverBy(long minor) {
            if (minor >= owedMinor) {
                return id;
            }
            return id instanceof UnpaidItem.OfKey ofKey ? new Debt.Part(ofKey) : null;
        }
    }

    /** Null unless {@code text} is the {@link UnpaidItem#text} of an item that is in the inbox, and is about this payment. */
    @Nullable
    Item find(Scope scope, StoredPayment payment, String text) {
        UnpaidItem id = Debt.parse(text).map(Debt::item).orElse(null);
        if (id == null) {
            return null;
        }
        String paymentId = payment.payment().paymentId();
        var key = new RefundKey(payment.payment().caller(), id.key());
        RejectedRequest request = rejected.find(scope, key.caller(), id);
        if (request != null) {
            boolean ownsKey = id instanceof UnpaidItem.OfKey;
            long partsMinor = ownsKey ? refunds.madeFromMinor(scope, key, paymentId) : 0;
            return paymentId.equals(request.registeredPaymentId())
                    ? new Item(id, owedMinor(payment, request.amount(), partsMinor), ownsKey)
                    : null;
        }

        RefundQueries.RefundWithExtras unpaid = id instanceof UnpaidItem.OfKey ? refunds.find(scope, key) : null;
        Situation situation =
                unpaid != null && unpaid.refund().paymentId().equals(paymentId) ? situations.find(scope, key) : null;
        return situation != null && situation.needsFollowUp()
                ? new Item(id, situation.owed().minor(), false)
                : null;
    }

    private static long owedMinor(StoredPayment payment, @Nullable Money amount, long partsMinor) {
        return amount != null
                        && amount.currency().equals(payment.payment().captured().currency())
                ? Math.clamp(amount.minor() - partsMinor, 0, payment.refundableMinor())
                : 0;
    }
}
