package dev.refundfence.provider.paypal;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ShownRefund;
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
 * A refund in a reply of PayPal's.
 *
 * @param madeAt null if unknown
 * @param evidence its fields without the note and the shop's own references, which may be personal
 */
record PayPalRefund(ShownRefund shown, @Nullable Instant madeAt, String evidence) {

    /** Ids are used in addresses, and must fit their columns. */
    static final Pattern ID = Pattern.compile("[A-Za-z0-9-]{1,255}");

    private static final Pattern CAPTURE_LINK = Pattern.compile(".*/payments/captures?/(" + ID + ")");

    /** Null unless it has an id, an exact amount and a capture. {@code capture}: the one to assume if it names none; else empty. */
    static @Nullable PayPalRefund of(Json json, String capture) {
        Money amount = amount(json, "amount");
        String payment = captureOf(json).isEmpty() ? capture : captureOf(json);
        if (amount == null
                || payment.isEmpty()
                || !ID.matcher(json.string("id")).matches()) {
            return null;
        }
        // A refund that was made without these fields shows the payment's, so only a value of our form is a key.
        String key = Stream.of(json.string("custom_id"), json.string("invoice_id"))
                .filter(ProviderKey::isUuid)
                .findFirst()
                .orElse(null);
        String word = json.string("status");
        Status status = switch (word) {
            case "COMPLETED" -> Status.SUCCEEDED;
            case "PENDING" -> Status.PENDING;
            case "FAILED", "CANCELLED" -> Status.FAILED;
            default -> Status.UNKNOWN;
        };
        String reason = status == Status.UNKNOWN || !json.has("status_details", "reason")
                ? word
                : json.string("status_details", "reason");
        return new PayPalRefund(
                new ShownRefund(json.string("id"), key, payment, amount, status, reason.toLowerCase(Locale.ROOT)),
                json.time("create_time"),
                json.keeping(
                        "id",
                        "status",
                        "status_details.reason",
                        "amount.value",
                        "amount.currency_code",
                        "create_time"));
    }

    /** The order's refunds that are of that capture, or have that key; null if it lacks the capture, or a refund is unreadable. */
    static @Nullable List<PayPalRefund> inOrder(Json order, String capture, @Nullable ProviderKey key) {
        for (Json unit : items(order, "purchase_units")) {
            List<Json> captures = items(unit, "payments", "captures");
            if (captures.stream().anyMatch(each -> each.string("id").equals(capture))) {
                List<PayPalRefund> refunds = new ArrayList<>();
                for (Json item : items(unit, "payments", "refunds")) {
                    PayPalRefund refund = of(item, captures.size() == 1 ? capture : "");
                    if (refund == null) {
                        return null;
                    }
                    if (refund.shown().providerPaymentId().equals(capture)
                            || (key != null && key.value().equals(refund.shown().providerKey()))) {
                        refunds.add(refund);
                    }
                }
                return unit.has("payments", "refunds") && unit.items("payments", "refunds") == null ? null : refunds;
            }
        }
        return null;
    }

    /** The capture that a refund or a reversal belongs to, which only its link {@code up} names; else empty. No link is followed. */
    static String captureOf(Json json) {
        return items(json, "links").stream()
                .filter(link -> link.string("rel").equals("up"))
                .map(link -> CAPTURE_LINK.matcher(link.string("href")))
                .filter(Matcher::matches)
                .map(link -> link.group(1))
                .findFirst()
                .orElse("");
    }

    /** Null if the field is no exact amount. */
    static @Nullable Money amount(Json json, String... field) {
        return json.object(field).decimal("value", "currency_code");
    }

    /** PayPal leaves out an empty array. */
    static List<Json> items(Json json, String... path) {
        return Objects.requireNonNullElse(json.items(path), List.of());
    }

    ProviderEvent report() {
        return shown.event(Objects.requireNonNull(shown.id()), evidence, madeAt);
    }
}
