package dev.refundfence.refund;

/**
 * Requests of a provider's rate limit that were reserved for one call.
 *
 * @param provider its configured name
 * @param count zero if no request is expected
 */
public record Permits(String provider, int count) {}
