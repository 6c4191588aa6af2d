package dev.refundfence.engine.contracts;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.ManualReview;
import dev.refundfence.engine.refund.rules.Decision.Reschedule;
import dev.refundfence.engine.refund.rules.RefundFacts.Call;
import dev.refundfence.engine.refund.rules.RefundPolicy;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Describes what happens after a lost response under a contract. It runs the real rules on a history in which every send is lost,
 * every lookup finds nothing and no webhook arrives.
 */
final class LostResponse {

    private static final Instant START = Instant.EPOCH;

    private final ProviderContract contract;
    private final Optional<LookupWay> way;
    private final History history = new History();
    private final ManualReview end;
    private Instant now = START;

    private LostResponse(ProviderContract contract) {
        this.contract = contract;
        this.way = contract.lookup().bestWay(false);
        this.end = play();
    }

    static String line(ProviderContract contract) {
        return new LostResponse(contract).describe();
    }

    private ManualReview play() {
        NextAction action = NextAction.SEND;
        while (true) {
            ProviderOutcome outcome = action == NextAction.RECONCILE && way.isPresent()
                    ? new NotFound(way.get().name())
                    : new Unknown("nothing was heard");
            history.called(action, now, outcome.word());
            Decision decision = RefundPolicy.decide(history.facts(), outcome, contract, now);
            switch (decision) {
                case Decision.PaidByChargeback paid -> throw new AssertionError("this history has no lost dispute");
                case ManualReview review -> {
                    return review;
                }
                case Reschedule next -> {
                    action = next.next();
                    now = now.plus(next.after());
                }
                case Decision.Complete never -> throw new IllegalStateException("booked on silence: " + never);
                case Decision.Fail never -> throw new IllegalStateException("given up on silence: " + never);
            }
        }
    }

    private String describe() {
        return lookups() + " " + resends() + " After " + Durations.time(Duration.between(START, now))
                + ", it needs review (`" + end.reason().word() + "`).";
    }

    private String lookups() {
        if (way.isEmpty()) {
            return "The refund cannot be looked up.";
        }
        Duration delay = contract.lookup().visibilityDelay();
        return "The refund is looked up " + (delay.isZero() ? "immediately" : "after " + Durations.time(delay)) + ".";
    }

    private String resends() {
        List<Call> sends = history.calls().stream()
                .filter(call -> call.kind() == NextAction.SEND)
                .toList();
        if (sends.size() == 1) {
            return "It is never sent again.";
        }
        Duration last = Duration.between(START, sends.getLast().claimedAt());
        return (way.isEmpty() ? "It" : "If lookups confirm that the provider has no such refund, it")
                + " is resent with the same key, for up to " + Durations.time(last) + ".";
    }
}
