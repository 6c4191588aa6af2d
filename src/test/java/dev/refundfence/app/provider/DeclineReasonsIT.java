package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeMollie;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A provider's reason for a rejection is shown, and nobody pays in another way while it leaves the debt in doubt. */
@EndToEndTest
@Tag("slow")
class DeclineReasonsIT {

    private static final String CALLER = "rejections";

    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);
    private static final String TRANSFER = "Record a manual payout";

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, CALLER);

    private static DeskClient desk;

    @BeforeAll
    static void logIn() {
        desk = SharedStack.desk();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        refunded | Already fully refunded, no balance available for new requested refund | failed charge_already_refunded | Possibly refunded already
        reworded | <b>Nothing</b> remains                                                | manual_review decline_unclear  | is delayed
        """)
    void manual_payout_is_blocked_if_adyen_may_have_refunded_the_customer_already(
            String name, String reason, String state, String told) {
        PaymentScene scene = rejectedByAdyen(name, reason);
        scene.backdateCalls("2 HOUR");

        assertThat(scene.page(desk)).doesNotContain("failed because", TRANSFER).contains(reason, told);
        assertThat(OPERATORS.propose(CALLER, name, "paid_another_way", "").text("code"))
                .isEqualTo("may_be_paid");
        assertThat(OPERATORS.get("/refunds/" + CALLER + "/" + name).body().findValuesAsString("reason"))
                .contains(reason);
        assertThat(SHOP.stateAndReason(name)).isEqualTo(state);
        assertThat(SHOP.temporal
                        .fetchHistory("refund/" + CALLER + "/" + name)
                        .getHistory()
                        .toString())
                .doesNotContain(reason);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_that_awaits_approval_at_stripe_needs_review_and_may_still_be_paid(boolean isApproved) {
        PaymentScene scene = PaymentScene.at(SHOP, "stripe", "approval-" + isApproved, 8_000);
        SharedStack.STRIPE.holdNextForApproval(scene.id());
        scene.ask();

        assertThat(scene.awaitDecision()).isEqualTo("manual_review provider_approval");
        assertThat(scene.page(desk))
                .contains("only after the request was rejected or has expired")
                .doesNotContain(TRANSFER, "paid nothing");
        assertThat(SHOP.client()
                        .post("/v1/refunds/" + scene.name() + "/cancel", null, "")
                        .status())
                .isEqualTo(409);

        if (isApproved) {
            SharedStack.STRIPE.approveHeldRequest(scene.id());
            scene.tell("refund.created");
        } else {
            scene.backdateCalls("2 HOUR");
            OPERATORS.approve(
                    OPERATORS.propose(CALLER, scene.name(), "confirm_nothing_moved", ""), "release 80.00 EUR");
        }
        SHOP.awaitState(scene.name(), isApproved ? "succeeded" : "failed");
        assertThat(scene.moved()).hasSize(isApproved ? 1 : 0);
    }

    @Test
    void refund_needs_review_if_it_exceeds_what_mollie_can_refund() {
        Purchase purchase = partlyPaidByVoucher();
        purchase.ask("whole", 8_000);
        purchase.awaitDecision("whole");

        assertThat(desk.open("/desk/refund?caller=" + Purchase.CALLER + "&key=" + purchase.key("whole"))
                        .text())
                .contains("Mollie can refund only 55.00 EUR of this payment")
                .doesNotContainIgnoringCase("refunded already");
        assertThat(purchase.refund("whole").text("review_reason")).isEqualTo("exceeds_refundable");
        assertThat(purchase.refund("whole").text("pending_reason"))
                .endsWith("Mollie can refund only 55.00 EUR of this payment");
        assertThat(desk.open("/desk/payment?caller=" + Purchase.CALLER + "&id=" + purchase.id())
                        .text())
                .containsPattern("Mollie can refund only \\S*55.00");
        assertThat(purchase.request("rest", 5_500).text("code")).isEqualTo("balance_reserved");
        assertThat(purchase.request("more", 5_501).text("code")).isEqualTo("exceeds_refundable");

        purchase.cancel("whole");
        assertThat(purchase.payment().body().path("refundable_minor").asLong()).isEqualTo(5_500);
        assertThat(purchase.payment().body().path("provider_limit_minor").asLong())
                .isEqualTo(5_500);
        purchase.ask("rest", 5_500);
        purchase.awaitSendOrStop("rest");
        assertThat(purchase.fake().paidOrPendingAmounts(purchase.id())).containsExactly(5_500L);
    }

    @Test
    void full_refund_excludes_amount_paid_by_voucher() {
        Purchase purchase = partlyPaidByVoucher();
        String all = """
            {"payment_id":"%s","all":true,"currency":"EUR"}""".formatted(purchase.id());

        assertThat(Purchase.SHOP
                        .post("/v1/refunds", purchase.key("all"), all)
                        .body()
                        .path("amount_minor")
                        .asLong())
                .isEqualTo(5_500);
        purchase.awaitSendOrStop("all");
        assertThat(purchase.fake().paidOrPendingAmounts(purchase.id())).containsExactly(5_500L);
    }

    @Test
    void manual_payout_for_a_voucher_is_not_deducted_twice_from_the_refundable_balance() {
        Purchase purchase = partlyPaidByVoucher();
        purchase.ask("whole", 8_000);
        purchase.awaitDecision("whole");
        purchase.cancel("whole");

        Purchase.approve(purchase.proposeForPayment("record_transfer", ",\"moved_minor\":2500"));

        assertThat(purchase.payment().body().path("external_minor").asLong()).isEqualTo(2_500);
        assertThat(purchase.payment().body().path("refundable_minor").asLong()).isEqualTo(5_500);
    }

    /** Of 80.00, the customer has paid 25.00 with a voucher. */
    private static Purchase partlyPaidByVoucher() {
        Purchase purchase = Purchase.at("mollie", 8_000);
        ((FakeMollie) purchase.fake()).payWithVoucher(purchase.id(), 2_500);
        return purchase;
    }

    private static PaymentScene rejectedByAdyen(String name, String reason) {
        PaymentScene scene = PaymentScene.at(SHOP, "adyen", name, 8_000);
        ((FakeAdyen) scene.fake()).rejectNext(scene.id(), reason);
        scene.ask();
        scene.deliverEvent(1);
        scene.awaitDecision();
        return scene;
    }
}
