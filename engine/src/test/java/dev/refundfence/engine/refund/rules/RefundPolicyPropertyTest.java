package dev.refundfence.engine.refund.rules;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.refundfence.engine.refund.rules.Decision.Complete;
import dev.refundfence.engine.refund.rules.Decision.Fail;
import dev.refundfence.engine.refund.rules.Decision.ManualReview;
import dev.refundfence.engine.refund.rules.Decision.Reschedule;
import dev.refundfence.engine.refund.rules.RefundFacts.Call;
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
 * Checks the invariants of every decision on random histories. The seed is printed, and {@code -Drefunds.seed=N} replays it. The conditions
 * are deliberately restated here on the raw calls, so that a bug in {@link RefundFacts} cannot affect the check too.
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

        boolean allDeclined() {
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
    void random_histories_satisfy_all_invariants() {
        forEachHistory(tried -> {
            assertResendIsSafe(tried);
            assertFailsOnlyIfNoSendCanPay(tried);
            assertCompletesExactlyOnSuccess(tried);
            assertDecisionIsWellFormed(tried);
        });
    }

    private static void assertResendIsSafe(Case tried) {
        if (tried.decision() instanceof Reschedule next
                && next.next() == SEND
                && !tried.openSends().isEmpty()) {
            boolean nothingMoved =
                    tried.allDeclined() && tried.contract().key().resend() != Resend.REPLAYS_EVERY_RESPONSE;
            assertThat(nothingMoved || isKeyStillGuaranteed(tried)).isTrue();
            // A resend that was allowed earlier but never reached the provider is retried.
            boolean didNotLeave =
                    tried.outcome() instanceof NotSent && tried.facts().action() == SEND;
            boolean notThere = tried.outcome() instanceof NotFound && confirmed(tried);
            boolean hasNoUsableLookup = List.of(LookupWay.PROVIDER_ID)
                            .containsAll(tried.contract().lookup().ways())
                    && (tried.outcome() instanceof NotFound
                            || tried.outcome() instanceof NotSent
                            || tried.outcome() instanceof ProviderOutcome.Unknown)
                    && tried.openSends().stream().noneMatch(call -> call.outcome() == OutcomeKind.DECLINED);
            boolean declinedTemporarily =
                    tried.outcome() instanceof Declined declined && declined.reviewReason() != null;
            boolean declinedTwice = tried.openSends().size() > 1
                    && tried.openSends().reversed().stream()
                            .limit(2)
                            .allMatch(call -> call.outcome() == OutcomeKind.DECLINED);
            boolean asksForStoredResponse = declinedTemporarily && !declinedTwice && confirmed(tried);
            boolean workerDied = tried.outcome() instanceof NotFound
                    && tried.openSends().getLast().outcome() == null
                    && isKeyStillGuaranteed(tried);
            assertThat(didNotLeave || notThere || workerDied || hasNoUsableLookup || asksForStoredResponse)
                    .isTrue();
        }
    }

    private static void assertFailsOnlyIfNoSendCanPay(Case tried) {
        if (tried.decision() instanceof Fail) {
            boolean allowed = switch (tried.outcome()) {
                case Failed failed -> isFailureFinal(tried);
                case Declined declined -> isDeclineFinal(tried);
                default -> false;
            };
            assertThat(allowed).isTrue();
        }
    }

    private static void assertCompletesExactlyOnSuccess(Case tried) {
        assertThat(tried.decision() instanceof Complete).isEqualTo(tried.outcome() instanceof Succeeded);
    }

    private static void assertDecisionIsWellFormed(Case tried) {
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

    private static boolean isKeyStillGuaranteed(Case tried) {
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
        boolean findsWithoutId = promise.ways().contains(LookupWay.MERCHANT_REFERENCE)
                || promise.ways().contains(LookupWay.LIST_BY_PAYMENT);
        return findsWithoutId
                && counted.size() >= promise.notFoundTimes()
                && !counted.getLast().isBefore(counted.getFirst().plus(promise.notFoundSpan()));
    }

    private static boolean isFailureFinal(Case tried) {
        Resend resend = tried.contract().key().resend();
        return tried.openSends().size() <= 1
                || resend == Resend.REPLAYS_ACCEPTED
                || resend == Resend.REPLAYS_EVERY_RESPONSE
                || tried.now()
                        .isAfter(tried.lastSend()
                                .plus(tried.contract().timeLimits().maxInFlight()));
    }

    private static boolean isDeclineFinal(Case tried) {
        List<Call> open = tried.openSends();
        boolean rejected = open.stream().anyMatch(call -> call.outcome() == OutcomeKind.DECLINED);
        return rejected && (tried.allDeclined() || tried.contract().key().resend() == Resend.REPLAYS_EVERY_RESPONSE);
    }

    private static void forEachHistory(Consumer<Case> check) {
        long seed = Long.getLong("refunds.seed", 20_261_231);
        System.out.println("random histories from seed " + seed);
        Random random = new Random(seed);
        RandomCallHistory generator = new RandomCallHistory(random);
        for (int history = 0; history < HISTORIES; history++) {
            Case tried = tried(generator);
            try {
                check.accept(tried);
            } catch (AssertionError broken) {
                fail("seed " + seed + ", history " + history + ": " + tried, broken);
            }
        }
    }

    private static Case tried(RandomCallHistory generator) {
        ProviderOutcome outcome = generator.outcome();
        RefundFacts facts = generator.history(outcome).facts();
        ProviderContract contract = generator.contract();
        Instant now = facts.calls().getLast().claimedAt().plusMillis(Math.round(generator.pause() * 1000));
        return new Case(facts, outcome, contract, now, RefundPolicy.decide(facts, outcome, contract, now));
    }
}
