package dev.refundfence.app.intake;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import java.time.Duration;

/** The problem codes of the callers' API, in the order in which they are checked. */
enum IntakeProblem implements ProblemCode {
    /**
     * A bearer key came from another machine without TLS. Use https, and replace that key. Behind a TLS proxy, set
     * {@code server.forward-headers-strategy=native}.
     */
    HTTPS_REQUIRED(403, "TLS required"),
    /**
     * The bearer key is malformed or unknown. Send a key of at least 32 characters whose SHA-256 is in the caller's
     * {@code bearer-key-hashes}.
     */
    BEARER_KEY_INVALID(401, "Bearer key invalid"),
    /**
     * The caller is over its {@code requests-per-second}. Wait as {@code Retry-After} says, and send the same request
     * again.
     */
    RATE_LIMITED(429, "Too many requests"),
    /** The caller's name or the operation key is malformed. Use a key of 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ -}. */
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    /**
     * A field is malformed, the provider does not take it, or the provider cannot have a payment with this id or amount. Fix the field that
     * {@code detail} names.
     */
    BODY_INVALID(400, "Body invalid"),
    /**
     * The idempotency key was already used with another payment, seller, amount or currency, or with other fields for the provider. Read {@code detail}, which
     * names the stored refund and its state. A new key requests a second refund.
     */
    OPERATION_KEY_CONFLICT(422, "Operation key used for another refund"),
    /**
     * The request cannot be stored, and its key was cancelled by you or dismissed by an operator. Nothing is ever paid under this key. Treat
     * the refund as cancelled, and stop retrying.
     */
    OPERATION_KEY_CANCELLED(422, "Operation key cancelled"),
    /**
     * This caller has registered no such payment, or the provider shows no captured payment of this id. Register it or check its id, and
     * retry with the same key.
     */
    PAYMENT_UNKNOWN(422, "Payment unknown"),
    /** The payment was taken in another currency. Fix the currency, and use the same key. */
    CURRENCY_MISMATCH(422, "Currency differs from the payment's"),
    /**
     * The provider is not configured, or not with this account. Check both. If it is still being added, retry later
     * with the same key.
     */
    PROVIDER_UNKNOWN(422, "Provider unknown"),
    /**
     * The provider had to be asked about the payment, and has not answered or has rejected our credentials. Nothing was stored. Wait as {@code Retry-After} says, and send
     * the same request again.
     */
    PROVIDER_UNAVAILABLE(503, "Provider unavailable"),
    /**
     * The payment's {@code earlier_refunds} exceed what was captured, contradict the provider, name a refund of another payment, or list a key that nothing shows as paid. Nothing
     * was stored. Fix the entry that {@code detail} names, and ask for no refund of this payment until then.
     */
    HISTORY_INVALID(422, "Earlier refunds invalid"),
    /** The currency is not an ISO 4217 code, is not money, or was withdrawn before 2019. Use the currency that the provider shows for the payment. */
    CURRENCY_INVALID(422, "Currency invalid"),
    /**
     * The amount is not positive, is too large, or cannot be expressed at the provider. Fix it, and use the same key.
     */
    AMOUNT_INVALID(422, "Amount invalid"),
    /**
     * The payment's balance is not the request's {@code seen_refundable_minor}, so this refund may have been made under another key. Every
     * repeat with this idempotency key is rejected too. Have a person check the payment's refunds before you ask with a new key.
     */
    BALANCE_CHANGED(422, "Balance differs from the one that was seen"),
    /**
     * The amount is more than is left of the payment. The error's {@code refundable_minor} says how much was left. Request a smaller amount with
     * a new key, because every repeat with this key gets the same error.
     */
    EXCEEDS_REFUNDABLE(422, "More than what is left of the payment"),
    /**
     * Too little is left of the payment for now: another refund awaits an approval or a review, or a webhook, a file or one operator says that money
     * went back to the customer, and that is not yet confirmed, or the request is for {@code all} beside an open refund.
     * Retry later, with the same key.
     */
    BALANCE_RESERVED(422, "More than what is left of the payment for now"),
    /**
     * The amount is more than the caller may still refund today in this currency. Retry with the same key after 00:00
     * UTC, or when the limit is raised.
     */
    DAILY_LIMIT_EXCEEDED(422, "More than the caller may refund today"),
    /**
     * Your payment id already names another payment, the provider's payment is registered under another id or by another caller, or
     * the payment can no longer be corrected in this way. Read {@code detail}, and register each payment under one id only.
     */
    PAYMENT_CONFLICT(409, "Payment exists and differs"),
    /** The provider may have taken the refund, so it cannot be cancelled. Wait for its outcome. */
    ALREADY_SENT(409, "Refund already begun"),
    /** The refund has ended, so it cannot be cancelled. Read its state. */
    ALREADY_CLOSED(409, "Refund already closed"),
    /**
     * The refund cannot be cancelled now, for example because a worker is processing it. Wait as
     * {@code Retry-After} says, and try again.
     */
    IN_PROGRESS(409, "Refund in progress"),
    /**
     * Recovery mode is on because the database may have lost data, and nothing was changed. Send the same request again after an approver
     * has ended it (see docs/how-to/restore.md).
     */
    RECOVERY_MODE(503, "Recovery mode");

    private final int status;
    private final String title;

    IntakeProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** Turns the store's rejection of a refund or payment into an HTTP problem with the same code. */
    static ProblemException of(RejectionCode code, String message) {
        return new ProblemException(
                valueOf(code.name()),
                message,
                code == RejectionCode.PROVIDER_UNAVAILABLE ? Duration.ofSeconds(1) : null);
    }

    /** As above, with the field {@code refundable_minor} if the rejection has it. */
    static ProblemException of(IntakeResult.Rejected rejected) {
        ProblemException problem = of(rejected.code(), rejected.message());
        if (rejected.refundableMinor() != null) {
            problem.getBody().setProperty("refundable_minor", rejected.refundableMinor());
        }
        return problem;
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
