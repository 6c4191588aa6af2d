package dev.refundfence.engine.refund.rules;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.refund.rules.RefundFacts.Call;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The claims of one refund, oldest first; the last is the current one. Times are seconds after {@link #START}. */
record CallHistory(List<Call> calls) {

    static final Instant START = Instant.parse("2026-11-30T12:00:00Z");

    /** The call started, but no result was stored. */
    private static final @Nullable String NO_RESULT = null;

    static CallHistory begin() {
        return new CallHistory(List.of());
    }

    static Instant at(double seconds) {
        return START.plus(Math.round(seconds * 1_000_000), ChronoUnit.MICROS);
    }

    /** Adds a send that has started. */
    CallHistory send(double seconds, @Nullable String outcome) {
        return and(SEND, at(seconds), at(seconds), outcome);
    }

    /** Adds a lookup that has started. */
    CallHistory lookUp(double seconds, @Nullable String outcome) {
        return and(RECONCILE, at(seconds), at(seconds), outcome);
    }

    /** Adds a claim whose call never started, for example because of a pause, a dispute or a crash. */
    CallHistory claimOnly(NextAction kind, double seconds) {
        return and(kind, at(seconds), null, null);
    }

    /**
     * Parses a line like {@code send 0 unknown, lookup 60.5 not_found, claim-send 90}. The outcome {@code -} means that no
     * result was stored.
     */
    static CallHistory of(String line) {
        CallHistory history = begin();
        for (String step : line.split(", *", -1)) {
            String[] words = step.split(" ", -1);
            double seconds = Double.parseDouble(words[1]);
            history = switch (words[0]) {
                case "send" -> history.send(seconds, outcome(words[2]));
                case "lookup" -> history.lookUp(seconds, outcome(words[2]));
                case "stopped" -> history.stopped(SEND, seconds, StopReason.of(words[2]));
                case "no-lookup" -> history.stopped(RECONCILE, seconds, StopReason.NO_LOOKUP);
                case "claim-send" -> history.claimOnly(SEND, seconds);
                case "claim-lookup" -> history.claimOnly(RECONCILE, seconds);

                default -> throw new IllegalArgumentException("unknown step: " + step);
            };
        }
        return history;
    }

    /** Adds a claim whose call was stopped. */
    private CallHistory stopped(NextAction kind, double seconds, StopReason reason) {
        List<Call> longer = new ArrayList<>(calls);
        longer.add(new Call(new Attempt(calls.size() + 1L), kind, at(seconds), null, null, reason));
        return new CallHistory(List.copyOf(longer));
    }

    private static @Nullable String outcome(String word) {
        return word.equals("-") ? NO_RESULT : word;
    }

    private CallHistory and(NextAction kind, Instant claimedAt, @Nullable Instant calledAt, @Nullable String outcome) {
        List<Call> longer = new ArrayList<>(calls);
        longer.add(new Call(
                new Attempt(calls.size() + 1L),
                kind,
                claimedAt,
                calledAt,
                outcome == null ? null : LowerCaseEnum.parse(OutcomeKind.class, outcome),
                null));
        return new CallHistory(List.copyOf(longer));
    }

    RefundFacts facts() {
        return facts(null);
    }

    /** {@code pauseChangedAt} is when sends were last paused or resumed. */
    RefundFacts facts(@Nullable Instant pauseChangedAt) {
        Instant firstSentAt = calls.stream()
                .filter(call -> call.kind() == SEND && call.calledAt() != null)
                .map(Call::calledAt)
                .findFirst()
                .orElse(null);
        return new RefundFacts(
                calls.getLast().kind(), firstSentAt, calls, pauseChangedAt, ClaimFacts.waitBefore(calls), firstSentAt);
    }
}
