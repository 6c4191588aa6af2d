package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** End-to-end refunds against {@link FakeStripe}. */
@EndToEndTest
class StripeIT {

    private static final long AMOUNT = 1500;
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final String PAID_ONCE = "succeeded, moved [1500], booked 1500, reserved 0";

    private static FakeStripe stripe;
    private static Stack stack;
    private static String caller;
    private static Shop shop;

    @BeforeAll
    static void start() {
        stripe = SharedStack.STRIPE;
        stack = SharedStack.STACK;
        caller = stack.caller().caller();
        shop = Shop.at(stack, caller);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @AfterEach
    void records_stay_consistent() {

        assertThat(shop.differences()).isEmpty();
    }

    @Test
    void each_refund_is_paid_once_despite_faults() {

        // A wrong amount goes to review instead.
        Fault[] all = EnumSet.complementOf(EnumSet.of(Fault.WRONG_AMOUNT)).toArray(Fault[]::new);
        // Each fault occurs once first and once second. -Dstripe.shift=2 gives other pairs.
        int shift = Integer.getInteger("stripe.shift", 1);
        List<String> keys =
                IntStream.range(0, all.length).mapToObj(i -> "troubled" + i).toList();
        for (int i = 0; i < keys.size(); i++) {
            takes(keys.get(i));
            stripe.injectFaults("pi_" + keys.get(i), all[i], all[(i + shift) % all.length]);
            asks(keys.get(i));
        }

        for (String key : keys) {
            assertThat(end(key)).isEqualTo(PAID_ONCE);
        }
        System.out.println("asked " + keys.size() + " x 1500, moved "
                + keys.stream()
                        .flatMap(key -> stripe.paidOrPendingAmounts("pi_" + key).stream())
                        .toList() + ", differences "
                + shop.differences());
    }

    @Test
    void refund_fails_when_stripe_declines_it() {
        takes("rejected");
        stripe.rejectNext("pi_rejected", "\"code\":\"amount_too_small\"");
        asks("rejected");

        assertThat(end("rejected")).isEqualTo("failed amount_too_small, moved [], booked 0, reserved 0");
    }

    @Test
    void outdated_webhook_does_not_change_a_successful_refund() {
        takes("bounced");
        stripe.setInitialStatus("pi_bounced", "pending");
        asks("bounced");
        shop.awaitAttempt("bounced", "send pending");
        String pending = stripe.latestRefundEventJson("evt_pending", "refund.created", "pi_bounced");
        stripe.setStatusOfAllRefunds("pi_bounced", "succeeded");
        assertThat(end("bounced")).isEqualTo(PAID_ONCE);

        assertThat(post(pending)).isEqualTo(204);
        assertThat(shop.state("bounced")).isEqualTo("succeeded");

        stripe.setStatusOfAllRefunds("pi_bounced", "failed");
        assertThat(tells("bounced", "evt_failed")).isEqualTo(204);
        shop.awaitState("bounced", "returned");
        assertThat(standing("bounced")).isEqualTo("returned failed, moved [], booked 0, reserved 0");
    }

    private static void takes(String key) {
        takes(key, AMOUNT);
    }

    private static void takes(String key, long captured) {
        stripe.capture("pi_" + key, captured, "eur");
        shop.register(
                "pay-" + key,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + key),
                new Money(captured, "EUR"));
    }

    private static void asks(String key) {
        assertThat(shop.refunds().request(new NewRefund(key, "pay-" + key, new Money(AMOUNT, "EUR"))))
                .isEqualTo(new Acceptance.Accepted());
    }

    /** Waits for the refund to close and returns its summary. */
    private static String end(String key) {
        try {
            shop.refunds().await(key, PATIENCE);
        } catch (TimeoutException | InterruptedException open) {
            throw new AssertionError(key + " is " + standing(key) + " after " + shop.attempts(key), open);
        }
        return standing(key);
    }

    private static String standing(String key) {
        String standing = shop.stateAndReason(key) + ", moved " + stripe.paidOrPendingAmounts("pi_" + key) + ", booked "
                + shop.booked(key);
        System.out.println(key + ": " + standing + " after " + shop.attempts(key) + ", told " + shop.evidence(key));
        return standing;
    }

    private static int tells(String key, String event) {
        return post(stripe.latestRefundEventJson(event, "refund.updated", "pi_" + key));
    }

    private static int post(String event) {
        return StripeAccount.sendWebhook(stack.applicationUrl(), event);
    }
}
