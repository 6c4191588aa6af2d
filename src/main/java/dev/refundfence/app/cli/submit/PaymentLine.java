package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.files.CsvRow;
import dev.refundfence.workflow.contract.PaymentOrder;
import dev.refundfence.workflow.contract.PaymentOrders;
import org.jspecify.annotations.Nullable;

/** A line that registers a payment; the components are its fields in snake case. */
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

    private record Body(
            String provider,
            @Nullable String providerAccount,
            String providerPaymentId,
            long capturedMinor,
            String currency) {}

    @Override
    public String key() {
        return paymentId;
    }

    @Override
    public String keyField() {
        return "payment_id";
    }

    @Override
    public String meaning() {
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
                "PUT",
                "/v1/payments/" + Call.part(paymentId),
                null,
                Json.write(new Body(provider, providerAccount, providerPaymentId, capturedMinor, currency)));
    }
}
