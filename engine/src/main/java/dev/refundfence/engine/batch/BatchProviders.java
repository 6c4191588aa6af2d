package dev.refundfence.engine.batch;

import dev.refundfence.core.Money;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderGateway;
import org.jspecify.annotations.Nullable;

/** Supplies what the validation of an uploaded refund file needs from providers: payments, balances, rate limits. Thread-safe. */
public record BatchProviders(PaymentPreviews payments, Providers providers, ProviderControls controls)
        implements ProviderAccess {
    @Override
    public @Nullable Long merchantBalance(String provider, String currency) {
        ProviderGateway gateway = providers.find(provider);
        Money balance = gateway == null ? null : gateway.balance(currency);
        return balance == null ? null : balance.minor();
    }

    @Override
    public double secondsPerRefund(String provider) {
        ProviderGateway gateway = providers.find(provider);
        Double requestsPerSecond = providers.requestsPerSecond(controls.get(provider));
        return gateway == null || requestsPerSecond == null || requestsPerSecond == 0
                ? 0
                : SendRules.expectedRequests(gateway.contract(), false) / requestsPerSecond;
    }

    @Override
    public double secondsPerRefundNow(String provider) {
        return secondsPerRefund(provider) / controls.get(provider).slowdown().share();
    }
}
