package dev.refundfence.engine.dispatch;

import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.refund.Permits;
import org.jspecify.annotations.Nullable;

/** What a claim needs from the dispatcher, which admits refunds within their provider's rate limit. Thread-safe. */
public interface RateLimiter {
    /** Lets every due refund skip the queue. For the demo and tests, which claim refunds without a dispatcher. */
    RateLimiter UNLIMITED = new RateLimiter() {
        @Override
        public boolean isClosed() {
            return false;
        }

        @Override
        public Permits tryToSkipQueue(Refund refund, PaymentsRecord payment) {
            return new Permits(refund.provider(), refund.permits());
        }

        @Override
        public void returnPermits(Permits permits) {}
    };

    /** Whether this instance is stopping, so that its workers must leave refunds to other instances. */
    boolean isClosed();

    /**
     * Admits a due refund without the dispatcher, if no other work is ahead of it and the rate limit has room. Runs no SQL.
     *
     * @return the permits, which must be returned if the transaction does not commit; null if the refund must queue
     */
    @Nullable
    Permits tryToSkipQueue(Refund refund, PaymentsRecord payment);

    /** Returns the permits of a rejected claim to the rate limit. */
    void returnPermits(Permits permits);
}
