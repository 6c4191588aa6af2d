package dev.refundfence.http;

/** How often a client may call. */
@FunctionalInterface
public interface ClientRateLimit {

    /** For services that count nobody's calls. */
    ClientRateLimit UNLIMITED = client -> {};

    /** Counts a call of this client. Ends it with a {@link ProblemException} when it is one too many. */
    void spend(String client);
}
