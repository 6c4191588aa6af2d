package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentQuery;

/**
 * The payment that an operator's decision is about, or whose refund it is about.
 *
 * @param externalMinor the amount refunded outside Refund Fence, such as in the provider's dashboard, in minor units
 * @param query how to fetch the payment from its provider, if the decision needs that
 * @param isMovedAway whether another caller has the payment now
 */
public record PaymentUnderReview(
        String caller,
        String paymentId,
        String provider,
        Money captured,
        long externalMinor,
        PaymentQuery query,
        boolean isMovedAway) {}
