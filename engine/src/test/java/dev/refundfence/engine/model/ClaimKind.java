package dev.refundfence.engine.model;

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
