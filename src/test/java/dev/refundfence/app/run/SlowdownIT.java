package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shop's other programs leave two requests a second of its limit at Stripe. {@code SlowdownTest} holds the rule without a clock. */
@Tag("service")
@Tag("long")
@Tag("providers")
class SlowdownIT {

    private static final int REFUNDS = 70;

    @TempDir
    private Path folder;

    @Test
    void few_requests_are_refused_after_the_first_ten_seconds() throws IOException {
        List<String> keys =
                IntStream.range(0, REFUNDS).mapToObj(n -> "slow" + n).toList();
        try (FakeStripe stripe = new FakeStripe();
                Stack stack = Stack.start(
                        Progress.printingTo(System.out),
                        StripeAccount.at(stripe, StackPlan.temporary(folder))
                                .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "25"),
                        DatabaseStartup::migrate);
                Shop shop = Shop.at(stack, stack.caller().caller())) {
            shop.allowSendsTo("stripe", false);
            for (String key : keys) {
                stripe.capture("pi_" + key, 4_500, "eur");
                var amount = new Money(4_500, "EUR");
                shop.register(key, new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + key), amount);
                shop.refunds().request(new NewRefund(key, key, amount));
            }
            var limiter = new TwoEachSecond();
            stripe.refuseAsTooMany(request -> limiter.refuses());

            shop.allowSendsTo("stripe", true);
            keys.forEach(key -> shop.awaitState(key, "succeeded"));

            assertThat(keys)
                    .allSatisfy(key ->
                            assertThat(stripe.paidOrPendingAmounts("pi_" + key)).containsExactly(4_500L));
            limiter.assertFewWereRefused();
        }
    }

    /** Counts the requests from the eleventh second on. */
    private static final class TwoEachSecond {
        private long firstNanos;
        private long second = -1;
        private int inThisSecond;
        private int made;
        private int refused;

        synchronized boolean refuses() {
            firstNanos = second < 0 ? System.nanoTime() : firstNanos;
            long now = Duration.ofNanos(System.nanoTime() - firstNanos).toSeconds();
            inThisSecond = now == second ? inThisSecond + 1 : 1;
            second = now;
            if (second >= 10) {
                made++;
                refused += inThisSecond > 2 ? 1 : 0;
            }
            return inThisSecond > 2;
        }

        synchronized void assertFewWereRefused() {
            System.out.printf(
                    "%d refunds in %d s; after 10 s, %d of %d requests refused%n", REFUNDS, second, refused, made);
            assertThat(refused * 10).isLessThan(made);
        }
    }
}
