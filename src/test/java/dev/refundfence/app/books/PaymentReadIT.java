package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Cancellation;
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

/** What a caller registers is not what Stripe knows of the payment. The fake would pay each of these refunds. */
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
    @ValueSource(strings = {"USD", "ISK"})
    void refund_fails_if_payment_currency_differs_at_stripe(String currency) {
        String name = "as" + currency;
        STRIPE.capture("pi_" + name, 9_000_000, "eur");
        register(name, "pi_" + name, 90_000, currency);

        refund(name, name, 9_000, currency);

        assertThat(end(name, "failed")).isEqualTo("failed payment_currency_mismatch, moved []");
    }

    @Test
    void refund_above_captured_amount_needs_review() {
        STRIPE.capture("pi_boasted", 9_000, "eur");

        assertThat(refunded("boasted", "manual_review")).isEqualTo("manual_review check_payment, moved []");
        assertThat(caller.get("/v1/refunds/boasted").text("pending_reason")).contains("90.00 EUR", "100.00 EUR");
    }

    @Test
    void refund_of_payment_unknown_to_stripe_needs_review() {
        assertThat(refunded("invented", "manual_review")).isEqualTo("manual_review fix_and_resend, moved []");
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
    void dashboard_refund_made_before_payment_was_registered_is_detected() {
        STRIPE.capture("pi_earlier", 10_000, "eur");
        STRIPE.refundInDashboard("pi_earlier", 3_000);

        assertThat(refunded("earlier", "manual_review")).isEqualTo("manual_review possible_duplicate, moved [3000]");
        assertThat(caller.get("/v1/payments/earlier").text("external_minor")).isEqualTo("3000");
    }

    @Test
    void dispute_blocks_refund_even_if_its_webhook_never_arrives() {
        STRIPE.capture("pi_quarrel", 10_000, "eur");
        STRIPE.dispute("pi_quarrel", "needs_response");
        register("quarrel", "pi_quarrel", 10_000, "EUR");

        refund("quarrel", "quarrel", 3_000, "EUR");

        SHOP.await(
                "the hold",
                "quarrel",
                () -> caller.get("/v1/refunds/quarrel").body().toString().contains("held: the payment is disputed"));
        assertThat(STRIPE.paidOrPendingAmounts("pi_quarrel")).isEmpty();
        // Later tests wait until the stack has no open refund.
        assertThat(SHOP.refunds().cancel("quarrel")).isEqualTo(Cancellation.CANCELLED);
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

    /** Registers 100.00 EUR, asks for 30.00 and waits for that state. */
    private String refunded(String name, String state) {
        register(name, "pi_" + name, 10_000, "EUR");
        refund(name, name, 3_000, "EUR");
        return end(name, state);
    }

    private static String end(String name, String state) {
        SHOP.awaitState(name, state);
        return SHOP.stateAndReason(name) + ", moved " + STRIPE.paidOrPendingAmounts("pi_" + name);
    }
}
