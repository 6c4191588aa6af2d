package dev.refundfence.store.database;

import static dev.refundfence.schema.Tables.REQUEST_NONCES;

import java.time.Duration;

/**
 * The nonces of the requests that were taken. Another layer than operation keys: this one refuses a request that is played again, that one
 * repeats its answer. Thread-safe.
 */
public final class SeenNonces {

    // Small transactions: a pruning never holds more than these rows' locks.
    private static final int PAGE = 1_000;

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public SeenNonces(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Takes the nonce; false if this client used it on this path before. It stays taken whatever becomes of the request: a client that
     * repeats a request signs it again.
     *
     * @throws DatabaseFailedException when the database failed; the request must not be obeyed then
     * @throws CommitUnknownException likewise; the nonce may be taken
     */
    public boolean take(String client, String path, String nonce) {
        try {
            transactions.run(sql -> PlainSql.execute(
                    sql,
                    "INSERT INTO request_nonces (client, path, nonce, seen_at) VALUES (?, ?, ?, UTC_TIMESTAMP(6))",
                    client,
                    path,
                    nonce));
            return true;
        } catch (DuplicateKeyException used) {
            return false;
        }
    }

    /** Forgets what is older, by the database's clock, a page at a time. Answers how many. */
    public int prune(Duration older) {
        int all = 0;
        int page;
        do {
            page = transactions.run(sql -> sql.deleteFrom(REQUEST_NONCES)
                    .where(REQUEST_NONCES.SEEN_AT.lt(DatabaseClock.in(older.negated())))
                    .orderBy(REQUEST_NONCES.SEEN_AT)
                    .limit(PAGE)
                    .execute());
            all += page;
        } while (page == PAGE);
        return all;
    }
}
