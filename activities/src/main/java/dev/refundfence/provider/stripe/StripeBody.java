package dev.refundfence.provider.stripe;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.CallResult.Reply;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The body of an answer: a refund, a list of them, an error, or something that is none of these. It is read here and not by the
 * library's classes: those fill in what is missing, and belong to one version of the API.
 */
final class StripeBody {

    // A field that stands twice, or something after the end, could be read in two ways: then nothing in it is believed.
    private static final ObjectReader JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build()
            .reader();

    // What is kept as evidence. Whom the money goes to, and an error's sentence, which may repeat anything, are not.
    private static final List<String> KEPT = List.of(
            "id",
            "object",
            "amount",
            "currency",
            "payment_intent",
            "charge",
            "created",
            "status",
            "pending_reason",
            "failure_reason",
            "metadata");
    private static final List<String> KEPT_OF_METADATA =
            List.of(StripeRequest.PROVIDER_KEY, StripeRequest.OPERATION_KEY);
    private static final List<String> KEPT_OF_ERROR =
            List.of("type", "code", "message_code", "decline_code", "param", "request_log_url");

    /** A refund's id becomes part of addresses. At most as wide as its column: one that was cut would be another refund's. */
    static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,255}");

    /** Of the year 9999. */
    private static final long LAST_SECOND = 253_402_300_799L;

    private final JsonNode json;
    private final String text;

    private StripeBody(JsonNode json, String text) {
        this.json = json;
        this.text = text;
    }

    static StripeBody of(String text) {
        try {
            JsonNode json = JSON.readTree(text);
            return new StripeBody(json.isObject() ? json : MissingNode.getInstance(), text);
        } catch (IOException unreadable) {
            // Not JSON: a page of something in between, or half an answer. What it says is kept, what it means is not
            // guessed.
            return new StripeBody(MissingNode.getInstance(), text);
        }
    }

    /** Of an event: the refund that it tells of. A charge tells of its newest one, if it names any. */
    StripeBody ofEvent() {
        JsonNode object = json.path("data").path("object");
        JsonNode refund = object.path("object").asText().equals("charge")
                ? object.path("refunds").path("data").path(0)
                : object;
        return new StripeBody(refund, refund.toString());
    }

    /** A text field, at any depth; empty if there is none. */
    String word(String... path) {
        JsonNode field = json;
        for (String name : path) {
            field = field.path(name);
        }
        return field.isTextual() ? field.textValue() : "";
    }

    /** The refund, if every field that matters is there and has the right type; else null. */
    @Nullable
    StripeEntry entry() {
        JsonNode amount = json.path("amount");
        boolean whole = word("object").equals("refund")
                && ID.matcher(word("id")).matches()
                && !word("currency").isEmpty()
                && amount.isIntegralNumber()
                && amount.canConvertToLong();
        if (!whole) {
            return null;
        }
        String ourKey = word("metadata", StripeRequest.PROVIDER_KEY);
        return new StripeEntry(
                word("id"),
                word("status"),
                amount.asLong(),
                word("currency"),
                named("payment_intent"),
                named("charge"),
                ourKey.isEmpty() ? null : ourKey,
                madeAt(),
                word("failure_reason").isEmpty() ? word("pending_reason") : word("failure_reason"));
    }

    private @Nullable Instant madeAt() {
        JsonNode created = json.path("created");
        // Any number may stand there, and not every one is a time.
        boolean isTime = created.isIntegralNumber()
                && created.canConvertToLong()
                && created.longValue() > 0
                && created.longValue() <= LAST_SECOND;
        return isTime ? Instant.ofEpochSecond(created.longValue()) : null;
    }

    // Where an account has it so, the object itself stands in the place of its id.
    String named(String field) {
        return word(field).isEmpty() ? word(field, "id") : word(field);
    }

    /** The items of a page; null if this is none. */
    @Nullable
    List<StripeBody> items() {
        return word("object").equals("list") && json.path("data") instanceof ArrayNode items
                ? StreamSupport.stream(items.spliterator(), false)
                        .map(item -> new StripeBody(item, item.toString()))
                        .toList()
                : null;
    }

    /** Whether this is surely the last page. */
    boolean isLastPage() {
        return json.path("has_more").isBoolean() && !json.path("has_more").booleanValue();
    }

    Reply heard(String withoutStatus) {
        StripeEntry refund = entry();
        String status = refund == null || refund.status().isEmpty() ? withoutStatus : refund.status();
        return refund == null
                ? new Reply(status, null, payload())
                : new Reply(Bounded.code(status), refund.amount(), payload(), refund.id(), bankReference());
    }

    private @Nullable String bankReference() {
        String reference = word("destination_details", word("destination_details", "type"), "reference");
        return reference.matches("[ -~]{1,255}") ? reference : null;
    }

    private String payload() {
        if (!(json instanceof ObjectNode object)) {
            return Bounded.excerpt(text);
        }
        ObjectNode kept = object.deepCopy();
        if (kept.path("error") instanceof ObjectNode error) {
            return Bounded.excerpt(error.retain(KEPT_OF_ERROR).toString());
        }
        kept.retain(KEPT);
        if (kept.path("metadata") instanceof ObjectNode metadata) {
            metadata.retain(KEPT_OF_METADATA);
        }
        return Bounded.excerpt(kept.toString());
    }
}
