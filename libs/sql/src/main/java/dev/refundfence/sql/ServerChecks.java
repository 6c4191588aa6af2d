package dev.refundfence.sql;

import java.util.ArrayList;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.Record;

/** Checks the database settings that both the application and the ledger need. A proxy or a server default can break each silently. */
public final class ServerChecks {

    /** Selects the settings that {@link #sessionErrors} checks. The zone's offset is in seconds. */
    public static final String SESSION_SQL = """
            SELECT @@read_only AS read_only, @@innodb_read_only AS innodb_read_only,
                @@transaction_isolation AS isolation_level, @@session.time_zone AS zone,
                TIMESTAMPDIFF(SECOND, UTC_TIMESTAMP(), CURRENT_TIMESTAMP()) AS zone_offset""";

    /** The error for a session in which an UPDATE that changes no value does not count its row. */
    public static final String COUNTS_CHANGED_ROWS =
            "UPDATE reports changed rows instead of matched rows, so a retried write looks like a conflict: set"
                    + " useAffectedRows=false in the driver and in any database proxy";

    private ServerChecks() {}

    /** The wrong settings in a row of {@link #SESSION_SQL}, each with its fix. {@code urlVariable} is the variable with the JDBC URL. */
    public static List<String> sessionErrors(Record session, String urlVariable) {
        List<String> errors = new ArrayList<>();
        if (session.get("read_only", Boolean.class) || session.get("innodb_read_only", Boolean.class)) {
            errors.add("the server is read-only: point " + urlVariable
                    + " at the primary, because Refund Fence does not use replicas");
        }
        String isolation = session.get("isolation_level", String.class);
        if (!isolation.equals("READ-COMMITTED")) {
            errors.add("the isolation level is " + isolation
                    + ", not READ COMMITTED: remove the proxy setting or init statement that changes it");
        }
        if (session.get("zone_offset", Long.class) != 0) {
            errors.add("the session's time zone is " + session.get("zone") + ", not UTC: set connectionTimeZone=UTC and"
                    + " forceConnectionTimeZoneToSession=true in the driver and in any database proxy");
        }
        return errors;
    }

    /** The server's settings with which a crash of its host can lose committed transactions, each as it should be. */
    public static List<String> missingDurabilitySettings(DSLContext sql) {
        Record server = sql.fetchSingle("SELECT @@innodb_flush_log_at_trx_commit, @@sync_binlog, @@log_bin");
        List<String> missing = new ArrayList<>();
        // MariaDB's value 3 flushes even more often.
        if (!List.of(1, 3).contains(server.get(0, Integer.class))) {
            missing.add("innodb_flush_log_at_trx_commit=1");
        }
        // Crash recovery rolls back a transaction that has not reached the binary log.
        if (server.get(2, Boolean.class) && server.get(1, Integer.class) != 1) {
            missing.add("sync_binlog=1");
        }
        return missing;
    }
}
