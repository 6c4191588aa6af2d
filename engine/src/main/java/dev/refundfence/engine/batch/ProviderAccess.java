package dev.refundfence.engine.batch;

import dev.refundfence.engine.intake.PaymentPreviews;
import org.jspecify.annotations.Nullable;

/** What a batch needs from providers. Each method is called outside any transaction. */
public interface ProviderAccess {
    /** What providers show of the lines' payments. */
    PaymentPreviews payments();

    /** What the merchant has available at the provider, in minor units; null if the provider does not show that. */
    @Nullable
    Long merchantBalance(String provider, String currency);

    /** The seconds that one refund takes at the provider's rate limit: 0.04 for two requests at 50 a second. */
    double secondsPerRefund(String provider);

    /** The same at the present rate, which the provider's 429s may have lowered for some minutes. */
    double secondsPerRefundNow(String provider);
}
