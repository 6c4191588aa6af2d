package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.fence.rules.Decision.Complete;
import dev.refundfence.engine.fence.rules.Decision.Explanation;
import dev.refundfence.engine.fence.rules.Decision.Fail;
import dev.refundfence.engine.fence.rules.Decision.ManualReview;
import dev.refundfence.engine.fence.rules.Decision.Reschedule;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to an open refund after a provider call: a <em>send</em>, which asks the provider to pay, or a <em>lookup</em> of
 * its outcome. A worker takes a <em>claim</em> on the refund for each call. <em>The key</em> is our idempotency key at the provider. This
 * is a pure function that runs under the row lock, in the transaction that writes its decision. What it cannot decide goes to manual
 * review, never to {@code fail} or another send.
 *
 * <p>An unknown outcome is looked up with {@link Backoff} until {@link ProviderContract.TimeLimits#unknownFor} has passed since the first
 * send: one day for the shipped providers. {@code docs/reference/refund-policy.md} lists every rule.
 */
public final class RefundPolicy {

    /** How long a refund waits for its payment's capture. A SEPA debit takes up to 14 business days, and this adds holidays. */
    private static final Duration MAX_WAIT_FOR_CAPTURE = Duration.ofDays(25);
    /** How long a refund waits for its seller to connect again. Operators must then decide, because the seller may be gone for good. */
    private static final Duration MAX_WAIT_FOR_SELLER = Duration.ofDays(7);

    /** A payment is read again after this fraction of the wait so far: an hour after a day. Its webhook ends the wait earlier. */
    private static final int CAPTURE_POLLS_PER_WAIT = 24;

    private static final String NO_SAFE_RESEND = "; a resend could pay twice";

    private final RefundFacts facts;
    private final ProviderContract contract;
    private final Instant now;
    private final AbsenceCheck absenceCheck;

    private RefundPolicy(RefundFacts facts, ProviderContract contract, Instant now) {
        this.facts = facts;
        this.contract = contract;
        this.now = now;
        this.absenceCheck = new AbsenceCheck(facts, contract);
    }

    /**
     * Decides the refund's next step. Never throws; {@code now} is database time.
     *
     * @param facts the refund's calls so far, including the current one
     * @param outcome the combined result of all that the provider has reported about the refund
     */
    public static Decision decide(RefundFacts facts, ProviderOutcome outcome, ProviderContract contract, Instant now) {
        RefundPolicy policy = new RefundPolicy(facts, contract, now);
        Decision decision = policy.decideOnOutcome(outcome);
        return decision instanceof ManualReview review ? policy.postponeReviewForLastLookup(review) : decision;
    }

    /**
     * The decision for a refund about which a hint has arrived during the call. For example, the webhook "succeeded" overtakes the response
     * "pending". That response is no answer to the webhook, so a lookup follows after {@code wait}, in place of the next poll or a review.
     */
    public static Decision lookUpInsteadOfResting(Decision decision, Duration wait) {
        return switch (decision) {
            case Reschedule later ->
                later.next() == NextAction.RECONCILE
                        ? new Reschedule(NextAction.RECONCILE, Backoff.shorter(wait, later.after()), later.why())
                        : later;
            case ManualReview review -> new Reschedule(NextAction.RECONCILE, wait, review.why());
            case Complete complete -> complete;
            case Fail fail -> fail;
            case Decision.PaidByChargeback paid -> paid;
        };
    }

    private Decision decideOnOutcome(ProviderOutcome outcome) {
        return switch (outcome) {
            // A success that matches the request is final, even if other sends are still unanswered.
            case Succeeded succeeded -> new Complete(succeeded.providerRefundId());
            case Pending pending -> onPending(pending);
            case Failed failed -> onFailed(failed);
            case Declined declined -> onDeclined(declined);
            case NotSent notSent -> onNotSent(notSent);
            case Unknown unknown -> onUnknown(unknown);
            case NotFound notFound -> onNotFound(notFound);
            // The lookup cannot tell which refund is ours, and a wrong guess could pay twice or not at all.
            case Ambiguous ambiguous ->
                review(ReviewReason.OUTCOME_UNKNOWN, "the lookup found " + ambiguous.candidates());
            // Money moved or will move, but not as requested: an operator must decide what to record.
            case Mismatch mismatch -> review(ReviewReason.AMOUNT_MISMATCH, "not as requested: " + mismatch.what());
        };
    }

    private Decision onPending(Pending pending) {
        // Example: our pending 50.00 are cancelled in the dashboard, and the provider deletes them. A wrong API key
        // finds nothing either, so the refund is neither failed nor sent again.
        if (AbsenceCheck.hasVanished(facts, contract)) {
            return review(ReviewReason.OUTCOME_UNKNOWN, "the provider accepted the refund, and no longer knows it");
        }
        // Example: Stripe has queued 45.00, and the seller disconnects. We can no longer learn how that refund ends.
        if (facts.isLatestCallStoppedBy(StopReason.SELLER_DISCONNECTED)) {
            String lost = "seller_disconnected: last seen as pending at the provider: " + pending.reason();
            return retryOrReview(
                    new NotSent(StopReason.SELLER_DISCONNECTED), new Explanation(lost, pending.providerRefundId()));
        }
        String text = "pending at the provider: " + pending.reason()
                + (pending.awaitsFunds() ? "; it waits for a top-up of the balance" : "");
        Explanation why = new Explanation(text, pending.providerRefundId());
        // A refund goes to review if it is pending for too long, but not while it waits for a top-up of the merchant's
        // balance, because operators are already shown those refunds. Nor does it while lookups are confirming
        // that it has vanished.
        if (!pending.awaitsFunds()
                && !facts.isLatestCallNotFound()
                && hasExpired(contract.timeLimits().pendingFor(), facts.timeLimitsStart())) {
            return new ManualReview(ReviewReason.PENDING_TOO_LONG, why);
        }
        Duration age = Duration.between(facts.timeLimitsStart().orElse(now), now);
        return new Reschedule(
                NextAction.RECONCILE, soonerIfUnanswered(contract.timeLimits().pendingPollDelay(age)), why);
    }

    /**
     * A lookup that got no answer is repeated before the next poll, at doubling intervals. For example, a webhook says "succeeded", and
     * the lookup that is to confirm it gets HTTP 503. The next poll may be a day away.
     */
    private Duration soonerIfUnanswered(Duration poll) {
        List<RefundFacts.Call> unanswered = facts.latestInconclusiveLookups();
        if (unanswered.isEmpty() || contract.lookup().ways().isEmpty()) {
            return poll;
        }
        return Backoff.shorter(
                poll,
                Backoff.longer(
                        lookupBackoff(), Duration.between(unanswered.getFirst().claimedAt(), now)));
    }

    private Decision onFailed(Failed failed) {
        // If only one send may have reached the provider, the failure is final. Some providers execute a failed refund
        // again when another send arrives, so after several sends, wait until none of them can arrive any more.
        boolean hasOtherSend = facts.sendsThatMayHaveArrived().size() > 1;
        if (!hasOtherSend
                || contract.key().resend().keepsFailedRefundsFailed()
                || isFailureAfterLastPossibleArrival()) {
            return onFinalFailure(failed);
        }
        String text = "failed (" + failed.code() + "), but another send may have arrived since";
        if (isUnknownForTooLong()) {
            return review(ReviewReason.OUTCOME_UNKNOWN, text);
        }
        return lookUpAfter(Backoff.longer(timeLeftForSendToArrive(), lookupBackoff()), text);
    }

    private Decision onFinalFailure(Failed failed) {
        ReviewReason reason = failed.reviewReason();
        if (reason == null) {
            return new Fail(failed.code());
        }
        String text = "failed (" + failed.code() + ")";
        // From the review, an operator can have the refund sent under a new key, so no send of ours may still be
        // under way. Unless the provider has accepted one of our sends, the failure may be that of a refund which
        // somebody made by hand under our key, and our own request may still be carried out.
        if (!facts.hasAcceptedSend() && !timeLeftForSendToArrive().isNegative()) {
            return lookUpAfter(
                    Backoff.longer(timeLeftForSendToArrive(), lookupBackoff()), text + ", but a send may still arrive");
        }
        return onRejectionThatMayPass(reason, text);
    }

    /**
     * Decides for a refund that the provider has not paid, for a cause that may end. For example, Stripe declines 30.00 for a dispute whose
     * webhook has not come yet. The checks before the next send find that dispute, and hold the refund. If they find none and the provider
     * declines again, an operator must look.
     */
    private Decision onRejectionThatMayPass(ReviewReason reason, String text) {
        return reason == ReviewReason.PAYMENT_DISPUTED && facts.isFirstSendTheLatest()
                ? new Reschedule(
                        NextAction.SEND,
                        Backoff.MIN_WAIT,
                        Explanation.because(text + "; the payment's disputes are checked"))
                : waitForCaptureOrReview(reason, text);
    }

    /**
     * Decides after a rejection that has certainly paid nothing. For example, Adyen shows no payments, and rejects 80.00 because their
     * capture is not through. Only another send can tell when it is: after an hour, and then at doubling intervals of up to a day.
     */
    private Decision waitForCaptureOrReview(ReviewReason reason, String rejection) {
        Instant since = facts.firstSentUnderAnyKeyAt();
        if (reason != ReviewReason.NOT_CAPTURED
                || since == null
                || hasExpired(MAX_WAIT_FOR_CAPTURE, Optional.of(since))) {
            return review(reason, rejection + "; our request paid nothing");
        }
        Duration pause =
                Backoff.longer(Duration.ofHours(1), Backoff.shorter(Duration.between(since, now), Duration.ofDays(1)));
        return new Reschedule(
                NextAction.SEND, pause, Explanation.because(rejection + "; the payment is not captured yet"));
    }

    private Decision onDeclined(Declined declined) {
        // A rejection is about one send. It ends the whole refund only if no other send can have paid, or if the
        // provider
        // stores its first response to a key, even a rejection: had an earlier send paid, it would have replayed that
        // success.
        String text = "declined (" + declined.code() + ")";
        if (contract.key().resend().storesRejections() && facts.hasDeclinedSend()) {
            return new Fail(declined.code());
        }
        if (!facts.everySendWasDeclined()) {
            return mayResendToLearnOutcome(declined)
                            && resendOrReview(text + ", and another send got no answer") instanceof Reschedule again
                    ? again
                    : onDeclinedButMayBePaid(text);
        }
        ReviewReason reason = declined.reviewReason();
        if (reason == null) {
            return new Fail(declined.code());
        }
        // The provider replayed its old rejection without evaluating the request, and the cause may have ended since.
        // The
        // next claim replaces the key (KeyRenewal). This applies only to a resend: the first send under a key cannot
        // get a replayed response, and must not start an endless series of new keys.
        if (declined.replayed()
                && facts.sendsThatMayHaveArrived().size() > 1
                && facts.action() == NextAction.SEND
                && !hasExpired(contract.timeLimits().pendingFor(), facts.timeLimitsStart())) {
            return new Reschedule(
                    NextAction.SEND,
                    Backoff.delayAfterTries(facts.sendsThatMayHaveArrived().size() - 1),
                    Explanation.because(
                            text + "; that is the provider's stored response, so it is sent under a new key"));
        }
        return onRejectionThatMayPass(reason, text);
    }

    /**
     * Whether a resend under the same key may settle a send that got no answer, although another send was rejected. For example, Stripe
     * rejects 45.00 for a low balance, and the response to the send after the top-up is lost. The resend gets the stored response, or makes the
     * one refund. Two rejections in a row show that the provider stores none, so a third send would settle nothing.
     */
    private boolean mayResendToLearnOutcome(Declined declined) {
        return declined.reviewReason() != null
                && facts.action() == NextAction.RECONCILE
                && absenceCheck.isConfirmed()
                && isResendAllowedNow()
                && facts.declinedSendsInARow() < 2;
    }

    private Decision onDeclinedButMayBePaid(String rejection) {
        String text = rejection + ", but another send may have been carried out";
        // Lookups that find nothing do not prove that nothing was paid, so this ends in review, never in failure.
        if (absenceCheck.isConfirmed() || isUnknownForTooLong()) {
            return review(ReviewReason.OUTCOME_UNKNOWN, text);
        }
        Duration wait = switch (facts.action()) {
            case SEND -> contract.lookup().visibilityDelay();
            case RECONCILE -> Backoff.longer(absenceCheck.untilNextLookup(now), lookupBackoff());
        };
        return lookUpAfter(wait, text);
    }

    private Decision onNotSent(NotSent notSent) {
        Explanation why = Explanation.because("not sent: " + notSent.why());
        SendRules.Consequence consequence = SendRules.consequence(notSent.reason());
        boolean mayHavePaid = !facts.undeclinedSendsThatMayHaveArrived().isEmpty();
        // A debit of 100.00 that was on its way and then failed leaves nothing to give back. A payment that is unpaid
        // at first sight goes to review: its id may be that of a failed try, after which the customer has paid.
        if (notSent.reason() == StopReason.CAPTURE_ENDED && facts.hasWaitedForCapture() && !mayHavePaid) {
            return new Fail(notSent.reason().word());
        }
        return switch (consequence.effect()) {
            case LOOKUP -> onUnknown(new Unknown(notSent.why()));
            case RETRY, WAIT -> retryOrReview(notSent, why);
            case REVIEW -> new ManualReview(consequence.review(), why);
            case REVIEW_UNLESS_SENT ->
                mayHavePaid ? retryOrReview(notSent, why) : new ManualReview(consequence.review(), why);
            case FAIL -> mayHavePaid ? retryOrReview(notSent, why) : endUnsent(notSent.reason());
        };
    }

    private static Decision endUnsent(StopReason reason) {
        return reason == StopReason.DISPUTE_LOST ? new Decision.PaidByChargeback() : new Fail(reason.word());
    }

    private Decision retryOrReview(NotSent notSent, Explanation why) {
        StopReason reason = notSent.reason();
        Wait before = facts.currentWait();
        Wait wait = before == null ? new Wait(reason, now) : before.afterCall(reason, now);
        // A stop for another cause than the wait's extends the time limit. Example: a refund waits for a capture, and
        // at the limit the provider is unreachable. The capture may have come meanwhile, so we keep retrying.
        Duration grace = reason == wait.cause() && !followsSettledReport(reason)
                ? Duration.ZERO
                : contract.timeLimits().unknownFor();
        if (!timeUntilReview(wait).plus(grace).isPositive() && !isFirstOverdueStopWithNewCause(reason, wait)) {
            return reviewAfterTimeLimit(wait, why);
        }
        int tries = facts.unsentCallsOfCurrentWait().size();
        Duration poll = contract.timeLimits().pollDelayIgnoringWebhooks(Math.max(0, tries - 1));
        Duration pause = switch (reason) {
            case NOT_CAPTURED ->
                Backoff.shorter(
                        timeUntilReview(wait),
                        Backoff.longer(poll, Duration.between(wait.since(), now).dividedBy(CAPTURE_POLLS_PER_WAIT)));
            case SELLER_DISCONNECTED -> Backoff.shorter(timeUntilReview(wait), poll);
            case STALLED -> Backoff.delayAfterTries(countFailedTries());
            default -> Backoff.atLeastRetryAfter(Backoff.delayAfterTries(tries), notSent);
        };
        return new Reschedule(actionToRetry(), Backoff.longer(Backoff.MIN_WAIT, pause), why);
    }

    /**
     * Whether this is the first call that was stopped after the wait's time limit, and for another cause than before. For example, a refund
     * waits a day until a webhook about its payment proves false, and its send then gets one 429. It is retried, not sent to review.
     */
    private boolean isFirstOverdueStopWithNewCause(StopReason reason, Wait wait) {
        Wait before = facts.waitBefore();
        return before != null
                && before.cause() != reason
                && reason == wait.cause()
                && countStopsAfterTimeLimit(wait) == 1;
    }

    /**
     * Whether the wait was for a report that is settled now, and the provider's list lags behind. For example, two refunds wait a day until
     * a false line is refuted. One is sent, and PayPal lists it only ten minutes later. The other has not waited a day for that list.
     */
    private boolean followsSettledReport(StopReason reason) {
        return reason == StopReason.REFUNDS_UNEXPLAINED
                && facts.unsentCallsOfCurrentWait().stream()
                        .anyMatch(call -> call.stopReason() == StopReason.EXTERNAL_MONEY_UNCONFIRMED);
    }

    /** For the backoff after a mishap of ours. Forty reads that found a debit still on its way are not forty failures. */
    private int countFailedTries() {
        return (int) facts.unsentCallsOfCurrentWait().stream()
                .filter(call -> !Wait.isAboutPayment(call.stopReason()))
                .count();
    }

    private long countStopsAfterTimeLimit(Wait wait) {
        Instant limit = now.plus(timeUntilReview(wait));
        return facts.unsentCallsOfCurrentWait().stream()
                .filter(call -> !call.claimedAt().isBefore(limit))
                .count();
    }

    // The time until the waiting refund goes to review. The limit restarts whenever sending is paused or resumed,
    // because nothing is sent during a pause.
    private Duration timeUntilReview(Wait wait) {
        ProviderContract.TimeLimits limits = contract.timeLimits();
        Duration limit = switch (wait.cause()) {
            case NOT_CAPTURED -> MAX_WAIT_FOR_CAPTURE;
            case SELLER_DISCONNECTED -> MAX_WAIT_FOR_SELLER;
            default -> limits.unknownFor();
        };
        Instant changed = facts.pauseChangedAt();
        Instant since = changed != null && changed.isAfter(wait.since()) ? changed : wait.since();
        return Duration.between(now, since.plus(limit));
    }

    // Although the current call was not made, an earlier send may have paid. The review reason is then OUTCOME_UNKNOWN.
    private Decision reviewAfterTimeLimit(Wait wait, Explanation why) {
        return new ManualReview(
                facts.undeclinedSendsThatMayHaveArrived().isEmpty()
                        ? SendRules.consequence(wait.cause()).review()
                        : ReviewReason.OUTCOME_UNKNOWN,
                why);
    }

    private NextAction actionToRetry() {
        // Retry a resend only while resending is still allowed. If the key expired during the outage, look up instead.
        boolean maySend = facts.sendsThatMayHaveArrived().isEmpty()
                || isResendAllowedNow()
                || (facts.everySendWasDeclined() && !contract.key().resend().storesRejections());
        // While a resend keeps being stopped, the unanswered send may arrive after all. Look it up once it no longer
        // can.
        Duration untilLookup = untilLastLookup();
        return maySend && (untilLookup == null || untilLookup.isPositive()) ? facts.action() : NextAction.RECONCILE;
    }

    private Decision onUnknown(Unknown unknown) {
        return switch (facts.action()) {
            // A lookup before the visibility delay finds nothing even if the money moved.
            case SEND -> lookUpAfter(contract.lookup().visibilityDelay(), "outcome unknown: " + unknown.why());
            case RECONCILE -> onInconclusiveLookup("the lookup was inconclusive: " + unknown.why());
        };
    }

    private Decision onInconclusiveLookup(String text) {
        if (!contract.lookup().findsWithoutId()
                && facts.sendsThatMayHaveArrived().isEmpty()) {
            // No send can have reached the provider, and it has no lookup that could confirm that, so send now.
            return onNoSendReachedProvider();
        }
        if (isOnlyAReportAgainstRejection()) {
            return lookUpAfter(Backoff.longer(absenceCheck.untilNextLookup(now), lookupBackoff()), text);
        }
        if (facts.hasDeclinedSend()) {
            // The provider declined an earlier send, so the refund counts as declined until a lookup finds it.
            return onDeclinedButMayBePaid(text);
        }
        if (isUnknownForTooLong()) {
            return review(ReviewReason.OUTCOME_UNKNOWN, text);
        }
        if (facts.isLookupUnsupported() && !facts.sendsThatMayHaveArrived().isEmpty()) {
            // The provider does not support the lookup, so only a resend can reveal the outcome, while it remembers
            // the key.
            return isResendAllowedNow() && resendOrReview(text) instanceof Reschedule again
                    ? again
                    : review(ReviewReason.OUTCOME_UNKNOWN, text);
        }
        // If a lookup needs the provider's refund id, resend under the same key instead: that gets the provider's
        // stored response, or pays the refund if the earlier send never arrived.
        return !contract.lookup().findsWithoutId() && isResendAllowedNow()
                ? resendOrReview(text)
                : lookUpAfter(lookupBackoff(), text);
    }

    /**
     * Whether the refund waits for the check of a report. For example, Stripe has rejected our only send, and a settlement file says that it
     * was paid. Once lookups have refuted that line, the rejection counts again, so the refund must not reach a review of its own before.
     */
    private boolean isOnlyAReportAgainstRejection() {
        Optional<Instant> since = facts.latestInconclusiveLookups().stream()
                .map(RefundFacts.Call::claimedAt)
                .findFirst();
        return facts.everySendWasDeclined()
                && contract.lookup().findsWithoutId()
                && since.isPresent()
                && !hasExpired(contract.timeLimits().unknownFor(), since);
    }

    private Decision onNotFound(NotFound notFound) {
        String text = "the provider did not find the refund (" + notFound.how() + ")";
        if (facts.sendsThatMayHaveArrived().isEmpty()) {
            return onNoSendReachedProvider();
        }
        if (!contract.lookup().findsWithoutId()) {
            // This provider finds a refund only by its own refund id, so "not found" proves nothing.
            return onInconclusiveLookup(text);
        }
        if (facts.hasDeclinedSend()) {
            return onDeclinedButMayBePaid("declined");
        }
        if (!absenceCheck.isConfirmed()) {
            // The refund may not be visible yet, and a resend now could pay twice.
            return lookUpAfter(
                    absenceCheck.untilNextLookup(now), text + "; too early or too few lookups to mean anything");
        }
        // Enough lookups have found nothing, but a resend is safe only while the provider still remembers the key.
        return isResendAllowedNow()
                ? resendOrReview(text)
                : review(ReviewReason.OUTCOME_UNKNOWN, text + NO_SAFE_RESEND);
    }

    /**
     * Puts a review off until an unanswered send can no longer arrive, and has been looked up once more. Operators could not end the refund
     * any earlier, and that lookup completes the refund if the send has arrived after all.
     */
    private Decision postponeReviewForLastLookup(ManualReview review) {
        Duration wait = untilLastLookup();
        // One try is enough, so that a lookup which is stopped again and again cannot put the review off for ever.
        boolean hasTriedLastLookup = facts.action() == NextAction.RECONCILE
                && wait != null
                && !facts.calls().getLast().claimedAt().isBefore(now.plus(wait));
        return wait == null || hasTriedLastLookup || facts.isLookupUnsupported()
                ? review
                : lookUpAfter(
                        Backoff.longer(Backoff.MIN_WAIT, wait),
                        review.why().text() + "; a send got no answer, so it is looked up once more");
    }

    /** The time until an unanswered send can no longer arrive, when a last lookup is due; null if none is needed or possible. */
    private @Nullable Duration untilLastLookup() {
        boolean isNeeded =
                contract.lookup().findsWithoutId() && facts.needsLookupAfterUnansweredSend(this::latestArrivalOfSend);
        return isNeeded
                ? Duration.between(
                        now, latestArrivalOfSend(facts.lastUnansweredSendAt().orElseThrow()))
                : null;
    }

    /** Decides for a refund of which no send can have reached the provider. The fencing token keeps older claims from sending. */
    private Decision onNoSendReachedProvider() {
        String text = "no send can have reached the provider";
        // If a worker dies before its send, another takes the refund over, looks it up and arrives here. That can
        // repeat, so it needs backoff and a time limit, or it would loop unnoticed.
        Wait waiting = facts.currentWait();
        if (waiting != null && countStopsAfterTimeLimit(waiting) > 0) {
            return reviewAfterTimeLimit(waiting, Explanation.because(text + "; retried until the time limit"));
        }
        int repeats = countFailedTries() - 1;
        Duration wait = repeats <= 0 ? Duration.ZERO : Backoff.delayAfterTries(repeats);
        return new Reschedule(NextAction.SEND, wait, Explanation.because(text));
    }

    /** For a send that is confirmed absent or cannot be looked up: a resend under the same key, or a review if it is too late for one. */
    private Decision resendOrReview(String text) {
        // Resends and lookups could alternate for ever, so the first resend after the time limit for unknown outcomes
        // is the last.
        boolean wasLastResend = facts.lastSendBegunAt()
                .filter(begun -> hasExpired(contract.timeLimits().unknownFor(), facts.timeLimitsStart(), begun))
                .isPresent();
        if (wasLastResend) {
            return review(ReviewReason.OUTCOME_UNKNOWN, text + "; resent until the time limit");
        }
        // The first resend replaces a lost request. Later ones wait longer, as the provider may replay the same
        // response.
        Duration wait = facts.undeclinedSendsThatMayHaveArrived().size() == 1
                ? Backoff.MIN_WAIT
                : Backoff.equalToElapsed(sinceFirstUndeclinedSend());
        // If the key would be too old by the time of the resend, go to review now.
        return sinceFirstSend().plus(wait).compareTo(contract.resendWindow()) < 0
                ? new Reschedule(NextAction.SEND, wait, Explanation.because(text + "; the same key may be sent again"))
                : review(ReviewReason.OUTCOME_UNKNOWN, text + NO_SAFE_RESEND);
    }

    /** Whether the provider still remembers the key, so that a resend is safe. {@link SendRules} checks again just before the send. */
    private boolean isResendAllowedNow() {
        return facts.firstSentAt() != null && sinceFirstSend().compareTo(contract.resendWindow()) < 0;
    }

    /** Leaves out the time between a rejection and the next send, such as the wait for a top-up. */
    private Duration sinceFirstUndeclinedSend() {
        Instant start = facts.timeLimitsStart().orElse(now);
        return Backoff.shorter(sinceFirstSend(), Duration.between(start, now));
    }

    private Duration sinceFirstSend() {
        Instant first = facts.firstSentAt();
        return first == null ? Duration.ZERO : Duration.between(first, now);
    }

    /**
     * Whether the failure was reported when no send could still arrive at the provider. An earlier report may be outdated by a send that
     * arrived later and paid (docs/reference/fencing-guards.md, failed-looks-again).
     */
    private boolean isFailureAfterLastPossibleArrival() {
        return facts.lastSendBegunAt()
                .map(this::latestArrivalOfSend)
                .filter(facts::isFailureReportedAfter)
                .isPresent();
    }

    /** For how long the latest send may still reach the provider, zero included. Negative once it cannot, or if there was no send. */
    private Duration timeLeftForSendToArrive() {
        return facts.lastSendBegunAt()
                .map(begun -> Duration.between(now, latestArrivalOfSend(begun)))
                .orElse(Duration.ofNanos(-1));
    }

    private Instant latestArrivalOfSend(Instant sent) {
        return sent.plus(contract.timeLimits().maxInFlight());
    }

    private boolean isUnknownForTooLong() {
        return hasExpired(contract.timeLimits().unknownFor(), facts.outcomeUnknownSince());
    }

    private boolean hasExpired(Duration limit, Optional<Instant> since) {
        return hasExpired(limit, since, now);
    }

    /** A limit counts as expired at its exact end. False if {@code since} is empty. */
    private boolean hasExpired(Duration limit, Optional<Instant> since, Instant at) {
        return since.filter(start -> !at.isBefore(start.plus(limit))).isPresent();
    }

    private Duration lookupBackoff() {
        return Backoff.delayAfterTries(facts.latestInconclusiveLookups().size());
    }

    private static Decision lookUpAfter(Duration wait, String text) {
        return new Reschedule(NextAction.RECONCILE, wait, Explanation.because(text));
    }

    private static Decision review(ReviewReason reason, String text) {
        return new ManualReview(reason, Explanation.because(text));
    }
}
