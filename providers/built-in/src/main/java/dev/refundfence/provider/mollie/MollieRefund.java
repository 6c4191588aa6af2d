package dev.refundfence.provider.mollie;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A refund in a response or an event of Mollie's.
 *
 * @param createdAt null if unknown
 * @param evidence the fields to store, without the description and the metadata, which may hold personal data
 */
record MollieRefund(ParsedRefund parsed, @Nullable Instant createdAt, String evidence) {

    /** The field of a refund's metadata that holds our idempotency key, by which we recognise our own refunds. */
    static final String PROVIDER_KEY_FIELD = "provider_key";

    /** The most entries that Mollie puts on a page, which is what we ask for. */
    static final int PAGE_SIZE = 250;

    /** The form of a refund id, which must be safe in a URL and fit its column. */
    static final Pattern ID_PATTERN = Pattern.compile("re_[A-Za-z0-9_]{1,250}");

    static final Pattern PAYMENT_ID = Pattern.compile("tr_[A-Za-z0-9_]{1,250}");

    /** Mollie never reports that a chargeback is lost for good, so we assume it after this long. */
    private static final Duration MAX_CONTEST_TIME = Duration.ofDays(120);

    /** Parses Mollie's refund object; null unless it has a valid refund id, a valid payment id and an exact amount. */
    static @Nullable MollieRefund parse(Json json) {
        Money amount = amount(json, "amount");
        if (!invalidField(json).isEmpty()) {
            return null;
        }
        // Mollie's own samples show metadata both as a JSON object and as a string of JSON. So read both; one of them
        // is empty.
        String key = json.string("metadata", PROVIDER_KEY_FIELD)
                + Json.parse(json.string("metadata")).string(PROVIDER_KEY_FIELD);
        String statusText = json.string("status");
        Status status = switch (statusText) {
            case "refunded" -> Status.SUCCEEDED;
            case "queued", "pending", "processing" -> Status.PENDING;
            case "failed", "canceled" -> Status.FAILED;
            default -> Status.UNKNOWN;
        };
        return new MollieRefund(
                new ParsedRefund(
                        json.string("id"),
                        key.isEmpty() ? null : Truncate.code(key),
                        json.string("paymentId"),
                        amount,
                        status,
                        statusText,
                        statusText.equals("queued") ? ReviewReason.INSUFFICIENT_BALANCE : null,
                        json.string("externalReference", "id")),
                json.time("createdAt"),
                json.extract("id", "paymentId", "amount.value", "amount.currency", "status", "createdAt", "mode"));
    }

    /** The name of the first field that keeps this from being a refund; empty if there is none. */
    static String invalidField(Json json) {
        if (!json.has()) {
            return "body";
        }
        if (!ID_PATTERN.matcher(json.string("id")).matches()) {
            return "id";
        }
        if (!PAYMENT_ID.matcher(json.string("paymentId")).matches()) {
            return "paymentId";
        }
        return amount(json, "amount") == null ? "amount" : "";
    }

    /** The name of the field to blame if {@link #parsePage} finds no refunds. */
    static String invalidFieldOfPage(Json page) {
        return "_embedded.refunds"
                + Stream.ofNullable(page.items("_embedded", "refunds"))
                        .flatMap(List::stream)
                        .map(MollieRefund::invalidField)
                        .filter(field -> !field.isEmpty())
                        .findFirst()
                        .map(field -> "." + field)
                        .orElse("");
    }

    /** The refunds on a page of a list; null if any of it is unreadable. */
    static @Nullable List<MollieRefund> parsePage(Json page) {
        List<Json> items = page.items("_embedded", "refunds");
        if (items == null) {
            return null;
        }
        List<MollieRefund> refunds =
                items.stream().map(MollieRefund::parse).filter(Objects::nonNull).toList();
        return refunds.size() == items.size() ? refunds : null;
    }

    /** Whether this is a list's last page: its link {@code next} is null, or is missing and the page is not full. */
    static boolean isLastPage(Json page) {
        Long count = page.number("count");
        return page.isNull("_links", "next") || (!page.has("_links", "next") && count != null && count < PAGE_SIZE);
    }

    /**
     * The id with which the next page begins. The link itself is not followed, so that no response can make us send our
     * API key to another host.
     */
    static Optional<String> nextPageStartId(Json page) {
        Matcher from =
                Pattern.compile("[?&]from=(" + ID_PATTERN + ")(&|$)").matcher(page.string("_links", "next", "href"));
        return from.find() ? Optional.of(from.group(1)) : Optional.empty();
    }

    /** The money in that field; null if it is missing or invalid, as with an unknown currency or a fraction of a minor unit. */
    static @Nullable Money amount(Json json, String field) {
        return json.object(field).money("value", "currency");
    }

    /** Parses a chargeback; null if it is unreadable. */
    static @Nullable Dispute parseChargeback(Json json, @Nullable Instant reportedAt) {
        Money amount = amount(json, "amount");
        return json.string("id").matches("chb_[A-Za-z0-9_]{1,250}")
                        && PAYMENT_ID.matcher(json.string("paymentId")).matches()
                ? new Dispute(
                        json.string("id"),
                        List.of(json.string("paymentId")),
                        chargebackStatus(json),
                        amount == null || amount.minor() == 0 ? null : amount,
                        reportedAt)
                : null;
    }

    /** Only a direct debit's chargeback has a {@code reason}, and the merchant can contest any other. */
    private static Dispute.Status chargebackStatus(Json chargeback) {
        if (chargeback.time("reversedAt") != null) {
            return Dispute.Status.WON;
        }
        Instant createdAt = chargeback.time("createdAt");
        boolean isTooOld = createdAt != null && createdAt.plus(MAX_CONTEST_TIME).isBefore(Instant.now());
        return chargeback.has("reason") || isTooOld ? Dispute.Status.LOST : Dispute.Status.OPEN;
    }

    ProviderEvent toEvent() {
        return parsed.toEvent(Objects.requireNonNull(parsed.id()), evidence, createdAt);
    }
}
