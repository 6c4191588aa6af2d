package dev.refundfence.engine.failover;

/** A step of a database's move to another server was refused. The message tells the operator why, and what to do. */
public final class MoveRefusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    MoveRefusedException(String message) {
        super(message);
    }
}
