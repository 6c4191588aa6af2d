package dev.refundfence.engine.db;

import java.util.function.Consumer;

/**
 * The points at which a stall, a crash or a lost connection matters. They do nothing in production. Tests arm them to
 * stop a thread exactly there, so that races are reproduced without sleeps. Thread-safe.
 */
public enum PausePoint {
    /** The transaction has a connection and has sent no statement yet. */
    TRANSACTION_OPEN,
    /** The refund's row is locked and read. */
    ROW_LOCKED,
    /** Everything is written and nothing is committed. */
    BEFORE_COMMIT,
    /** The COMMIT is confirmed and the transaction's result is not returned yet. */
    COMMITTED,
    /** The database has allowed the provider call, and the worker has not yet checked that the deadline for starting it has not passed. */
    CALL_BEGUN,
    /** All checks have passed; the request to the provider is sent next. */
    BEFORE_REQUEST,
    /** The provider's response is read and not yet stored. */
    RESPONSE_RECEIVED;

    private static volatile Consumer<PausePoint> hookOfTest = point -> {};

    public void reach() {
        hookOfTest.accept(this);
    }

    /** For tests: {@code hook} runs on every thread that gets to a point, until {@link #disarm}. It may block or throw. */
    static void arm(Consumer<PausePoint> hook) {
        hookOfTest = hook;
    }

    static void disarm() {
        hookOfTest = point -> {};
    }
}
