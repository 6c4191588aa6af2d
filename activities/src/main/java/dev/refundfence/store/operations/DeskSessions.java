package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.DESK_SESSIONS;

import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.util.Optional;
import java.util.function.UnaryOperator;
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

    /** Stores and records a new session, and deletes those that are too old. {@code id}: 64 characters. {@code signOn}: null after a password. */
    public void start(String id, String operator, @Nullable String signOn) {
        writes.write(sql -> {
            sql.deleteFrom(DESK_SESSIONS)
                    .where(DESK_SESSIONS.STARTED_AT.lt(DatabaseClock.in(LONGEST.negated())))
                    .execute();
            OperatorActions.record(
                    sql, new OperatorActions.Action(operator, OperatorActions.Kind.LOG_IN, null, null, null));
            return sql.insertInto(DESK_SESSIONS)
                    .set(DESK_SESSIONS.ID, id)
                    .set(DESK_SESSIONS.OPERATOR, operator)
                    .set(DESK_SESSIONS.SIGN_ON, signOn)
                    .set(DESK_SESSIONS.STARTED_AT, DatabaseClock.NOW)
                    .set(DESK_SESSIONS.LAST_USED_AT, DatabaseClock.NOW)
                    .execute();
        });
    }

    /** {@code idle}: the time since its last recorded use. */
    public record Session(Duration idle, @Nullable String signOn) {}

    /** Null if it is unknown or older than {@link #LONGEST}. */
    public @Nullable Session find(String id) {
        return reads.read(sql -> sql.select(DESK_SESSIONS.LAST_USED_AT, DatabaseClock.NOW, DESK_SESSIONS.SIGN_ON)
                        .from(DESK_SESSIONS)
                        .where(DESK_SESSIONS.ID.eq(id))
                        .and(DESK_SESSIONS.STARTED_AT.gt(DatabaseClock.in(LONGEST.negated())))
                        .fetchOptional(row -> new Session(Duration.between(row.value1(), row.value2()), row.value3())))
                .orElse(null);
    }

    /**
     * Replaces the session's sign-on with what {@code renewal} makes of it, and returns that; null if the session has ended. The row is
     * locked meanwhile, because an issuer may take a refresh token only once.
     */
    public @Nullable String renew(String id, UnaryOperator<String> renewal) {
        return writes.write(sql -> {
                    Optional<String> renewed = sql.select(DESK_SESSIONS.SIGN_ON)
                            .from(DESK_SESSIONS)
                            .where(DESK_SESSIONS.ID.eq(id))
                            .forUpdate()
                            .fetchOptional(DESK_SESSIONS.SIGN_ON)
                            .map(renewal);
                    renewed.ifPresent(signOn -> sql.update(DESK_SESSIONS)
                            .set(DESK_SESSIONS.SIGN_ON, signOn)
                            .where(DESK_SESSIONS.ID.eq(id))
                            .execute());
                    return renewed;
                })
                .orElse(null);
    }

    /** Records a use. */
    public void touch(String id) {
        writes.writeBookkeeping(sql -> sql.update(DESK_SESSIONS)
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
