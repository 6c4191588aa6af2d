package dev.refundfence.model;

import java.util.Locale;

/** What a claim is for. */
public enum ClaimKind {
    SEND,
    RECONCILE,

    /** A look-up of a closed refund, made because evidence contradicts its outcome. */
    VERIFY;

    static final ClaimKind[] ALL = values();

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
