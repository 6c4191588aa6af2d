package dev.refundfence.ledger.http;

import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.ProblemException;
import dev.refundfence.ledger.book.Refusal;

/** The ledger's own problem codes, in the order in which they are checked. */
enum LedgerProblem implements ProblemCode {
    IDEMPOTENCY_KEY_CONFLICT(422, "Idempotency-Key used for something else"),
    REF_TX_INVALID(422, "ref_tx invalid"),
    CURRENCY_INVALID(422, "Currency invalid"),
    AMOUNT_INVALID(422, "Amount invalid"),
    ACCOUNT_UNKNOWN(422, "Account unknown"),
    ACCOUNT_MISMATCH(422, "Account differs from the debit's"),
    CURRENCY_MISMATCH(422, "Currency differs"),
    REF_TX_UNKNOWN(422, "Debit unknown"),
    REQUEST_IN_PROGRESS(409, "Request in progress"),
    WALLET_CONFLICT(409, "Wallet exists and differs"),
    BUSY(503, "Busy");

    private final int status;
    private final String title;

    LedgerProblem(int status, String title) {
        this.status = status;
        this.title = title;
    }

    static ProblemException of(Refusal refusal) {
        LedgerProblem code = switch (refusal.reason()) {
            case IDEMPOTENCY_KEY_CONFLICT -> IDEMPOTENCY_KEY_CONFLICT;
            case AMOUNT_INVALID -> AMOUNT_INVALID;
            case CURRENCY_INVALID -> CURRENCY_INVALID;
            case ACCOUNT_UNKNOWN -> ACCOUNT_UNKNOWN;
            case ACCOUNT_MISMATCH -> ACCOUNT_MISMATCH;
            case CURRENCY_MISMATCH -> CURRENCY_MISMATCH;
            case REF_TX_INVALID -> REF_TX_INVALID;
            case REF_TX_UNKNOWN -> REF_TX_UNKNOWN;
        };
        return new ProblemException(code, refusal.detail());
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
