package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Support sees a rejected request in a real browser, until it is accepted or dismissed. Money is counted at Stripe. */
@EndToEndTest
@Tag("slow")
class RejectedRequestsIT {

    private static final String CALLER = "returns";
    private static final Money CAPTURED = new Money(10_000, "EUR");

    private static DeskScene scene;
    private static DeskBrowser ann;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene(CALLER);
        ann = scene.ann();
    }

    @AfterAll
    static void stop() {
        if (scene != null) {
            ann.close();
            scene.close();
        }
    }

    @Test
    void shop_cannot_retry_a_refund_request_that_an_operator_dismissed() {
        var request = new NewRefund("rma-8841", "pay-rma-8841", new Money(3_000, "EUR"));
        assertThat(scene.shop.refunds().request(request)).isInstanceOf(Acceptance.Deferred.class);

        assertThat(ann.open("/desk").text()).contains("1 rejected request: Unknown payment", "rma-8841");
        ann.assertAccessible().search("pay-rma-8841");
        assertThat(ann.assertAccessible().text())
                .contains("rma-8841", "€30.00", "Unknown payment")
                .doesNotContain("No orders or refunds match");

        ann.follow("rma-8841").assertAccessible();
        ann.toggle("rma-8841").type("Reason", "took a voucher").doubleClick("Dismiss");
        assertThat(ann.text()).contains("1 request was dismissed");
        assertThat(ann.page.reload().text()).doesNotContain("was dismissed", "already been dismissed");
        assertThat(ann.open("/desk").text()).doesNotContain("rma-8841");
        assertThat(ann.open("/desk/audit?action=dismiss_request").text()).contains("rma-8841", "took a voucher");
        assertThat(scene.shop.refunds().request(request))
                .isInstanceOfSatisfying(
                        Acceptance.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo("operation_key_cancelled"));
        scene.capture("rma-8841", CAPTURED);
        scene.shop.refunds().request(request);
        assertThat(scene.shop.state("rma-8841")).isEqualTo("cancelled");
        assertThat(scene.moved("rma-8841")).isEmpty();
    }

    @Test
    void invalid_refund_request_cannot_be_dismissed_once_the_shop_has_corrected_it() {
        var http = IntakeClient.of(scene.stack, CALLER);
        scene.capture("rma-8842", CAPTURED);
        assertThat(http.refund("rma-8842", "pay-rma-8842", 3_000, "USD").brief())
                .isEqualTo("422 currency_mismatch");

        assertThat(ann.open("/desk").search("RMA-8842").text()).contains("Wrong currency");
        ann.open("/desk/payment?caller=" + CALLER + "&id=pay-rma-8842");
        assertThat(ann.assertAccessible().text()).contains("rma-8842", "Wrong currency");
        ann.follow("rma-8842").toggle("rma-8842").type("Reason", "looks wrong");
        http.refund("rma-8842", "pay-rma-8842", 3_000, "EUR");

        assertThat(ann.press("Dismiss").text()).contains("were not dismissed", "rma-8842");
        scene.shop.awaitState("rma-8842", "succeeded");
        assertThat(scene.moved("rma-8842")).containsExactly(3_000L);
        assertThat(ann.open("/desk").text()).doesNotContain("rma-8842");
    }
}
