package dev.refundfence.http;

import dev.refundfence.signature.Verdict;

/** The problems that any request can have, in the order in which they are checked. */
public enum RequestProblem implements ProblemCode {
    NOT_FOUND(404, "Not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    BODY_TOO_LARGE(413, "Body too large"),
    MEDIA_TYPE_UNSUPPORTED(415, "Media type not supported"),
    SIGNATURE_MISSING(401, "Signature missing"),
    SIGNATURE_INVALID(401, "Signature invalid"),
    SIGNATURE_EXPIRED(401, "Signature expired"),
    REPLAYED_REQUEST(401, "Request replayed"),
    REQUEST_INVALID(400, "Request invalid"),
    PARAMETER_INVALID(400, "Parameter invalid"),
    IDEMPOTENCY_KEY_MISSING(400, "Idempotency-Key missing"),
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    BODY_INVALID(400, "Body invalid"),
    DATABASE_UNAVAILABLE(503, "Database unavailable"),
    DATABASE_REFUSED(500, "Database refused a statement"),
    INTERNAL_ERROR(500, "Internal error");

    private final int status;
    private final String title;

    RequestProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    static RequestProblem of(Verdict.Why why) {
        return switch (why) {
            case SIGNATURE_MISSING -> SIGNATURE_MISSING;
            case SIGNATURE_INVALID -> SIGNATURE_INVALID;
            case SIGNATURE_EXPIRED -> SIGNATURE_EXPIRED;
        };
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String title() {
        return title;
    }
}
