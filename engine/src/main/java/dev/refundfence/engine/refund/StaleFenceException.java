package dev.refundfence.engine.refund;

import dev.refundfence.refund.Fence;

/** A worker's claim has ended, so its fence matches no row. Roll the transaction back. */
public final class StaleFenceException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    StaleFenceException(Fence fence) {
        super("the claim " + fence + " has ended");
    }
}
