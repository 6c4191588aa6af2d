package dev.refundfence.engine.fence;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.PlainSql;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.fence.evidence.EvidenceFold;
import dev.refundfence.engine.fence.evidence.Observation;
import dev.refundfence.engine.fence.evidence.ObservationLog;
import dev.refundfence.engine.fence.evidence.OutcomeColumns;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.fence.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.trust.LostCommits;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a decision about a refund needs, read in one statement after its row is locked. A <em>claim</em> is one worker's turn to
 * call the provider for the refund, and an <em>observation</em> is a stored report from the provider, such as a reply or a webhook.
 *
 * @param row the refund. If it is locked, its changes in this transaction show here
 * @param now the database's time
 * @param hasOtherRefundsToLoad whether the payment has other refunds that must be loaded row by row, and not as one sum
 * @param hasOutflows whether the payment has a movement of money that belongs to this refund, or to none of our refunds
 * @param hasSimilarRefundWithoutPayment whether the provider has told us of a refund of this or an unknown amount, without its payment
 * @param providerPauseReason null unless sends to the provider are paused
 * @param pauseChangedAt when sends to the provider, or those of the refund's batch, were last paused or resumed; null if never
 * @param lockedOutUntil until when the provider last refused all calls because we called too often; null if it never did
 * @param claims oldest first
 * @param observationsOfEarlierKeys those stored under an idempotency key (provider key) that {@link KeyRenewal} has since replaced
 * @param unread the observations that no worker has evaluated yet, each with when it became unread; updated by {@link EvidenceApplier}
 */
public record RefundHistory(
        RefundJobsRecord row,
        Instant now,
        boolean hasOtherRefundsToLoad,
        boolean hasOutflows,
        boolean hasSimilarRefundWithoutPayment,
        @Nullable String providerPauseReason,
        BatchGate batchGate,
        @Nullable Instant pauseChangedAt,

        @Nullable Instant lockedOutUntil,
        LostCommits lostCommits,
        List<Claim> claims,
        List<Observation> observations,
        List<Observation> observationsOfEarlierKeys,
        Map<Observation, Instant> unread) {

    // One row for each claim and each observation.
    private static final String QUERY = "SELECT " + LostCommits.COLUMNS + BatchGate.STATE_SQL + " AS batch,\n" + """
            UTC_TIMESTAMP(6) AS db_now,
                EXISTS (SELECT 1 FROM refund_jobs j FORCE INDEX (ix_refund_jobs_payment)
                    WHERE j.caller = p.caller AND j.payment_id = p.payment_id AND j.summed = FALSE AND j.id <> ?) AS other_refunds,
                EXISTS (SELECT 1 FROM outflows f FORCE INDEX (ix_outflows_payment)
                    WHERE f.caller = p.caller AND f.payment_id = p.payment_id AND (f.job_id = ? OR f.job_id IS NULL)) AS outflows,
                EXISTS (SELECT 1 FROM outflows f FORCE INDEX (ix_outflows_provider_payment)
                    WHERE f.provider_payment_id IS NULL AND f.caller IS NULL AND (f.amount_minor = ? OR f.amount_minor IS NULL)
                        AND f.state = 'reported' AND f.provider = p.provider AND f.provider_account = p.provider_account
                        AND f.next_look_up_at IS NOT NULL) AS unplaced,
                COALESCE(GREATEST(s.changed_at, b.changed_at), s.changed_at, b.changed_at) AS changed_at, s.locked_until,
                IF(s.sends_paused, COALESCE(s.pause_reason, 'sends_paused'), NULL) AS pause,
                a.attempt, a.claim_id, a.kind, a.claimed_at, a.called_at, a.stop_reason, a.detail, a.retry_after_ms,
                a.outcome AS call_outcome, a.refunded_minor, a.ended_as, o.id, o.dedup_key, o.kind AS source, o.attempt AS reply_to, o.outcome, o.provider_refund_id, o.detail AS words,
                o.provider_key, o.review_reason, o.replayed, o.is_proof, u.since
            FROM payments p
            LEFT JOIN provider_controls s ON s.provider = p.provider
            LEFT JOIN database_identity i ON i.id = 1
            LEFT JOIN closed_webhook_gaps g ON g.provider = p.provider
            LEFT JOIN batches b ON b.id = ?
            LEFT JOIN (SELECT job_id, attempt, NULL AS observation FROM refund_attempts WHERE job_id = ?
                UNION ALL SELECT job_id, NULL, id FROM provider_observations WHERE job_id = ?
                UNION ALL SELECT job_id, NULL, observation_id FROM observation_matches WHERE job_id = ?) k ON TRUE
            LEFT JOIN refund_attempts a ON a.job_id = k.job_id AND a.attempt = k.attempt
            LEFT JOIN provider_observations o ON o.id = k.observation
            LEFT JOIN unread_evidence u ON u.job_id = k.job_id AND u.observation_id = k.observation
            WHERE p.caller = ? AND p.payment_id = ?""";

    /**
     * A row of {@code refund_attempts}. {@code hasRefundedTotal}: whether the claim has stored how much the provider showed as refunded,
     * which is done only where it has no idempotency keys.
     */
    record Claim(
            String claimId,
            RefundFacts.Call call,
            @Nullable String detail,
            Duration retryAfter,
            boolean hasRefundedTotal,
            boolean endedInReview) {

        /**
         * If the claim's call began and has no outcome, fills in {@code reply}: the outcome of the send's stored reply, or null if there is
         * none. The row of a claim with a successful send gets its outcome only when the claim ends.
         */
        Claim withOutcomeOfReply(@Nullable String reply) {
            return reply == null || call.outcome() != null || call.calledAt() == null
                    ? this
                    : new Claim(
                            claimId,
                            new RefundFacts.Call(
                                    call.attempt(), call.kind(), call.claimedAt(), call.calledAt(), reply, null),
                            detail,
                            retryAfter,
                            hasRefundedTotal,
                            endedInReview);
        }
    }

    /** Reads the refund's history. Unless the refund's row is locked, use the history only for display, and decide nothing on it. */
    public static RefundHistory read(DSLContext sql, RefundJobsRecord job) {
        long id = job.getId();
        Witnesses witnesses = Transactions.of(sql).witnesses();
        List<Object> values = new ArrayList<>(witnesses.noCommitLostParameters());
        long batchId = Objects.requireNonNullElse(job.getBatchId(), 0L);
        values.addAll(List.of(id, id, job.getAmountMinor(), batchId, id, id, id, job.getCaller(), job.getPaymentId()));
        RefundHistory history = PlainSql.query(sql, QUERY, rows -> fromRows(rows, witnesses, job), values.toArray());
        if (history == null) {
            throw new IllegalStateException(
                    "the payment of refund " + Jobs.key(job) + " is missing: run ./refunds verify");
        }

        return history;
    }

    private static RefundHistory fromRows(ResultSet rows, Witnesses witnesses, RefundJobsRecord job)
            throws SQLException {
        RefundHistory history = new RefundHistory(
                job,
                rows.getTimestamp("db_now").toInstant(),
                rows.getBoolean("other_refunds"),
                rows.getBoolean("outflows"),
                rows.getBoolean("unplaced"),
                rows.getString("pause"),
                LowerCaseEnum.parse(BatchGate.class, rows.getString("batch")),
                DatabaseClock.timeOrNull(rows, "changed_at"),
                DatabaseClock.timeOrNull(rows, "locked_until"),
                LostCommits.fromRow(rows, witnesses),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new LinkedHashMap<>());

        Map<String, String> replies = new HashMap<>();
        do {
            if (rows.getString("claim_id") != null) {
                history.claims.add(readClaim(rows));
            } else if (rows.getString("outcome") != null) {
                history.observations.add(readObservation(rows));
                String key = rows.getString("provider_key");
                if (job.getKeyRenewedAfterAttempt() > 0 && key != null && !key.equals(job.getProviderKey())) {
                    history.observationsOfEarlierKeys.add(history.observations.getLast());
                }
                replies.put(rows.getString("dedup_key"), rows.getString("outcome"));
                Instant since = DatabaseClock.timeOrNull(rows, "since");
                if (since != null) {
                    history.unread.put(history.observations.getLast(), since);
                }
            }
        } while (rows.next());
        history.claims.replaceAll(
                claim -> claim.withOutcomeOfReply(replies.get(ObservationLog.replyDedupKey("send", claim.claimId()))));
        history.claims.sort(Comparator.comparing(claim -> claim.call().attempt()));
        return history;
    }

    private static Claim readClaim(ResultSet row) throws SQLException {
        String stopReason = row.getString("stop_reason");
        RefundFacts.Call call = new RefundFacts.Call(
                new Attempt(row.getLong("attempt")),
                NextAction.of(row.getString("kind")),
                row.getTimestamp("claimed_at").toInstant(),
                DatabaseClock.timeOrNull(row, "called_at"),
                row.getString("call_outcome"),
                stopReason == null ? null : StopReason.of(stopReason));
        return new Claim(
                row.getString("claim_id"),
                call,
                row.getString("detail"),
                Duration.ofMillis(row.getLong("retry_after_ms")),
                row.getObject("refunded_minor") != null,
                TransitionCause.REVIEW.word().equals(row.getString("ended_as")));
    }

    private static Observation readObservation(ResultSet row) throws SQLException {
        return new Observation(
                row.getLong("id"),
                row.getString("source"),
                row.getObject("reply_to", Long.class),
                OutcomeColumns.toOutcome(
                        row.getString("outcome"),
                        row.getString("provider_refund_id"),
                        row.getString("words"),
                        row.getString("review_reason"),
                        row.getBoolean("replayed")),
                row.getString("provider_refund_id"),
                row.getBoolean("is_proof"));
    }

    /** Why the refund's next send is paused, by its provider's controls or by its batch; null if it is not. */
    @Nullable
    String pauseReason() {
        if (providerPauseReason != null || row.getCancelRequested()) {
            return providerPauseReason;
        }
        if (batchGate == BatchGate.PAUSED && !mayCurrentKeyHavePaid()) {
            return "batch " + row.getBatchId() + " is paused";
        }
        // An unsent refund of a cancelled batch waits here until its next claim closes it. If a failover may have lost
        // its send, it is not paused, because the provider must first be asked whether it has paid.
        return isCancelRequested()
                        && row.getFirstSentAt() == null
                        && facts().trust().allowsCancel()
                ? "batch " + row.getBatchId() + " is cancelled"
                : null;
    }

    /**
     * Whether the refund is to be cancelled as soon as that is safe: it has its own cancel request, or its batch is cancelled and no send
     * can have paid it.
     */
    boolean isCancelRequested() {
        return row.getCancelRequested() || (batchGate == BatchGate.CANCELLED && !mayCurrentKeyHavePaid());
    }

    /** The observation with this id. It must have been stored before this history was read. */
    public Observation observation(long id) {
        return observations.stream()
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
                NextAction.of(row.getNextAction()),
                firstSentAt,
                calls,
                pauseChangedAt,
                // After a retryable failure the next send gets a new key, which has no first send yet.
                lostCommits.trust(row, () -> hasRetryableFailure() ? null : firstSentAt, now),
                lockedOutUntil,
                Waits.waitOfStoppedCalls(row));
    }

    /**
     * The refund as an entry in {@link PaymentBooks}. Passes null for what its approver was shown and for the time of its unanswered sends:
     * the rules need those only to find duplicates among a payment's refunds, a check that they skip if {@link PaymentBooks#isPlain}.
     */
    PaymentBooks.Refund asBooksEntry(RefundJobsRecord job) {
        return PaymentTables.toRefund(
                job, null, job.getFirstSentAt() != null && !maySendHavePaid(), wasSentWithoutIdempotencyKey(), null);
    }

    /** Whether the refund was sent to a provider without idempotency keys, where it blocks the payment's other refunds while it is open. */
    boolean wasSentWithoutIdempotencyKey() {
        return claims.stream().anyMatch(claim -> claim.call().kind() == NextAction.SEND && claim.hasRefundedTotal());
    }

    boolean wasInReview() {
        return claims.stream().anyMatch(Claim::endedInReview);
    }

    /**
     * The observations that still count after a key renewal: all but the refusals under earlier provider keys, and the reports about a
     * provider's refund that failed under such a key.
     */
    List<Observation> observationsOfCurrentKey() {
        Set<String> failed = refundIdsFailedUnderEarlierKeys();
        return observations.stream()
                .filter(seen -> !failed.contains(seen.providerRefundId()))
                .filter(seen -> !(seen.outcome() instanceof ProviderOutcome.Declined
                        && observationsOfEarlierKeys.contains(seen)))
                .toList();
    }

    /** The provider's ids of the refunds that are proven to have failed under earlier provider keys. */
    Set<String> refundIdsFailedUnderEarlierKeys() {
        return observationsOfEarlierKeys.stream()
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
     * The review reason of the provider's newest proven refusal or failure, under any idempotency key; null if there is no such report, or
     * it needs no operator.
     */
    public @Nullable ReviewReason reviewReasonOfLastRefusal() {
        return observations.stream()
                .filter(Observation::isProof)
                .filter(seen -> seen.outcome() instanceof ProviderOutcome.Declined
                        || seen.outcome() instanceof ProviderOutcome.Failed)
                .max(Comparator.comparingLong(Observation::id))
                .map(last -> OutcomeColumns.reviewReason(last.outcome()))
                .map(ReviewReason::of)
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

    /** How much longer the provider refuses all our calls because we called too often; zero if it does not. */
    Duration lockOutLeft() {
        return DatabaseClock.timeLeft(now, lockedOutUntil);
    }

    /** Whether the provider may have carried out one of our sends. */
    boolean maySendHavePaid() {
        return claims.stream().map(Claim::call).anyMatch(RefundFacts.Call::isUndeclinedSendThatMayHaveArrived);
    }

    /** Whether a send under the refund's present key is neither declined nor proven failed. */
    boolean mayCurrentKeyHavePaid() {
        return !facts().undeclinedSendsThatMayHaveArrived().isEmpty() && !hasRetryableFailure();
    }

    /** Whether the provider has replied to a send that it has made or accepted the refund. */
    boolean hasProviderAcceptedSend() {
        return observations.stream()
                .filter(reply -> reply.kind().equals("send"))
                .map(Observation::outcome)
                .anyMatch(outcome ->
                        outcome instanceof ProviderOutcome.Succeeded || outcome instanceof ProviderOutcome.Pending);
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
            return SendRules.consequence(reason).effect() == SendRules.Effect.LOOK_UP
                    ? new ProviderOutcome.Unknown(why)
                    : new ProviderOutcome.NotSent(reason, why, claim.retryAfter());
        }
        return observations.stream()
                .filter(observation ->
                        Objects.equals(observation.attempt(), call.attempt().number()))
                .map(Observation::outcome)
                .filter(outcome -> outcome.word().equals(call.outcome()))
                .findFirst()
                .orElse(new ProviderOutcome.Unknown(why));
    }
}
