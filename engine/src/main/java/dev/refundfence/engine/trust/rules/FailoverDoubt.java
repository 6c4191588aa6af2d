package dev.refundfence.engine.trust.rules;

import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A database failover or restore may have lost the record that we sent this refund to its provider (docs/explanation/failover.md). The
 * rules treat such a <em>lost send</em> like a request that began at {@code until} and got no answer. Times are the database's.
 *
 * @param from no lost send began earlier; null if that is unknown
 * @param until no lost send began later
 * @param needsOperatorDecision whether only operators can allow a send: the refund is so old that its cancellation or an operator's
 *     decision on it may be lost too, or its payment's id was corrected, so that a look-up can miss a lost send
 * @param mayRepeatLostRequest false if the refund was requested after operators had vouched that the callers have repeated their requests
 */
public record FailoverDoubt(
        @Nullable Instant from, Instant until, boolean needsOperatorDecision, boolean mayRepeatLostRequest) {

    /** The time from which a look-up is sure to show a lost send. */
    public Instant lostSendVisibleFrom(ProviderContract contract) {
        return until.plus(contract.sendVisibleWithin());
    }

    /**
     * Whether sending is safe: no operator must decide first, and the provider still remembers the idempotency key of a lost send, or
     * operators have vouched that the refund repeats no lost request.
     */
    public boolean isSafeToSend(ProviderContract contract, Instant now) {
        boolean isKeyRemembered = from != null && now.isBefore(from.plus(contract.resendWindow()));
        return !needsOperatorDecision && (isKeyRemembered || !mayRepeatLostRequest);
    }
}
