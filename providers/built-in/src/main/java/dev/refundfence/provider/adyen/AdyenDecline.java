package dev.refundfence.provider.adyen;

import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why Adyen has rejected a refund that it had received. Its webhook gives a sentence and no code, so the first pattern that is found in
 * the sentence decides. A reworded sentence is {@link #REFUND_DECLINED}, which an operator must read.
 */
enum AdyenDecline {
    CHARGE_REFUNDED_AND_DISPUTED("refunded.*disputed|disputed.*refunded", ReviewReason.PAYMENT_DISPUTED),
    CHARGE_DISPUTED("disputed", ReviewReason.PAYMENT_DISPUTED),
    CHARGE_ALREADY_REFUNDED("already (fully|partially) refunded", null),
    /** The "balance on payment" is what is left of the payment, not the merchant's money. */
    AMOUNT_TOO_LARGE("amount too high|balance on (the )?payment", null),
    INSUFFICIENT_BALANCE("insufficient in-process funds", ReviewReason.INSUFFICIENT_BALANCE),
    CHARGE_NOT_CAPTURED("(n.t|not) been captured", ReviewReason.NOT_CAPTURED),
    REFUND_WINDOW_EXPIRED("maximum period for this operation has expired", null),
    AMOUNT_TOO_SMALL("amount too low", null),
    PARTIAL_REFUND_DECLINED("only possible to refund the full amount", null),
    REFUND_DECLINED("", ReviewReason.DECLINE_UNCLEAR);

    private final Pattern reasonPattern;
    private final @Nullable ReviewReason reviewReason;

    AdyenDecline(String reasonPattern, @Nullable ReviewReason reviewReason) {
        this.reasonPattern = Pattern.compile(reasonPattern, Pattern.CASE_INSENSITIVE);
        this.reviewReason = reviewReason;
    }

    static AdyenDecline of(String reason) {
        return Stream.of(values())
                .filter(rejection -> rejection.reasonPattern.matcher(reason).find())
                .findFirst()
                .orElseThrow();
    }

    /** The refund's {@code failure_code}. */
    String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Why an operator must review the rejected refund; null if the refund simply fails. */
    @Nullable
    ReviewReason reviewReason() {
        return reviewReason;
    }

    /** What the rejection says about money that has left the payment; null if nothing. A dispute's webhook explains only a dispute. */
    @Nullable
    PaymentHint hint(String providerPaymentId) {
        return switch (this) {
            case CHARGE_DISPUTED -> new PaymentHint(List.of(providerPaymentId), null, PaymentHint.ANY_DISPUTE);
            case CHARGE_REFUNDED_AND_DISPUTED, CHARGE_ALREADY_REFUNDED, AMOUNT_TOO_LARGE ->
                new PaymentHint(List.of(providerPaymentId), null);
            default -> null;
        };
    }
}
