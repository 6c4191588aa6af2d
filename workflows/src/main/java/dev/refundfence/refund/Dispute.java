package dev.refundfence.refund;

import java.util.List;

/**
 * A chargeback reported by a provider.
 *
 * @param id the provider's id of the dispute, at most 255 characters
 * @param providerPaymentIds every id under which its payment may be registered, each at most 255 characters
 * @param won whether the merchant keeps the money; false while it is open, and when it is lost
 */
public record Dispute(String id, List<String> providerPaymentIds, boolean won) {
    /** Takes a copy. */
    public Dispute {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }
}
