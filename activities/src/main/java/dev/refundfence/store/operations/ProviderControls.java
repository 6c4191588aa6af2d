package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROL_CHANGES;

import dev.refundfence.schema.tables.records.ProviderControlsRecord;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import java.math.BigDecimal;
import java.time.Instant;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Stores each provider's pause and rate limit. Every claim and begin-call reads the pause, so it stops each send that
 * has not begun. Every change is recorded. Thread-safe.
 */
public final class ProviderControls {

    private final Transactions transactions;

    public ProviderControls(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A provider's current controls.
     *
     * @param provider its configured name
     * @param sendsPaused whether sends are paused; look-ups continue
     * @param pauseReason free text; null unless sends are paused
     * @param callsPerSecond the rate limit set by an operator; null if the configured one applies
     * @param changedBy who last paused or resumed sends, or else who made the first change; null if never changed
     * @param changedAt when that was; null if never changed
     */
    public record ProviderControl(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double callsPerSecond,
            @Nullable String changedBy,
            @Nullable Instant changedAt) {

        /** The controls of a provider that were never changed. */
        static ProviderControl untouched(String provider) {
            return new ProviderControl(provider, false, null, null, null, null);
        }

        /**
         * A change of the controls.
         *
         * @param sendsPaused null leaves it unchanged
         * @param callsPerSecond more than zero; null leaves it unchanged
         */
        public record Change(
                @Nullable Boolean sendsPaused, @Nullable Double callsPerSecond) {}

        /**
         * Who makes a change and why, for the audit log.
         *
         * @param who at most 128 characters
         * @param why at most 500 characters
         */
        public record By(String who, String why) {}
    }

    /** The provider's current controls; the defaults for an unknown provider. */
    public ProviderControl of(String provider) {
        return transactions.read(sql -> read(sql, provider));
    }

    /** Applies the change and returns the new controls. */
    public ProviderControl change(String provider, Change change, By by) {
        return transactions.write(sql -> change(sql, provider, change, by));
    }

    static ProviderControl change(DSLContext sql, String provider, Change change, By by) {
        ProviderControlsRecord row = lock(sql, provider, by);
        return apply(sql, row, change, by);
    }

    /**
     * Pauses sends in the application's own name. An existing pause keeps its reason.
     *
     * @return whether this call paused them
     */
    public boolean pauseBecause(String reason, String provider) {
        return transactions.run(sql -> pauseBecause(sql, reason, provider));
    }

    static TransactionResult<Boolean> pauseBecause(DSLContext sql, String reason, String provider) {
        By by = new By(Transitions.SYSTEM_ACTOR, reason);
        ProviderControlsRecord row = lock(sql, provider, by);
        if (row.getSendsPaused()) {
            return TransactionResult.rollBack(false);
        }
        apply(sql, row, new Change(true, null), by);
        return TransactionResult.commit(true);
    }

    // The first change creates the row; later inserts change nothing.
    private static ProviderControlsRecord lock(DSLContext sql, String provider, By by) {
        var insert = sql.insertInto(PROVIDER_CONTROLS)
                .set(PROVIDER_CONTROLS.PROVIDER, provider)
                .set(PROVIDER_CONTROLS.CHANGED_BY, by.who())
                .set(PROVIDER_CONTROLS.CHANGED_AT, DatabaseClock.NOW);
        // Plain SQL, because MariaDB rejects what jOOQ generates for MySQL.
        sql.execute("{0} ON DUPLICATE KEY UPDATE provider = provider", insert);
        return sql.selectFrom(PROVIDER_CONTROLS)
                .where(PROVIDER_CONTROLS.PROVIDER.eq(provider))
                .forUpdate()
                .fetchSingle();
    }

    private static ProviderControl apply(DSLContext sql, ProviderControlsRecord row, Change change, By by) {
        if (change.sendsPaused() != null) {
            row.setSendsPaused(change.sendsPaused());
            row.setPauseReason(change.sendsPaused() ? by.why() : null);
            row.setChangedBy(by.who());
            row.setChangedAt(DatabaseClock.read(sql));
        }
        if (change.callsPerSecond() != null) {
            row.setCallsPerSecond(BigDecimal.valueOf(change.callsPerSecond()));
        }
        sql.update(PROVIDER_CONTROLS)
                .set(PROVIDER_CONTROLS.SENDS_PAUSED, row.getSendsPaused())
                .set(PROVIDER_CONTROLS.PAUSE_REASON, row.getPauseReason())
                .set(PROVIDER_CONTROLS.CALLS_PER_SECOND, row.getCallsPerSecond())
                .set(PROVIDER_CONTROLS.CHANGED_BY, row.getChangedBy())
                .set(PROVIDER_CONTROLS.CHANGED_AT, row.getChangedAt())
                .where(PROVIDER_CONTROLS.PROVIDER.eq(row.getProvider()))
                .execute();
        sql.insertInto(PROVIDER_CONTROL_CHANGES)
                .set(PROVIDER_CONTROL_CHANGES.PROVIDER, row.getProvider())
                .set(PROVIDER_CONTROL_CHANGES.SENDS_PAUSED, row.getSendsPaused())
                .set(PROVIDER_CONTROL_CHANGES.CALLS_PER_SECOND, row.getCallsPerSecond())
                .set(PROVIDER_CONTROL_CHANGES.CHANGED_BY, by.who())
                .set(PROVIDER_CONTROL_CHANGES.REASON, by.why())
                .set(PROVIDER_CONTROL_CHANGES.AT, DatabaseClock.NOW)
                .execute();
        return read(sql, row.getProvider());
    }

    private static ProviderControl read(DSLContext sql, String provider) {
        ProviderControlsRecord row = sql.fetchOne(PROVIDER_CONTROLS, PROVIDER_CONTROLS.PROVIDER.eq(provider));
        return row == null ? ProviderControl.untouched(provider) : toControl(row);
    }

    private static ProviderControl toControl(ProviderControlsRecord row) {
        @Nullable BigDecimal rate = row.getCallsPerSecond();
        return new ProviderControl(
                row.getProvider(),
                row.getSendsPaused(),
                row.getPauseReason(),
                rate == null ? null : rate.doubleValue(),
                row.getChangedBy(),
                row.getChangedAt());
    }
}
