package dev.refundfence.spring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings under {@code refund-fence.*} (docs/how-to/spring-boot.md). The connection settings are ignored if the application defines
 * its own {@code RefundClient} bean.
 *
 * @param enabled Whether the starter is enabled. If false, it creates no beans or table, and sends nothing.
 * @param url Required. The URL of Refund Fence, such as {@code https://refunds.example}.
 * @param caller Required. This application's caller name in Refund Fence.
 * @param secret Required. This caller's signing secret.
 * @param transport How refunds are requested: {@code http}, or {@code temporal} to start workflows with your {@code WorkflowClient} bean.
 *     All other calls use HTTP.
 * @param timeout The time limit for one call, including retries.
 * @param temporal Used only with the {@code temporal} transport.
 * @param eventsSecret The secret that signs Refund Fence's event webhooks. If it is set and Spring MVC is present,
 *     {@code POST /refund-fence/events} receives the webhooks. Exempt that path from your login and CSRF checks.
 */
@ConfigurationProperties("refund-fence")
record RefundFenceProperties(
        @DefaultValue("true") boolean enabled,
        // A String and not a URI, so that an unresolved placeholder does not fail a test that has a fake client.
        @Nullable String url,
        @Nullable String caller,
        @Nullable String secret,
        @DefaultValue("http") Transport transport,
        @DefaultValue("8s") Duration timeout,
        @DefaultValue Temporal temporal,
        @Nullable String eventsSecret,
        @DefaultValue OutboxSettings outbox) {

    enum Transport {
        HTTP,
        TEMPORAL
    }

    /**
     * The settings for reaching Refund Fence through Temporal.
     *
     * @param namespace The namespace of the refund workers. Defaults to the namespace of the application's {@code WorkflowClient}.
     */
    record Temporal(@Nullable String namespace) {}

    /**
     * The outbox and its relay.
     *
     * @param threads How many outbox rows this instance processes concurrently. Set 0 in a process that uses the outbox table but has no
     *     listeners for refund results. With 0, rows are processed only by other instances, or when your code calls
     *     {@code OutboxRelay.drain}. All processes that share the table must use the same caller name.
     * @param lease How long an outbox row stays reserved for one instance. After a crash, the row waits this long. Keep it longer than
     *     three times {@code refund-fence.timeout}.
     * @param watchFor How long the starter keeps checking whether a finished refund has changed, for example because the bank returned it.
     *     The starter fetches the refund whenever it may have missed an update, and once more at the end of this period.
     * @param retention How long to keep the outbox rows of payments that were sent to Refund Fence, and of succeeded refunds that are older
     *     than {@code watch-for}. The rows of other refunds are never deleted.
     * @param createTable Whether to create or upgrade the {@code refund_outbox} table at startup.
     */
    record OutboxSettings(
            @DefaultValue("4") int threads,
            @DefaultValue("30s") Duration lease,
            @DefaultValue("90d") Duration watchFor,
            @DefaultValue("365d") Duration retention,
            @DefaultValue("true") boolean createTable) {}

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "refund-fence[url=" + url + ", caller=" + caller + "]";
    }
}
