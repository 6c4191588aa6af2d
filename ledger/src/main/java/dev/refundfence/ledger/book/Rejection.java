package dev.refundfence.ledger.book;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;

/**
 * Why the ledger rejected a request. Nothing is stored, so the request's idempotency key can be used again.
 *
 * @param detail a sentence that names the field and the fix
 */
public record Rejection(Reason reason, String detail) {

    /** Ends an HTTP request with this rejection. */
    public ProblemException toException() {
        return new ProblemException(reason, detail);
    }

    /** The ledger's own problem codes, in the order in which they are checked. */
    public enum Reason implements ProblemCode {
        /** The idempotency key was already used for a different request. Use a new key for each operation. */
        IDEMPOTENCY_KEY_CONFLICT(422, "Idempotency-Key reused with different parameters"),
        /**
         * {@code ref_tx} refers to the request itself, or to an entry that is not a debit. Set {@code ref_tx} to the debit's idempotency
         * key.
         */
        REF_TX_INVALID(422, "ref_tx invalid"),
        /** The currency is not an ISO 4217 currency with a minor unit. Use a code such as {@code EUR}. */
        CURRENCY_INVALID(422, "Currency invalid"),
        /** The amount is out of range. Use an amount within the range given in {@code detail}. */
        AMOUNT_INVALID(422, "Amount invalid"),
        /** The caller has no such wallet. Check {@code account_id}, or create the wallet first. */
        ACCOUNT_UNKNOWN(422, "Account unknown"),
        /** The referenced entry belongs to another wallet. Check {@code account_id} and {@code ref_tx}. */
        ACCOUNT_MISMATCH(422, "Account differs from the debit's"),
        /** The currency differs from that of the wallet or the referenced entry. Use the wallet's currency. */
        CURRENCY_MISMATCH(422, "Currency differs"),
        /** The ledger has not received the debit that this settlement refers to. Send the debit first. */
        REF_TX_UNKNOWN(422, "Debit unknown"),
        /** Another request with the same idempotency key is in progress. Retry the same request. */
        REQUEST_IN_PROGRESS(409, "Request in progress"),
        /** The wallet already exists with a different currency or opening balance. Use a different {@code account_id}. */
        WALLET_CONFLICT(409, "Wallet exists with different parameters"),
        /** The database is busy, and nothing was recorded. Wait for the time in {@code Retry-After}, then retry the same request. */
        BUSY(503, "Busy");

        private final int status;
        private final String title;

        Reason(int status, String title) {
            this.status = status;
            this.title = title;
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
}
