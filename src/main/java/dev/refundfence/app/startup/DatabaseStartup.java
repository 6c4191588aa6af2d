package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.RefundsProperties.Db;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.core.Causes;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.SchemaHistory;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.migration.Privileges;
import dev.refundfence.engine.migration.Schema;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.sql.DatabaseWait;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the database, and opens it after checking the server settings that safe refunds depend on. */
public final class DatabaseStartup {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseStartup.class);

    // A workflow step holds a connection for one short transaction. More would only wait for each other's locks.
    private static final int POOL_SIZE = 20;

    private DatabaseStartup() {}

    static HikariDataSource openPoolAndCheckOrMigrate(Db db) {
        DatabaseLogin login = login(db);
        try {
            return DatabaseWait.retry(() -> openPoolAndCheckOrMigrate(login));
        } catch (RuntimeException e) {
            throw DatabaseAdvice.APPLICATION.toStartRejection(login.url(), e);
        }
    }

    private static HikariDataSource openPoolAndCheckOrMigrate(DatabaseLogin login) {
        HikariDataSource pool = Databases.pool(login, "refunds", POOL_SIZE);
        try {
            SchemaHistory history = SchemaHistory.read(login);
            // A conversion needs a backup and a new Temporal namespace, so it never happens in passing.
            if (history.status() instanceof SchemaHistory.Status.BeforeBaseline) {
                throw new IllegalStateException(history.problem());
            }
            DatabaseChecks checks = new DatabaseChecks(Engine.transactions(pool, Policy.DEFAULT), login);
            if (!checks.isUserDeniedDeletingResponses()) {
                LOG.warn("the application's database user can delete rows from the append-only tables;"
                        + " create a separate user for the application and run the migrate command");
                Schema.migrate(login, null, List.of());
            } else if (checks.hasExtraGrants()) {
                LOG.warn(
                        "the database user has more privileges than it needs: revoke all its privileges, then run the migrate command");
            }
            checks.run().forEach(LOG::warn);
            return pool;
        } catch (RuntimeException e) {
            pool.close();
            throw e;
        }
    }

    static RequestPools openForRequests(Db db, Transactions transactions) {
        DatabaseLogin login = login(db);
        try {
            return DatabaseWait.retry(() -> new RequestPools(transactions, login, db.requestTimeout()));
        } catch (RuntimeException e) {
            throw DatabaseAdvice.APPLICATION.toStartRejection(login.url(), e);
        }
    }

    /**
     * Migrates the schema and grants the application user its privileges. Only a separate command calls this, never the running server.
     *
     * @throws StartupException if the database is unreachable for two minutes or a migration fails
     */
    public static void migrate(
            String url, String migrationUser, String migrationPassword, String user, String password) {
        migrate(
                new Schema(new DatabaseLogin(url, migrationUser, migrationPassword), Policy.DEFAULT, LOG::info),
                new DatabaseLogin(url, user, password),
                List.of());
    }

    /**
     * Like the method above. {@code hosts} are the hosts of the application user's accounts. If the list is empty, the host is detected by
     * logging in.
     */
    public static void migrate(Schema schema, DatabaseLogin application, List<String> hosts) {
        DatabaseLogin owner = schema.migrating();
        String url = owner.url();
        requireUrl(url);
        try {
            DatabaseWait.retry(() -> Databases.pool(owner, "migration", 1)).close();
            schema.migrate(application.user(), hosts.isEmpty() ? hostsToGrantTo(application) : hosts);
        } catch (RuntimeException e) {
            throw DatabaseAdvice.MIGRATION.toStartRejection(url, e);
        }
    }

    /**
     * Runs {@code reading} on a {@link ConsistencyCheck} of the database, without starting the application.
     *
     * @throws StartupException if the database cannot be read
     */
    public static <T> T runConsistencyCheck(
            DatabaseLogin login, int duplicateThresholdPercent, Function<ConsistencyCheck, T> reading) {
        requireUrl(login.url());
        try (HikariDataSource pool = Databases.forReports(login)) {
            String problem = SchemaHistory.read(login).problem();
            if (problem != null) {
                throw new IllegalStateException(problem);
            }
            return reading.apply(new ConsistencyCheck(
                    Engine.transactions(pool, Policy.DEFAULT.withDuplicateThreshold(duplicateThresholdPercent))));
        } catch (RuntimeException e) {
            throw DatabaseAdvice.APPLICATION.toStartRejection(login.url(), e);
        }
    }

    private static List<String> hostsToGrantTo(DatabaseLogin application) {
        try {
            return List.of(Privileges.accountHostOf(application));
        } catch (SQLException noLogin) {
            // Assume any host, so that a migration needs no application password. If that is wrong, GRANT fails.
            LOG.debug("granting to {}@% after error {}", application.user(), noLogin.getErrorCode());
            return List.of("%");
        }
    }

    private static void requireUrl(String url) {
        if (!Db.isValidUrl(url)) {
            throw StartupException.wrongConfiguration(List.of(Db.URL_RULE));
        }
    }

    private static DatabaseLogin login(Db db) {
        return new DatabaseLogin(
                Objects.requireNonNull(db.url(), "checked by RefundsProperties.validate"),
                Objects.requireNonNull(db.user(), "checked by RefundsProperties.validate"),
                db.password());
    }

    enum DatabaseAdvice {
        APPLICATION(
                "REFUNDS_DB_USER and REFUNDS_DB_PASSWORD",
                "Check the schema name in REFUNDS_DB_URL, and run the migrate command to grant this user its privileges."),
        MIGRATION(
                "REFUNDS_DB_MIGRATION_USER and REFUNDS_DB_MIGRATION_PASSWORD",
                "Check the schema name in REFUNDS_DB_URL, and ask an administrator to run: GRANT ALL ON <schema>.* TO"
                        + " <migration user> WITH GRANT OPTION.");

        private static final String TLS_ADVICE =
                "Set sslMode in REFUNDS_DB_URL to a mode that the server supports, such as ?sslMode=REQUIRED."
                        + " To verify the server's certificate, add its issuer to Java's trust store.";
        private static final String LOCK_ADVICE =
                "A backup or another session may hold a lock (see SHOW PROCESSLIST). Try again when it is released."
                        + " If there is no lock, check the port in REFUNDS_DB_URL.";

        private final String loginVariables;
        private final String missingRightsAdvice;

        DatabaseAdvice(String loginVariables, String missingRightsAdvice) {
            this.loginVariables = loginVariables;
            this.missingRightsAdvice = missingRightsAdvice;
        }

        StartupException toStartRejection(String url, RuntimeException failure) {
            List<Throwable> causes = Causes.of(failure).reversed();
            String fix = causes.stream()
                    .map(this::adviceFor)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .orElse("");
            if (this == MIGRATION && causes.stream().anyMatch(SQLException.class::isInstance)) {
                fix = (fix + "\nWhen the cause is fixed, run migrate again. It continues where it stopped.").strip();
            }
            String where = RefundsProperties.Db.redactedUrl(url);
            String cause = String.valueOf(causes.getFirst().getMessage()).replace(url, where);
            return StartupException.serviceUnusable(
                    "The database at " + where + " cannot be used: " + (cause + "\n" + fix).strip(), failure);
        }

        private @Nullable String adviceFor(Throwable cause) {
            // The driver and Flyway give the next failures no error number, so match their messages.
            String message = String.valueOf(cause.getMessage());
            if (cause instanceof SSLException
                    || message.contains("Public Key Retrieval")
                    || message.contains("SSL Connection required")) {
                return TLS_ADVICE;
            }
            if (message.contains("non-empty schema")) {
                return "This schema contains other tables. Set REFUNDS_DB_URL to a dedicated schema.";
            }
            return switch (cause) {
                case UnknownHostException unknown -> "Correct the host name in REFUNDS_DB_URL.";
                case SocketTimeoutException late when message.startsWith("Read") -> LOCK_ADVICE;
                case SQLException sql when sql.getErrorCode() != 0 -> adviceFor(sql.getErrorCode());
                case SQLException sql
                when "08S01".equals(sql.getSQLState()) ->
                    "The database is not responding. Start it, or correct the host and port in REFUNDS_DB_URL.";
                default -> null;
            };
        }

        /** The numbers are those of MySQL's and MariaDB's error references. */
        private @Nullable String adviceFor(int error) {
            return switch (error) {
                case 1045, 1698 ->
                    "Check " + loginVariables + ", and that the user has an account for the host in this error.";
                case 1044, 1142, 1143, 1227 -> missingRightsAdvice;
                case 1133, 1410 ->
                    "REFUNDS_DB_USER has no account for the host that was tried. Create the user."
                            + " If the user is restricted to a host, set REFUNDS_DB_USER_HOSTS to that host,"
                            + " or set REFUNDS_DB_PASSWORD so that the host can be detected.";
                case 1130 -> "Create the user for this machine's address: CREATE USER '<user>'@'<address>'.";
                case 1129 -> "Ask an administrator to run: mysqladmin flush-hosts.";
                case 1049 ->
                    "Correct the schema name in REFUNDS_DB_URL, or create the schema (see docs/how-to/deploy.md).";
                case 1054, 1146 -> "Run this version's migrate command.";
                case 1040, 1203, 1226 ->
                    "Raise max_connections or the user's connection limit: each instance uses 43 connections.";
                case 1205 -> LOCK_ADVICE;
                case 1015, 1036, 1290, 1792, 1836, 1874 ->
                    "Point REFUNDS_DB_URL at the primary, or turn off read_only and innodb_read_only.";
                case 1665 -> "Set binlog_format=ROW on the server: STATEMENT cannot log READ COMMITTED transactions.";
                case 1820, 1862 -> "Give the user a new password (ALTER USER), then update " + loginVariables + ".";
                case 3118, 4151 -> "Ask an administrator to run: ALTER USER <user> ACCOUNT UNLOCK.";
                case 3159 -> TLS_ADVICE;
                default -> null;
            };
        }
    }
}
