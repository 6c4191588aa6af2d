package dev.refundfence.provider;

import dev.refundfence.core.Truncate;
import dev.refundfence.provider.SendRequest.CallerFields;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The order number, refund reason and metadata to send to the provider. The settings {@code order-number-from}, {@code send-reason} and
 * {@code send-metadata} control which are sent; the others are empty. The order number and the reason are single lines of text, and the
 * metadata is sorted by key. All three may contain personal data. Immutable.
 */
public record RefundLabels(String orderNumber, String reason, Map<String, String> metadata) {

    private static final String ORDER_NUMBER_FROM = "order-number-from";
    private static final String SEND_REASON = "send-reason";
    static final String SEND_METADATA = "send-metadata";
    private static final String METADATA_PREFIX = "metadata.";

    /** The keys of these three settings. Adapters do not need to list them in {@link ProviderType#settingKeys}. */
    public static final Set<String> SETTING_KEYS = Set.of(ORDER_NUMBER_FROM, SEND_REASON, SEND_METADATA);

    /** Replaces line breaks and other control characters with spaces, because PayPal rejects them. */
    public RefundLabels {
        orderNumber = oneLine(orderNumber);
        reason = oneLine(reason);
        metadata = Collections.unmodifiableMap(new TreeMap<>(metadata));
    }

    /** The labels to put into the refund's request, as the settings select them. The settings must be valid. */
    public static RefundLabels of(SendRequest send, ProviderSettings settings) {
        CallerFields fields = send.callerFields();
        String source = settings.get(ORDER_NUMBER_FROM);
        String orderNumber = switch (source) {
            case "" -> "";
            case "payment-id" -> fields.paymentId();
            case "operation-key" -> send.key().operationKey().value();
            default -> fields.metadata().getOrDefault(source.substring(METADATA_PREFIX.length()), "");
        };
        boolean sendsMetadata =
                fields.sendsMetadata() && settings.contract().fields().sendsMetadata();
        return new RefundLabels(
                orderNumber,
                settings.get(SEND_REASON).equals("true") ? fields.reason() : "",
                sendsMetadata ? fields.metadata() : Map.of());
    }

    /**
     * All labels that any settings could select for this refund. A resend must repeat the first request even if
     * the settings have changed since, so {@link ProviderGateway#isRequestFor} accepts a request with any of these.
     */
    public static Stream<RefundLabels> underAnySettings(SendRequest send) {
        CallerFields fields = send.callerFields();
        List<Map<String, String>> metadata =
                fields.sendsMetadata() ? List.of(Map.of(), fields.metadata()) : List.of(Map.of());
        return Stream.concat(
                        Stream.of(
                                "",
                                fields.paymentId(),
                                send.key().operationKey().value()),
                        fields.metadata().values().stream())
                .flatMap(number -> Stream.of("", fields.reason())
                        .flatMap(reason -> metadata.stream().map(sent -> new RefundLabels(number, reason, sent))));
    }

    /** Validates the three settings. Errors are worded like those of {@link ProviderType#validate}. */
    public static List<String> validate(ProviderType type, ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (!settings.get(SEND_METADATA).matches("(true|false)?")) {
            errors.add(SEND_METADATA + " must be true or false");
        } else if (settings.get(SEND_METADATA).equals("true")
                && type.contract().fields().metadataLimits() == null) {
            errors.add(SEND_METADATA + " must not be set, because callers' metadata cannot be sent to " + type.name());
        }
        if (!type.supportsLabels()) {
            Stream.of(ORDER_NUMBER_FROM, SEND_REASON)
                    .filter(key -> !settings.get(key).matches("(false)?"))
                    .map(key ->
                            key + " must not be set, because " + type.name() + " refunds have no field for this value")
                    .forEach(errors::add);
            return errors;
        }
        if (!settings.get(ORDER_NUMBER_FROM).matches("(payment-id|operation-key|metadata\\..+)?")) {
            errors.add(
                    ORDER_NUMBER_FROM + " must be payment-id, operation-key, or a label such as metadata.order_number");
        }
        if (!settings.get(SEND_REASON).matches("(true|false)?")) {
            errors.add(SEND_REASON + " must be true or false");
        }
        return errors;
    }

    /** The order number, cut to that many characters. */
    public String orderNumber(int maxLength) {
        return Truncate.text(orderNumber, maxLength);
    }

    /** The reason, cut to that many characters. */
    public String reason(int maxLength) {
        return Truncate.text(reason, maxLength);
    }

    /**
     * A reference that is unique to the refund, such as {@code A-1001/3f2a9c1b}. The order number is cut so that the whole has at most
     * {@code maxLength} characters, and each character outside {@code A-Z a-z 0-9 . _ # -} becomes an underscore.
     */
    public String reference(String uniquePart, int maxLength) {
        return Truncate.text(orderNumber.replaceAll("[^A-Za-z0-9._#-]", "_"), maxLength - uniquePart.length() - 1) + "/"
                + uniquePart;
    }

    private static String oneLine(String text) {
        return text.replaceAll("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}]+", " ").strip();
    }
}
