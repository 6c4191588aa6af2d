package dev.refundfence.refund;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** What to do with a refund, given all its evidence. A decision has no effect until a fenced write applies it. */
public sealed interface Decision {

    /** Book the refund as done. */
    record Complete(String providerRefundId) implements Decision {}

    /**
     * Release the claim and call again later.
     *
     * @param next what the next claim is for
     * @param after how long to wait, by the database's clock
     * @param why the explanation
     */
    record Reschedule(NextAction next, Duration after, Why why) implements Decision {}

    /** No money moved and none will: book the failure and release the reservation. {@code code} is the provider's. */
    record Fail(String code) implements Decision {}

    /** An operator must decide. */
    record Review(ReviewReason reason, Why why) implements Decision {}

    /**
     * The explanation of a reschedule or a review.
     *
     * @param text for operators
     * @param providerRefundId the id from a pending reply, to be stored with the job; null if none
     */
    record Why(String text, @Nullable String providerRefundId) {

        /** An explanation without a refund id. */
        public static Why because(String text) {
            return new Why(text, null);
        }
    }
}
