package dev.refundfence.app;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.RefundsProperties.Db;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.store.database.DatabaseChecks;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Schema;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.BookAudit;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Migrates the database, and opens it for the application unless it breaks a rule of the protocol. */
public final class DatabaseStart {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseStart.class);

    // Every worker slot that runs a step holds a connection for one short transaction; more would only wait for each
    // other's locks.
    private static final int CONNECTIONS = 20;

    private DatabaseStart() {}

    static HikariDataSource open(Db db) {
        DatabaseLogin login = login(db.url(), db.user(), db.password());
        HikariDataSource pool = null;
        try {
            pool = Databases.pool(login, "refunds", CONNECTIONS);
            DatabaseChecks checks = new DatabaseChecks(new Transactions(pool), login);
            if (!checks.isRestricted()) {
                LOG.warn("the database user can delete evidence: the append-only tables are not protected from it;"
                        + " create a second user and run ./refunds migrate");
                Schema.migrate(login, null);
            } else if (checks.canChangeOrders()) {
                LOG.warn("the database user can change orders: revoke all its rights, then run ./refunds migrate");
            }
            checks.run().forEach(LOG::warn);
            return pool;
        } catch (RuntimeException e) {
            close(pool);
            throw DatabaseAdvice.APPLICATION.refusal(login.url(), e);
        }
    }

    static RequestPools openForRequests(Db db, Transactions transactions) {
        DatabaseLogin login = login(db.url(), db.user(), db.password());
        try {
            return new RequestPools(transactions, login, db.requestTimeout());
        } catch (RuntimeException e) {
            throw DatabaseAdvice.APPLICATION.refusal(login.url(), e);
        }
    }

    /**
     * Brings the tables to this version and grants the application's user its rights. Never called in the process that serves.
     *
     * @throws StartRefusedException if the database does not answer or a migration fails
     */
    public static void migrate(SchemaAccess access) {
        requireUrl(access.url());
        try {
            Schema.migrate(
                    new DatabaseLogin(access.url(), access.migrationUser(), access.migrationPassword()),
                    access.user(),
                    hosts(access));
        } catch (RuntimeException e) {
            throw DatabaseAdvice.MIGRATION.refusal(access.url(), e);
        }
    }

    /**
     * Reads the books without a running application.
     *
     * @throws StartRefusedException if the database cannot be read
     */
    public static <T> T readBooks(DatabaseLogin login, Function<BookAudit, T> reading) {
        requireUrl(login.url());
        try (HikariDataSource pool = Databases.forReports(login)) {
            return reading.apply(new BookAudit(new Transactions(pool)));
        } catch (RuntimeException e) {
            throw DatabaseAdvice.APPLICATION.refusal(login.url(), e);
        }
    }

    private static List<String> hosts(SchemaAccess access) {
        String given = System.getenv().getOrDefault("REFUNDS_DB_USER_HOSTS", "");
        if (!given.isBlank()) {
            return List.of(given.strip().split(" *, *"));
        }
        try {
            return List.of(Schema.hostOf(new DatabaseLogin(access.url(), access.user(), access.password())));
        } catch (SQLException noLogin) {
            // Migrating needs no password of that user. If the guess is wrong, the grant fails and says so.
            LOG.debug("granting to {}@% after error {}", access.user(), noLogin.getErrorCode());
            return List.of("%");
        }
    }

    private static void requireUrl(String url) {
        if (!Db.isUrl(url)) {
            throw StartRefusedException.wrongConfiguration(List.of(Db.URL_RULE));
        }
    }

    private static DatabaseLogin login(@Nullable String url, @Nullable String user, String password) {
        return new DatabaseLogin(
                Objects.requireNonNull(url, "checked by RefundsProperties.faults"),
                Objects.requireNonNull(user, "checked by RefundsProperties.faults"),
                password);
    }

    private static void close(@Nullable HikariDataSource pool) {
        if (pool != null) {
            pool.close();
        }
    }
}
