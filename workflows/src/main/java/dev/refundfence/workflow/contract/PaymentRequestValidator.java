package dev.refundfence.workflow.contract;

import dev.refundfence.core.Caller;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the format of payment registrations. Thread-safe. */
public final class PaymentRequestValidator {

    // The maximum lengths match the database columns. Only characters that are safe in logs and terminals are allowed.
    private static final Pattern PROVIDER_NAME_PATTERN = Pattern.compile("[a-z0-9-]{1,32}");
    private static final Pattern ACCOUNT_PATTERN = Pattern.compile("[\\x21-\\x7e]{1,128}");
    private static final Pattern SELLER_PATTERN = Pattern.compile("[A-Za-z0-9_-]{1,128}");
    private static final Pattern PROVIDER_ID_PATTERN = Pattern.compile("[\\x21-\\x7e]{1,255}");

    /**
     * The maximum number of earlier refunds in one registration. There is a limit because the payment stays locked while they are stored.
     */
    public static final int MAX_EARLIER_REFUNDS = 500;

    // A refund date before this one is a mistake, such as a zero timestamp or a wrong unit.
    private static final Instant EARLIEST_REFUND_DATE = Instant.parse("2000-01-01T00:00:00Z");

    private PaymentRequestValidator() {}

    public sealed interface ParseResult {}

    /**
     * A well-formed registration. Whether the provider is configured and the payment ID is unused is checked later, when the payment is
     * stored.
     */
    public record Parsed(ValidPaymentRequest request) implements ParseResult {}

    /** A malformed registration. {@code message} says which field is wrong and how to fix it. */
    public record Rejected(RejectionCode code, String message) implements ParseResult {}

    /**
     * Validates the IDs, the captured amount and the earlier refunds, in that order. Returns the first error or the valid request. Never
     * throws.
     */
    public static ParseResult parse(String caller, String paymentId, PaymentRequest request) {
        Rejected error = checkIds(caller, paymentId, request);
        if (error == null) {
            error = checkCaptured(request);
        }
        if (error == null && request.earlierRefunds() != null) {
            error = checkEarlierRefunds(request.earlierRefunds());
        }
        return error != null ? error : new Parsed(toValidRequest(caller, paymentId, request));
    }

    /** Converts a validated registration back to its wire form. */
    public static PaymentRequest toWireForm(ValidPaymentRequest request) {
        Money captured = request.captured();
        return new PaymentRequest(
                request.providerRef().provider(),
                request.providerRef().account(),
                request.providerRef().providerPaymentId(),
                request.providerRef().seller(),
                captured == null ? null : captured.minor(),
                captured == null ? null : captured.currency(),
                request.earlierRefunds().isEmpty() ? null : request.earlierRefunds());
    }

    private static ValidPaymentRequest toValidRequest(String caller, String paymentId, PaymentRequest request) {
        return new ValidPaymentRequest(
                new Caller(caller),
                paymentId,
                new ValidPaymentRequest.ProviderRef(
                        request.provider(), request.providerAccount(), request.providerPaymentId(), request.seller()),
                request.capturedMinor() == null || request.currency() == null
                        ? null
                        : new Money(request.capturedMinor(), Money.normalizeCurrency(request.currency())),
                Objects.requireNonNullElse(request.earlierRefunds(), List.of()));
    }

    private static @Nullable Rejected checkIds(String caller, String paymentId, PaymentRequest request) {
        if (isMissing(caller) || !Caller.isValid(caller)) {
            return bodyInvalid("caller must be 1 to 64 characters of a-z 0-9 -");
        }
        if (isMissing(paymentId) || !PaymentIds.isValid(paymentId)) {
            return bodyInvalid("payment_id must be " + PaymentIds.FORMAT_DESCRIPTION);
        }
        if (isMissing(request.provider())
                || !PROVIDER_NAME_PATTERN.matcher(request.provider()).matches()) {
            return bodyInvalid("provider must be the name of a configured provider, 1 to 32 characters of a-z 0-9 -");
        }
        String account = request.providerAccount();
        if (account != null && !ACCOUNT_PATTERN.matcher(account).matches()) {
            return bodyInvalid("provider_account must be 1 to 128 visible ASCII characters, or be omitted");
        }
        if (isMissing(request.providerPaymentId())
                || !PROVIDER_ID_PATTERN.matcher(request.providerPaymentId()).matches()) {
            return bodyInvalid(
                    "provider_payment_id must be 1 to 255 visible ASCII characters, without spaces or line breaks");
        }
        if (request.seller() != null
                && !SELLER_PATTERN.matcher(request.seller()).matches()) {
            return bodyInvalid(
                    "seller must be the seller's account ID at the provider, 1 to 128 characters of A-Z a-z 0-9 _ -, or be omitted");
        }
        return null;
    }

    private static @Nullable Rejected checkCaptured(PaymentRequest request) {
        if (request.capturedMinor() == null || request.currency() == null) {
            return request.capturedMinor() == null && request.currency() == null
                    ? null
                    : bodyInvalid(
                            "captured_minor and currency must be set together; omit both to read them from the provider");
        }
        if (!Money.isCurrency(Money.normalizeCurrency(request.currency()))) {
            return new Rejected(RejectionCode.CURRENCY_INVALID, "currency must be an ISO 4217 code, such as EUR");
        }
        if (request.capturedMinor() <= 0 || request.capturedMinor() > Money.MAX_MINOR) {
            return new Rejected(
                    RejectionCode.AMOUNT_INVALID,
                    "captured_minor must be 1 to " + Money.MAX_MINOR + " minor units, but is "
                            + request.capturedMinor());
        }
        return null;
    }

    private static @Nullable Rejected checkEarlierRefunds(List<EarlierRefund> refunds) {
        if (refunds.size() > MAX_EARLIER_REFUNDS) {
            return bodyInvalid(
                    "earlier_refunds must have at most " + MAX_EARLIER_REFUNDS + " entries, but has " + refunds.size());
        }
        Set<String> keys = new HashSet<>();
        Set<String> ids = new HashSet<>();
        for (int i = 0; i < refunds.size(); i++) {
            String error =
                    isMissing(refunds.get(i)) ? " must be an object" : checkEarlierRefund(refunds.get(i), keys, ids);
            if (error != null) {
                return bodyInvalid("earlier_refunds[" + i + "]" + error);
            }
        }
        return null;
    }

    private static @Nullable String checkEarlierRefund(EarlierRefund refund, Set<String> keys, Set<String> ids) {
        String key = refund.operationKey();
        String id = refund.knownRefundId();
        if (refund.amountMinor() <= 0 || refund.amountMinor() > Money.MAX_MINOR) {
            return ".amount_minor must be 1 to " + Money.MAX_MINOR + " minor units, but is " + refund.amountMinor();
        }
        if (refund.refundedAt() != null && refund.refundedAt().isBefore(EARLIEST_REFUND_DATE)) {
            return ".refunded_at must be after the year 1999, or be omitted";
        }
        if (key != null && !OperationKey.isValid(key)) {
            return ".operation_key must be " + OperationKey.FORMAT_DESCRIPTION + ", or be omitted";
        }
        // No provider uses a colon in refund IDs. The colon is reserved for the IDs that we generate for refunds that
        // have no provider ID.
        if (id != null && (!PROVIDER_ID_PATTERN.matcher(id).matches() || id.contains(":"))) {
            return ".provider_refund_id must be 1 to 255 visible ASCII characters without a colon, or be omitted";
        }
        if (id != null && refund.wasPaidAnotherWay()) {
            return ".provider_refund_id must be omitted when paid_another_way is true, even if a refund at the provider failed first";
        }
        if (key != null && !keys.add(key)) {
            return ".operation_key duplicates an earlier entry; list each refund only once";
        }
        return id != null && !ids.add(id)
                ? ".provider_refund_id duplicates an earlier entry; list each refund only once"
                : null;
    }

    private static Rejected bodyInvalid(String message) {
        return new Rejected(RejectionCode.BODY_INVALID, message);
    }

    // The request is read from JSON, so any field can be null despite its declared type.
    private static boolean isMissing(@Nullable Object field) {
        return field == null;
    }
}
