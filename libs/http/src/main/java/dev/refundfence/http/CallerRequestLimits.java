package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;

/** Limits how much of the service each caller may use. */
@FunctionalInterface
public interface CallerRequestLimits {

    /** Counts this request of the caller; throws a {@link ProblemException} if it exceeds a limit. */
    void countOrReject(String caller, HttpServletRequest request);
}
