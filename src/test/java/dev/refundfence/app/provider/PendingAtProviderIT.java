package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.fake.FakeAdyen;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payments that are still settling, and refunds that the provider rejects, cancels or forgets. Payments are of 100.00. */
@EndToEndTest
@Tag("slow")
class PendingAtProviderIT {

    private static final String REFUND = "ticket";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stripe | processing | {"type":"payment_intent.succeeded","data":{"object":{"object":"payment_intent","id":"ID"}}}
        mollie | pending    | {"type":"payment.paid","entityId":"ID"}
        paypal | PENDING    | {"event_type":"PAYMENT.CAPTURE.COMPLETED","resource":{"id":"ID"}}
        """)
    void refund_waits_until_customers_original_payment_clears(String provider, String status, String event) {
        Purchase purchase = waitingForDebit(provider, status);
        purchase.rows().postpone(Duration.ofDays(1));

        purchase.fake().capture(purchase.id(), 10_000, "EUR");
        purchase.deliver(event.replace("ID", purchase.id()));

        purchase.await("the send", () -> purchase.paid() > 0);
        purchase.assertPaidOnce(10_000);
    }

    @Test
    void batch_preview_treats_an_uncleared_payment_as_fully_refundable() {
        var file =
                new StringBuilder("operation_key,payment_id,provider,provider_payment_id,captured,amount,currency\n");
        for (String amounts : List.of("100.00,all", ",all", "100.00,100.00")) {
            Purchase purchase = Purchase.unregisteredAt("stripe");
            purchase.fake().showAsUncollected(purchase.id(), "processing");
            file.append("%1$s,%1$s,stripe,%1$s,%2$s,EUR\n".formatted(purchase.id(), amounts));
        }

        String batch =
                Purchase.SHOP.upload("/v1/batches?name=debits", file.toString()).location();
        PaymentRows.await(
                () -> "the check", () -> Purchase.SHOP.get(batch).text("state").equals("checked"));

        Response lines = Purchase.SHOP.get(batch + "/lines");
        Purchase.SHOP.post(batch + "/cancel", null, "");
        assertThat(lines.body().findValuesAsString("amount_minor"))
                .as("%s", lines.body())
                .containsExactly("10000", "10000", "10000");
    }

    @Test
    void adyen_refund_declined_before_capture_is_resent_automatically() {
        Purchase purchase = Purchase.at("adyen");
        ((FakeAdyen) purchase.fake())
                .rejectNext(purchase.id(), "Transaction hasn't been captured, refund not possible");
        purchase.ask(REFUND, 10_000);
        purchase.awaitSendOrStop(REFUND);
        purchase.deliverLastEvent();
        purchase.await(
                "the rejection",
                () -> purchase.refund(REFUND).text("pending_reason").contains("not_captured"));
        assertThat(page(purchase)).withFailMessage(purchase::summary).contains("Scheduled, awaiting capture");

        purchase.deliver(((FakeAdyen) purchase.fake()).captureEvent(purchase.id()));

        purchase.await("the second send", () -> purchase.paid() > 0);
        purchase.deliverLastEvent();
        assertThat(purchase.awaitDecision(REFUND)).isEqualTo("succeeded");
        purchase.assertPaidOnce(10_000);
    }

    @Test
    void refund_can_be_cancelled_if_adyen_failed_to_collect_the_payment() {
        Purchase purchase = Purchase.at("adyen");
        FakeAdyen adyen = (FakeAdyen) purchase.fake();
        adyen.rejectNext(purchase.id(), "Transaction hasn't been captured, refund not possible");
        purchase.ask(REFUND, 10_000);
        purchase.awaitSendOrStop(REFUND);
        purchase.deliverLastEvent();

        purchase.deliver(adyen.signedEventJson(
                "C" + purchase.id().substring(1),
                purchase.id(),
                "ShopECOM",
                "order",
                "10000",
                "EUR",
                "CAPTURE_FAILED",
                "true"));
        purchase.await("the wait", () -> {
            purchase.rows().age(Duration.ofHours(2));
            return purchase.refund(REFUND).text("pending_reason").contains("was not collected");
        });

        purchase.await("the cancel", () -> purchase.cancel(REFUND).status() == 200);

        assertThat(purchase.state(REFUND)).isEqualTo("cancelled");
        assertThat(purchase.paid()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"mollie, pending, refunded", "stripe, pending, succeeded", "paypal, PENDING, COMPLETED"})
    void pending_refund_needs_review_if_provider_can_no_longer_find_it(
            String provider, String status, String paidStatus) {
        Purchase purchase = pending(Purchase.at(provider), status);

        purchase.fake().deleteRefunds(purchase.id());

        purchase.awaitDecision(REFUND, Duration.ofDays(10));
        assertThat(purchase.refund(REFUND).text("review_reason")).isEqualTo("outcome_unknown");
        assertThat(page(purchase))
                .contains("The provider accepted the refund, but can no longer find it")
                .doesNotContain("No action", "has not completed it");
        purchase.rows().age(Duration.ofHours(2));
        Purchase.approve(purchase.propose(REFUND, "confirm_nothing_moved", ""));
        assertThat(purchase.state(REFUND)).isEqualTo("failed");
        assertThat(purchase.paid()).isZero();

        purchase.fake().setInitialStatus(purchase.id(), paidStatus);
        purchase.ask("anew", 5_000);
        assertThat(purchase.awaitDecision("anew")).isEqualTo("succeeded");
        purchase.assertPaidOnce(5_000);
    }

    @Test
    void error_for_unparseable_response_shows_field_name_but_not_value() {
        Purchase purchase = Purchase.at("mollie");
        purchase.fake().showAsUncollected(purchase.id(), "Miller");
        purchase.ask(REFUND, 5_000);
        purchase.awaitSendOrStop(REFUND);

        String reason = purchase.refund(REFUND).text("pending_reason");
        purchase.fake().capture(purchase.id(), 10_000, "EUR");
        assertThat(reason).endsWith("unreadable_response: status");
        // A send during a later test would reset the count of Mollie's circuit breaker.
        assertThat(purchase.awaitDecision(REFUND)).isEqualTo("succeeded");
    }

    private static Purchase waitingForDebit(String provider, String status) {
        Purchase purchase = Purchase.at(provider);
        purchase.fake().showAsUncollected(purchase.id(), status);
        purchase.ask(REFUND, 10_000);
        purchase.awaitSendOrStop(REFUND);
        assertThat(purchase.summary()).contains("not captured yet").doesNotContain("manual_review");
        return purchase;
    }

    private static Purchase pending(Purchase purchase, String status) {
        purchase.fake().setInitialStatus(purchase.id(), status);
        purchase.ask(REFUND, 5_000);
        purchase.awaitSendOrStop(REFUND);
        return purchase;
    }

    private static String page(Purchase purchase) {
        return SharedStack.desk()
                .open("/desk/refund?caller=" + Purchase.CALLER + "&key=" + purchase.key(REFUND))
                .text();
    }
}
