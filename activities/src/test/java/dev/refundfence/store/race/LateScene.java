package dev.refundfence.store.race;

import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.store.AnswerWord;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.InboxAnswer;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.ResolutionsTest;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A closed refund with evidence against it, as both steps of a race see it at the start.
 *
 * @param claim the claim that verifies it; null while none does
 * @param asking the claim id to use, the same for a repeat
 * @param proposal what an operator proposed; null for a success
 */
record LateScene(
        StoreFixture store,
        ExpectedVersion closed,

        @Nullable Fence claim,
        UUID asking,
        @Nullable Long proposal) {

    /** The refund's state at the start of a race. */
    enum Start {
        /** Booked, and an event says that its money came back. */
        DOUBTED,
        /** As doubted, and a claim verifies it that has not called. */
        VERIFYING,
        /** As verifying, and the claim's lease is over. */
        VERIFYING_TOO_LONG,
        /** Failed, the provider proved that the money moved, and an operator proposed to book it. */
        FAILURE_DOUBTED,
        /** As failure doubted, and a claim verified it before the operator looked. */
        FAILURE_VERIFYING;

        static Start of(String words) {
            return valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
        }
    }

    /** The steps that can change a closed refund or affect its next change. */
    enum Step {
        CLAIM,
        /** A concurrent claim with another id. */
        CLAIM_OTHER,
        BEGIN,
        RETURN,
        CONFIRMED,
        UNCONFIRMED,
        OBSERVE,
        RESOLVE;

        // A return needs a success; booking and confirming need a failure.
        private static final Map<Step, Set<Step>> NEVER_MEETS = Map.of(
                CLAIM, Set.of(CONFIRMED),
                BEGIN, Set.of(CLAIM_OTHER),
                RETURN, Set.of(CONFIRMED, RESOLVE, CLAIM_OTHER),
                CONFIRMED, Set.of(RETURN, UNCONFIRMED, CLAIM_OTHER),
                UNCONFIRMED, Set.of(CONFIRMED, CLAIM_OTHER),
                OBSERVE, Set.of(OBSERVE, CLAIM_OTHER),
                RESOLVE, Set.of(RETURN, CLAIM_OTHER));

        static Step of(String words) {
            return valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
        }

        /** Whether there is a refund at which this step can be taken first, and the other then makes sense. */
        boolean canMeet(Step second) {
            return NEVER_MEETS.containsKey(this) && !NEVER_MEETS.get(this).contains(second);
        }

        /** Takes the step and returns the code of its result, such as {@code already_applied}. */
        String by(LateScene scene) {
            return AnswerWord.of(scene.answer(this));
        }
    }

    static LateScene of(StoreFixture store, Start start) {
        return switch (start) {
            case DOUBTED -> success(store);
            case VERIFYING -> success(store).verified();
            case VERIFYING_TOO_LONG -> success(store).verified().tooLong();
            case FAILURE_DOUBTED -> failure(store).proposed();
            case FAILURE_VERIFYING -> failure(store).verified().proposed();
        };
    }

    private static LateScene success(StoreFixture store) {
        ExpectedVersion success = store.closedAsSucceeded();
        store.evidenceArrived(success.jobId(), bounced(success), false);
        return scene(store, success);
    }

    private static LateScene failure(StoreFixture store) {
        ExpectedVersion failure = store.closedAsFailed();
        store.evidenceArrived(failure.jobId(), new Succeeded("pr-" + failure.jobId()), true);
        return scene(store, failure);
    }

    private static LateScene scene(StoreFixture store, ExpectedVersion closed) {
        return new LateScene(store, closed, null, UUID.randomUUID(), null);
    }

    private LateScene verified() {
        Fence given = store.claimed(closed.jobId());
        ExpectedVersion now = new ExpectedVersion(closed.jobId(), closed.state(), given.attempt());
        return new LateScene(store, now, given, asking, proposal);
    }

    private LateScene tooLong() {
        store.rows.leaseIsOver(closed.jobId());
        return this;
    }

    private LateScene proposed() {
        ResolutionAnswer waiting =
                store.resolutions.propose(ResolutionsTest.proposal(closed, Resolution.CONFIRM_SUCCEEDED));
        return new LateScene(store, closed, claim, asking, ((AwaitingApproval) waiting).id());
    }

    /** Both results, the refund's state, the number of unread observations, and the booked amount in minor units. */
    List<String> end(List<String> answers) {
        var job = store.rows.job(closed.jobId());
        return List.of(
                answers.get(0),
                answers.get(1),
                job.getState() + " " + job.getAttempt(),
                String.valueOf(store.rows.unread(closed.jobId()).size()),
                String.valueOf(store.rows.paymentOf(closed.jobId()).getRefundedMinor()));
    }

    private Object answer(Step step) {
        return switch (step) {
            case CLAIM -> store.claim(closed.jobId(), asking);
            case CLAIM_OTHER -> store.claim(closed.jobId(), UUID.randomUUID());
            case BEGIN -> store.begin(claim, NextAction.RECONCILE);
            case RETURN -> store.write(claim, new VerifyDecision.Returned("account_closed"));
            case CONFIRMED -> store.write(claim, new VerifyDecision.Confirmed());
            case UNCONFIRMED -> store.write(claim, new VerifyDecision.Unconfirmed(Duration.ofHours(1)));
            case OBSERVE -> observe();
            case RESOLVE -> store.resolutions.approve(proposal, "bob");
        };
    }

    private InboxAnswer observe() {
        ProviderOutcome outcome =
                closed.state() == RefundState.SUCCEEDED ? bounced(closed) : new Succeeded("pr-" + closed.jobId());
        ProviderEvent event = new ProviderEvent(
                "late-" + UUID.randomUUID(),
                new ProviderEvent.About(store.rows.job(closed.jobId()).getProviderKey(), null),
                order -> outcome,
                new Reply(outcome.word(), null, "{}"));
        return new EvidenceInbox(store.transactions)
                .store(new EvidenceInbox.EvidenceSource(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false), event);
    }

    private static Failed bounced(ExpectedVersion success) {
        return new Failed("pr-" + success.jobId(), "account_closed");
    }
}
