package dev.refundfence.model;

import java.util.Locale;

/** What a claim is for. */
public enum ClaimKind {
    SEND,
    RECONCILE;

    static final ClaimKind[] ALL = values();

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
