package dev.refundfence.app.operator;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What callers, operators and probes see of a running application in recovery mode. */
@EndToEndTest
@Tag("slow")
class RecoveryModeIT {

    private final Stack stack = SharedStack.STACK;

    @AutoClose
    private final Shop shop = Shop.at(stack, stack.caller().caller());

    @AutoClose
    @SuppressWarnings("UnusedVariable") // While it is open, commands find the stack.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, stack.addresses());

    @AfterEach
    void leaveRecoveryMode() {
        TestSql.owner(stack).sql("UPDATE recovery_state SET cause = NULL").update();
    }

    @Test
    void service_reports_recovery_mode_but_stays_live_and_ready() {
        // No command, so that only the periodic check can tell the instance.
        TestSql.owner(stack)
                .sql("UPDATE recovery_state SET cause = 'server_changed'")
                .update();

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(health("/recovery"))
                        .startsWith("HTTP/1.1 503")
                        .contains("server_changed", "refunds recovery end"));
        assertThat(health("/liveness")).startsWith("HTTP/1.1 200");
        assertThat(health("/readiness")).startsWith("HTTP/1.1 200");
        assertThat(Metrics.of(stack).sum("refund_recovery_mode")).isOne();

        endWithNothingLost();

        assertThat(health("/recovery")).startsWith("HTTP/1.1 200");
        assertThat(Metrics.of(stack).sum("refund_recovery_mode")).isZero();
    }

    @Test
    void refunds_are_neither_sent_nor_cancelled_until_recovery_mode_ends() {
        shop.capture("pay-recovery", 900, "TWD");
        assertThat(refunds("recovery", "start", "--reason", "moving")).endsWith("exit 0");
        shop.refunds().request(new NewRefund("recovery-sent", "pay-recovery", new Money(300, "TWD")));
        shop.refunds().request(new NewRefund("recovery-cancelled", "pay-recovery", new Money(400, "TWD")));

        assertThat(refunds("cancel", "recovery-cancelled")).contains("recovery_mode: recovery mode is on");
        shop.temporal.newUntypedWorkflowStub(workflowId("recovery-cancelled")).cancel();
        shop.await(
                "a postponed cancel",
                "recovery-cancelled",
                () -> historyOf("recovery-cancelled").contains("TRY_LATER"));
        assertThat(shop.movedAtLedger("pay-recovery")).isEmpty();

        endWithNothingLost();

        shop.awaitState("recovery-cancelled", "cancelled");
        shop.awaitState("recovery-sent", "succeeded");
        assertThat(shop.movedAtLedger("pay-recovery")).containsExactly(300L);
    }

    private static void endWithNothingLost() {
        assertThat(refunds("recovery", "end", "--nothing-lost", "--reason", "moved"))
                .endsWith("exit 0");
    }

    private String health(String path) {
        return RawRequest.call(stack.applicationManagementUrl(), "GET /actuator/health" + path, "Accept: */*");
    }

    private String historyOf(String key) {
        return shop.temporal.fetchHistory(workflowId(key)).getHistory().toString();
    }

    private String workflowId(String key) {
        return "refund/" + stack.caller().caller() + "/" + key;
    }
}
