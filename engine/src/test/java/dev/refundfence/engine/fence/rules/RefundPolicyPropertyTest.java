package dev.refundfence.engine.fence.rules;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.refundfence.engine.fence.rules.Decision.Complete;
import dev.refundfence.engine.fence.rules.Decision.Fail;
import dev.refundfence.engine.fence.rules.Decision.ManualReview;
import dev.refundfence.engine.fence.rules.Decision.Reschedule;
import dev.refundfence.engine.fence.rules.RefundFacts.Call;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Invariants of every decision, checked on random histories. The seed is printed; {@code -Drefunds.seed=N} replays it. The
 * conditions are restated here on the raw rows, so that a bug in {@link RefundFacts} cannot hide itself.
 */
@Tag("slow")
class RefundPolicyPropertyTest {

    private static final int HISTORIES = 50_000;

    private record Case(
            RefundFacts facts, ProviderOutcome outcome, ProviderContract contract, Instant now, Decision decision) {

        List<Call> openSends() {
            return facts.calls().stream()
                    .filter(call ->
                            call.kind() == SEND && call.calledAt() != null && call.outcome() != OutcomeKind.NOT_SENT)
                    .toList();
        }

        boolean allRejected() {
            return openSends().stream().allMatch(call -> call.outcome() == OutcomeKind.DECLINED);
        }

        Instant lastSend() {
            return facts.calls().stream()
                    .filter(call -> call.kind() == SEND && call.calledAt() != null)
                    .map(Call::calledAt)
                    .max(Instant::compareTo)
                    .orElseThrow();
        }
    }

    @Test
    void every_decision_keeps_every_invariant() {
        forEachHistory(tried -> {
            a_resend_needs_a_promise_a_young_key_and_any_possible_lookup(tried);
            a_failure_is_booked_only_when_no_other_send_can_still_move_money(tried);
            only_a_success_completes_and_every_success_does(tried);
            a_wait_is_never_negative_and_every_decision_says_what_it_rests_on(tried);
        });
    }

    private static void a_resend_needs_a_promise_a_young_key_and_any_possible_lookup(Case tried) {
        if (tried.decision() instanceof Reschedule next
                && next.next() == SEND
                && !tried.openSends().isEmpty()) {
            boolean nothingMoved =
                    tried.allRejected() && tried.contract().key().resend() != Resend.REPLAYS_EVERY_RESPONSE;
            assertThat(nothingMoved || promisedAndYoung(tried)).isTrue();
            // A resend that was allowed before and did not leave is tried again.
            boolean didNotLeave =
                    tried.outcome() instanceof NotSent && tried.facts().action() == SEND;
            boolean notThere = tried.outcome() instanceof NotFound && confirmed(tried);
            boolean nothingElseCanAsk = List.of(LookupWay.PROVIDER_ID)
                            .containsAll(tried.contract().lookup().ways())
                    && (tried.outcome() instanceof NotFound
                            || tried.outcome() instanceof NotSent
                            || tried.outcome() instanceof ProviderOutcome.Unknown)
                    && tried.openSends().stream().noneMatch(call -> call.outcome() == OutcomeKind.DECLINED);
            boolean rejectedForNow = tried.outcome() instanceof Declined declined && declined.reviewReason() != null;
            boolean rejectedTwice = tried.openSends().size() > 1
                    && tried.openSends().reversed().stream()
                            .limit(2)
                            .allMatch(call -> call.outcome() == OutcomeKind.DECLINED);
            boolean asksForStoredResponse = rejectedForNow && !rejectedTwice && confirmed(tried);
            assertThat(didNotLeave || notThere || nothingElseCanAsk || asksForStoredResponse)
                    .isTrue();
        }
    }

    private static void a_failure_is_booked_only_when_no_other_send_can_still_move_money(Case tried) {
        if (tried.decision() instanceof Fail) {
            boolean allowed = switch (tried.outcome()) {
                case Failed failed -> failureStays(tried);
                case Declined declined -> rejectionStays(tried);
                default -> false;
            };
            assertThat(allowed).isTrue();
        }
    }

    private static void only_a_success_completes_and_every_success_does(Case tried) {
        assertThat(tried.decision() instanceof Complete).isEqualTo(tried.outcome() instanceof Succeeded);
    }

    private static void a_wait_is_never_negative_and_every_decision_says_what_it_rests_on(Case tried) {
        switch (tried.decision()) {
            case Decision.PaidByChargeback paid -> throw new AssertionError("this history has no lost dispute");
            case Reschedule next -> {
                assertThat(next.after().isNegative()).isFalse();
                assertThat(next.why().text()).isNotEmpty();
            }
            case ManualReview review -> assertThat(review.why().text()).isNotEmpty();
            case Complete complete -> assertThat(complete.providerRefundId()).isEqualTo("re_1");
            case Fail rejection -> assertThat(rejection.code()).isNotEmpty();
        }
    }

    private static boolean promisedAndYoung(Case tried) {
        Instant tooOld = tried.facts()
                .firstSentAt()
                .plus(tried.contract().key().life())
                .minus(tried.contract().resendMargin());
        return tried.contract().key().resend() != Resend.NO_PROMISE
                && tried.contract().key().resend() != Resend.NO_KEY
                && tried.now().isBefore(tooOld);
    }

    private static boolean confirmed(Case tried) {
        ProviderContract.LookupPromise promise = tried.contract().lookup();
        Instant visible = tried.lastSend().plus(promise.visibilityDelay());
        List<Instant> counted = tried.facts().calls().stream()
                .filter(call -> call.kind() == RECONCILE && call.outcome() == OutcomeKind.NOT_FOUND)
                .map(Call::calledAt)
                .filter(visible::isBefore)
                .toList();
        boolean askable = promise.ways().contains(LookupWay.MERCHANT_REFERENCE)
                || promise.ways().contains(LookupWay.LIST_BY_PAYMENT);
        return askable
                && counted.size() >= promise.notFoundTimes()
                && !counted.getLast().isBefore(counted.getFirst().plus(promise.notFoundSpan()));
    }

    private static boolean failureStays(Case tried) {
        Resend resend = tried.contract().key().resend();
        return tried.openSends().size() <= 1
                || resend == Resend.REPLAYS_ACCEPTED
                || resend == Resend.REPLAYS_EVERY_RESPONSE
                || tried.now()
                        .isAfter(tried.lastSend()
                                .plus(tried.contract().timeLimits().maxInFlight()));
    }

    private static boolean rejectionStays(Case tried) {
        List<Call> open = tried.openSends();
        boolean rejected = open.stream().anyMatch(call -> call.outcome() == OutcomeKind.DECLINED);
        return rejected && (tried.allRejected() || tried.contract().key().resend() == Resend.REPLAYS_EVERY_RESPONSE);
    }

    private static void forEachHistory(Consumer<Case> check) {
        long seed = Long.getLong("refunds.seed", 20_261_231);
        System.out.println("histories by seed " + seed);
        Random random = new Random(seed);
        RandomCallHistory stories = new RandomCallHistory(random);
        for (int history = 0; history < HISTORIES; history++) {
            Case tried = tried(stories);
            try {
                check.accept(tried);
            } catch (AssertionError broken) {
                fail("seed " + seed + ", history " + history + ": " + tried, broken);
            }
        }
    }

    private static Case tried(RandomCallHistory stories) {
        ProviderOutcome outcome = stories.outcome();
        RefundFacts facts = stories.history(outcome).facts();
        ProviderContract contract = stories.contract();
        Instant now = facts.calls().getLast().claimedAt().plusMillis(Math.round(stories.pause() * 1000));
        return new Case(facts, outcome, contract, now, RefundPolicy.decide(facts, outcome, contract, now));
    }
}
