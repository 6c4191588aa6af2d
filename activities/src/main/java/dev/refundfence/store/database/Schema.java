package dev.refundfence.store.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/** Makes the tables, and gives the application's user its rights on them. */
public final class Schema {

    private static final String MIGRATIONS = "classpath:db/migration";
    private static final String GRANTS = "classpath:db/grants";

    private Schema() {}

    /**
     * Brings the schema to this version and grants. Does nothing that is already done; two instances that start together wait for each
     * other.
     *
     * @param migrating may create tables, and pass its rights on
     * @param applicationUser gets its rights table by table; null or the migrating user itself: nothing is granted, and the append-only
     *     tables are not protected
     */
    public static void migrate(DatabaseLogin migrating, @Nullable String applicationUser) {
        migrate(migrating, applicationUser, List.of("%"));
    }

    /** The same for a user whose accounts have these {@code hosts}, as in {@code 'user'@'host'}. */
    public static void migrate(DatabaseLogin migrating, @Nullable String applicationUser, List<String> hosts) {
        List<String> locations = new ArrayList<>(List.of(MIGRATIONS));
        FluentConfiguration flyway = flyway(migrating);
        if (applicationUser != null && !applicationUser.equals(migrating.user())) {
            locations.add(GRANTS);
            String accounts = hosts.stream()
                    .map(host -> quoted(applicationUser) + "@" + quoted(host))
                    .collect(Collectors.joining(", "));
            flyway.placeholders(Map.of("accounts", accounts, "schema", name(migrating.url())));
        }
        Flyway migrations = flyway.locations(locations.toArray(String[]::new)).load();
        try {
            migrations.migrate();
        } catch (FlywayException failed) {
            if (Stream.<Throwable>iterate(failed, Objects::nonNull, Throwable::getCause)
                    .anyMatch(SQLIntegrityConstraintViolationException.class::isInstance)) {
                // A new unique key, always a migration's first statement, met old rows. Nothing changed,
                // but Flyway's note of the failure would keep this version and the old one from starting.
                migrations.repair();
            }
            throw failed;
        }
    }

    private static String quoted(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /** The host of the account that this login gets from this machine. The migration user may not list accounts. */
    public static String hostOf(DatabaseLogin login) throws SQLException {
        // Without the schema, which a new user may not open yet.
        String server = login.url().replaceFirst("(//[^/]*/)[^?]*", "$1");
        try (Connection connection = DriverManager.getConnection(server, login.user(), login.password());
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT SUBSTRING_INDEX(CURRENT_USER(), '@', -1)")) {
            row.next();
            return row.getString(1);
        }
    }

    /** The versions that this program knows, compared with those that the database has; only reads. */
    static Flyway known(DatabaseLogin login) {
        return flyway(login).locations(MIGRATIONS).load();
    }

    private static FluentConfiguration flyway(DatabaseLogin login) {
        return Flyway.configure()
                .dataSource(login.url(), login.user(), login.password())
                // A newer version than ours is foreign: its writers may have rules that we do not know.
                .ignoreMigrationPatterns(new String[0])
                // Nobody drops these tables through a configuration mistake.
                .cleanDisabled(true);
    }

    /** The schema's name in a JDBC address. */
    static String name(String url) {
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
