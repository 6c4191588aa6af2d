package dev.refundfence.engine.contracts;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.refund.rules.ClaimFacts;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.RefundFacts.Call;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.refund.Attempt;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the call history of one refund. */
final class History {

    private final List<Call> calls = new ArrayList<>();

    /** A claim whose call began at once. {@code outcome}: null if no result was stored. */
    void called(NextAction kind, Instant at, @Nullable String outcome) {
        calls.add(new Call(
                next(), kind, at, at, outcome == null ? null : LowerCaseEnum.parse(OutcomeKind.class, outcome), null));
    }

    List<Call> calls() {
        return List.copyOf(calls);
    }

    RefundFacts facts() {
        Instant firstSentAt = calls.stream()
                .filter(call -> call.kind() == NextAction.SEND && call.calledAt() != null)
                .map(Call::calledAt)
                .findFirst()
                .orElse(null);
        return new RefundFacts(
                calls.getLast().kind(), firstSentAt, calls, null, ClaimFacts.waitBefore(calls), firstSentAt);
    }

    private Attempt next() {
        return new Attempt(calls.size() + 1L);
    }
}
