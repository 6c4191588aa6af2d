package dev.refundfence.spring;

/**
 * A refund's key was used before for another payment, amount or provider fields, or a payment's id for another payment. That is a bug in the caller, and the
 * first request stays in effect.
 */
public final class KeyReusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    KeyReusedException(String message) {
        super(message);
    }
}
