package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The desk shows a conflict whose key has no refund yet, because the key's first request waits for the provider. */
@EndToEndTest
@Tag("slow")
class WaitingConflictIT {

    @Test
    void conflict_is_shown_and_dismissing_it_leaves_the_waiting_request_alone() {
        DeskBrowser.assumeInstalled();
        try (var scene = new DeskScene("returns");
                DeskBrowser ann = scene.ann()) {
            scene.capture("rma-951", new Money(10_000, "EUR"));
            scene.capture("rma-952", new Money(10_000, "EUR"));
            scene.stripe.failAtGateway(request -> request.path().contains(DeskScene.atStripe("rma-951")));
            try {
                assertThat(scene.shop.refunds().request(NewRefund.remainingBalance("W-8", "pay-rma-951", "EUR")))
                        .isInstanceOf(Acceptance.Deferred.class);
                assertThat(scene.shop.refunds().request(new NewRefund("W-8", "pay-rma-952", new Money(4_000, "EUR"))))
                        .isInstanceOf(Acceptance.Conflict.class);

                assertThat(ann.search("W-8").text()).contains("pay-rma-951", "pay-rma-952", "€40.00");
                assertThat(ann.open("/desk")
                                .follow("Check first: 1 request with")
                                .unfold("Error message")
                                .text())
                        .contains("pay-rma-952", "which is waiting for the provider");
                assertThat(ann.toggle("W-8")
                                .type("Reason", "a test order")
                                .press("Dismiss")
                                .text())
                        .contains("1 request was dismissed");
            } finally {
                scene.stripe.failAtGateway(_ -> false);
            }

            scene.shop.await("the refund", "W-8", () -> !scene.moved("rma-951").isEmpty());
            scene.shop.awaitState("W-8", "succeeded");
            assertThat(scene.moved("rma-951")).containsExactly(10_000L);
            assertThat(scene.moved("rma-952")).isEmpty();
        }
    }
}
