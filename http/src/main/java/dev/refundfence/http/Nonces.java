package dev.refundfence.http;

import java.time.Duration;

/** Remembers the nonces of requests that were taken, across all instances. */
@FunctionalInterface
public interface Nonces {

    /** In characters; longer paths name nothing here. */
    int LONGEST_PATH = 512;

    /** Takes the nonce for ever; false if this client used it on this path before. What it throws ends the call. */
    boolean take(String client, String path, String nonce);

    /** The same for a request that changes nothing, whose nonce a service may keep more cheaply. */
    default boolean takeForRead(String client, String path, String nonce) {
        return take(client, path, nonce);
    }

    /**
     * How long a nonce must be remembered, where a signature may be as old as {@code window}. Twice the window: one that is dated ahead is taken
     * until its own window ends. And a minute for the difference between the clock that judges a signature and the one that dates the nonce.
     */
    static Duration kept(Duration window) {
        return window.multipliedBy(2).plusMinutes(1);
    }
}
