package dev.refundfence.app.operator;

import dev.refundfence.http.ProblemCode;
import java.util.Locale;

/** The problem codes specific to the operator API, listed in docs/how-to/reviews.md and docs/how-to/close-the-day.md. Codes are stable; titles may change. */
public enum OperatorProblem implements ProblemCode {
    HTTPS_REQUIRED(403, "HTTPS required"),
    ORIGIN_FOREIGN(403, "Foreign origin"),
    TOO_MANY_LOGINS(429, "Too many logins"),
    CREDENTIALS_INVALID(401, "Credentials invalid"),
    ROLE_MISSING(403, "Role missing"),
    OWN_RESOLUTION(403, "Own resolution"),
    OWN_REQUEST(403, "Own request"),
    EVIDENCE_MISSING(422, "Evidence missing"),
    EVIDENCE_TOO_LONG(422, "Evidence too long"),
    REASON_MISSING(422, "Reason missing"),
    REASON_TOO_LONG(422, "Reason too long"),
    PROVIDER_REFUND_ID_MISSING(422, "Provider refund id missing"),
    PROVIDER_REFUND_ID_TOO_LONG(422, "Provider refund id too long"),
    MOVED_MINOR_INVALID(422, "Moved amount invalid"),
    REVIEW_CHANGED(409, "Review changed"),
    AUTHOR_REMOVED(409, "Author removed"),
    APPROVAL_CHANGED(409, "Approval changed"),
    NOT_APPLICABLE(409, "Not applicable"),
    NOT_IN_BULK(409, "Not in bulk"),
    OUTFLOW_COUNTS(409, "Outflow counts"),
    MAY_BE_PAID(409, "May be paid"),
    PAYMENT_DISPUTED(409, "Payment disputed"),
    PAYMENT_UNREAD(409, "Payment could not be read"),
    LOOK_UP_FIRST(409, "Look up first"),
    TOO_EARLY(409, "Too early"),
    KEY_TOO_OLD(409, "Key too old"),
    PROVIDER_REFUND_ID_TAKEN(409, "Provider refund id taken"),
    PROVIDER_UNKNOWN(409, "Provider unknown"),
    DAILY_LIMIT_EXCEEDED(409, "Daily limit exceeded"),
    PAUSE_CHANGED(409, "Pause changed"),
    DATABASE_CHANGED(409, "Database changed"),
    FILE_REFUSED(422, "File refused"),
    FILE_DOUBTFUL(422, "File doubtful"),
    FILE_NOT_DONE(409, "File not done"),
    DIFFERENCE_CHANGED(409, "Difference changed"),
    TOO_MANY_FILES(429, "Too many files"),
    ISSUER_UNAVAILABLE(503, "Issuer unavailable"),
    TEMPORAL_UNAVAILABLE(503, "Temporal unavailable");

    private final int status;
    private final String title;

    OperatorProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The problem for an invalid {@code evidence} or {@code reason} field. */
    static OperatorProblem of(String field, String fault) {
        return valueOf((field + "_" + fault).toUpperCase(Locale.ROOT));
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
