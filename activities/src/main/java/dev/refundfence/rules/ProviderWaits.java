package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.rules.Decision.Reschedule;
import dev.refundfence.rules.Decision.Review;
import dev.refundfence.rules.Decision.Why;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** The part of {@link RefundPolicy} for calls that wait for something that takes its own time. Pure. */
record ProviderWaits(RefundFacts facts, ProviderContract contract, Instant now) {

    /** Providers capture once a day, so this covers a weekend. */
    private static final Duration CAPTURE_WITHIN = Duration.ofDays(3);

    Decision decide(StopReason reason, Why why) {
        List<RefundFacts.Call> waits = facts.trailingUnsent().stream()
                .filter(call -> call.stopReason() == reason)
                .toList();
        Duration waited = waits.isEmpty()
                ? Duration.ZERO
                : facts.counted(
                        waits.getFirst().claimedAt(), now, contract.timeLimits().pendingFor());
        Duration poll = contract.timeLimits().pollAfter(Math.max(0, waits.size() - 1));
        return switch (reason) {
            // The next claim holds the refund until the turn is free.
            case TURN_TAKEN -> again(Duration.ZERO, why);
            case DAILY_BATCH -> again(contract.account().waitForBatch(now, contract.longestCall()), why);
            case NOT_CAPTURED ->
                waited.compareTo(CAPTURE_WITHIN) < 0
                        ? again(Collections.min(List.of(poll, CAPTURE_WITHIN.minus(waited))), why)
                        : review(reason, why);
            // No claim is given during a lock-out. The limit is for an account that is locked out again and again.
            default ->
                waited.compareTo(contract.timeLimits().pendingFor()) < 0
                        ? again(reason == StopReason.LOCKED_OUT ? Duration.ZERO : poll, why)
                        : review(reason, why);
        };
    }

    private Decision again(Duration wait, Why why) {
        return new Reschedule(facts.action(), Backoff.longer(Backoff.FIRST, wait), why);
    }

    private Decision review(StopReason reason, Why why) {
        return new Review(facts.hasSendInDoubt(contract) ? ReviewReason.OUTCOME_UNKNOWN : reason.reviewReason(), why);
    }
}
