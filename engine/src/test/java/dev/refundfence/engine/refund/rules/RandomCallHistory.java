package dev.refundfence.engine.refund.rules;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.Alphabet;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/** Random call histories, outcomes and contracts. Impossible ones are included, because the rules must be safe on those too. */
final class RandomCallHistory {

    private static final List<ProviderOutcome> OUTCOMES = List.of(
            new Succeeded("re_1"),
            new Pending("re_1", "processing"),
            new Pending(null, "processing"),
            new Failed("re_1", "account_closed"),
            new Declined("card_closed"),
            new Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false),
            new NotSent("connect_refused"),
            new NotSent(StopReason.DISPUTED, "disputed", Duration.ofMinutes(2)),
            new NotFound("by key"),
            new Ambiguous(List.of("re_1", "re_2")),
            new Mismatch("amount"),
            new Unknown("timeout"));

    // Round values, so that histories hit the exact boundaries of time limits.
    private static final List<Duration> TIMES = List.of(
            Duration.ZERO, Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofHours(1), Duration.ofDays(1));

    private static final List<List<LookupWay>> WAYS = List.of(
            List.of(),
            List.of(LookupWay.PROVIDER_ID),
            List.of(LookupWay.LIST_BY_PAYMENT),
            List.of(LookupWay.PROVIDER_ID, LookupWay.MERCHANT_REFERENCE),
            List.of(LookupWay.MERCHANT_REFERENCE, LookupWay.LIST_BY_PAYMENT));

    private final Random random;

    RandomCallHistory(Random random) {
        this.random = random;
    }

    /** Returns a history of one to nine claims. The last claim has {@code outcome}, or no outcome. */
    CallHistory history(ProviderOutcome outcome) {
        CallHistory history = CallHistory.begin();
        double now = 0;
        int claims = random.nextInt(9);
        for (int claim = 0; claim < claims; claim++) {
            now += pause();
            history = claim(history, now, pick(OUTCOMES).word());
        }
        return claim(history, now + pause(), outcome.word());
    }

    private CallHistory claim(CallHistory history, double now, String word) {
        NextAction kind = random.nextBoolean() ? SEND : RECONCILE;
        return switch (random.nextInt(6)) {
            case 0 -> history.claimOnly(kind, now);
            case 1 -> kind == SEND ? history.send(now, null) : history.lookUp(now, null);
            default -> kind == SEND ? history.send(now, word) : history.lookUp(now, word);
        };
    }

    double pause() {
        return List.of(0.0, 0.000001, 1.0, 10.0, 60.0, 60.000001, 3600.0, 80_000.0)
                .get(random.nextInt(8));
    }

    ProviderOutcome outcome() {
        return pick(OUTCOMES);
    }

    ProviderContract contract() {
        Resend resend = pick(List.of(Resend.values()));
        Duration life = resend == Resend.NO_KEY ? Duration.ZERO : pick(TIMES);
        return Contracts.USUAL
                .with(new KeyPromise(Alphabet.LETTERS_AND_DIGITS, 52, life, resend))
                .with(new LookupPromise(pick(WAYS), pick(TIMES), 1 + random.nextInt(3), pick(TIMES), 1))
                .with(new TimeLimits(pick(TIMES), List.of(Duration.ofMinutes(1)), pick(TIMES), pick(TIMES)));
    }

    private <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }
}
