package dev.refundfence.services;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * A running database server: external, in a container, or a child process. It creates schemas with their own users, so that many tests
 * can share one server. Thread-safe.
 */
public final class DatabaseServer implements AutoCloseable {
    private final DatabaseAddress address;
    private final Runnable stop;
    private final String product;
    private final Runnable close = this::close;
    private final Map<String, SchemaAccess> schemas = new HashMap<>();
    private final Set<String> fresh = new LinkedHashSet<>();

    /** {@code stop} ends the server if it is ours; it is called once. */
    DatabaseServer(DatabaseAddress address, Runnable stop) {
        this.address = address;
        this.stop = stop;
        this.product = SchemaMaker.product(address);
        AtExit.add(close);
    }

    /**
     * The one server that all tests of this JVM share, with its flushes relaxed; started by the first caller, stopped when the JVM
     * ends. The choice is printed to standard output.
     */
    public static DatabaseServer shared() {
        return Shared.FOUND;
    }

    /** As {@link #shared()}, but always the embedded MariaDB. */
    public static DatabaseServer sharedEmbedded() {
        return SharedEmbedded.STARTED;
    }

    /**
     * Uses the first that is available: the address in {@code REFUNDS_DB_URL}, Docker, a {@code mysqld} on the PATH, conda-forge's,
     * the embedded MariaDB. With {@code -Ddatabase.embedded=true} it is always the last. The choice and each failure are reported to
     * {@code progress}.
     *
     * @throws ServiceMissingException if nothing works, with every place that was tried
     */
    public static DatabaseServer find(Progress progress, DatabasePlace place) {
        return DatabaseSearch.find(progress, place);
    }

    /**
     * Creates the schema and its two users. Idempotent. After a restart of the server the schema remains, and its users get new
     * passwords.
     *
     * @param name small letters, digits and underscores, at most 24
     */
    public synchronized SchemaAccess createSchema(String name) {
        return schemas.computeIfAbsent(name, wanted -> SchemaMaker.create(address, wanted));
    }

    /** Creates a schema with a unique name, which {@link #close} drops. */
    public synchronized SchemaAccess freshSchema() {
        String name = "fresh_" + Randoms.letters(12);
        fresh.add(name);
        return createSchema(name);
    }

    /** Name and version, e.g. {@code MySQL 9.7.4} or {@code MariaDB 11.4.5}. */
    public String product() {
        return product;
    }

    public boolean isMariaDb() {
        return product.toLowerCase(Locale.ROOT).startsWith("mariadb");
    }

    /** Host and port, for messages. */
    public String where() {
        return address.server().substring("jdbc:mysql://".length()).replace("/", "");
    }

    @Override
    public String toString() {
        return product + " at " + where();
    }

    /** Drops the fresh schemas and stops the server if we started it. Idempotent. */
    @Override
    public synchronized void close() {
        AtExit.remove(close);
        SchemaMaker.dropQuietly(address, fresh);
        fresh.clear();
        stop.run();
    }

    /** Loaded at the first use only: no test that needs no database starts one. */
    private static final class Shared {
        static final DatabaseServer FOUND =
                find(Progress.to(System.out), DatabasePlace.relaxed(Folders.temporary("refunds-database")));
    }

    private static final class SharedEmbedded {
        static final DatabaseServer STARTED = EmbeddedDatabase.start(
                Progress.to(System.out), DatabasePlace.relaxed(Folders.temporary("refunds-mariadb")));
    }

    /** A connection as the administrator, for tests that lock the server or change its accounts. */
    public Connection connectAsAdministrator() throws SQLException {
        return address.connect();
    }
}
