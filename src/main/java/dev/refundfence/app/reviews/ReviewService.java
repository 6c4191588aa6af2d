package dev.refundfence.app.reviews;

import dev.refundfence.app.WorkflowWaker;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionAnswer.AlreadyApplied;
import dev.refundfence.store.review.ResolutionAnswer.Ambiguous;
import dev.refundfence.store.review.ResolutionAnswer.Applied;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.ResolutionAnswer.KeyTooOld;
import dev.refundfence.store.review.ResolutionAnswer.NotFound;
import dev.refundfence.store.review.ResolutionAnswer.OwnResolution;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import dev.refundfence.store.review.ResolutionAnswer.TooEarly;
import dev.refundfence.store.review.Resolutions;
import dev.refundfence.store.review.Reviews;
import dev.refundfence.store.review.Reviews.ProposalSummary;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Applies or proposes resolutions under the four-eyes rule, and wakes the workflow afterwards. Thread-safe. */
public final class ReviewService {

    private final Reviews reviews;
    private final Resolutions resolutions;
    private final FourEyes fourEyes;
    private final WorkflowWaker waker;
    private final Reviewers reviewers;

    ReviewService(
            Reviews reviews, Resolutions resolutions, FourEyes fourEyes, WorkflowWaker waker, Reviewers reviewers) {
        this.reviewers = reviewers;
        this.reviews = reviews;
        this.resolutions = resolutions;
        this.fourEyes = fourEyes;
        this.waker = waker;
    }

    /** Returns this service without thresholds, because many small refunds add up to a large sum. */
    public ReviewService forBulk() {
        return new ReviewService(reviews, resolutions, new FourEyes(Map.of()), waker, reviewers);
    }

    /** {@code status}: {@code applied} or {@code awaiting_approval}. */
    public record Outcome(long id, String status) {}

    /** Whether a second operator must approve this resolution for this amount in minor units. */
    public boolean needsApproval(Resolution resolution, long minor, String currency) {
        return fourEyes.areNeeded(resolution, minor, currency);
    }

    /** The caller checks the operator's role. Refusals are thrown as {@link ProblemException}. */
    public Outcome resolve(RefundKey key, ResolutionBody body, String operator) {
        long attempt = body.seenAttempt();
        // Rejects an unknown resolution before the refund is read.
        body.wanted();
        Reviews.Snapshot standing = reviews.snapshot(key);
        if (standing == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund " + key);
        }
        Proposal.Moved moved = body.moved();
        Proposal proposal = new Proposal(
                new ExpectedVersion(standing.seen().jobId(), standing.seen().state(), new Attempt(attempt)),
                body.wanted(),
                body.grounds(),
                moved,
                operator);
        Long movedMinor = moved == null ? null : moved.minor();
        long minor = Math.max(standing.amountMinor(), movedMinor == null ? 0 : movedMinor);
        // The threshold cannot be compared with an amount in another currency.
        boolean foreign = body.movedCurrency() != null && !body.movedCurrency().equals(standing.currency());
        return toOutcome(
                foreign || fourEyes.areNeeded(proposal.resolution(), minor, standing.currency())
                        ? resolutions.propose(proposal)
                        : resolutions.applyAlone(proposal));
    }

    /** {@code effect} is the effect on the money, as it was shown to the approver. */
    public Outcome approve(long id, String effect, String operator) {
        List<ProposalSummary> found = reviews.proposals(List.of(id));
        if (found.isEmpty()) {
            return toOutcome(new NotFound());
        }
        String proposed = found.getFirst().effect();
        if (!proposed.equals(effect)) {
            throw new ProblemException(
                    OperatorProblem.REVIEW_CHANGED,
                    "look again: the effect of proposal " + id + " is '" + proposed + "', not the one you approved");
        }
        if (!reviews.isApplied(id)) {
            reviewers.requireReviewer(found.getFirst().proposedBy());
        }
        return toOutcome(resolutions.approve(id, operator));
    }

    private Outcome toOutcome(ResolutionAnswer answer) {
        return switch (answer) {
            case Applied applied -> wake(applied.id(), applied.status().jobId());
            case AlreadyApplied applied -> wake(applied.id(), applied.status().jobId());
            case AwaitingApproval waiting -> new Outcome(waiting.id(), "awaiting_approval");
            case ReviewChanged now ->
                throw new ProblemException(
                        OperatorProblem.REVIEW_CHANGED,
                        "look again: the refund is " + now.state().word() + " at attempt "
                                + now.attempt().number() + ", or a newer proposal was made"
                                + ", or new evidence has not been evaluated yet, or a failed refund"
                                + " lacks the provider's own proof of that success, or (paid_another_way) it is not owed:"
                                + " it was refused at acceptance, is paid already, or its provider may be paying it");
            case TooEarly early ->
                throw new ProblemException(
                        OperatorProblem.TOO_EARLY,
                        "a send may still be carried out; decide after " + early.retryAfter(),
                        early.retryAfter());
            case KeyTooOld old ->
                throw new ProblemException(
                        OperatorProblem.KEY_TOO_OLD,
                        "the provider may have forgotten the key: a send now could be a second refund");
            case Ambiguous taken ->
                throw new ProblemException(
                        OperatorProblem.PROVIDER_REFUND_ID_TAKEN,
                        "the provider's refund of that id belongs to another refund or payment");
            case ResolutionAnswer.OtherMoneyMoved(Money moved) ->
                throw new ProblemException(
                        OperatorProblem.MOVED_MINOR_INVALID,
                        "the provider says that " + moved + " moved: give moved_minor " + moved.minor()
                                + " and moved_currency " + moved.currency() + " (--moved, --moved-currency)");
            case ResolutionAnswer.LookUpFirst lost ->
                throw new ProblemException(
                        OperatorProblem.DATABASE_CHANGED,
                        "the database changed servers and may have lost a send: once it is resumed with --new-database, use look_up_again first");
            case ResolutionAnswer.ProviderUnknown(String name) ->
                throw new ProblemException(
                        OperatorProblem.PROVIDER_UNKNOWN,
                        "the refund's provider is not configured here: set or enable refunds.providers." + name);
            case OwnResolution own ->
                throw new ProblemException(
                        OperatorProblem.OWN_RESOLUTION, "another person must approve what you proposed");
            case NotFound none ->
                throw new ProblemException(RequestProblem.NOT_FOUND, "there is no resolution of this id");
        };
    }

    private Outcome wake(long id, long jobId) {
        waker.wake(jobId);
        return new Outcome(id, "applied");
    }

    /**
     * Decides whether a second operator must approve.
     *
     * @param above the largest amount in minor units that one operator may decide alone, by currency; zero if unlisted
     */
    record FourEyes(Map<String, Long> above) {

        FourEyes {
            // Spring lower-cases keys from environment variables.
            above = above.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            entry -> entry.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
        }

        /** {@code minor} is the larger of the ordered amount and the amount reported as moved. */
        boolean areNeeded(Resolution resolution, long minor, String currency) {
            return switch (resolution) {
                case LOOK_UP_AGAIN -> false;
                case SEND_AGAIN, PAID_ANOTHER_WAY -> true;
                case CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED, DISMISS -> minor > above.getOrDefault(currency, 0L);
            };
        }
    }
}
