package dev.refundfence.app.desk.payment;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.refund.RefundState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the inbox item from which an operator is making a new refund. Thread-safe. */
@Component
final class ItemsToRefund {

    private final WorkList workList;
    private final RejectedRequests rejected;
    private final Resolutions resolutions;

    ItemsToRefund(WorkList workList, RejectedRequests rejected, Resolutions resolutions) {
        this.workList = workList;
        this.rejected = rejected;
        this.resolutions = resolutions;
    }

    /**
     * @param owedMinor the least that a refund must pay to take the item's place, which is never more than the refundable balance; zero if
     *     the item has no amount in the payment's currency
     * @param cancelsRequest whether such a refund also cancels the caller's request
     */
    record Item(UnpaidItem id, long owedMinor, boolean cancelsRequest) {}

    /** Null unless {@code text} is the {@link UnpaidItem#text} of an item that is in the inbox, and is about this payment. */
    @Nullable
    Item find(Scope scope, StoredPayment payment, String text) {
        UnpaidItem id = UnpaidItem.parse(text).orElse(null);
        if (id == null) {
            return null;
        }
        String paymentId = payment.payment().paymentId();
        RejectedRequest request = rejected.find(scope, payment.payment().caller(), id);
        if (request != null) {
            return paymentId.equals(request.registeredPaymentId())
                    ? new Item(id, owedMinor(payment, request.amount()), id instanceof UnpaidItem.OfKey)
                    : null;
        }
        OpenReview entry = id instanceof UnpaidItem.OfKey
                ? workList.find(scope, new RefundKey(payment.payment().caller(), id.key()))
                : null;
        if (entry == null
                || !OpenReview.FOLLOW_UPS.contains(entry.reason())
                || !entry.paymentId().equals(paymentId)) {
            return null;
        }
        ReviewState state = Objects.requireNonNull(resolutions.reviewState(scope, entry.subject()));
        long minor = RefundState.PAID_ANOTHER_WAY.word().equals(entry.state())
                ? state.shortfallMinor()
                : entry.amountMinor();
        return new Item(id, owedMinor(payment, new Money(minor, entry.currency())), false);
    }

    private static long owedMinor(StoredPayment payment, @Nullable Money amount) {
        return amount != null
                        && amount.currency().equals(payment.payment().captured().currency())
                ? Math.min(amount.minor(), payment.refundableMinor())
                : 0;
    }
}
