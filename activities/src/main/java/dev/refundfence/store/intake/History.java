package dev.refundfence.store.intake;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A payment's earlier refunds, as its caller declares them and as its provider shows them.
 *
 * @param shown a read of the payment that the provider has answered; null if the provider cannot be asked
 */
public record History(
        List<EarlierRefund> declared,
        ProviderContract contract,
        @Nullable PaymentResult shown) {}
