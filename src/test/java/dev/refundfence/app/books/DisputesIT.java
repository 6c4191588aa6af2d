package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shop reports a lost dispute over HTTP. The payment is of 100.00 EUR. */
@EndToEndTest
@Tag("slow")
class DisputesIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "disputes";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final IntakeClient caller = IntakeClient.of(STACK, CALLER);

    @Test
    void shop_can_report_a_stripe_dispute_under_its_own_id_only_on_purpose() {
        takes("own");
        String path = "/v1/payments/own/dispute";
        String lost = "{\"disputed\":false,\"lost_dispute_id\":\"cb-17\",\"lost_minor\":100%s}";

        assertThat(caller.post(path, null, lost.formatted("")).brief()).isEqualTo("409 dispute_conflict");

        assertThat(caller.post(path, null, lost.formatted(",\"separate_dispute\":true"))
                        .text("refundable_minor"))
                .isEqualTo("9900");
    }

    private static void takes(String payment) {
        STRIPE.capture("pi_" + payment, 10_000, "eur");
        SHOP.register(
                payment,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + payment),
                new Money(10_000, "EUR"));
    }
}
