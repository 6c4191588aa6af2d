package dev.refundfence.engine.fence;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.fence.evidence.EvidenceFold;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.fence.evidence.OutcomeColumns;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.fence.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ReportSource;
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
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a decision about a refund needs, read after its row is locked. A <em>claim</em> is one worker's turn to
 * call the provider for the refund, and an <em>observation</em> is a stored report from the provider, such as a response or a webhook.
 *
 * @param row the refund. If it is locked, its changes in this transaction show in {@link #facts}
 * @param now the database's time
 * @param claims oldest first
 */
public record RefundHistory(RefundJobsRecord row, Instant now, Pauses pauses, List<Claim> claims, Evidence evidence) {

    /**
     * What the refund's provider allows.
     *
     * @param providerPauseReason null unless sends to the provider are paused, or recovery mode is on
     * @param changedAt when sends to the provider were last paused or resumed; null if never
     * @param lastDataLossAt see {@link DataLossReview}; null if the database has never lost data
     */
    record Pauses(
            @Nullable String providerPauseReason,
            @Nullable Instant changedAt,
            @Nullable Instant lastDataLossAt) {}

    /** A row of {@code refund_attempts}. */
    record Claim(
            String claimId,
            RefundFacts.Call call,
            @Nullable String detail,
            Duration retryAfter,
            boolean endedInReview) {}

    /** {@code ofEarlierKeys}: the observations under an idempotency key (provider key) that {@link KeyRenewal} has since replaced. */
    record Evidence(List<Observation> all, List<Observation> ofEarlierKeys, Map<Observation, Instant> unread) {}

    /**
     * Reads the refund's history. Unless its payment is locked, use the history only for display, and decide nothing on it. The response to a
     * call in flight may be stored during the read even then, unless the refund is locked too.
     */
    public static RefundHistory read(DSLContext sql, RefundJobsRecord job) {
        return RefundHistoryReader.read(sql, job);
    }

    /** As {@link #read}, for display, of one caller's refunds in their order. The statements do not grow with the number of refunds. */
    public static List<RefundHistory> readAll(DSLContext sql, List<RefundJobsRecord> jobs) {
        return RefundHistoryReader.readAll(sql, jobs);
    }

    RefundHistory with(List<Claim> newClaims, Evidence newEvidence) {
        return new RefundHistory(row, now, pauses, newClaims, newEvidence);
    }

    RefundHistory withUnread(Map<Observation, Instant> unread) {
        return with(claims, new Evidence(evidence.all(), evidence.ofEarlierKeys(), Map.copyOf(unread)));
    }

    /** A copy of the stored row. */
    @Override
    public RefundJobsRecord row() {
        return row.original();
    }

    /** Every report about the refund, the oldest first. */
    public List<Observation> observations() {
        return evidence.all();
    }

    /** The observations that no worker has evaluated yet, each with when it became unread. */
    public Map<Observation, Instant> unread() {
        return evidence.unread();
    }

    /** Why the refund's next send is paused; null if it is not. */
    @Nullable
    String pauseReason() {
        return pauses.providerPauseReason();
    }

    /** The observation with this id, which must be about this refund. */
    public Observation observation(long id) {
        return observations().stream()
                .filter(observation -> observation.id() == id)
                .findFirst()
                .orElseThrow();
    }

    /**
     * The facts that the rules decide on. They cover only the claims under the current provider key, because time limits restart with each
     * key.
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
                Waits.waitOfStoppedCalls(row),
                row.getFirstSentAt());
    }

    /**
     * The refund as an entry in {@link PaymentBooks}. Leaves out the time of its unanswered sends, which only the rules for the
     * payment's other refunds need.
     */
    PaymentBooks.Refund asBooksEntry(RefundJobsRecord job) {
        return PaymentTables.toRefund(job, job.getFirstSentAt() != null && !hasUndeclinedSend(), null);
    }

    boolean wasInReview() {
        return claims.stream().anyMatch(Claim::endedInReview);
    }

    /**
     * The observations that still count after a key renewal: all but the rejections under earlier provider keys, and the reports about a
     * provider's refund that failed under such a key.
     */
    List<Observation> observationsOfCurrentKey() {
        Set<String> failed = refundIdsFailedUnderEarlierKeys();
        return observations().stream()
                .filter(seen -> !failed.contains(seen.providerRefundId()))
                .filter(seen -> !(seen.outcome() instanceof ProviderOutcome.Declined
                        && evidence.ofEarlierKeys().contains(seen)))
                .toList();
    }

    /** The provider's ids of the refunds that are proven to have failed under earlier provider keys. */
    Set<String> refundIdsFailedUnderEarlierKeys() {
        return evidence.ofEarlierKeys().stream()
                .filter(earlier -> earlier.isProof() && earlier.outcome() instanceof ProviderOutcome.Failed)
                .map(Observation::providerRefundId)
                .collect(Collectors.toSet());
    }

    /** Whether the provider has proven that its refund under the present key has failed, for a reason that allows another send. */
    public boolean hasRetryableFailure() {
        return EvidenceFold.fold(observationsOfCurrentKey(), ProviderOutcome.Unknown.LOOKUP_UNSUPPORTED, true)
                        instanceof ProviderOutcome.Failed failed
                && failed.reviewReason() != null;
    }

    /**
     * The review reason of the provider's newest proven rejection or failure, under any idempotency key; null if there is no such report, or
     * it needs no operator.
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

    /** When the newest claim for a send was granted; now if there is none. */
    Instant lastSendClaimedAt() {
        return claims.reversed().stream()
                .map(Claim::call)
                .filter(call -> call.kind() == NextAction.SEND)
                .map(RefundFacts.Call::claimedAt)
                .findFirst()
                .orElse(now);
    }

    /** Whether the provider may have carried out one of our sends. */
    private boolean hasUndeclinedSend() {
        return claims.stream().map(Claim::call).anyMatch(RefundFacts.Call::isUndeclinedSendThatMayHaveArrived);
    }

    /** Whether a send under the refund's present key is neither declined nor proven failed. */
    boolean mayCurrentKeyHavePaid() {
        return !facts().undeclinedSendsThatMayHaveArrived().isEmpty() && !hasRetryableFailure();
    }

    /**
     * Whether the newest claim found that the refund's account is no longer configured, so that the provider cannot be asked about the
     * refund.
     */
    public boolean isAccountNoLongerConfigured() {
        return !claims.isEmpty() && claims.getLast().call().stopReason() == StopReason.WRONG_ACCOUNT;
    }

    /** The outcome of the newest claim's provider call. Read from the database, so that all copies of the Temporal activity agree. */
    ProviderOutcome outcomeOfNewestClaim() {
        Claim claim = claims.getLast();
        RefundFacts.Call call = claim.call();
        String why = Objects.requireNonNullElse(
                claim.detail(), call.isUnsent() ? "no call was begun" : "no answer is stored");
        if (call.isUnsent()) {
            StopReason reason = Objects.requireNonNullElse(call.stopReason(), StopReason.STALLED);
            // Some reasons for not making the call require a query to the provider next. Unknown causes that query, as
            // it does for a call that got no answer.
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

    /** Whether a webhook or a settlement line needs a lookup, and came too late for the newest claim's call to check it. */
    boolean hasHintSinceCallBegan() {
        Instant began = claims.getLast().call().begunAt();
        return observations().stream()
                .filter(seen -> unread().getOrDefault(seen, began).isAfter(began))
                .filter(seen -> seen.kind() == ReportSource.EVENT || seen.kind() == ReportSource.SETTLEMENT)
                .anyMatch(seen -> !seen.isProof() || seen.outcome().equals(ProviderEvent.CHANGED));
    }
}
