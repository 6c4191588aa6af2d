package dev.refundfence.app.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A refund goes from review to booking through the operator API and two operators. */
@EndToEndTest
class ReviewIT {

    private static final String CALLER = "review-shop";
    private static final String REFUND = "/refunds/" + CALLER + "/odd-1";

    private static Stack stack;
    private static Shop shop;
    private static OperatorProbe operators;

    @BeforeAll
    static void start() {
        stack = SharedStack.STACK;
        shop = Shop.at(stack, CALLER);
        operators = new OperatorProbe(stack);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void refund_in_review_succeeds_after_two_operators_confirm_it_was_paid() throws Exception {
        shop.capture("pay-1", 1500, "TWD");
        // Hidden, so that no lookup corrects the response.
        shop.ledger().inject("odd-1", "webhook_never", "wrong_amount by_minor=-500", "hide");
        shop.refunds().request(new NewRefund("odd-1", "pay-1", new Money(1500, "TWD")));
        shop.awaitState("odd-1", "manual_review");

        assertThat(listed()).contains("odd-1", "\"amount_minor\":1500");
        String id =
                operators.get(REFUND).body().requiredAt("/refund/provider_key").asString();
        Response proposal = operators.propose(
                CALLER, "odd-1", "confirm_succeeded", ",\"moved_minor\":1500,\"provider_refund_id\":\"" + id + "\"");
        assertThat(proposal.text("status")).isEqualTo("awaiting_approval");
        assertThat(operators.effectOf(proposal)).isEqualTo("book 15.00 TWD");
        assertThat(operators
                        .post("/resolutions/" + proposal.text("id") + "/approve", "{\"effect\":\"book 15.00 TWD\"}")
                        .brief())
                .isEqualTo("403 self_approval");
        assertThat(shop.state("odd-1")).isEqualTo("manual_review");

        operators.approve(proposal, "book 15.00 TWD");

        assertThat(shop.refunds().await("odd-1", Duration.ofMinutes(1)).state()).isEqualTo(State.SUCCEEDED);
        assertThat(shop.ledger().moved("odd-1")).isEqualTo("REFUND 1 x 1500");
        assertThat(shop.differences()).isEmpty();
        assertThat(operators.get(REFUND).raw().body()).contains("operator, approved by second-operator");
        assertThat(listed()).doesNotContain("odd-1");
    }

    private static String listed() {
        return operators.get("/reviews?reason=amount_mismatch&limit=500").raw().body();
    }
}
