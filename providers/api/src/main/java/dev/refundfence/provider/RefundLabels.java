package dev.refundfence.provider;

import dev.refundfence.core.Truncate;
import dev.refundfence.provider.SendRequest.CallerFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The caller's order number and refund reason, as far as the settings {@code order-number-from} and {@code send-reason}
 * let them reach the provider. Each is one line of text, and empty if it is not to be sent. They may hold personal
 * data. Immutable.
 */
public record RefundLabels(String orderNumber, String reason) {

    private static final String ORDER_NUMBER_FROM = "order-number-from";
    private static final String SEND_REASON = "send-reason";
    private static final String METADATA_PREFIX = "metadata.";

    /** The keys of these settings. No {@link ProviderType#settingKeys} needs to list them. */
    public static final Set<String> SETTING_KEYS = Set.of(ORDER_NUMBER_FROM, SEND_REASON);

    /** Replaces line breaks and other control characters, which PayPal refuses, with a blank. */
    public RefundLabels {
        orderNumber = oneLine(orderNumber);
        reason = oneLine(reason);
    }

    /** The order number and reason to put into the refund's request, as the settings select them. The settings must be valid. */
    public static RefundLabels of(SendRequest send, ProviderSettings settings) {
        CallerFields fields = send.callerFields();
        String source = settings.get(ORDER_NUMBER_FROM);
        String orderNumber = switch (source) {
            case "" -> "";
            case "payment-id" -> fields.paymentId();
            case "operation-key" -> send.key().operationKey().value();
            default -> fields.metadata().getOrDefault(source.substring(METADATA_PREFIX.length()), "");
        };
        return new RefundLabels(orderNumber, settings.get(SEND_REASON).equals("true") ? fields.reason() : "");
    }

    /**
     * Every pair of order number and reason that any settings could select for this refund. A resend must repeat the first request even if
     * the settings have changed since, so {@link ProviderGateway#isRequestFor} accepts a request with any of these.
     */
    public static Stream<RefundLabels> underAnySettings(SendRequest send) {
        CallerFields fields = send.callerFields();
        return Stream.concat(
                        Stream.of(
                                "",
                                fields.paymentId(),
                                send.key().operationKey().value()),
                        fields.metadata().values().stream())
                .flatMap(number -> Stream.of(new RefundLabels(number, ""), new RefundLabels(number, fields.reason())));
    }

    /** Validates {@code order-number-from} and {@code send-reason}. Errors are worded like those of {@link ProviderType#validate}. */
    public static List<String> validate(ProviderType type, ProviderSettings settings) {
        if (!type.supportsLabels()) {
            return Stream.of(ORDER_NUMBER_FROM, SEND_REASON)
                    .filter(key -> !settings.get(key).matches("(false)?"))
                    .map(key -> key + " must not be set, because a refund at " + type.name() + " has no field for it")
                    .toList();
        }
        List<String> errors = new ArrayList<>();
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
