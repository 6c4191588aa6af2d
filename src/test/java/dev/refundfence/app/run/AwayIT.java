package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.orders.OrdersCaller;
import dev.refundfence.app.orders.OrdersCaller.Response;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A caller requests a refund over HTTP while Temporal or the database is down, and again when it is back. */
@EndToEndTest
// Runs last, because Temporal loses all workflows.
@Order(Integer.MAX_VALUE)
@Tag("slow")
class AwayIT {

    private static Stack stack;
    private static Shop shop;
    private static OrdersCaller caller;

    @BeforeAll
    static void start() {

        stack = SharedStack.STACK;
        shop = Shop.at(stack, stack.client().scope());
        caller = new OrdersCaller(
                stack.applicationUrl(), stack.client().scope(), stack.client().secret());
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void refund_is_accepted_without_temporal_and_carried_out_when_it_is_back() {
        shop.capture("pay-away-1", 1500, "TWD");
        stack.temporal().kill();

        assertThat(caller.refund("away-1", "pay-away-1", 600).brief()).isEqualTo("201 ready");
        assertThat(caller.refund("away-1", "pay-away-1", 600).brief()).isEqualTo("200 ready");

        // The restarted server has none of the old workflows.
        stack.temporal().restart();
        shop.awaitState("away-1", "succeeded");
        assertThat(shop.movedAtLedger("pay-away-1")).containsExactly(600L);
    }

    @Test
    void nothing_is_half_taken_while_the_database_is_away() {
        shop.capture("pay-away-2", 1500, "TWD");
        stack.database().kill();

        Response refused = caller.refund("away-2", "pay-away-2", 600);

        assertThat(refused.brief()).isEqualTo("503 database_unavailable");
        assertThat(refused.text("detail")).startsWith("nobody knows");
        assertThat(refused.raw().headers().firstValueAsLong("Retry-After").orElse(0))
                .isPositive();
        stack.database().restart();
        assertThat(shop.storedRefunds("away-2")).isZero();
        // The pools reconnect with a delay, so a caller may get another 503 first.
        shop.await(
                "the acceptance",
                "away-2",
                () -> !caller.refund("away-2", "pay-away-2", 600).brief().startsWith("503"));
        shop.awaitState("away-2", "succeeded");
        assertThat(shop.movedAtLedger("pay-away-2")).containsExactly(600L);
    }
}
