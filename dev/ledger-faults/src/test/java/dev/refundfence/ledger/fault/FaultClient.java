package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;

/** A client of a ledger with fault injection. Its wallet had 1000, of which 500 are debited under {@code pay-1}. */
record FaultClient(LedgerClient caller) {

    static FaultClient by(TestLedger ledger) {
        FaultClient client = new FaultClient(LedgerClient.withWallet(ledger, 1000));
        client.plan("");
        client.caller.debit("pay-1", 500);
        return client;
    }

    /** {@code faults}: JSON objects with commas between, quoted by apostrophes. */
    Response plan(String faults) {
        Response set = setting("{'seed':7,'faults':[" + faults + "]}");
        assertThat(set.status()).as(set.raw().body()).isEqualTo(200);
        return set;
    }

    Response setting(String plan) {
        return caller.put("/ledger/_faults", plan.replace('\'', '"'));
    }

    Response refund(String key) {
        return caller.refund(key, "pay-1", 100);
    }

    Response lookUp(String key) {
        return caller.get("/ledger/v1/transactions/" + key);
    }

    String status(String key) {
        return lookUp(key).text("status");
    }

    long balance() {
        return caller.get("/ledger/v1/wallets/w").number("balance_minor");
    }

    /** How often the plan's first fault was injected. */
    long injected() {
        return caller.get("/ledger/_faults")
                .body()
                .path("faults")
                .path(0)
                .path("injected")
                .asLong();
    }

    Response changeStatus(String key, String change) {
        return caller.post(
                "/ledger/_faults/status-changes",
                null,
                "{\"caller\":\"" + caller.caller() + "\",\"tx_id\":\"" + key + "\",\"change\":\"" + change + "\"}");
    }

    /** How many refunds and how much, and how many came back, as {@code 2/200 -1}; of what the query names. */
    String moved(String query) {
        String moved = "0/0";
        String back = "";
        for (var item : caller.get("/ledger/_faults/movements?" + query).body().path("items")) {
            long count = item.path("count").asLong();
            switch (item.path("op").asString()) {
                case "REFUND" -> moved = count + "/" + item.path("sum_minor").asLong();
                case "RETURN" -> back = " -" + count;
                default -> {}
            }
        }
        return moved + back;
    }
}
