package dev.refundfence.app.movement;

import dev.refundfence.app.desk.page.CsvExports;
import dev.refundfence.csv.CsvWriter;
import dev.refundfence.engine.report.MovementEntry;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One movement of money between the merchant and a customer. A movement is never changed or deleted.
 *
 * @param recordedAt When we recorded the movement. Periods and totals use this time, so a past month never changes.
 * @param occurredAt The earliest time by which we know that the money had moved. Use it to compare with the provider.
 * @param kind One of {@code refund}, {@code external_refund}, {@code chargeback}, {@code manual_payout}, {@code unexplained} and {@code earlier_refund}.
 * @param type One of {@code paid}, {@code returned} and {@code corrected}.
 * @param amountMinor The amount in minor units. It is positive if the customer got the money, and negative for a return or a reversal.
 * @param orderNumber The order number in the refund's batch file, until it is erased. Otherwise it is the caller's own ID of the payment.
 * @param operationKey The refund that this money pays, if any.
 * @param batchId The batch that requested the refund, if any.
 * @param providerReference The provider's ID of the refund or the dispute, if it has one.
 */
public record ListedMovement(
        long id,
        Instant recordedAt,
        Instant occurredAt,
        String kind,
        String type,
        long amountMinor,
        String currency,
        String caller,
        @Nullable String orderNumber,
        String paymentId,
        @Nullable String operationKey,
        @Nullable Long batchId,
        String provider,
        String providerAccount,
        String providerPaymentId,
        @Nullable String providerReference) {

    public static final List<String> CSV_COLUMNS = List.of(
            "id",
            "recorded_at",
            "occurred_at",
            "kind",
            "type",
            "amount",
            "currency",
            "caller",
            "order_number",
            "payment_id",
            "operation_key",
            "batch_id",
            "provider",
            "provider_account",
            "provider_payment_id",
            "provider_reference");

    public static ListedMovement of(MovementEntry it) {
        return new ListedMovement(
                it.id(),
                it.recordedAt(),
                it.occurredAt(),
                it.kind().word(),
                it.type().word(),
                it.amountMinor(),
                it.currency(),
                it.caller(),
                it.orderNumber(),
                it.paymentId(),
                it.operationKey(),
                it.batchId(),
                it.provider(),
                it.providerAccount(),
                it.providerPaymentId(),
                it.providerReference());
    }

    /** Writes a row of {@link #CSV_COLUMNS}. */
    public void writeTo(CsvWriter csv, ZoneId zone) {
        csv.row(
                id,
                CsvExports.time(recordedAt, zone),
                CsvExports.time(occurredAt, zone),
                kind,
                type,
                CsvExports.amount(amountMinor, currency),
                currency,
                caller,
                orderNumber,
                paymentId,
                operationKey,
                batchId,
                provider,
                providerAccount,
                providerPaymentId,
                providerReference);
    }
}
