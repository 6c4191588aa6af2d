package dev.refundfence.spring;

import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings under {@code refund-fence.*} (docs/how-to/spring-boot.md). Those of the connection are not read if the shop has a {@code RefundClient} bean.
 *
 * @param url the refund service, such as {@code https://refunds.example}
 * @param scope this caller's name there
 * @param secret this caller's signing secret
 * @param timeout for one call, retries included
 * @param temporal used in place of {@code url} if its target is set
 * @param eventsSecret the secret of the service's events; null if none are received
 */
@ConfigurationProperties("refund-fence")
record RefundFenceProperties(
        @Nullable URI url,
        @Nullable String scope,
        @Nullable String secret,
        @DefaultValue("8s") Duration timeout,
        @DefaultValue Temporal temporal,
        @Nullable String eventsSecret,
        @DefaultValue OutboxSettings outbox) {

    /** The Temporal server as {@code host:port}, without TLS, and the refund workers' namespace. */
    record Temporal(
            @Nullable String target,
            @DefaultValue("default") String namespace) {}

    /**
     * The outbox and its relay.
     *
     * @param threads how many rows this instance works on at once; with none, only another instance or {@link OutboxRelay#drain} does
     * @param lease how long a claimed row is hidden from other relays; longer than three calls
     * @param watchFor up to which age a closed refund is read again
     * @param createTable whether a missing table is created at start-up
     */
    record OutboxSettings(
            @DefaultValue("4") int threads,
            @DefaultValue("30s") Duration lease,
            @DefaultValue("90d") Duration watchFor,
            @DefaultValue("true") boolean createTable) {}

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "refund-fence[url=" + url + ", scope=" + scope + "]";
    }
}
