package dev.refundfence.app.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shared stack needs an approval above 50.00 CHF. */
@EndToEndTest
@Tag("slow")
class ApprovalIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "approvals";

    @AutoClose
    private final Shop shop = Shop.at(STACK, CALLER);

    private final OperatorProbe operators = new OperatorProbe(STACK);

    private final IntakeClient caller = IntakeClient.of(STACK, CALLER);

    @Test
    void large_refund_is_sent_only_if_operator_approves_it() throws Exception {
        STRIPE.capture("pi_large", 90_000, "chf");
        shop.register(
                "large", new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_large"), new Money(90_000, "CHF"));
        Http.Response overHttp = caller.refund("yes", "large", 5_001, "CHF");
        shop.refunds().request(new NewRefund("no", "large", new Money(5_002, "CHF")));
        shop.refunds().request(new NewRefund("never-mind", "large", new Money(5_003, "CHF")));
        shop.refunds().request(new NewRefund("small", "large", new Money(5_000, "CHF")));
        shop.awaitState("small", "succeeded");
        assertThat(overHttp.text("pending_reason")).startsWith("held:");
        assertThat(shop.refunds().status("no").orElseThrow().waitReason()).contains("held:");
        assertThat(shop.attempts("yes")).isEmpty();

        Http.Response yes = operators.get("/refunds/" + CALLER + "/yes");
        decide(yes, "approve", "{\"effect\":\"" + yes.text("effect") + "\"}");
        decide(operators.get("/refunds/" + CALLER + "/no"), "reject", "{\"reason\":\"the goods did not come back\"}");

        assertThat(shop.refunds().cancel("never-mind")).isEqualTo(Cancellation.CANCELLED);
        assertThat(shop.refunds().await("no", Duration.ofMinutes(1)))
                .extracting(Refund::state, Refund::failureCode)
                .containsExactly(State.CANCELLED, "rejected");
        shop.awaitState("yes", "succeeded");
        assertThat(STRIPE.paidOrPendingAmounts("pi_large")).containsExactly(5_000L, 5_001L);
        assertThat(shop.differences()).isEmpty();
    }

    private void decide(Http.Response shown, String verb, String body) {
        String path = "/resolutions/" + shown.text("proposal") + "/" + verb;
        assertThat(operators.post(path, body).status()).isEqualTo(200);
    }
}
