package dev.refundfence.engine.fence.evidence;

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
 * Combines all evidence about a running refund into one outcome. Pure. Responses, lookups and webhooks arrive in any
 * order, so observations are ranked by what they prove and not by when they were stored:
 *
 * <ol>
 *   <li>successes of two different refunds, or both a success and a failure of one refund, where the provider may retry a failed refund:
 *       {@code Ambiguous}, for an operator to review
 *   <li>a success that no final failure has undone: money moved as requested
 *   <li>a mismatch: money moved, or will move, other than requested
 *   <li>an ambiguous response to the current call; ambiguous responses to earlier calls are ignored
 *   <li>a pending refund that is not known to have failed: it may still move money
 *   <li>a failure: our refund ended without moving money
 *   <li>the newest declined send: that request moves nothing
 *   <li>the outcome of the current call
 * </ol>
 *
 * <p>A <em>proof</em> is an observation that can decide a refund, such as the response to our own call. Any other, such as most webhooks, is a
 * <em>hint</em>, and never completes or fails a refund. But a hint that money moves turns declined, not-sent and not-found into
 * {@code Unknown}, so that the provider is asked next (a lookup). It does not weaken a proven failure, because a lookup would return that
 * same failure.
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
     * The one outcome to decide on; the same for every order of {@code observations}.
     *
     * @param observations all that is stored about this refund
     * @param current the outcome of the provider call that has just been made; may also be among the observations
     * @param failureIsFinal whether a refund that has failed can never pay under the same id, so that a failure overrides a success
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
        boolean cameBack = failureIsFinal
                && succeeded.size() == 1
                && provenRefundIds(Failed.class).containsAll(succeeded);
        if (succeeded.isEmpty() || cameBack) {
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
        // A pending status without a refund id refers to our idempotency key. If a refund with that key has failed, the
        // status is outdated.
        boolean pendingIsOutdated = open.isEmpty() && !failed.isEmpty();
        return proofs.stream()
                .filter(proof -> proof instanceof Pending && !pendingIsOutdated)
                .filter(pending -> open.isEmpty() || hasRefundIdIn(open, pending))
                // Of several pending statuses, prefer the current call's, because the reason that it gives is the
                // newest.
                .min(preferringCurrent());
    }

    private static boolean hasRefundIdIn(SortedSet<String> ids, ProviderOutcome outcome) {
        String id = outcome.namedRefundId();
        return id != null && ids.contains(id);
    }

    private ProviderOutcome fallbackOutcome() {
        // A decline with a review reason is temporary, and an operator may have had the refund sent again. If that new
        // send never reached the provider, ignore the old decline, so that the send is tried again.
        ProviderOutcome outcome = findProof(Declined.class)
                .filter(rejection ->
                        !(current instanceof ProviderOutcome.NotSent) || ((Declined) rejection).reviewReason() == null)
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
