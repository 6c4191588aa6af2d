package dev.refundfence.provider.newebpay;

import dev.refundfence.provider.AccountTerms;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Capabilities;
import dev.refundfence.provider.ProviderContract.HttpLimits;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WholeDollars;
import dev.refundfence.provider.common.BuiltInProvider;
import java.net.URI;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/**
 * NewebPay as a provider, for whole refunds of card payments. Its own settings are {@code merchant-id}, {@code hash-key} and
 * {@code hash-iv}.
 */
public final class NewebPayProvider extends BuiltInProvider {

    private static final String STAGING_HOST = "ccore.newebpay.com";

    // Keep Capabilities before LookupPromise in this chain: the contract rejects LookupWay.DIFFERENCE (finding a refund
    // by the rise of the payment's refunded amount) unless the capabilities already say that payments are queried.
    private static final ProviderContract CONTRACT = ProviderContract.NO_GUARANTEES
            // No partial refunds: NewebPay has one status field (BackStatus) for all refunds of a payment, and we do
            // not know what it shows during a second refund.
            .with(new Capabilities(false, false, WholeDollars.EXPONENTS, true))
            .with(new LookupPromise(List.of(LookupWay.DIFFERENCE), Duration.ofMinutes(10), 3, Duration.ofHours(1), 1))
            .with(new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6)),
                    Duration.ofDays(14),
                    Duration.ofDays(1)))
            .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(20), 0.2))
            .with(new AccountTerms(
                    false,
                    new AccountTerms.DailyWindow(LocalTime.of(20, 55), LocalTime.of(21, 5), ZoneId.of("Asia/Taipei"))));

    public NewebPayProvider() {
        super("newebpay", CONTRACT, URI.create("https://core.newebpay.com"), "merchant-id", "hash-key", "hash-iv");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (!settings.get("merchant-id").matches("[A-Za-z0-9]{1,20}")) {
            errors.add("merchant-id must be the shop's MerchantID from NewebPay's dashboard, such as MS…");
        } else {
            settings.validateAccount("merchant-id", STAGING_HOST).ifPresent(errors::add);
        }
        if (!settings.get("hash-key").matches("\\p{Graph}{32}")) {
            errors.add("hash-key must be the shop's HashKey from NewebPay's dashboard, of 32 characters");
        }
        if (!settings.get("hash-iv").matches("\\p{Graph}{16}")) {
            errors.add("hash-iv must be the shop's HashIV from NewebPay's dashboard, of 16 characters");
        }
        return errors;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new NewebPayGateway(settings);
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.isTestMode(STAGING_HOST);
    }
}
