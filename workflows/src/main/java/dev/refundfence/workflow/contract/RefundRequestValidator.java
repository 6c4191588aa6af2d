package dev.refundfence.workflow.contract;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ProviderFields;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.refund.ValidRefundRequest.Extras;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates incoming refund requests, and converts them to and from their wire form. Thread-safe. */
public final class RefundRequestValidator {

    /** The maximum length of a reason, in characters. */
    public static final int MAX_REASON_LENGTH = NewRefund.MAX_REASON_LENGTH;

    private RefundRequestValidator() {}

    public sealed interface ParseResult {}

    /** A well-formed request. It is checked against its payment later, when the refund is stored. */
    public record Parsed(ValidRefundRequest request) implements ParseResult {}

    /** A malformed request, which is not stored. {@code message} says which field is wrong and how to fix it. */
    public record Rejected(RejectionCode code, String message) implements ParseResult {}

    /**
     * Checks the fields in the order of {@link RejectionCode} and returns the first error. Never throws. The amount is checked only when the
     * refund is stored, because a reused key or an unknown payment must be reported first.
     */
    public static ParseResult parse(RefundRequest request) {
        Rejected error = checkKey(request);
        if (error == null) {
            error = checkBody(request);
        }
        if (error != null) {
            return error;
        }
        PaymentRequest payment = request.payment();
        if (payment == null) {
            return new Parsed(toValidRequest(request, null));
        }
        PaymentRequestValidator.ParseResult parsed =
                PaymentRequestValidator.parse(request.caller(), request.paymentId(), payment);
        return parsed instanceof PaymentRequestValidator.Rejected wrong
                ? new Rejected(wrong.code(), "payment: " + wrong.message())
                : new Parsed(toValidRequest(request, ((PaymentRequestValidator.Parsed) parsed).request()));
    }

    /** Converts a validated request back to its unsigned wire form. */
    public static RefundRequest toWireForm(ValidRefundRequest request) {
        Extras extras = request.extras();
        // Null fields are omitted from the JSON.
        return new RefundRequest(
                request.key().caller().value(),
                request.key().operationKey().value(),
                request.paymentId(),
                request.all() ? null : request.amount().minor(),
                request.amount().currency(),
                extras.reason(),
                extras.metadata().isEmpty() ? null : extras.metadata(),
                extras.bulk() ? true : null,
                request.payment() == null ? null : PaymentRequestValidator.toWireForm(request.payment()),
                request.all() ? true : null,
                request.seenRefundableMinor(),
                extras.providerFields().isEmpty() ? null : extras.providerFields());
    }

    /** Returns the request's key, or null if the caller's name or the operation key is malformed. */
    public static @Nullable RefundKey keyIfValid(RefundRequest request) {
        return checkKey(request) == null ? key(request) : null;
    }

    private static ValidRefundRequest toValidRequest(RefundRequest request, @Nullable ValidPaymentRequest payment) {
        return new ValidRefundRequest(
                key(request),
                request.paymentId(),
                new Money(amountOf(request), Money.normalizeCurrency(request.currency())),
                new Extras(
                        request.reason(),
                        request.metadata() == null ? Map.of() : request.metadata(),
                        Boolean.TRUE.equals(request.bulk()),
                        providerFieldsOf(request)),
                payment,
                request.isForWholeBalance(),
                request.seenRefundableMinor());
    }

    private static long amountOf(RefundRequest request) {
        return Objects.requireNonNullElse(request.amountMinor(), 0L);
    }

    private static RefundKey key(RefundRequest request) {
        return new RefundKey(new Caller(request.caller()), new OperationKey(request.operationKey()));
    }

    private static @Nullable Rejected checkKey(RefundRequest request) {
        if (isMissing(request.caller()) || !Caller.isValid(request.caller())) {
            return keyInvalid("caller must be 1 to 64 characters of a-z 0-9 -");
        }
        if (isMissing(request.operationKey())) {
            return keyInvalid("operation_key is missing");
        }
        if (!OperationKey.isValid(request.operationKey())) {
            return keyInvalid("operation_key must be " + OperationKey.FORMAT_DESCRIPTION);
        }
        return null;
    }

    private static @Nullable Rejected checkBody(RefundRequest request) {
        if (isMissing(request.paymentId()) || !PaymentIds.isValid(request.paymentId())) {
            return bodyInvalid("payment_id must be " + PaymentIds.FORMAT_DESCRIPTION);
        }
        if (isMissing(request.currency()) || !Money.isCurrency(Money.normalizeCurrency(request.currency()))) {
            return bodyInvalid("currency must be an ISO 4217 code, such as EUR");
        }
        if (!request.isForWholeBalance() && request.amountMinor() == null) {
            return bodyInvalid(
                    "amount_minor is missing; specify the amount in minor units, such as 3000 for 30.00 EUR, or set all to true");
        }
        if (request.isForWholeBalance() && amountOf(request) != 0) {
            return bodyInvalid("all: set either all or amount_minor, not both");
        }
        Long seen = request.seenRefundableMinor();
        if (seen != null && (seen < 0 || seen > Money.MAX_MINOR)) {
            return bodyInvalid("seen_refundable_minor must be from 0 to " + Money.MAX_MINOR);
        }
        String reason = request.reason();
        if (reason != null && reason.length() > MAX_REASON_LENGTH) {
            return bodyInvalid(
                    "reason must have at most " + MAX_REASON_LENGTH + " characters, but has " + reason.length());
        }
        try {
            var unused = providerFieldsOf(request);
        } catch (IllegalArgumentException malformed) {
            return bodyInvalid(String.valueOf(malformed.getMessage()));
        }
        return containsNull(request.metadata()) ? bodyInvalid("metadata must not contain null") : null;
    }

    private static Map<String, Object> providerFieldsOf(RefundRequest request) {
        return request.providerFields() == null ? Map.of() : ProviderFields.copyOf(request.providerFields());
    }

    private static Rejected keyInvalid(String message) {
        return new Rejected(RejectionCode.IDEMPOTENCY_KEY_INVALID, message);
    }

    private static Rejected bodyInvalid(String message) {
        return new Rejected(RejectionCode.BODY_INVALID, message);
    }

    // The request is read from JSON, so any field can be null despite its declared type.
    private static boolean isMissing(@Nullable Object field) {
        return field == null;
    }

    private static boolean containsNull(@Nullable Map<String, String> metadata) {
        return metadata != null
                && metadata.entrySet().stream().anyMatch(e -> isMissing(e.getKey()) || isMissing(e.getValue()));
    }
}
