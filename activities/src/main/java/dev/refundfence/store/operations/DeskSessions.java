package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DESK_SESSIONS;

import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The desk's sessions. They are in the database, so that every instance knows them. Thread-safe. */
public final class DeskSessions {

    /** A session ends this long after the login, however much it is used. */
    public static final Duration LONGEST = Duration.ofHours(12);

    private final Transactions reads;
    private final Transactions writes;

    /** Two pools, so that pages can be read while writes are blocked. */
    public DeskSessions(Transactions reads, Transactions writes) {
        this.reads = reads;
        this.writes = writes;
    }

    /** Stores and records a new session, and deletes those that are too old. {@code id}: 64 characters. */
    public void start(String id, String operator) {
        writes.write(sql -> {
            sql.deleteFrom(DESK_SESSIONS)
                    .where(DESK_SESSIONS.STARTED_AT.lt(DatabaseClock.in(LONGEST.negated())))
                    .execute();
            OperatorActions.record(
                    sql, new OperatorActions.Action(operator, OperatorActions.Kind.LOG_IN, null, null, null));
            return sql.insertInto(DESK_SESSIONS)
                    .set(DESK_SESSIONS.ID, id)
                    .set(DESK_SESSIONS.OPERATOR, operator)
                    .set(DESK_SESSIONS.STARTED_AT, DatabaseClock.NOW)
                    .set(DESK_SESSIONS.LAST_USED_AT, DatabaseClock.NOW)
                    .execute();
        });
    }

    /** The time since the session's last recorded use; null if it is unknown or older than {@link #LONGEST}. */
    public @Nullable Duration idleTime(String id) {
        return reads.read(sql -> sql.select(DESK_SESSIONS.LAST_USED_AT, DatabaseClock.NOW)
                        .from(DESK_SESSIONS)
                        .where(DESK_SESSIONS.ID.eq(id))
                        .and(DESK_SESSIONS.STARTED_AT.gt(DatabaseClock.in(LONGEST.negated())))
                        .fetchOptional(row -> Duration.between(row.value1(), row.value2())))
                .orElse(null);
    }

    /** Records a use. */
    public void touch(String id) {
        writes.write(sql -> sql.update(DESK_SESSIONS)
                .set(DESK_SESSIONS.LAST_USED_AT, DatabaseClock.NOW)
                .where(DESK_SESSIONS.ID.eq(id))
                .execute());
    }

    /** Ends the session on every instance. Idempotent. */
    public void end(String id) {
        writes.write(sql ->
                sql.deleteFrom(DESK_SESSIONS).where(DESK_SESSIONS.ID.eq(id)).execute());
    }
}
