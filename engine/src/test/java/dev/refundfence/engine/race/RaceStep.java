package dev.refundfence.engine.race;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.Locale;

/**
 * The steps that can change a refund or affect its next change: the real code, called with what was known at the start.
 */
enum RaceStep {
    CLAIM,
    /** A claim that is made because the lease has expired. */
    TAKEOVER,
    BEGIN,
    /** The holder's write, which evaluates the evidence. The next four are the same write with a forced decision. */
    WRITE,
    COMPLETE,
    RESCHEDULE,
    FAIL,
    REVIEW,
    /** Stores the response to a call that has no result yet. */
    OBSERVE,
    CANCEL,
    /** An operator approves another operator's proposal. */
    RESOLVE;

    static RaceStep of(String words) {
        return valueOf(words.toUpperCase(Locale.ROOT));
    }

    /** Takes the step and returns the code of its result, such as {@code already_applied}. */
    String by(RaceScene scene, RaceManner manner) {
        return word(answer(scene, manner));
    }

    static String word(Object answer) {
        return switch (answer) {
            case ResolutionResult.Rejected rejected ->
                rejected.obstacle().name().toLowerCase(Locale.ROOT);
            case ResolutionResult.Applied applied -> applied.alreadyApplied() ? "already_applied" : "applied";
            default -> ResultCode.of(answer);
        };
    }

    private Object answer(RaceScene scene, RaceManner manner) {
        StoreFixture store = scene.store();
        Explanation why = Explanation.because("for this test");
        return switch (this) {
            case CLAIM, TAKEOVER -> store.claim(scene.job(), scene.claimId(name(), manner));
            case BEGIN -> store.begin(scene.fence(manner), RaceScene.kind(scene.claim(manner)));
            case WRITE -> store.writes.write(scene.fence(manner));
            case COMPLETE -> store.write(scene.fence(manner), new Decision.Complete("pr-" + scene.job()));
            case RESCHEDULE ->
                store.write(scene.fence(manner), new Decision.Reschedule(NextAction.RECONCILE, Duration.ZERO, why));
            case FAIL -> store.write(scene.fence(manner), new Decision.Fail("card_gone"));
            case REVIEW ->
                store.write(scene.fence(manner), new Decision.ManualReview(ReviewReason.OUTCOME_UNKNOWN, why));
            case OBSERVE -> observe(store, scene.unheard(manner));
            case CANCEL -> store.cancel(scene.key());
            case RESOLVE -> scene.resolve(manner);
        };
    }

    private static StoreOutcome observe(StoreFixture store, RefundAttemptsRecord call) {
        Fence fence = RaceScene.fence(call);
        NextAction kind = RaceScene.kind(call);
        ProviderOutcome outcome = kind == NextAction.SEND ? StoreFixture.succeeded(fence) : new NotFound("by key");
        return store.storeResponse(fence, kind, outcome);
    }

    /** Who takes a step. */
    enum RaceManner {
        /** The usual actor: the newest holder, the caller, or the first operator who proposed. */
        PLAIN,
        /** The same execution once more, as when a step is delivered twice. */
        COPY,
        /** Another actor: another claimer, the previous holder, another call's response, or another operator. */
        OTHER;

        static RaceManner of(String words) {
            return valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
        }
    }
}
