package dev.refundfence.client;

import org.jspecify.annotations.Nullable;

/**
 * The result of {@link RefundClient#requestAndWait}. Immutable.
 *
 * @param acceptance whether the refund is stored. If it is, never request the same money under another key while the refund is open
 * @param refund as it was last seen, which is still open if the provider has not paid or rejected it in time. Null unless the refund is
 *     stored, and also if it is stored but could not be read
 */
public record RefundOutcome(Acceptance acceptance, @Nullable Refund refund) {}
