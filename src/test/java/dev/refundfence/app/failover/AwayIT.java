package dev.refundfence.app.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.LostCommits;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.RefusalScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.services.Stack;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;

/** Temporal, the database or everything is down for a while. Long outages are made by moving the heartbeats into the past. */
@EndToEndTest
@Tag("slow")
@TestMethodOrder(OrderAnnotation.class)
class AwayIT {

    private static Stack stack;
    private static Shop shop;
    private static IntakeClient caller;
    private static OperatorProbe operators;

    @Autowired
    private FailoverMonitor watch;

    @BeforeAll
    static void start() {

        stack = SharedStack.STACK;
        shop = Shop.at(stack, stack.caller().caller());
        operators = new OperatorProbe(stack);
        caller = new IntakeClient(
                stack.applicationUrl(), stack.caller().caller(), stack.caller().secret());
    }

    /** The next class may begin once the application has reconnected to both servers, and pays again. */
    @AfterAll
    static void stop() {
        try (Shop last = shop) {
            last.capture("pay-back", 1500, "TWD");
            assertThat(caller.refund("back", "pay-back", 600).brief()).isEqualTo("201 ready");
            last.awaitState("back", "succeeded");
            last.awaitNoDueWork();
        }
    }

    private void minutesPass(int minutes) {
        // Not during a check, whose heartbeat would close the gap unseen.
        synchronized (watch) {
            operators
                    .owner()
                    .sql(
                            "UPDATE heartbeats SET at = at - INTERVAL ? MINUTE, checked_at = checked_at - INTERVAL ? MINUTE"
                                    + " WHERE at > '2000-01-01'")
                    .params(minutes, minutes)
                    .update();
        }
    }

    private void checkWithoutTemporal() {
        assertThatThrownBy(watch::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
    }

    /** What the database has recorded about losses and doubt. */
    private static Map<String, Object> identity() {
        return operators.owner().sql("SELECT * FROM database_identity").query().singleRow();
    }

    private static void awaitPause(String provider) {
        shop.awaitZero(
                "the pause of " + provider,
                () -> operators
                                .get("/providers/" + provider)
                                .text("pause_reason")
                                .equals("database_changed")
                        ? 0
                        : 1);
    }

    @Test
    @Order(1)
    void night_with_everything_off_needs_one_answer_and_leaves_no_doubt() throws InterruptedException {
        try (Shop tickets = Shop.at(stack, RefusalScene.CALLER)) {
            Map<String, Object> before = identity();
            RefusalScene ticket = RefusalScene.at(tickets, "adyen", "after-the-night", 4_500);
            shop.capture("pay-night", 1500, "TWD");
            minutesPass(9 * 60);
            awaitPause("adyen");
            ticket.ask();
            assertThat(caller.refund("night", "pay-night", 600).brief()).isEqualTo("201 ready");
            var page = RefusalScene.desk().open("/desk/providers");
            assertThat(page.text()).contains("Was the database restored from a backup?");
            assertThat(ticket.moved()).isEmpty();

            assertThat(page.send("/desk/providers/not-restored", "reason", "closed for the night")
                            .text())
                    .contains("Your answer is recorded");

            ticket.deliverEvent(1);
            tickets.awaitState(ticket.name(), "succeeded");
            shop.awaitState("night", "succeeded");
            assertThat(ticket.moved()).containsExactly(4_500L);
            assertThat(shop.attempts("night")).containsExactly("send succeeded");
            assertThat(identity()).as("no doubt, today or in a week").isEqualTo(before);
            assertThat(operators
                            .owner()
                            .sql("SELECT reason FROM operator_actions WHERE action = 'confirm_not_restored'")
                            .query(String.class)
                            .list())
                    .containsExactly("closed for the night");
        }
    }

    @Test
    @Order(3)
    void two_hours_without_temporal_need_no_person() {
        Map<String, Object> before = identity();
        shop.capture("pay-away-1", 1500, "TWD");
        stack.temporal().kill();

        assertThat(caller.refund("away-1", "pay-away-1", 600).brief()).isEqualTo("201 ready");
        assertThat(caller.refund("away-1", "pay-away-1", 600).brief()).isEqualTo("200 ready");

        for (int i = 0; i < 3; i++) {
            minutesPass(40);
            checkWithoutTemporal();
        }

        assertThat(identity()).isEqualTo(before);

        // This server keeps nothing, not even its record of the database, and to lose that for two hours needs a
        // person.
        synchronized (watch) {
            operators
                    .owner()
                    .sql("UPDATE heartbeats SET checked_at = at WHERE at > '2000-01-01'")
                    .update();
        }
        stack.temporal().restart();
        shop.awaitState("away-1", "succeeded");
        watch.check();
        assertThat(shop.movedAtLedger("pay-away-1")).containsExactly(600L);
        assertThat(identity()).isEqualTo(before);
    }

    @Test
    @Order(4)
    void restore_that_loses_accepted_refunds_while_temporal_is_away_is_noticed() {
        List<String> keys = List.of("vanished-1", "vanished-2", "vanished-3");
        var lost = new LostCommits(stack.applicationSchema());
        shop.capture("pay-vanished", 1500, "TWD");
        stack.temporal().kill();
        // No heartbeat comes between the backup and the restore, so only the acceptances themselves can tell.
        synchronized (watch) {
            keys.forEach(key ->
                    assertThat(caller.refund(key, "pay-vanished", 100).brief()).isEqualTo("201 ready"));
            keys.forEach(key -> lost.deleteRefund(stack.caller().caller(), key));
        }

        awaitPause("ledger");

        assertThat(watch.whyCannotSend()).isEqualTo(StandstillCause.DATABASE_NOT_ADOPTED);
        stack.temporal().restart();
        lost.adopt();
        lost.endDoubt();
    }

    @Test
    @Order(2)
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
