package dev.refundfence.provider.ledger;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.core.Bounded;
import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ShownRefund;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The body of a ledger reply or webhook: an entry, a list, a problem, or something unreadable. */
final class LedgerBody {

    // A duplicate field or trailing content is ambiguous, so the whole body counts as unreadable.
    private static final ObjectReader JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build()
            .reader();

    // The fields stored as evidence. The wallet's balance is left out as personal data.
    private static final List<String> KEPT = List.of(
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

    private static final String EVENT_TIME = "timestamp";

    private final JsonNode json;
    private final String text;

    private LedgerBody(JsonNode json, String text) {
        this.json = json;
        this.text = text;
    }

    static LedgerBody of(String text) {
        try {
            JsonNode json = JSON.readTree(text);
            return new LedgerBody(json.isObject() ? json : MissingNode.getInstance(), text);
        } catch (IOException unreadable) {
            // Not JSON, such as a proxy's error page or a truncated reply. The text is kept as evidence but not
            // interpreted.
            return new LedgerBody(MissingNode.getInstance(), text);
        }
    }

    /** The entry in a webhook. Refund webhooks omit {@code op}, so it is added here, and so is the event's time. */
    static LedgerBody ofEvent(String text) {
        LedgerBody event = of(text);
        if (event.string("type").startsWith("refund.") && event.json.path("data") instanceof ObjectNode entry) {
            return new LedgerBody(entry.deepCopy().put("op", "REFUND").put(EVENT_TIME, event.string(EVENT_TIME)), text);
        }
        return new LedgerBody(MissingNode.getInstance(), text);
    }

    /** When the ledger made this webhook; null for a reply, or if the time is unreadable. */
    @Nullable
    Instant eventTime() {
        try {
            Instant time = Instant.parse(string(EVENT_TIME));
            return time.isAfter(Instant.EPOCH) ? time : null;
        } catch (DateTimeParseException none) {
            return null;
        }
    }

    /** The code of a problem; empty if there is none. */
    String code() {
        return Bounded.code(string("code"));
    }

    /** The entry, if every field of one is there and has the right type; else null. */
    @Nullable
    LedgerEntry entry() {
        boolean complete = hasText("op", "status", "tx_id", "account_id", "currency")
                && isInteger("amount_minor")
                && isInteger("refunded_minor");
        return complete
                ? new LedgerEntry(
                        string("op"),
                        string("status"),
                        string("tx_id"),
                        string("ref_tx"),
                        string("account_id"),
                        json.path("amount_minor").asLong(),
                        string("currency"),
                        json.path("refunded_minor").asLong())
                : null;
    }

    /** The items of a list page; null if this is not a list. */
    @Nullable
    List<LedgerBody> items() {
        return json.path("items") instanceof ArrayNode items
                ? StreamSupport.stream(items.spliterator(), false)
                        .map(item -> new LedgerBody(item, item.toString()))
                        .toList()
                : null;
    }

    /** Where the next page begins; empty if this was the last one. */
    Optional<String> nextCursor() {
        return Optional.of(string("next_cursor")).filter(Predicate.not(String::isEmpty));
    }

    Reply reply(int httpStatus) {
        return reply(httpStatus, null);
    }

    Reply reply(int httpStatus, @Nullable PaymentHint hint) {
        return replyWith("http_" + httpStatus, hint);
    }

    Reply webhookReply() {
        return replyWith("unreadable_event", null);
    }

    private Reply replyWith(String defaultStatus, @Nullable PaymentHint hint) {
        String status = string("status").isEmpty() ? defaultStatus : string("status");
        return new Reply(
                Bounded.code(status),
                refunded(),
                payload(),
                string("tx_id").isEmpty() ? null : string("tx_id"),
                null,
                hint);
    }

    private @Nullable Money refunded() {
        boolean isAmount = isInteger("refunded_minor") && Money.isCurrency(string("currency"));
        return isAmount ? new Money(json.path("refunded_minor").asLong(), string("currency")) : null;
    }

    private String payload() {
        if (!(json instanceof ObjectNode object)) {
            return Bounded.excerpt(text);
        }
        return Bounded.excerpt(object.deepCopy().retain(KEPT).toString());
    }

    private boolean hasText(String... fields) {
        return List.of(fields).stream().allMatch(field -> json.path(field).isTextual());
    }

    private boolean isInteger(String field) {
        JsonNode number = json.path(field);
        return number.isIntegralNumber() && number.canConvertToLong();
    }

    String string(String field) {
        return json.path(field).isTextual() ? json.path(field).textValue() : "";
    }

    /**
     * A complete ledger entry.
     *
     * @param txId its key
     * @param refTx the debit that it refers to; empty if none
     * @param accountId the wallet
     * @param amountMinor the requested amount
     * @param currency the currency of both amounts
     * @param refundedMinor the amount that moved
     */
    record LedgerEntry(
            String op,
            String status,
            String txId,
            String refTx,
            String accountId,
            long amountMinor,
            String currency,
            long refundedMinor) {

        /** The requested amount. */
        Money amount() {
            return new Money(amountMinor, currency);
        }

        /** Our key is the entry's id. */
        ShownRefund shown(ReportedRefund.Status state, String reason) {
            Money requested = Money.isCurrency(currency) ? amount() : null;
            return new ShownRefund(txId, txId, accountId + "/" + refTx, requested, state, reason);
        }
    }
}
