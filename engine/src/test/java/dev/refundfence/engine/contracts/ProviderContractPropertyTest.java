package dev.refundfence.engine.contracts;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Reschedule;
import dev.refundfence.engine.refund.rules.EvidenceFold;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts.Call;
import dev.refundfence.engine.refund.rules.RefundPolicy;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs the evidence fold and the rules against each kind of provider, with random faults. The seed is printed;
 * {@code -Drefunds.seed=N} replays it.
 */
@Tag("slow")
class ProviderContractPropertyTest {

    @ParameterizedTest
    @EnumSource
    void random_refunds_all_finish_and_none_is_paid_twice(Archetype kind) {
        play(kind, 40);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    @Tag("model")
    void a_thousand_random_refunds_all_finish_and_none_is_paid_twice(Archetype kind) {
        play(kind, 1_000);
    }

    private static void play(Archetype kind, int refunds) {
        long seed = Long.getLong("refunds.seed", 20_261_231);
        System.out.println(kind + ": refunds by seed " + seed);
        Random random = new Random(seed);
        for (int refund = 0; refund < refunds; refund++) {
            Walk walk = new Walk(kind, random);
            try {
                walk.toTheEnd();
            } catch (AssertionError broken) {
                fail("seed " + seed + ", refund " + refund + ": " + walk.history.calls(), broken);
            }
        }
    }

    /** One refund in progress. */
    private static final class Walk {

        final ProviderContract contract;
        final Random random;
        final RandomProvider provider;
        final History history = new History();
        final List<Observation> heard = new ArrayList<>();
        Instant now = Instant.EPOCH;

        Walk(Archetype kind, Random random) {
            this.contract = kind.contract();
            this.random = random;
            this.provider = new RandomProvider(kind, random);
        }

        void toTheEnd() {
            NextAction action = SEND;
            Decision decision = step(action);
            while (decision instanceof Reschedule next) {
                if (next.next() == SEND && isSendOpen()) {
                    assertThat(contract.key().resend().isAllowed())
                            .as("a second send only where the contract makes it harmless")
                            .isTrue();
                    assertThat(isKeyTooOld())
                            .as("and only while the key is young")
                            .isFalse();
                }
                now = now.plus(next.after()).plusSeconds(random.nextInt(5));
                assertThat(now).as("an end in time").isBefore(Instant.EPOCH.plus(latestEnd()));
                action = next.next();
                decision = step(action);
            }
            long movements = provider.movements();
            assertThat(movements).as("movements").isLessThanOrEqualTo(1);
            switch (decision) {
                case Decision.PaidByChargeback paid ->
                    throw new AssertionError("no generated history has a lost dispute");
                case Decision.Complete complete -> assertThat(movements).isEqualTo(1);
                case Decision.Fail rejection ->
                    assertThat(provider.isStillMoved()).isFalse();
                case Decision.ManualReview review ->
                    assertThat(review.why().text()).isNotEmpty();
                case Reschedule next -> fail("not the end: " + next);
            }
        }

        /** All time limits in sequence, plus a last round of lookups and time in flight. */
        Duration latestEnd() {
            return contract.timeLimits()
                    .pendingFor()
                    .plus(contract.timeLimits().unknownFor().multipliedBy(3))
                    .plus(contract.timeLimits().maxInFlight().multipliedBy(2))
                    .plus(contract.lookup().visibilityDelay())
                    .plus(contract.lookup().notFoundSpan().multipliedBy(3));
        }

        Decision step(NextAction action) {
            if (random.nextInt(12) == 0) {
                // The worker died before its call, so the takeover looks the refund up.
                history.claimed(action, now);
                now = now.plusSeconds(30);
                return new Reschedule(RECONCILE, Duration.ZERO, Decision.Explanation.because("taken over"));
            }
            ProviderOutcome current = exchange(action);
            List<Observation> evidence = new ArrayList<>(heard);
            evidence.addAll(provider.events(now));
            ProviderOutcome all = EvidenceFold.fold(evidence, current, contract.isFailureFinal());
            Collections.shuffle(evidence, random);
            assertThat(EvidenceFold.fold(evidence, current, contract.isFailureFinal()))
                    .as("in any order")
                    .isEqualTo(all);
            if (evidence.stream().anyMatch(Walk::isProofOfSuccess)) {
                assertThat(all).as("a proof stays one").isInstanceOfAny(Succeeded.class, Ambiguous.class);
            }
            return RefundPolicy.decide(history.facts(), all, contract, now);
        }

        ProviderOutcome exchange(NextAction action) {
            if (action == SEND && isKeyTooOld()) {
                history.claimed(SEND, now);
                return new Unknown("look_up_first");
            }
            ProviderOutcome outcome = action == SEND ? provider.send(now) : provider.lookUp(now);
            // Only a response becomes an observation, and a worker may die before it stores its call result.
            boolean reported = !(outcome instanceof Unknown) || random.nextBoolean();
            history.called(action, now, reported ? outcome.word() : null);
            if (!(outcome instanceof Unknown || outcome instanceof ProviderOutcome.NotSent)) {
                heard.add(History.observation(outcome, true));
            }
            return outcome;
        }

        /** The check that begin-call repeats under the row lock. */
        boolean isKeyTooOld() {
            return isSendOpen()
                    && Duration.between(begunSends().getFirst().calledAt(), now).compareTo(contract.resendWindow())
                            >= 0;
        }

        boolean isSendOpen() {
            return begunSends().stream().anyMatch(Call::isSendThatMayHaveArrived);
        }

        private List<Call> begunSends() {
            return history.calls().stream()
                    .filter(call -> call.kind() == SEND && call.calledAt() != null)
                    .toList();
        }

        static boolean isProofOfSuccess(Observation observation) {
            return observation.isProof() && observation.outcome() instanceof Succeeded;
        }
    }
}
