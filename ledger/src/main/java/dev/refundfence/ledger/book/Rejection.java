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
        /** The key was used for a different request. Give each operation its own key. */
        IDEMPOTENCY_KEY_CONFLICT(422, "Idempotency-Key used for something else"),
        /** The field {@code ref_tx} names the request itself, or an entry that is not a debit. Name the debit's key. */
        REF_TX_INVALID(422, "ref_tx invalid"),
        /** The currency is not an ISO 4217 code with a minor unit. Fix it. */
        CURRENCY_INVALID(422, "Currency invalid"),
        /** The amount is out of range. Use one in the range that {@code detail} gives. */
        AMOUNT_INVALID(422, "Amount invalid"),
        /** The caller has no such wallet. Check {@code account_id}, or create the wallet first. */
        ACCOUNT_UNKNOWN(422, "Account unknown"),
        /** The referenced entry belongs to another wallet. Check {@code account_id} and {@code ref_tx}. */
        ACCOUNT_MISMATCH(422, "Account differs from the debit's"),
        /** The wallet, or the referenced entry, is in another currency. Use that one. */
        CURRENCY_MISMATCH(422, "Currency differs"),
        /** The debit of a settlement has not arrived. Send the debit first. */
        REF_TX_UNKNOWN(422, "Debit unknown"),
        /** Another request with this key is being executed. Send the same request again. */
        REQUEST_IN_PROGRESS(409, "Request in progress"),
        /** The wallet exists with another currency or opening balance. Choose another {@code account_id}. */
        WALLET_CONFLICT(409, "Wallet exists and differs"),
        /**
         * The rows are locked or all connections are in use, and nothing was booked. Wait as {@code Retry-After} says,
         * and send the same request again.
         */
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
