package dev.refundfence.engine.intake;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.OperationKey;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that another system made before a payment was registered, as the caller declares them and as the provider lists them.
 *
 * @param read the provider's response about the payment; null if the provider cannot be queried
 * @param listed the refunds that the provider listed in that response
 * @param requestKey the key of the refund request that included these earlier refunds; null if they came with a plain registration
 */
public record DeclaredHistory(
        List<EarlierRefund> declared,
        ProviderContract contract,
        PaymentRead.@Nullable Described read,
        List<ProviderEvent> listed,
        @Nullable OperationKey requestKey) {}
