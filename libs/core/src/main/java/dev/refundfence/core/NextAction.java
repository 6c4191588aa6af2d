package dev.refundfence.core;

import java.util.Locale;

/** The kind of provider call that a worker makes next for a refund. */
public enum NextAction implements LowerCaseEnum {
    /** Send the refund to the provider. */
    SEND,
    /** Look the refund up at the provider. */
    RECONCILE;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static NextAction of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
