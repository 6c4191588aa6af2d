package dev.refundfence.store.review;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.DatabaseTrust.LossCheck;
import dev.refundfence.rules.RefundFacts;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Refuses decisions that are unsafe while a send of the refund may still reach the provider, including a send whose record a failover may
 * have lost. Methods that return a {@link Refused} return null if the decision is allowed.
 */
record InFlightSendRules(RefundHistory history, ProviderContract contract) {

    private static final Refused DATABASE_NOT_ADOPTED = new Refused(
            Obstacle.LOOK_UP_FIRST,
            "the database may have lost a send: once it is resumed with --new-database, use look_up_again first");

    /** For a decision that ends the refund as not paid by the provider, after which it is no longer looked up. */
    @Nullable
    Refused refusalToEndUnpaid() {
        Refused refused = refusalWhileInFlight();
        return refused == null ? refusalUntilLookedUp() : refused;
    }

    /** For booking the refund as a provider's refund that is not the result of our own send, which might then pay a second time. */
    @Nullable
    Refused refusalToBookOtherRefund() {
        return facts().lastUnansweredSendAt().isPresent() || facts().trust().mayBeBehind()
                ? refusalToEndUnpaid()
                : null;
    }

    /** For dismissing the refund's outflow. Some providers execute a failed refund again when an unanswered send arrives late. */
    @Nullable
    Refused refusalToDismiss() {
        return contract.isFailureFinal() || facts().lastUnansweredSendAt().isEmpty() ? null : refusalWhileInFlight();
    }

    @Nullable
    Refused refusalToResend() {
        Refused refused = refusalWhileInFlight();
        return refused == null && isKeyTooOld()
                ? new Refused(
                        Obstacle.KEY_TOO_OLD,
                        "the provider may have forgotten the key: a send now could be a second refund")
                : refused;
    }

    /** Whether the provider has answered neither a send nor any look-up since, or a send may be lost and cannot be looked up. */
    boolean isProviderSilent() {
        return contract.lookup().findsWithoutId()
                ? facts().lastUnansweredSendAt()
                        .filter(sent -> !facts().isAnsweredSince(latestArrival(sent)))
                        .isPresent()
                : facts().doubt() != null;
    }

    private @Nullable Refused refusalWhileInFlight() {
        if (facts().trust().check() == LossCheck.FAILED) {
            return DATABASE_NOT_ADOPTED;
        }
        if (facts().trust().check() == LossCheck.RESTARTED) {
            return new Refused(
                    Obstacle.TOO_EARLY,
                    "the database has just restarted, and is checked for lost sends; decide in a minute");
        }
        Duration untilArrived = DatabaseClock.timeLeft(
                history.now(),
                facts().lastSendBegunAt().map(this::latestArrival).orElse(null));
        return untilArrived.isPositive() && !isEverySendDeclined() && !isInReviewAfterFailure()
                ? new Refused(
                        Obstacle.TOO_EARLY,
                        "a send may still be carried out; decide in " + OperatorText.formatDuration(untilArrived),
                        untilArrived)
                : null;
    }

    // Demands a look-up after the last send. This applies only in review, because look_up_again is offered only there.
    private @Nullable Refused refusalUntilLookedUp() {
        return isInReview()
                        && contract.lookup().findsWithoutId()
                        && !history.isAccountGone()
                        && facts().lacksLookUp(this::latestArrival)
                ? new Refused(
                        Obstacle.LOOK_UP_FIRST,
                        "a send may have been carried out after the last look-up: use look_up_again first")
                : null;
    }

    private boolean isKeyTooOld() {
        // After a failure the key's age does not matter, because the next send uses a new provider key.
        return (!history.hasRetryableFailure() && facts().isKeyTooOld(contract, history.now()))
                || facts().trust().mayLostKeyHaveExpired(contract, history.now());
    }

    // RefundPolicy sends a failed refund to review only when no recorded send can be executed any more.
    private boolean isInReviewAfterFailure() {
        return isInReview() && facts().doubt() == null && history.hasRetryableFailure();
    }

    private boolean isEverySendDeclined() {
        return facts().doubt() == null && !facts().maySendHaveMovedMoney(contract) && facts().hasDeclinedSend();
    }

    // When a send can no longer arrive. A send that a failover lost shows only in a read, which adds the visibility
    // delay.
    private Instant latestArrival(Instant sent) {
        return sent.plus(facts().doubt() == null ? contract.timeLimits().maxInFlight() : contract.sendVisibleWithin());
    }

    private boolean isInReview() {
        return RefundState.of(history.row().getState()) == RefundState.MANUAL_REVIEW;
    }

    private RefundFacts facts() {
        return history.facts();
    }
}
