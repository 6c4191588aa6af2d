package dev.refundfence.app.operator;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes operators' decisions about refunds and payments to {@link Resolutions}, which checks and applies them. Rejections are thrown as
 * {@link ProblemException}. Thread-safe.
 */
public final class ReviewService {

    private static final Logger LOG = LoggerFactory.getLogger(ReviewService.class);

    private final Resolutions resolutions;
    private final Resolutions.DecisionMode mode;

    public ReviewService(Resolutions resolutions, Resolutions.DecisionMode mode) {
        this.resolutions = resolutions;
        this.mode = mode;
    }

    /** A copy for a request that decides many refunds at once, in which some resolutions are not allowed. */
    public ReviewService forBulk() {
        return new ReviewService(resolutions, Resolutions.DecisionMode.BULK);
    }

    /** A copy whose decisions always wait for a second approval, even if the approval limits would exempt them. */
    public ReviewService withApproval() {
        return new ReviewService(resolutions, Resolutions.DecisionMode.SINGLE_WITH_APPROVAL);
    }

    /** A decision's ID and its status: {@code applied}, {@code awaiting_approval} or {@code rejected}. */
    public record Outcome(long id, Status status) {}

    public enum Status implements LowerCaseEnum {
        APPLIED,
        AWAITING_APPROVAL,
        REJECTED;

        @JsonValue
        @Override
        public String word() {
            return LowerCaseEnum.super.word();
        }
    }

    public ReviewState reviewStateOrThrow(Scope scope, Subject subject) {
        ReviewState state = resolutions.reviewState(scope, subject);
        if (state == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "no such refund or payment");
        }
        return state;
    }

    /** Loads the state of each entry's refund or payment, with a fixed number of SQL statements. */
    public Map<Subject, ReviewState> reviewStates(Scope scope, List<OpenReview> entries) {
        return resolutions.reviewStates(
                scope, entries.stream().map(OpenReview::subject).toList());
    }

    public Outcome applyOrPropose(Scope scope, Subject subject, ResolutionBody body, String operator) {
        return outcomeOrThrow(resolutions.propose(scope, body.toProposal(subject, operator), mode));
    }

    /** Approves another operator's proposed decision. {@code effect} must equal the description of it that the approver was shown. */
    public Outcome approve(Scope scope, long id, String effect, String operator) {
        return outcomeOrThrow(resolutions.approve(scope, id, effect, operator, mode));
    }

    public Outcome reject(Scope scope, long id, @Nullable String reason, String operator) {
        return outcomeOrThrow(resolutions.reject(scope, id, ResolutionBody.requireText("reason", reason), operator));
    }

    /** Converts and logs the engine's result. Throws a {@link ProblemException} for a rejection. */
    private static Outcome outcomeOrThrow(ResolutionResult answer) {
        Outcome outcome = switch (answer) {
            case ResolutionResult.Applied applied -> new Outcome(applied.id(), Status.APPLIED);
            case ResolutionResult.AwaitingApproval(long id) -> new Outcome(id, Status.AWAITING_APPROVAL);
            case ResolutionResult.ProposalRejected(long id) -> new Outcome(id, Status.REJECTED);
            case ResolutionResult.Rejected rejected -> throw toProblem(rejected);
        };
        LOG.info("Resolution {}: {}", outcome.id(), outcome.status().word());
        return outcome;
    }

    public static ProblemException toProblem(ResolutionResult.Rejected rejected) {
        ProblemCode code = rejected.obstacle() == ResolutionResult.Obstacle.NOT_FOUND
                ? RequestProblem.NOT_FOUND
                : OperatorProblem.valueOf(rejected.obstacle().name());
        return new ProblemException(code, rejected.detail(), rejected.retryAfter());
    }
}
