package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A low balance makes refunds wait, operators see how much is missing, and one action sends them all, each once. */
@EndToEndTest
@Tag("slow")
class LowBalanceIT {

    private static final String CALLER = "rejections";

    private static final String WAITS = "manual_review insufficient_balance";
    private static final String FOR_SUPPORT = "once funds are available at our payment provider";

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, CALLER);

    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);

    private static DeskClient desk;

    @BeforeAll
    static void logIn() {
        desk = SharedStack.desk();
    }

    @Test
    void declined_refunds_are_resent_after_our_adyen_balance_is_topped_up() {
        List<PaymentScene> tickets = IntStream.rangeClosed(1, 8)
                .mapToObj(number -> PaymentScene.at(SHOP, "adyen", "ticket-" + number, 4_500))
                .toList();
        List<PaymentScene> rest = tickets.subList(3, 8);
        rest.forEach(ticket -> ticket.fake().simulateLowBalance(ticket.id()));
        tickets.forEach(PaymentScene::ask);
        for (PaymentScene ticket : tickets) {
            ticket.deliverEvent(1);
        }

        assertThat(rest).extracting(PaymentScene::awaitDecision).containsOnly(WAITS);
        assertThat(desk.open("/desk").text())
                .contains("Our balance at Adyen is too low", "5 refunds are waiting for €225.00");
        assertThat(OPERATORS.get("/low-balances").body().required("items"))
                .extracting(low -> Stream.of("provider", "currency", "refunds", "missing_minor")
                        .map(field -> low.required(field).asString())
                        .toList())
                .contains(List.of("adyen", "EUR", "5", "22500"));

        // Longer than Adyen keeps a key, and than a refund may be pending.
        rest.forEach(ticket -> ticket.backdateCalls("8 DAY"));
        rest.forEach(ticket -> ticket.fake().topUp(ticket.id()));
        assertThat(desk.open("/desk/providers")
                        .send("/desk/providers/topped-up", "provider", "adyen", "reason", "transfer 7")
                        .text())
                .contains("The waiting refunds are being sent to Adyen");

        for (PaymentScene ticket : rest) {
            // Adyen repeats its rejection of the first refund while the second is under way.
            SHOP.await("a second refund", ticket.name(), () -> ticket.events().size() == 2);
            ticket.deliver(ticket.events().getFirst().replaceFirst("\"eventDate\":\"2", "\"eventDate\":\"3"));
            ticket.deliverEvent(2);
        }
        for (PaymentScene ticket : tickets) {
            SHOP.awaitState(ticket.name(), "succeeded");
            assertThat(ticket.moved()).containsExactly(4_500L);
        }
        assertThat(SHOP.events("ticket-8"))
                .containsExactly("refund.accepted", "refund.manual_review", "refund.succeeded");
        assertThat(desk.open("/desk").text()).doesNotContain("Our balance at Adyen");
        assertThat(SHOP.differences()).isEmpty();
    }

    @Test
    void refund_queued_by_mollie_for_low_balance_needs_no_operator() {
        PaymentScene scene = unfunded("mollie", "queued", 5_000);
        SHOP.awaitAttempt(scene.name(), "reconcile pending");
        scene.backdateCalls("5 DAY");

        assertThat(scene.page(desk)).contains("Our provider balance is too low", FOR_SUPPORT);
        assertThat(desk.open("/desk").text())
                .contains("Our balance at Mollie is too low", "1 refund is waiting for €50.00");

        scene.fake().topUp(scene.id());
        SHOP.awaitState(scene.name(), "succeeded");
        assertThat(scene.moved()).containsExactly(5_000L);
        assertThat(SHOP.events(scene.name())).doesNotContain("refund.manual_review");
        assertThat(desk.open("/desk").text()).doesNotContain("Our balance at Mollie");
    }

    @Test
    void topping_up_our_stripe_balance_resends_declined_refunds_but_not_pending_ones() {
        PaymentScene rejected = unfunded("stripe", "rejected", 1_000);
        PaymentScene failed = acceptedByStripe("failed");
        PaymentScene queued = acceptedByStripe("pending");

        assertThat(List.of(rejected, failed))
                .extracting(PaymentScene::awaitDecision)
                .containsOnly(WAITS);
        SHOP.awaitAttempt(queued.name(), "reconcile pending");
        assertThat(queued.page(desk)).contains(FOR_SUPPORT);

        rejected.fake().topUp(rejected.id());
        failed.fake().setInitialStatus(failed.id(), "succeeded");
        toppedUp("stripe");
        SHOP.awaitState(rejected.name(), "succeeded");
        SHOP.awaitState(failed.name(), "succeeded");
        queued.fake().setStatusOfAllRefunds(queued.id(), "succeeded");
        SHOP.awaitState(queued.name(), "succeeded");

        assertThat(List.of(rejected, failed, queued))
                .extracting(PaymentScene::moved)
                .containsOnly(List.of(1_000L));
        assertThat(SHOP.attempts(queued.name())).containsOnlyOnce("send pending");
    }

    private static PaymentScene unfunded(String provider, String name, long minor) {
        PaymentScene scene = PaymentScene.at(SHOP, provider, name, minor);
        scene.fake().simulateLowBalance(scene.id());
        scene.ask();
        return scene;
    }

    private static PaymentScene acceptedByStripe(String status) {
        PaymentScene scene = PaymentScene.at(SHOP, "stripe", "stripe-" + status, 1_000);
        SharedStack.STRIPE.setInitialStatus(scene.id(), status);
        SharedStack.STRIPE.setRefundReason(scene.id(), "insufficient_funds");
        scene.ask();
        return scene;
    }

    private static void toppedUp(String provider) {
        Response sent = OPERATORS.post("/low-balances/" + provider + "/topped-up", "{\"reason\":\"transfer 7\"}");
        assertThat(sent.body().findValuesAsString("provider")).contains(provider);
    }
}
