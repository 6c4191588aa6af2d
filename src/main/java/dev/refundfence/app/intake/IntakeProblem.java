package dev.refundfence.app.intake;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import java.time.Duration;

/** The error codes of the callers' API, in the order in which they are checked. */
enum IntakeProblem implements ProblemCode {
    /**
     * A bearer key was sent without TLS. Use HTTPS, and replace the key. Behind a TLS proxy, set
     * {@code server.forward-headers-strategy=native}.
     */
    HTTPS_REQUIRED(403, "HTTPS required"),
    /** The bearer key is malformed or unknown. Check that its SHA-256 hash is in the {@code bearer-key-hashes} setting. */
    BEARER_KEY_INVALID(401, "Bearer key invalid"),
    /** You exceeded your {@code requests-per-second} limit. Retry the same request. */
    RATE_LIMITED(429, "Too many requests"),
    /** The caller name or operation key is malformed. Use the format described in {@code detail}. */
    IDEMPOTENCY_KEY_INVALID(400, "Idempotency-Key invalid"),
    /** A field is malformed, or the provider does not support it. Fix the field named in {@code detail}. */
    BODY_INVALID(400, "Body invalid"),
    /** The idempotency key was already used with different parameters. Check the existing refund. A new key creates a second refund. */
    OPERATION_KEY_CONFLICT(422, "Operation key used for another refund"),
    /**
     * You or an operator cancelled the refund with this idempotency key, so it will never be paid. Treat the refund as cancelled, and stop
     * retrying. If {@code detail} contains {@code taken_over}, operators may have refunded the customer under another key.
     */
    OPERATION_KEY_CANCELLED(422, "Operation key cancelled"),
    /**
     * The payment is not registered, or the provider has not captured it. Check the ID or register the payment, then retry with the same
     * key.
     */
    PAYMENT_UNKNOWN(422, "Payment not found"),
    /** The payment is in a different currency. Fix the currency, and retry with the same key. */
    CURRENCY_MISMATCH(422, "Currency mismatch"),
    /** The provider or its account is not configured. Check the provider and account, and retry with the same key. */
    PROVIDER_UNKNOWN(422, "Provider not configured"),
    /** The payment could not be fetched from the provider, so nothing was stored. Retry the same request. */
    PROVIDER_UNAVAILABLE(503, "Provider unavailable"),
    /**
     * The {@code earlier_refunds} do not match the payment or the provider's records. Fix the entry named in {@code detail} before you
     * refund this payment.
     */
    HISTORY_INVALID(422, "Earlier refunds invalid"),
    /** The currency is not a supported ISO 4217 code. Use the payment's currency. */
    CURRENCY_INVALID(422, "Currency invalid"),
    /** The amount is out of range, or the provider cannot represent it. Fix the amount, and retry with the same key. */
    AMOUNT_INVALID(422, "Amount invalid"),
    /**
     * The refundable balance differs from {@code seen_refundable_minor}, so the customer may already have been refunded. Have someone check
     * the payment's refunds before you use a new key.
     */
    BALANCE_CHANGED(422, "Refundable balance changed"),
    /**
     * The amount exceeds the refundable balance, which the error returns as {@code refundable_minor}. Request a smaller amount with a new
     * key.
     */
    EXCEEDS_REFUNDABLE(422, "Amount exceeds the refundable balance"),
    /** Another refund that is unfinished or unconfirmed has reserved part of the balance. Retry later with the same key. */
    BALANCE_RESERVED(422, "Refundable balance is reserved"),
    /** The refund would exceed your daily limit for this currency. Retry with the same key after 00:00 UTC. */
    DAILY_LIMIT_EXCEEDED(422, "Daily limit exceeded"),
    /** The request conflicts with a payment that is already registered. See {@code detail}. Register each payment under one ID only. */
    PAYMENT_CONFLICT(409, "Payment conflict"),
    /** The provider reports this payment's disputes under other IDs. Use the provider's ID, or set {@code separate_dispute} for a different dispute. */
    DISPUTE_CONFLICT(409, "Dispute conflict"),
    /** The refund was already sent to the provider and cannot be cancelled. Wait for the result. */
    ALREADY_SENT(409, "Refund already sent"),
    /** The refund is in a final state and cannot be cancelled. Check its {@code state}. */
    ALREADY_CLOSED(409, "Refund already finished"),
    /** The refund is being processed and cannot be cancelled right now. Retry the cancellation. */
    IN_PROGRESS(409, "Refund in progress"),
    /** The service is in recovery mode, so nothing was changed. Retry after an operator ends recovery mode (see docs/how-to/restore.md). */
    RECOVERY_MODE(503, "Recovery mode");

    private final int status;
    private final String title;

    IntakeProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    /** Converts the engine's rejection of a refund or payment to an HTTP error with the same code. */
    static ProblemException of(RejectionCode code, String message) {
        return new ProblemException(
                valueOf(code.name()),
                message,
                code == RejectionCode.PROVIDER_UNAVAILABLE ? Duration.ofSeconds(1) : null);
    }

    /** Converts a rejection to an HTTP error, and adds {@code refundable_minor} if the rejection has that amount. */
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
