package dev.refundfence.provider;

import dev.refundfence.refund.ProviderFields;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The additional fields that a caller may send with a refund for this provider. Refund Fence rejects any other field before it stores the
 * refund. Immutable.
 *
 * @param types the provider fields, by the provider's own names. The adapter finds their values in
 *     {@link SendRequest.CallerFields#providerFields}
 * @param metadataLimits null if the provider's refunds have no metadata. The adapter finds it in {@link RefundLabels#metadata}
 * @param sendsMetadata whether the account has {@code send-metadata} enabled. Adapters pass false
 * @param hasReversal tests whether a request from {@link ProviderGateway#render} takes money back from the payment's seller. If the
 *     provider declines such a request, operators can resend the refund {@link SendRequest.CallerFields#withoutReversal}
 */
public record RefundFields(
        Map<String, FieldType> types,
        @Nullable MetadataLimits metadataLimits,
        boolean sendsMetadata,
        Predicate<String> hasReversal) {

    /** For a provider that accepts no additional fields. */
    public static final RefundFields NONE = new RefundFields(Map.of(), null, false, request -> false);

    public RefundFields {
        types = Map.copyOf(types);
    }

    /** These provider fields, without metadata or reversals. */
    public static RefundFields of(Map<String, FieldType> types) {
        return new RefundFields(types, null, false, NONE.hasReversal);
    }

    RefundFields sendingMetadata() {
        return new RefundFields(types, metadataLimits, true, hasReversal);
    }

    /**
     * Validates a refund's fields. Returns the first error with its fix, or null if the fields are valid. The message contains no field
     * values. Metadata is checked only if it is sent to the provider.
     *
     * @param providerFields as {@link ProviderFields#copyOf} returns them
     */
    public @Nullable String firstError(Map<String, String> metadata, Map<String, Object> providerFields) {
        String error = firstErrorOfObject("provider_fields", types, providerFields);
        return error == null && sendsMetadata && metadataLimits != null ? metadataLimits.firstError(metadata) : error;
    }

    /** The type of a provider field. Every field is optional. */
    public sealed interface FieldType {}

    /** A {@link Boolean}. */
    public record Flag() implements FieldType {}

    /** A {@link Long}. */
    public record WholeNumber() implements FieldType {}

    /** A {@link String} of 1 to {@code maxLength} characters. */
    public record Text(int maxLength) implements FieldType {}

    /** A {@link List} of 1 to {@code maxItems} objects, each a {@link Map} with fields of these types. */
    public record ListOf(Map<String, FieldType> types, int maxItems) implements FieldType {
        public ListOf {
            types = Map.copyOf(types);
        }
    }

    private static @Nullable String firstErrorOfObject(String parent, Map<String, FieldType> types, Map<?, ?> fields) {
        for (Map.Entry<?, ?> field : fields.entrySet()) {
            String name = String.valueOf(field.getKey());
            String path = ProviderFields.pathOf(parent, name);
            FieldType type = types.get(name);
            if (type == null) {
                return path + " is not supported by the payment's provider; "
                        + (types.isEmpty()
                                ? "this provider accepts no provider fields, so omit them"
                                : "the supported fields are " + String.join(", ", new TreeSet<>(types.keySet())));
            }
            String error = firstErrorOfValue(path, type, field.getValue());
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private static @Nullable String firstErrorOfValue(String path, FieldType type, Object value) {
        return switch (type) {
            case Flag flag -> value instanceof Boolean ? null : path + " must be true or false, without quotes";
            case WholeNumber number -> value instanceof Long ? null : path + " must be a whole number, without quotes";
            case Text(int maxLength) ->
                value instanceof String text && !text.isEmpty() && text.length() <= maxLength
                        ? null
                        : path + " must be a string of 1 to " + maxLength + " characters";
            case ListOf list -> firstErrorOfList(path, list, value);
        };
    }

    private static @Nullable String firstErrorOfList(String path, ListOf type, Object value) {
        if (!(value instanceof List<?> items) || items.isEmpty() || items.size() > type.maxItems()) {
            return path + " must be a list of 1 to " + type.maxItems() + " objects";
        }
        for (int index = 0; index < items.size(); index++) {
            String itemPath = path + "[" + index + "]";
            String error = items.get(index) instanceof Map<?, ?> item
                    ? firstErrorOfObject(itemPath, type.types(), item)
                    : itemPath + " must be an object";
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    /**
     * The limits on the metadata that a caller can send with a refund. Lengths are in characters.
     *
     * @param maxKeys the provider's limit, less the keys that the adapter adds
     * @param reservedKeys the keys that the adapter uses to identify our refunds. Callers cannot use them, in any spelling
     */
    public record MetadataLimits(int maxKeys, int maxKeyLength, int maxValueLength, Set<String> reservedKeys) {

        // No brackets: in a form, the key "x][provider_key" would name a nested field.
        private static final Pattern KEY_PATTERN = Pattern.compile("[\\p{L}\\p{N}_.: -]+");

        public MetadataLimits {
            reservedKeys = Set.copyOf(reservedKeys);
        }

        private @Nullable String firstError(Map<String, String> metadata) {
            if (metadata.size() > maxKeys) {
                return "metadata is sent to the provider, so it can have at most " + maxKeys + " keys; it has "
                        + metadata.size();
            }
            for (Map.Entry<String, String> label : new TreeMap<>(metadata).entrySet()) {
                String key = label.getKey();
                String path = ProviderFields.pathOf("metadata", key);
                if (key.isBlank()
                        || key.length() > maxKeyLength
                        || !KEY_PATTERN.matcher(key).matches()) {
                    return path + " is sent to the provider, so its key must be 1 to " + maxKeyLength
                            + " letters, digits, spaces or _ . : -";
                }
                if (reservedKeys.stream().anyMatch(ours -> plainSpelling(ours).equals(plainSpelling(key)))) {
                    return path + " is reserved by Refund Fence; use a different key";
                }
                if (label.getValue().length() > maxValueLength) {
                    return path + " is sent to the provider, so it can have at most " + maxValueLength + " characters";
                }
            }
            return null;
        }

        // A report's columns are read without regard to case, so "Provider Key" could pass for "provider_key".
        private static String plainSpelling(String key) {
            return Normalizer.normalize(key, Normalizer.Form.NFKC)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}]", "");
        }
    }
}
