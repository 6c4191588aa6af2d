package dev.refundfence.engine.login;

import static dev.refundfence.engine.schema.Tables.DESK_FORMS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import java.time.Duration;
import java.util.Optional;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Stores which of the desk's forms are being processed, and the outcomes of those that are done, for all instances. A row that has expired can be claimed again. Methods throw the database's exceptions. Thread-safe.
 */
public record SubmittedForms(Transactions transactions) {

    /** How long a claim lasts unless it is renewed, and so how long a retry waits after its instance has crashed. */
    public static final Duration LEASE = Duration.ofSeconds(10);

    private static final Duration OUTCOME_LIFETIME = Duration.ofHours(1);

    private static final int ROWS_PER_DELETE = 1_000;

    private static final Condition IS_EXPIRED = DESK_FORMS.EXPIRES_AT.le(DatabaseClock.NOW);

    /** Claims the submission for {@link #LEASE}. Returns false if another request has claimed it, or it has a final outcome. */
    public boolean tryToClaim(String id) {
        // Two transactions, because a duplicate leaves a shared lock, and two requests that went on to update would
        // deadlock.
        transactions.write(
                tx -> tx.execute("INSERT IGNORE INTO desk_forms (id, expires_at) VALUES (?, '1970-01-01')", id));
        return update(id, IS_EXPIRED, null, LEASE);
    }

    /** Does nothing if the claim has ended. */
    public void renewClaim(String id) {
        update(id, DESK_FORMS.OUTCOME.isNull().andNot(IS_EXPIRED), null, LEASE);
    }

    /** Unless the outcome is final, the same submission can be claimed again at once. */
    public void endClaim(String id, byte @Nullable [] outcome, boolean isFinal) {
        update(id, DESK_FORMS.OUTCOME.isNull(), outcome, isFinal ? OUTCOME_LIFETIME : Duration.ZERO);
    }

    /** The latest outcome, final or not. */
    public Optional<byte[]> findOutcome(String id) {
        return transactions.read(tx -> tx.select(DESK_FORMS.OUTCOME)
                .from(DESK_FORMS)
                .where(DESK_FORMS.ID.eq(id))
                .fetchOptional(DESK_FORMS.OUTCOME));
    }

    public void deleteExpired() {
        if (transactions.read(tx -> tx.fetchExists(DESK_FORMS, IS_EXPIRED))) {
            transactions.write(tx -> tx.deleteFrom(DESK_FORMS)
                    .where(IS_EXPIRED)
                    .limit(ROWS_PER_DELETE)
                    .execute());
        }
    }

    private boolean update(String id, Condition guard, byte @Nullable [] outcome, Duration lifetime) {
        return transactions.write(tx -> tx.update(DESK_FORMS)
                        .set(DESK_FORMS.OUTCOME, outcome)
                        .set(DESK_FORMS.EXPIRES_AT, DatabaseClock.nowPlus(lifetime))
                        .where(DESK_FORMS.ID.eq(id), guard)
                        .execute())
                == 1;
    }
}
