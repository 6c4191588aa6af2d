package dev.refundfence.engine.refund.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.refund.rules.Decision.Complete;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.refund.rules.Decision.Fail;
import dev.refundfence.engine.refund.rules.Decision.ManualReview;
import dev.refundfence.engine.refund.rules.Decision.Reschedule;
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
 * Decides what happens to an open refund after a provider call (a send or a lookup). This is a pure function. It runs while the refund's
 * row is locked, in the transaction that writes the decision.
 *
 * <p>When the policy cannot decide, it moves the refund to manual review. It never guesses by failing the refund or by sending it again. An
 * unknown outcome is looked up with {@link Backoff} until {@link ProviderContract.TimeLimits#unknownFor} has passed since the first send,
 * which is one day for the built-in providers.
 *
 * <p>In this class, "the key" is the idempotency key that we send to the provider. {@code docs/reference/refund-policy.md} lists every
 * rule.
 */
public final class RefundPolicy {

    /** How long a refund waits for its payment to be captured. A SEPA debit takes up to 14 business days; the rest allows for holidays. */
    private static final Duration MAX_WAIT_FOR_CAPTURE = Duration.ofDays(25);
    /** How long a refund waits for its seller to reconnect. After that an operator decides, because the seller may never come back. */
    private static final Duration MAX_WAIT_FOR_SELLER = Duration.ofDays(7);

    /**
     * An uncaptured payment is read again after 1/24 of the wait so far: for example, after an hour once the refund has waited a day. The
     * provider's capture webhook ends the wait earlier.
     */
    private static final int CAPTURE_POLLS_PER_WAIT = 24;

    private static final String NO_SAFE_RESEND = "; sending again could refund the customer twice";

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
     * Decides the refund's next step. Never throws.
     *
     * @param facts the refund's calls so far, including the current one
     * @param outcome everything that the provider has reported about the refund, combined by {@link OutcomeRules}
     * @param now the database's time
     */
    public static Decision decide(RefundFacts facts, ProviderOutcome outcome, ProviderContract contract, Instant now) {
        RefundPolicy policy = new RefundPolicy(facts, contract, now);
        Decision decision = policy.decideOnOutcome(outcome);
        return decision instanceof ManualReview review ? policy.postponeReviewForLastLookup(review) : decision;
    }

    /**
     * Adjusts a decision when an unconfirmed report (a hint) arrived during the call. For example, the webhook "succeeded" arrives before
     * the response "pending". That response neither confirms nor refutes the webhook. So a lookup follows after {@code wait}, instead of
     * the next regular poll or a review.
     */
    public static Decision withLookupForNewHint(Decision decision, Duration wait) {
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
            // A success that matches the request is final, even if other sends have no response yet.
            case Succeeded succeeded -> new Complete(succeeded.providerRefundId());
            case Pending pending -> onPending(pending);
            case Failed failed -> onFailed(failed);
            case Declined declined -> onDeclined(declined);
            case NotSent notSent -> onNotSent(notSent);
            case Unknown unknown -> onUnknown(unknown);
            case NotFound notFound -> onNotFound(notFound);
            // The lookup cannot tell which refund is ours, and a wrong guess could pay twice or not at all.
            case Ambiguous ambiguous ->
                review(
                        ReviewReason.OUTCOME_UNKNOWN,
                        "the lookup could not tell whether this refund is among " + ambiguous.candidates());
            // The provider paid or will pay something other than we requested, so an operator must decide what to
            // record.
            case Mismatch mismatch ->
                review(
                        ReviewReason.AMOUNT_MISMATCH,
                        "the provider's refund differs from the request: " + mismatch.what());
        };
    }

    private Decision onPending(Pending pending) {
        // No lookup shows such a request, or that it was rejected.
        if (pending.equals(Pending.AWAITS_APPROVAL)) {
            return review(
                    ReviewReason.PROVIDER_APPROVAL,
                    "the provider holds the request for approval, and pays it once it is approved");
        }
        // Example: somebody cancels our pending refund of 50.00 in the dashboard, and the provider deletes it. A lookup
        // with a wrong API key would find nothing either, so we neither fail the refund nor send it again.
        if (AbsenceCheck.hasVanished(facts, contract)) {
            return review(ReviewReason.OUTCOME_UNKNOWN, "the provider accepted the refund, but can no longer find it");
        }
        // Example: Stripe has queued a refund of 45.00, and the seller disconnects. We can no longer learn its outcome.
        if (facts.isLatestCallStoppedBy(StopReason.SELLER_DISCONNECTED)) {
            String lost = "seller_disconnected: last seen as pending at the provider: " + pending.reason();
            return retryOrReview(
                    new NotSent(StopReason.SELLER_DISCONNECTED), new Explanation(lost, pending.providerRefundId()));
        }
        String text = "pending at the provider: " + pending.reason()
                + (pending.awaitsFunds() ? "; the refund is waiting for a balance top-up" : "");
        Explanation why = new Explanation(text, pending.providerRefundId());
        // A refund that stays pending too long needs review, with two exceptions. A refund that waits for a top-up is
        // already shown to operators. A refund that the latest lookup did not find needs more lookups first.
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
     * Shortens the wait after a lookup that got no response; the waits then double. For example, a webhook says "succeeded", and the lookup
     * that should confirm it gets HTTP 503. Without this, the next lookup could be a day away.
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
        // If only one send may have reached the provider, the failure is final. But some providers retry a failed
        // refund when another send arrives. So after several sends, wait until none of them can still arrive.
        boolean hasOtherSend = facts.sendsThatMayHaveArrived().size() > 1;
        if (!hasOtherSend
                || contract.key().resend().keepsFailedRefundsFailed()
                || isFailureAfterLastPossibleArrival()) {
            return onFinalFailure(failed);
        }
        String text = "failed (" + failed.code() + "), but another send may have reached the provider since then";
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
        // In the review, an operator can send the refund again with a new key, so none of our sends may still be in
        // flight. If the provider has not accepted any of our sends, the failure may belong to a refund that somebody
        // created by hand with our key. Our own request could then still arrive and be paid.
        if (!facts.hasAcceptedSend() && !timeLeftForSendToArrive().isNegative()) {
            return lookUpAfter(
                    Backoff.longer(timeLeftForSendToArrive(), lookupBackoff()),
                    text + ", but an earlier send may still reach the provider");
        }
        return onTemporaryDecline(reason, text);
    }

    /**
     * Handles a decline or failure whose cause may be temporary. For example, Stripe declines 30.00 because of a dispute whose webhook has
     * not arrived yet. The checks before the next send find the dispute and put the refund on hold. If they find no dispute and the
     * provider declines again, the refund needs review.
     */
    private Decision onTemporaryDecline(ReviewReason reason, String text) {
        return reason == ReviewReason.PAYMENT_DISPUTED && facts.isFirstSendTheLatest()
                ? new Reschedule(
                        NextAction.SEND,
                        Backoff.MIN_WAIT,
                        Explanation.because(text + "; checking the payment for disputes before the next send"))
                : waitForCaptureOrReview(reason, text);
    }

    /**
     * Handles a decline or failure that certainly paid nothing. For example, Adyen declines 80.00 because the payment is not captured yet.
     * We cannot read payments at Adyen, so only another send shows whether the capture is complete. The first retry follows after an hour,
     * and the waits then double, up to a day.
     */
    private Decision waitForCaptureOrReview(ReviewReason reason, String declineText) {
        Instant since = facts.firstSentUnderAnyKeyAt();
        if (reason != ReviewReason.NOT_CAPTURED
                || since == null
                || hasExpired(MAX_WAIT_FOR_CAPTURE, Optional.of(since))) {
            return review(reason, declineText + "; our request paid nothing");
        }
        Duration pause =
                Backoff.longer(Duration.ofHours(1), Backoff.shorter(Duration.between(since, now), Duration.ofDays(1)));
        return new Reschedule(
                NextAction.SEND, pause, Explanation.because(declineText + "; the payment is not captured yet"));
    }

    private Decision onDeclined(Declined declined) {
        // A decline applies to one send, and fails the whole refund only if no other send can have paid. That is also
        // certain if the provider always replays its first response to a key: had an earlier send been paid, the
        // provider would have replayed that success instead of declining.
        String text = "declined (" + declined.code() + ")";
        if (contract.key().resend().storesRejections() && facts.hasDeclinedSend()) {
            return new Fail(declined.code());
        }
        if (!facts.everySendWasDeclined()) {
            return mayResendToLearnOutcome(declined)
                            && resendOrReview(text + ", and another send got no response") instanceof Reschedule again
                    ? again
                    : onDeclinedButMayBePaid(text);
        }
        ReviewReason reason = declined.reviewReason();
        if (reason == null) {
            return new Fail(declined.code());
        }
        // The provider replayed an old decline without evaluating the request, and the cause may be gone by now. So we
        // send again, and the next claim replaces the key (see KeyRenewal). This applies only to a resend. The first
        // send with a key should never get a replayed response, and must not start an endless series of new keys.
        if (declined.replayed()
                && facts.sendsThatMayHaveArrived().size() > 1
                && facts.action() == NextAction.SEND
                && !hasExpired(contract.timeLimits().pendingFor(), facts.timeLimitsStart())) {
            return new Reschedule(
                    NextAction.SEND,
                    Backoff.delayAfterTries(facts.sendsThatMayHaveArrived().size() - 1),
                    Explanation.because(
                            text
                                    + "; the provider replayed an earlier response, so the next send uses a new idempotency key"));
        }
        return onTemporaryDecline(reason, text);
    }

    /**
     * Whether a resend with the same key can reveal the outcome of a send that got no response, although another send was declined.
     *
     * <p>For example, Stripe declines 45.00 because the balance is too low. We send again after the top-up, and the response is lost. A
     * resend either gets Stripe's stored response or creates the one refund. Two declines in a row show that the provider stored no
     * response, so a third send would reveal nothing.
     */
    private boolean mayResendToLearnOutcome(Declined declined) {
        return declined.reviewReason() != null
                && facts.action() == NextAction.RECONCILE
                && absenceCheck.isConfirmed()
                && isResendAllowedNow()
                && facts.declinedSendsInARow() < 2;
    }

    private Decision onDeclinedButMayBePaid(String declineText) {
        String text = declineText + ", but another send may have been paid";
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
        // Example: a direct debit of 100.00 was in progress and then failed, so there is nothing to refund. A payment
        // that was already unpaid when we first read it needs review instead. Its ID may belong to a failed payment
        // attempt, and the customer may have paid with a later one.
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
        // The time limit is extended if this call was stopped for a different reason than the wait itself. Example: a
        // refund waits for a capture, and the provider is unreachable just as the limit ends. The payment may have been
        // captured meanwhile, so we keep retrying.
        Duration grace = reason == wait.cause() && !followsResolvedReport(reason)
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
     * Whether this is the first call that was stopped after the time limit, and the reason is a new one. For example, a refund waits a day
     * until a webhook about its payment proves false, and its send then gets one HTTP 429. That send is retried, and needs no review.
     */
    private boolean isFirstOverdueStopWithNewCause(StopReason reason, Wait wait) {
        Wait before = facts.waitBefore();
        return before != null
                && before.cause() != reason
                && reason == wait.cause()
                && countStopsAfterTimeLimit(wait) == 1;
    }

    /**
     * Whether the refund first waited for a report to be checked, and now only waits for the provider's list of refunds to catch up.
     *
     * <p>For example, two refunds wait a day until a wrong line in a settlement file is refuted. The first is sent, and PayPal lists it
     * only ten minutes later. The second refund must not need review, because it has not waited a day for that list.
     */
    private boolean followsResolvedReport(StopReason reason) {
        return reason == StopReason.REFUNDS_UNEXPLAINED
                && facts.unsentCallsOfCurrentWait().stream()
                        .anyMatch(call -> call.stopReason() == StopReason.EXTERNAL_MONEY_UNCONFIRMED);
    }

    /** Counts the failures that increase the backoff. Waiting for the payment is not a failure, even if we have read it forty times. */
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

    // Returns the time until a waiting refund needs review. The limit restarts whenever sending is paused or resumed,
    // because nothing can be sent during a pause.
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

    // The current call was not made, but an earlier send may have been paid. In that case, the review reason is
    // OUTCOME_UNKNOWN.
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
        // A send that got no response may still arrive while its resend keeps being stopped. So look the refund up once
        // that send can no longer arrive.
        Duration untilLookup = untilLastLookup();
        return maySend && (untilLookup == null || untilLookup.isPositive()) ? facts.action() : NextAction.RECONCILE;
    }

    private Decision onUnknown(Unknown unknown) {
        return switch (facts.action()) {
            // A lookup before the end of the visibility delay may find nothing even though the refund was paid.
            // After a crash it is still worth making, because the provider has shown no sign of trouble.
            case SEND ->
                lookUpAfter(
                        facts.wasLastSendAbandoned()
                                ? Duration.ZERO
                                : contract.lookup().visibilityDelay(),
                        "outcome unknown: " + unknown.why());
            case RECONCILE -> onInconclusiveLookup("the lookup was inconclusive: " + unknown.why());
        };
    }

    private Decision onInconclusiveLookup(String text) {
        if (!contract.lookup().findsWithoutId()
                && facts.sendsThatMayHaveArrived().isEmpty()) {
            // No send can have reached the provider, and the provider has no lookup that could confirm this, so send
            // now.
            return onNoSendReachedProvider();
        }
        if (isCheckingReportAgainstDecline()) {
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
            // The provider has no lookup for this payment. Only a resend can reveal the outcome, and only while the
            // provider still remembers the key.
            return isResendAllowedNow() && resendOrReview(text) instanceof Reschedule again
                    ? again
                    : review(ReviewReason.OUTCOME_UNKNOWN, text);
        }
        // If a lookup needs the provider's refund ID, resend with the same key instead. The resend gets the provider's
        // stored response, or pays the refund if the earlier send never arrived.
        return !contract.lookup().findsWithoutId() && isResendAllowedNow()
                ? resendOrReview(text)
                : lookUpAfter(lookupBackoff(), text);
    }

    /**
     * Whether every send was declined, and the refund only waits for lookups to check a report that says otherwise.
     *
     * <p>For example, Stripe declined our only send, and a settlement file lists the refund as paid. Once lookups have refuted that line,
     * the decline applies again. Until then, the refund should not need review.
     */
    private boolean isCheckingReportAgainstDecline() {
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
            // This provider finds a refund only by its provider refund ID, so "not found" proves nothing.
            return onInconclusiveLookup(text);
        }
        if (facts.hasDeclinedSend()) {
            return onDeclinedButMayBePaid("declined");
        }
        if (!absenceCheck.isConfirmed()) {
            // This "not found" proves nothing. The resend is safe only because the provider remembers the key.
            if (facts.wasLastSendAbandoned()
                    && isResendAllowedNow()
                    && resendOrReview(text) instanceof Reschedule again) {
                return again;
            }
            // The refund may not be visible yet.
            return lookUpAfter(absenceCheck.untilNextLookup(now), text + "; more lookups are needed to confirm this");
        }
        // Enough lookups have found nothing, but a resend is safe only while the provider still remembers the key.
        return isResendAllowedNow()
                ? resendOrReview(text)
                : review(ReviewReason.OUTCOME_UNKNOWN, text + NO_SAFE_RESEND);
    }

    /**
     * Postpones a review until a send that got no response can no longer arrive, and has been looked up once more. Operators could not
     * finish the refund any earlier. If the send did arrive, that last lookup completes the refund, and no review is needed.
     */
    private Decision postponeReviewForLastLookup(ManualReview review) {
        Duration wait = untilLastLookup();
        // One attempt is enough. Otherwise a lookup that keeps being stopped would postpone the review forever.
        boolean hasTriedLastLookup = facts.action() == NextAction.RECONCILE
                && wait != null
                && !facts.calls().getLast().claimedAt().isBefore(now.plus(wait));
        return wait == null || hasTriedLastLookup || facts.isLookupUnsupported()
                ? review
                : lookUpAfter(
                        Backoff.longer(Backoff.MIN_WAIT, wait),
                        review.why().text() + "; a send got no response, so one more lookup follows");
    }

    /** The time until the last lookup is due, when a send without a response can no longer arrive; null if none is needed or possible. */
    private @Nullable Duration untilLastLookup() {
        boolean isNeeded =
                contract.lookup().findsWithoutId() && facts.needsLookupAfterUnansweredSend(this::latestArrivalOfSend);
        return isNeeded
                ? Duration.between(
                        now, latestArrivalOfSend(facts.lastUnansweredSendAt().orElseThrow()))
                : null;
    }

    /**
     * Handles a refund whose sends cannot have reached the provider. Sending is safe, because the fence stops older claims from sending.
     */
    private Decision onNoSendReachedProvider() {
        String text = "nothing has been sent to the provider yet";
        // If a worker crashes before its send, another worker takes over, looks the refund up and arrives here. That
        // can happen repeatedly, so it needs a backoff and a time limit. Otherwise the refund would loop unnoticed.
        Wait waiting = facts.currentWait();
        if (waiting != null && countStopsAfterTimeLimit(waiting) > 0) {
            return reviewAfterTimeLimit(waiting, Explanation.because(text + "; retried until the time limit"));
        }
        int repeats = countFailedTries() - 1;
        Duration wait = repeats <= 0 ? Duration.ZERO : Backoff.delayAfterTries(repeats);
        return new Reschedule(NextAction.SEND, wait, Explanation.because(text));
    }

    /**
     * Handles a send that lookups have not found, or that cannot be looked up. Resends with the same key, or starts a review if it is too
     * late for a resend.
     */
    private Decision resendOrReview(String text) {
        // Resends and lookups could alternate forever. So the first resend after the time limit for unknown outcomes is
        // also the last.
        boolean wasLastResend = facts.lastSendBegunAt()
                .filter(begun -> hasExpired(contract.timeLimits().unknownFor(), facts.timeLimitsStart(), begun))
                .isPresent();
        if (wasLastResend) {
            return review(ReviewReason.OUTCOME_UNKNOWN, text + "; resent until the time limit");
        }
        // The first resend replaces a lost request, so it follows quickly. Later resends wait longer, because the
        // provider may only replay the same response.
        Duration wait = facts.undeclinedSendsThatMayHaveArrived().size() == 1
                ? Backoff.MIN_WAIT
                : Backoff.equalToElapsed(sinceFirstUndeclinedSend());
        // If the key would be too old by the time of the resend, start the review now.
        return sinceFirstSend().plus(wait).compareTo(contract.resendWindow()) < 0
                ? new Reschedule(
                        NextAction.SEND,
                        wait,
                        Explanation.because(text + "; resending with the same idempotency key is safe"))
                : review(ReviewReason.OUTCOME_UNKNOWN, text + NO_SAFE_RESEND);
    }

    /** Whether the provider still remembers the key, so that a resend is safe. {@link SendRules} checks again just before the send. */
    private boolean isResendAllowedNow() {
        return facts.firstSentAt() != null && sinceFirstSend().compareTo(contract.resendWindow()) < 0;
    }

    /** The time since the first send, not counting the time between a decline and the next send, such as a wait for a top-up. */
    private Duration sinceFirstUndeclinedSend() {
        Instant start = facts.timeLimitsStart().orElse(now);
        return Backoff.shorter(sinceFirstSend(), Duration.between(start, now));
    }

    private Duration sinceFirstSend() {
        Instant first = facts.firstSentAt();
        return first == null ? Duration.ZERO : Duration.between(first, now);
    }

    /**
     * Whether the failure was reported after every send must have arrived. An earlier report can be out of date, because a send that
     * arrives later can make the provider retry the failed refund and pay it.
     */
    private boolean isFailureAfterLastPossibleArrival() {
        return facts.lastSendBegunAt()
                .map(this::latestArrivalOfSend)
                .filter(facts::isFailureReportedAfter)
                .isPresent();
    }

    /** How much longer the latest send may take to reach the provider. Zero still counts. Negative once it is too late, or with no send. */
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
