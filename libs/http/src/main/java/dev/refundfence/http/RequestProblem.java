package dev.refundfence.http;

import dev.refundfence.signature.VerificationResult;

/** The problems that any request can have, in the order in which they are checked. */
public enum RequestProblem implements ProblemCode {
    /** There is no such path, or nothing of that name that the sender may see. Check the path and the id. */
    NOT_FOUND(404, "Not found"),
    /** The path takes another method. Use one that the header {@code Allow} names. */
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    /** The body is over the limit, which is 64 KiB except for webhooks and uploaded files. Send less at a time. */
    BODY_TOO_LARGE(413, "Body too large"),
    /**
     * The body is not declared as JSON. Send {@code Content-Type: application/json}, or {@code text/csv} for a
     * file.
     */
    MEDIA_TYPE_UNSUPPORTED(415, "Media type not supported"),
    /**
     * The header {@code Signature} or {@code Signature-Input} is absent. Sign the request (see
     * docs/reference/signed-requests.md).
     */
    SIGNATURE_MISSING(401, "Signature missing"),
    /**
     * The secret, the caller or the digest is wrong, or the signature is malformed or made for another request. Read
     * {@code detail}, which names the broken rule but does not tell a wrong secret from an unknown caller.
     */
    SIGNATURE_INVALID(401, "Signature invalid"),
    /** The signature's {@code created} is too far from the server's time. Check your clock, and sign again. */
    SIGNATURE_EXPIRED(401, "Signature expired"),
    /**
     * This caller has used this nonce on this path before, and the first copy may have been executed. Look it up, or
     * sign the same request again with the same key.
     */
    REPLAYED_REQUEST(401, "Request replayed"),
    /** The endpoint's rule does not admit the sender, or it has none. Ask whoever runs the service; its log names an endpoint without a rule. */
    ACCESS_DENIED(403, "Access denied"),
    /**
     * The request is not well-formed HTTP, has an overlong address or header, or broke off. Fix what
     * {@code detail} names, and send it again.
     */
    REQUEST_INVALID(400, "Request invalid"),
    /** A parameter is wrong, unknown or repeated. Fix the one that {@code detail} names. */
    PARAMETER_INVALID(400, "Parameter invalid"),
    /** The request needs the header {@code Idempotency-Key}. Add it. */
    IDEMPOTENCY_KEY_MISSING(400, "Idempotency-Key missing"),
    /** The key is malformed. Use 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ -}. */
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    /**
     * The body is not one JSON object, or a field is missing, wrong, unknown or repeated. Fix the field that
     * {@code detail} names.
     */
    BODY_INVALID(400, "Body invalid"),
    /**
     * The database is away or too busy, and the request may or may not have been applied. Wait as {@code Retry-After}
     * says, and send the same request again.
     */
    DATABASE_UNAVAILABLE(503, "Database unavailable"),
    /**
     * The database rejected a statement, so repeating the request does not help yet. Have an administrator fix the cause
     * that the log names (see docs/how-to/runbook.md), then send the same request again.
     */
    DATABASE_ERROR(500, "Database rejected a statement"),
    /**
     * The service failed, and the request may or may not have been applied. Send the same request again, with the same
     * key.
     */
    INTERNAL_ERROR(500, "Internal error");

    private final int status;
    private final String title;

    RequestProblem(int status, String title) {
        this.status = status;
        this.title = title;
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
