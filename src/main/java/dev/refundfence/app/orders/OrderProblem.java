package dev.refundfence.app.orders;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.RefusalCode;

/** The problem codes specific to the intake, in the order in which they are checked. */
enum OrderProblem implements ProblemCode {
    HTTPS_REQUIRED(403, "TLS required"),
    BEARER_KEY_INVALID(401, "Bearer key invalid"),
    RATE_LIMITED(429, "Too many requests"),
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    BODY_INVALID(400, "Body invalid"),
    OPERATION_KEY_CONFLICT(422, "Operation key used for another refund"),
    PAYMENT_UNKNOWN(422, "Payment unknown"),
    CURRENCY_MISMATCH(422, "Currency differs from the payment's"),
    PROVIDER_UNKNOWN(422, "Provider unknown"),
    CURRENCY_INVALID(422, "Currency invalid"),
    AMOUNT_INVALID(422, "Amount invalid"),
    PAYMENT_DISPUTED(422, "Payment disputed"),
    EXCEEDS_REFUNDABLE(422, "More than what is left of the payment"),
    BALANCE_UNDECIDED(422, "More than what is left of the payment for now"),
    DAILY_LIMIT_EXCEEDED(422, "More than the caller may refund today"),
    PAYMENT_CONFLICT(409, "Payment exists and differs"),
    ALREADY_BEGUN(409, "Refund already begun"),
    ALREADY_CLOSED(409, "Refund already closed"),
    IN_PROGRESS(409, "Refund in progress");

    private final int status;
    private final String title;

    OrderProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** The refusal of a refund. The codes are the same over HTTP and through Temporal. */
    static ProblemException of(RefusalCode code, String message) {
        return new ProblemException(valueOf(code.name()), message);
    }

    /** The refusal of a payment. */
    static ProblemException of(PaymentRefusal code, String message) {
        return new ProblemException(valueOf(code.name()), message);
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
