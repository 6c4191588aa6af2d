package dev.refundfence.app.operator;

import dev.refundfence.http.ProblemCode;
import java.util.Locale;

/** The error codes of the operator API, from which docs/reference/errors.md is generated. Codes are stable; titles may change. */
public enum OperatorProblem implements ProblemCode {
    /** The request was sent without TLS. Use HTTPS. Behind a TLS proxy, set {@code server.forward-headers-strategy=native}. */
    HTTPS_REQUIRED(403, "HTTPS required"),
    /** The request came from another website. Call the API from a server or script. */
    CROSS_ORIGIN_REQUEST(403, "Cross-origin request"),
    /** There were too many login attempts. Retry later. */
    TOO_MANY_LOGINS(429, "Too many login attempts"),
    /** The username, password or token is invalid. Check your credentials. */
    CREDENTIALS_INVALID(401, "Credentials invalid"),
    /** Your account does not have the required access. Ask an operator who has access (see docs/how-to/reviews.md). */
    ROLE_MISSING(403, "Role missing"),
    /** You cannot approve your own decision or refund. Ask another operator to approve it. */
    SELF_APPROVAL(403, "Self-approval not allowed"),

    /** The {@code evidence} field is empty. Describe what you checked. */
    EVIDENCE_MISSING(422, "Evidence missing"),
    /** The {@code evidence} field exceeds 500 characters. Shorten the text. */
    EVIDENCE_TOO_LONG(422, "Evidence too long"),
    /** The {@code reason} field is empty. Provide a reason. */
    REASON_MISSING(422, "Reason missing"),
    /** The {@code reason} field exceeds 500 characters. Shorten the text. */
    REASON_TOO_LONG(422, "Reason too long"),
    /** {@code confirm_succeeded} requires {@code provider_refund_id}. Provide the provider's refund ID. */
    PROVIDER_REFUND_ID_MISSING(422, "Provider refund ID missing"),
    /** The {@code provider_refund_id} field exceeds 255 characters. Provide only the ID. */
    PROVIDER_REFUND_ID_TOO_LONG(422, "Provider refund ID too long"),
    /** The {@code moved_minor} amount is invalid. Provide the refunded amount in minor units. */
    MOVED_MINOR_INVALID(422, "Refunded amount invalid"),
    /** The refund or payment has changed since you retrieved it. Retrieve it again before you decide. */
    REVIEW_CHANGED(409, "Review changed"),
    /** The operator who proposed this decision is no longer a reviewer. A current reviewer must propose it again. */
    AUTHOR_REMOVED(409, "Author is no longer a reviewer"),

    /** The decision that you chose is not possible in the current state. Choose another {@code resolution}. */
    NOT_APPLICABLE(409, "Resolution not applicable"),
    /** This decision cannot be applied to several refunds together. Decide each refund individually. */
    BULK_NOT_SUPPORTED(409, "Bulk decision not supported"),
    /**
     * The decision that you chose is only for unpaid refunds, but our records show that this refund was paid. Confirm the refund as paid,
     * or dismiss our record of that payout if the record is wrong.
     */
    PAYOUT_RECORDED(409, "Refund recorded as paid"),
    /**
     * The customer may already have received this money another way. Wait for the provider to confirm the other refund or chargeback, or
     * first decide whether it replaces this refund ({@code already_paid}) or the customer is owed both ({@code both_owed}).
     */
    MAY_BE_PAID(409, "Possible duplicate"),
    /** The payment is disputed. Wait for the dispute to close before you make a manual payout. */
    PAYMENT_DISPUTED(409, "Payment disputed"),
    /**
     * A manual payout requires checking the payment with the provider, and that check failed. Retry, or follow the steps in {@code detail}.
     */
    PAYMENT_UNREAD(409, "Payment not verified"),
    /**
     * The provider may have paid the refund since we last checked. Check with the provider again first, by choosing the decision
     * {@code look_up_again}.
     */
    LOOK_UP_FIRST(409, "Lookup required"),
    /** The provider may still process the refund. Retry later. */
    TOO_EARLY(409, "Too early"),
    /**
     * The idempotency key may have expired at the provider, so a resend could pay twice. Check with the provider, and choose another
     * resolution.
     */
    PROVIDER_KEY_EXPIRED(409, "Idempotency key expired"),
    /** The refund was already sent to the provider and cannot be cancelled. Wait for the result. */
    ALREADY_SENT(409, "Refund already sent"),
    /** The refund is in a final state and cannot be cancelled. Check its {@code state}. */
    ALREADY_CLOSED(409, "Refund already finished"),
    /** The refund is being processed and cannot be cancelled right now. Retry the cancellation. */
    IN_PROGRESS(409, "Refund in progress"),
    /**
     * The payment has unfinished work, such as a refund or dispute. Erase its data after that work finishes (see docs/how-to/retention.md).
     */
    PAYMENT_IN_USE(409, "Payment in use"),

    /** The {@code provider_refund_id} belongs to another refund or payment. Check the ID. */
    PROVIDER_REFUND_ID_TAKEN(409, "Provider refund ID already used"),
    /** The refund's provider was removed or disabled. Configure the provider again. */
    PROVIDER_UNKNOWN(409, "Provider not configured"),
    /** The refund would exceed the caller's daily limit. Approve it after 00:00 UTC, or raise the limit. */
    DAILY_LIMIT_EXCEEDED(409, "Daily limit exceeded"),
    /**
     * Your request's {@code changed_at} field is missing, or the provider was paused or resumed since that time. Retrieve the provider, and
     * send its current {@code changed_at}.
     */
    PAUSE_CHANGED(409, "Pause changed"),
    /** The recovery command does not apply in the current state. See {@code detail}. */
    RECOVERY_COMMAND_REJECTED(409, "Recovery command rejected"),
    /** The service is in recovery mode, so nothing was changed. Retry after an approver ends recovery mode (see docs/how-to/restore.md). */
    RECOVERY_MODE(503, "Recovery mode"),
    /** The settlement file is malformed or from another provider. Download it again, and upload it unchanged. */
    FILE_INVALID(422, "File invalid"),
    /** The settlement file seems incomplete or from another account. If it is correct, upload it with {@code force=true}. */
    FILE_SUSPICIOUS(422, "File may be incorrect"),
    /** The settlement file has not been processed yet. Wait, or upload it again if its state is {@code interrupted}. */
    FILE_NOT_PROCESSED(409, "File not processed"),
    /**
     * This difference between the settlement file and our records has changed, or is already resolved. Retrieve the file's differences
     * again, and use the current {@code digest}.
     */
    DIFFERENCE_CHANGED(409, "Difference changed"),
    /** Too many settlement files are being processed. Retry in a minute. */
    TOO_MANY_FILES(429, "Too many files"),
    /** The single sign-on service is not responding. Retry later. */
    ISSUER_UNAVAILABLE(503, "Identity provider unavailable");

    private final int status;
    private final String title;

    OperatorProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The constant named after a field and its error, such as {@code REASON_TOO_LONG} for "reason", "too_long". */
    static OperatorProblem of(String field, String error) {
        return valueOf((field + "_" + error).toUpperCase(Locale.ROOT));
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
