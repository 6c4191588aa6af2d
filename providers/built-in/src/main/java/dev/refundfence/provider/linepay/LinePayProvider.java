package dev.refundfence.provider.linepay;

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
import java.util.ArrayList;
import java.util.List;

/** LINE Pay in Taiwan as a provider. Its own settings are {@code channel-id} and {@code channel-secret}. */
public final class LinePayProvider extends BuiltInProvider {

    static final String CHANNEL_ID = "channel-id";
    static final String CHANNEL_SECRET = "channel-secret";

    private static final String SANDBOX_HOST = "sandbox-api-pay.line.me";

    private static final ProviderContract CONTRACT = new ProviderContract(
            ProviderContract.NO_GUARANTEES.key(),
            new LookupPromise(List.of(LookupWay.DIFFERENCE), Duration.ofMinutes(1), 3, Duration.ofHours(1), 1),
            new TimeLimits(
                    Duration.ofHours(1),
                    List.of(Duration.ofSeconds(5), Duration.ofMinutes(1), Duration.ofMinutes(10)),
                    Duration.ofDays(1),
                    Duration.ofDays(1)),
            new HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(20), 2),
            new Capabilities(false, true, WholeDollars.EXPONENTS, true));

    public LinePayProvider() {
        super("linepay", CONTRACT, URI.create("https://api-pay.line.me"), CHANNEL_ID, CHANNEL_SECRET);
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        String channel = settings.get(CHANNEL_ID);
        if (!channel.matches("[0-9]{1,20}")) {
            errors.add("channel-id must be the Channel ID from LINE Pay's merchant centre, which has only digits");
        } else {
            settings.validateAccount(CHANNEL_ID, SANDBOX_HOST).ifPresent(errors::add);
        }
        if (!settings.get(CHANNEL_SECRET).matches("[!-~]{1,255}")) {
            errors.add("channel-secret must be the Channel Secret Key from LINE Pay's merchant centre, without spaces");
        }
        return errors;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new LinePayGateway(settings);
    }

    @Override
    public boolean isTest(ProviderSettings settings) {
        return settings.isTestMode(SANDBOX_HOST);
    }
}
