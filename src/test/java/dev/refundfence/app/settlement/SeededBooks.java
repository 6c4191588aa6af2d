package dev.refundfence.app.settlement;

import dev.refundfence.core.Money;
import dev.refundfence.services.SchemaAccess;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.UUID;

/** Writes refunds straight into the tables, because sending half a million would take hours. Closing stores them. */
public final class SeededBooks implements AutoCloseable {

    private static final int BATCH = 5_000;

    private final String caller = "seeded-" + UUID.randomUUID();
    private final String provider;
    private final String account;
    private final Connection connection;
    private final PreparedStatement jobs;
    private final PreparedStatement payments;
    private int waiting;
    private long bookedUpTo;
    private long listedUpTo;

    public SeededBooks(SchemaAccess schema, String provider, String account) throws SQLException {
        this.provider = provider;
        this.account = account;
        String url = schema.url() + (schema.url().contains("?") ? "&" : "?") + "rewriteBatchedStatements=true";
        connection = DriverManager.getConnection(url, schema.user(), schema.password());
        // On a busy machine a batch takes longer than the usual timeout.
        connection.setNetworkTimeout(Runnable::run, 0);
        jobs = connection.prepareStatement("INSERT INTO refund_jobs (caller, operation_key, payment_id, provider,"
                + " provider_account, provider_key, amount_minor, currency, state, provider_refund_id, moved_minor,"
                + " review_reason, waits_for, waiting_since,"
                + " created_at, updated_at, closed_at, request_hash, next_action)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, '', 'reconcile')");
        payments = connection.prepareStatement("INSERT INTO payments (caller, payment_id, provider, provider_account,"
                + " provider_payment_id, currency, captured_minor, created_at) VALUES (?, ?, ?, ?, ?, ?, ?, ?)");
    }

    /** {@code key} is the operation key, our key at the provider and the payment's id. A return is booked at {@code at} too. */
    public void refund(String key, String providerRefundId, String state, Money amount, Instant at)
            throws SQLException {
        boolean inReview = state.equals("manual_review");
        boolean booked = Set.of("succeeded", "returned").contains(state);
        String waitsIfClosed = state.equals("returned") ? "returned" : null;
        LocalDateTime time = LocalDateTime.ofInstant(at, ZoneOffset.UTC);
        add(
                jobs,
                caller,
                key,
                key,
                provider,
                account,
                key,
                amount.minor(),
                amount.currency(),
                state,
                booked ? providerRefundId : null,
                booked ? amount.minor() : null,
                inReview ? "outcome_unknown" : null,
                inReview ? "review_outcome_unknown" : waitsIfClosed,
                time,
                time,
                time,
                inReview ? null : time);
        if (++waiting == BATCH) {
            flush();
        }
    }

    /** Only a refund that gets evidence needs its payment. */
    public void payment(String key, String providerPaymentId, Money captured) throws SQLException {
        add(
                payments,
                caller,
                key,
                provider,
                account,
                providerPaymentId,
                captured.currency(),
                captured.minor(),
                LocalDateTime.now(ZoneOffset.UTC));
    }

    private static void add(PreparedStatement statement, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        statement.addBatch();
    }

    private void flush() throws SQLException {
        payments.executeBatch();
        jobs.executeBatch();
        waiting = 0;
        try (Statement sql = connection.createStatement()) {
            String added =
                    " FROM refund_jobs FORCE INDEX (PRIMARY) WHERE caller = '" + caller + "' AND id > " + bookedUpTo;
            sql.execute("INSERT INTO outflows (provider, provider_account, kind, reference, caller, payment_id, job_id,"
                    + " amount_minor, currency, source, state, proven, counted_at, confirmed_at, booked_at, reversed_at)"
                    + " SELECT provider, provider_account, 'refund', provider_refund_id, caller, payment_id, id,"
                    + " amount_minor, currency, 'send', IF(state = 'returned', 'reversed', 'confirmed'),"
                    + " IF(state = 'returned', 'failed', 'succeeded'), closed_at, closed_at, closed_at,"
                    + " IF(state = 'returned', closed_at, NULL)" + added
                    + " AND provider_refund_id IS NOT NULL");
            sql.execute(
                    "INSERT INTO money_movements (outflow_id, kind, type, caller, payment_id, job_id, amount_minor, currency, recorded_at, occurred_at)"
                            + " SELECT id, 'refund', IF(sign > 0, 'paid', 'returned'), caller, payment_id, job_id, sign * amount_minor, currency, booked_at, booked_at"
                            + " FROM outflows JOIN (SELECT 1 AS sign UNION SELECT -1) signs ON sign > 0 OR state = 'reversed'"
                            + " WHERE caller = '" + caller + "' AND id > " + listedUpTo + " ORDER BY id, sign DESC");
            try (var last = sql.executeQuery("SELECT MAX(id) FROM outflows")) {
                last.next();
                listedUpTo = last.getLong(1);
            }
            try (var last = sql.executeQuery("SELECT MAX(id)" + added)) {
                last.next();
                bookedUpTo = Math.max(bookedUpTo, last.getLong(1));
            }
        }
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            flush();
        }
    }
}
