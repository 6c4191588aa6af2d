package dev.refundfence.app.failover;

import static dev.refundfence.app.support.Purchase.amount;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.LostCommits;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.RefusalScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.engine.failover.FailoverMonitor;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/**
 * A failover loses knowledge about payments, and Adyen cannot be asked for it again. Each test puts the rows of a payment of 100.00 back to
 * a backup, adopts the database and lets two hours pass, after which no lost send can be under way.
 */
@EndToEndTest
@Tag("slow")
class GapAfterFailoverIT {
    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);
    private static final Duration TWO_HOURS = Duration.ofHours(2);

    @AutoClose
    static final CommandFixture COMMANDS = new CommandFixture(SharedStack.HOME, SharedStack.STACK.addresses());

    @Autowired
    private FailoverMonitor monitor;

    @AfterEach
    void forgetTheFailover() {
        new LostCommits(SharedStack.STACK.applicationSchema()).endDoubt();
    }

    @Test
    void a_dashboard_refund_whose_webhook_was_lost_is_not_paid_again() throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        Runnable restore = purchase.rows().backUp();
        purchase.fake().refundInDashboard(purchase.id(), 3_000);
        String webhook = purchase.lastEvent();
        purchase.deliver(webhook);
        failOver(restore, purchase);

        purchase.ask("same-debt", 3_000);
        purchase.awaitSendOrStop("same-debt");
        purchase.assertPaidOnce(3_000);

        purchase.deliver(webhook);
        acceptGap();
        assertThat(purchase.awaitDecision("same-debt", TWO_HOURS)).isEqualTo("manual_review");
        purchase.assertPaidOnce(3_000);
    }

    @Test
    void nothing_is_refunded_on_top_of_a_chargeback_whose_webhook_was_lost() throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        Runnable restore = purchase.rows().backUp();
        purchase.fake().dispute(purchase.id(), "CHARGEBACK");
        String webhook = purchase.lastEvent();
        purchase.deliver(webhook);
        failOver(restore, purchase);

        purchase.ask("on-top", 3_000);
        purchase.awaitSendOrStop("on-top");
        assertThat(purchase.paid())
                .withFailMessage(
                        "%s left a payment of 100.00; %s", amount(10_000 + purchase.paid()), purchase.summary())
                .isZero();

        purchase.deliver(webhook);
        acceptGap();
        purchase.fake().dispute(purchase.id(), "SECOND_CHARGEBACK");
        purchase.deliver(purchase.fake().events().getLast());
        assertThat(purchase.awaitDecision("on-top", TWO_HOURS)).isIn("failed", "manual_review");
        assertThat(purchase.paid()).isZero();
    }

    @Test
    void verify_is_not_content_while_the_failure_of_a_refund_may_be_lost() throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        refund(purchase, "comes-back");
        Runnable restore = purchase.rows().backUp();
        String beforeTheLoss = verify();
        purchase.fake().failAllRefunds(purchase.id());
        String refundFailed = purchase.lastEvent();
        purchase.deliver(refundFailed);
        failOver(restore, purchase);

        assertThat(verify())
                .withFailMessage(
                        "Adyen has paid %s, we show %s, and verify says as before: %s",
                        amount(purchase.paid()), purchase.summary(), beforeTheLoss)
                .isNotEqualTo(beforeTheLoss);

        purchase.deliver(refundFailed);
        assertThat(purchase.state("comes-back")).isEqualTo("returned");
    }

    /** docs/how-to/restore.md has the callers repeat their requests since the loss, with the same keys. */
    @Test
    void a_refused_request_that_is_repeated_is_not_paid_beside_its_replacement() throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        Runnable restore = purchase.rows().backUp();
        purchase.markDisputed(true);
        purchase.ask("mistake", 10_000);
        assertThat(purchase.request("refused", 3_000).text("code")).isEqualTo("exceeds_refundable");
        purchase.cancel("mistake");
        purchase.markDisputed(false);
        String webhook = refund(purchase, "replacement");
        failOver(restore, purchase);

        for (String refund : List.of("refused", "replacement")) {
            purchase.ask(refund, 3_000);
            purchase.awaitSendOrStop(refund);
        }
        purchase.assertPaidOnce(3_000);

        purchase.deliver(webhook);
        acceptGap();
        purchase.await("a decision or a second payment", () -> {
            purchase.rows().age(Duration.ofMinutes(1));
            return purchase.paid() > 3_000 || !purchase.state("refused").matches("ready|running");
        });
        purchase.assertPaidOnce(3_000);
        assertThat(purchase.awaitDecision("replacement")).isEqualTo("succeeded");
    }

    @Test
    void a_transfer_is_refused_beside_an_equal_refund_until_operators_say_that_both_are_owed()
            throws InterruptedException {
        Purchase purchase = Purchase.at("adyen");
        refund(purchase, "paid");
        failOver(() -> {}, purchase);
        acceptGap();
        purchase.ask("equal", 3_000);
        assertThat(purchase.awaitDecision("equal", TWO_HOURS)).isEqualTo("manual_review");

        Response transfer = purchase.propose("equal", "paid_another_way", "");
        assertThat(transfer.text("code")).as("%s", transfer.body()).isEqualTo("may_be_paid");
        purchase.assertPaidOnce(3_000);

        Purchase.approve(purchase.propose("equal", "both_owed", ""));
        purchase.await("the send", () -> purchase.paid() == 6_000);
        purchase.deliver(purchase.lastEvent());
    }

    @Test
    void two_operators_accept_the_gap_for_all_payments_at_once() throws InterruptedException {
        List<Purchase> purchases = List.of(Purchase.at("adyen"), Purchase.at("adyen"));
        failOver(() -> {}, purchases.toArray(Purchase[]::new));
        for (Purchase purchase : purchases) {
            purchase.ask("waits", 3_000);
            purchase.awaitSendOrStop("waits");
            assertThat(purchase.paid())
                    .withFailMessage("%s were sent while nothing covered the gap", amount(purchase.paid()))
                    .isZero();
        }

        acceptGapAtTheDesk();

        for (Purchase purchase : purchases) {
            purchase.await("the send", () -> purchase.paid() > 0);
            purchase.deliver(purchase.lastEvent());
            assertThat(purchase.awaitDecision("waits")).isEqualTo("succeeded");
            purchase.assertPaidOnce(3_000);
        }
    }

    @Test
    void operators_see_a_remembered_cancel_and_cannot_pay_that_refund_by_transfer() {
        Purchase purchase = Purchase.at("adyen");
        Purchase twin = Purchase.at("adyen");
        control("adyen", "\"sends_paused\":true");
        try {
            purchase.ask("waits", 3_000);
            twin.ask("waits", 3_000);
            failOver(() -> {}, purchase, twin);
            assertThat(purchase.cancel("waits").text("code")).isEqualTo("in_progress");
        } finally {
            control("adyen", "\"sends_paused\":false");
        }
        for (Purchase each : List.of(purchase, twin)) {
            each.awaitSendOrStop("waits");
        }

        assertThat(isCancelShown(purchase)).isTrue();
        assertThat(isCancelShown(twin)).isFalse();
        assertThat(RefusalScene.desk()
                        .open("/desk/refund?caller=" + Purchase.CALLER + "&key=" + purchase.key("waits"))
                        .text())
                .contains("The shop has cancelled this refund");

        acceptGap();
        assertThat(purchase.awaitDecision("waits", TWO_HOURS)).isEqualTo("manual_review");
        for (String resolution : List.of("paid_another_way", "send_again")) {
            assertThat(purchase.propose("waits", resolution, "").text("code")).isEqualTo("cancel_requested");
        }
        Purchase.approve(purchase.propose("waits", "confirm_nothing_moved", ""));
        assertThat(purchase.state("waits")).isEqualTo("cancelled");
        assertThat(purchase.paid()).isZero();
        twin.awaitDecision("waits", Duration.ofDays(1));
    }

    private static boolean isCancelShown(Purchase purchase) {
        return purchase.refundForOperators("waits")
                .body()
                .path("cancel_requested")
                .asBoolean();
    }

    /** Has 30.00 refunded, and returns the webhook that proved it. */
    private static String refund(Purchase purchase, String refund) throws InterruptedException {
        purchase.ask(refund, 3_000);
        purchase.await("the send", () -> purchase.paid() > 0);
        String webhook = purchase.lastEvent();
        purchase.deliver(webhook);
        assertThat(purchase.awaitDecision(refund)).isEqualTo("succeeded");
        return webhook;
    }

    /** Without the number of cases, which the payments of other tests change. */
    private static String verify() {
        return Commands.refunds("verify").replaceAll("open cases: .*\\R", "").replaceAll("\\R", "; ");
    }

    private void failOver(Runnable restore, Purchase... purchases) {
        restore.run();
        OPERATORS
                .owner()
                .sql("UPDATE database_identity SET server = 'restored'")
                .update();
        // This is what the application's next periodic check would do.
        monitor.check();
        monitor.pauseSendsIfDatabaseAwaitsOperator("paypal");
        // An adoption is for all providers. Through Adyen it would also lift an operator's pause there.
        control("paypal", "\"sends_paused\":false,\"new_database\":true,\"transfers_checked\":true");
        Stream.of(purchases).forEach(purchase -> purchase.rows().age(TWO_HOURS));
        PaymentRows.ageTable("database_identity", TWO_HOURS);
    }

    private static void control(String provider, String fields) {
        String path = "/providers/" + provider;

        String seen = fields.contains("\"sends_paused\":true")
                ? ""
                : OPERATORS.get(path).text("changed_at");
        String version = seen.isEmpty() ? "" : ",\"changed_at\":\"" + seen + "\"";
        Response answer = OPERATORS.put(path, "{" + fields + version + ",\"reason\":\"a test\"}");

        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(200);
    }

    /** Two operators accept, for all of Adyen's payments, that webhooks from the time of the loss may be missing. */
    private static void acceptGap() {
        String version = adyensGap().path("version").asString();
        Response proposal = OPERATORS.post(
                SharedStack.STACK.operators().first(),
                "/webhook-gaps/adyen/accept",
                "{\"version\":" + version + ",\"evidence\":\"ticket\",\"reason\":\"seen\"}");
        assertThat(proposal.text("status")).as("%s", proposal.body()).isEqualTo("awaiting_approval");
        assertThat(Commands.refunds("webhook-gap")).contains("accept gap " + version + " at adyen");
        OPERATORS.approve(proposal, adyensGap().at("/proposal/effect").asString());
    }

    private static void acceptGapAtTheDesk() {
        var first = SharedStack.STACK.operators().first();
        DeskClient.logIn(SharedStack.STACK.applicationUrl(), first.name(), first.secret())
                .open("/desk/providers")
                .send("/desk/providers/gap/accept", "provider", "adyen", "evidence", "ticket", "reason", "seen");
        assertThat(RefusalScene.desk()
                        .open("/desk/providers")
                        .send("/desk/providers/gap/approve")
                        .text())
                .contains("The gap is accepted");
    }

    private static JsonNode adyensGap() {
        return OPERATORS
                .get("/webhook-gaps")
                .body()
                .path("items")
                .valueStream()
                .filter(gap -> gap.path("provider").asString().equals("adyen"))
                .findFirst()
                .orElseThrow();
    }
}
