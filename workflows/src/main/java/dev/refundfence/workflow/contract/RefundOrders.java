package dev.refundfence.workflow.contract;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundRequest.Extras;
import dev.refundfence.refund.RefusalCode;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates refund requests as they arrive, and converts them from and to their wire form. Thread-safe. */
public final class RefundOrders {

    /** The maximum length of a reason, in characters. */
    public static final int MAX_REASON = NewRefund.MAX_REASON;

    private RefundOrders() {}

    /** The result of {@link #parse}. */
    public sealed interface ParseResult {}

    /** Well formed. Acceptance still checks it against the payment. */
    public record Parsed(RefundRequest request) implements ParseResult {}

    /** Malformed, and refused without being stored. {@code message} names the field and the fix. */
    public record Refused(RefusalCode code, String message) implements ParseResult {}

    /**
     * Checks the fields in the order of {@link RefusalCode} and returns the first error. Never throws. Acceptance checks the
     * amount later, because a key conflict or an unknown payment takes precedence.
     */
    public static ParseResult parse(RefundOrder order) {
        Refused error = checkKey(order);
        if (error == null) {
            error = checkBody(order);
        }
        if (error != null) {
            return error;
        }
        PaymentOrder payment = order.payment();
        if (payment == null) {
            return new Parsed(request(order, null));
        }
        if (!order.scope().equals(payment.scope()) || !order.paymentId().equals(payment.paymentId())) {
            return bodyInvalid("payment must have the scope and the payment_id of its refund");
        }
        PaymentOrders.ParseResult parsed = PaymentOrders.parse(payment);
        return parsed instanceof PaymentOrders.Refused wrong
                ? new Refused(wrong.code(), "payment: " + wrong.message())
                : new Parsed(request(order, ((PaymentOrders.Parsed) parsed).request()));
    }

    /** Converts a validated request back to its unsigned wire form. */
    public static RefundOrder toWireForm(RefundRequest request) {
        Extras extras = request.extras();
        return new RefundOrder(
                request.key().scope().value(),
                request.key().operationKey().value(),
                request.paymentId(),
                request.amount().minor(),
                request.amount().currency(),
                extras.reason(),
                extras.metadata(),
                extras.bulk(),
                request.payment() == null ? null : PaymentOrders.toWireForm(request.payment()),
                null,
                null);
    }

    /** The key of a request made by {@link RefundOrder#keyOnly}; null for a full request, and for a malformed key. */
    public static @Nullable RefundKey keyIfKeyOnly(RefundOrder order) {
        boolean onlyNames = order.signed(null).equals(RefundOrder.keyOnly(order.scope(), order.operationKey()));
        return onlyNames && checkKey(order) == null ? key(order) : null;
    }

    /** Describes even a malformed request: {@code 12.50 EUR of pay-1001}, or its key if it has nothing else. */
    public static String describe(RefundOrder order) {
        return keyIfKeyOnly(order) == null
                ? describeAmount(order) + " of " + order.paymentId()
                : order.scope() + "/" + order.operationKey();
    }

    /** The amount for display: {@code 12.50 EUR}, or minor units if the currency is unknown. */
    public static String describeAmount(RefundOrder order) {
        return isMissing(order.currency()) || !Money.isCurrency(order.currency())
                ? order.amountMinor() + " minor units of " + order.currency()
                : new Money(order.amountMinor(), order.currency()).toString();
    }

    private static RefundRequest request(RefundOrder order, @Nullable PaymentRequest payment) {
        return new RefundRequest(
                key(order),
                order.paymentId(),
                new Money(order.amountMinor(), order.currency()),
                new Extras(order.reason(), order.metadata() == null ? Map.of() : order.metadata(), order.bulk()),
                payment);
    }

    private static RefundKey key(RefundOrder order) {
        return new RefundKey(new Scope(order.scope()), new OperationKey(order.operationKey()));
    }

    private static @Nullable Refused checkKey(RefundOrder order) {
        if (isMissing(order.scope()) || !Scope.isValid(order.scope())) {
            return keyInvalid("scope must be 1 to 64 characters of a-z 0-9 -");
        }
        if (isMissing(order.operationKey()) || !OperationKey.isValid(order.operationKey())) {
            return keyInvalid("operation_key must be " + OperationKey.RULE);
        }
        return null;
    }

    private static @Nullable Refused checkBody(RefundOrder order) {
        if (isMissing(order.paymentId()) || !OperationKey.isValid(order.paymentId())) {
            return bodyInvalid("payment_id must be " + OperationKey.RULE);
        }
        if (isMissing(order.currency()) || !Money.isCurrency(order.currency())) {
            return bodyInvalid("currency must be an upper-case ISO 4217 code, such as EUR");
        }
        String reason = order.reason();
        if (reason != null && reason.length() > MAX_REASON) {
            return bodyInvalid("reason must have at most " + MAX_REASON + " characters; it has " + reason.length());
        }
        return containsNull(order.metadata()) ? bodyInvalid("metadata must not hold null") : null;
    }

    private static Refused keyInvalid(String message) {
        return new Refused(RefusalCode.IDEMPOTENCY_KEY_INVALID, message);
    }

    private static Refused bodyInvalid(String message) {
        return new Refused(RefusalCode.BODY_INVALID, message);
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
