package dev.refundfence.app.books;

import static dev.refundfence.app.support.Purchase.amount;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a provider says about money counts, whatever the shop has declared. Payments are of 100.00. */
@EndToEndTest
@Tag("slow")
class DisputeClosingIT {

    @Test
    void shop_cannot_unblock_refunds_while_adyen_reports_chargeback() {
        Purchase purchase = chargedBack();
        purchase.markDisputed(true);
        purchase.markDisputed(false);

        if (purchase.request("whole", 10_000).status() == 201) {
            purchase.awaitSendOrStop("whole");
        }

        assertThat(purchase.paid())
                .withFailMessage(
                        "%s left a payment of 100.00; %s", amount(10_000 + purchase.paid()), purchase.summary())
                .isZero();
        assertThat(purchase.payment().text("disputed")).isEqualTo("true");
    }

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
