package dev.refundfence.services;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A running database server: external, in a container, or a child process. It creates schemas with their own users, so that many tests
 * can share one server. Thread-safe.
 */
public final class DatabaseServer implements AutoCloseable {
    /** User names may have 32 characters, of which the longest ending takes 8. The names need no quoting. */
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_]{0,23}");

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
        this.product = askProduct();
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
        return schemas.computeIfAbsent(name, this::create);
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
        dropFresh();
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

    private SchemaAccess create(String schema) {
        if (!NAME.matcher(schema).matches()) {
            throw new IllegalArgumentException(
                    "a schema's name has small letters, digits and underscores, 24 at most: " + schema);
        }
        SchemaAccess access = new SchemaAccess(
                address.url(schema), schema + "_migrate", Randoms.letters(24), schema + "_app", Randoms.letters(24));
        run(
                // A binary collation by default, so that operation keys are case-sensitive in every column.
                "CREATE DATABASE IF NOT EXISTS " + schema + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin",
                createUser(access.migrationUser()),
                password(access.migrationUser(), access.migrationPassword()),
                "GRANT ALL PRIVILEGES ON " + schema + ".* TO '" + access.migrationUser() + "'@'%' WITH GRANT OPTION",
                createUser(access.user()),
                password(access.user(), access.password()));
        return access;
    }

    private static String createUser(String user) {
        return "CREATE USER IF NOT EXISTS '" + user + "'@'%' IDENTIFIED BY '" + Randoms.letters(24) + "'";
    }

    /** Always set, because the user may exist from an earlier run with an unknown password. */
    private static String password(String user, String password) {
        return "ALTER USER '" + user + "'@'%' IDENTIFIED BY '" + password + "'";
    }

    /** Drops the fresh schemas and their users. Does nothing if the server is already down. */
    private void dropFresh() {
        for (String schema : fresh) {
            try {
                run(
                        "DROP DATABASE IF EXISTS " + schema,
                        "DROP USER IF EXISTS '" + schema + "_migrate'@'%', '" + schema + "_app'@'%'");
            } catch (ServiceMissingException gone) {
                return;
            }
        }
    }

    private String askProduct() {
        try (Connection connection = address.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT VERSION()")) {
            rows.next();
            String version = rows.getString(1);
            String name = version.toLowerCase(Locale.ROOT).contains("mariadb") ? "MariaDB " : "MySQL ";
            return name + version.replaceFirst("-.*", "");
        } catch (SQLException e) {
            throw unreachable(e);
        }
    }

    private void run(String... statements) {
        try (Connection connection = address.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw unreachable(e);
        }
    }

    private ServiceMissingException unreachable(SQLException e) {
        return new ServiceMissingException(
                "the database at " + address.server() + " refuses us as user " + address.user() + ": " + e.getMessage(),
                e);
    }
}
