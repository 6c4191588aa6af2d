package dev.refundfence.spring;

/** A refund's key or a payment's id was used before with other values. That is a bug in the caller, and the first use stands. */
public final class KeyReusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    KeyReusedException(String message) {
        super(message);
    }
}
