package dev.refundfence.workflow.contract;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.PaymentRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the format of payment orders. Thread-safe. */
public final class PaymentOrders {

    // The lengths are the columns' widths. Only characters that are safe in logs and terminals are allowed.
    private static final Pattern PROVIDER = Pattern.compile("[a-z0-9-]{1,32}");
    private static final Pattern ACCOUNT = Pattern.compile("[\\x21-\\x7e]{1,128}");
    private static final Pattern PROVIDER_PAYMENT_ID = Pattern.compile("[\\x21-\\x7e]{1,255}");

    private PaymentOrders() {}

    /** The result of {@link #parse}. */
    public sealed interface ParseResult {}

    /** Well formed. The store still checks that the provider is configured and the id is free. */
    public record Parsed(PaymentRequest request) implements ParseResult {}

    /** Malformed. {@code message} names the field and the fix. */
    public record Refused(PaymentRefusal code, String message) implements ParseResult {}

    /** Checks the fields in the documented order and returns the first error. Never throws. */
    public static ParseResult parse(PaymentOrder order) {
        Refused fault = bodyFault(order);
        if (fault == null) {
            fault = moneyFault(order);
        }
        return fault != null ? fault : new Parsed(request(order));
    }

    private static PaymentRequest request(PaymentOrder order) {
        return new PaymentRequest(
                new Scope(order.scope()),
                order.paymentId(),
                new PaymentRequest.At(order.provider(), order.providerAccount(), order.providerPaymentId()),
                new Money(order.capturedMinor(), order.currency()));
    }

    private static @Nullable Refused bodyFault(PaymentOrder order) {
        if (isMissing(order.scope()) || !Scope.isValid(order.scope())) {
            return body("scope must be 1 to 64 characters of a-z 0-9 -");
        }
        if (isMissing(order.paymentId()) || !OperationKey.isValid(order.paymentId())) {
            return body("payment_id must be " + OperationKey.RULE);
        }
        if (isMissing(order.provider()) || !PROVIDER.matcher(order.provider()).matches()) {
            return body("provider must be the name of a configured provider, 1 to 32 characters of a-z 0-9 -");
        }
        String account = order.providerAccount();
        if (account != null && !ACCOUNT.matcher(account).matches()) {
            return body("provider_account must be 1 to 128 visible ASCII characters, or be left out");
        }
        if (isMissing(order.providerPaymentId())
                || !PROVIDER_PAYMENT_ID.matcher(order.providerPaymentId()).matches()) {
            return body("provider_payment_id must be 1 to 255 visible ASCII characters");
        }
        return null;
    }

    private static @Nullable Refused moneyFault(PaymentOrder order) {
        if (isMissing(order.currency()) || !Money.isCurrency(order.currency())) {
            return new Refused(
                    PaymentRefusal.CURRENCY_INVALID, "currency must be an upper-case ISO 4217 code, such as EUR");
        }
        if (order.capturedMinor() <= 0 || order.capturedMinor() > Money.MAX_MINOR) {
            return new Refused(
                    PaymentRefusal.AMOUNT_INVALID,
                    "captured_minor must be 1 to " + Money.MAX_MINOR + " minor units; it is " + order.capturedMinor());
        }
        return null;
    }

    private static Refused body(String message) {
        return new Refused(PaymentRefusal.BODY_INVALID, message);
    }

    // An order is read from JSON, so any field can be null despite its declared type.
    private static boolean isMissing(@Nullable Object field) {
        return field == null;
    }
}
