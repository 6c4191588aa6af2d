package dev.refundfence.engine.db;

import java.sql.Connection;

/** For tests that must control a connection themselves. */
public final class RawTransactions {
    private RawTransactions() {}

    /** A transaction that nobody commits or rolls back. */
    public static Tx on(Connection connection, Transactions owner) {
        return owner.begin(connection);
    }
}
