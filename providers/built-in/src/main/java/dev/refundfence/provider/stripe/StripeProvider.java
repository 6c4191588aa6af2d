package dev.refundfence.provider.stripe;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.common.BuiltInProvider;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Stripe as a provider. {@code docs/providers/stripe.md} describes its settings. */
public final class StripeProvider extends BuiltInProvider {

    // A publishable key (pk_) cannot refund, and a line break would corrupt the Authorization header.
    private static final Pattern API_KEY_PATTERN = Pattern.compile("(sk|rk)_[A-Za-z0-9_]{3,250}");

    public StripeProvider() {
        super(
                "stripe",
                StripeContract.DEFAULT,
                URI.create("https://api.stripe.com"),
                "api-key",
                ConnectSettings.REVERSE_TRANSFER,
                ConnectSettings.REFUND_APPLICATION_FEE);
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        boolean isKey = API_KEY_PATTERN.matcher(settings.get("api-key")).matches();
        if (!isKey) {
            errors.add("api-key must be a secret (sk_…) or restricted (rk_…) key from Stripe's dashboard");
        }
        // The account must name the key's mode, because a test key finds no live payments, and the reverse.
        if (isKey
                ? !settings.account().endsWith(isTest(settings) ? "/test" : "/live")
                : settings.account().equals(ProviderSettings.NO_ACCOUNT)) {
            errors.add("account must be the merchant account followed by the API key's mode, for example"
                    + " acct_1A2b3C/live or acct_1A2b3C/test");
        }
        ConnectSettings.validate(settings).ifPresent(errors::add);
        return errors;
    }

    @Override
    public boolean supportsLabels() {
        return true;
    }

    @Override
    public boolean isRateLimited(HttpResult.Replied response) {
        return StripeResponses.isRateLimited(response);
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new StripeGateway(settings);
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new StripeWebhooks(settings.account(), settings.webhookSecrets());
    }

    @Override
    public String dashboardUrl(ProviderSettings settings) {
        return "https://dashboard.stripe.com" + (isTest(settings) ? "/test" : "") + "/payments/{payment}";
    }

    @Override
    public String dashboardUrl(ProviderSettings settings, String seller) {
        return "https://dashboard.stripe.com/" + seller + (isTest(settings) ? "/test" : "") + "/payments/{payment}";
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.get("api-key").matches("[sr]k_test_.*");
    }
}
