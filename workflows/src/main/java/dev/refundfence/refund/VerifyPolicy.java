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
 * Decides what a look-up means for a closed refund that evidence contradicts. It is a pure function. Only proof about that same
 * refund reverses a booking. Unconfirmed evidence is looked up again until {@code unknownFor} has passed; then an operator is
 * notified.
 */
public final class VerifyPolicy {

    private VerifyPolicy() {}

    /**
     * A closed refund.
     *
     * @param state {@code succeeded} or {@code failed}
     * @param providerRefundId the booked id; null unless it succeeded
     * @param lookUps how many claims verified it, including the current one
     * @param since when the oldest unread evidence arrived; null if there is none
     * @param successes the result of {@link VerifyPolicy#successes}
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
     * The evidence to decide on.
     *
     * @param lookUp the outcome of this look-up
     * @param proofs the unread proofs
     * @param hints the unread hints
     */
    public record Evidence(ProviderOutcome lookUp, List<ProviderOutcome> proofs, List<ProviderOutcome> hints) {

        /** Takes copies. */
        public Evidence {
            proofs = List.copyOf(proofs);
            hints = List.copyOf(hints);
        }
    }

    /**
     * The provider's refund ids that may have paid out: every reported success, read or not, except those proven to have failed.
     * If the provider executes failed refunds again, those count too.
     */
    public static List<String> successes(
            List<ProviderOutcome> reported, List<ProviderOutcome> proven, ProviderContract contract) {
        Set<String> failed = contract.key().resend().leavesFailedAlone() ? ids(proven, Failed.class) : Set.of();
        return ids(reported, Succeeded.class).stream()
                .filter(id -> !failed.contains(id))
                .toList();
    }

    private static Set<String> ids(List<ProviderOutcome> reported, Class<? extends ProviderOutcome> kind) {
        return reported.stream()
                .filter(kind::isInstance)
                .map(ProviderOutcome::namedRefundId)
                .collect(Collectors.toSet());
    }

    /** Decides on a look-up. {@code now} is database time. */
    public static VerifyDecision decide(Closed closed, Evidence evidence, ProviderContract contract, Instant now) {
        return switch (closed.state()) {
            case SUCCEEDED -> {
                // Check this before a return: if one payout came back and another did not, the balance must not reopen.
                if (hasMovedTwice(closed)) {
                    yield new VerifyDecision.PaidTwice();
                }
                if (isStillAsBooked(closed, evidence)) {
                    yield new VerifyDecision.Refuted();
                }
                Failed returned = provenReturn(closed, evidence);
                yield returned == null
                        ? unconfirmed(closed, contract, now)
                        : new VerifyDecision.Returned(returned.code());
            }
            case FAILED -> {
                if (hasEndedSince(evidence, contract)) {
                    yield new VerifyDecision.Refuted();
                }
                yield hasMoved(evidence) ? new VerifyDecision.Confirmed() : unconfirmed(closed, contract, now);
            }
            // No claim verifies a refund in these states, so no write applies this decision.
            case READY, RUNNING, MANUAL_REVIEW, RETURNED, CANCELLED -> unconfirmed(closed, contract, now);
        };
    }

    /** Whether a webhook reported an unspecified change, nothing reported a failure, and the look-up shows the booked success. */
    private static boolean isStillAsBooked(Closed closed, Evidence evidence) {
        return evidence.hints().contains(ProviderEvent.CHANGED)
                && evidence.lookUp() instanceof Succeeded still
                && still.providerRefundId().equals(closed.providerRefundId())
                && Stream.concat(evidence.proofs().stream(), evidence.hints().stream())
                        .noneMatch(Failed.class::isInstance);
    }

    /** The proven failure of the booked refund; null if there is none. */
    private static @Nullable Failed provenReturn(Closed closed, Evidence evidence) {
        if (evidence.lookUp() instanceof Succeeded still
                && still.providerRefundId().equals(closed.providerRefundId())) {
            // The look-up still shows success, and we cannot know whether it or the failure is newer.
            return null;
        }
        return proven(evidence).stream()
                .filter(Failed.class::isInstance)
                .map(Failed.class::cast)
                .filter(failed -> failed.providerRefundId().equals(closed.providerRefundId()))
                .findFirst()
                .orElse(null);
    }

    /** Whether there is a success besides the booked one. A hint is enough: this moves no money, and a look-up may show only one. */
    private static boolean hasMovedTwice(Closed closed) {
        return closed.successes().stream().anyMatch(id -> !id.equals(closed.providerRefundId()));
    }

    /**
     * Whether the refund that was reported as a success has failed since, before it was booked. A failure is final, so the
     * success is the older report, unless the provider executes failed refunds again.
     */
    private static boolean hasEndedSince(Evidence evidence, ProviderContract contract) {
        return contract.key().resend().leavesFailedAlone()
                && evidence.lookUp() instanceof Failed end
                && Stream.concat(evidence.proofs().stream(), evidence.hints().stream())
                        .filter(Succeeded.class::isInstance)
                        .allMatch(success -> end.providerRefundId().equals(success.namedRefundId()));
    }

    private static boolean hasMoved(Evidence evidence) {
        return proven(evidence).stream().anyMatch(Succeeded.class::isInstance);
    }

    private static List<ProviderOutcome> proven(Evidence evidence) {
        return Stream.concat(Stream.of(evidence.lookUp()), evidence.proofs().stream())
                .toList();
    }

    private static VerifyDecision unconfirmed(Closed closed, ProviderContract contract, Instant now) {
        ProviderContract.TimeLimits timeLimits = contract.timeLimits();
        boolean expired =
                closed.since() != null && Duration.between(closed.since(), now).compareTo(timeLimits.unknownFor()) >= 0;
        return expired
                ? new VerifyDecision.GivenUp()
                : new VerifyDecision.Unconfirmed(timeLimits.pollAfter(closed.lookUps()));
    }
}
