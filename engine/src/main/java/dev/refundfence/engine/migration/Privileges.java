package dev.refundfence.engine.migration;

import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.SchemaHistory;
import dev.refundfence.sql.TransactionRunner;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jooq.DSLContext;
import org.jooq.exception.DataAccessException;
import org.jspecify.annotations.Nullable;

/** What the application's database user may do: its grants, and the procedures through which it erases personal data. */
public final class Privileges {

    private static final String PROCEDURES = "db/procedures";
    private static final String GRANTS = "db/grants";

    private static final String OUR_PROCEDURES = """
            SELECT routine_name FROM information_schema.routines
            WHERE routine_schema = DATABASE() AND routine_name LIKE 'erase%'""";

    private static final int ER_SPECIFIC_ACCESS_DENIED = 1227;
    private static final Set<Integer> ER_NO_SUCH_GRANT = Set.of(1141, 1147);

    private final DSLContext sql;
    private final DatabaseLogin migrating;
    private final List<String> accounts;

    Privileges(DSLContext sql, DatabaseLogin migrating, @Nullable String applicationUser, List<String> hosts) {
        this.sql = sql;
        this.migrating = migrating;
        this.accounts = applicationUser == null || applicationUser.equals(migrating.user())
                ? List.of()
                : hosts.stream()
                        .map(host -> quote(applicationUser) + "@" + quote(host))
                        .toList();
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

    /** Idempotent. The schema must be up to date, so that Flyway runs only its callbacks. */
    void createProceduresAndGrant() {
        // A procedure runs with the rights of the user who created it, and fails once that user is dropped.
        drop(OUR_PROCEDURES + " AND definer <> CURRENT_USER()");
        FluentConfiguration flyway = SchemaHistory.flyway(migrating).locations(SchemaHistory.MIGRATIONS, PROCEDURES);
        if (!accounts.isEmpty()) {
            flyway.locations(SchemaHistory.MIGRATIONS, PROCEDURES, GRANTS)
                    .placeholders(
                            Map.of("accounts", String.join(", ", accounts), "schema", schemaNameIn(migrating.url())));
        }
        flyway.load().migrate();
    }

    /** Drops the procedures of schema 1 or 2. Some have today's names, but would leave personal data in the new columns. */
    void dropOldProcedures() {
        List<String> kept = drop(OUR_PROCEDURES);
        if (!kept.isEmpty()) {
            throw new IllegalStateException(
                    "its old procedures belong to an administrator. Ask that administrator to run"
                            + " DROP PROCEDURE for each of " + String.join(", ", kept) + ". Then run migrate again.");
        }
    }

    /** Returns the procedures that MySQL protects because they belong to a system user, such as root after it has loaded a dump. */
    private List<String> drop(String query) {
        return sql.fetch(query).getValues(0, String.class).stream()
                .filter(name -> !tryTo("DROP PROCEDURE IF EXISTS " + quote(name), Set.of(ER_SPECIFIC_ACCESS_DENIED)))
                .toList();
    }

    /** MySQL keeps a grant when its table or column is dropped. Idempotent. */
    void revokeOn(List<String> tables) {
        for (String account : accounts) {
            tables.forEach(table -> tryTo("REVOKE ALL ON " + quote(table) + " FROM " + account, ER_NO_SUCH_GRANT));
        }
    }

    private boolean tryTo(String statement, Set<Integer> expectedErrors) {
        try {
            sql.execute(statement);
            return true;
        } catch (DataAccessException e) {
            if (expectedErrors.contains(TransactionRunner.errorCode(e))) {
                return false;
            }
            throw e;
        }
    }

    private static String quote(String name) {
        return "`" + name.replace("`", "``") + "`";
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
