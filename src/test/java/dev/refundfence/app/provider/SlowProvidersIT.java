package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Providers that take seconds for every request, with the application's default timeouts. */
@Tag("service")
@Tag("long")
@Tag("providers")
class SlowProvidersIT {

    private static final List<Duration> RESPONSE_TIMES = List.of(Duration.ofMillis(4_500), Duration.ofSeconds(10));

    private final Map<String, FakeProvider> fakes = new HashMap<>();

    @TempDir
    private Path folder;

    private Stack stack;
    private Shop shop;

    /** Configures each provider once for each response time, under a name such as {@code stripe4500}. */
    @BeforeEach
    void start() throws IOException {
        Map<String, String> settings = new HashMap<>();
        for (String type : FakeProvider.PROVIDERS) {
            for (Duration responseTime : RESPONSE_TIMES) {
                FakeProvider fake = FakeProvider.start(type);
                fake.observeRequestsAndResponses((request, response) -> LockSupport.parkNanos(responseTime.toNanos()));
                String name = type + responseTime.toMillis();
                fakes.put(name, fake);
                settings.putAll(fake.environment(name));
                settings.put("REFUNDS_PROVIDERS_" + name.toUpperCase(Locale.ROOT) + "_TYPE", type);
            }
        }
        settings.keySet().removeIf(name -> name.endsWith("_READ_TIMEOUT"));
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder).withoutLedger().with(settings),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
    }

    @AfterEach
    void stop() {
        shop.close();
        stack.close();
        fakes.values().forEach(FakeProvider::close);
    }

    @Test
    void refund_to_slow_provider_is_sent_without_needing_retry() {
        fakes.forEach((name, fake) -> {
            fake.capture(fake.paymentId(1), 10_000, "EUR");
            var atProvider = new Payment.ProviderRef(name, fake.settings().get("account"), fake.paymentId(1));
            shop.register(name, atProvider, new Money(10_000, "EUR"));
        });

        Map<String, String> firstAttempts = new HashMap<>();
        firstAttempts.putAll(refundAllPayments("first", 3_000));
        firstAttempts.putAll(refundAllPayments("second", 2_000));

        assertThat(firstAttempts.values()).isSubsetOf("send succeeded", "send pending");
        assertThat(fakes)
                .allSatisfy((name, fake) ->
                        assertThat(fake.paidOrPendingAmounts(fake.paymentId(1))).containsExactly(3_000L, 2_000L));
    }

    /** Returns the result of each refund's first attempt, by operation key. */
    private Map<String, String> refundAllPayments(String prefix, long amountMinor) {
        for (String name : fakes.keySet()) {
            shop.refunds().request(new NewRefund(prefix + "-" + name, name, new Money(amountMinor, "EUR")));
        }
        Map<String, String> firstAttempts = new HashMap<>();
        for (String name : fakes.keySet()) {
            String key = prefix + "-" + name;
            Waits.await().atMost(Duration.ofMinutes(2)).until(() -> hasFinishedAnAttempt(key));
            firstAttempts.put(key, shop.attempts(key).getFirst());
            System.out.println(key + ": " + shop.attempts(key));
        }
        return firstAttempts;
    }

    private boolean hasFinishedAnAttempt(String key) {
        List<String> attempts = shop.attempts(key);
        return !attempts.isEmpty() && attempts.getFirst() != null;
    }
}
