package dev.refundfence.sql;

import java.sql.PreparedStatement;
import java.time.Duration;
import org.jooq.DSLContext;

/** The nonces of accepted requests, in the table {@code request_nonces}, so that a replayed request can be rejected. Thread-safe. */
public final class SeenNonces {

    private static final String INSERT =
            "INSERT INTO request_nonces (caller, path, nonce, seen_at) VALUES (?, ?, ?, UTC_TIMESTAMP(6))";
    private static final String DELETE_OLDEST =
            "DELETE FROM request_nonces WHERE seen_at < UTC_TIMESTAMP(6) - INTERVAL ? SECOND ORDER BY seen_at LIMIT ?";

    // Limits how many row locks one pruning transaction holds.
    private static final int MAX_ROWS_PER_DELETE = 1_000;

    private final TransactionRunner<?> transactions;

    public SeenNonces(TransactionRunner<?> transactions) {
        this.transactions = transactions;
    }

    /**
     * Records the nonce; false if this caller already used it on this path. It stays used even if the request then fails, because a
     * caller signs each retry with a new nonce. If this throws, the request must not be executed.
     *
     * @throws DatabaseFailedException if the nonce was not recorded
     * @throws CommitUnknownException if it may have been recorded
     */
    public boolean tryRecord(String caller, String path, String nonce) {
        try {
            transactions.write(sql -> insert(sql, caller, path, nonce));
            return true;
        } catch (DuplicateKeyException used) {
            return false;
        }
    }

    /**
     * Records the nonce in the transaction of {@code sql}, which fails with a {@link DuplicateKeyException} if the nonce was used before.
     * Returns 1.
     */
    public static int insert(DSLContext sql, String caller, String path, String nonce) {
        // Plain JDBC: this runs for every request, and jOOQ would parse the text each time.
        return sql.connectionResult(connection -> {
            try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
                insert.setString(1, caller);
                insert.setString(2, path);
                insert.setString(3, nonce);
                return insert.executeUpdate();
            }
        });
    }

    /** Deletes the nonces older than {@code age} by the database's clock, and returns how many. */
    public int prune(Duration age) {
        int total = 0;
        int deleted;
        do {
            deleted = transactions.write(sql -> sql.execute(DELETE_OLDEST, age.toSeconds(), MAX_ROWS_PER_DELETE));
            total += deleted;
        } while (deleted == MAX_ROWS_PER_DELETE);
        return total;
    }
}
