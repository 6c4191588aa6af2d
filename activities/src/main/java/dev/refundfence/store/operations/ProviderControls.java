package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.PROVIDER_SWITCHES;
import static dev.refundfence.schema.Tables.PROVIDER_SWITCH_CHANGES;

import dev.refundfence.schema.tables.records.ProviderSwitchesRecord;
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
 * What is switched for a provider, by operators and by ourselves. Every claim and every begin-call reads it, so that a pause holds for
 * each call that has not begun. Every change is recorded. Thread-safe.
 */
public final class ProviderControls {

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public ProviderControls(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * How a provider is switched.
     *
     * @param provider its configured name
     * @param sendsPaused whether no refund is sent to it; look-ups go on
     * @param pauseReason why, in the words of whoever paused; null while sends are not paused
     * @param callsPerSecond its budget as an operator set it; null: as configured
     * @param changedBy who paused or resumed sends last, or switched anything first; null if nobody ever did
     * @param changedAt when; null if nobody ever did
     */
    public record ProviderControl(
            String provider,
            boolean sendsPaused,
            @Nullable String pauseReason,
            @Nullable Double callsPerSecond,
            @Nullable String changedBy,
            @Nullable Instant changedAt) {

        /** Nobody ever switched anything. */
        static ProviderControl untouched(String provider) {
            return new ProviderControl(provider, false, null, null, null, null);
        }

        /**
         * What is wanted.
         *
         * @param sendsPaused null: as it is
         * @param callsPerSecond more than zero; null: as it is
         */
        public record Change(
                @Nullable Boolean sendsPaused, @Nullable Double callsPerSecond) {}

        /**
         * Who wants it and why, for the record.
         *
         * @param who at most 128 characters
         * @param why at most 500 characters
         */
        public record By(String who, String why) {}
    }

    /** How that provider is switched now; also for one that nobody knows. */
    public ProviderControl of(String provider) {
        return transactions.read(sql -> read(sql, provider));
    }

    /** Changes what {@code change} names, and returns how the provider is switched then. */
    public ProviderControl change(String provider, Change change, By by) {
        return transactions.write(sql -> change(sql, provider, change, by));
    }

    static ProviderControl change(DSLContext sql, String provider, Change change, By by) {
        ProviderSwitchesRecord row = lock(sql, provider, by);
        return apply(sql, row, change, by);
    }

    /**
     * Pauses sends for a reason of our own, unless they are paused already: a person's reason stays.
     *
     * @return whether they were not
     */
    public boolean pauseBecause(String reason, String provider) {
        return transactions.run(sql -> pauseBecause(sql, reason, provider));
    }

    static TransactionResult<Boolean> pauseBecause(DSLContext sql, String reason, String provider) {
        By by = new By(Transitions.SYSTEM_ACTOR, reason);
        ProviderSwitchesRecord row = lock(sql, provider, by);
        if (row.getSendsPaused()) {
            return TransactionResult.rollBack(false);
        }
        apply(sql, row, new Change(true, null), by);
        return TransactionResult.commit(true);
    }

    // The row is made by whoever switches first; an insert that finds it there changes nothing and its count is not
    // asked for.
    private static ProviderSwitchesRecord lock(DSLContext sql, String provider, By by) {
        var insert = sql.insertInto(PROVIDER_SWITCHES)
                .set(PROVIDER_SWITCHES.PROVIDER, provider)
                .set(PROVIDER_SWITCHES.CHANGED_BY, by.who())
                .set(PROVIDER_SWITCHES.CHANGED_AT, DatabaseClock.NOW);
        // In words, because MariaDB does not read what jOOQ writes for MySQL.
        sql.execute("{0} ON DUPLICATE KEY UPDATE provider = provider", insert);
        return sql.selectFrom(PROVIDER_SWITCHES)
                .where(PROVIDER_SWITCHES.PROVIDER.eq(provider))
                .forUpdate()
                .fetchSingle();
    }

    private static ProviderControl apply(DSLContext sql, ProviderSwitchesRecord row, Change change, By by) {
        if (change.sendsPaused() != null) {
            row.setSendsPaused(change.sendsPaused());
            row.setPauseReason(change.sendsPaused() ? by.why() : null);
            row.setChangedBy(by.who());
            row.setChangedAt(DatabaseClock.read(sql));
        }
        if (change.callsPerSecond() != null) {
            row.setCallsPerSecond(BigDecimal.valueOf(change.callsPerSecond()));
        }
        sql.update(PROVIDER_SWITCHES)
                .set(PROVIDER_SWITCHES.SENDS_PAUSED, row.getSendsPaused())
                .set(PROVIDER_SWITCHES.PAUSE_REASON, row.getPauseReason())
                .set(PROVIDER_SWITCHES.CALLS_PER_SECOND, row.getCallsPerSecond())
                .set(PROVIDER_SWITCHES.CHANGED_BY, row.getChangedBy())
                .set(PROVIDER_SWITCHES.CHANGED_AT, row.getChangedAt())
                .where(PROVIDER_SWITCHES.PROVIDER.eq(row.getProvider()))
                .execute();
        sql.insertInto(PROVIDER_SWITCH_CHANGES)
                .set(PROVIDER_SWITCH_CHANGES.PROVIDER, row.getProvider())
                .set(PROVIDER_SWITCH_CHANGES.SENDS_PAUSED, row.getSendsPaused())
                .set(PROVIDER_SWITCH_CHANGES.CALLS_PER_SECOND, row.getCallsPerSecond())
                .set(PROVIDER_SWITCH_CHANGES.CHANGED_BY, by.who())
                .set(PROVIDER_SWITCH_CHANGES.REASON, by.why())
                .set(PROVIDER_SWITCH_CHANGES.AT, DatabaseClock.NOW)
                .execute();
        return read(sql, row.getProvider());
    }

    private static ProviderControl read(DSLContext sql, String provider) {
        ProviderSwitchesRecord row = sql.fetchOne(PROVIDER_SWITCHES, PROVIDER_SWITCHES.PROVIDER.eq(provider));
        return row == null ? ProviderControl.untouched(provider) : switched(row);
    }

    private static ProviderControl switched(ProviderSwitchesRecord row) {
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
