package dev.refundfence.ledger.book;

/** Others held a lock, or all connections, for too long: nothing was booked, asking again is safe. */
public final class Busy extends RuntimeException {

    private static final long serialVersionUID = 1L;

    Busy(String why, Throwable cause) {
        super(why, cause);
    }
}
