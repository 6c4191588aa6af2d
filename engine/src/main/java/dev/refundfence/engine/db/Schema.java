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
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jooq.CloseableDSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Creates the tables and procedures, and grants the application's user its privileges. */
public final class Schema {

    private static final String MIGRATIONS = "classpath:db/migration";
    private static final String PROCEDURES = "classpath:db/procedures";
    private static final String GRANTS = "classpath:db/grants";

    private Schema() {}

    /**
     * Migrates the schema to this version and grants privileges. Idempotent; instances that start together wait for
     * each other.
     *
     * @param migrating a login that may create tables and grant privileges
     * @param applicationUser gets privileges table by table. If null or the migrating user, nothing is granted and the
     *     append-only tables are unprotected
     * @param hosts the hosts of the application user's accounts, as in {@code 'user'@'host'}
     * @return whether an existing schema has got a new major version
     */
    public static boolean migrate(DatabaseLogin migrating, @Nullable String applicationUser, List<String> hosts) {
        List<String> locations = new ArrayList<>(List.of(MIGRATIONS, PROCEDURES));
        FluentConfiguration flyway = flyway(migrating);
        if (applicationUser != null && !applicationUser.equals(migrating.user())) {
            locations.add(GRANTS);
            String accounts = hosts.stream()
                    .map(host -> quoteIdentifier(applicationUser) + "@" + quoteIdentifier(host))
                    .collect(Collectors.joining(", "));
            flyway.placeholders(Map.of("accounts", accounts, "schema", schemaNameIn(migrating.url())));
        }
        Flyway loaded = loadAcceptingNewerMinorVersions(flyway.locations(locations.toArray(String[]::new)));
        MigrationInfoService migrations = loaded.info();
        MigrationInfo current = migrations.current();
        boolean isMajorUpgrade = current != null
                && current.getState() == MigrationState.SUCCESS
                && Stream.of(migrations.pending()).anyMatch(next -> !hasSameMajorVersion(next, current));
        if (isMajorUpgrade) {
            requireStoppedInstances(migrating);
        }
        loaded.migrate();
        return isMajorUpgrade;
    }

    private static void requireStoppedInstances(DatabaseLogin login) {
        try (CloseableDSLContext sql = DSL.using(login.url(), login.user(), login.password())) {
            // Instances leave no heartbeat under a seal. Version 1 of the schema has no seal.
            if (sql.fetch("SHOW TABLES LIKE 'database_seal'").isNotEmpty()
                    && sql.fetch("SELECT 1 FROM database_seal WHERE sealed_at IS NOT NULL")
                            .isNotEmpty()) {
                throw new IllegalStateException(
                        "the database is sealed, which hides running instances; nothing was changed: unseal it with the"
                                + " old version, stop all instances, and migrate again");
            }
            if (sql.fetch("SELECT 1 FROM heartbeats WHERE NOT gone AND at > UTC_TIMESTAMP() - INTERVAL 30 SECOND")
                    .isNotEmpty()) {
                throw new IllegalStateException(
                        "an instance of the old version was running in the last 30 seconds, and could not work with"
                                + " the new schema; nothing was changed: stop all instances, wait that long, and migrate again");
            }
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

    // A build that knows V2 accepts V2.1, because a minor version may only add what older builds can ignore.
    // It rejects V3, which may have rules that it does not know.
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
                    "the database's address must name a schema: jdbc:mysql://host:3306/schema");
        }
        return name;
    }
}
