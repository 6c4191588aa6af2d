package dev.refundfence.app.operator;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The effect of operators' commands, ours and Temporal's, on refunds. */
@EndToEndTest
@Tag("slow")
class OperatorControlsIT {

    private static Stack stack;
    private static Shop shop;
    private static CommandFixture house;
    private static RefundProbe watch;

    @BeforeAll
    static void start() {
        stack = SharedStack.STACK;
        shop = Shop.at(stack, stack.caller().caller());
        house = new CommandFixture(SharedStack.HOME, stack.addresses());
        watch = new RefundProbe(shop);
    }

    @AfterAll
    static void stop() {

        house.close();
        shop.close();
    }

    @Test
    void refund_is_sent_after_paused_provider_is_resumed() {
        shop.capture("pay-held", 900, "TWD");
        shop.capture("pay-held-2", 900, "TWD");
        assertThat(refunds("pause", "ledger", "--reason", "it moves house"))
                .containsPattern("pause_reason +it moves house")
                .endsWith("exit 0");
        try {
            shop.refunds().request(refundRequest("held-1", "pay-held", 900));
            assertThat(shop.state("held-1")).isEqualTo("ready");
            shop.refunds().request(refundRequest("held-2", "pay-held-2", 900));
            assertThat(refunds("cancel", "held-2"))
                    .containsPattern("state +cancelled")
                    .endsWith("exit 0");
        } finally {
            assertThat(refunds("resume", "ledger", "--reason", "it has moved")).endsWith("exit 0");
        }
        shop.awaitState("held-1", "succeeded");
        assertThat(shop.attempts("held-1")).containsExactly("send succeeded");
    }

    @Test
    void operator_command_changes_providers_rate_limit() {
        try {
            assertThat(refunds("rate-limit", "ledger", 2, "--reason", "their new limit"))
                    .containsPattern("requests_per_second +2")
                    .endsWith("exit 0");
        } finally {
            assertThat(refunds("rate-limit", "ledger", 100, "--reason", "it was a mistake"))
                    .endsWith("exit 0");
        }
    }

    @Test
    void resetting_workflow_of_queued_refund_sends_it_once() throws Exception {
        assumeFalse(stack.temporal().isEmbedded(), "needs a real Temporal server");
        shop.capture("pay-waits", 900, "TWD");
        shop.allowSends(false);
        try {
            shop.refunds().request(refundRequest("waits-1", "pay-waits", 900));
            assertThat(watch.reset("waits-1", "accept")).isTrue();
        } finally {
            shop.allowSends(true);
        }
        assertThat(end("waits-1")).isEqualTo(State.SUCCEEDED);
        assertThat(shop.attempts("waits-1")).containsExactly("send succeeded");
    }

    @Test
    void resetting_workflow_during_provider_call_pays_refund_once() throws Exception {
        assumeFalse(stack.temporal().isEmbedded(), "needs a real Temporal server");
        shop.capture("pay-sent", 1500, "TWD");
        // The call is still open when the new run repeats it, and the key would not prevent a second refund.
        shop.ledger().inject("sent-1", "webhook_never", "delay_after ms=60000 times=1", "forget_key");
        shop.refunds().request(refundRequest("sent-1", "pay-sent", 600));

        shop.await("a reset to its send", "sent-1", () -> watch.reset("sent-1", "send"));

        assertThat(end("sent-1")).isEqualTo(State.SUCCEEDED);
        assertThat(shop.ledger().moved("sent-1")).isEqualTo("REFUND 1 x 600");
    }

    /** The final state as a caller sees it, from the newest run. */
    private static State end(String key) throws Exception {
        return shop.refunds().await(key, Duration.ofMinutes(1)).state();
    }

    private static NewRefund refundRequest(String key, String payment, long minor) {
        return new NewRefund(key, payment, new Money(minor, "TWD"));
    }
}
