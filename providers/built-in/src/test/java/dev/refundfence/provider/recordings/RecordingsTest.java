package dev.refundfence.provider.recordings;

import static dev.refundfence.provider.recordings.Meanings.DECLINED;
import static dev.refundfence.provider.recordings.Meanings.IGNORED;
import static dev.refundfence.provider.recordings.Meanings.LOW_BALANCE;
import static dev.refundfence.provider.recordings.Meanings.MONEY_LEFT;
import static dev.refundfence.provider.recordings.Meanings.NO_SUCH_PAYMENT;
import static dev.refundfence.provider.recordings.Meanings.ofPayment;
import static dev.refundfence.provider.recordings.Recordings.JSON;
import static dev.refundfence.provider.recordings.Recordings.cassette;
import static dev.refundfence.provider.recordings.Recordings.files;
import static dev.refundfence.provider.recordings.Recordings.json;
import static dev.refundfence.provider.recordings.Recordings.literalAfter;
import static dev.refundfence.provider.recordings.Recordings.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.csv.CsvFile;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.csv.LineErrors;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.adyen.AdyenProvider;
import dev.refundfence.provider.adyen.AdyenReport;
import dev.refundfence.provider.mollie.MollieProvider;
import dev.refundfence.provider.paypal.PayPalProvider;
import dev.refundfence.provider.paypal.PayPalWebhooksAt;
import dev.refundfence.provider.recordings.Recordings.Exchange;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Plays what the providers really sent to other projects through our adapters. What a message means is taken from its own fields, and the
 * adapter must read the same. Then each fake is compared with the recordings. {@code .ci/fetch-recordings} downloads the files.
 */
@Tag("long")
@Tag("recordings")
@EnabledIfSystemProperty(named = "recordings", matches = ".+", disabledReason = "-Drecordings is not set")
class RecordingsTest {

    private static final String CASSETTES = "antiwork/gumroad/spec/support/fixtures/vcr_cassettes";
    private static final String OPEN_FOOD =
            "openfoodfoundation/openfoodnetwork/spec/fixtures/vcr_cassettes/Stripe-v11.1.0";
    private static final String SMASHPIG = "wikimedia/wikimedia-fundraising-SmashPig/PaymentProviders/Adyen/Tests/Data";
    private static final Money ANY_AMOUNT = new Money(100, "USD");

    @Test
    void adapter_reads_recorded_stripe_responses() throws IOException {
        try (var playback = new Playback(new StripeProvider())) {
            TestAccount account =
                    playback.account(Map.of("reverse-transfer", "true", "refund-application-fee", "true"));
            for (Path file : files(CASSETTES, ".*\\.yml")) {
                List<Exchange> exchanges = cassette(file, "https://api.stripe.com");
                exchanges.forEach(exchange -> playStripeResponse(playback, account, file, exchange));
                playStripePayments(playback, account, file, exchanges);
            }
            assertThat(Meanings.of(playback.compareFake("USD", "needs_response", "provider_key", "operation_key")))
                    .isEqualTo(MONEY_LEFT);
        }
    }

    private static void playStripeResponse(Playback playback, TestAccount account, Path file, Exchange exchange) {
        JsonNode response = exchange.response();
        String id = response.path("id").asText();
        String succeeded = response.path("status").asText() + " as " + id;
        if (exchange.call().equals("POST /v1/refunds")) {
            playback.answer("/v1/refunds", exchange.status(), response);
            if (exchange.status() == 200) {
                SendRequest send = account.newSendRequest(
                        response.path("payment_intent").asText(), stripeMoney(response, "amount"));
                playback.judge(
                        "refund", file, succeeded, Meanings.of(account.gateway().send(send)));
            } else {
                String message = response.at("/error/message").asText();
                String says = message.matches(".*(been refunded|charged back|unrefunded).*") ? MONEY_LEFT : DECLINED;
                playback.judge("rejection", file, says, send(account, "pi_1", ANY_AMOUNT));
            }
        } else if (exchange.call().startsWith("GET /v1/refunds/re_")) {
            playback.answer("/v1/refunds/" + id, exchange.status(), response);
            SendRequest send =
                    account.newSendRequest(response.path("payment_intent").asText(), stripeMoney(response, "amount"));
            var known = new SendRequest(
                    send.key(), "", send.providerKey(), send.providerPaymentId(), send.amount(), id, null, null);
            playback.judge(
                    "lookup", file, succeeded, Meanings.of(account.gateway().lookUp(known, LookupWay.PROVIDER_ID)));
        } else if (exchange.call().startsWith("GET /v1/payment_intents/") && exchange.status() == 404) {
            playback.answer("/v1/payment_intents/pi_1", 404, response);
            playback.judge("unknown payment", file, NO_SUCH_PAYMENT, ofPayment(account, "pi_1", ANY_AMOUNT));
        }
    }

    /**
     * Gumroad reads a payment's charge, refunds and disputes one by one. We ask for the charge inside its payment intent, and for lists, so
     * these responses are put together from the last recorded state of each object. A payment is left out if the cassette lacks a part of it.
     */
    private static void playStripePayments(
            Playback playback, TestAccount account, Path file, List<Exchange> exchanges) {
        Map<String, JsonNode> objects = new LinkedHashMap<>();
        exchanges.forEach(exchange -> objects.put(exchange.response().path("id").asText(), exchange.response()));
        objects.forEach((id, intent) -> {
            JsonNode charge = objects.getOrDefault(intent.path("latest_charge").asText("none"), JSON.nullNode());
            List<JsonNode> refunds = stripeObjects(objects, "refund", id);
            List<JsonNode> disputes = stripeObjects(objects, "dispute", id);
            long refunded = refunds.stream()
                    .mapToLong(refund -> refund.path("amount").asLong())
                    .sum();
            if (!id.startsWith("pi_")
                    || charge.path("amount_captured").asLong()
                            != intent.path("amount_received").asLong()
                    || charge.path("amount_refunded").asLong() != refunded
                    || charge.path("disputed").asBoolean() == disputes.isEmpty()) {
                return;
            }
            playback.answer(
                    "/v1/payment_intents/" + id,
                    200,
                    intent.<ObjectNode>deepCopy().set("latest_charge", charge));
            playback.answer("/v1/refunds", 200, stripeList(refunds));
            playback.answer("/v1/disputes", 200, stripeList(disputes));
            String says = Meanings.payment(stripeMoney(intent, "amount_received"), refunded);
            for (JsonNode dispute : disputes) {
                Dispute.Status status = Map.of("won", Dispute.Status.WON, "lost", Dispute.Status.LOST)
                        .getOrDefault(dispute.path("status").asText(), Dispute.Status.OPEN);
                says += Meanings.dispute(status, stripeMoney(dispute, "amount"));
            }
            String kind = intent.hasNonNull("transfer_data") ? "destination charge" : "payment";
            playback.judge(
                    disputes.isEmpty()
                            ? kind
                            : "dispute " + disputes.getFirst().path("status").asText(),
                    file,
                    says,
                    ofPayment(account, id, stripeMoney(intent, "amount")));
        });
    }

    /** Each message is played with its seller. The fake then gets the same direct charges, and the adapter must read the same there. */
    @Test
    void adapter_reads_recorded_stripe_responses_for_seller_accounts() throws IOException, PaymentReadException {
        try (var playback = new Playback(new StripeProvider())) {
            TestAccount account = playback.account(Map.of());
            List<Path> files = new ArrayList<>(files(
                    CASSETTES + "/StripeChargeProcessor/_refund_/full_refund/with_standard_stripe_connect_account",
                    ".*\\.yml"));
            files.addAll(files(OPEN_FOOD + "/Spree_Gateway_StripeSCA/_void", "refunds_the_payment\\.yml"));
            files.addAll(files(OPEN_FOOD + "/Admin_StripeAccountsController/_status", ".*access_revoked_\\.yml"));
            for (Path file : files) {
                for (Exchange exchange : cassette(file, "https://api.stripe.com")) {
                    if (exchange.status() == 403) {
                        playUnknownSeller(playback, account, exchange);
                    } else if (!exchange.seller().isEmpty()) {
                        playSellersResponse(playback, account, exchange);
                    }
                }
            }
            playSellersEvent(playback, account);
            // The recorded event is about a payment intent and the fake's about a refund, so only their envelopes are
            // compared.
            playback.compare("provider_key", "operation_key", "data/object");
        }
    }

    private static void playSellersResponse(Playback playback, TestAccount account, Exchange exchange)
            throws PaymentReadException {
        JsonNode response = exchange.response();
        String id = response.path("id").asText();
        String payment = response.path("payment_intent").asText();
        playback.requireSeller(exchange.seller());
        if (id.startsWith("re_")) {
            boolean isSend = exchange.call().startsWith("POST");
            playback.answer(isSend ? "/v1/refunds" : "/v1/refunds/" + id, 200, response);
            SendRequest send = sellersRefund(
                    account, exchange.seller(), payment, stripeMoney(response, "amount"), isSend ? null : id);
            playback.judge(
                    isSend ? "seller's refund" : "seller's lookup",
                    id,
                    response.path("status").asText() + " as " + id,
                    Meanings.of(
                            isSend
                                    ? account.gateway().send(send)
                                    : account.gateway().lookUp(send, LookupWay.PROVIDER_ID)));
        } else if (id.startsWith("ch_")) {
            // We ask for the charge with its refunds, and the recorded request did not.
            playback.answer(
                    "/v1/charges/" + id, 200, response.<ObjectNode>deepCopy().set("refunds", stripeList(List.of())));
            FoundPayment found = account.gateway().findPayment(id, exchange.seller());
            playback.judge(
                    "seller's charge",
                    id,
                    payment + " " + stripeMoney(response, "amount_captured"),
                    found.providerPaymentId() + " " + found.captured());
        } else if (response.has("charges")) {
            playDirectCharge(playback, account, exchange.seller(), response);
        }
    }

    /** {@code intent}: of API version 2020-08-27, which has its charge in a list. We ask for it as {@code latest_charge}. */
    private static void playDirectCharge(Playback playback, TestAccount account, String seller, JsonNode intent)
            throws PaymentReadException {
        String id = intent.path("id").asText();
        JsonNode charge = intent.at("/charges/data/0");
        Money captured = stripeMoney(intent, "amount_received");
        long fee = charge.path("application_fee_amount").asLong();
        String says = Meanings.payment(captured, 0) + ", split " + (fee > 0 ? "FEE" : "NONE");
        playback.requireSeller(seller);
        playback.answer(
                "/v1/payment_intents/" + id, 200, intent.<ObjectNode>deepCopy().set("latest_charge", charge));
        playback.judge("direct charge", id, says, ofDirectCharge(account, seller, id));

        ((FakeStripe) playback.fake).captureDirectCharge(seller, id, captured.minor(), captured.currency(), fee);
        TestAccount atFake = stripeAtFake(playback);
        assertThat(ofDirectCharge(atFake, seller, id)).isEqualTo(says);
        // Only a charge with a fee was recorded by its own id.
        if (fee > 0) {
            assertThat(atFake.gateway()
                            .findPayment(FakeStripe.chargeOf(id), seller)
                            .providerPaymentId())
                    .isEqualTo(id);
        }
        String refund = atFake.gateway()
                .send(sellersRefund(atFake, seller, id, captured, null))
                .outcome()
                .namedRefundId();
        assertThat(Meanings.of(atFake.gateway()
                        .lookUp(sellersRefund(atFake, seller, id, captured, refund), LookupWay.PROVIDER_ID)))
                .isEqualTo("succeeded as " + refund);
    }

    /** It answered a request for the account itself, and is played as the response to a read and to a send. */
    private static void playUnknownSeller(Playback playback, TestAccount account, Exchange exchange) {
        String seller = exchange.call().replaceFirst(".*/", "");
        playback.requireSeller(seller);
        playback.answer("/v1/payment_intents/pi_1", 403, exchange.response());
        playback.answer("/v1/refunds", 403, exchange.response());
        String says = StopReason.SELLER_DISCONNECTED + " and " + StopReason.SELLER_DISCONNECTED;
        playback.judge("unknown seller", seller, says, whyReadAndSendStop(account, seller));
        assertThat(whyReadAndSendStop(stripeAtFake(playback), seller)).isEqualTo(says);
    }

    /** It stands in a comment, without its signature, so the fake signs it. */
    private static void playSellersEvent(Playback playback, TestAccount account)
            throws IOException, PaymentReadException {
        String php = text("robndg/BeastlyBot.Subscription/app/Webhooks/Stripe/PaymentIntentSucceeded.php");
        JsonNode event = json(php.substring(php.lastIndexOf('{', php.indexOf("\"id\": \"evt_"))));
        String body = event.toString();
        String seller = event.path("account").asText();
        List<String> payment = List.of(event.at("/data/object/id").asText());
        playback.noteEvent(body);
        playback.judge(
                "seller's event",
                event.path("id"),
                List.of(new WebhookMessage.OfSeller(seller, payment, new WebhookMessage.CaptureChanged(payment)))
                        .toString(),
                account.readWebhook(playback.fake.signedWebhook(body).headers(), body)
                        .toString());
        playDirectCharge(playback, account, seller, event.at("/data/object"));
    }

    private static TestAccount stripeAtFake(Playback playback) {
        return new TestAccount(new StripeProvider(), playback.fake.address(), playback.fake.settings());
    }

    private static PaymentResult readSellersPayment(TestAccount account, String seller, String id) {
        return account.gateway()
                .readPayment(new PaymentQuery("", "", id, ANY_AMOUNT, null, 0L, seller, SendRequest.CallerFields.NONE));
    }

    private static String ofDirectCharge(TestAccount account, String seller, String id) {
        PaymentResult result = readSellersPayment(account, seller, id);
        return Meanings.of(result)
                + (result.read() instanceof PaymentRead.Described shown ? ", split " + shown.split() : "");
    }

    private static String whyReadAndSendStop(TestAccount account, String seller) {
        Object read = readSellersPayment(account, seller, "pi_1").read();
        Object sent = account.gateway()
                .send(sellersRefund(account, seller, "pi_1", ANY_AMOUNT, null))
                .outcome();
        return (read instanceof PaymentRead.NoResponse none ? none.notSent().reason() : read) + " and "
                + (sent instanceof NotSent notSent ? notSent.reason() : sent);
    }

    /** A payment's refunds all have the same key, so that a lookup recognises what was sent. */
    private static SendRequest sellersRefund(
            TestAccount account, String seller, String payment, Money amount, @Nullable String refundId) {
        var key = new RefundKey(new Caller("shop"), new OperationKey(payment));
        ProviderKey ours = account.settings().contract().key().keyOf(key);
        SendRequest.CallerFields none = SendRequest.CallerFields.NONE;
        String request = account.gateway()
                .render(new SendRequest(key, "", ours, payment, amount, null, null, null, none, seller));
        return new SendRequest(key, "", ours, payment, amount, refundId, request, null, none, seller);
    }

    private static List<JsonNode> stripeObjects(Map<String, JsonNode> objects, String type, String payment) {
        return objects.values().stream()
                .filter(each -> each.path("object").asText().equals(type))
                .filter(each -> each.path("payment_intent").asText().equals(payment))
                .toList();
    }

    private static JsonNode stripeList(List<JsonNode> items) {
        return JSON.valueToTree(Map.of("object", "list", "has_more", false, "data", items.reversed()));
    }

    private static Money stripeMoney(JsonNode object, String field) {
        return new Money(
                object.path(field).asLong(), object.path("currency").asText().toUpperCase(Locale.ROOT));
    }

    @Test
    void adapter_reads_recorded_paypal_responses() throws IOException {
        try (var playback = new Playback(new PayPalProvider())) {
            List<Exchange> exchanges = new ArrayList<>();
            for (Path file : files(CASSETTES, ".*\\.yml")) {
                exchanges.addAll(cassette(file, "https://api.sandbox.paypal.com"));
            }
            Exchange token = exchanges.stream()
                    .filter(exchange -> exchange.call().equals("POST /v1/oauth2/token"))
                    .findFirst()
                    .orElseThrow();
            playback.answer("/v1/oauth2/token", token.status(), token.response());
            playback.assume("/v1/customer/disputes", "{\"items\":[]}");
            TestAccount account = playback.account(Map.of());
            // A send uses the token that an earlier read has fetched.
            exchanges.forEach(exchange -> playPayPalOrder(playback, account, exchange.response()));
            exchanges.stream()
                    .filter(exchange -> exchange.call().matches("POST /v2/payments/captures/.*/refund"))
                    .forEach(exchange -> playPayPalRefund(playback, account, exchange));

            playback.assume(FakePayPal.CERTIFICATE_PATH, FakePayPal.SIGNING_KEY.certificate());
            for (Path file : files("solidusio/solidus_paypal_commerce_platform/spec/jobs", ".*\\.json")) {
                playPayPalEvent(playback, account, Files.readString(file));
            }
            json(text("jnk1m/paypal-doorbell/fixtures/witness/deliveries.json")).findValuesAsText("raw").stream()
                    .filter(event -> event.contains("PAYMENT.CAPTURE.REFUNDED"))
                    .forEach(event -> playPayPalEvent(playback, account, event));
            playPayPalsSignedDeliveries(playback);
            assertThat(Meanings.of(playback.compareFake("USD", "OPEN", "custom_id")))
                    .isEqualTo(MONEY_LEFT);
        }
    }

    /** No response to a request for a capture is recorded. It is assumed to be the capture in its order, with the order's id as in a webhook. */
    private static void playPayPalOrder(Playback playback, TestAccount account, JsonNode order) {
        String orderId = order.path("id").asText();
        for (JsonNode payments : order.path("purchase_units").findValues("payments")) {
            ObjectNode capture = payments.at("/captures/0").deepCopy();
            String id = capture.path("id").asText();
            capture.withObject("/supplementary_data/related_ids").put("order_id", orderId);
            playback.assume("/v2/payments/captures/" + id, capture);
            playback.answer("/v2/checkout/orders/" + orderId, 200, order);
            long refunded = payments.path("refunds")
                    .valueStream()
                    .mapToLong(refund -> payPalMoney(refund).minor())
                    .sum();
            Money captured = payPalMoney(capture);
            playback.judge("order", orderId, Meanings.payment(captured, refunded), ofPayment(account, id, captured));
        }
    }

    private static void playPayPalRefund(Playback playback, TestAccount account, Exchange exchange) {
        JsonNode response = exchange.response();
        boolean isMade = response.path("status").asText().equals("COMPLETED");
        String capture = isMade ? exchange.call().split("/", -1)[4] : playback.fake.paymentId(1);
        playback.answer("/v2/payments/captures/" + capture + "/refund", exchange.status(), response);
        String says = switch (response.at("/details/0/issue").asText()) {
            case "" -> "succeeded as " + response.path("id").asText();
            case "CAPTURE_FULLY_REFUNDED", "REFUND_AMOUNT_EXCEEDED" -> MONEY_LEFT;
            case "REFUND_FAILED_INSUFFICIENT_FUNDS" -> LOW_BALANCE;
            default -> DECLINED;
        };
        Money amount = isMade ? payPalMoney(response) : ANY_AMOUNT;
        playback.judge(isMade ? "refund" : "rejection", exchange.call(), says, send(account, capture, amount));
    }

    /** These have no valid signature, so the fake signs them. */
    private static void playPayPalEvent(Playback playback, TestAccount account, String body) {
        JsonNode event = json(body);
        JsonNode refund = event.path("resource");
        String says = IGNORED;
        if (event.path("event_type").asText().endsWith(".REFUNDED")) {
            String capture = refund.findValuesAsText("href").getLast().replaceFirst(".*/", "");
            says = Meanings.refund("SUCCEEDED", refund.path("id").asText(), List.of(capture), payPalMoney(refund));
        }
        playback.noteEvent(body);
        List<WebhookMessage> read =
                account.readWebhook(playback.fake.signedWebhook(body).headers(), body);
        playback.judge("event", event.path("id"), says, Meanings.of(read));
    }

    private static void playPayPalsSignedDeliveries(Playback playback) throws IOException {
        String node = text("paypal/PayPal-node-SDK/test/notification.js");
        String mocks = text("paypal/PayPal-node-SDK/test/mocks/notification.js");
        playPayPalDelivery(
                playback,
                literalAfter(".reply(200,", mocks.substring(mocks.indexOf("/certs/")))
                        .asText(),
                Stream.of("webhookId", "transmissionId", "timeStamp", "actualSignature", "eventBody")
                        .map(name -> literalAfter("var " + name + " =", node).asText())
                        .toList());
        String folder = "paypal/PayPal-Java-SDK/rest-api-sdk/src/test/";
        String java = text(folder + "java/com/paypal/base/ValidateCertTest.java");
        playPayPalDelivery(
                playback,
                text(folder + "resources/testClientCert.crt"),
                Stream.of("WEBHOOK_ID,", "TRANSMISSION_ID,", "TRANSMISSION_TIME,", "TRANSMISSION_SIG,", "requestBody =")
                        .map(marker -> literalAfter(marker, java).asText())
                        .toList());
    }

    /** {@code delivery}: the webhook's id, the transmission's id, time and signature, and the body. */
    private static void playPayPalDelivery(Playback playback, String certificate, List<String> delivery) {
        String path = "/v1/notifications/certs/CERT-recorded";
        playback.answer(path, 200, certificate);
        Map<String, List<String>> headers = Map.of(
                "paypal-cert-url", List.of("https://api.sandbox.paypal.com" + path),
                "paypal-transmission-id", List.of(delivery.get(1)),
                "paypal-transmission-time", List.of(delivery.get(2)),
                "paypal-transmission-sig", List.of(delivery.get(3)));
        TestAccount account = playback.account(Map.of("webhook-secrets", delivery.get(0)));
        WebhookMessage read = PayPalWebhooksAt.time(Instant.parse(delivery.get(2)), account.settings())
                .read(headers, delivery.get(4).getBytes(UTF_8));
        playback.judge("signed delivery", delivery.get(2), IGNORED, Meanings.of(List.of(read)));
    }

    /** Version 1 of the API has other names, and a negative amount for a refund. */
    private static Money payPalMoney(JsonNode object) {
        JsonNode amount = object.path("amount");
        return amount.has("total") ? money(amount, "total", "currency") : money(amount, "value", "currency_code");
    }

    @Test
    void adapter_reads_recorded_adyen_responses() throws IOException {
        try (var playback = new Playback(new AdyenProvider())) {
            String library = "Adyen/adyen-python-api-library/test/";
            String key =
                    literalAfter("hmac_key =", text(library + "UtilTest.py")).asText();
            for (Path file : files(library + "mocks/util", ".*\\.json")) {
                JsonNode item = json(Files.readString(file));
                String account = item.path("merchantAccountCode").asText() + "/test";
                TestAccount signedFor = playback.account(Map.of("account", account, "webhook-secrets", key));
                playback.judge("signed delivery", file, IGNORED, hearAdyen(playback, signedFor, item));
            }
            TestAccount account = playback.account(Map.of());
            for (Path file : files(SMASHPIG, "ipn_.*\\.json")) {
                playAdyenEvent(playback, account, file);
            }
            for (Path file : files(SMASHPIG, "settlement_detail_report.*\\.csv")) {
                playAdyenReport(playback, file);
            }
            String ruby = text("activemerchant/active_merchant/test/unit/gateways/adyen_test.rb");
            JsonNode rejection =
                    literalAfter("<<-RESPONSE", ruby.substring(ruby.indexOf("def failed_refund_response")));
            String payment = playback.fake.paymentId(1);
            playback.answer(
                    "/v72/payments/" + payment + "/refunds",
                    rejection.path("status").asInt(),
                    rejection);
            playback.judge("rejection", "adyen_test.rb", DECLINED, send(account, payment, ANY_AMOUNT));
            playback.compareFake("EUR", "CHARGEBACK");
        }
    }

    /** Their references and signatures are partly placeholders, so the fake signs them for its own account. */
    private static void playAdyenEvent(Playback playback, TestAccount account, Path file) throws IOException {
        JsonNode recorded = json(Files.readString(file).replaceAll("YOUR_(PSP|MERCHANT)_REFERENCE", "$10000000000000"));
        ObjectNode item = recorded.findParents("eventCode").getFirst().deepCopy();
        item.put("merchantAccountCode", "ShopECOM");
        String[] signed = Stream.of(("pspReference originalReference merchantAccountCode merchantReference amount/value"
                                + " amount/currency eventCode success")
                        .split(" "))
                .map(field -> item.at("/" + field).asText(""))
                .toArray(String[]::new);
        JsonNode signature =
                json(((FakeAdyen) playback.fake).signedEventJson(signed)).findValue("hmacSignature");
        item.withObjectProperty("additionalData").set("hmacSignature", signature);

        String id = item.path("pspReference").asText();
        List<String> payment = item.findValuesAsText("originalReference");
        var amount = new Money(
                item.at("/amount/value").asLong(), item.at("/amount/currency").asText());
        boolean isLost = item.at("/additionalData/disputeStatus").asText().equals("Lost");
        String says = switch (item.path("eventCode").asText() + " "
                + item.path("success").asText()) {
            case "REFUND true" -> Meanings.refund("SUCCEEDED", id, payment, amount);
            case "REFUNDED_REVERSED true" -> Meanings.refund("FAILED", id, payment, amount);
            case "NOTIFICATION_OF_CHARGEBACK true", "CHARGEBACK true", "CHARGEBACK_REVERSED true" ->
                payment + Meanings.dispute(isLost ? Dispute.Status.LOST : Dispute.Status.OPEN, amount);
            case "PREARBITRATION_WON true" -> payment + Meanings.dispute(Dispute.Status.WON, amount);
            case "SECOND_CHARGEBACK true", "PREARBITRATION_LOST true" ->
                payment + Meanings.dispute(Dispute.Status.LOST, amount);
            case "CANCELLATION true", "CAPTURE_FAILED true" -> "never collected: " + payment.getFirst();
            case "AUTHORISATION false", "OFFER_CLOSED true" -> "never collected: " + id;
            default -> IGNORED;
        };
        playback.judge("event", file, says, hearAdyen(playback, account, item));
    }

    private static String hearAdyen(Playback playback, TestAccount account, JsonNode item) {
        String body = "{\"live\":\"false\",\"notificationItems\":[{\"NotificationRequestItem\":" + item + "}]}";
        playback.noteEvent(body);
        return Meanings.of(account.readWebhook(playback.fake.signedWebhook(body).headers(), body));
    }

    private static void playAdyenReport(Playback playback, Path file) throws IOException {
        Map<String, String> statuses = Map.of(
                "Refunded", "SUCCEEDED", "Chargeback", "CHARGEBACK", "ChargebackReversed", "CHARGEBACK_REVERSED");
        List<String> says = new ArrayList<>();
        List<String> read = new ArrayList<>();
        try (var rows = new CsvFile(Files.newBufferedReader(file));
                var report = new CsvFile(Files.newBufferedReader(file))) {
            for (CsvRow row = rows.next(); row != null; row = rows.next()) {
                if (statuses.containsKey(row.text("type"))) {
                    says.add(Meanings.refund(
                            statuses.get(row.text("type")),
                            row.text("modification reference"),
                            List.of(row.text("psp reference")),
                            money(
                                    row.text("gross debit (gc)") + row.text("gross credit (gc)"),
                                    row.text("gross currency"))));
                }
            }
            LineErrors faults = new AdyenReport.Format()
                    .open(report, "")
                    .readAll(line -> read.add(Meanings.refund(
                            line.status(), line.providerRefundId(), line.providerPaymentIds(), line.amount())));
            playback.judge(
                    "report",
                    file,
                    "" + says,
                    faults.count() == 0 ? "" + read : Meanings.UNKNOWN + faults.firstErrors());
        }
    }

    @Test
    void adapter_reads_recorded_mollie_responses() throws IOException {
        try (var playback = new Playback(new MollieProvider())) {
            TestAccount account = playback.account(Map.of());
            for (Path file : files("mollie/mollie-api-node/tests/__nock-fixtures__", ".*\\.json")) {
                for (JsonNode exchange : json(Files.readString(file))) {
                    JsonNode response = exchange.path("response");
                    String id = response.path("id").asText("tr_1");
                    playback.answer(
                            "/v2/payments/" + id,
                            response.has("id") ? 200 : exchange.path("status").asInt(),
                            response);
                    if (response.path("resource").asText().equals("payment")) {
                        for (String list : List.of("refunds", "chargebacks")) {
                            playback.assume(
                                    "/v2/payments/" + id + "/" + list,
                                    "{\"_embedded\":{\"" + list + "\":[]},\"_links\":{\"next\":null}}");
                        }
                        Money amount = money(response.path("amount"), "value", "currency");
                        long captured = response.path("status").asText().equals("paid") ? amount.minor() : 0;
                        String says = Meanings.payment(new Money(captured, amount.currency()), 0);
                        playback.judge("payment", id, says, ofPayment(account, id, amount));
                    } else if (exchange.path("status").asInt() == 404) {
                        playback.judge("unknown payment", file, NO_SUCH_PAYMENT, ofPayment(account, id, ANY_AMOUNT));
                    }
                }
            }
            // Only unpaid payments are recorded.
            playback.compareFake(
                    "EUR", "received", "amountRefunded", "amountRemaining", "amountChargedBack", "chargebacks");
        }
    }

    private static String send(TestAccount account, String payment, Money amount) {
        return Meanings.of(account.gateway().send(account.newSendRequest(payment, amount)));
    }

    private static Money money(JsonNode amount, String valueField, String currencyField) {
        return money(
                amount.path(valueField).asText(), amount.path(currencyField).asText());
    }

    /** {@code major}: in major units; its sign is dropped. */
    private static Money money(String major, String currency) {
        return new Money(
                new BigDecimal(major)
                        .abs()
                        .movePointRight(Money.decimals(currency))
                        .longValueExact(),
                currency);
    }
}
