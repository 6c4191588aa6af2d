package dev.refundfence.engine.failover;

import org.jspecify.annotations.Nullable;

/**
 * Temporal's record of the database that owns a namespace's refunds. It is kept outside that database, so that it survives a failover or a
 * restore, and shows whether commits were lost.
 *
 * @param tables the schema's name and the id that was generated with its tables; a copy of the database has the same value
 * @param server the name of the database's server
 * @param epoch how often an operator has adopted the database, that is accepted it after a possible loss of commits
 * @param instance the process that wrote this record
 * @param beat a value of that process's heartbeat counter, which the database has committed
 * @param transfers how many bank transfers to customers operators have recorded or callers have declared.
 *     No provider knows them, so only this number shows that one
 *     is lost
 * @param challenged whether instances on a database that may have lost commits are asking if the database in this record is still in use.
 *     An instance of the recorded database must answer with a new heartbeat before it sends again. If that database awaits
 *     an adoption itself, its heartbeats leave the flag set
 * @param seal the token with which that database is sealed or being sealed for a planned move; null if there is none
 * @param moves how often the database was unsealed, or has changed its server without a seal, and lost no commit
 */
public record NamespaceBinding(
        String tables,
        String server,
        long epoch,
        String instance,
        long beat,
        long transfers,
        boolean challenged,
        @Nullable String seal,
        long moves) {

    /** Implementations are thread-safe, and throw {@link UnavailableException} if the record cannot be read or written. */
    public interface BindingStore {

        VersionedBinding read();

        /** Writes the record unless it has changed since {@code read}. Returns true only if it was written. */
        boolean replace(VersionedBinding read, NamespaceBinding owner);

        /**
         * Records for ever that {@code opener} opens the seal with this token, unless another database has. Returns the first opener, however
         * many calls race.
         */
        NamespaceBinding useSeal(String token, NamespaceBinding opener);
    }

    /** {@code owner} is null if Temporal has no record; {@code version} is for compare-and-set. */
    public record VersionedBinding(
            @Nullable NamespaceBinding owner, @Nullable Object version) {}

    public static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UnavailableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    NamespaceBinding withChallenge(long knownTransfers) {
        return new NamespaceBinding(
                tables, server, epoch, instance, beat, Math.max(transfers, knownTransfers), true, seal, moves);
    }

    /**
     * Whether a restored copy may have acknowledged requests and webhooks since the seal. No answer lifts such a challenge: every database
     * needs an adoption, even one that was unsealed first.
     */
    boolean isSealVoid() {
        return challenged && seal != null;
    }

    /** This record with the server and the heartbeat of {@code other}. Every database that lacks that heartbeat then needs an adoption. */
    NamespaceBinding withHeartbeatOf(NamespaceBinding other) {
        return new NamespaceBinding(
                tables, other.server, epoch, other.instance, other.beat, transfers, challenged, seal, moves);
    }

    NamespaceBinding withSeal(String token) {
        return new NamespaceBinding(tables, server, epoch, instance, beat, transfers, challenged, token, moves);
    }

    NamespaceBinding withMoves(long count) {
        return new NamespaceBinding(tables, server, epoch, instance, beat, transfers, challenged, seal, count);
    }

    /** Whether this record follows an adoption or a move that a database with these counts has not seen. */
    public boolean isLaterThan(long otherEpoch, long otherMoves) {
        return epoch > otherEpoch || (epoch == otherEpoch && moves > otherMoves);
    }

    /** Names the schema and the server, for messages. */
    public String database() {
        return tables + " on server " + server;
    }
}
