package dev.refundfence.store.race;

import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Decision.Why;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.NotFound;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.store.AnswerWord;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.job.FencedCalls;
import java.time.Duration;
import java.util.Locale;

/** All that moves a refund, or bears on its next move: the real code, called with what was known at the start. */
enum RaceStep {
    CLAIM,
    /** The same question as a claim, asked because a lease was seen to be over. */
    TAKEOVER,
    BEGIN,
    /** The holder's write, which judges the evidence. The next four are the same write with a given decision. */
    WRITE,
    COMPLETE,
    RESCHEDULE,
    FAIL,
    REVIEW,
    /** The answer to a call of which nothing was heard, told by whoever made it. */
    OBSERVE,
    CANCEL,
    /** A person approves what another one proposed first; the other proposal stands beside it. */
    RESOLVE;

    static RaceStep of(String words) {
        return valueOf(words.toUpperCase(Locale.ROOT));
    }

    /** Takes the step. Answers the answer's word, such as {@code already_applied}. */
    String by(RaceScene scene, RaceManner manner) {
        return AnswerWord.of(answer(scene, manner));
    }

    private Object answer(RaceScene scene, RaceManner manner) {
        StoreFixture store = scene.store();
        Why why = Why.because("for this test");
        return switch (this) {
            case CLAIM, TAKEOVER -> store.claim(scene.job(), scene.claimId(name(), manner));
            case BEGIN -> store.begin(scene.fence(manner), RaceScene.kind(scene.claim(manner)));
            case WRITE -> store.writes.write(scene.fence(manner));
            case COMPLETE -> store.write(scene.fence(manner), new Decision.Complete("pr-" + scene.job()));
            case RESCHEDULE ->
                store.write(scene.fence(manner), new Decision.Reschedule(NextAction.RECONCILE, Duration.ZERO, why));
            case FAIL -> store.write(scene.fence(manner), new Decision.Fail("card_gone"));
            case REVIEW -> store.write(scene.fence(manner), new Decision.Review(ReviewReason.OUTCOME_UNKNOWN, why));
            case OBSERVE -> observe(store, scene.unheard(manner));
            case CANCEL -> store.cancels.cancel(scene.key());
            case RESOLVE -> scene.resolve(store, manner);
        };
    }

    private static FencedCalls.Stored observe(StoreFixture store, RefundAttemptsRecord call) {
        Fence fence = RaceScene.fence(call);
        NextAction kind = RaceScene.kind(call);
        ProviderOutcome outcome = kind == NextAction.SEND ? StoreFixture.succeeded(fence) : new NotFound("by key");
        return store.answered(fence, kind, outcome);
    }

    /** Whose step it is, where that is not plain. */
    enum RaceManner {
        /** The step of whoever the start gives it to: the newest holder, the caller, the first who proposed. */
        PLAIN,
        /** The same execution once more, as when a step is delivered twice. */
        COPY,
        /** Somebody else's: another claimer, the holder before, another call's answer, another person. */
        OTHER;

        static RaceManner of(String words) {
            return valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
        }
    }
}
