package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.refund.RefundState;
import java.time.Instant;

/**
 * What tells whether a send of one refund may still reach its provider.
 *
 * @param now the database's time when this was read
 * @param hasRetryableFailure whether the provider has proven that the refund failed, for a reason that allows another send
 * @param isAccountNoLongerConfigured whether the newest claim could not ask the provider, because the refund's account is gone
 */
public record SendHistory(
        RefundState state,
        RefundFacts facts,
        Instant now,
        boolean hasRetryableFailure,
        boolean isAccountNoLongerConfigured) {}
