package dev.refundfence.refund;

/** How many HTTP requests were reserved from the named provider's rate limit for one send or lookup; zero if none is expected. */
public record Permits(String provider, int count) {}
