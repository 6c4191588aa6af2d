package dev.refundfence.ledger.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.io.ByteArrayInputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid requests: their codes, the order of the checks, and that nothing is stored. */
@Tag("service")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RejectedCallsTest {

    private static final String DEBITS = "/ledger/v1/debits";
    private static final String GOOD = "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\"}";

    private final TestLedger ledger = TestLedger.shared();
    private final LedgerClient caller = LedgerClient.withWallet(ledger, 1000);

    @AfterEach
    void nothing_moved() {
        assertThat(caller.get("/ledger/v1/wallets/w").number("balance_minor")).isEqualTo(1000);
        assertThat(caller.get("/ledger/v1/transactions/pay-1").status()).isEqualTo(404);
    }

    @Test
    void unknown_query_parameter_is_rejected() {
        assertThat(caller.post(DEBITS + "?dry_run=true", "pay-1", GOOD).code()).isEqualTo("parameter_invalid");
        assertThat(caller.get(DEBITS + "/pay-1/refunds?limt=1").code()).isEqualTo("parameter_invalid");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nothing                                                          | not well-formed",
                "``                                                               | a JSON object with all required fields",
                "null                                                             | JSON object, not null",
                "[]                                                               | a JSON object with all required fields",
                "{\"account_id\":\"w\",\"amount_minor\":300}                      | currency",
                "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":null}    | currency",
                "{\"account_id\":\"w\",\"amount_minor\":300.0,\"currency\":\"TWD\"}   | amount_minor is missing or must be a whole number",
                "{\"account_id\":\"w\",\"amount_minor\":3e2,\"currency\":\"TWD\"}     | amount_minor is missing or must be a whole number",
                "{\"account_id\":\"w\",\"amount_minor\":\"300\",\"currency\":\"TWD\"} | amount_minor is missing or must be a whole number",
                "{\"account_id\":\"w\",\"amount_minor\":true,\"currency\":\"TWD\"}    | amount_minor is missing or must be a whole number",
                "{\"account_id\":\"w\",\"amount_minor\":9223372036854775808,\"currency\":\"TWD\"} | out of range",
                "{\"account_id\":7,\"amount_minor\":300,\"currency\":\"TWD\"}     | account_id is missing or must be a string",
                "{\"account_id\":\"a b\",\"amount_minor\":300,\"currency\":\"TWD\"} | account_id must be 1 to 128",
                "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\",\"note\":1} | note is not known",
                "{\"account_id\":\"w\",\"Amount_minor\":300,\"currency\":\"TWD\"} | amount_minor is missing",
                "{\"account_id\":\"w\",\"amount_minor\":300,\"amount_minor\":300,\"currency\":\"TWD\"} | once",
                "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\"} {} | nothing after it"
            })
    void body_is_parsed_strictly(String body, String said) {
        Response response = caller.post(DEBITS, "pay-1", body);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("body_invalid");
        assertThat(response.text("detail")).contains(said).doesNotContain("dev.refundfence", "java.");
    }

    @Test
    void body_that_is_not_utf_8_is_rejected() {
        Response response =
                LedgerClient.send(caller.signed("POST", DEBITS, "pay-1", GOOD.getBytes(StandardCharsets.UTF_16)));
        assertThat(response.code()).isEqualTo("body_invalid");
    }

    @ParameterizedTest
    @CsvSource({
        "w, 0, TWD, amount_invalid",
        "w, 300, ABC, currency_invalid",
        "w, 300, USD, currency_mismatch",
        "v, 300, TWD, account_unknown"
    })
    void debit_with_an_invalid_field_returns_422(String account, long amount, String currency, String code) {
        Response response = caller.post(
                DEBITS,
                "pay-1",
                "{\"account_id\":\"" + account + "\",\"amount_minor\":" + amount + ",\"currency\":\"" + currency
                        + "\"}");
        assertThat(response.status()).isEqualTo(422);
        assertThat(response.code()).isEqualTo(code);
    }

    @Test
    void rejects_settlement_of_unknown_debit() {
        Response response = caller.settle("settle-1", "pay-1");
        assertThat(response.status()).isEqualTo(422);
        assertThat(response.code()).isEqualTo("ref_tx_unknown");
        assertThat(response.text("detail")).contains("pay-1");
        assertThat(caller.get("/ledger/v1/transactions/settle-1").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a/b", "a,b", ".", "..", "\"pay-1\""})
    void malformed_idempotency_key_is_rejected(String key) {
        Response response = caller.post(DEBITS, key, GOOD);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("idempotency_key_invalid");
    }

    @Test
    void requires_one_idempotency_key_of_at_most_128_characters() {
        assertThat(caller.post(DEBITS, null, GOOD).code()).isEqualTo("idempotency_key_missing");
        assertThat(caller.post(DEBITS, "k".repeat(129), GOOD).code()).isEqualTo("idempotency_key_invalid");
        Response twice = LedgerClient.send(caller.signed("POST", DEBITS, "pay-1, pay-2", GOOD)
                .setHeader("Idempotency-Key", "pay-1")
                .header("Idempotency-Key", "pay-2"));
        assertThat(twice.code()).isEqualTo("idempotency_key_invalid");
    }

    @Test
    void unknown_path_returns_404_and_wrong_method_returns_405() {
        assertThat(caller.get("/ledger/v1/nothing").code()).isEqualTo("not_found");
        assertThat(caller.get("/").code()).isEqualTo("not_found");
        Response wrong = caller.get(DEBITS);
        assertThat(wrong.status()).isEqualTo(405);
        assertThat(wrong.code()).isEqualTo("method_not_allowed");
        assertThat(wrong.raw().headers().firstValue("Allow")).contains("POST");
    }

    @Test
    void oversized_body_returns_413_even_without_content_type() {
        byte[] large = new byte[64 * 1024 + 1];
        HttpRequest.Builder announced = unsigned().POST(BodyPublishers.ofByteArray(large));
        assertThat(LedgerClient.send(announced).code()).isEqualTo("body_too_large");
        HttpRequest.Builder chunked =
                unsigned().POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(large)));
        Response response = LedgerClient.send(chunked);
        assertThat(response.status()).isEqualTo(413);
        assertThat(response.code()).isEqualTo("body_too_large");
    }

    @Test
    void headers_are_validated_before_the_body() {
        HttpRequest.Builder nobody = unsigned().POST(BodyPublishers.ofString("{"));
        Response response = LedgerClient.send(nobody);
        assertThat(response.status()).isEqualTo(415);
        assertThat(response.code()).isEqualTo("media_type_unsupported");
        assertThat(LedgerClient.send(nobody.header("Content-Type", "application/json"))
                        .code())
                .isEqualTo("signature_missing");
        assertThat(caller.post(DEBITS, null, "{").code()).isEqualTo("idempotency_key_missing");
        assertThat(caller.post(DEBITS, "pay-1", "{").code()).isEqualTo("body_invalid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"application/x-www-form-urlencoded", "multipart/form-data;boundary=x", "text/plain", "*/*"})
    void unsupported_media_type_is_rejected(String type) {
        Response response =
                LedgerClient.send(caller.signed("POST", DEBITS, "pay-1", GOOD).setHeader("Content-Type", type));
        assertThat(response.code()).isEqualTo("media_type_unsupported");
    }

    @ParameterizedTest
    @ValueSource(strings = {"limit=0", "limit=501", "limit=x", "limit=1&limit=2", "cursor=a%20b"})
    void rejects_malformed_pagination_parameters(String query) {
        Response response = caller.get("/ledger/v1/debits/pay-1/refunds?" + query);
        assertThat(response.status()).isEqualTo(400);
        assertThat(response.code()).isEqualTo("parameter_invalid");
    }

    private HttpRequest.Builder unsigned() {
        return HttpRequest.newBuilder(ledger.at(DEBITS));
    }
}
