package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A request's JSON that is not a valid {@link RefundRequest}. The workers read it to learn whose request they have rejected. */
public final class RawRequest {

    private static final JsonFactory JSON = new JsonFactory();

    private final Map<String, Object> fields;

    private RawRequest(Map<String, Object> fields) {
        this.fields = fields;
    }

    /** Never throws. The result has no fields unless the text is a JSON object. */
    public static RawRequest parse(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            return new RawRequest(parser.nextToken() == JsonToken.START_OBJECT ? readObject(parser) : Map.of());
        } catch (IOException notJson) {
            return new RawRequest(Map.of());
        }
    }

    /** Null unless the field is a string. */
    public @Nullable String text(String field) {
        return fields.get(field) instanceof String text ? text : null;
    }

    /** Null unless the field is a whole number. */
    public @Nullable Long wholeNumber(String field) {
        return fields.get(field) instanceof RawValue value
                        && value.rawValue() instanceof String digits
                        && digits.matches("\\d{1,18}")
                ? Long.valueOf(digits)
                : null;
    }

    /** The fields that a signature covers. */
    Map<String, Object> signedFields() {
        Map<String, Object> signed = new TreeMap<>(fields);
        signed.remove("signature");
        return signed;
    }

    private static Map<String, Object> readObject(JsonParser parser) throws IOException {
        Map<String, Object> object = new TreeMap<>();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                object.put(name, readValue(parser));
            }
        }
        return object;
    }

    private static Object readValue(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> readObject(parser);
            case START_ARRAY -> {
                List<Object> items = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    items.add(readValue(parser));
                }
                yield items;
            }
            case VALUE_STRING -> parser.getText();
            // A number keeps its spelling, because that is what the caller has signed.
            default -> new RawValue(parser.getText());
        };
    }
}
