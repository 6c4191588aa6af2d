package dev.refundfence.services;

/**
 * The stack's only caller, as which {@code submit}, {@code get} and similar commands sign. Each start generates a new secret.
 *
 * @param scope its name; without a dash, because it becomes part of an environment variable's name
 * @param secret its signing secret
 */
public record StackClient(String scope, String secret) {

    private static final String SCOPE = "shop";

    // Letters and digits are a byte each; a signing secret has at least 32.
    private static final int SECRET_LETTERS = 64;

    static StackClient fresh() {
        return new StackClient(SCOPE, Randoms.letters(SECRET_LETTERS));
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return scope;
    }
}
