package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Stripe reports about a payment: unknown charges, other accounts' events, and refunds that are still pending. */
@EndToEndTest
@Tag("slow")
class PaymentReadIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "reads";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final IntakeClient caller = IntakeClient.of(STACK, CALLER);

    @AfterEach
    void our_books_never_contradict_themselves() {
        assertThat(SHOP.differences()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ch_invented", "py_invented"})
    void charge_unknown_to_stripe_cannot_be_registered(String charge) {
        assertThat(register(charge, charge, 10_000, "EUR").brief()).isEqualTo("422 payment_unknown");
    }

    @Test
    void webhook_for_a_different_stripe_account_is_stored_but_not_linked_to_a_refund() {
        STRIPE.capture("pi_ofseller", 3_000, "eur");
        STRIPE.refundInDashboard("pi_ofseller", 3_000);
        long orphans = SHOP.observationsOfNoRefund();

        for (String field : List.of("\"account\":\"acct_seller\"", "\"livemode\":true")) {
            String event = STRIPE.latestRefundEventJson("evt_ofseller", "refund.created", "pi_ofseller");
            assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), "{" + field + "," + event.substring(1)))
                    .isEqualTo(204);
        }

        assertThat(SHOP.observationsOfNoRefund()).isEqualTo(orphans + 2);
    }

    @Test
    void ten_concurrent_refunds_of_one_payment_all_succeed() {
        STRIPE.capture("pi_many", 10_000, "eur");
        register("many", "pi_many", 10_000, "EUR");
        List<String> keys = IntStream.range(0, 10).mapToObj(i -> "many-" + i).toList();
        // Pending refunds are in Stripe's total and not in ours, so each read lists the others.
        STRIPE.setInitialStatus("pi_many", "pending");

        keys.parallelStream().forEach(key -> refund(key, "many", 250, "EUR"));
        SHOP.awaitZero(
                "unsent refunds",
                () -> 10 - STRIPE.paidOrPendingAmounts("pi_many").size());
        STRIPE.setStatusOfAllRefunds("pi_many", "succeeded");
        // In place of a wait for the next poll.
        SHOP.updates
                .sql("UPDATE refund_jobs SET next_run_at = created_at, wake_at = NULL"
                        + " WHERE payment_id = 'many' AND state = 'ready'")
                .update();
        keys.forEach(key -> SHOP.awaitState(key, "succeeded"));

        assertThat(STRIPE.paidOrPendingAmounts("pi_many")).hasSize(10).containsOnly(250L);
        assertThat(caller.get("/v1/payments/many").body().path("external")).isEmpty();
    }

    private Http.Response register(String payment, String atStripe, long minor, String currency) {
        return caller.register(payment, "stripe", atStripe, minor, currency);
    }

    private void refund(String key, String payment, long minor, String currency) {
        assertThat(caller.refund(key, payment, minor, currency).status()).isEqualTo(201);
    }
}
