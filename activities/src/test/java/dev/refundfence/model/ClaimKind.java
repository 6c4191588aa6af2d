package dev.refundfence.model;

import java.util.Locale;

/** What a claim is for. */
public enum ClaimKind {
    SEND,
    RECONCILE,

    /** A look-up for a closed refund, because evidence speaks against how it was closed. */
    VERIFY;

    static final ClaimKind[] ALL = values();

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
