package dev.refundfence.provider.tappay;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.BuiltInProvider;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** TapPay as a provider. Its own settings are {@code merchant-id} and {@code partner-key}. */
public final class TapPayProvider extends BuiltInProvider {

    static final String MERCHANT_ID = "merchant-id";
    static final String PARTNER_KEY = "partner-key";
    static final int IDEMPOTENCY_KEY_LENGTH = 20;

    private static final String SANDBOX_HOST = "sandbox.tappaysdk.com";

    // After a lost reply the request is not sent again. TapPay's sandbox refuses a repeated idempotency key, but TapPay
    // does not promise that, and its refusal does not say whether the first request made a refund.
    private static final ProviderContract CONTRACT = new ProviderContract(
            new KeyPromise(Alphabet.LETTERS_AND_DIGITS, IDEMPOTENCY_KEY_LENGTH, Duration.ZERO, Resend.NO_PROMISE),
            new LookupPromise(List.of(LookupWay.DIFFERENCE), Duration.ofMinutes(1), 3, Duration.ofHours(1), 1),
            new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(1), Duration.ofMinutes(10)),
                    Duration.ofDays(14),
                    Duration.ofDays(1)),
            new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(30), 2),
            new Capabilities(false, true, WholeDollars.EXPONENTS, true));

    public TapPayProvider() {
        super("tappay", CONTRACT, URI.create("https://prod.tappaysdk.com"), MERCHANT_ID, PARTNER_KEY);
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        String merchant = settings.get(MERCHANT_ID);
        // The length limit rejects a partner key pasted here by mistake. Otherwise that secret would be stored with
        // every payment.
        if (!merchant.matches("[!-~]{1,50}")) {
            errors.add("merchant-id must be the Merchant ID that took the payments, from TapPay's portal");
        } else {
            settings.validateAccount(MERCHANT_ID, SANDBOX_HOST).ifPresent(errors::add);
        }
        if (!settings.get(PARTNER_KEY).matches("[A-Za-z0-9_-]{1,255}")) {
            errors.add("partner-key must be the Partner Key from TapPay's portal, partner_…");
        }
        return errors;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new TapPayGateway(settings);
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.isTestMode(SANDBOX_HOST);
    }
}
