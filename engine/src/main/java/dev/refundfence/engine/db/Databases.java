package dev.refundfence.engine.db;

import static java.util.Map.entry;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Creates connection pools with the settings that the store's locks and conditional updates depend on.
 */
public final class Databases {

    public static final int READ_CONNECTIONS = 8;

    public static final int WRITE_CONNECTIONS = 15;

    /** Seconds that a statement waits for a lock; {@link DatabaseChecks} rejects a session outside 1 to 3. */
    static final int LOCK_WAIT_SECONDS = 2;

    /**
     * Seconds after which the server closes an idle connection and releases its locks. With the default, a machine that
     * loses power between two statements would keep a refund and its payment locked for eight hours.
     */
    static final int IDLE_TIMEOUT_SECONDS = 60;

    private static final Duration KEEPALIVE_INTERVAL = Duration.ofSeconds(30);

    /** These override the JDBC URL, because other values would falsify an update's row count or a stored time. */
    private static final Map<String, String> FORCED_SETTINGS = Map.ofEntries(
            entry("connectionTimeZone", "UTC"),
            entry("forceConnectionTimeZoneToSession", "true"),
            entry("preserveInstants", "true"),
            // Queries without generated types expect DATETIME as LocalDateTime, and TINYINT(1) as Boolean.
            entry("treatMysqlDatetimeAsTimestamp", "false"),
            entry("tinyInt1isBit", "true"),
            // Count matched rows, so that a repeated UPDATE that changes nothing still shows that its WHERE clause
            // matched.
            entry("useAffectedRows", "false"),
            // Rewritten batches lose the counts of single statements.
            entry("rewriteBatchedStatements", "false"),
            // Otherwise the driver queries the read-only flag before every write.
            entry("readOnlyPropagatesToServer", "false"),
            // A statement that was sent again by the driver could be applied twice.
            entry("autoReconnect", "false"),
            entry("allowMultiQueries", "false"));

    /** Defaults that the JDBC URL may override. */
    private static final Map<String, String> DEFAULT_SETTINGS = Map.ofEntries(
            // Milliseconds; infinite by default. The socket timeout must exceed the lock-wait timeout.
            entry("connectTimeout", "3000"),
            entry("socketTimeout", "15000"),
            // Parse each statement only once per connection.
            entry("useServerPrepStmts", "true"),
            entry("cachePrepStmts", "true"),
            entry("prepStmtCacheSize", "96"),
            entry("prepStmtCacheSqlLimit", "4096"),
            // Otherwise the driver builds an unused tracing span for every statement.
            entry("openTelemetry", "DISABLED"));

    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);

    /** Evicts connections to a read-only server. After a switchover, only a new connection reaches the new primary. */
    private static final class ReadOnlyConnectionEvictor implements SQLExceptionOverride {

        // MySQL's error codes for a write that is rejected by --read-only, in a read-only transaction, and in read-only
        // mode; and those of --innodb-read-only.
        private static final Set<Integer> READ_ONLY_ERRORS = Set.of(1290, 1792, 1836, 1015, 1036, 1874);

        private static final Duration MIN_EVICTION_INTERVAL = Duration.ofSeconds(1);

        private volatile @Nullable HikariDataSource pool;
        private volatile long evictedAtNanos = System.nanoTime();

        // Qualified, because Hikari has its own type named Override.
        @java.lang.Override
        public Override adjudicate(SQLException e) {
            if (!READ_ONLY_ERRORS.contains(e.getErrorCode())) {
                return Override.CONTINUE_EVICT;
            }
            // Evict the whole pool. Otherwise each stale connection would fail one more try of a workflow step, whose
            // retry delay doubles each time.
            HikariDataSource all = pool;
            if (all != null && System.nanoTime() - evictedAtNanos > MIN_EVICTION_INTERVAL.toNanos()) {
                evictedAtNanos = System.nanoTime();
                all.getHikariPoolMXBean().softEvictConnections();
            }
            return Override.MUST_EVICT;
        }
    }

    private Databases() {}

    /** Creates a pool, which the caller must close. Connects at once, so an unreachable database fails here. */
    public static HikariDataSource pool(DatabaseLogin login, String name, int size) {
        return open(config(login, name, size));
    }

    /** A pool for HTTP requests that only read. {@code timeout}, at least two seconds, covers the waits for a connection and for a lock. */
    public static HikariDataSource forReadRequests(DatabaseLogin login, Duration timeout) {
        HikariConfig config = withRequestTimeouts(config(login, "read-requests", READ_CONNECTIONS), timeout);
        // These connections never write, so they cannot detect a switchover. Replace them as often as Hikari allows.
        config.setMaxLifetime(Duration.ofSeconds(30).toMillis());
        config.setKeepaliveTime(0);
        return open(config);
    }

    /** A pool for HTTP requests that write. {@code timeout} also covers a stalled response, as when a COMMIT waits for a replica. */
    public static HikariDataSource forWriteRequests(DatabaseLogin login, Duration timeout) {
        HikariConfig config = withRequestTimeouts(config(login, "write-requests", WRITE_CONNECTIONS), timeout);
        config.addDataSourceProperty("socketTimeout", "" + timeout.toMillis() * 7 / 8);
        return open(config);
    }

    /** A pool of one connection, whose statements may take an hour because they read whole tables. */
    public static HikariDataSource forReports(DatabaseLogin login) {
        HikariConfig config = config(login, "reports", 1);
        config.addDataSourceProperty("socketTimeout", "" + Duration.ofHours(1).toMillis());
        return open(config);
    }

    // Half of the timeout is for waiting for a lock, three eighths for getting a connection, and the rest for the
    // work.
    private static HikariConfig withRequestTimeouts(HikariConfig config, Duration timeout) {
        long lockWait = timeout.toSeconds() / 2;
        // lock_wait_timeout covers a backup's global read lock and table locks; its default is a year.
        config.setConnectionInitSql(sessionInitSql(lockWait) + ", lock_wait_timeout = " + lockWait);
        config.setConnectionTimeout(timeout.toMillis() * 3 / 8);
        config.setValidationTimeout(config.getConnectionTimeout());
        return config;
    }

    private static HikariDataSource open(HikariConfig config) {
        var evict = new ReadOnlyConnectionEvictor();
        config.setExceptionOverride(evict);
        var pool = new HikariDataSource(config);
        evict.pool = pool;
        return pool;
    }

    private static String sessionInitSql(long lockWait) {
        return "SET SESSION innodb_lock_wait_timeout = " + lockWait + ", wait_timeout = " + IDLE_TIMEOUT_SECONDS;
    }

    private static HikariConfig config(DatabaseLogin login, String name, int size) {
        HikariConfig config = new HikariConfig();
        config.setPoolName(name);
        config.setJdbcUrl(login.url());
        config.setUsername(login.user());
        config.setPassword(login.password());
        FORCED_SETTINGS.forEach(config::addDataSourceProperty);
        DEFAULT_SETTINGS.forEach((setting, value) -> {
            if (!login.url().contains(setting + "=")) {
                config.addDataSourceProperty(setting, value);
            }
        });
        config.setAutoCommit(false);
        config.setTransactionIsolation("TRANSACTION_READ_COMMITTED");
        config.setConnectionInitSql(sessionInitSql(LOCK_WAIT_SECONDS));
        config.setKeepaliveTime(KEEPALIVE_INTERVAL.toMillis());
        config.setMaximumPoolSize(size);
        config.setConnectionTimeout(CONNECTION_TIMEOUT.toMillis());
        return config;
    }
}
