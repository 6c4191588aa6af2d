package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.schema.Tables.PROVIDER_LOCK_OUTS;

import dev.refundfence.rules.LockOut;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jooq.DSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps all instances from calling a provider that has locked the account out. Thread-safe. */
public final class LockOuts {

    private static final Logger LOG = LoggerFactory.getLogger(LockOuts.class);

    private final Transactions transactions;

    public LockOuts(Transactions transactions) {
        this.transactions = transactions;
    }

    /** Records a lock-out that begins now, or extends the present one. */
    public void begin(String provider, Duration length) {
        transactions.write(sql -> {
            Instant now = DatabaseClock.read(sql);
            Instant until = now.plus(length);
            // Takes the row's lock. The old time of change restarts no time limit.
            sql.execute(
                    "INSERT INTO provider_controls (provider, changed_by, changed_at) VALUES (?, ?, '1970-01-01')"
                            + " ON DUPLICATE KEY UPDATE provider = provider",
                    provider,
                    Transitions.SYSTEM_ACTOR);
            Instant from = now.plus(left(sql, provider, now));
            if (from.isBefore(until)) {
                sql.update(PROVIDER_CONTROLS)
                        .set(PROVIDER_CONTROLS.LOCKED_UNTIL, until)
                        .where(PROVIDER_CONTROLS.PROVIDER.eq(provider))
                        .execute();
                sql.insertInto(PROVIDER_LOCK_OUTS).values(provider, until, from).execute();
            }
            return true;
        });
        // The runbook finds this line by its first word.
        LOG.error(
                "locked_out: {} takes no call for {} minutes; lower its calls-per-second",
                provider,
                length.toMinutes());
    }

    /** What is left of the provider's lock-out; zero if it has none. */
    public Duration left(String provider) {
        return transactions.read(sql -> left(sql, provider, DatabaseClock.read(sql)));
    }

    private static Duration left(DSLContext sql, String provider, Instant now) {
        return DatabaseClock.between(
                now, sql.fetchValue(PROVIDER_CONTROLS.LOCKED_UNTIL, PROVIDER_CONTROLS.PROVIDER.eq(provider)));
    }

    /** Those that end after that time, the oldest first. */
    static List<LockOut> since(DSLContext sql, String provider, Instant time) {
        return sql.selectFrom(PROVIDER_LOCK_OUTS)
                .where(PROVIDER_LOCK_OUTS.PROVIDER.eq(provider), PROVIDER_LOCK_OUTS.LOCKED_UNTIL.gt(time))
                .orderBy(PROVIDER_LOCK_OUTS.LOCKED_UNTIL)
                .fetch(row -> new LockOut(row.getLockedFrom(), row.getLockedUntil()));
    }
}
