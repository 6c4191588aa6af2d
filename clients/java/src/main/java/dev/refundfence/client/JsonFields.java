package dev.refundfence.client;

import com.fasterxml.jackson.jr.ob.JSON;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Typed access to the fields of a JSON object, and validation of IDs and amounts. A missing or malformed value throws
 * {@link IllegalArgumentException}.
 */
record JsonFields(Map<String, Object> values) {

    static JsonFields parse(String json) {
        try {
            Map<String, Object> values = JSON.std.mapFrom(json);
            return new JsonFields(values == null ? Map.of() : values);
        } catch (IOException e) {
            // The cause is left out, because its message quotes the JSON, which may hold personal data.
            throw new IllegalArgumentException(
                    "expected a JSON object (" + e.getClass().getSimpleName() + ")");
        }
    }

    @Nullable
    String optionalText(String name) {
        return values.get(name) instanceof String text ? text : null;
    }

    String text(String name) {
        if (values.get(name) instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException(name + " is missing or not a string");
    }

    long integer(String name) {
        Object value = values.get(name);
        if (value instanceof Integer || value instanceof Long) {
            return ((Number) value).longValue();
        }
        throw new IllegalArgumentException(name + " is missing or not an integer");
    }

    /** The field as minor units of this currency; null if it is missing. */
    @Nullable
    Money optionalMoney(String name, String currency) {
        return values.get(name) == null ? null : new Money(integer(name), currency);
    }

    boolean isTrue(String name) {
        return Boolean.TRUE.equals(values.get(name));
    }

    Map<String, String> textMap(String name) {
        Map<String, String> labels = new HashMap<>();
        if (values.get(name) instanceof Map<?, ?> given) {
            given.forEach((label, value) -> labels.put(String.valueOf(label), String.valueOf(value)));
        }
        return labels;
    }

    /** A nested object; an empty one if the field is missing. */
    JsonFields object(String name) {
        return of(values.get(name));
    }

    List<JsonFields> objects(String name) {
        return values.get(name) instanceof List<?> given
                ? given.stream().map(JsonFields::of).toList()
                : List.of();
    }

    private static JsonFields of(@Nullable Object json) {
        Map<String, Object> values = new HashMap<>();
        if (json instanceof Map<?, ?> given) {
            given.forEach((name, value) -> values.put(String.valueOf(name), value));
        }
        return new JsonFields(values);
    }

    static void requireValidId(String field, String value) {
        if (!OperationKey.isValid(value)) {
            throw new IllegalArgumentException(field + " must be " + OperationKey.FORMAT_DESCRIPTION);
        }
    }

    static void requireValidPaymentId(String paymentId) {
        if (!PaymentIds.isValid(paymentId)) {
            throw new IllegalArgumentException("paymentId must be " + PaymentIds.FORMAT_DESCRIPTION);
        }
    }

    static void requireAmountInRange(String field, Money amount) {
        if (amount.minor() < 1 || amount.minor() > Money.MAX_MINOR) {
            throw new IllegalArgumentException(
                    field + " must be 1 to " + Money.MAX_MINOR + " minor units, but is " + amount.minor());
        }
    }
}
