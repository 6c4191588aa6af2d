package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An immutable JSON object: either a provider's untrusted response from {@link #parse}, or a request built from {@link #EMPTY}.
 *
 * <p>Accessors never throw. A field that is missing or has an unexpected type is returned as empty or null. JSON with a duplicate field or
 * trailing content is treated as having no fields, because different parsers could read it differently.
 */
public final class Json {

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static final Pattern DECIMAL_AMOUNT = Pattern.compile("\\d{1,14}(\\.\\d{1,4})?");
    private static final int MAX_EVIDENCE_VALUE_LENGTH = 255;
    private static final int FIRST_IMPLAUSIBLE_YEAR = 9999;

    /**
     * The object {@code {}}, to which {@code with} adds fields. They keep their order, so the same calls give the same text:
     * {@code Json.EMPTY.with("id", "r-1").with("cents", 1500).toJson()} is {@code {"id":"r-1","cents":1500}}.
     */
    public static final Json EMPTY = new Json(MAPPER.createObjectNode());

    private final JsonNode node;

    private Json(JsonNode node) {
        this.node = node.isObject() ? node : MissingNode.getInstance();
    }

    public static Json parse(String text) {
        try {
            return new Json(MAPPER.readTree(text));
        } catch (JacksonException unreadable) {
            return new Json(MissingNode.getInstance());
        }
    }

    /** The text as a JSON string: escaped, and in quotes. */
    public static String quoted(String text) {
        return MAPPER.getNodeFactory().stringNode(text).toString();
    }

    /** Returns the object at the path, or an empty object if there is none. */
    public Json object(String... path) {
        return new Json(nodeAt(path));
    }

    /** Whether the path has a non-null value. With an empty path, whether this is a JSON object. */
    public boolean has(String... path) {
        return !nodeAt(path).isMissingNode() && !nodeAt(path).isNull();
    }

    /** The names of this object's fields. */
    public List<String> fieldNames() {
        return node.propertyStream().map(Map.Entry::getKey).toList();
    }

    /** Whether the path is there, and its value is null. */
    public boolean isNull(String... path) {
        return nodeAt(path).isNull();
    }

    /** Whether the value at that path is a string, even an empty one. */
    public boolean isString(String... path) {
        return nodeAt(path).isString();
    }

    /** The string at that path; empty if there is none. */
    public String string(String... path) {
        return nodeAt(path).isString() ? nodeAt(path).stringValue() : "";
    }

    /** The string, number or boolean at that path as text; empty for anything else. */
    public String scalar(String... path) {
        return has(path) && nodeAt(path).isValueNode() ? nodeAt(path).asString() : "";
    }

    /** The whole number at that path; null if there is none, or it is too large. */
    public @Nullable Long number(String... path) {
        return nodeAt(path).isIntegralNumber() && nodeAt(path).canConvertToLong()
                ? nodeAt(path).longValue()
                : null;
    }

    /** The time at that path, written as in RFC 3339; null if there is none. */
    public @Nullable Instant time(String... path) {
        try {
            OffsetDateTime time = OffsetDateTime.parse(string(path));
            return time.toEpochSecond() > 0 && time.getYear() < FIRST_IMPLAUSIBLE_YEAR ? time.toInstant() : null;
        } catch (DateTimeParseException none) {
            return null;
        }
    }

    /** The elements of the array at that path; null if there is no array. */
    public @Nullable List<Json> items(String... path) {
        return nodeAt(path).isArray()
                ? nodeAt(path).valueStream().map(Json::new).toList()
                : null;
    }

    /**
     * Parses an amount in major units, such as {@code {"value": "10.00", "currency": "EUR"}}. Returns null if the amount is negative, has
     * too many decimals, or has an unknown currency.
     */
    public @Nullable Money money(String valueField, String currencyField) {
        return parseMoney(string(valueField), string(currencyField));
    }

    /** Like {@link #money}, for a value such as {@code "10.00"} and its currency code. */
    public static @Nullable Money parseMoney(String value, String currency) {
        if (!Money.isCurrency(currency) || !DECIMAL_AMOUNT.matcher(value).matches()) {
            return null;
        }
        BigDecimal minor = new BigDecimal(value).movePointRight(Money.decimals(currency));
        return minor.stripTrailingZeros().scale() > 0 || minor.longValue() > Money.MAX_MINOR
                ? null
                : new Money(minor.longValue(), currency);
    }

    /**
     * A flat JSON object of only these fields, to be stored as our record of what the provider said. A field is a path with dots, such as
     * {@code amount.value}, and is left out unless its value is a scalar.
     */
    public String extract(String... fields) {
        ObjectNode kept = MAPPER.createObjectNode();
        for (String field : fields) {
            String value = scalar(field.split("\\.", -1));
            if (!value.isEmpty()) {
                kept.put(field, Truncate.text(value, MAX_EVIDENCE_VALUE_LENGTH));
            }
        }
        return kept.toString();
    }

    /** This object with all its fields, as JSON. It may contain personal data. */
    public String toJson() {
        return node.toString();
    }

    /** A copy in which the object at that path, if there is one, has only the named fields. */
    public Json retain(List<String> names, String... path) {
        Json copy = new Json(node.deepCopy());
        if (copy.nodeAt(path) instanceof ObjectNode object) {
            object.retain(names);
        }
        return copy;
    }

    /** A copy in which each object called {@code parent}, at any depth, has only the named fields. */
    public Json retainEverywhere(List<String> names, String parent) {
        Json copy = new Json(node.deepCopy());
        for (JsonNode found : copy.node.findValues(parent)) {
            if (found instanceof ObjectNode object) {
                object.retain(names);
            }
        }
        return copy;
    }

    /** Returns a copy with these fields added. Has no effect unless this is a JSON object. */
    public Json withAll(Map<String, Object> fields) {
        ObjectNode added = MAPPER.valueToTree(fields);
        return node instanceof ObjectNode object ? new Json(object.deepCopy().setAll(added)) : this;
    }

    /** Returns a copy with a string field added. Has no effect unless this is a JSON object. */
    public Json with(String name, String text) {
        return node instanceof ObjectNode object ? new Json(object.deepCopy().put(name, text)) : this;
    }

    /** Returns a copy with a number field added. Has no effect unless this is a JSON object. */
    public Json with(String name, long number) {
        return node instanceof ObjectNode object ? new Json(object.deepCopy().put(name, number)) : this;
    }

    /** Returns a copy with {@code child} added as a field. Has no effect unless this is a JSON object. */
    public Json with(String name, Json child) {
        return node instanceof ObjectNode object ? new Json(object.deepCopy().set(name, child.node)) : this;
    }

    /** A copy with this string field; unchanged if {@code text} is empty. */
    public Json withUnlessEmpty(String name, String text) {
        return text.isEmpty() ? this : with(name, text);
    }

    private JsonNode nodeAt(String... path) {
        JsonNode found = node;
        for (String field : path) {
            found = found.path(field);
        }
        return found;
    }
}
