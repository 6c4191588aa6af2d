package dev.refundfence.provider.ledger;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The body of a response or webhook of our wallet ledger: an entry (one debit or refund), a list of entries, an error, or unreadable text. */
record LedgerBody(Json json, String text) {

    // The fields that we store as our record of what the ledger said. The wallet's balance is left out as personal
    // data.
    private static final List<String> EVIDENCE_FIELDS = List.of(
            "op",
            "status",
            "tx_id",
            "ref_tx",
            "account_id",
            "amount_minor",
            "currency",
            "refunded_minor",
            "replayed",
            "code",
            "title",
            "detail");

    private static final String EVENT_TIME_FIELD = "timestamp";

    static LedgerBody parse(String text) {
        return new LedgerBody(Json.parse(text), text);
    }

    /**
     * Extracts the entry from a refund webhook; any other webhook gives an empty body. The entry lacks {@code op} and the webhook's time,
     * so both are added.
     */
    static LedgerBody ofEvent(String text) {
        Json event = Json.parse(text);
        Json entry = event.object("data").with("op", "REFUND").with(EVENT_TIME_FIELD, event.string(EVENT_TIME_FIELD));
        return event.string("type").startsWith("refund.") ? new LedgerBody(entry, text) : parse("");
    }

    /** When the ledger made this webhook; null for a response, or if the time is unreadable. */
    @Nullable
    Instant eventTime() {
        try {
            Instant time = Instant.parse(string(EVENT_TIME_FIELD));
            return time.isAfter(Instant.EPOCH) ? time : null;
        } catch (DateTimeParseException none) {
            return null;
        }
    }

    /** The {@code code} of an error body; empty if there is none, or if the path was wrong, which says nothing about the entry. */
    String errorCode() {
        return string("missing").equals("endpoint") ? "" : Truncate.code(string("code"));
    }

    /** The body as an entry; null if a required field is missing or has the wrong type. */
    @Nullable
    LedgerEntry entry() {
        Long amount = json.number("amount_minor");
        Long refunded = json.number("refunded_minor");
        return invalidField().isEmpty() && amount != null && refunded != null
                ? new LedgerEntry(
                        string("op"),
                        string("status"),
                        string("tx_id"),
                        string("ref_tx"),
                        string("account_id"),
                        amount,
                        string("currency"),
                        refunded)
                : null;
    }

    /** The items of a list page; null if this is not a list. */
    @Nullable
    List<LedgerBody> items() {
        List<Json> items = json.items("items");
        return items == null
                ? null
                : items.stream().map(item -> new LedgerBody(item, "")).toList();
    }

    Optional<String> nextCursor() {
        return Optional.of(string("next_cursor")).filter(Predicate.not(String::isEmpty));
    }

    Response toResponse(int httpStatus) {
        return toResponse(httpStatus, null);
    }

    Response toResponse(int httpStatus, @Nullable PaymentHint hint) {
        return responseWithDefaultStatus("http_" + httpStatus, hint);
    }

    Response toWebhookResponse() {
        return responseWithDefaultStatus("unreadable_event", null);
    }

    private Response responseWithDefaultStatus(String defaultStatus, @Nullable PaymentHint hint) {
        String status = string("status").isEmpty() ? defaultStatus : string("status");
        return new Response(
                Truncate.code(status),
                refundedAmount(),
                evidenceText(),
                string("tx_id").isEmpty() ? null : string("tx_id"),
                null,
                hint,
                null);
    }

    private @Nullable Money refundedAmount() {
        Long minor = json.number("refunded_minor");
        return minor != null && Money.isCurrency(string("currency")) ? new Money(minor, string("currency")) : null;
    }

    private String evidenceText() {
        // A body that is no JSON object, such as a proxy's error page, is stored as it came.
        return Truncate.excerpt(json.has() ? json.retain(EVIDENCE_FIELDS).toJson() : text);
    }

    /** The name of the first field that keeps this from being an entry; empty if there is none. */
    String invalidField() {
        if (!json.has()) {
            return "body";
        }
        return Stream.concat(
                        Stream.of("op", "status", "tx_id", "account_id", "currency")
                                .filter(field -> !json.isString(field)),
                        Stream.of("amount_minor", "refunded_minor").filter(field -> json.number(field) == null))
                .findFirst()
                .orElse("");
    }

    String string(String field) {
        return json.string(field);
    }

    /**
     * A complete ledger entry.
     *
     * @param txId its id, which is the idempotency key of the request that made it
     * @param debitId the id of the debit that it refunds; empty if none
     * @param accountId the wallet
     * @param amountMinor the requested amount
     * @param refundedMinor for a refund, the amount that was credited; for a debit, the sum refunded so far
     */
    record LedgerEntry(
            String op,
            String status,
            String txId,
            String debitId,
            String accountId,
            long amountMinor,
            String currency,
            long refundedMinor) {

        Money amount() {
            return new Money(amountMinor, currency);
        }

        /** This entry as a refund. Its {@code tx_id} is both the provider's refund id and our idempotency key. */
        ParsedRefund toParsedRefund(ReportedRefund.Status state, String reason) {
            Money requested = Money.isCurrency(currency) ? amount() : null;
            return new ParsedRefund(txId, txId, accountId + "/" + debitId, requested, state, reason);
        }
    }

    /** Leaves the body out, because it may contain personal data. */
    @Override
    public String toString() {
        return "LedgerBody";
    }
}
