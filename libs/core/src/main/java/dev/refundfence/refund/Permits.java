package dev.refundfence.refund;

/** The number of HTTP requests reserved from a provider's rate limit for one send or lookup. Zero if no request is expected. */
public record Permits(String provider, int count) {}
