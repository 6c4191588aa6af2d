package dev.refundfence.services;

import java.security.SecureRandom;
import java.util.stream.Collectors;

/** Cryptographically random strings. Thread-safe. */
final class Randoms {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final String ALPHABET = "abcdefghijkmnopqrstuvwxyz23456789";

    private Randoms() {}

    /** Letters and digits that need no quoting, with 5 bits of entropy each. */
    static String alphanumeric(int length) {
        return RANDOM.ints(length, 0, ALPHABET.length())
                .mapToObj(index -> ALPHABET.substring(index, index + 1))
                .collect(Collectors.joining());
    }
}
