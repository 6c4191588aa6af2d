package dev.refundfence.app.metrics;

import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.StopReason;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.stereotype.Component;

/**
 * Gives each call to a provider a span, and records it in the timer {@code refund.provider.calls}. The tags are fixed words and the
 * provider's name in the settings, never text from a caller or a provider. Thread-safe.
 */
@Component
public final class ProviderCallObserver {

    /** The tag {@code kind} for each method of {@link ProviderGateway} that makes requests. */
    private static final Map<String, String> KIND_TAG_BY_METHOD = Map.ofEntries(
            Map.entry("send", "send"),
            Map.entry("lookUp", "lookup"),
            Map.entry("find", "lookup"),
            Map.entry("readPayment", "read_payment"),
            Map.entry("readPaymentInOneRequest", "read_payment"),
            Map.entry("findPayment", "find_payment"),
            Map.entry("listPaymentsNextTo", "list_payments"),
            Map.entry("balance", "balance"));

    private final ObservationRegistry registry;

    public ProviderCallObserver(ObservationRegistry registry) {
        this.registry = registry;
    }

    /** Wraps {@code gateway} in a proxy that measures its calls, and changes no result or exception. */
    public ProviderGateway observe(String provider, ProviderGateway gateway) {
        var proxy = new ProxyFactory(ProviderGateway.class, (MethodInterceptor) call -> {
            String kind = KIND_TAG_BY_METHOD.get(call.getMethod().getName());
            return kind == null ? call.proceed() : proceedAndObserve(provider, kind, call);
        });
        proxy.setTarget(gateway);
        return (ProviderGateway) proxy.getProxy(ProviderGateway.class.getClassLoader());
    }

    // Exceptions are not recorded, because their messages may quote a payment's id.
    @SuppressWarnings("try") // The resource only restores the thread's context.
    private @Nullable Object proceedAndObserve(String provider, String kind, MethodInvocation call) throws Throwable {
        Observation observation = Observation.createNotStarted("refund.provider.calls", registry)
                .contextualName(provider + " " + kind)
                .lowCardinalityKeyValue("provider", provider)
                .lowCardinalityKeyValue("kind", kind)
                .start();
        String outcome = "error";
        try (Observation.Scope scope = observation.openScope()) {
            Object result = call.proceed();
            outcome = outcomeTag(result);
            return result;
        } catch (PaymentReadException unread) {
            outcome = outcomeTag(unread.notSent());
            throw unread;
        } finally {
            observation.lowCardinalityKeyValue("outcome", outcome).stop();
        }
    }

    private static String outcomeTag(@Nullable Object result) {
        return switch (result) {
            case ProviderResult response -> response.outcome().word();
            case PaymentResult payment -> outcomeTag(payment.read());
            case PaymentRead.NoResponse missing -> outcomeTag(missing.notSent());
            case NotSent unread -> unread.reason() == StopReason.PAYMENT_NOT_FOUND ? "not_found" : "not_shown";
            case null -> "none";
            default -> "shown";
        };
    }
}
