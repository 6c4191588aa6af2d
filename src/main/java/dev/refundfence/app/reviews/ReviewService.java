package dev.refundfence.app.reviews;

import dev.refundfence.app.WorkflowWaker;
import dev.refundfence.http.CallProblem;
import dev.refundfence.http.ProblemException;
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

/** What people may decide alone, what they may not, and who is woken after it. Thread-safe. */
final class ReviewService {

    private final Reviews reviews;
    private final Resolutions resolutions;
    private final FourEyes fourEyes;
    private final WorkflowWaker waking;

    ReviewService(Reviews reviews, Resolutions resolutions, FourEyes fourEyes, WorkflowWaker waking) {
        this.reviews = reviews;
        this.resolutions = resolutions;
        this.fourEyes = fourEyes;
        this.waking = waking;
    }

    /** The same desk, where no amount is small enough for one person: many small refunds are a large sum. */
    ReviewService forBulk() {
        return new ReviewService(reviews, resolutions, new FourEyes(Map.of()), waking);
    }

    /** {@code status}: {@code applied} or {@code awaiting_approval}. */
    record Outcome(long id, String status) {}

    Outcome resolve(RefundKey key, ResolutionBody body, String operator) {
        long attempt = body.seenAttempt();
        body.wanted();
        Reviews.Snapshot standing = reviews.snapshot(key);
        if (standing == null) {
            throw new ProblemException(CallProblem.NOT_FOUND, "there is no refund " + key);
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
        // No threshold can be compared with money of another currency.
        boolean foreign = body.movedCurrency() != null && !body.movedCurrency().equals(standing.currency());
        return told(
                foreign || fourEyes.areNeeded(proposal.resolution(), minor, standing.currency())
                        ? resolutions.propose(proposal)
                        : resolutions.applyAlone(proposal));
    }

    /** {@code effect}: what the approver was shown that it does to the money. */
    Outcome approve(long id, String effect, String operator) {
        List<ProposalSummary> found = reviews.proposals(List.of(id));
        if (found.isEmpty()) {
            return told(new NotFound());
        }
        String proposed = found.getFirst().effect();
        if (!proposed.equals(effect)) {
            throw new ProblemException(
                    OperatorProblem.REVIEW_CHANGED,
                    "look again: the effect of proposal " + id + " is '" + proposed + "', not the one you approved");
        }
        return told(resolutions.approve(id, operator));
    }

    private Outcome told(ResolutionAnswer answer) {
        return switch (answer) {
            case Applied applied -> woken(applied.id(), applied.status().jobId());
            case AlreadyApplied applied -> woken(applied.id(), applied.status().jobId());
            case AwaitingApproval waiting -> new Outcome(waiting.id(), "awaiting_approval");
            case ReviewChanged now ->
                throw new ProblemException(
                        OperatorProblem.REVIEW_CHANGED,
                        "look again: the refund is " + now.state().word() + " at attempt "
                                + now.attempt().number() + ", or a newer proposal was made"
                                + ", or evidence came that was not judged yet, or a failed refund"
                                + " lacks the provider's own proof of that success");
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
                        "the provider's refund of that id belongs to another refund");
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
                throw new ProblemException(CallProblem.NOT_FOUND, "there is no resolution of this id");
        };
    }

    private Outcome woken(long id, long jobId) {
        waking.wake(jobId);
        return new Outcome(id, "applied");
    }

    /**
     * When a second person is asked.
     *
     * @param above by currency, the largest amount in minor units that one person may decide about; a currency without one: none
     */
    record FourEyes(Map<String, Long> above) {

        FourEyes {
            // An environment variable's name is lower case by the time it is a key.
            above = above.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            entry -> entry.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
        }

        /** {@code minor}: the larger of what was ordered and what is said to have moved. */
        boolean areNeeded(Resolution resolution, long minor, String currency) {
            return switch (resolution) {
                case LOOK_UP_AGAIN -> false;
                case SEND_AGAIN -> true;
                case CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED, DISMISS -> minor > above.getOrDefault(currency, 0L);
            };
        }
    }
}
