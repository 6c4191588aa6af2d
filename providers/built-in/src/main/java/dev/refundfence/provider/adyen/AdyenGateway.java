package dev.refundfence.provider.adyen;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ExportFormat;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.RefundLabels;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.common.HttpGateway;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Adyen's adapter, for version 72 of its Checkout API. It can only send: no operation reads a refund or a payment. Thread-safe. */
final class AdyenGateway extends HttpGateway {

    /** The form of a {@code pspReference}, Adyen's id of a payment or refund. It has 16 characters, but we accept up to 255. */
    static final Pattern PSP_REFERENCE_PATTERN = Pattern.compile("[A-Za-z0-9]{1,255}");

    /** Error codes that leave the outcome open: a request with the same idempotency key is in flight, or Adyen's store of keys is down. */
    private static final Set<String> UNKNOWN_OUTCOME_CODES = Set.of("703", "704");

    /**
     * Error codes for an unknown payment and for the wrong mode (test or live). The refund goes to review instead of failing, or one wrong
     * setting would fail every refund.
     */
    private static final Set<String> FIXABLE_REJECTION_CODES = Set.of("167", "906");

    /** Error codes for missing or wrong line items (113 to 115), an invalid amount and an unsupported currency. */
    private static final Set<String> FINAL_REJECTION_CODES = Set.of("113", "114", "115", "137", "138");

    private static final int MAX_REFERENCE_LENGTH = 80;

    /** The values of {@code merchantRefundReason}. Adyen takes no free text as a reason. */
    private static final Set<String> MERCHANT_REFUND_REASONS =
            Set.of("FRAUD", "CUSTOMER REQUEST", "RETURN", "DUPLICATE", "OTHER");

    AdyenGateway(ProviderSettings settings) {
        super(settings);
    }

    @Override
    public void requirePaymentId(String providerPaymentId) {
        if (!providerPaymentId.matches("[A-Z0-9]{16}")) {
            throw new IllegalArgumentException(
                    "provider_payment_id must be the pspReference of the payment's authorisation: 16 capital letters and digits");
        }
    }

    @Override
    public ExportFormat exportFormat() {
        return new AdyenExports();
    }

    /** Throws {@link IllegalArgumentException} for a malformed payment id, or an amount that Adyen cannot express. */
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
        String key = send.providerKey().value();
        String reason = labels.reason().toUpperCase(Locale.ROOT).replace('_', ' ');
        return Json.EMPTY
                .with("merchantAccount", AdyenProvider.merchantAccount(settings))
                .with(
                        "amount",
                        Json.EMPTY
                                .with("currency", send.amount().currency())
                                .with("value", AdyenAmounts.toWire(send.amount())))
                .with("reference", labels.orderNumber().isEmpty() ? key : labels.reference(key, MAX_REFERENCE_LENGTH))
                .withUnlessEmpty("merchantRefundReason", MERCHANT_REFUND_REASONS.contains(reason) ? reason : "")
                .withAll(send.callerFields().providerFields())
                .toJson();
    }

    @Override
    public ProviderResult send(SendRequest send) {
        requirePaymentId(send.providerPaymentId());
        String body = storedRequest(send);
        HttpRequest.Builder post = settings.request("/v72/payments/" + send.providerPaymentId() + "/refunds")
                .header("X-API-Key", settings.get("api-key"))
                .header("Idempotency-Key", send.providerKey().value())
                .header("Content-Type", "application/json")
                .header("User-Agent", "refund-fence");
        return ProviderResult.fromHttp(
                http.exchange(post, "POST", body.getBytes(StandardCharsets.UTF_8)),
                response -> sendResult(send, response));
    }

    /**
     * Our idempotency key in a merchant reference such as {@code A-1001/<key>} or {@code <key>}; null if there is none, as in a refund made
     * by hand in Adyen's dashboard, which has the payment's reference there.
     */
    static @Nullable String providerKeyIn(String reference) {
        String key = reference.substring(reference.lastIndexOf('/') + 1);
        return key.matches("[a-z2-7]{" + ProviderKey.MAX_LENGTH + "}") ? key : null;
    }

    private static ProviderResult sendResult(SendRequest send, Replied response) {
        Json body = Json.parse(response.body());
        String evidence = body.extract(
                "status",
                "pspReference",
                "paymentPspReference",
                "amount.value",
                "amount.currency",
                "errorCode",
                "errorType");
        Money amount = AdyenAmounts.fromWire(body);
        if (response.status() / 100 != 2 || !invalidField(body).isEmpty()) {
            return new ProviderResult(
                            errorOutcome(response, body), new Response("http_" + response.status(), null, evidence))
                    .withReason(body.string("message"));
        }
        // "received" is only pending, because Adyen has checked neither the balance nor the capture yet.
        String status = body.string("status");
        return new ParsedRefund(
                        body.string("pspReference"),
                        providerKeyIn(body.string("reference")),
                        body.string("paymentPspReference"),
                        amount,
                        status.equals("received") ? Status.PENDING : Status.UNKNOWN,
                        status)
                .toResult(send, evidence);
    }

    private static ProviderOutcome errorOutcome(Replied response, Json body) {
        String code = body.string("errorCode");
        int status = response.status();
        if (!code.matches("[0-9_]{1,20}")) {
            return status / 100 == 2 ? Unknown.unreadable(invalidField(body)) : new Unknown("http_" + status);
        }
        var unknown = new Unknown("http_" + status + "_" + code);
        if (UNKNOWN_OUTCOME_CODES.contains(code)
                || "true".equalsIgnoreCase(response.headers().get("transient-error"))) {
            return unknown;
        }
        String type = body.string("errorType");
        if (FIXABLE_REJECTION_CODES.contains(code) && Set.of(400, 403, 422).contains(status)) {
            return new Declined("error_" + code, ReviewReason.FIX_AND_RESEND, false);
        }
        if ((status == 401 || status == 403) && type.equals("security")) {
            return new NotSent(StopReason.CREDENTIALS_REJECTED);
        }
        // Adyen gives some errors in the account's setup the status 500.
        if (type.equals("configuration")) {
            return new Declined("error_" + code, ReviewReason.FIX_AND_RESEND, false);
        }
        if (!Set.of(400, 403, 404, 422).contains(status) || type.equals("internal")) {
            return unknown;
        }
        boolean isFinal = type.equals("validation") && FINAL_REJECTION_CODES.contains(code);
        return new Declined("error_" + code, isFinal ? null : ReviewReason.DECLINE_UNCLEAR, false);
    }

    /** The name of the first field that keeps this from being an accepted refund; empty if there is none. */
    private static String invalidField(Json body) {
        if (!body.has()) {
            return "body";
        }
        if (!PSP_REFERENCE_PATTERN.matcher(body.string("pspReference")).matches()) {
            return "pspReference";
        }
        if (!PSP_REFERENCE_PATTERN.matcher(body.string("paymentPspReference")).matches()) {
            return "paymentPspReference";
        }
        return AdyenAmounts.fromWire(body) == null ? "amount" : "";
    }
}
