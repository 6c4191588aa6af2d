package dev.refundfence.engine.refund.rules;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Ambiguous;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines all evidence about a running refund into one outcome. This is a pure function.
 *
 * <p>Responses, lookups and webhooks can arrive in any order. So observations are ranked by what they prove, not by when they were stored.
 * The first entry that applies decides:
 *
 * <ol>
 *   <li>Two different refunds succeeded, or one refund both succeeded and failed at a provider that may retry failed refunds. The outcome
 *       is {@code Ambiguous}, and an operator must review it.
 *   <li>A refund succeeded, and no final failure has undone that. The money was paid as requested.
 *   <li>The provider's refund does not match the request. Something else was paid, or will be.
 *   <li>The response to the current call is ambiguous. Ambiguous responses to earlier calls are ignored.
 *   <li>A refund is pending and not known to have failed, so it may still be paid.
 *   <li>Our refund failed without paying anything.
 *   <li>A send was declined, so that request pays nothing. Only the latest decline counts.
 *   <li>Otherwise, the outcome of the current call stands.
 * </ol>
 *
 * <p>Only a <em>proof</em>, such as the response to our own call, can decide a refund. A <em>hint</em>, such as most webhooks, never
 * completes or fails one. But a hint that money was paid turns the outcomes declined, not sent and not found into {@code Unknown}, so that
 * a lookup follows. A hint does not weaken a proven failure, because a lookup would only return that failure again.
 */
public final class EvidenceFold {

    private final List<ProviderOutcome> proofs;
    private final List<ProviderOutcome> hints;
    private final ProviderOutcome current;
    private final boolean failureIsFinal;

    private EvidenceFold(List<Observation> observations, ProviderOutcome current, boolean failureIsFinal) {
        this.current = current;
        this.failureIsFinal = failureIsFinal;
        long lastDeclined = observations.stream()
                .filter(EvidenceFold::isDeclined)
                .mapToLong(EvidenceFold::attempt)
                .max()
                .orElse(0);
        // The current call's outcome always counts as a proof.
        this.proofs = Stream.concat(
                        Stream.of(current),
                        observations.stream()
                                .filter(Observation::isProof)
                                .filter(proof -> !isDeclined(proof) || attempt(proof) == lastDeclined)
                                .map(Observation::outcome))
                .toList();
        this.hints = observations.stream()
                .filter(observation -> !observation.isProof())
                .map(Observation::outcome)
                .toList();
    }

    /**
     * Returns the one outcome to decide on. The order of {@code observations} does not matter.
     *
     * @param observations all stored observations about this refund
     * @param current the outcome of the provider call that was just made, which may also be among the observations
     * @param failureIsFinal whether a failed refund can never be paid later under the same ID. If so, a failure overrides a success
     */
    public static ProviderOutcome fold(
            List<Observation> observations, ProviderOutcome current, boolean failureIsFinal) {
        return new EvidenceFold(observations, current, failureIsFinal).strongestOutcome();
    }

    private static boolean isDeclined(Observation observation) {
        return observation.outcome() instanceof Declined;
    }

    private static long attempt(Observation observation) {
        return Objects.requireNonNullElse(observation.attempt(), 0L);
    }

    private ProviderOutcome strongestOutcome() {
        return successOrContradiction()
                .or(() -> findProof(Mismatch.class))
                .or(() -> Optional.of(current).filter(Ambiguous.class::isInstance))
                .or(this::stillPending)
                .or(() -> findProof(Failed.class))
                .orElseGet(this::fallbackOutcome);
    }

    private Optional<ProviderOutcome> successOrContradiction() {
        SortedSet<String> succeeded = provenRefundIds(Succeeded.class);
        boolean isUndoneByFailure = failureIsFinal
                && succeeded.size() == 1
                && provenRefundIds(Failed.class).containsAll(succeeded);
        if (succeeded.isEmpty() || isUndoneByFailure) {
            return Optional.empty();
        }
        boolean contradicted =
                succeeded.size() > 1 || provenRefundIds(Failed.class).contains(succeeded.first());
        return Optional.of(contradicted ? new Ambiguous(List.copyOf(succeeded)) : new Succeeded(succeeded.first()));
    }

    private Optional<ProviderOutcome> stillPending() {
        SortedSet<String> failed = provenRefundIds(Failed.class);
        SortedSet<String> open = provenRefundIds(Pending.class);
        open.removeAll(failed);
        if (open.size() > 1) {
            return Optional.of(new Ambiguous(List.copyOf(open)));
        }
        // A pending status without a refund ID refers to our idempotency key. If a refund with that key has failed, the
        // pending status is out of date.
        boolean pendingIsOutdated = open.isEmpty() && !failed.isEmpty();
        return proofs.stream()
                .filter(proof -> proof instanceof Pending && !pendingIsOutdated)
                .filter(pending -> open.isEmpty() || hasRefundIdIn(open, pending))
                // Among several pending statuses, prefer the one from the current call, because its reason is the most
                // recent.
                .min(preferringCurrent());
    }

    private static boolean hasRefundIdIn(SortedSet<String> ids, ProviderOutcome outcome) {
        String id = outcome.namedRefundId();
        return id != null && ids.contains(id);
    }

    private ProviderOutcome fallbackOutcome() {
        // A decline with a review reason is temporary, and an operator may have sent the refund again. If that new send
        // never reached the provider, ignore the old decline, so that the send is retried.
        ProviderOutcome outcome = findProof(Declined.class)
                .filter(decline ->
                        !(current instanceof ProviderOutcome.NotSent) || ((Declined) decline).reviewReason() == null)
                .orElse(current);
        return !(outcome instanceof Unknown) && hints.stream().anyMatch(EvidenceFold::suggestsPayout)
                ? new Unknown("unconfirmed_hint_against_" + outcome.word())
                : outcome;
    }

    private static boolean suggestsPayout(ProviderOutcome hint) {
        return hint instanceof Succeeded || hint instanceof Pending || hint instanceof Mismatch;
    }

    private Optional<ProviderOutcome> findProof(Class<? extends ProviderOutcome> kind) {
        return proofs.stream().filter(kind::isInstance).min(preferringCurrent());
    }

    /** Puts the current call's outcome first, and the others in a fixed order that does not depend on when they were stored. */
    private Comparator<ProviderOutcome> preferringCurrent() {
        return Comparator.<ProviderOutcome, Boolean>comparing(outcome -> !outcome.equals(current))
                .thenComparing(ProviderOutcome::toString);
    }

    private SortedSet<String> provenRefundIds(Class<? extends ProviderOutcome> kind) {
        return proofs.stream()
                .filter(kind::isInstance)
                .map(ProviderOutcome::namedRefundId)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
