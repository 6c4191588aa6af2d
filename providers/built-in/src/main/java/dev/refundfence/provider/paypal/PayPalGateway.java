package dev.refundfence.provider.paypal;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentReadException;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.RefundListSearch;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.common.HttpGateway;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** PayPal's adapter, for version 2 of its Payments API. A payment is a capture. Thread-safe. */
final class PayPalGateway extends HttpGateway {

    private static final int MAX_INVOICE_ID_LENGTH = 127;
    private static final int MAX_NOTE_LENGTH = 255;
    private static final int KEY_CHARS_IN_INVOICE_ID = 8;

    final PayPalApi api;

    PayPalGateway(ProviderSettings settings) {
        super(settings, PayPalApi.MAX_BODY_BYTES);
        this.api = new PayPalApi(settings, http);
    }

    // Only capital letters are accepted. Otherwise one capture could be registered in upper and in lower case, as two
    // payments, each of which could be refunded in full.
    @Override
    public boolean acceptsDisputeId(String disputeId) {
        return disputeId.startsWith("PP-");
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        if (!providerPaymentId.matches("[A-Z0-9]{10,36}")) {
            throw new IllegalArgumentException(
                    "provider_payment_id must be a PayPal capture ID, such as 2GG279541U471931P, not an order ID;"
                            + " you can find the capture ID in the order's purchase_units[].payments.captures[].id");
        }
    }

    @Override
    public ExportFormat exportFormat() {
        return new PayPalExports();
    }

    /** Throws {@link IllegalArgumentException} for a malformed payment id, or an amount that PayPal cannot express. */
    @Override
    public String render(SendRequest send) {
        return requestBody(send, RefundLabels.of(send, settings));
    }

    @Override
    public boolean isRequestFor(SendRequest send, String stored) {
        return RefundLabels.underAnySettings(send)
                .anyMatch(labels -> requestBody(send, labels).equals(stored));
    }

    private String requestBody(SendRequest send, RefundLabels labels) {
        requirePaymentId(send.providerPaymentId());
        String currency = send.amount().currency();
        BigDecimal major = BigDecimal.valueOf(send.amount().minor(), Money.decimals(currency));
        int decimals = PayPalProvider.REDUCED_DECIMALS.getOrDefault(currency, major.scale());
        if (major.stripTrailingZeros().scale() > decimals) {
            throw new IllegalArgumentException("PayPal does not support the amount " + send.amount());
        }
        // PayPal rejects a repeated invoice id, which guards against a double refund. The order number alone would also
        // block that order's second partial refund, so the start of our idempotency key is appended.
        String key = send.providerKey().value();
        String invoiceId = labels.orderNumber().isEmpty()
                ? key
                : labels.reference(key.substring(0, KEY_CHARS_IN_INVOICE_ID), MAX_INVOICE_ID_LENGTH);
        String value = major.setScale(decimals, RoundingMode.UNNECESSARY).toPlainString();
        // Without an amount PayPal refunds all that is left.
        return Json.EMPTY
                .with("amount", Json.EMPTY.with("currency_code", currency).with("value", value))
                .with("custom_id", key)
                .with("invoice_id", invoiceId)
                .withUnlessEmpty("note_to_payer", labels.reason(MAX_NOTE_LENGTH))
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        HttpRequest.Builder post = settings.request(capturePath(send.providerPaymentId()) + "/refund")
                .header("PayPal-Request-Id", send.providerKey().value())
                // Without this header, PayPal's response has no amount.
                .header("Prefer", "return=representation");
        String body = storedRequest(send);
        return PayPalResponses.sendResult(send, api.post(post, body));
    }

    @Override
    public ProviderResult lookUp(SendRequest send, LookupWay way) {
        if (way != LookupWay.PROVIDER_ID) {
            return lookUpInOrder(send);
        }
        String id = Objects.requireNonNull(send.providerRefundId(), "the provider refund ID is unknown");
        // Validate the id before it goes into a URL, because an operator may have typed it.
        return PayPalRefund.ID_PATTERN.matcher(id).matches()
                ? PayPalResponses.lookupResult(send, api.get("/v2/payments/refunds/" + id))
                : new ProviderResult(new Unknown("provider_refund_id_malformed"), null);
    }

    @Override
    public ProviderResult find(String providerRefundId) {
        return PayPalRefund.ID_PATTERN.matcher(providerRefundId).matches()
                ? PayPalResponses.findResult(providerRefundId, api.get("/v2/payments/refunds/" + providerRefundId))
                : new ProviderResult(new NotFound("not a valid PayPal refund ID"), null);
    }

    @Override
    public FoundPayment findPayment(String id) throws PaymentReadException {
        HttpResult http = api.get(capturePath(id));
        HttpResult asOrder = PayPalPayment.fetchAsOrderIfMissing(api, id, http);
        if (asOrder == null) {
            return PayPalPayment.parseFoundPayment(id, http);
        }
        String captureId = PayPalPayment.onlyCaptureOf(id, asOrder);
        return PayPalPayment.parseFoundPayment(captureId, api.get(capturePath(captureId)))
                .withRequests(3);
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query) {
        return readPayment(query, List::of);
    }

    @Override
    public PaymentResult readPayment(PaymentQuery query, Supplier<List<String>> knownRefundIds) {
        return new PayPalPayment(api, query, knownRefundIds).read(capturePath(query.providerPaymentId()));
    }

    @Override
    public List<String> unmetPrerequisites() {
        Set<String> missing = new LinkedHashSet<>(PayPalWebhooks.REQUIRED_EVENTS);
        for (String id : settings.webhookSecrets()) {
            HttpResult http = api.get("/v1/notifications/webhooks/" + URLEncoder.encode(id, StandardCharsets.UTF_8));
            if (!(http instanceof Replied response) || response.status() != 200) {
                return List.of("A webhook listed in webhook-secrets could not be fetched from PayPal."
                        + " Check that it belongs to this PayPal application.");
            }
            for (Json type : PayPalRefund.items(Json.parse(response.body()), "event_types")) {
                missing.removeIf(name -> List.of(name, "*").contains(type.string("name")));
            }
        }
        return missing.isEmpty()
                ? List.of()
                : List.of("Subscribe a webhook listed in webhook-secrets to " + String.join(", ", missing) + ".");
    }

    /**
     * Looks our refund up in the PayPal order of its capture, because only an order lists refunds. That is not always
     * possible: a subscription's capture has no order, and PayPal forgets old orders.
     */
    private ProviderResult lookUpInOrder(SendRequest send) {
        Function<HttpResult, ProviderResult> onError =
                http -> ProviderResult.fromHttp(http, PayPalResponses::notSentOrUnknownResult);
        HttpResult http = api.get(capturePath(send.providerPaymentId()));
        Json capture = Json.parse(http instanceof Replied response && response.status() == 200 ? response.body() : "");
        if (!capture.string("id").equals(send.providerPaymentId())) {
            return onError.apply(http);
        }
        String path = PayPalPayment.orderPath(capture);
        if (path == null) {
            return lookupImpossible(capture, "PayPal lists refunds only by order, and this capture has no order");
        }
        HttpResult listed = api.get(path);
        return PayPalResponses.isMissingOrForbidden(listed)
                ? lookupImpossible(
                        capture, "PayPal lists refunds only by order, and did not return this capture's order")
                : RefundListSearch.search(send, 1, first -> listed, body -> parsePage(send, Json.parse(body)), onError);
    }

    private static ProviderResult lookupImpossible(Json capture, String why) {
        return new ProviderResult(
                new NotSent(StopReason.NO_LOOKUP, why, null),
                new Response("no_order", null, capture.extract("id", "status")));
    }

    private static RefundListSearch.Page parsePage(SendRequest send, Json body) {
        List<PayPalRefund> refunds = PayPalRefund.parseFromOrder(body, send.providerPaymentId(), send.providerKey());
        var response = new Response("listed", null, body.extract("id", "status"));
        return refunds == null
                ? RefundListSearch.Page.unreadable(response, "purchase_units.payments")
                : new RefundListSearch.Page(
                        response,
                        refunds.stream()
                                .map(refund ->
                                        refund.parsed().toListedRefund(send, refund.evidence(), refund.createdAt()))
                                .toList(),
                        true,
                        Optional.empty());
    }

    private String capturePath(String id) {
        requirePaymentId(id);
        return "/v2/payments/captures/" + id;
    }
}
