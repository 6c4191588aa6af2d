package dev.refundfence.refund;

import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a look-up means for a refund that is closed and against which evidence came: one pure table. Only the provider's own word about
 * the very refund undoes what was booked. Everything that does not confirm the evidence is asked again, until the budget of an unknown
 * outcome is used up; then a person is told.
 */
public final class VerifyPolicy {

    private VerifyPolicy() {}

    /**
     * How the refund is closed.
     *
     * @param state {@code succeeded} or {@code failed}
     * @param providerRefundId what is booked; null unless it succeeded
     * @param lookUps how many claims verified it, the deciding one included
     * @param since since when the oldest unread evidence waits; null if none is left
     * @param successes as {@link #successes} finds them
     */
    public record Closed(
            RefundState state,
            @Nullable String providerRefundId,
            int lookUps,
            @Nullable Instant since,
            List<String> successes) {

        /** Takes a copy. */
        public Closed {
            successes = List.copyOf(successes);
        }
    }

    /**
     * What was told.
     *
     * @param lookUp by this look-up
     * @param proofs what else is proven, among the unread evidence
     * @param hints what else was told, among the same
     */
    public record Evidence(ProviderOutcome lookUp, List<ProviderOutcome> proofs, List<ProviderOutcome> hints) {

        /** Takes copies. */
        public Evidence {
            proofs = List.copyOf(proofs);
            hints = List.copyOf(hints);
        }
    }

    /**
     * The provider's ids under which money may be out: of each success that was ever told, read or not, without those that are proven to
     * have failed. Their money is back, unless the provider executes again what had failed.
     */
    public static List<String> successes(
            List<ProviderOutcome> told, List<ProviderOutcome> proven, ProviderContract contract) {
        Set<String> failed = contract.key().resend().leavesFailedAlone() ? ids(proven, Failed.class) : Set.of();
        return ids(told, Succeeded.class).stream()
                .filter(id -> !failed.contains(id))
                .toList();
    }

    private static Set<String> ids(List<ProviderOutcome> told, Class<? extends ProviderOutcome> kind) {
        return told.stream()
                .filter(kind::isInstance)
                .map(ProviderOutcome::namedRefundId)
                .collect(Collectors.toSet());
    }

    /** What became of the look-up; {@code now} is the database's time. */
    public static VerifyDecision decide(Closed closed, Evidence told, ProviderContract contract, Instant now) {
        return switch (closed.state()) {
            case SUCCEEDED -> {
                // Before any bounce: the money of one came back and that of the other is gone, so the balance must not
                // open.
                if (hasMovedTwice(closed)) {
                    yield new VerifyDecision.PaidTwice();
                }
                if (isStillAsBooked(closed, told)) {
                    yield new VerifyDecision.Refuted();
                }
                Failed bounce = bounce(closed, told);
                yield bounce == null ? unconfirmed(closed, contract, now) : new VerifyDecision.Returned(bounce.code());
            }
            case FAILED -> {
                if (hasEndedSince(told, contract)) {
                    yield new VerifyDecision.Refuted();
                }
                yield hasMoved(told) ? new VerifyDecision.Confirmed() : unconfirmed(closed, contract, now);
            }
            // No claim verifies a refund in another state, so this answer has no write that it fits.
            case READY, RUNNING, MANUAL_REVIEW, RETURNED, CANCELLED -> unconfirmed(closed, contract, now);
        };
    }

    /** Whether only "it changed" was told, and the look-up shows the booked success. */
    private static boolean isStillAsBooked(Closed closed, Evidence told) {
        return told.hints().contains(ProviderEvent.CHANGED)
                && told.lookUp() instanceof Succeeded still
                && still.providerRefundId().equals(closed.providerRefundId())
                && Stream.concat(told.proofs().stream(), told.hints().stream()).noneMatch(Failed.class::isInstance);
    }

    /** The failure of the very refund that is booked; null if none is proven. */
    private static @Nullable Failed bounce(Closed closed, Evidence told) {
        if (told.lookUp() instanceof Succeeded still && still.providerRefundId().equals(closed.providerRefundId())) {
            // One of the two is older than the other, and which one it is is not to be guessed.
            return null;
        }
        return concat(told).stream()
                .filter(Failed.class::isInstance)
                .map(Failed.class::cast)
                .filter(failed -> failed.providerRefundId().equals(closed.providerRefundId()))
                .findFirst()
                .orElse(null);
    }

    /** Whether there is a success beside the booked one. A hint is enough: it moves nothing, and a look-up may see one of the two only. */
    private static boolean hasMovedTwice(Closed closed) {
        return closed.successes().stream().anyMatch(id -> !id.equals(closed.providerRefundId()));
    }

    /**
     * Whether the refund whose success was told has failed by now: its money came back before anybody booked it. A failure is the end of a
     * refund, so the success is the older news; unless the provider executes again what had failed.
     */
    private static boolean hasEndedSince(Evidence told, ProviderContract contract) {
        return contract.key().resend().leavesFailedAlone()
                && told.lookUp() instanceof Failed end
                && Stream.concat(told.proofs().stream(), told.hints().stream())
                        .filter(Succeeded.class::isInstance)
                        .allMatch(success -> end.providerRefundId().equals(success.namedRefundId()));
    }

    private static boolean hasMoved(Evidence told) {
        return concat(told).stream().anyMatch(Succeeded.class::isInstance);
    }

    private static List<ProviderOutcome> concat(Evidence told) {
        return Stream.concat(Stream.of(told.lookUp()), told.proofs().stream()).toList();
    }

    private static VerifyDecision unconfirmed(Closed closed, ProviderContract contract, Instant now) {
        ProviderContract.TimeLimits timeLimits = contract.timeLimits();
        boolean usedUp =
                closed.since() != null && Duration.between(closed.since(), now).compareTo(timeLimits.unknownFor()) >= 0;
        return usedUp
                ? new VerifyDecision.GivenUp()
                : new VerifyDecision.Unconfirmed(timeLimits.pollAfter(closed.lookUps()));
    }
}
