package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators close a dispute that the provider has left open. The payment is of 100.00 EUR. */
@EndToEndTest
@Tag("slow")
class DisputeClosingIT {

    @Test
    void operators_can_close_a_dispute_whose_final_webhook_never_arrived() {
        Purchase purchase = chargedBack();
        purchase.fake().dispute(purchase.id(), "ISSUER_RESPONSE_TIMEFRAME_EXPIRED");
        assertThat(providersPage()).doesNotContain(purchase.id());
        purchase.rows().age(Duration.ofDays(90));
        assertThat(providersPage()).contains("open dispute with no update for 60 days", purchase.id());

        Response proposal = proposeToCloseDispute(purchase);
        assertThat(proposal.status())
                .withFailMessage(
                        "after 90 days operators cannot close the dispute; their choices are %s",
                        purchase.paymentForOperators().body().path("choices").findValuesAsString("resolution"))
                .isEqualTo(201);
        assertThat(purchase.payment().text("disputed")).as("after one operator").isEqualTo("true");
        Purchase.approve(proposal);
        assertThat(providersPage()).doesNotContain(purchase.id());

        purchase.ask("after", 3_000);
        purchase.await("the send", () -> purchase.paid() > 0);
        purchase.deliverLastEvent();
        assertThat(purchase.awaitDecision("after")).isEqualTo("succeeded");
        purchase.assertPaidOnce(3_000);
    }

    private static String providersPage() {
        return SharedStack.desk().open("/desk/providers").text();
    }

    private static Purchase chargedBack() {
        Purchase purchase = Purchase.at("adyen");
        purchase.fake().dispute(purchase.id(), "CHARGEBACK");
        purchase.deliverLastEvent();
        assertThat(purchase.payment().text("disputed")).isEqualTo("true");
        return purchase;
    }

    private static Response proposeToCloseDispute(Purchase purchase) {
        return purchase.proposeForPayment(
                "close_dispute", ",\"dispute_id\":\"D" + purchase.id().substring(1) + "\"");
    }
}
