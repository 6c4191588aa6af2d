package dev.refundfence.store.intake;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import org.jspecify.annotations.Nullable;

/** Validates a refund request against data that never changes. The balance and disputes are checked later. */
sealed interface RequestValidation {

    /** Nothing is wrong with the request. */
    record Valid(RefundRequest request, PaymentsRecord payment, ProviderContract contract)
            implements RequestValidation {}

    /** The request is invalid. This refusal is not stored. */
    record Invalid(AcceptAnswer.Refused answer) implements RequestValidation {}

    /** Longest reason, in characters; as long as its column. */
    int REASON_LENGTH = 500;

    /** Checks in the documented order and reports the first fault. */
    static RequestValidation of(
            RefundRequest request, @Nullable PaymentsRecord payment, @Nullable ProviderContract contract) {
        String malformed = malformed(request.extras());
        if (malformed != null) {
            return invalid(RefusalCode.BODY_INVALID, malformed);
        }
        if (payment == null) {
            return invalid(
                    RefusalCode.PAYMENT_UNKNOWN,
                    "payment_id: scope " + request.key().scope() + " has no payment " + request.paymentId()
                            + "; register it first");
        }
        if (!payment.getCurrency().equals(request.amount().currency())) {
            return invalid(
                    RefusalCode.CURRENCY_MISMATCH,
                    "currency: the payment was taken in " + payment.getCurrency() + ", not in "
                            + request.amount().currency());
        }
        if (contract == null) {
            return invalid(
                    RefusalCode.PROVIDER_UNKNOWN,
                    "payment_id: the payment was taken with " + payment.getProvider()
                            + ", which is not configured here (refunds.providers." + payment.getProvider()
                            + "); ask again with the same key when it is");
        }
        String amount = amountFault(request.amount(), payment.getCapturedMinor(), contract);
        return amount == null ? new Valid(request, payment, contract) : invalid(RefusalCode.AMOUNT_INVALID, amount);
    }

    private static Invalid invalid(RefusalCode code, String message) {
        return new Invalid(new AcceptAnswer.Refused(code, message));
    }

    private static @Nullable String malformed(RefundRequest.Extras extras) {
        String reason = extras.reason();
        if (reason != null && reason.length() > REASON_LENGTH) {
            return "reason must have at most " + REASON_LENGTH + " characters, not " + reason.length();
        }
        return null;
    }

    /** A message that says what is wrong with the amount; null if it is valid. {@code captured} is in minor units. */
    private static @Nullable String amountFault(Money amount, long captured, ProviderContract contract) {
        if (amount.minor() <= 0) {
            return "amount_minor must be more than zero, not " + amount.minor();
        }
        if (amount.minor() > Money.MAX_MINOR) {
            return "amount_minor must be at most " + Money.MAX_MINOR;
        }
        String inexpressible = contract.terms().fault(amount);
        if (inexpressible != null) {
            return "amount_minor: " + inexpressible;
        }
        if (amount.minor() != captured && !contract.terms().partial()) {
            return "amount_minor: the payment's provider is not known to refund a part of a payment; the whole is "
                    + captured;
        }
        return null;
    }
}
