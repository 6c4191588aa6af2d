package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.ProbeIntervals;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A provider's open circuit breaker, as read from {@code provider_controls} in one round of {@link Admissions}. While the breaker is open,
 * refunds that were never sent stay in their queues, except for one <em>probe</em> at a time. For example, Mollie's gateway returns 502,
 * and two operators must resolve each such send. Of 50 refunds, five are sent, and the rest wait until a probe gets a response.
 *
 * <p>{@link UnansweredSends} decides when the breaker opens. The probe's result is read from the refund's attempts, so any instance can
 * close the breaker, even if the sender has crashed. Like the rest of the dispatcher, the breaker only delays sends. Immutable.
 *
 * @param probeAt when the next probe is due; or, with {@code probeJobId}, when that was admitted
 * @param probeJobId the refund that is the probe; null between probes
 */
record CircuitBreaker(
        String provider,
        int failedProbes,
        Instant probeAt,
        @Nullable Long probeJobId) {

    private static final Logger LOG = LoggerFactory.getLogger(CircuitBreaker.class);

    private enum ProbeResult {
        UNDER_WAY,
        ANSWERED,
        UNANSWERED,
        /**
         * The refund was stopped before its send, or the provider rejected it without processing it. That is harmless, but says nothing
         * about the outage.
         */
        NOT_SENT
    }

    /**
     * Whether an open breaker stops this lane. Resends continue, because their outcome is already unknown and their idempotency keys will
     * expire.
     */
    static boolean stops(Lane lane) {
        return lane == Lane.SINGLE || lane == Lane.BULK;
    }

    boolean isProbeDue(Instant now) {
        return probeJobId == null && !probeAt.isAfter(now);
    }

    /** Makes that refund the probe. Returns false if the breaker has changed since it was read, as when another instance was first. */
    boolean tryToBeginProbe(Tx tx, long jobId, Instant now) {
        return tx.update(PROVIDER_CONTROLS)
                        .set(PROVIDER_CONTROLS.BREAKER_PROBE_JOB_ID, jobId)
                        .set(PROVIDER_CONTROLS.BREAKER_PROBE_AT, now)
                        .where(isUnchanged())
                        .execute()
                == 1;
    }

    /** If a probe has ended, closes the breaker or sets the time of the next probe. The next round sees that. */
    void actOnProbe(Transactions transactions, ProviderContract contract) {
        ProbeResult result = probeJobId == null ? ProbeResult.UNDER_WAY : transactions.read(this::readProbeResult);
        if (result == ProbeResult.UNDER_WAY) {
            return;
        }
        int updated = transactions.write(tx -> {
            var update = tx.update(PROVIDER_CONTROLS).setNull(PROVIDER_CONTROLS.BREAKER_PROBE_JOB_ID);
            if (result == ProbeResult.ANSWERED) {
                update = update.setNull(PROVIDER_CONTROLS.BREAKER_OPENED_AT);
            } else if (result == ProbeResult.UNANSWERED) {
                update = update.set(PROVIDER_CONTROLS.BREAKER_FAILED_PROBES, failedProbes + 1)
                        .set(
                                PROVIDER_CONTROLS.BREAKER_PROBE_AT,
                                DatabaseClock.nowPlus(ProbeIntervals.after(failedProbes + 1, contract)));
            }
            return update.where(isUnchanged()).execute();
        });
        if (updated == 1 && result == ProbeResult.ANSWERED) {
            LOG.info("{} is responding again, so its circuit breaker is closed", provider);
        }
    }

    private ProbeResult readProbeResult(Tx tx) {
        // The refund first: if no worker has it, the attempts that are read afterwards are complete.
        boolean isWithWorker = tx.fetchExists(
                REFUND_JOBS,
                REFUND_JOBS.ID.eq(probeJobId),
                REFUND_JOBS.LANE.eq(Lane.ADMITTED).or(REFUND_JOBS.STATE.eq(RefundState.RUNNING)));
        List<RefundAttemptsRecord> sends = tx.fetch(
                REFUND_ATTEMPTS,
                REFUND_ATTEMPTS.JOB_ID.eq(probeJobId),
                REFUND_ATTEMPTS.KIND.eq(NextAction.SEND),
                REFUND_ATTEMPTS.CALLED_AT.ge(probeAt),
                REFUND_ATTEMPTS.OUTCOME.isDistinctFrom(OutcomeKind.NOT_SENT),
                // A claim that has ended without an outcome has lost its worker, and counts as unanswered.
                REFUND_ATTEMPTS.OUTCOME.isNotNull().or(REFUND_ATTEMPTS.ENDED_AT.isNotNull()));
        if (sends.isEmpty()) {
            return isWithWorker ? ProbeResult.UNDER_WAY : ProbeResult.NOT_SENT;
        }
        return sends.stream()
                        .map(RefundAttemptsRecord::getOutcome)
                        .filter(Objects::nonNull)
                        .anyMatch(outcome -> outcome != OutcomeKind.UNKNOWN)
                ? ProbeResult.ANSWERED
                : ProbeResult.UNANSWERED;
    }

    private Condition isUnchanged() {
        return DSL.and(
                PROVIDER_CONTROLS.PROVIDER.eq(provider),
                PROVIDER_CONTROLS.BREAKER_OPENED_AT.isNotNull(),
                PROVIDER_CONTROLS.BREAKER_PROBE_AT.eq(probeAt),
                PROVIDER_CONTROLS.BREAKER_PROBE_JOB_ID.isNotDistinctFrom(probeJobId));
    }
}
