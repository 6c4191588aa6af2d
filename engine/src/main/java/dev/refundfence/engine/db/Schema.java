package dev.refundfence.engine.db;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/** Creates the tables and procedures, and grants the application's user its privileges. */
public final class Schema {

    private static final String MIGRATIONS = "classpath:db/migration";
    private static final String PROCEDURES = "classpath:db/procedures";
    private static final String GRANTS = "classpath:db/grants";

    private static final String PROCEDURES_OF_OTHER_USERS = """
            SELECT routine_name FROM information_schema.routines
            WHERE routine_schema = DATABASE() AND routine_name LIKE 'erase%' AND definer <> CURRENT_USER()""";

    private static final int ER_SPECIFIC_ACCESS_DENIED = 1227;

    private Schema() {}

    /**
     * Migrates the schema to this version and grants privileges. Idempotent; instances that start together wait for
     * each other.
     *
     * @param migrating a login that may create tables and grant privileges
     * @param applicationUser gets privileges table by table. If null or the migrating user, nothing is granted and the
     *     append-only tables are unprotected
     * @param hosts the hosts of the application user's accounts, as in {@code 'user'@'host'}
     * @throws IllegalStateException if the schema is {@linkplain #rejectUnsupported unsupported}; nothing is changed then
     */
    public static void migrate(DatabaseLogin migrating, @Nullable String applicationUser, List<String> hosts) {
        List<String> locations = new ArrayList<>(List.of(MIGRATIONS, PROCEDURES));
        FluentConfiguration flyway = flyway(migrating);
        rejectUnsupported(flyway.getDataSource());
        if (applicationUser != null && !applicationUser.equals(migrating.user())) {
            locations.add(GRANTS);
            String accounts = hosts.stream()
                    .map(host -> quoteIdentifier(applicationUser) + "@" + quoteIdentifier(host))
                    .collect(Collectors.joining(", "));
            flyway.placeholders(Map.of("accounts", accounts, "schema", schemaNameIn(migrating.url())));
        }
        Flyway migration = loadAcceptingNewerMinorVersions(flyway.locations(locations.toArray(String[]::new)));
        dropProceduresOfOtherUsers(flyway.getDataSource());
        migration.migrate();
    }

    // A procedure runs with the rights of the user who created it, and fails once that user is dropped. The migration
    // creates the dropped ones again.
    private static void dropProceduresOfOtherUsers(DataSource database) {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement();
                ResultSet procedures = statement.executeQuery(PROCEDURES_OF_OTHER_USERS)) {
            while (procedures.next()) {
                dropProcedure(connection, procedures.getString(1));
            }
        } catch (SQLException e) {
            throw new IllegalStateException(
                    "cannot replace the stored procedures that a previous migration user created", e);
        }
    }

    private static void dropProcedure(Connection connection, String name) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("DROP PROCEDURE IF EXISTS " + quoteIdentifier(name));
        } catch (SQLException e) {
            // MySQL protects the procedures of a system user, such as root after it has loaded a dump. They work.
            if (e.getErrorCode() != ER_SPECIFIC_ACCESS_DENIED) {
                throw e;
            }
        }
    }

    /**
     * Rejects a schema that version 0.1 or 0.2 created, because no migration leads from there. Only reads.
     *
     * @throws IllegalStateException for such a schema, or if the migration history cannot be read
     */
    public static void rejectUnsupported(DataSource database) {
        try (Connection connection = database.getConnection()) {
            if (returnsRow(connection, "SHOW TABLES LIKE 'flyway_schema_history'")
                    && returnsRow(connection, "SELECT 1 FROM flyway_schema_history WHERE script = 'V1__refunds.sql'")) {
                throw new IllegalStateException(
                        "the schema was created by version 0.1 or 0.2, and cannot be upgraded. Nothing was changed."
                                + " Start with a new database, as docs/how-to/change-over.md describes.");
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read the schema version", e);
        }
    }

    private static boolean returnsRow(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            return rows.next();
        }
    }

    private static boolean hasSameMajorVersion(MigrationInfo one, MigrationInfo other) {
        return one.getVersion().getMajor().equals(other.getVersion().getMajor());
    }

    private static String quoteIdentifier(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /**
     * The host part of the {@code 'user'@'host'} account that this login matches from this machine. It logs in to find out, because the
     * migrating user may lack the right to list accounts.
     */
    public static String accountHostOf(DatabaseLogin login) throws SQLException {
        // Connect without the schema's name, because a new user has no privileges on the schema yet.
        String server = login.url().replaceFirst("(//[^/]*/)[^?]*", "$1");
        try (Connection connection = DriverManager.getConnection(server, login.user(), login.password());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT SUBSTRING_INDEX(CURRENT_USER(), '@', -1)")) {
            row.next();
            return row.getString(1);
        }
    }

    /** A Flyway that has only this build's migrations, for validating the database's schema against them. */
    static Flyway validator(DatabaseLogin login) {
        return loadAcceptingNewerMinorVersions(flyway(login).locations(MIGRATIONS));
    }

    // A build that knows V3 accepts V3.1, because a minor version may only add what older builds can ignore.
    // It rejects V4, which may have rules that it does not know.
    private static Flyway loadAcceptingNewerMinorVersions(FluentConfiguration flyway) {
        MigrationInfoService migrations = flyway.load().info();
        MigrationInfo current = migrations.current();
        boolean knowsMajorVersion = current == null
                || Stream.of(migrations.all())
                        .filter(known -> known.isVersioned() && known.getState().isResolved())
                        .anyMatch(known -> hasSameMajorVersion(known, current));
        return flyway.ignoreMigrationPatterns(knowsMajorVersion ? new String[] {"*:future"} : new String[0])
                .load();
    }

    private static FluentConfiguration flyway(DatabaseLogin login) {
        return Flyway.configure()
                .dataSource(login.url(), login.user(), login.password())
                // A configuration mistake must not drop the tables.
                .cleanDisabled(true);
    }

    static String schemaNameIn(String url) {
        String path = url.substring(url.indexOf('/', url.indexOf("//") + 2) + 1);
        int query = path.indexOf('?');
        String name = query < 0 ? path : path.substring(0, query);
        if (name.isEmpty()) {
            throw new IllegalArgumentException(
                    "the database URL must include a schema name: jdbc:mysql://host:3306/schema");
        }
        return name;
    }
}
