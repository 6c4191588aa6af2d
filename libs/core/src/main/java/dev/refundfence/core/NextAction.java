package dev.refundfence.core;

import java.util.Locale;

/** The kind of call that a refund's next claim makes. */
public enum NextAction {
    /** Send the refund to the provider. */
    SEND,
    /** Look the refund up at the provider. */
    RECONCILE;

    /** The stored value. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static NextAction of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
