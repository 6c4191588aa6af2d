package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.call.Call;
import dev.refundfence.app.files.CsvRow;
import dev.refundfence.refund.Money;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A line that asks for a refund; the components are its fields in snake case. */
record RefundLine(
        String operationKey,
        String paymentId,
        long amountMinor,
        String currency,
        @Nullable String reason,
        @Nullable Integer priority,
        @Nullable Map<String, String> metadata)
        implements Order {

    static RefundLine of(CsvRow row) {
        return new RefundLine(
                row.text("operation_key"),
                row.text("payment_id"),
                row.whole("amount_minor"),
                row.text("currency"),
                row.optional("reason"),
                null,
                null);
    }

    private record Body(
            String paymentId,
            long amountMinor,
            String currency,
            @Nullable String reason,
            @Nullable Integer priority,
            @Nullable Map<String, String> metadata) {}

    @Override
    public String key() {
        return operationKey;
    }

    @Override
    public String keyField() {
        return "operation_key";
    }

    @Override
    public String meaning() {
        return paymentId + ' ' + amountMinor + ' ' + currency;
    }

    @Override
    public @Nullable String fault() {
        RefundOrder order =
                new RefundOrder(ANY_SCOPE, operationKey, paymentId, amountMinor, currency, reason, priority, metadata);
        return switch (RefundOrders.parse(order)) {
            // The intake would say it too, but only after it had taken the lines before.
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
                Json.write(new Body(paymentId, amountMinor, currency, reason, priority, metadata)));
    }
}
