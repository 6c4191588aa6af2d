package dev.refundfence.ledger.load;

import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;

/** A booking request. A key is always sent with the same body. */
record Request(String path, String key, String body) {

    static Request debit(String key, String account, long amount) {
        return new Request("/ledger/v1/debits", key, "{" + movement(account, amount) + "}");
    }

    static Request refund(String key, String refTx, String account, long amount) {
        return new Request(
                "/ledger/v1/refunds", key, "{\"ref_tx\":\"" + refTx + "\"," + movement(account, amount) + "}");
    }

    static Request settlement(String key, String refTx) {
        return new Request("/ledger/v1/settlements", key, "{\"ref_tx\":\"" + refTx + "\"}");
    }

    private static String movement(String account, long amount) {
        return "\"account_id\":\"" + account + "\",\"amount_minor\":" + amount + ",\"currency\":\"TWD\"";
    }

    Response by(LedgerClient caller) {
        return caller.post(path, key, body);
    }
}
