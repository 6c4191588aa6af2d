package dev.refundfence.store.operations;

import org.jspecify.annotations.Nullable;

/**
 * The database that the refunds of a Temporal namespace are in. This is kept outside the database, so that it survives what that loses.
 *
 * @param tables the schema's name and the id that was generated with its tables; a copy has the same
 * @param server the name of its server
 * @param epoch how often an operator has adopted it
 * @param instance the process whose heartbeat this is
 * @param beat a heartbeat of that process, which the database has confirmed
 * @param transfers how many bank transfers operators have recorded; no provider could say which are lost
 * @param challenged whether an unadopted database asks if the owner is still in use. An instance of the owner must answer with a new
 *     heartbeat before it renews its lease.
 */
public record Owner(
        String tables, String server, long epoch, String instance, long beat, long transfers, boolean challenged) {

    /** Where the owner is kept. Implementations are thread-safe, and throw {@link UnavailableException}. */
    public interface Registry {

        /** The current record. */
        Entry read();

        /** Writes the record unless it has changed since {@code read}. Returns true only if it was written. */
        boolean replace(Entry read, Owner owner);
    }

    /** {@code owner} is null if none is recorded. {@code version} is the registry's own. */
    public record Entry(@Nullable Owner owner, @Nullable Object version) {}

    /** The registry cannot be read or written. */
    public static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UnavailableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** This record as a challenge, with at least that many transfers. */
    Owner challenge(long knownTransfers) {
        return new Owner(tables, server, epoch, instance, beat, Math.max(transfers, knownTransfers), true);
    }

    /** Tables and server, for people. */
    public String database() {
        return tables + " on server " + server;
    }
}
