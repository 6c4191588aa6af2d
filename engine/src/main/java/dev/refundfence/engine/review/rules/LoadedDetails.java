package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.review.rules.Proposal.Details;
import org.jspecify.annotations.Nullable;

/**
 * The details of an operator's decision, together with the records that they refer to.
 *
 * @param providerRefund what {@code provider_refund_id} names; null if it is not given, or we have no record of that id
 * @param sendsOfPaidRefund for a decision about the payment, the sends of the refund that {@code outflow} pays; null if it pays none
 * @param move what decides whether the payment can go to {@code to_caller}; null if that is not given
 */
public record LoadedDetails(
        Details details,
        @Nullable ProviderRefund providerRefund,
        @Nullable SendHistory sendsOfPaidRefund,
        MoveRules.@Nullable Facts move) {

    public static final LoadedDetails NONE = new LoadedDetails(Details.NONE, null, null, null);

    /**
     * A refund at the provider. It may be of any payment of the merchant account.
     *
     * @param isAttached whether it belongs to a registered payment
     * @param namesPayment whether the provider has named its payment, registered or not
     * @param isBooked whether it is recorded as the payout of one of our refunds
     */
    public record ProviderRefund(Outflow outflow, boolean isAttached, boolean namesPayment, boolean isBooked) {}
}
