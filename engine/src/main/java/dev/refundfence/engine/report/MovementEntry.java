package dev.refundfence.engine.report;

import dev.refundfence.engine.types.MovementKind;
import dev.refundfence.engine.types.MovementType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One row of the list of money movements, with the IDs by which finance knows it. docs/how-to/export-movements.md defines each component.
 *
 * @param amountMinor in minor units; negative for a return or a reversal
 */
public record MovementEntry(
        long id,
        Instant recordedAt,
        Instant occurredAt,
        MovementKind kind,
        MovementType type,
        long amountMinor,
        String currency,
        String caller,
        String paymentId,
        @Nullable String operationKey,
        @Nullable String orderNumber,
        @Nullable Long batchId,
        String provider,
        String providerAccount,
        String providerPaymentId,
        @Nullable String providerReference) {}
