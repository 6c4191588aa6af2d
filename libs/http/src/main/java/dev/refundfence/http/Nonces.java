package dev.refundfence.http;

import java.time.Duration;

/** Records the nonces of signed requests, so that every instance of the service can reject a replay. */
@FunctionalInterface
public interface Nonces {

    /** The longest request path that can be recorded, in characters. No resource has a longer one. */
    int MAX_PATH_LENGTH = 512;

    /** Records the nonce; false if this caller already used it on this path. An exception fails the request. */
    boolean tryRecord(String caller, String path, String nonce);

    /** Like {@link #tryRecord} for a read-only request, whose nonce a service may store more cheaply. */
    default boolean tryRecordForRead(String caller, String path, String nonce) {
        return tryRecord(caller, path, nonce);
    }

    /**
     * How long a nonce must be kept. A signature dated {@code maxClockSkew} in the future stays valid for twice {@code maxClockSkew}. The
     * extra minute covers the difference between the verifier's clock and the database's.
     */
    static Duration retention(Duration maxClockSkew) {
        return maxClockSkew.multipliedBy(2).plusMinutes(1);
    }
}
