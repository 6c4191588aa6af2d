package dev.refundfence.app.support;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Reads the ledger's own records of our application, which is its caller {@code refunds}. */
public record LedgerRecord(JdbcClient books) {

    private static final String MOVED =
            " op = 'REFUND' AND caller = 'refunds' AND (refunded_minor > 0 OR status = 'RETURNED')";

    // When the ledger forgets a key, it keeps the entry under another tx_id.
    private static final String KEY =
            "IF(tx_id LIKE 'forgotten:%', SUBSTRING_INDEX(SUBSTRING_INDEX(tx_id, ':', 2), ':', -1), tx_id)";

    /** Sends, lookups, and both requests of a payment's read. */
    private static final String OUR_CALLS = " request_nonces WHERE caller = 'refunds' AND (path = '/ledger/v1/refunds'"
            + " OR path LIKE '/ledger/v1/transactions/%' OR path LIKE '/ledger/v1/debits/%/refunds%')";

    public static LedgerRecord of(DataSource schema) {
        return new LedgerRecord(JdbcClient.create(schema));
    }

    /**
     * A refund that took money out of a debit.
     *
     * @param key our provider key
     * @param debit the refunded debit
     * @param standing the amount that is still refunded; 0 after a return
     */
    record Moved(String key, String debit, long amount, String currency, long standing) {}

    List<Moved> moved() {
        return books.sql("SELECT " + KEY + ", ref_tx, amount_minor, currency, refunded_minor FROM wallet_tx WHERE"
                        + MOVED)
                .query((row, n) ->
                        new Moved(row.getString(1), row.getString(2), row.getLong(3), row.getString(4), row.getLong(5)))
                .list();
    }

    /** For each refund of these debits that moved money, in the order of arrival: its debit. */
    public List<String> debitsInOrderOfRefunds(List<String> debits) {
        return books.sql("SELECT ref_tx FROM wallet_tx WHERE ref_tx IN (:debits) AND" + MOVED + " ORDER BY created_at")
                .param("debits", debits)
                .query(String.class)
                .list();
    }

    /** The ids of the events that we acknowledged. */
    List<String> acknowledged() {
        return books.sql("SELECT id FROM webhook_events WHERE caller = 'refunds' AND delivered_at IS NOT NULL")
                .query(String.class)
                .list();
    }

    /** Makes all webhook retries due now. After an outage their backoff lasts minutes. */
    public void retryWebhooksNow() {
        books.sql("UPDATE webhook_events SET next_try_at = UTC_TIMESTAMP(6) WHERE next_try_at > UTC_TIMESTAMP(6)")
                .update();
    }

    /** The number of webhooks that wait for delivery. */
    public long undelivered() {
        return books.sql("SELECT COUNT(*) FROM webhook_events WHERE caller = 'refunds' AND next_try_at IS NOT NULL")
                .query(Long.class)
                .single();
    }

    /** Marks all webhooks as undelivered. The ledger counts those that a fault suppressed as delivered. */
    public void markAllUndelivered() {
        books.sql("UPDATE webhook_events SET delivered_at = NULL").update();
    }

    /** The number of our refund requests that arrived. Covers the last minutes only, because the ledger prunes its nonces. */
    long refundRequests() {
        return books.sql("SELECT COUNT(*) FROM request_nonces WHERE caller = 'refunds' AND path = '/ledger/v1/refunds'")
                .query(Long.class)
                .single();
    }

    /** How many of our calls arrived. */
    public long calls() {
        return secondsByCalls().entrySet().stream()
                .mapToLong(second -> second.getKey() * second.getValue())
                .sum();
    }

    /** A histogram, in ascending order: calls per clock second to the number of such seconds. */
    public Map<Long, Long> secondsByCalls() {
        Map<Long, Long> seconds = new TreeMap<>();
        books.sql("SELECT COUNT(*) FROM" + OUR_CALLS + " GROUP BY FLOOR(UNIX_TIMESTAMP(seen_at))")
                .query(Long.class)
                .list()
                .forEach(calls -> seconds.merge(calls, 1L, Long::sum));
        return seconds;
    }

    /** The most of our calls that arrived within a second. */
    public long mostInOneSecond() {
        return books.sql("SELECT COALESCE(MAX(calls), 0) FROM (SELECT COUNT(*) OVER (ORDER BY UNIX_TIMESTAMP(seen_at)"
                        + " RANGE BETWEEN 1 PRECEDING AND CURRENT ROW) AS calls FROM" + OUR_CALLS + ") c")
                .query(Long.class)
                .single();
    }
}
