package dev.refundfence.refund;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Validates and copies a refund's provider-specific fields, such as {@code {"reverse_transfer": true}}. The fields form a JSON object of
 * booleans, strings, integers, lists and objects. Whether the provider supports a field is checked later, when the refund is stored.
 * Thread-safe.
 */
public final class ProviderFields {

    private static final int MAX_DEPTH = 3;

    private ProviderFields() {}

    /**
     * Returns a deep, unmodifiable copy with sorted keys, in which every number is a {@link Long}. Equal JSON therefore gives equal copies.
     *
     * @throws IllegalArgumentException if a value is null, fractional or of an unsupported type. The message includes the field's name but
     *     not its value
     */
    public static Map<String, Object> copyOf(Map<?, ?> fields) {
        return copyObject("provider_fields", fields, 1);
    }

    private static Map<String, Object> copyObject(String path, Map<?, ?> fields, int depth) {
        Map<String, Object> copy = new TreeMap<>();
        fields.forEach((key, value) -> {
            String name = String.valueOf(key);
            copy.put(name, copyValue(pathOf(path, name), value, depth));
        });
        return Collections.unmodifiableMap(copy);
    }

    private static Object copyValue(String path, @Nullable Object value, int depth) {
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException(path + " is nested too deeply; see the provider's page for its fields");
        }
        if (value instanceof Boolean || value instanceof String || value instanceof Long) {
            return value;
        }
        if (value instanceof Integer number) {
            return number.longValue();
        }
        if (value instanceof Map<?, ?> object) {
            return copyObject(path, object, depth + 1);
        }
        if (value instanceof List<?> items) {
            return IntStream.range(0, items.size())
                    .mapToObj(index -> copyValue(path + "[" + index + "]", items.get(index), depth + 1))
                    .toList();
        }
        throw new IllegalArgumentException(
                path
                        + " must be a boolean, a string, an integer, a list or an object; omit the field instead of sending null");
    }

    /**
     * Returns a field's path for an error message, such as {@code metadata.order}. Error messages reach logs and Temporal, so a key that
     * could be personal data, such as an email address, is redacted.
     */
    public static String pathOf(String parent, String name) {
        return parent + "." + (name.matches("[\\w.\\[\\]-]{1,60}") ? name : "(redacted)");
    }
}
