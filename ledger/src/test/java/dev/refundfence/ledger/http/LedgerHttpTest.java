package dev.refundfence.ledger.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.RequestReader;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Sessions;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ledger's promises as a caller sees them. */
@Tag("service")
class LedgerHttpTest {

    private final TestLedger ledger = TestLedger.shared();
    private final LedgerClient caller = LedgerClient.withWallet(ledger, 1000);

    @Test
    void debit_response_has_exactly_the_expected_json_fields() {
        Response response = caller.debit("pay-1", 300);
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.type()).isEqualTo("application/json");
        assertThat(response.raw().body())
                .isEqualTo("{\"op\":\"DEBIT\",\"status\":\"OK\",\"tx_id\":\"pay-1\",\"account_id\":\"w\","
                        + "\"amount_minor\":300,\"currency\":\"TWD\",\"balance_minor\":700,\"refunded_minor\":0,"
                        + "\"replayed\":false}");
    }

    @Test
    void refund_response_includes_the_id_of_the_debit_and_the_refunded_amount() {
        caller.debit("pay-1", 300);
        Response response = caller.refund("refund-1", "pay-1", 100);
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.text("ref_tx")).isEqualTo("pay-1");
        assertThat(response.number("refunded_minor")).isEqualTo(100);
        assertThat(response.number("balance_minor")).isEqualTo(800);
    }

    @Test
    void repeated_request_gets_the_original_response_marked_as_replayed() {
        String first = caller.debit("pay-1", 300).raw().body();
        Response again = caller.debit("pay-1", 300);
        assertThat(again.status()).isEqualTo(200);
        assertThat(again.raw().body()).isEqualTo(first.replace("\"replayed\":false", "\"replayed\":true"));
    }

    @Test
    void settled_debit_cannot_be_refunded() {
        caller.debit("pay-1", 100);
        assertThat(caller.settle("settle-1", "pay-1").text("status")).isEqualTo("OK");
        assertThat(caller.refund("refund-1", "pay-1", 100).text("status")).isEqualTo("ALREADY_SETTLED");
    }

    @Test
    void duplicate_request_gets_retryable_error_while_first_is_in_progress() throws Exception {
        try (Sessions sessions = new Sessions(ledger)) {
            sessions.holdKey(caller.caller(), "pay-1");
            Response response = caller.debit("pay-1", 100);
            assertThat(response.status()).isEqualTo(409);
            assertThat(response.code()).isEqualTo("request_in_progress");
        }
        assertThat(caller.debit("pay-1", 100).text("replayed")).isEqualTo("false");
        assertThat(caller.balance("w")).isEqualTo(900);
    }

    @Test
    void same_key_with_different_request_conflicts() {
        caller.debit("pay-1", 300);
        Response response = caller.debit("pay-1", 301);
        assertThat(response.status()).isEqualTo(422);
        assertThat(response.type()).isEqualTo("application/problem+json");
        assertThat(response.code()).isEqualTo("idempotency_key_conflict");
        assertThat(response.number("status")).isEqualTo(422);
        assertThat(response.text("detail")).contains("pay-1");
    }

    @Test
    void transaction_is_looked_up_by_its_key() {
        caller.debit("pay-1", 300);
        caller.refund("refund-1", "pay-1", 100);
        Response refund = caller.get("/ledger/v1/transactions/refund-1");
        assertThat(refund.text("ref_tx")).isEqualTo("pay-1");
        assertThat(refund.number("amount_minor")).isEqualTo(100);
        assertThat(caller.get("/ledger/v1/transactions/pay-1").number("refunded_minor"))
                .isEqualTo(100);
        assertThat(caller.get("/ledger/v1/transactions/pay-2").code()).isEqualTo("not_found");
    }

    @Test
    void lookup_works_for_a_key_with_special_characters() {
        String key = "A.z_0:9@-..";
        caller.debit(key, 300);
        assertThat(caller.get("/ledger/v1/transactions/" + key).text("tx_id")).isEqualTo(key);
    }

    @Test
    void refund_list_is_paginated() {
        caller.debit("pay-1", 300);
        List.of("r1", "r2", "r3").forEach(key -> caller.refund(key, "pay-1", 150));
        Response first = caller.get("/ledger/v1/debits/pay-1/refunds?limit=2");
        assertThat(first.body().path("items").size()).isEqualTo(2);
        assertThat(first.text("next_cursor")).isEqualTo("r2");
        Response last = caller.get("/ledger/v1/debits/pay-1/refunds?limit=2&cursor=r2");
        assertThat(last.body().path("items").path(0).path("status").asString()).isEqualTo("NOTHING_TO_REFUND");
        assertThat(last.body().has("next_cursor")).isFalse();
        assertThat(caller.get("/ledger/v1/debits/r1/refunds").code()).isEqualTo("not_found");
    }

    @Test
    void creating_a_wallet_is_idempotent() {
        LedgerClient other = LedgerClient.fresh(ledger);
        String body = "{\"account_id\":\"w\",\"currency\":\"JPY\",\"balance_minor\":5}";
        assertThat(other.post("/ledger/v1/wallets", null, body).status()).isEqualTo(201);
        assertThat(other.post("/ledger/v1/wallets", null, body).status()).isEqualTo(200);
        Response differs = other.post("/ledger/v1/wallets", null, body.replace("JPY", "TWD"));
        assertThat(differs.status()).isEqualTo(409);
        assertThat(differs.code()).isEqualTo("wallet_conflict");
        assertThat(other.get("/ledger/v1/wallets/w").raw().body())
                .isEqualTo("{\"account_id\":\"w\",\"currency\":\"JPY\",\"balance_minor\":5}");
    }

    @Test
    void callers_cannot_access_each_others_data() {
        caller.debit("pay-1", 300);
        LedgerClient stranger = LedgerClient.fresh(ledger);
        assertThat(stranger.get("/ledger/v1/wallets/w").status()).isEqualTo(404);
        assertThat(stranger.get("/ledger/v1/transactions/pay-1").status()).isEqualTo(404);
        assertThat(stranger.get("/ledger/v1/debits/pay-1/refunds").status()).isEqualTo(404);
        assertThat(stranger.refund("refund-1", "pay-1", 300).code()).isEqualTo("account_unknown");
        assertThat(caller.get("/ledger/v1/wallets/w").number("balance_minor")).isEqualTo(700);
    }

    @Test
    void responds_with_json_regardless_of_accept_header() {
        String body = "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\"}";
        Response response = LedgerClient.send(caller.signed("POST", "/ledger/v1/debits", "pay-1", body)
                .header("Accept", "text/html")
                .setHeader("Content-Type", "application/json;charset=UTF-8"));
        assertThat(response.status()).isEqualTo(200);
        assertThat(response.type()).isEqualTo("application/json");
    }

    @Test
    void accepts_body_at_size_limit() {
        String body = "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\"}";
        assertThat(caller.post(
                                "/ledger/v1/debits",
                                "pay-1",
                                body + " ".repeat(RequestReader.MAX_BODY_BYTES - body.length()))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void maximum_amount_is_recorded_exactly() {
        LedgerClient rich = LedgerClient.withWallet(ledger, 1_000_000_000_000_000L);
        assertThat(rich.debit("pay-1", 999_999_999_999_999L).number("balance_minor"))
                .isOne();
        assertThat(rich.refund("refund-1", "pay-1", 999_999_999_999_999L).number("balance_minor"))
                .isEqualTo(1_000_000_000_000_000L);
        assertThat(rich.debit("pay-2", 1_000_000_000_000_000L).number("balance_minor"))
                .isZero();
    }
}
