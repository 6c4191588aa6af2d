package dev.refundfence.engine.intake;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.OperationKey;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that another system made before a payment was registered, as the caller declares them and as the provider shows them.
 *
 * @param read the provider's answer about the payment; null if the provider cannot be asked
 * @param listed the refunds that the provider has listed with that answer
 * @param requestKey the key of the refund request that carries this history; null for a registration
 */
public record DeclaredHistory(
        List<EarlierRefund> declared,
        ProviderContract contract,
        PaymentRead.@Nullable Described read,
        List<ProviderEvent> listed,
        @Nullable OperationKey requestKey) {}
