package dev.refundfence.spring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings under {@code refund-fence.*} (docs/how-to/spring-boot.md). Those for reaching the refund service are not read if
 * there is a {@code RefundClient} bean.
 *
 * @param enabled Whether the starter is on. If false, it has no beans, creates no table and sends nothing.
 * @param url Required. The HTTP address of Refund Fence, such as {@code https://refunds.example}.
 * @param caller Required. This application's caller name at the refund service.
 * @param secret Required. This caller's signing secret.
 * @param transport How refunds are requested: {@code http}, or {@code temporal} to start their workflows with the application's
 *     {@code WorkflowClient} bean. Registration, status, outcomes and cancellation always use HTTP.
 * @param timeout How long one call may take, retries included.
 * @param temporal read only with the transport {@code temporal}
 * @param eventsSecret The secret that signs the service's event webhooks. With it and Spring MVC, {@code POST /refund-fence/events}
 *     receives them. Exempt that path from your login and CSRF check.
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
     * @param namespace The namespace of the refund workers. By default it is that of the application's {@code WorkflowClient}.
     */
    record Temporal(@Nullable String namespace) {}

    /**
     * The outbox and its relay.
     *
     * @param threads How many rows this instance works on at once. Set 0 in a process that shares the table but has no
     *     listeners: then only another instance or {@code OutboxRelay.drain} works on them. All that share the table
     *     need the same caller name.
     * @param lease How long other instances leave a claimed row alone, and so the delay after a crash. Keep it longer than three times
     *     {@code refund-fence.timeout}.
     * @param watchFor The age at which a closed refund's status is read a last time. Until then it is also read after a gap in
     *     the feed of outcomes.
     * @param retention How long the row of a delivered payment, or of a succeeded refund that is no longer watched, is kept.
     *     The rows of other refunds are never deleted.
     * @param createTable Whether the table {@code refund_outbox} is created at startup if it is missing.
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
