package dev.refundfence.app;

import static dev.refundfence.app.RefundsProperties.positive;
import static dev.refundfence.app.RefundsProperties.read;
import static dev.refundfence.app.RefundsProperties.require;

import dev.refundfence.refund.ProviderContract;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** What is wrong with the settings of one provider. */
final class ProviderChecks {

    private final List<String> faults;
    private final String key;
    private final RefundsProperties.Provider provider;
    private final Duration lease;

    private ProviderChecks(List<String> faults, String key, RefundsProperties.Provider provider, Duration lease) {
        this.faults = faults;
        this.key = key;
        this.provider = provider;
        this.lease = lease;
    }

    /** Adds each fault, with its key and the fix. {@code key}: where the settings stand. */
    static void check(List<String> faults, String key, RefundsProperties.Provider provider, Duration lease) {
        if (!provider.enabled()) {
            return;
        }
        Optional<Adapter> adapter = Adapter.of(provider.type());
        require(faults, adapter.isPresent(), key + ".type must be " + Adapter.words());
        adapter.ifPresent(known -> new ProviderChecks(faults, key, provider, lease).check(known));
    }

    private void check(Adapter adapter) {
        adapter.check(faults, key, provider);
        URI url = provider.baseUrl();
        require(
                faults,
                url == null || (url.getHost() != null && url.toString().matches("(?i)https?://.*")),
                key + ".base-url must be like https://host or http://host:port");
        if (!provider.webhookSecrets().isEmpty()) {
            read(faults, key + ".webhook-secrets", () -> adapter.webhooks(provider.webhookSecrets()));
        }
        require(
                faults,
                provider.callsPerSecond() == null || provider.callsPerSecond() > 0,
                key + ".calls-per-second must be more than zero");
        Duration connect = provider.connectTimeoutOr(adapter.contract());
        Duration read = provider.readTimeoutOr(adapter.contract());
        checkTimeouts(connect, read);
        checkContract(adapter.contract(), connect.plus(read));
    }

    private void checkTimeouts(Duration connect, Duration read) {
        require(faults, positive(connect), key + ".connect-timeout must be longer than zero, for example 3s");
        require(faults, positive(read), key + ".read-timeout must be longer than zero, for example 3s");
        // Three exchanges fit into a lease, so that a look-up of several requests still ends inside it.
        require(
                faults,
                read.multipliedBy(3).compareTo(lease) < 0,
                key + ".read-timeout must be shorter than a third of refunds.lease");
        // Begin-call refuses a lease that does not cover a whole exchange: with these settings it would refuse every
        // one.
        require(
                faults,
                connect.plus(read).plus(ProviderContract.SLACK).compareTo(lease) < 0,
                key + ".connect-timeout and .read-timeout together must be shorter than refunds.lease, by more than "
                        + ProviderContract.SLACK.toSeconds() + "s");
    }

    // Begin-call refuses a lease that does not cover the whole look-up: with too many requests it would refuse every
    // one.
    private void checkContract(ProviderContract usual, Duration exchange) {
        try {
            int requests = provider.contract().on(usual).lookup().maxRequests();
            Duration lookUp = exchange.multipliedBy(requests).plus(ProviderContract.SLACK);
            require(
                    faults,
                    requests == 1 || lookUp.compareTo(lease) < 0,
                    key
                            + ".contract.max-requests-per-lookup is more than fit into refunds.lease, at"
                            + " .connect-timeout and .read-timeout each");
        } catch (IllegalArgumentException impossible) {
            faults.add(key + "." + impossible.getMessage());
        }
    }
}
