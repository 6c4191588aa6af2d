package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.dispatch.rules.ProbeIntervals;
import dev.refundfence.engine.dispatch.rules.Slowdown;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.schema.tables.records.ProviderControlsRecord;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.sql.TransactionResult;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores for each provider the pause of its sends (requests to pay a refund), its rate limit, how far its 429s have lowered our rate,
 * its circuit breaker, and the last top-up of the merchant's balance. The pause is read before every send, so it stops each send that has
 * not begun. Operators' changes go to the audit log. Thread-safe.
 */
public record ProviderControls(Transactions transactions) {
    private static final Logger LOG = LoggerFactory.getLogger(ProviderControls.class);

    /**
     * A provider's current controls.
     *
     * @param sendsPaused whether sends are paused; status queries continue
     * @param pauseReason free text; null unless sends are paused
     * @param requestsPerSecond the rate limit set by an operator; null if the configured one applies
     * @param changedBy who last paused or resumed sends, or else who made the first change; null if never changed
     * @param changedAt when that was. A request to resume must repeat this time, so that it lifts only the pause that the operator saw;
     *     null if never changed
     * @param slowdown how far the provider's 429s have lowered our rate, at the time of reading
     * @param breakerOpenedAt since when first sends wait because several in a row got no response; null while the circuit breaker is closed
     */
    public record ProviderControl(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double requestsPerSecond,
            @Nullable String changedBy,
            @Nullable Instant changedAt,
            Slowdown slowdown,
            @Nullable Instant breakerOpenedAt) {
        static ProviderControl untouched(String provider) {
            return new ProviderControl(provider, false, null, null, null, null, Slowdown.NONE, null);
        }

        /** Whether sends were paused anew after an operator saw the controls with {@code seen} as their {@code changedAt}. */
        private boolean hasUnseenPause(@Nullable Instant seen) {
            return sendsPaused && !Objects.equals(seen, changedAt);
        }

        /**
         * A change of the controls. Null leaves {@code sendsPaused} or {@code requestsPerSecond} (more than zero) unchanged. Only a resume
         * needs {@code seenChangedAt}, the {@code changedAt} that the operator saw.
         */
        public record Change(
                @Nullable Boolean sendsPaused,
                @Nullable Double requestsPerSecond,
                @Nullable Instant seenChangedAt) {
            public static final Change PAUSE = new Change(true, null, null);

            public static Change resume(@Nullable Instant seen) {
                return new Change(false, null, seen);
            }
        }

        /** Who makes a change (at most 128 characters) and why (at most 500), for the audit log. */
        public record AuditInfo(String operator, String reason) {}
    }

    /** Returns the defaults for a provider whose controls were never changed. */
    public ProviderControl get(String provider) {
        return transactions.read(tx -> read(tx, provider));
    }

    /**
     * Applies the change and returns the new controls. Resuming sends that are not paused does nothing.
     *
     * @return null, and nothing is changed, for a resume if sends were paused anew after the operator saw the controls
     * @throws RecoveryModeException for a resume in recovery mode
     */
    public @Nullable ProviderControl change(String provider, Change change, AuditInfo by) {
        return transactions
                .write(tx -> Optional.ofNullable(change(tx, provider, change, by)))
                .orElse(null);
    }

    public static @Nullable ProviderControl change(Tx tx, String provider, Change change, AuditInfo by) {
        ProviderControlsRecord row = lockOrCreateRow(tx, provider, by);
        boolean resumes = Boolean.FALSE.equals(change.sendsPaused());
        if (resumes) {
            RecoveryMode.requireOff(tx);
        }
        if (resumes && toControl(tx, row).hasUnseenPause(change.seenChangedAt())) {
            return null;
        }
        if (Boolean.TRUE.equals(change.sendsPaused())) {
            audit(tx, Kind.PAUSE, provider, by);
            setPaused(tx, row, true, by);
        } else if (resumes && row.getSendsPaused()) {
            // Say who paused and why, because a pause that the application has set has no entry of its own in the audit
            // log.
            audit(tx, Kind.RESUME, provider + ", paused by " + row.getChangedBy() + ": " + row.getPauseReason(), by);
            setPaused(tx, row, false, by);
            // Operators who know that an outage is over need not wait half an hour for the next probe.
            if (row.getBreakerOpenedAt() != null && row.getBreakerProbeJobId() == null) {
                row.setBreakerProbeAt(row.getChangedAt());
            }
        }
        if (change.requestsPerSecond() != null) {
            BigDecimal rate = BigDecimal.valueOf(change.requestsPerSecond());
            String detail = provider + ", " + rate.stripTrailingZeros().toPlainString() + " requests per second";
            audit(tx, Kind.SET_RATE_LIMIT, detail, by);
            row.setRequestsPerSecond(rate);
            // The slowdown is a share of the old limit, and would make a lower limit lower still.
            row.setSlowedUntil(null);
        }
        row.update();
        // Read again, because the column rounds the rate.
        return read(tx, provider);
    }

    /** Records a top-up of the merchant's balance at the provider. A periodic task then releases the refunds that wait for money. */
    public void reportTopUp(String provider, AuditInfo by) {
        transactions.write(tx -> {
            RecoveryMode.requireOff(tx);
            ProviderControlsRecord row = lockOrCreateRow(tx, provider, by);
            audit(tx, Kind.REPORT_TOP_UP, provider, by);
            row.setToppedUpAt(DatabaseClock.read(tx));
            row.setToppedUpBy(by.operator());
            return row.update();
        });
    }

    private static void audit(Tx tx, Kind kind, String detail, AuditInfo by) {
        OperatorActions.record(tx, new Action(by.operator(), kind, null, detail, by.reason()));
    }

    /** Pauses sends, for example after rejected credentials. An existing pause keeps its reason. Returns whether this call paused them. */
    public boolean pauseAutomatically(String reason, String provider) {
        return transactions.run(tx -> pauseAutomatically(tx, reason, provider));
    }

    public static TransactionResult<Boolean> pauseAutomatically(Tx tx, String reason, String provider) {
        AuditInfo by = new AuditInfo(Transitions.SYSTEM_ACTOR, reason);
        ProviderControlsRecord row = lockOrCreateRow(tx, provider, by);
        if (row.getSendsPaused()) {
            return TransactionResult.rollBack(false);
        }
        setPaused(tx, row, true, by);
        row.update();
        return TransactionResult.commit(true);
    }

    /** Lowers the rate of all instances for that many rejections. {@code limit}: the provider's rate limit, in requests a second. */
    Slowdown slowDown(String provider, int rejections, double limit) {
        return transactions.write(tx -> {
            ProviderControlsRecord row = lockOrCreateUnchangedRow(tx, provider);
            Instant now = DatabaseClock.read(tx);
            Slowdown slowdown = Slowdown.restore(row.getSlowedUntil(), now).afterRejections(rejections, limit);
            row.setSlowedUntil(now.plus(slowdown.left()));
            row.update();
            return slowdown;
        });
    }

    /** Opens the provider's {@link CircuitBreaker} for all instances. Does nothing if it is open. */
    public void openBreaker(String provider, ProviderContract contract) {
        boolean opened = transactions.write(tx -> {
            ProviderControlsRecord row = lockOrCreateUnchangedRow(tx, provider);
            if (row.getBreakerOpenedAt() != null) {
                return false;
            }
            Instant now = DatabaseClock.read(tx);
            row.setBreakerOpenedAt(now);
            row.setBreakerFailedProbes(0);
            row.setBreakerProbeAt(now.plus(ProbeIntervals.after(0, contract)));
            return row.update() == 1;
        });
        if (opened) {
            LOG.warn(
                    "breaker_open: {} did not respond to several refunds in a row, so new refunds wait until it recovers",
                    provider);
        }
    }

    private static ProviderControlsRecord lockOrCreateRow(Tx tx, String provider, AuditInfo by) {
        return lockOrCreateRow(tx, provider, by.operator(), DatabaseClock.NOW);
    }

    // A new row is dated 1970, because a recent changed_at would look like a resume, which restarts the time limits of
    // waiting refunds.
    private static ProviderControlsRecord lockOrCreateUnchangedRow(Tx tx, String provider) {
        return lockOrCreateRow(
                tx, provider, Transitions.SYSTEM_ACTOR, DSL.val(Instant.EPOCH, PROVIDER_CONTROLS.CHANGED_AT));
    }

    private static ProviderControlsRecord lockOrCreateRow(
            Tx tx, String provider, String changedBy, Field<Instant> changedAt) {
        var insert = tx.insertInto(PROVIDER_CONTROLS)
                .set(PROVIDER_CONTROLS.PROVIDER, provider)
                .set(PROVIDER_CONTROLS.CHANGED_BY, changedBy)
                .set(PROVIDER_CONTROLS.CHANGED_AT, changedAt);
        Inserts.orUpdate(tx, insert, PROVIDER_CONTROLS.PROVIDER, PROVIDER_CONTROLS.PROVIDER);
        return tx.selectFrom(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.PROVIDER.eq(provider))
                .forUpdate()
                .fetchSingle();
    }

    private static void setPaused(Tx tx, ProviderControlsRecord row, boolean paused, AuditInfo by) {
        row.setSendsPaused(paused);
        row.setPauseReason(paused ? by.reason() : null);
        row.setChangedBy(by.operator());
        row.setChangedAt(DatabaseClock.read(tx));
    }

    public static ProviderControl read(Tx tx, String provider) {
        ProviderControlsRecord row = tx.fetchOne(PROVIDER_CONTROLS, PROVIDER_CONTROLS.PROVIDER.eq(provider));
        return row == null ? ProviderControl.untouched(provider) : toControl(tx, row);
    }

    private static ProviderControl toControl(Tx tx, ProviderControlsRecord row) {
        BigDecimal limit = row.getRequestsPerSecond();
        boolean wasChanged = row.getSendsPaused() || row.getChangedAt().isAfter(Instant.EPOCH);
        return new ProviderControl(
                row.getProvider(),
                row.getSendsPaused(),
                row.getPauseReason(),
                limit == null ? null : limit.doubleValue(),
                wasChanged ? row.getChangedBy() : null,
                wasChanged ? row.getChangedAt() : null,
                Slowdown.restore(row.getSlowedUntil(), DatabaseClock.read(tx)),
                row.getBreakerOpenedAt());
    }
}
