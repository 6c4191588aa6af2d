package dev.refundfence.provider.paypal;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A refund in a response or a webhook of PayPal's. Webhooks may have the shape of version 1 of the API, whose fields have
 * other names.
 *
 * @param captureRefundedTotal all that was refunded of the capture, at least up to and including this refund; null if PayPal does not
 *     say, or if this refund has failed
 * @param createdAt null if unknown
 * @param evidence the fields to store, without the note and the merchant's references, which may hold personal data
 */
record PayPalRefund(
        ParsedRefund parsed,
        @Nullable Money captureRefundedTotal,
        @Nullable Instant createdAt,
        String evidence) {

    /** The form of PayPal's ids, which must be safe in a URL and fit their columns. */
    static final Pattern ID_PATTERN = Pattern.compile("[A-Za-z0-9-]{1,255}");

    private static final Pattern CAPTURE_LINK = Pattern.compile(".*/payments/(?:captures?|sale)/(" + ID_PATTERN + ")");

    /**
     * Parses a refund; null unless it has an id, an exact amount and a capture. {@code capture} is assumed if the
     * refund names none, and may be empty.
     */
    static @Nullable PayPalRefund parse(Json json, String capture) {
        boolean isVersion1 = json.has("amount", "total");
        Money amount = refundedAmount(json);
        String payment = captureIdOf(json).isEmpty() ? capture : captureIdOf(json);
        if (amount == null || !invalidField(json, capture).isEmpty()) {
            return null;
        }
        // Our refunds carry our idempotency key in these fields. A refund made without them shows the payment's values
        // there, so only a version 8 UUID, the form of our keys, is accepted.
        String key = Stream.of("custom_id", "invoice_id", "custom", "invoice_number")
                .map(json::string)
                .filter(ProviderKey::isVersion8Uuid)
                .findFirst()
                .orElse(null);
        String statusText = isVersion1 ? json.string("state").toUpperCase(Locale.ROOT) : json.string("status");
        Status status = switch (statusText) {
            case "COMPLETED" -> Status.SUCCEEDED;
            case "PENDING" -> Status.PENDING;
            case "FAILED", "CANCELLED" -> Status.FAILED;
            default -> Status.UNKNOWN;
        };
        // ECHECK says why a refund is pending, and is not the cause of its later failure.
        String detail = json.string("status_details", "reason");
        boolean explainsStatus = status == Status.PENDING || (statusText.equals("FAILED") && !detail.equals("ECHECK"));
        String reason = explainsStatus && !detail.isEmpty() ? detail : statusText;
        Money total = isVersion1
                ? json.object("total_refunded_amount").money("value", "currency")
                : amount(json, "seller_payable_breakdown", "total_refunded_amount");
        return new PayPalRefund(
                new ParsedRefund(
                        json.string("id"),
                        key,
                        payment,
                        amount,
                        status,
                        reason.toLowerCase(Locale.ROOT),
                        null,
                        json.string("acquirer_reference_number")),
                total != null && total.currency().equals(amount.currency()) && status != Status.FAILED ? total : null,
                json.time("create_time"),
                json.extract(
                        "id",
                        "status",
                        "state",
                        "status_details.reason",
                        "amount.value",
                        "amount.currency_code",
                        "amount.total",
                        "amount.currency",
                        "seller_payable_breakdown.total_refunded_amount.value",
                        "create_time"));
    }

    /** The name of the first field that keeps {@link #parse} from reading a refund; empty if there is none. */
    static String invalidField(Json json, String capture) {
        if (!json.has()) {
            return "body";
        }
        if (!ID_PATTERN.matcher(json.string("id")).matches()) {
            return "id";
        }
        if (refundedAmount(json) == null) {
            return "amount";
        }
        return capture.isEmpty() && captureIdOf(json).isEmpty() ? "links" : "";
    }

    private static @Nullable Money refundedAmount(Json json) {
        return json.has("amount", "total") ? unsignedAmount(json.object("amount")) : amount(json, "amount");
    }

    /** Version 1 writes a refund's amount with or without a minus sign. */
    private static @Nullable Money unsignedAmount(Json amount) {
        return Json.parseMoney(amount.string("total").replaceFirst("^-", ""), amount.string("currency"));
    }

    /**
     * The PayPal order's refunds that belong to that capture or have that idempotency key; null if the order lacks the capture, or a refund
     * is unreadable.
     */
    static @Nullable List<PayPalRefund> parseFromOrder(Json order, String capture, @Nullable ProviderKey key) {
        for (Json unit : items(order, "purchase_units")) {
            List<Json> captures = items(unit, "payments", "captures");
            if (captures.stream().anyMatch(each -> each.string("id").equals(capture))) {
                List<PayPalRefund> refunds = new ArrayList<>();
                for (Json item : items(unit, "payments", "refunds")) {
                    PayPalRefund refund = parse(item, captures.size() == 1 ? capture : "");
                    if (refund == null) {
                        return null;
                    }
                    if (refund.parsed().providerPaymentId().equals(capture)
                            || (key != null
                                    && key.value().equals(refund.parsed().providerKey()))) {
                        refunds.add(refund);
                    }
                }
                return unit.has("payments", "refunds") && unit.items("payments", "refunds") == null ? null : refunds;
            }
        }
        return null;
    }

    /** The id of a refund's or reversal's capture; empty if it names none. In API version 2 it is cut from a link, without a request. */
    static String captureIdOf(Json json) {
        Stream<String> linked = items(json, "links").stream()
                .filter(link -> List.of("up", "capture", "sale").contains(link.string("rel")))
                .map(link -> CAPTURE_LINK.matcher(link.string("href")))
                .filter(Matcher::matches)
                .map(link -> link.group(1));
        return Stream.concat(linked, Stream.of(json.string("sale_id"), json.string("capture_id")))
                .filter(ID_PATTERN.asMatchPredicate())
                .findFirst()
                .orElse("");
    }

    /** The money in that field; null if it is missing or invalid, as with an unknown currency or a fraction of a minor unit. */
    static @Nullable Money amount(Json json, String... field) {
        return json.object(field).money("value", "currency_code");
    }

    /** The elements of an array; empty if it is missing, because PayPal omits empty arrays. */
    static List<Json> items(Json json, String... path) {
        return Objects.requireNonNullElse(json.items(path), List.of());
    }

    String id() {
        return Objects.requireNonNull(parsed.id());
    }

    /** This refund as an item of its payment's list. The refunded total is left out: it would make the application fetch the list again. */
    ProviderEvent toListEvent() {
        return parsed.toEvent(id(), evidence, createdAt);
    }

    /** This refund as a webhook's event. Its creation time is left out, because the body of PayPal's webhooks can be forged. */
    ProviderEvent toWebhookEvent(String eventId) {
        return withHintOfOtherRefunds(parsed.toEvent(eventId, evidence));
    }

    ProviderEvent toLookupEvent() {
        return withHintOfOtherRefunds(toListEvent());
    }

    /** Interprets this refund as PayPal's response to our sending or looking up the refund {@code send}. */
    ProviderResult toResult(SendRequest send) {
        ProviderResult result = parsed.toResult(send, evidence);
        return result.outcome().namedRefundId() == null
                ? result
                : new ProviderResult(
                        result.outcome(), withHintOfOtherRefunds(Objects.requireNonNull(result.response())));
    }

    private ProviderEvent withHintOfOtherRefunds(ProviderEvent event) {
        return new ProviderEvent(
                event.id(),
                event.refundRef(),
                event.outcomeFor(),
                withHintOfOtherRefunds(event.response()),
                event.refund());
    }

    /** Adds the capture's refunded total to the response if it exceeds this refund's amount, which shows that there are other refunds. */
    private Response withHintOfOtherRefunds(Response response) {
        return captureRefundedTotal == null
                        || captureRefundedTotal.minor()
                                <= Objects.requireNonNull(parsed.amount()).minor()
                ? response
                : response.with(new PaymentHint(List.of(parsed.providerPaymentId()), captureRefundedTotal));
    }
}
