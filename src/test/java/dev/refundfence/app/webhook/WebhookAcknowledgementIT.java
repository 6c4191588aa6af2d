package dev.refundfence.app.webhook;

import static dev.refundfence.app.support.SharedStack.fake;
import static dev.refundfence.app.support.SharedStack.post;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.Webhook;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A webhook is acknowledged only if it was understood or stored whole, and is not rejected if it would be ignored anyway. */
@EndToEndTest
@Tag("slow")
class WebhookAcknowledgementIT {

    private static final String CALLER = "others";
    private static final FakeAdyen ADYEN = (FakeAdyen) SharedStack.OTHERS.get("adyen");
    private static final AtomicLong PAYMENTS = new AtomicLong(22_000);

    private static Shop shop;

    @BeforeAll
    static void start() {
        shop = Shop.at(SharedStack.STACK, CALLER);

        // The desk shows only the oldest orphans, so dismiss those of other classes.
        shop.updates
                .sql("INSERT IGNORE INTO dismissed_orphans (observation_id, dismissed_by, at)"
                        + " SELECT id, 'test', UTC_TIMESTAMP(6) FROM provider_observations WHERE job_id IS NULL")
                .update();
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application/x-www-form-urlencoded | live=false&eventCode=REFUND&success=true&value=500 | method to JSON
            text/xml                          | <soap:Envelope><eventCode>REFUND</eventCode>       | method to JSON
            application/json                  | {"live":"false","notificationItems":[{"Notifi      | truncated
            """)
    void adyen_webhook_in_wrong_format_is_rejected(String type, String body, String cause) throws Exception {
        Map<String, String> headers = new HashMap<>(ADYEN.signedWebhook(body).headers());
        headers.put("content-type", type);

        assertThat(post("adyen", new Webhook(headers, body))).isEqualTo(400);
        assertThat(lastRejection("adyen")).contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stripe | {"id":"evt_thin_charge","type":"v1.charge.refunded","related_object":{"id":"ch_thin","type":"charge"}}
            stripe | {"id":"evt_thin_dispute","type":"v1.charge.dispute.created","related_object":{"id":"dp_thin"}}
            mollie | {"id":"event_thin","type":"chargeback.received","entityId":"chb_thin","_links":{"self":{}}}
            paypal | {"id":"WH-odd","event_type":"PAYMENT.CAPTURE.REFUNDED","resource":{"total":"5.00"}}
            paypal | {"id":"WH-invoice","event_type":"INVOICING.INVOICE.REFUNDED"}
            mollie | {"id":"event_new","type":"payment.charged_back","entityId":"tr_new"}
            stripe | {"id":"evt_new","type":"payment_intent.reversed"}
            """)
    void unrecognized_event_is_stored_in_full(String provider, String event) throws Exception {
        assertThat(post(provider, fake(provider).signedWebhook(event))).isBetween(200, 204);

        assertThat(shop.updates
                        .sql("SELECT payload FROM provider_observations WHERE provider = ? AND job_id IS NULL")
                        .param(provider)
                        .query(String.class)
                        .list())
                .contains(event);
    }

    @Test
    void one_adyen_webhook_endpoint_serves_two_merchant_accounts() throws Exception {
        FakeProvider uk = fake("adyenuk");
        String first = "CASE46PAYMENT001";
        String second = "CASE46PAYMENT002";
        for (String payment : List.of(first, second)) {
            uk.capture(payment, 10_000, "EUR");
            shop.register(
                    payment, new Payment.ProviderRef("adyenuk", "ShopUK/test", payment), new Money(10_000, "EUR"));
        }

        shop.refunds().request(new NewRefund(first, first, new Money(3_000, "EUR")));
        shop.awaitAttempt(first, "send pending");
        assertThat(post("adyen", uk.signedWebhook(uk.events().getLast()))).isEqualTo(200);

        uk.refundInDashboard(second, 3_000);
        assertThat(post("adyen", uk.signedWebhook(uk.events().getLast()))).isEqualTo(200);
        shop.refunds().request(new NewRefund(second, second, new Money(3_000, "EUR")));
        shop.await(
                "a review or a send",
                second,
                () -> shop.state(second).equals("manual_review")
                        || shop.attempts(second).contains("send pending"));

        shop.backdateSends(first, "4 DAY");
        shop.await("its end", first, () -> Set.of("succeeded", "manual_review").contains(shop.state(first)));

        assertThat(List.of(first, second))
                .map(payment -> shop.stateAndReason(payment) + " " + uk.paidOrPendingAmounts(payment))
                .containsExactly("succeeded [3000]", "manual_review possible_duplicate [3000]");
        assertThat(shop.refunds().cancel(second)).isEqualTo(Cancellation.CANCELLED);
    }

    @Test
    void adyen_webhook_covering_several_merchant_accounts_updates_each_account() throws Exception {
        String ours = register(10_000);
        String uk = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        shop.register(uk, new Payment.ProviderRef("adyenuk", "ShopUK/test", uk), new Money(10_000, "EUR"));
        String items = Stream.of(
                        ADYEN.signedEventJson("OFFRANCE", ours, "ShopFR", "", "1000", "EUR", "REFUND", "true"),
                        ADYEN.signedEventJson("OFTHEUK", uk, "ShopUK", "", "3000", "EUR", "REFUND", "true"),
                        event(ours, "REFUND", "true", 2_000))
                .map(body -> body.substring(body.indexOf('[') + 1, body.lastIndexOf(']')))
                .collect(Collectors.joining(",", "{\"live\":\"false\",\"notificationItems\":[", "]}"));

        assertThat(post("adyen", ADYEN.signedWebhook(items))).isEqualTo(200);

        assertThat(List.of(refundable(ours), refundable(uk))).containsExactly("8000", "7000");
        assertThat(orphansPage())
                .contains("OFFRANCE", "Adyen · from a different provider account: ShopFR/test")
                .doesNotContain("OFTHEUK");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stripe | re_live     | {"id":"evt_live","livemode":true,"type":"refund.created","data":{"object":\
            {"object":"refund","id":"re_live","charge":"ch_live","amount":500,"currency":"eur","status":"succeeded"}}}
            stripe | pi_sellers  | {"id":"evt_sellers","account":"acct_9","type":"charge.dispute.closed","data":{"object":\
            {"id":"dp_sellers","payment_intent":"pi_sellers","amount":500,"currency":"eur","status":"lost"}}}
            stripe | ch_unknown  | {"id":"evt_total","type":"charge.refunded","data":{"object":\
            {"object":"charge","id":"ch_unknown","amount_refunded":500,"currency":"eur"}}}
            mollie | tr_live     | {"id":"event_live","type":"chargeback.received","_embedded":{"entity":\
            {"id":"chb_live","mode":"live","paymentId":"tr_live","amount":{"value":"5.00","currency":"EUR"}}}}
            mollie | tr_unknown  | {"id":"event_unknown","type":"chargeback.received","_embedded":{"entity":\
            {"id":"chb_unknown","paymentId":"tr_unknown","amount":{"value":"5.00","currency":"EUR"}}}}
            paypal | TAKENBACK01 | {"event_type":"PAYMENT.CAPTURE.REVERSED","resource":{"id":"TAKENBACK01"}}
            """)
    void webhook_for_unregistered_payment_is_listed_as_unmatched(String provider, String id, String event)
            throws Exception {
        assertThat(post(provider, fake(provider).signedWebhook(event))).isBetween(200, 204);

        assertThat(orphansPage()).contains(id);
    }

    @Test
    void chargeback_is_listed_as_unmatched_until_its_payment_is_registered() throws Exception {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        post("adyen", ADYEN.signedWebhook(event(payment, "SECOND_CHARGEBACK", "true", 4_000)));
        assertThat(orphansPage()).contains(payment, "Adyen · refund or dispute for an unregistered payment");

        register(payment, 10_000);

        assertThat(orphansPage()).doesNotContain(payment);
        assertThat(refundable(payment)).isEqualTo("6000");
    }

    @Test
    void unsigned_event_in_a_webhook_does_not_block_the_signed_events() throws Exception {
        String payment = register(10_000);
        String refund = event(payment, "REFUND", "true", 2_000);
        String report = """
                {"NotificationRequestItem":{"eventCode":"REPORT_AVAILABLE","merchantAccountCode":"ShopECOM"}},""";

        assertThat(post("adyen", ADYEN.signedWebhook(refund.replace("[", "[" + report))))
                .isEqualTo(200);
        assertThat(refundable(payment)).isEqualTo("8000");
    }

    @Test
    void large_webhook_of_irrelevant_type_gets_success_response() throws Exception {
        String invoice = "{\"id\":\"evt_large\",\"type\":\"invoice.paid\",\"lines\":\"" + "x".repeat(400_000) + "\"}";

        assertThat(post("stripe", SharedStack.STRIPE.signedWebhook(invoice))).isEqualTo(204);
    }

    @Test
    void legacy_unsigned_webhook_from_mollie_is_acknowledged_with_200() throws Exception {
        var classic = new Webhook(Map.of("content-type", "application/x-www-form-urlencoded"), "id=tr_WDqYK6vllg");

        assertThat(post("mollie", classic)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "CAPTURE_FAILED, true, 4000",
        "CANCELLATION, true, 10000",
        "TECHNICAL_CANCEL, true, 10000",
        "CANCEL_OR_REFUND, true, 10000",
        "EXPIRE, true, 10000",
        "AUTHORISATION, false, 10000"
    })
    void uncaptured_adyen_payment_cannot_be_refunded(String code, String success, long minor) throws Exception {
        String payment = register(10_000);

        assertThat(post("adyen", ADYEN.signedWebhook(event(payment, code, success, minor))))
                .isEqualTo(200);

        assertThat(refundable(payment)).isEqualTo("0");
        assertThat(shop.refunds().request(new NewRefund(payment, payment, new Money(3_000, "EUR"))))
                .isNotInstanceOf(Acceptance.Accepted.class);
    }

    @Test
    void payment_cancelled_at_adyen_before_we_registered_it_is_not_refundable() throws Exception {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        post("adyen", ADYEN.signedWebhook(event(payment, "CANCELLATION", "true", 10_000)));

        register(payment, 10_000);

        assertThat(refundable(payment)).isEqualTo("0");
        String url = SharedStack.STACK.applicationUrl();
        assertThat(RawRequest.call(
                        url,
                        "GET /desk/payment?caller=" + CALLER + "&id=" + payment,
                        RawRequest.session(url, SharedStack.VIEWER)))
                .contains("The provider reports that this amount was never collected (CANCELLATION)");
    }

    /** The shop registers 60.00 of an authorized 120.00. A repeated capture counts once. */
    @ParameterizedTest
    @CsvSource({
        "6000, register CAPTURE CANCELLATION, 6000",
        "6000, register EXPIRE CAPTURE, 6000",
        "6000, CANCELLATION CAPTURE register, 6000",
        "3000, register CAPTURE CAPTURE CANCELLATION, 0",
        "6000, register CAPTURE CANCEL_OR_REFUND, 0"
    })
    void capture_shows_that_only_the_other_half_was_released(long captured, String steps, String refundable)
            throws Exception {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());

        for (String step : steps.split(" ", -1)) {
            if (step.equals("register")) {
                register(payment, 6_000);
            } else {
                post(
                        "adyen",
                        ADYEN.signedWebhook(event(payment, step, "true", step.equals("CAPTURE") ? captured : 6_000)));
            }
        }

        assertThat(refundable(payment)).isEqualTo(refundable);
    }

    @Test
    void captured_part_of_a_payment_stays_refundable_when_the_rest_expires() throws Exception {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        post("adyen", ADYEN.signedWebhook(event(payment, "CANCELLATION", "true", 4_000)));
        register(payment, 6_000);
        post("adyen", ADYEN.signedWebhook(event(payment, "EXPIRE", "true", 10_000)));

        shop.refunds().request(new NewRefund(payment, payment, new Money(6_000, "EUR")));
        shop.awaitAttempt(payment, "send pending");
        post("adyen", ADYEN.signedWebhook(ADYEN.events().getLast()));

        shop.awaitState(payment, "succeeded");
        assertThat(ADYEN.paidOrPendingAmounts(payment)).containsExactly(6_000L);
    }

    @ParameterizedTest
    @CsvSource({
        "true, 10000, Transaction Recaptured, 10000",
        "false, 10000, Transaction Auto-recaptured, 10000",
        "true, 4000, Transaction Recaptured, 0",
        "true, 10000, '', 0"
    })
    void payment_becomes_refundable_once_adyen_retries_its_failed_capture(
            boolean registeredFirst, long minor, String reason, String refundable) throws Exception {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        if (registeredFirst) {
            register(payment, 10_000);
        }
        String capture =
                event(payment, "CAPTURE", "true", minor).replace("\"reason\":\"\"", "\"reason\":\"" + reason + "\"");

        post("adyen", ADYEN.signedWebhook(event(payment, "CAPTURE_FAILED", "true", 10_000)));
        assertThat(post("adyen", ADYEN.signedWebhook(capture))).isEqualTo(200);

        if (!registeredFirst) {
            register(payment, 10_000);
        }
        assertThat(refundable(payment)).isEqualTo(refundable);
    }

    /** Events about the authorisation itself name the payment as their own reference. */
    private static String event(String payment, String code, String success, long minor) {
        boolean isOwn = List.of("EXPIRE", "AUTHORISATION").contains(code);
        String reference = isOwn ? payment : "M" + payment.substring(1);
        return ADYEN.signedEventJson(
                        reference, isOwn ? "" : payment, "ShopECOM", "order-1", "" + minor, "EUR", code, success)
                .replace("\"hmacSignature", "\"modification.action\":\"cancel\",\"hmacSignature");
    }

    private static String register(long minor) {
        String payment = ADYEN.paymentId(PAYMENTS.incrementAndGet());
        register(payment, minor);
        return payment;
    }

    private static void register(String payment, long minor) {
        ADYEN.capture(payment, minor, "EUR");
        shop.register(payment, new Payment.ProviderRef("adyen", "ShopECOM/test", payment), new Money(minor, "EUR"));
    }

    private static String refundable(String payment) {
        return IntakeClient.of(SharedStack.STACK, CALLER)
                .get("/v1/payments/" + payment)
                .text("refundable_minor");
    }

    private static String orphansPage() {
        return SharedStack.desk().open("/desk/many?cause=orphans").text();
    }

    private static String lastRejection(String provider) throws IOException {
        return Files.readAllLines(SharedStack.FOLDER.resolve("application.log")).stream()
                .filter(line -> line.contains("A webhook for " + provider + " was rejected"))
                .toList()
                .getLast();
    }
}
