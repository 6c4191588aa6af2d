package dev.refundfence.provider.ecpay;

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
 * ECPay as a provider, for card payments. Its own settings are {@code merchant-id}, {@code hash-key}, {@code hash-iv} and
 * {@code credit-check-code}.
 */
public final class EcPayProvider extends BuiltInProvider {

    private static final String STAGING_HOST = "payment-stage.ecpay.com.tw";

    // Capabilities must be set first: the contract rejects LookupWay.DIFFERENCE (finding a refund by the rise of the
    // payment's refunded amount) unless readsPayment is already set.
    private static final ProviderContract CONTRACT = ProviderContract.NO_GUARANTEES
            .with(new Capabilities(false, true, WholeDollars.EXPONENTS, true))
            .with(new LookupPromise(List.of(LookupWay.DIFFERENCE), Duration.ofMinutes(10), 3, Duration.ofHours(1), 3))
            .with(new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofMinutes(10), Duration.ofHours(1), Duration.ofHours(6)),
                    Duration.ofDays(14),
                    Duration.ofDays(1)))
            .with(new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(20), 1))
            .with(new AccountTerms(
                    false,
                    new AccountTerms.DailyWindow(LocalTime.of(20, 5), LocalTime.of(20, 35), ZoneId.of("Asia/Taipei"))));

    public EcPayProvider() {
        super(
                "ecpay",
                CONTRACT,
                URI.create("https://payment.ecpay.com.tw"),
                "merchant-id",
                "hash-key",
                "hash-iv",
                "credit-check-code");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (!settings.get("merchant-id").matches("[0-9]{1,10}")) {
            errors.add("merchant-id must be the MerchantID from ECPay's dashboard, of up to 10 digits");
        } else {
            settings.validateAccount("merchant-id", STAGING_HOST).ifPresent(errors::add);
        }
        if (!settings.get("hash-key").matches("\\p{Graph}{16}")) {
            errors.add("hash-key must be the HashKey for payments from ECPay's dashboard, of 16 characters");
        }
        if (!settings.get("hash-iv").matches("\\p{Graph}{16}")) {
            errors.add("hash-iv must be the HashIV for payments from ECPay's dashboard, of 16 characters");
        }
        if (!settings.get("credit-check-code").matches("[0-9]{1,20}")) {
            errors.add("credit-check-code must be the digits of the CreditCheckCode (商家檢查碼) from ECPay's dashboard");
        }
        return errors;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new EcPayGateway(settings);
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.isTestMode(STAGING_HOST);
    }
}
