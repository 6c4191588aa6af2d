package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.RECOVERY_STATE;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.refund.rules.Wait;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jspecify.annotations.Nullable;

/** The queries behind a {@link RefundHistory}. None takes a lock. */
final class RefundHistoryReader {
    private static final List<Field<?>> OBSERVATION_COLUMNS = List.of(
            PROVIDER_OBSERVATIONS.ID,
            PROVIDER_OBSERVATIONS.KIND,
            PROVIDER_OBSERVATIONS.ATTEMPT,
            PROVIDER_OBSERVATIONS.OUTCOME,
            PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
            PROVIDER_OBSERVATIONS.PROVIDER_KEY,
            PROVIDER_OBSERVATIONS.DETAIL,
            PROVIDER_OBSERVATIONS.REVIEW_REASON,
            PROVIDER_OBSERVATIONS.REPLAYED,
            PROVIDER_OBSERVATIONS.IS_PROOF);

    private static final Field<Boolean> IS_RECOVERY_MODE_ON = RecoveryMode.IS_ON.as("is_recovery_mode_on");

    private static final List<Field<?>> CONTROL_COLUMNS = List.of(
            DatabaseClock.NOW,
            PROVIDER_CONTROLS.SENDS_PAUSED,
            PROVIDER_CONTROLS.PAUSE_REASON,
            PROVIDER_CONTROLS.CHANGED_AT,
            PROVIDER_CONTROLS.BREAKER_PROBE_AT,
            IS_RECOVERY_MODE_ON,
            RECOVERY_STATE.CHANGED_AT,
            RECOVERY_STATE.LAST_DATA_LOSS_AT);

    private static final List<Field<?>> CLAIM_COLUMNS = List.of(
            REFUND_ATTEMPTS.ATTEMPT,
            REFUND_ATTEMPTS.CLAIM_ID,
            REFUND_ATTEMPTS.KIND,
            REFUND_ATTEMPTS.CLAIMED_AT,
            REFUND_ATTEMPTS.CALLED_AT,
            REFUND_ATTEMPTS.OUTCOME,
            REFUND_ATTEMPTS.STOP_REASON,
            REFUND_ATTEMPTS.DETAIL,
            REFUND_ATTEMPTS.RETRY_AFTER_MS,
            REFUND_ATTEMPTS.ENDED_AS);

    private RefundHistoryReader() {}

    static RefundHistory read(Tx tx, RefundJobsRecord job) {
        // One row for each claim. Most refunds have no observation until their last step.
        Field<Boolean> hasObservations = ObservationLog.existsAbout(job.getId()).as("has_observations");
        List<Record> rows = tx.select(CONTROL_COLUMNS)
                .select(CLAIM_COLUMNS)
                .select(hasObservations)
                .from(controlsOf(job))
                .leftJoin(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(job.getId()))
                .fetch()
                .sortAsc(REFUND_ATTEMPTS.ATTEMPT);
        Record controls = rows.getFirst();
        return new RefundHistory(
                job,
                controls.get(DatabaseClock.NOW),
                pauses(job, controls),
                rows.stream()
                        .filter(row -> row.get(REFUND_ATTEMPTS.ATTEMPT) != null)
                        .map(RefundHistoryReader::toClaim)
                        .toList(),
                controls.get(hasObservations) ? evidence(tx, job) : toEvidence(job, List.of()));
    }

    static List<RefundHistory> readAll(Tx tx, List<RefundJobsRecord> jobs) {
        if (jobs.isEmpty()) {
            return List.of();
        }
        List<Long> ids = jobs.stream().map(RefundJobsRecord::getId).toList();

        Map<Long, List<RefundHistory.Claim>> claims = tx.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.in(ids))
                .orderBy(REFUND_ATTEMPTS.JOB_ID, REFUND_ATTEMPTS.ATTEMPT)
                .fetchGroups(REFUND_ATTEMPTS.JOB_ID, RefundHistoryReader::toClaim);
        Map<Long, List<Record>> observations = observationsByRefund(tx, ids);
        Map<String, Record> controlsByProvider = new HashMap<>();
        List<RefundHistory> histories = new ArrayList<>();
        for (RefundJobsRecord job : jobs) {
            Record controls = controlsByProvider.computeIfAbsent(job.getProvider(), first -> controls(tx, job));
            histories.add(new RefundHistory(
                    job,
                    controls.get(DatabaseClock.NOW),
                    pauses(job, controls),
                    claims.getOrDefault(job.getId(), List.of()),
                    toEvidence(job, observations.getOrDefault(job.getId(), List.of()))));
        }
        return histories;
    }

    private static Map<Long, List<Record>> observationsByRefund(Tx tx, List<Long> refundIds) {
        Table<?> about = ObservationLog.idsAboutAny(refundIds).asTable("about");
        Field<Long> refundId = Objects.requireNonNull(about.field(PROVIDER_OBSERVATIONS.JOB_ID));
        return tx.select(OBSERVATION_COLUMNS)
                .select(UNREAD_EVIDENCE.SINCE, refundId)
                .from(about.straightJoin(PROVIDER_OBSERVATIONS)
                        .on(PROVIDER_OBSERVATIONS.ID.eq(about.field(PROVIDER_OBSERVATIONS.ID))))
                .leftJoin(UNREAD_EVIDENCE)
                .on(UNREAD_EVIDENCE.JOB_ID.eq(refundId), UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .fetchGroups(refundId, row -> row);
    }

    private static Record controls(Tx tx, RefundJobsRecord job) {
        return tx.select(CONTROL_COLUMNS).from(controlsOf(job)).fetchSingle();
    }

    /** Has exactly one row. */
    private static Table<?> controlsOf(RefundJobsRecord job) {
        return RECOVERY_STATE.leftJoin(PROVIDER_CONTROLS).on(PROVIDER_CONTROLS.PROVIDER.eq(job.getProvider()));
    }

    private static RefundHistory.Pauses pauses(RefundJobsRecord job, Record controls) {
        Instant changedAt = later(controls.get(PROVIDER_CONTROLS.CHANGED_AT), controls.get(RECOVERY_STATE.CHANGED_AT));
        // An open circuit breaker blocks retries just as a pause does, so each of its probes restarts the time limit
        // for retries. The long waits, such as the wait for a capture, keep their limits.
        if (isRetryingSend(job)) {
            changedAt = later(changedAt, controls.get(PROVIDER_CONTROLS.BREAKER_PROBE_AT));
        }

        return new RefundHistory.Pauses(
                pauseReason(controls),
                controls.get(IS_RECOVERY_MODE_ON),
                changedAt,
                controls.get(RECOVERY_STATE.LAST_DATA_LOSS_AT));
    }

    private static @Nullable String pauseReason(Record controls) {
        if (controls.get(IS_RECOVERY_MODE_ON)) {
            return "recovery_mode";
        }
        return Boolean.TRUE.equals(controls.get(PROVIDER_CONTROLS.SENDS_PAUSED))
                ? Objects.requireNonNullElse(controls.get(PROVIDER_CONTROLS.PAUSE_REASON), "sends_paused")
                : null;
    }

    private static @Nullable Instant later(@Nullable Instant one, @Nullable Instant other) {
        return one == null || (other != null && other.isAfter(one)) ? other : one;
    }

    private static boolean isRetryingSend(RefundJobsRecord job) {
        StopReason stop = job.getWaitsFor() instanceof WaitsFor.Stopped stopped ? stopped.reason() : null;
        // A refund that is stopped by its own payment could be chosen for every probe. That must not postpone its
        // review.
        return job.getNextAction() == NextAction.SEND
                && stop != null
                && SendRules.consequence(stop).effect() == SendRules.Effect.RETRY
                && !Wait.isAboutPayment(stop);
    }

    static List<RefundHistory.Claim> claims(Tx tx, RefundJobsRecord job) {
        if (job.getAttempt() == 0) {
            return List.of();
        }
        return tx.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(job.getId()))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .fetch(RefundHistoryReader::toClaim);
    }

    private static RefundHistory.Claim toClaim(Record row) {
        var call = new RefundFacts.Call(
                new Attempt(row.get(REFUND_ATTEMPTS.ATTEMPT)),
                row.get(REFUND_ATTEMPTS.KIND),
                row.get(REFUND_ATTEMPTS.CLAIMED_AT),
                row.get(REFUND_ATTEMPTS.CALLED_AT),
                row.get(REFUND_ATTEMPTS.OUTCOME),
                row.get(REFUND_ATTEMPTS.STOP_REASON));
        return new RefundHistory.Claim(
                row.get(REFUND_ATTEMPTS.CLAIM_ID),
                call,
                row.get(REFUND_ATTEMPTS.DETAIL),
                Duration.ofMillis(Objects.requireNonNullElse(row.get(REFUND_ATTEMPTS.RETRY_AFTER_MS), 0L)),
                row.get(REFUND_ATTEMPTS.ENDED_AS) == TransitionCause.REVIEW);
    }

    static RefundHistory.Evidence evidence(Tx tx, RefundJobsRecord job) {
        Table<?> about = ObservationLog.idsAbout(job.getId()).asTable("about");
        var rows = tx.select(OBSERVATION_COLUMNS)
                .select(UNREAD_EVIDENCE.SINCE)
                .from(about.straightJoin(PROVIDER_OBSERVATIONS)
                        .on(PROVIDER_OBSERVATIONS.ID.eq(about.field(PROVIDER_OBSERVATIONS.ID))))
                .leftJoin(UNREAD_EVIDENCE)
                .on(UNREAD_EVIDENCE.JOB_ID.eq(job.getId()), UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .fetch();
        return toEvidence(job, rows);
    }

    private static RefundHistory.Evidence toEvidence(RefundJobsRecord job, List<Record> rows) {
        List<Observation> all = new ArrayList<>();
        List<Observation> ofEarlierKeys = new ArrayList<>();
        Map<Observation, Instant> unread = new HashMap<>();
        for (Record row : rows) {
            Observation observation = toObservation(row);
            all.add(observation);
            String key = row.get(PROVIDER_OBSERVATIONS.PROVIDER_KEY);
            if (job.getKeyRenewedAfterAttempt() > 0 && key != null && !key.equals(job.getProviderKey())) {
                ofEarlierKeys.add(observation);
            }
            if (row.get(UNREAD_EVIDENCE.SINCE) != null) {
                unread.put(observation, row.get(UNREAD_EVIDENCE.SINCE));
            }
        }
        return new RefundHistory.Evidence(List.copyOf(all), List.copyOf(ofEarlierKeys), Map.copyOf(unread));
    }

    private static Observation toObservation(Record row) {
        ProviderOutcome outcome = OutcomeColumns.toOutcome(
                row.get(PROVIDER_OBSERVATIONS.OUTCOME),
                row.get(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                row.get(PROVIDER_OBSERVATIONS.DETAIL),
                row.get(PROVIDER_OBSERVATIONS.REVIEW_REASON),
                row.get(PROVIDER_OBSERVATIONS.REPLAYED));
        return new Observation(
                row.get(PROVIDER_OBSERVATIONS.ID),
                row.get(PROVIDER_OBSERVATIONS.KIND),
                row.get(PROVIDER_OBSERVATIONS.ATTEMPT),
                outcome,
                row.get(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                row.get(PROVIDER_OBSERVATIONS.IS_PROOF));
    }
}
