package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import org.jspecify.annotations.Nullable;

/** Validates a refund request against its payment's registration and its provider's contract. Balance and disputes are checked later. */
final class RequestValidation {

    private RequestValidation() {}

    /** The first validation error, in the order that the API documents; null if the request is valid. */
    static @Nullable Rejected firstError(
            ValidRefundRequest request, PaymentsRecord payment, @Nullable ProviderContract contract) {

        if (PaymentTables.toPayment(payment).isMovedAway()) {
            return new Rejected(RejectionCode.PAYMENT_CONFLICT, Payment.MOVED_AWAY_MESSAGE);
        }
        if (!payment.getCurrency().equals(request.amount().currency())) {
            return new Rejected(
                    RejectionCode.CURRENCY_MISMATCH,
                    "currency: the payment was made in " + payment.getCurrency() + ", not in "
                            + request.amount().currency());
        }
        if (contract == null) {
            return new Rejected(
                    RejectionCode.PROVIDER_UNKNOWN,
                    "payment_id: the payment was made with " + payment.getProvider()
                            + ", which is not configured here (refunds.providers." + payment.getProvider()
                            + "). Retry with the same key once that provider is configured");
        }
        String amount = amountError(request.amount(), payment.getCapturedMinor(), contract);
        if (amount != null) {
            return new Rejected(RejectionCode.AMOUNT_INVALID, amount);
        }
        String fields = contract.fields()
                .firstError(request.extras().metadata(), request.extras().providerFields());
        return fields == null ? null : new Rejected(RejectionCode.BODY_INVALID, fields);
    }

    /** The message that tells the caller what is wrong with the amount; null if it is valid. */
    private static @Nullable String amountError(Money amount, long capturedMinor, ProviderContract contract) {
        if (amount.minor() <= 0) {
            return "amount_minor must be greater than zero, not " + amount.minor();
        }
        if (amount.minor() > Money.MAX_MINOR) {
            return "amount_minor must be at most " + Money.MAX_MINOR;
        }
        String inexpressible = contract.capabilities().amountError(amount);
        if (inexpressible != null) {
            return "amount_minor: " + inexpressible;
        }
        if (amount.minor() != capturedMinor && !contract.capabilities().partialRefunds()) {
            return "amount_minor: the payment's provider is not known to support partial refunds. The full amount is "
                    + capturedMinor;
        }
        return null;
    }
}
