package dev.refundfence.client;

import org.jspecify.annotations.Nullable;

/**
 * The result of {@link RefundClient#requestAndWait}. Immutable.
 *
 * @param acceptance whether the refund is stored. While a stored refund is unfinished, never request it again with a different key
 * @param refund the refund's last known state, which is not final if the provider did not pay or decline it in time. Null if the refund is
 *     not stored or could not be read
 */
public record RefundOutcome(Acceptance acceptance, @Nullable Refund refund) {}
