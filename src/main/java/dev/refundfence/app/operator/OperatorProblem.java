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
    /** A page of another site made the request. Call the API from a program, or use the desk. */
    ORIGIN_FOREIGN(403, "Foreign origin"),
    /** There were too many attempts to log in. Wait as {@code Retry-After} says. */
    TOO_MANY_LOGINS(429, "Too many logins"),
    /** The operator is unknown, or the password or token is wrong. Check them. */
    CREDENTIALS_INVALID(401, "Credentials invalid"),
    /** The account lacks the role for this, or is limited to other callers. Ask somebody who may (see docs/how-to/reviews.md). */
    ROLE_MISSING(403, "Role missing"),
    /** You proposed this, or asked for this refund, yourself. Another person must approve it. */
    OWN_RESOLUTION(403, "Own resolution"),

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
     * The refund, payment or proposal has changed since you read it, or has unread evidence. Read it again, and decide
     * on what you see then.
     */
    REVIEW_CHANGED(409, "Review changed"),
    /**
     * The operator who proposed or requested this is no longer a {@code reviewer}. If it is right, a reviewer must
     * propose or request it again.
     */
    AUTHOR_REMOVED(409, "Author removed"),

    /**
     * The resolution, or the outflow or case that it names, does not apply in the present state. Read {@code detail},
     * which says what does.
     */
    NOT_APPLICABLE(409, "Not applicable"),
    /** This resolution cannot be taken for many refunds at once. Decide each refund by itself. */
    NOT_IN_BULK(409, "Not in bulk"),
    /**
     * Money that has left the payment is attributed to this refund. Book that outflow, or have two operators dismiss
     * it.
     */
    OUTFLOW_COUNTS(409, "Outflow counts"),
    /**
     * Other money that left the payment may have paid this customer already. Wait for its look-up, or decide
     * {@code already_paid} or {@code both_owed} first.
     */
    MAY_BE_PAID(409, "May be paid"),
    /**
     * A failover may have lost webhooks about the payment, and the provider cannot be asked about them. Close the
     * webhook gap before a bank transfer (see docs/explanation/failover.md).
     */
    WEBHOOK_GAP(409, "Webhook gap"),
    /**
     * The caller has cancelled the refund after a failover. Book it if the provider has paid it, and otherwise end it with
     * {@code confirm_nothing_moved}.
     */
    CANCEL_REQUESTED(409, "Cancel requested"),
    /** The payment is disputed. A transfer must wait until the dispute is decided. */
    PAYMENT_DISPUTED(409, "Payment disputed"),
    /**
     * The payment must be read at its provider before a bank transfer, and that failed. Try again. If it keeps failing,
     * check at the provider yourself and use {@code record_transfer}, or {@code confirm_outflow} if the transfer is
     * proposed already. If the provider shows nothing as captured, the payment is registered with a wrong id.
     */
    PAYMENT_UNREAD(409, "Payment could not be read"),
    /**
     * A send may have been executed since the last look-up, or lost with the database's commits. Use
     * {@code look_up_again} first.
     */
    LOOK_UP_FIRST(409, "Look up first"),
    /**
     * A send may still be executed, the database has just restarted, or a refund must be looked up before it is
     * rejected. Try again later; for a send, {@code Retry-After} says when.
     */
    TOO_EARLY(409, "Too early"),
    /**
     * The provider may have forgotten the key, so a send now could be a second refund. Find out at the provider what
     * happened, and choose another resolution.
     */
    KEY_TOO_OLD(409, "Key too old"),
    /**
     * A refund or a person still needs the payment's personal content. Finish what is open, and erase it then (see
     * docs/how-to/retention.md).
     */
    PAYMENT_IN_USE(409, "Payment in use"),

    /** The provider's refund of that id belongs to another refund or payment. Check the id. */
    PROVIDER_REFUND_ID_TAKEN(409, "Provider refund id taken"),
    /** The refund's provider is removed or disabled. Configure it again. */
    PROVIDER_UNKNOWN(409, "Provider unknown"),
    /**
     * The approval would take the caller over its daily limit. Approve after 00:00 UTC, or when the limit is raised.
     */
    DAILY_LIMIT_EXCEEDED(409, "Daily limit exceeded"),
    /**
     * The resume does not name the present pause. Read the provider's controls again, and repeat their
     * {@code changed_at}.
     */
    PAUSE_CHANGED(409, "Pause changed"),
    /**
     * The database may have lost commits or been restored, another copy of it is in use, or bank transfers must be checked. Read
     * {@code detail}. A database that may have lost commits is adopted with {@code new_database} (see
     * docs/explanation/failover.md).
     */
    DATABASE_CHANGED(409, "Database changed"),
    /**
     * The settlement file is malformed, incomplete, or another provider's report. Download it again, and upload it
     * unchanged (see docs/how-to/close-the-day.md).
     */
    FILE_REFUSED(422, "File refused"),
    /**
     * The settlement file seems to be another account's, or cut short. If it is right, upload it again with
     * {@code force=true}.
     */
    FILE_DOUBTFUL(422, "File doubtful"),
    /**
     * The settlement file has no statement yet. Wait until its state is {@code done}, or upload it again if it is
     * {@code interrupted}.
     */
    FILE_NOT_DONE(409, "File not done"),
    /** No open difference has this {@code digest}. Read the statement again. */
    DIFFERENCE_CHANGED(409, "Difference changed"),
    /** Other settlement files are being stored. Upload this one again in a minute. */
    TOO_MANY_FILES(429, "Too many files"),
    /** The issuer of the single sign-on does not answer. Try again. */
    ISSUER_UNAVAILABLE(503, "Issuer unavailable"),
    /** Temporal did not answer when a workflow run was to be replaced. Try again; that is safe. */
    TEMPORAL_UNAVAILABLE(503, "Temporal unavailable");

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
