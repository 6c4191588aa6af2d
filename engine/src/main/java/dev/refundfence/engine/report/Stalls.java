package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.BatchReports;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.dispatch.WorkQueue;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.ProviderControlsRecord;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds stalled provider accounts and stuck batches, for the desk's warning, the metric and the alert.
 *
 * <p>An account is stalled if one of its refunds has waited for {@link #THRESHOLD}, and the provider has not responded to any send in that
 * time. For example, 10,000 refunds going out at 25 per second are not a stall, however long the last one waits. A single refund waiting
 * behind a pause is a stall. The cause is determined only after a stall is detected, so stalls with unforeseen causes are reported too.
 *
 * <p>Refunds that wait for individual reasons, such as 500 uncaptured payments, are not a stall. A provider that responds to lookups but
 * fails every send with HTTP 500 is a stall.
 *
 * <p>A check is cheap: it samples both ends of each queue, and reads only recent claims and responses. Thread-safe.
 *
 * @param whyCannotSend why the database or Temporal keeps this instance from sending; null if neither does
 */
public record Stalls(
        Transactions transactions, ProviderDirectory providers, Supplier<@Nullable StallCause> whyCannotSend) {

    /**
     * How long refunds may wait without progress. It is longer than a restart or the takeover of a claim, and short
     * enough for an alert within five minutes.
     */
    public static final Duration THRESHOLD = Duration.ofMinutes(2);

    // Both ends of a queue are sampled: its front has the refunds that have waited longest, and its back those that
    // were just tried.
    private static final int ROWS_AT_EACH_END = 10;

    private static final List<OutcomeKind> UNANSWERED_OUTCOMES = List.of(OutcomeKind.UNKNOWN, OutcomeKind.NOT_SENT);
    // How many of a refund's newest claims are read: enough for two sends and the lookups after each.
    private static final int CLAIMS_READ_PER_REFUND = 12;

    private static final List<StopReason> REFUND_SPECIFIC_STOP_REASONS = Arrays.stream(StopReason.values())
            .filter(stop -> SendRules.consequence(stop).review() != ReviewReason.FIX_AND_RESEND)
            .toList();

    /** One account's stall. {@code example}: one of the refunds that wait. */
    public record Stall(String provider, StallCause cause, RefundKey example) {}

    /**
     * The result of a check.
     *
     * @param stalls empty if all is well
     * @param queueWaits by provider, for how long the refund at the front of its queues has been due for a send; missing if none is due
     * @param stuckBatches the ids of the batches whose background work has not moved for {@link #THRESHOLD}
     */
    public record Report(List<Stall> stalls, Map<String, Duration> queueWaits, List<Long> stuckBatches) {

        public static final Report EMPTY = new Report(List.of(), Map.of(), List.of());
    }

    /** Checks all accounts with open refunds, configured here or not. Throws {@link DatabaseFailedException} if the database is down. */
    public Report check() {
        return transactions.read(tx -> {
            Instant now = DatabaseClock.read(tx);
            Map<Account, List<QueuedRefund>> samples = new LinkedHashMap<>();
            Map<String, Duration> queueWaits = new HashMap<>();
            for (WorkQueue queue : WorkQueue.readAll(tx)) {
                if (!queue.isOutflowQueue() && queue.lane() != Lane.POLL && queue.lane() != Lane.NO_CALL) {
                    samples.computeIfAbsent(
                                    new Account(queue.provider(), queue.account()), account -> new ArrayList<>())
                            .addAll(sampleBothEnds(tx, queue));
                }
                if (queue.lane().isSendLane() && queue.firstDueAt().isBefore(now)) {
                    queueWaits.merge(
                            queue.provider(),
                            Duration.between(queue.firstDueAt(), now),
                            (one, other) -> one.compareTo(other) > 0 ? one : other);
                }
            }
            List<Stall> stalls = new ArrayList<>();
            samples.forEach((account, sample) -> {
                QueuedRefund stuck = findStuck(tx, account, sample, now.minus(THRESHOLD));
                if (stuck != null) {
                    stalls.add(new Stall(
                            account.provider(),
                            diagnoseCause(tx, account, sample, now),
                            stuck.row().key()));
                }
            });
            return new Report(stalls, queueWaits, BatchReports.stuckBatchIds(tx, now.minus(THRESHOLD)));
        });
    }

    /**
     * Finds a sampled refund that has waited for a send or a lookup from before {@code since}, while the provider has answered no such
     * call for any refund of the account. Null if there is none.
     */
    private static @Nullable QueuedRefund findStuck(Tx tx, Account account, List<QueuedRefund> sample, Instant since) {
        for (NextAction kind : NextAction.values()) {
            Optional<QueuedRefund> stuck = sample.stream()
                    .filter(waiting -> waiting.waitsFor(kind) && waiting.wasDueBefore(since))
                    .findFirst()
                    .filter(waiting -> !hadRefundSpecificStop(tx, account, kind, since))
                    .or(() -> sample.stream()
                            .filter(waiting -> waiting.waitsFor(kind) && waiting.isInOutageSince(since))
                            .findFirst())
                    .filter(waiting -> !hasProviderAnswered(tx, account, kind, since))
                    .or(() -> findUnansweredTwice(tx, account, sample, kind, since));
            if (stuck.isPresent()) {
                return stuck.get();
            }
        }
        return null;
    }

    /** Finds a refund whose last two calls of this kind got no response, if no other refund's call got one either. */
    private static Optional<QueuedRefund> findUnansweredTwice(
            Tx tx, Account account, List<QueuedRefund> sample, NextAction kind, Instant since) {
        Function<QueuedRefund, Instant> begun =
                waiting -> waiting.lastTwoCallsWithOutcome(kind).getLast().getClaimedAt();
        return sample.stream()
                .filter(waiting -> waiting.row().createdAt().isBefore(since) && waiting.isUnansweredTwice(kind))
                .max(Comparator.comparing(begun))
                .filter(waiting ->
                        !hasProviderAnswered(tx, account, kind, Collections.min(List.of(begun.apply(waiting), since))));
    }

    private static boolean hadRefundSpecificStop(Tx tx, Account account, NextAction kind, Instant since) {
        return tx.fetchExists(
                REFUND_ATTEMPTS
                        .forceIndex("ix_refund_attempts_ended")
                        .straightJoin(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(REFUND_ATTEMPTS.JOB_ID)),
                REFUND_ATTEMPTS.ENDED_AT.gt(since),
                REFUND_ATTEMPTS.KIND.eq(kind),
                REFUND_ATTEMPTS.STOP_REASON.in(REFUND_SPECIFIC_STOP_REASONS),
                REFUND_JOBS.PROVIDER.eq(account.provider()),
                REFUND_JOBS.PROVIDER_ACCOUNT.eq(account.name()));
    }

    // Whether the provider has answered a call of this kind for the account since the given time; an answered send
    // counts for lookups too. Reads the observations from the newest, and stops at the first that is a response or is
    // too old.
    private static boolean hasProviderAnswered(Tx tx, Account account, NextAction kind, Instant since) {
        // Lookups go on while sends are paused, so an answered lookup does not show that sends are working.
        List<ReportSource> kinds =
                kind == NextAction.SEND ? List.of(ReportSource.SEND) : List.of(ReportSource.SEND, ReportSource.LOOKUP);
        Condition isAnswer = DSL.and(
                PROVIDER_OBSERVATIONS.PROVIDER.eq(account.provider()),
                PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(account.name()),
                PROVIDER_OBSERVATIONS.KIND.in(kinds),
                PROVIDER_OBSERVATIONS.OUTCOME.notIn(UNANSWERED_OUTCOMES));
        return tx.select(PROVIDER_OBSERVATIONS.RECEIVED_AT)
                .from(PROVIDER_OBSERVATIONS)
                .where(isAnswer.or(PROVIDER_OBSERVATIONS.RECEIVED_AT.le(since)))
                .orderBy(PROVIDER_OBSERVATIONS.ID.desc())
                .limit(1)
                .fetchOptional(PROVIDER_OBSERVATIONS.RECEIVED_AT)
                .filter(since::isBefore)
                .isPresent();
    }

    private StallCause diagnoseCause(Tx tx, Account account, List<QueuedRefund> sample, Instant now) {
        StallCause found = whyCannotSend.get();
        if (found != null) {
            return found;
        }
        if (tx.fetchValue(RecoveryMode.IS_ON)) {
            return StallCause.RECOVERY_MODE;
        }
        ProviderControlsRecord controls =
                tx.fetchOne(PROVIDER_CONTROLS, PROVIDER_CONTROLS.PROVIDER.eq(account.provider()));
        if (controls != null && controls.getSendsPaused()) {
            return StallCause.PAUSED;
        }
        if (!account.name().equals(providers.account(account.provider()))) {
            return StallCause.NOT_CONFIGURED;
        }
        if (controls != null && controls.getBreakerOpenedAt() != null) {
            return StallCause.BREAKER_OPEN;
        }
        Instant since = now.minus(THRESHOLD);
        // A refund that is long due was not tried lately, so its old failures say nothing about the provider now.
        if (sample.stream().anyMatch(waiting -> !waiting.wasDueBefore(since) && waiting.hadRecentUnansweredCall())) {
            return StallCause.PROVIDER_UNREACHABLE;
        }
        boolean admitted = sample.stream().anyMatch(waiting -> waiting.lane() == Lane.ADMITTED);
        boolean claimed = sample.stream()
                .flatMap(waiting -> waiting.claims().stream())
                .anyMatch(attempt -> attempt.getClaimedAt().isAfter(since));
        return admitted && !claimed ? StallCause.WORKFLOWS_NOT_RUNNING : StallCause.UNKNOWN;
    }

    private record Account(String provider, String name) {}

    /** A refund in a queue, with its last {@link #CLAIMS_READ_PER_REFUND} claims or as many as it has, the newest first. */
    private record QueuedRefund(Refund row, List<RefundAttemptsRecord> claims) {

        boolean waitsFor(NextAction kind) {
            return row.nextAction() == kind;
        }

        // If the refund has the provider's id, the provider has received it, so its unanswered sends are no sign of a
        // stall.
        boolean isUnansweredTwice(NextAction kind) {
            return (kind != NextAction.SEND || row.providerRefundId() == null)
                    && lastTwoCallsWithOutcome(kind).stream()
                                    .filter(QueuedRefund::isUnanswered)
                                    .count()
                            == 2;
        }

        List<RefundAttemptsRecord> lastTwoCallsWithOutcome(NextAction kind) {
            return claims.stream()
                    .filter(claim -> claim.getKind() == kind && claim.getOutcome() != null)
                    .limit(2)
                    .toList();
        }

        Lane lane() {
            return row.lane();
        }

        // Does not use the column due_at, which the dispatcher moves each time it releases the refund. By that column,
        // a refund that no workflow picks up would never look overdue.
        boolean wasDueBefore(Instant time) {
            Instant due = row.claimableAt();
            return due != null && due.isBefore(time);
        }

        // Whether an outage has kept the refund retrying since that time. Each retry sets a new due time, so such a
        // refund never looks overdue.
        boolean isInOutageSince(Instant time) {
            StopReason stop = row.stopReason();
            return stop != null
                    && SendRules.consequence(stop).effect() == SendRules.Effect.RETRY
                    && SendRules.consequence(stop).review() == ReviewReason.FIX_AND_RESEND
                    && stop != StopReason.ASKED_TO_WAIT
                    && Objects.requireNonNull(row.waiting().since()).isBefore(time);
        }

        boolean hadRecentUnansweredCall() {
            return row.stopReason() == StopReason.UNREACHABLE || claims.stream().anyMatch(QueuedRefund::isUnanswered);
        }

        private static boolean isUnanswered(RefundAttemptsRecord claim) {
            return claim.getOutcome() == OutcomeKind.UNKNOWN;
        }
    }

    private static List<QueuedRefund> sampleBothEnds(Tx tx, WorkQueue queue) {
        Map<Long, Refund> rows = new LinkedHashMap<>();
        for (var order : List.of(REFUND_JOBS.DUE_AT.asc(), REFUND_JOBS.DUE_AT.desc())) {
            tx.select(REFUND_JOBS.fields())
                    .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                    .where(queue.rowCondition(), REFUND_JOBS.DUE_AT.isNotNull())
                    .orderBy(order)
                    .limit(ROWS_AT_EACH_END)
                    .fetch(Jobs::toRefund)
                    .forEach(row -> rows.put(row.id(), row));
        }
        Map<Long, List<RefundAttemptsRecord>> tries = tx.selectFrom(REFUND_ATTEMPTS)
                .where(rows.values().stream()
                        .map(row -> REFUND_ATTEMPTS
                                .JOB_ID
                                .eq(row.id())
                                .and(REFUND_ATTEMPTS.ATTEMPT.between(
                                        row.attempt() - CLAIMS_READ_PER_REFUND + 1, row.attempt())))
                        .reduce(DSL.falseCondition(), Condition::or))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT.desc())
                .fetchGroups(REFUND_ATTEMPTS.JOB_ID, attempt -> attempt);
        return rows.values().stream()
                .map(row -> new QueuedRefund(row, tries.getOrDefault(row.id(), List.of())))
                .toList();
    }
}
