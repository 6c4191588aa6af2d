package dev.refundfence.store.database;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** Makes connection pools that keep the rules which the fence depends on (docs/fencing.md, MySQL rules). */
public final class Databases {

    /** Seconds that a statement waits for a lock; {@link DatabaseChecks} refuses a session outside 1 to 3. */
    static final int LOCK_WAIT_SECONDS = 2;

    /**
     * Seconds after which the server gives up a connection that says nothing, and with it the locks of a transaction that was open. Its own
     * default is eight hours: a machine that lost its power between two statements would keep a refund, and its payment, for so long.
     */
    static final int SILENCE_SECONDS = 60;

    // So that a connection that merely has nothing to do is not given up.
    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(30);

    /** These hold whatever the address says: a write's meaning or a lease's length hangs on each of them. */
    private static final Map<String, String> ALWAYS = Map.of(
            // Sessions in UTC, so that no time is shifted by anybody's zone.
            "connectionTimeZone",
            "UTC",
            "forceConnectionTimeZoneToSession",
            "true",
            "preserveInstants",
            "true",
            // The types that PlainSql reads.
            "treatMysqlDatetimeAsTimestamp",
            "false",
            "tinyInt1isBit",
            "true",
            // Matched rows are counted: a repeated write that changes nothing still says that its fence held.
            "useAffectedRows",
            "false",
            // Rewritten batches lose the counts of single statements.
            "rewriteBatchedStatements",
            "false",
            // Else the driver asks the server before every write whether it may write, which the server says anyway.
            "readOnlyPropagatesToServer",
            "false",
            // A statement that was sent again by the driver could be applied twice.
            "autoReconnect",
            "false",
            "allowMultiQueries",
            "false");

    /** The address may name others. */
    private static final Map<String, String> UNLESS_GIVEN = Map.of(
            // Milliseconds; infinite by default. The read waits longer than a lock-wait time-out.
            "connectTimeout",
            "3000",
            "socketTimeout",
            "15000",
            // Parsing each statement once a connection saves a third of the store's processor time.
            "useServerPrepStmts",
            "true",
            "cachePrepStmts",
            "true",
            "prepStmtCacheSize",
            "64",
            "prepStmtCacheSqlLimit",
            "4096",
            // Else the driver builds a span for every statement, which nobody collects.
            "openTelemetry",
            "DISABLED");

    private static final Duration BORROW_WITHIN = Duration.ofSeconds(5);

    /** After a switchover the old server goes on answering, and refuses writes: only a new connection finds the one that takes them. */
    private static final class Standby implements SQLExceptionOverride {

        // Server options, a read-only transaction, and read-only mode.
        private static final Set<Integer> TAKES_NO_WRITES = Set.of(1290, 1792, 1836);

        // Hikari's own answer has the same short name.
        @java.lang.Override
        public Override adjudicate(SQLException e) {
            return TAKES_NO_WRITES.contains(e.getErrorCode()) ? Override.MUST_EVICT : Override.CONTINUE_EVICT;
        }
    }

    private Databases() {}

    /**
     * A pool; closing it is the caller's. It connects at once, so that a database that is not there is noticed here.
     *
     * @param name for logs and metrics
     * @param size the most connections that it opens
     */
    public static HikariDataSource pool(DatabaseLogin login, String name, int size) {
        return new HikariDataSource(config(login, name, size));
    }

    /** For requests that only read. {@code timeout}: two seconds or more, for a connection and a lock together. */
    public static HikariDataSource forReadRequests(DatabaseLogin login, Duration timeout) {
        HikariConfig config = forRequests(config(login, "read-requests", 5), timeout);
        // No refused write tells these connections of a switchover, so they are replaced as often as Hikari allows.
        config.setMaxLifetime(Duration.ofSeconds(30).toMillis());
        config.setKeepaliveTime(0);
        return new HikariDataSource(config);
    }

    /** The same for requests that write. They also give up on a silent server, such as one whose COMMIT waits for a replica. */
    public static HikariDataSource forWriteRequests(DatabaseLogin login, Duration timeout) {
        HikariConfig config = forRequests(config(login, "write-requests", 10), timeout);
        config.addDataSourceProperty("socketTimeout", "" + timeout.toMillis() * 7 / 8);
        return new HikariDataSource(config);
    }

    /** One connection for statements that read whole tables. */
    public static HikariDataSource forReports(DatabaseLogin login) {
        HikariConfig config = config(login, "reports", 1);
        config.addDataSourceProperty("socketTimeout", "" + Duration.ofHours(1).toMillis());
        return new HikariDataSource(config);
    }

    // Half of the time is for a lock, three eighths for a connection, and the rest for the work.
    private static HikariConfig forRequests(HikariConfig config, Duration timeout) {
        long lockWait = timeout.toSeconds() / 2;
        // lock_wait_timeout covers a backup's global read lock and table locks; its default is a year.
        config.setConnectionInitSql(session(lockWait) + ", lock_wait_timeout = " + lockWait);
        config.setConnectionTimeout(timeout.toMillis() * 3 / 8);
        config.setValidationTimeout(config.getConnectionTimeout());
        return config;
    }

    private static String session(long lockWait) {
        return "SET SESSION innodb_lock_wait_timeout = " + lockWait + ", wait_timeout = " + SILENCE_SECONDS;
    }

    private static HikariConfig config(DatabaseLogin login, String name, int size) {
        HikariConfig config = new HikariConfig();
        config.setPoolName(name);
        config.setJdbcUrl(login.url());
        config.setUsername(login.user());
        config.setPassword(login.password());
        ALWAYS.forEach(config::addDataSourceProperty);
        UNLESS_GIVEN.forEach((setting, value) -> {
            if (!login.url().contains(setting + "=")) {
                config.addDataSourceProperty(setting, value);
            }
        });
        config.setAutoCommit(false);
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionInitSql(session(LOCK_WAIT_SECONDS));
        config.setExceptionOverride(new Standby());
        config.setKeepaliveTime(SIGN_OF_LIFE.toMillis());
        config.setMaximumPoolSize(size);
        config.setConnectionTimeout(BORROW_WITHIN.toMillis());
        return config;
    }
}
