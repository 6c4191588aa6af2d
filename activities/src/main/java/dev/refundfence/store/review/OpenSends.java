package dev.refundfence.store.review;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.DatabaseTrust.Check;
import dev.refundfence.rules.RefundFacts;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What a refund's sends, including those that the database may have lost, allow operators to decide. A refusal is null if nothing stops it. */
record OpenSends(RefundHistory history, ProviderContract contract) {

    private static final Refused UNADOPTED = new Refused(
            Obstacle.LOOK_UP_FIRST,
            "the database may have lost a send: once it is resumed with --new-database, use look_up_again first");

    /** Before a decision that takes the refund as unpaid by the provider, and ends its look-ups. */
    @Nullable
    Refused beforeEnd() {
        Refused refused = inFlight();
        return refused == null ? unasked() : refused;
    }

    /** Before the refund is booked as a provider's refund that did not answer our own send. */
    @Nullable
    Refused beforeOtherBooking() {
        return facts().lastUnansweredSendAt().isPresent() || facts().trust().mayBeBehind() ? beforeEnd() : null;
    }

    /** Before the refund's outflow is dismissed. Some providers execute it again when an unanswered send arrives. */
    @Nullable
    Refused beforeDismissal() {
        return contract.isFailureFinal() || facts().lastUnansweredSendAt().isEmpty() ? null : inFlight();
    }

    @Nullable
    Refused beforeResend() {
        Refused refused = inFlight();
        return refused == null && isKeyTooOld()
                ? new Refused(
                        Obstacle.KEY_TOO_OLD,
                        "the provider may have forgotten the key: a send now could be a second refund")
                : refused;
    }

    /** Whether a send is unanswered and no look-up since has got an answer either, or one may be lost and cannot be looked up. */
    boolean isProviderSilent() {
        return contract.lookup().findsWithoutId()
                ? facts().lastUnansweredSendAt()
                        .filter(sent -> !facts().isAnsweredSince(arrivesBy(sent)))
                        .isPresent()
                : facts().doubt() != null;
    }

    private @Nullable Refused inFlight() {
        if (facts().trust().check() == Check.FAILED) {
            return UNADOPTED;
        }
        if (facts().trust().check() == Check.RESTARTED) {
            return new Refused(
                    Obstacle.TOO_EARLY,
                    "the database has just restarted, and is checked for lost sends; decide in a minute");
        }
        Duration untilArrived = DatabaseClock.between(
                history.now(), facts().lastSendBegunAt().map(this::arrivesBy).orElse(null));
        return untilArrived.isPositive() && !isEverySendDeclined() && !waitsAfterFailure()
                ? new Refused(
                        Obstacle.TOO_EARLY,
                        "a send may still be carried out; decide in " + OperatorText.time(untilArrived),
                        untilArrived)
                : null;
    }

    // Only a refund in review can be looked up again.
    private @Nullable Refused unasked() {
        return isInReview()
                        && contract.lookup().findsWithoutId()
                        && !history.isAccountGone()
                        && facts().lacksLookUp(this::arrivesBy)
                ? new Refused(
                        Obstacle.LOOK_UP_FIRST,
                        "a send may have been carried out after the last look-up: use look_up_again first")
                : null;
    }

    private boolean isKeyTooOld() {
        // The age of a key whose refund has failed does not matter, because the next send replaces that key.
        return (!history.hasFailedForNow() && facts().isKeyTooOld(contract, history.now()))
                || facts().trust().mayLostKeyHaveExpired(contract, history.now());
    }

    // RefundPolicy opens such a review only when no recorded send can be carried out any more.
    private boolean waitsAfterFailure() {
        return isInReview() && facts().doubt() == null && history.hasFailedForNow();
    }

    private boolean isEverySendDeclined() {
        return facts().doubt() == null && !facts().hasSendInDoubt(contract) && facts().hasDeclinedSend();
    }

    // Our records lack a lost send, so only a read can show it. That takes the visibility delay on top of its flight.
    private Instant arrivesBy(Instant sent) {
        return sent.plus(facts().doubt() == null ? contract.timeLimits().maxInFlight() : contract.sendShowsWithin());
    }

    private boolean isInReview() {
        return RefundState.of(history.row().getState()) == RefundState.MANUAL_REVIEW;
    }

    private RefundFacts facts() {
        return history.facts();
    }
}
