package dev.refundfence.refund;

/**
 * The HTTP requests that were reserved from a provider's rate limit for one send or look-up.
 *
 * @param provider the provider's configured name
 * @param count how many requests; zero if none is expected
 */
public record Permits(String provider, int count) {}
