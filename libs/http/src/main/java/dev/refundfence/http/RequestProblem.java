package dev.refundfence.http;

import dev.refundfence.signature.VerificationResult;
import org.springframework.http.ProblemDetail;

/** The error codes that any request can get, in the order in which they are checked. */
public enum RequestProblem implements ProblemCode {
    /**
     * The resource does not exist, or you cannot access it. Check the path and ID. If the error has {@code "missing": "endpoint"}, the path
     * is wrong, and the resource may exist.
     */
    NOT_FOUND(404, "Not found"),
    /** The path does not support this HTTP method. Use a method from the {@code Allow} header. */
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    /** The request body is too large. Keep JSON bodies within 64 KiB, and split large files. */
    BODY_TOO_LARGE(413, "Body too large"),
    /** The {@code Content-Type} is not supported. Use {@code application/json}, or {@code text/csv} for a file. */
    MEDIA_TYPE_UNSUPPORTED(415, "Media type not supported"),
    /** The {@code Signature} or {@code Signature-Input} header is missing. Sign the request (see docs/reference/signed-requests.md). */
    SIGNATURE_MISSING(401, "Signature missing"),
    /** The signature is malformed or does not match the request. Check your caller name, secret and {@code Content-Digest}. */
    SIGNATURE_INVALID(401, "Signature invalid"),
    /** The signature's timestamp is too far from the server's time. Check your clock, and sign the request again. */
    SIGNATURE_EXPIRED(401, "Signature expired"),
    /**
     * The signature's nonce was already used, and the earlier request may have been applied. Retry with a new nonce and the same
     * idempotency key.
     */
    REPLAYED_REQUEST(401, "Request replayed"),
    /** You do not have access to this endpoint. Contact your administrator. */
    ACCESS_DENIED(403, "Access denied"),
    /** The HTTP request is malformed or incomplete. Fix the error in {@code detail}. */
    REQUEST_INVALID(400, "Request invalid"),
    /** A parameter is invalid, unknown or repeated. Fix the parameter named in {@code detail}. */
    PARAMETER_INVALID(400, "Parameter invalid"),
    /** The {@code Idempotency-Key} header is missing. Add the header. */
    IDEMPOTENCY_KEY_MISSING(400, "Idempotency-Key missing"),
    /** The idempotency key is malformed. Use 1 to 128 characters from {@code A-Z a-z 0-9 . _ : @ -}. */
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    /** The JSON is malformed, or a field is missing, invalid or unknown. Fix the field named in {@code detail}. */
    BODY_INVALID(400, "Body invalid"),
    /** The database is unavailable or busy, and the request may or may not have been applied. Retry the same request. */
    DATABASE_UNAVAILABLE(503, "Database unavailable"),
    /**
     * The database rejected a SQL statement. Ask your administrator to fix the cause (see docs/how-to/runbook.md), then retry the same
     * request.
     */
    DATABASE_ERROR(500, "Database error"),
    /** An unexpected error occurred, and the request may or may not have been applied. Retry the same request. */
    INTERNAL_ERROR(500, "Internal error");

    private final int status;
    private final String title;

    RequestProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The error for an unknown path. It is marked, so that a client with a wrong base URL does not conclude that a refund is missing. */
    static ProblemDetail unknownEndpoint(String detail) {
        ProblemDetail problem = NOT_FOUND.toProblem(detail);
        problem.setProperty("missing", "endpoint");
        return problem;
    }

    static RequestProblem of(VerificationResult.Reason why) {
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
