package dev.refundfence.app.operator;

import dev.refundfence.http.ProblemCode;
import java.util.Locale;

/**
 * The problem codes specific to the operator API, from which docs/reference/errors.md is generated. Codes are stable;
 * titles may change.
 */
public enum OperatorProblem implements ProblemCode {
    /**
     * The request came from another machine without TLS. Use https. Behind a TLS proxy, set
     * {@code server.forward-headers-strategy=native}.
     */
    HTTPS_REQUIRED(403, "HTTPS required"),
    /** A page of another site made the request. Call the API from a program, or use the desk (the operators' web UI). */
    CROSS_ORIGIN_REQUEST(403, "Foreign origin"),
    /** There were too many attempts to log in. Wait as {@code Retry-After} says. */
    TOO_MANY_LOGINS(429, "Too many logins"),
    /** The operator is unknown, or the password or token is wrong. Check them. */
    CREDENTIALS_INVALID(401, "Credentials invalid"),
    /**
     * The account lacks the role for this, or is limited to other callers. Ask an operator who has that access (see
     * docs/how-to/reviews.md).
     */
    ROLE_MISSING(403, "Role missing"),
    /** You proposed this decision, or asked for this refund, yourself. Another person must approve it. */
    SELF_APPROVAL(403, "Own resolution"),

    /** The field {@code evidence} is empty. Say what you checked. */
    EVIDENCE_MISSING(422, "Evidence missing"),
    /** The field {@code evidence} has more than 500 characters. Give a reference instead. */
    EVIDENCE_TOO_LONG(422, "Evidence too long"),
    /** The field {@code reason} is empty. Say why. */
    REASON_MISSING(422, "Reason missing"),
    /** The field {@code reason} has more than 500 characters. Shorten it. */
    REASON_TOO_LONG(422, "Reason too long"),
    /**
     * The resolution {@code confirm_succeeded} has no {@code provider_refund_id}. Name the provider's refund that moved
     * the money.
     */
    PROVIDER_REFUND_ID_MISSING(422, "Provider refund id missing"),
    /** The field {@code provider_refund_id} has more than 255 characters. Give the id alone. */
    PROVIDER_REFUND_ID_TOO_LONG(422, "Provider refund id too long"),
    /**
     * The field {@code moved_minor} is not positive, or is too large. Give the amount that was paid, in minor units.
     */
    MOVED_MINOR_INVALID(422, "Moved amount invalid"),
    /**
     * The refund, payment or proposed decision has changed since you read it, or a provider's report about it is not processed yet. Read it
     * again, and decide on what you see then.
     */
    REVIEW_CHANGED(409, "Review changed"),
    /**
     * The operator who proposed this decision or requested this refund is no longer a {@code reviewer}. If it is right, a reviewer must
     * propose or request it again.
     */
    AUTHOR_REMOVED(409, "Author removed"),

    /**
     * The chosen resolution does not apply in the present state, or not to the outflow (money paid back) or case (question for operators)
     * that it names. Read {@code detail}, which says what applies.
     */
    NOT_APPLICABLE(409, "Not applicable"),
    /** This resolution cannot be taken for many refunds at once. Decide each refund by itself. */
    BULK_NOT_SUPPORTED(409, "Not in bulk"),
    /**
     * The resolution assumes that the refund is unpaid, but a payout (outflow) is recorded for it. Confirm the refund as paid, or have two
     * operators dismiss that outflow.
     */
    PAYOUT_RECORDED(409, "Outflow counts"),
    /**
     * Another refund, chargeback or transfer may already have paid the customer for the same thing. Wait until we have asked the provider
     * about it, or decide {@code already_paid} or {@code both_owed} first.
     */
    MAY_BE_PAID(409, "May be paid"),
    /** The payment is disputed. A refund by bank transfer must wait until the dispute is decided. */
    PAYMENT_DISPUTED(409, "Payment disputed"),
    /**
     * Before a refund by bank transfer the provider must be asked about the payment, and that call failed, or the payment's own money has not arrived. Try again. If the call keeps failing, check at the provider yourself and use {@code record_transfer}, or {@code confirm_outflow} if the transfer is proposed already. If
     * the provider shows nothing as captured, the payment is registered with a wrong id.
     */
    PAYMENT_UNREAD(409, "Payment could not be read"),
    /**
     * The provider may have paid the refund since we last asked it. Use
     * {@code look_up_again} first.
     */
    LOOK_UP_FIRST(409, "Look up first"),
    /**
     * The provider may still execute an earlier send, or the provider must be asked about the refund
     * before it is rejected. Try again later; for a send, {@code Retry-After} says when.
     */
    TOO_EARLY(409, "Too early"),
    /**
     * The provider may have forgotten our idempotency key, so sending again could pay the refund twice. Find out at the provider what
     * happened, and choose another resolution.
     */
    PROVIDER_KEY_EXPIRED(409, "Key too old"),
    /** The provider may have paid the refund, so it cannot be cancelled. Wait for its outcome, or decide its review. */
    ALREADY_SENT(409, "Refund already begun"),
    /** The refund has ended, so it cannot be cancelled. Read its state. */
    ALREADY_CLOSED(409, "Refund already closed"),
    /** The refund cannot be cancelled now, for example because a worker is processing it. Wait as {@code Retry-After} says, and try again. */
    IN_PROGRESS(409, "Refund in progress"),
    /**
     * The payment's personal data cannot be erased while something about it is unfinished, such as a refund or a dispute. Finish that, and
     * erase again (see docs/how-to/retention.md).
     */
    PAYMENT_IN_USE(409, "Payment in use"),

    /** The given {@code provider_refund_id} belongs to another refund or payment. Check the id. */
    PROVIDER_REFUND_ID_TAKEN(409, "Provider refund id taken"),
    /** The refund's provider is removed or disabled. Configure it again. */
    PROVIDER_UNKNOWN(409, "Provider unknown"),
    /**
     * The approval would take the caller over its daily limit. Approve after 00:00 UTC, or when the limit is raised.
     */
    DAILY_LIMIT_EXCEEDED(409, "Daily limit exceeded"),
    /**
     * The resume's {@code changed_at} is missing, or is not that of the present pause. Read the provider's controls again, and repeat their
     * {@code changed_at}.
     */
    PAUSE_CHANGED(409, "Pause changed"),
    /**
     * The command does not apply: recovery mode is already on or off, or a check has proved that data was lost. Nothing was changed. Read
     * {@code detail}.
     */
    RECOVERY_COMMAND_REJECTED(409, "Recovery command rejected"),
    /**
     * Recovery mode is on because the database may have lost data, and nothing was changed. Send the same request again after an approver
     * has ended it (see docs/how-to/restore.md).
     */
    RECOVERY_MODE(503, "Recovery mode"),
    /**
     * The settlement file is malformed, incomplete, or another provider's report. Download it again, and upload it
     * unchanged (see docs/how-to/close-the-day.md).
     */
    FILE_INVALID(422, "File rejected"),
    /**
     * The settlement file seems to be another account's, or cut short. If it is right, upload it again with
     * {@code force=true}.
     */
    FILE_SUSPICIOUS(422, "File doubtful"),
    /**
     * The settlement file is not yet compared with our records. Wait until its state is {@code done}, or upload it again if it is
     * {@code interrupted}.
     */
    FILE_NOT_PROCESSED(409, "File not done"),
    /** No unexplained difference between the settlement file and our records has this {@code digest}. Read the file's statement again. */
    DIFFERENCE_CHANGED(409, "Difference changed"),
    /** Other settlement files are being stored. Upload this one again in a minute. */
    TOO_MANY_FILES(429, "Too many files"),
    /** The issuer of the single sign-on does not answer. Try again. */
    ISSUER_UNAVAILABLE(503, "Issuer unavailable");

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
