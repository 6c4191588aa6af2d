package dev.refundfence.http;

/** Limits the request rate of each client. */
@FunctionalInterface
public interface ClientRateLimit {

    /** For services without a limit. */
    ClientRateLimit UNLIMITED = client -> {};

    /** Counts one request of this client; throws a {@link ProblemException} if it exceeds the limit. */
    void spend(String client);
}
