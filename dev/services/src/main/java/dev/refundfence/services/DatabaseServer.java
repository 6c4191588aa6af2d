package dev.refundfence.services;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A running database server that we started, in a container or as a child process. It creates schemas with their own users, so that many
 * tests can share one server. Thread-safe.
 */
public final class DatabaseServer implements AutoCloseable {
    /** Names that need no quoting. At most 24 characters, because a user's name adds {@code _migrate}, and MySQL allows 32. */
    private static final Pattern SCHEMA_NAME = Pattern.compile("[a-z][a-z0-9_]{0,23}");

    private final DatabaseAddress address;
    private final ServerSource source;
    private final ServerControl control;
    private final String product;
    private final Runnable closeAtExit = this::close;
    private final Map<String, SchemaAccess> schemas = new HashMap<>();

    DatabaseServer(DatabaseAddress address, ServerSource source, ServerControl control) {
        this.address = address;
        this.source = source;
        this.control = control;
        this.product = queryProduct();
        AtExit.add(closeAtExit);
    }

    /**
     * The server that all tests of this JVM share. For speed, it does not flush commits to the disk. It is started at the first call and
     * stopped when the JVM ends.
     */
    public static DatabaseServer shared() {
        return SharedServerHolder.SERVER;
    }

    /**
     * Starts a server from the first {@link ServerSource} that works. The choice and each failure are reported to {@code progress}.
     *
     * @throws ServiceMissingException if none works, with every source that was tried
     */
    public static DatabaseServer start(Progress progress, DatabaseOptions options) {
        // An earlier run left its data in the embedded MariaDB. MySQL cannot read those files and would start empty.
        if (EmbeddedDatabase.hasDataIn(options)) {
            return EmbeddedDatabase.start(progress, options);
        }
        return ServerSource.startFirstAvailable(
                "database",
                "Start Docker, or install MySQL 8.4 or newer so that mysqld is on the PATH.",
                progress,
                source -> switch (source) {
                    case DOCKER -> Containers.startMysql(progress, options);
                    case PATH ->
                        Processes.findOnPath("mysqld")
                                .map(mysqld -> InstalledDatabase.start(progress, options, mysqld, source));
                    case CONDA_FORGE ->
                        CondaForge.MYSQL
                                .findOrInstall(progress)
                                .map(mysqld -> InstalledDatabase.start(progress, options, mysqld, source));
                    case DOWNLOAD -> Optional.empty();
                    case EMBEDDED -> Optional.of(EmbeddedDatabase.start(progress, options));
                });
    }

    /**
     * Creates the schema and two users, one for migrations and one for the application. Idempotent. If an earlier run left the
     * schema in the data folder, it is kept, and its users get new passwords.
     *
     * @param name small letters, digits and underscores, at most 24
     */
    public SchemaAccess createSchema(String name) {
        return createSchema(name, Randoms.alphanumeric(24));
    }

    /** Like {@link #createSchema(String)}, with the migration user's password, which must be letters and digits. */
    synchronized SchemaAccess createSchema(String name, String migrationPassword) {
        return schemas.computeIfAbsent(name, schema -> createSchemaAndUsers(schema, migrationPassword));
    }

    public SchemaAccess freshSchema() {
        return createSchema("fresh_" + Randoms.alphanumeric(12));
    }

    /** Name and version, e.g. {@code MySQL 9.7.4} or {@code MariaDB 11.4.5}. */
    public String product() {
        return product;
    }

    public boolean isMariaDb() {
        return product.toLowerCase(Locale.ROOT).startsWith("mariadb");
    }

    public String hostAndPort() {
        return address.hostAndPort();
    }

    @Override
    public String toString() {
        return product + " at " + hostAndPort() + " (" + source + ")";
    }

    /** Ends the server without warning, as a crash does. */
    public synchronized void kill() {
        control.kill();
    }

    /** Starts the killed server on the same files, at the same address and with the same users. */
    public synchronized void restart() {
        control.start();
    }

    /** Stops the server. Idempotent. */
    @Override
    public synchronized void close() {
        AtExit.remove(closeAtExit);
        control.stop();
    }

    private static final class SharedServerHolder {
        static final DatabaseServer SERVER = start(
                Progress.printingTo(System.out),
                DatabaseOptions.nonDurable(Folders.createTemporary("refunds-database")));
    }

    /** A connection as the administrator, for tests that lock the server or change its accounts. */
    public Connection connectAsAdministrator() throws SQLException {
        return address.connect();
    }

    private SchemaAccess createSchemaAndUsers(String schema, String migrationPassword) {
        if (!SCHEMA_NAME.matcher(schema).matches()) {
            throw new IllegalArgumentException(
                    "a schema name must be at most 24 lowercase letters, digits or underscores: " + schema);
        }
        SchemaAccess access = new SchemaAccess(
                address.url(schema), schema + "_migrate", migrationPassword, schema + "_app", Randoms.alphanumeric(24));
        executeAsAdministrator(
                // A binary collation by default, so that refunds' idempotency keys are case-sensitive in every column.
                "CREATE DATABASE IF NOT EXISTS " + schema + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin",
                createUserSql(access.migrationUser()),
                setPasswordSql(access.migrationUser(), access.migrationPassword()),
                "GRANT ALL PRIVILEGES ON " + schema + ".* TO '" + access.migrationUser() + "'@'%' WITH GRANT OPTION",
                createUserSql(access.user()),
                setPasswordSql(access.user(), access.password()));
        return access;
    }

    private static String createUserSql(String user) {
        return "CREATE USER IF NOT EXISTS '" + user + "'@'%' IDENTIFIED BY '" + Randoms.alphanumeric(24) + "'";
    }

    /** The statement that sets a password. It is always run, because the user may exist from an earlier run. */
    private static String setPasswordSql(String user, String password) {
        return "ALTER USER '" + user + "'@'%' IDENTIFIED BY '" + password + "'";
    }

    private String queryProduct() {
        try (Connection connection = address.connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SELECT VERSION()")) {
            rows.next();
            String version = rows.getString(1);
            String name = version.toLowerCase(Locale.ROOT).contains("mariadb") ? "MariaDB " : "MySQL ";
            return name + version.replaceFirst("-.*", "");
        } catch (SQLException e) {
            throw toServiceMissing(e);
        }
    }

    private void executeAsAdministrator(String... statements) {
        try (Connection connection = address.connect();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw toServiceMissing(e);
        }
    }

    private ServiceMissingException toServiceMissing(SQLException e) {
        return new ServiceMissingException(
                "the database at " + hostAndPort() + " returned an error for user " + address.user() + ": "
                        + e.getMessage(),
                e);
    }
}
