package dev.refundfence.spring;

/**
 * A refund key was reused with a different payment, amount or provider fields, or a payment ID was reused for a different payment. This
 * indicates a bug in the caller. The first request stays in effect.
 */
public final class KeyReusedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    KeyReusedException(String message) {
        super(message);
    }
}
