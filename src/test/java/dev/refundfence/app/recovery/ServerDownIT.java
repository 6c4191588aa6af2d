package dev.refundfence.app.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a caller sees while Temporal or the database is down. */
@EndToEndTest
@Tag("slow")
class ServerDownIT {
    private final Stack stack = SharedStack.STACK;
    private final IntakeClient caller = IntakeClient.of(stack);

    @AutoClose
    private final Shop shop = Shop.at(stack, stack.caller().caller());

    @Test
    void request_is_accepted_while_temporal_is_down() {
        shop.capture("pay-down-1", 1500, "TWD");
        stack.temporal().kill();

        assertThat(caller.refund("down-1", "pay-down-1", 600).brief()).isEqualTo("201 ready");
        assertThat(caller.refund("down-1", "pay-down-1", 600).brief()).isEqualTo("200 ready");

        // This server keeps its data in memory, so it restarts empty.
        stack.temporal().restart();
        shop.awaitState("down-1", "succeeded");
        assertThat(shop.movedAtLedger("pay-down-1")).containsExactly(600L);
        shop.awaitNoDueWork();
    }

    @Test
    void request_gets_503_while_the_database_is_down() {
        shop.capture("pay-down-2", 1500, "TWD");
        stack.database().kill();

        Response rejected = caller.refund("down-2", "pay-down-2", 600);

        assertThat(rejected.brief()).isEqualTo("503 database_unavailable");
        assertThat(rejected.text("detail")).startsWith("the database is unavailable, and it is unknown whether");
        assertThat(rejected.raw().headers().firstValueAsLong("Retry-After").orElse(0))
                .isPositive();
        stack.database().restart();
        assertThat(shop.storedRefunds("down-2")).isZero();
        // The pools reconnect with a delay, so a caller may get another 503 first.
        shop.await(
                "the acceptance",
                "down-2",
                () -> !caller.refund("down-2", "pay-down-2", 600).brief().startsWith("503"));
        shop.awaitState("down-2", "succeeded");
        assertThat(shop.movedAtLedger("pay-down-2")).containsExactly(600L);
        shop.awaitNoDueWork();
    }
}
