package dev.refundfence.app.upgrade;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Describes a database in lines of text, so that a failed comparison names exactly what differs. */
final class Snapshots {

    private static final String SCHEMA = """
            SELECT 'table', table_name, engine, table_collation FROM information_schema.tables WHERE table_schema = DATABASE();
            SELECT 'column', table_name, ordinal_position, column_name, column_type, is_nullable, column_default, collation_name, extra,
                generation_expression FROM information_schema.columns WHERE table_schema = DATABASE();
            SELECT 'index', table_name, index_name, non_unique, seq_in_index, column_name, collation, sub_part
                FROM information_schema.statistics WHERE table_schema = DATABASE();
            SELECT 'key', table_name, constraint_name, column_name, referenced_table_name, referenced_column_name
                FROM information_schema.key_column_usage WHERE table_schema = DATABASE();
            SELECT 'check', constraint_name, check_clause FROM information_schema.check_constraints WHERE constraint_schema = DATABASE();
            SELECT 'procedure', routine_name, security_type, routine_definition
                FROM information_schema.routines WHERE routine_schema = DATABASE();
            SELECT 'migration', installed_rank, version, description, type, script, checksum, success FROM flyway_schema_history;
            SELECT 'table grant', user, table_name, table_priv FROM mysql.tables_priv WHERE db = DATABASE();
            SELECT 'column grant', user, table_name, column_name, column_priv FROM mysql.columns_priv WHERE db = DATABASE();
            SELECT 'procedure grant', user, routine_name, proc_priv FROM mysql.procs_priv WHERE db = DATABASE()""";

    /** Queries for the facts that every release stores alike, and that no upgrade may lose or change. */
    static final String COMMON_FACTS = """
            SELECT 'refund', id, caller, operation_key, request_hash, payment_id, provider, provider_key, provider_refund_id, amount_minor,
                moved_minor, reason, metadata, sent_request, batch_id, requested_by, created_at, closed_at IS NULL FROM refund_jobs;
            SELECT 'transition', id, job_id, actor, at FROM refund_transitions;
            SELECT 'attempt', job_id, attempt, called_at FROM refund_attempts;
            SELECT 'observation', id, job_id, payload FROM provider_observations;
            SELECT 'payment', caller, payment_id, provider_payment_id, captured_minor, refunded_minor, reserved_minor FROM payments;
            SELECT 'outflow', id, payment_id, amount_minor, state FROM outflows;
            SELECT 'open case', payment_id, reason, amount_minor, opened_at FROM cases WHERE NOT accepted;
            SELECT 'decision', id, payment_id, job_id, resolution, proposed_by, approved_by, applied_at FROM review_resolutions;
            SELECT 'action', id, operator, at FROM operator_actions;
            SELECT 'batch', id, name, sha256, line_count, started_at, ended_at FROM batches;
            SELECT 'line', batch_id, line, operation_key, cells FROM batch_lines;
            SELECT 'settlement line', file_id, line, provider_refund_id, amount_minor FROM settlement_lines;
            SELECT 'event', id, event_id, job_id, delivered_at FROM outbox_events""";

    private Snapshots() {}

    /** The structure, the migration history and the grants. Needs the administrator's login. */
    static List<String> schema(JdbcClient sql) {
        // A dump has no indentation in its procedures.
        return lines(sql, SCHEMA).map(line -> line.replaceAll("\\s+", " ")).toList();
    }

    /** Queries for every column that is stored now. Leaves out what a refund waits for, which schema 4 sets for unpaid customers. */
    static String everyColumn(JdbcClient sql) {
        sql.sql("SET SESSION group_concat_max_len = 100000").update();
        return String.join(";\n", sql.sql("""
                SELECT CONCAT('SELECT ', QUOTE(table_name), ', ', GROUP_CONCAT('`', column_name, '`'), ' FROM ', table_name)
                FROM information_schema.columns
                WHERE table_schema = DATABASE() AND table_name <> 'flyway_schema_history' AND IFNULL(generation_expression, '') = ''
                    AND (table_name, column_name) NOT IN (('refund_jobs', 'waits_for'), ('refund_jobs', 'waiting_since'))
                GROUP BY table_name""").query(String.class).list());
    }

    static List<String> records(JdbcClient sql, String queries) {
        return lines(sql, queries).toList();
    }

    private static Stream<String> lines(JdbcClient sql, String queries) {
        return Stream.of(queries.split(";\n"))
                .flatMap(query -> sql.sql(query).query().listOfRows().stream())
                .map(row -> Arrays.deepToString(row.values().toArray()));
    }
}
