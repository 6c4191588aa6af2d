package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;

/** Limits how much of the service each caller may use. */
@FunctionalInterface
public interface ClientLimits {

    /** For services without a limit. */
    ClientLimits UNLIMITED = (client, request) -> {};

    /** Counts this request of the caller; throws a {@link ProblemException} if it exceeds a limit. */
    void admit(String client, HttpServletRequest request);
}
