package dev.refundfence.services;

import java.nio.file.Path;
import java.util.List;

/**
 * The one order service that a stack knows: whose requests `submit`, `get` and the like sign. Its secret is new with each stack.
 *
 * @param scope its name; without a dash, because the application is told of it by an environment variable, which can hold none
 * @param secret what it signs with
 */
public record StackClient(String scope, String secret) {

    private static final String SCOPE = "shop";

    // Letters and digits are a byte each; a signing secret has at least 32.
    private static final int SECRET_LETTERS = 64;

    static StackClient fresh() {
        return new StackClient(SCOPE, Randoms.letters(SECRET_LETTERS));
    }

    void save(Path folder) {
        KeptAccess.write(folder.resolve("client.access"), List.of(scope, secret));
    }

    /** Without the secret. */
    @Override
    public String toString() {
        return scope;
    }
}
