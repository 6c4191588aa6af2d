package dev.refundfence.engine.refund;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.RefundColumns;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.EvidenceFold;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.refund.rules.Wait;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a decision about a refund needs: its row, its claims and the provider's reports. It is read after the row is locked.
 */
public final class RefundHistory {

    /** If the refund is locked, this is its live row, so that {@link #facts} includes this transaction's changes. */
    private final RefundJobsRecord row;

    private final Instant now;
    private final Pauses pauses;
    private final List<Claim> claims;
    private final Evidence evidence;

    RefundHistory(RefundJobsRecord row, Instant now, Pauses pauses, List<Claim> claims, Evidence evidence) {
        this.row = row;
        this.now = now;
        this.pauses = pauses;
        this.claims = claims;
        this.evidence = evidence;
    }

    /**
     * Whether sends to the refund's provider are paused.
     *
     * @param providerPauseReason null unless sends to the provider are paused, or recovery mode is on
     * @param changedAt when sends to the provider were last paused or resumed; null if never
     * @param lastDataLossAt see {@link DataLossReview}; null if the database has never lost data
     */
    record Pauses(
            @Nullable String providerPauseReason,
            boolean isRecoveryModeOn,
            @Nullable Instant changedAt,
            @Nullable Instant lastDataLossAt) {}

    /** A row of {@code refund_attempts}. */
    public record Claim(
            String claimId,
            RefundFacts.Call call,
            @Nullable String detail,
            Duration retryAfter,
            boolean endedInReview) {}

    /** The refund's observations. {@code ofEarlierKeys} holds those for an idempotency key that {@link KeyRenewal} has since replaced. */
    record Evidence(List<Observation> all, List<Observation> ofEarlierKeys, Map<Observation, Instant> unread) {}

    /**
     * Reads the refund's history. If the payment is not locked, use the result only for display. Even with the payment locked, the response
     * to a call in flight can be stored during the read, unless the refund is locked too.
     */
    public static RefundHistory read(Tx tx, Refund refund) {
        return RefundHistoryReader.read(tx, refund.row);
    }

    /**
     * Like {@link #read}, for displaying several refunds of one caller. Keeps their order. More refunds do not need more SQL statements.
     */
    public static List<RefundHistory> readAll(Tx tx, List<Refund> refunds) {
        return RefundHistoryReader.readAll(
                tx, refunds.stream().map(refund -> refund.row).toList());
    }

    RefundHistory with(List<Claim> newClaims, Evidence newEvidence) {
        return new RefundHistory(row, now, pauses, newClaims, newEvidence);
    }

    RefundHistory withUnread(Map<Observation, Instant> unread) {
        return with(claims, new Evidence(evidence.all(), evidence.ofEarlierKeys(), Map.copyOf(unread)));
    }

    public Refund row() {
        return new Refund(row);
    }

    /** The database's time. */
    public Instant now() {
        return now;
    }

    Pauses pauses() {
        return pauses;
    }

    /** The oldest first. */
    public List<Claim> claims() {
        return claims;
    }

    Evidence evidence() {
        return evidence;
    }

    /** Whether a report that no worker has evaluated yet proves the refund's success or failure, so that no provider call is needed. */
    public boolean hasUnevaluatedFinalOutcome() {
        return unread().keySet().stream()
                .filter(Observation::isProof)
                .map(Observation::outcome)
                .anyMatch(outcome ->
                        outcome instanceof ProviderOutcome.Succeeded || outcome instanceof ProviderOutcome.Failed);
    }

    /** Every report about the refund, the oldest first. */
    public List<Observation> observations() {
        return evidence.all();
    }

    /** The observations that no worker has evaluated yet, each with the time when it was flagged. */
    public Map<Observation, Instant> unread() {
        return evidence.unread();
    }

    /** Why the refund's next send is paused; null if it is not. */
    public @Nullable String pauseReason() {
        return pauses.providerPauseReason();
    }

    public boolean isInRecoveryMode() {
        return pauses.isRecoveryModeOn();
    }

    /** Returns the observation with this ID, which must be about this refund. */
    public Observation observation(long id) {
        return observations().stream()
                .filter(observation -> observation.id() == id)
                .findFirst()
                .orElseThrow();
    }

    /**
     * The facts that the rules decide on. They cover only the claims under the current idempotency key, because the time limits restart
     * with each key.
     */
    public RefundFacts facts() {
        List<RefundFacts.Call> calls = claims.stream()
                .map(Claim::call)
                .filter(call -> call.attempt().number() > row.getKeyRenewedAfterAttempt())
                .toList();
        Instant firstSentAt = row.getKeyRenewedAfterAttempt() == 0
                ? row.getFirstSentAt()
                : calls.stream()
                        .filter(call -> call.kind() == NextAction.SEND)
                        .flatMap(call -> Stream.ofNullable(call.calledAt()))
                        .findFirst()
                        .orElse(null);
        return new RefundFacts(
                row.getNextAction(),
                firstSentAt,
                calls,
                pauses.changedAt(),
                row.getWaitsFor() instanceof WaitsFor.Stopped(StopReason cause)
                        ? new Wait(cause, row.getWaitingSince())
                        : null,
                row.getFirstSentAt());
    }

    /**
     * The refund as an entry in {@link PaymentBooks}. Omits the time of sends that got no response, which is needed only to decide about
     * the payment's other refunds.
     */
    PaymentBooks.Refund asBooksEntry(RefundJobsRecord job) {
        return RefundColumns.toRefund(job, job.getFirstSentAt() != null && !hasUndeclinedSend(), null);
    }

    public boolean wasInReview() {
        return claims.stream().anyMatch(Claim::endedInReview);
    }

    /**
     * The observations that still count after the idempotency key was replaced. This excludes declines under earlier keys, and all reports
     * about a provider's refund that failed under an earlier key.
     */
    public List<Observation> observationsOfCurrentKey() {
        Set<String> failed = refundIdsFailedUnderEarlierKeys();
        return observations().stream()
                .filter(seen -> !failed.contains(seen.providerRefundId()))
                .filter(seen -> !(seen.outcome() instanceof ProviderOutcome.Declined
                        && evidence.ofEarlierKeys().contains(seen)))
                .toList();
    }

    /** The provider's IDs of the refunds that are proven to have failed under earlier idempotency keys. */
    public Set<String> refundIdsFailedUnderEarlierKeys() {
        return evidence.ofEarlierKeys().stream()
                .filter(earlier -> earlier.isProof() && earlier.outcome() instanceof ProviderOutcome.Failed)
                .map(Observation::providerRefundId)
                .collect(Collectors.toSet());
    }

    /** Whether the provider has proven that the refund failed under the current idempotency key, for a reason that allows another send. */
    public boolean hasRetryableFailure() {
        return EvidenceFold.fold(observationsOfCurrentKey(), ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED, true)
                        instanceof ProviderOutcome.Failed failed
                && failed.reviewReason() != null;
    }

    /**
     * The review reason of the provider's latest proven decline or failure, under any idempotency key. Null if there is no such report, or
     * if it needs no review.
     */
    public @Nullable ReviewReason reviewReasonOfLastRejection() {
        return observations().stream()
                .filter(Observation::isProof)
                .filter(seen -> seen.outcome() instanceof ProviderOutcome.Declined
                        || seen.outcome() instanceof ProviderOutcome.Failed)
                .max(Comparator.comparingLong(Observation::id))
                .map(last -> OutcomeColumns.reviewReason(last.outcome()))
                .orElse(null);
    }

    /** When the latest claim for a send was granted; the current time if there was none. */
    public Instant lastSendClaimedAt() {
        return claims.reversed().stream()
                .map(Claim::call)
                .filter(call -> call.kind() == NextAction.SEND)
                .map(RefundFacts.Call::claimedAt)
                .findFirst()
                .orElse(now);
    }

    /** Whether the provider may have processed one of our sends. */
    private boolean hasUndeclinedSend() {
        return claims.stream().map(Claim::call).anyMatch(RefundFacts.Call::isUndeclinedSendThatMayHaveArrived);
    }

    /** Whether a send with the current idempotency key may have been paid, because it was neither declined nor proven to have failed. */
    public boolean mayCurrentKeyHavePaid() {
        return !facts().undeclinedSendsThatMayHaveArrived().isEmpty() && !hasRetryableFailure();
    }

    /** Whether the latest claim found that the refund's account is no longer configured, so that the refund cannot be looked up. */
    public boolean isAccountNoLongerConfigured() {
        return !claims.isEmpty() && claims.getLast().call().stopReason() == StopReason.WRONG_ACCOUNT;
    }

    /** The outcome of the newest claim's provider call. Read from the database, so that all copies of the Temporal activity agree. */
    public ProviderOutcome outcomeOfNewestClaim() {
        Claim claim = claims.getLast();
        RefundFacts.Call call = claim.call();
        String why = Objects.requireNonNullElse(
                claim.detail(), call.isUnsent() ? "no call was started" : "no response was recorded");
        if (call.isUnsent()) {
            StopReason reason = Objects.requireNonNullElse(call.stopReason(), StopReason.STALLED);
            // Some stop reasons require a lookup next. Returning Unknown triggers that lookup, as it does for a call
            // that got no response.
            return SendRules.consequence(reason).effect() == SendRules.Effect.LOOKUP
                    ? new ProviderOutcome.Unknown(why)
                    : new ProviderOutcome.NotSent(reason, why, claim.retryAfter());
        }
        return observations().stream()
                .filter(observation ->
                        Objects.equals(observation.attempt(), call.attempt().number()))
                .map(Observation::outcome)
                .filter(outcome -> OutcomeKind.of(outcome) == call.outcome())
                .findFirst()
                .orElse(new ProviderOutcome.Unknown(why));
    }

    /** Whether a webhook or a settlement line needs a lookup, and arrived too late for the latest call to have checked it. */
    public boolean hasHintSinceCallBegan() {
        Instant began = claims.getLast().call().begunAt();
        return observations().stream()
                .filter(seen -> unread().getOrDefault(seen, began).isAfter(began))
                .filter(seen -> seen.kind() == ReportSource.EVENT || seen.kind() == ReportSource.SETTLEMENT)
                .anyMatch(seen -> !seen.isProof() || seen.outcome().equals(ProviderEvent.CHANGED));
    }
}
