package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.PaymentOrders;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The refund or payment that one line of a file requests. */
sealed interface Order {

    /** Validation needs a scope, and any will do. The real scope comes from the signature. */
    String ANY_SCOPE = "file";

    /** The idempotency key: the operation key or the payment id. */
    String key();

    /** The response field that holds the key. */
    String keyField();

    /** The content that must be equal in two lines with the same key. */
    String content();

    /**
     * Returns the validation error, with the field and the fix; null if valid. The application applies the same rules.
     */
    @Nullable
    String fault();

    /** The HTTP request, identical on every retry. */
    Call call();

    /** A refund line, which is always requested as bulk. The components are its fields, in snake case. */
    record RefundLine(
            String operationKey,
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Map<String, String> metadata)
            implements Order {

        static RefundLine of(CsvRow row) {
            return new RefundLine(
                    row.text("operation_key"),
                    row.text("payment_id"),
                    row.whole("amount_minor"),
                    row.text("currency"),
                    row.optional("reason"),
                    null);
        }

        @Override
        public String key() {
            return operationKey;
        }

        @Override
        public String keyField() {
            return "operation_key";
        }

        @Override
        public String content() {
            return paymentId + ' ' + amountMinor + ' ' + currency;
        }

        @Override
        public @Nullable String fault() {
            RefundOrder order =
                    new RefundOrder(ANY_SCOPE, operationKey, paymentId, amountMinor, currency, reason, metadata);
            return switch (RefundOrders.parse(order)) {
                // The intake checks this too, but only after it has accepted the earlier lines.
                case RefundOrders.Parsed parsed ->
                    amountMinor > 0 && amountMinor <= Money.MAX_MINOR
                            ? null
                            : "amount_minor must be 1 to " + Money.MAX_MINOR + " minor units; it is " + amountMinor;
                case RefundOrders.Refused refused -> refused.message();
            };
        }

        @Override
        public Call call() {
            return new Call(
                    "POST",
                    "/v1/refunds",
                    operationKey,
                    Json.write(Json.without(keyField(), this).put("bulk", true)));
        }
    }

    /** A payment line. The components are its fields, in snake case. */
    record PaymentLine(
            String paymentId,
            String provider,
            @Nullable String providerAccount,
            String providerPaymentId,
            long capturedMinor,
            String currency)
            implements Order {

        static PaymentLine of(CsvRow row) {
            return new PaymentLine(
                    row.text("payment_id"),
                    row.text("provider"),
                    row.optional("provider_account"),
                    row.text("provider_payment_id"),
                    row.whole("captured_minor"),
                    row.text("currency"));
        }

        @Override
        public String key() {
            return paymentId;
        }

        @Override
        public String keyField() {
            return "payment_id";
        }

        @Override
        public String content() {
            return provider + ' ' + providerAccount + ' ' + providerPaymentId + ' ' + capturedMinor + ' ' + currency;
        }

        @Override
        public @Nullable String fault() {
            PaymentOrder order = new PaymentOrder(
                    ANY_SCOPE, paymentId, provider, providerAccount, providerPaymentId, capturedMinor, currency);
            return switch (PaymentOrders.parse(order)) {
                case PaymentOrders.Parsed parsed -> null;
                case PaymentOrders.Refused refused -> refused.message();
            };
        }

        @Override
        public Call call() {
            return new Call(
                    "PUT", "/v1/payments/" + Call.part(paymentId), null, Json.write(Json.without(keyField(), this)));
        }
    }
}
