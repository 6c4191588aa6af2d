package dev.refundfence.engine.review;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;

/** Decides refunds that are held for approval. Each answer is a word: {@code applied}, {@code repeated}, {@code rejected} or the obstacle. */
public final class Approver {

    private final Resolutions resolutions;

    public Approver(Engine engine) {
        resolutions = engine.resolutions;
    }

    /** What an approver is shown now. */
    public ReviewState look(RefundKey key) {
        return resolutions.reviewState(Scope.ALL, new Subject.OfRefund(key));
    }

    public String approve(ReviewState seen, String operator) {
        return word(resolutions.approve(
                Scope.ALL, seen.proposal(), seen.effect(), operator, Resolutions.DecisionMode.SINGLE));
    }

    public String reject(ReviewState seen, String reason, String operator) {
        return word(resolutions.reject(Scope.ALL, seen.proposal(), reason, operator));
    }

    private static String word(ResolutionResult answer) {
        return switch (answer) {
            case ResolutionResult.Applied applied -> applied.alreadyApplied() ? "repeated" : "applied";
            case ResolutionResult.AwaitingApproval waiting -> "waiting";
            case ResolutionResult.ProposalRejected rejected -> "rejected";
            case ResolutionResult.Rejected rejected -> rejected.obstacle().name();
        };
    }
}
