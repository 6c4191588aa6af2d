package dev.refundfence.engine.batch;

import dev.refundfence.core.Money;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderGateway;
import org.jspecify.annotations.Nullable;

/** What a batch needs from providers: payments, balances and rate limits. Call each method outside a transaction. Thread-safe. */
public record BatchProviders(PaymentPreviews payments, Providers providers, ProviderControls controls) {

    /** What the merchant has available at the provider, in minor units; null if the provider does not show that. */
    @Nullable
    Long merchantBalance(String provider, String currency) {
        ProviderGateway gateway = providers.find(provider);
        Money balance = gateway == null ? null : gateway.balance(currency);
        return balance == null ? null : balance.minor();
    }

    /** The seconds that one refund takes at the provider's rate limit: 0.04 for two requests at 50 a second. */
    double secondsPerRefund(String provider) {
        ProviderGateway gateway = providers.find(provider);
        Double requestsPerSecond = providers.requestsPerSecond(controls.get(provider));
        return gateway == null || requestsPerSecond == null || requestsPerSecond == 0
                ? 0
                : SendRules.expectedRequests(gateway.contract(), false) / requestsPerSecond;
    }

    /** The same at the present rate, which the provider's 429s may have lowered for some minutes. */
    double secondsPerRefundNow(String provider) {
        return secondsPerRefund(provider) / controls.get(provider).slowdown().share();
    }
}
