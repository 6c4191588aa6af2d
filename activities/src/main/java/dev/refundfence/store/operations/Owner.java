package dev.refundfence.store.operations;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The database that the refunds of a Temporal namespace are in. This is kept outside the database, so that it survives what that loses.
 *
 * @param tables the schema's name and the id that was generated with its tables; a copy has the same
 * @param server the name of its server
 * @param epoch how often an operator has adopted it
 * @param instance the process that has written this record
 * @param beat a heartbeat of that process, which the database has confirmed
 * @param transfers how many bank transfers operators have recorded; no provider could say which are lost
 */
public record Owner(String tables, String server, long epoch, String instance, long beat, long transfers) {

    private static final Pattern TEXT = Pattern.compile(
            "(.+) on server (.+), epoch (\\d{1,18}), heartbeat ([^/]{1,36})/(\\d{1,18}), transfers (\\d{1,18})");

    Owner withTransfers(long count) {
        return new Owner(tables, server, epoch, instance, beat, count);
    }

    /** Where the owner is kept. Implementations are thread-safe, and throw {@link UnavailableException}. */
    public interface Registry {

        /** The current record. */
        Entry read();

        /** Writes the record unless it has changed since {@code read}. Only another {@link #read} shows whether it was written. */
        void replace(Entry read, Owner owner);
    }

    /** {@code owner} is null if none is recorded. {@code version} is the registry's own. */
    public record Entry(@Nullable Owner owner, Object version) {}

    /** The registry cannot be read or written. */
    public static final class UnavailableException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        public UnavailableException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** A registry for one process, where Temporal's test server offers no other. */
    public static final class InMemory implements Registry {
        private Entry entry = new Entry(null, new Object());

        @Override
        public synchronized Entry read() {
            return entry;
        }

        @Override
        public synchronized void replace(Entry read, Owner owner) {
            if (read.equals(entry)) {
                entry = new Entry(owner, new Object());
            }
        }
    }

    /** Reads what {@link #toString} has written. Any other text names tables that are not ours. */
    public static Owner parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? new Owner(
                        parts.group(1),
                        parts.group(2),
                        Long.parseLong(parts.group(3)),
                        parts.group(4),
                        Long.parseLong(parts.group(5)),
                        Long.parseLong(parts.group(6)))
                : new Owner(text, "unknown", 0, "", 0, 0);
    }

    /** Tables and server, for people. */
    public String database() {
        return tables + " on server " + server;
    }

    String heartbeat() {
        return instance + "/" + beat;
    }

    @Override
    public String toString() {
        return database() + ", epoch " + epoch + ", heartbeat " + heartbeat() + ", transfers " + transfers;
    }
}
