package dev.refundfence.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.observation.DefaultMeterObservationHandler;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Each call to a provider is timed once, by its kind and its outcome. */
class ProviderCallObserverTest {

    private final MockClock clock = new MockClock();
    private final MeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);
    private final ProviderGateway gateway = observed(meters, new SlowGateway(clock));

    /** A send takes three seconds, and no payment can be read. */
    record SlowGateway(MockClock clock) implements ProviderGateway {

        @Override
        public ProviderContract contract() {
            throw new UnsupportedOperationException();
        }

        @Override
        public String account() {
            return "default";
        }

        @Override
        public String render(SendRequest send) {
            return "request";
        }

        @Override
        public ProviderResult send(SendRequest send) {
            clock.addSeconds(3);
            return new ProviderResult(new Succeeded("pr-1"), null);
        }

        @Override
        public PaymentResult readPayment(PaymentQuery query) {
            return new PaymentResult(new PaymentRead.NoResponse(new NotSent("timed out")));
        }

        @Override
        public FoundPayment findPayment(String id) throws PaymentReadException {
            if (id.isEmpty()) {
                throw new IllegalArgumentException("malformed");
            }
            throw new PaymentReadException(new NotSent(StopReason.PAYMENT_NOT_FOUND));
        }
    }

    static ProviderGateway observed(MeterRegistry meters, ProviderGateway gateway) {
        ObservationRegistry observations = ObservationRegistry.create();
        observations
                .observationConfig()
                .observationHandler(DefaultMeterObservationHandler.builder(meters)
                        .includeActiveObservationLongTaskTimer(true)
                        .build());
        return new ProviderCallObserver(observations).observe("ledger", gateway);
    }

    @Test
    void each_provider_call_is_timed_exactly_once() {
        assertThat(gateway.send(null).outcome()).isEqualTo(new Succeeded("pr-1"));
        gateway.find("pr-1", new PaymentQuery("ledger", "default", "pay-1", new Money(1, "EUR"), null, null));
        gateway.readPayment(null, List::of);

        assertThat(timers())
                .containsExactlyInAnyOrder(
                        "ledger send succeeded: 1 in 3.0 s",
                        "ledger lookup unknown: 1 in 0.0 s",
                        "ledger read_payment not_shown: 1 in 0.0 s");
    }

    @Test
    void adapter_method_that_does_not_call_provider_is_not_timed() {
        assertThat(gateway.account()).isEqualTo("default");
        assertThat(gateway.render(null, PaymentRead.NOT_READ)).isEqualTo("request");

        assertThat(timers()).isEmpty();
    }

    @Test
    void failed_call_is_counted_and_exception_rethrown() {
        assertThatThrownBy(() -> gateway.findPayment("pay-1")).isInstanceOf(PaymentReadException.class);
        assertThatThrownBy(() -> gateway.findPayment("")).isInstanceOf(IllegalArgumentException.class);

        assertThat(timers())
                .containsExactlyInAnyOrder(
                        "ledger find_payment not_found: 1 in 0.0 s", "ledger find_payment error: 1 in 0.0 s");
    }

    private List<String> timers() {
        return meters.find("refund.provider.calls").timers().stream()
                .map(ProviderCallObserverTest::describe)
                .toList();
    }

    private static String describe(Timer timer) {
        var id = timer.getId();
        return id.getTag("provider") + " " + id.getTag("kind") + " " + id.getTag("outcome") + ": " + timer.count()
                + " in " + timer.totalTime(TimeUnit.SECONDS) + " s";
    }
}
