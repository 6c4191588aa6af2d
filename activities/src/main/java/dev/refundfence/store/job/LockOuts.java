package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.PROVIDER_CONTROLS;

import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.time.Instant;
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
            Instant until = DatabaseClock.read(sql).plus(length);
            // The old time of change restarts no time limit.
            return PlainSql.execute(
                    sql,
                    "INSERT INTO provider_controls (provider, changed_by, changed_at, locked_until) VALUES (?, ?, '1970-01-01', ?)"
                            + " ON DUPLICATE KEY UPDATE locked_until = IF(locked_until > ?, locked_until, ?)",
                    provider,
                    Transitions.SYSTEM_ACTOR,
                    until,
                    until,
                    until);
        });
        // The runbook finds this line by its first word.
        LOG.error(
                "locked_out: {} takes no call for {} minutes; lower its calls-per-second",
                provider,
                length.toMinutes());
    }

    /** What is left of the provider's lock-out; zero if it has none. */
    public Duration left(String provider) {
        return transactions.read(sql -> DatabaseClock.between(
                DatabaseClock.read(sql),
                sql.fetchValue(PROVIDER_CONTROLS.LOCKED_UNTIL, PROVIDER_CONTROLS.PROVIDER.eq(provider))));
    }
}
