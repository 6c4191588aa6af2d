package dev.refundfence.refund;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The form of a refund's provider fields, such as {@code {"reverse_transfer": true}}: a JSON object of booleans, strings, whole numbers,
 * lists and objects. Which names and types a provider takes is checked when the refund is stored. Thread-safe.
 */
public final class ProviderFields {

    private static final int MAX_DEPTH = 3;

    private ProviderFields() {}

    /**
     * A deep, unmodifiable copy with sorted names, in which each number is a {@link Long}. So equal JSON gives equal copies.
     *
     * @throws IllegalArgumentException for a null, a fraction or any other value. The message names the field, and quotes no value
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
        throw new IllegalArgumentException(path
                + " must be true, false, a text, a whole number, a list or an object; leave it out instead of null");
    }

    /**
     * A field's path for an error message, such as {@code metadata.order}. Messages reach logs and Temporal, so a name that does not look
     * like a field's, such as an e-mail address, is not quoted.
     */
    public static String pathOf(String parent, String name) {
        return parent + "." + (name.matches("[\\w.\\[\\]-]{1,60}") ? name : "(a name that is not shown)");
    }
}
