package dev.refundfence.ledger.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The two checks before booking: authentication and replay protection. */
@Tag("service")
class SignedCallsTest {

    private static final String DEBITS = "/ledger/v1/debits";
    private static final String BODY = "{\"account_id\":\"w\",\"amount_minor\":300,\"currency\":\"TWD\"}";

    private final TestLedger ledger = TestLedger.shared();
    private final LedgerClient caller = LedgerClient.withWallet(ledger, 1000);

    private long balance() {
        return caller.get("/ledger/v1/wallets/w").number("balance_minor");
    }

    private HttpRequest.Builder debit() {
        return caller.signed("POST", DEBITS, "pay-1", BODY);
    }

    private static void rejected(HttpRequest.Builder request, String code) {
        Response response = LedgerClient.send(request);
        assertThat(response.status()).isEqualTo(401);
        assertThat(response.type()).isEqualTo("application/problem+json");
        assertThat(response.code()).isEqualTo(code);
        assertThat(response.text("detail")).isNotBlank();
    }

    @Test
    void request_without_a_signature_is_rejected() {
        rejected(HttpRequest.newBuilder(ledger.at("/ledger/v1/wallets/w")), "signature_missing");
        assertThat(balance()).isEqualTo(1000);
    }

    @Test
    void rejects_a_request_that_was_changed_after_signing() {
        rejected(debit().POST(BodyPublishers.ofString(BODY.replace("300", "301"))), "signature_invalid");
        rejected(debit().setHeader("Idempotency-Key", "pay-2"), "signature_invalid");
        rejected(debit().setHeader("Content-Digest", "sha-256=:AAAA:"), "signature_invalid");
        assertThat(balance()).isEqualTo(1000);
    }

    @Test
    void rejects_body_without_digest() {
        HttpRequest.Builder bare = HttpRequest.newBuilder(ledger.at(DEBITS))
                .POST(BodyPublishers.ofString(BODY))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", "pay-1");
        Map<String, String> signature = caller.signature("POST", DEBITS, "pay-1", new byte[0]);
        signature.forEach(bare::header);
        rejected(bare, "signature_invalid");
    }

    @Test
    void caller_cannot_use_own_signature_to_act_as_another_caller() {
        LedgerClient other = LedgerClient.fresh(ledger);
        HttpRequest.Builder disguised = other.signed("GET", "/ledger/v1/wallets/w", null, "");
        assertThat(LedgerClient.send(disguised).status()).isEqualTo(404);
        String input = other.signature("GET", "/ledger/v1/wallets/w", null, new byte[0])
                .get("Signature-Input")
                .replace(other.caller(), caller.caller());
        rejected(
                other.signed("GET", "/ledger/v1/wallets/w", null, "").setHeader("Signature-Input", input),
                "signature_invalid");
    }

    @Test
    void rejects_replayed_signature() {
        HttpRequest.Builder debit = debit();
        assertThat(LedgerClient.send(debit).status()).isEqualTo(200);
        rejected(debit, "replayed_request");
        assertThat(balance()).isEqualTo(700);
        Response signedAgain = LedgerClient.send(debit());
        assertThat(signedAgain.status()).isEqualTo(200);
        assertThat(signedAgain.body().path("replayed").asBoolean()).isTrue();
    }

    @Test
    void signature_cannot_be_reused_even_after_an_invalid_request() {
        HttpRequest.Builder wrong = caller.signed("POST", DEBITS, "pay-1", "{");
        assertThat(LedgerClient.send(wrong).code()).isEqualTo("body_invalid");
        rejected(wrong, "replayed_request");
    }

    @Test
    void overlong_path_returns_not_found() {
        String path = "/ledger/v1/transactions/" + "x".repeat(600);
        assertThat(caller.get(path).code()).isEqualTo("not_found");
    }

    @Test
    void get_request_with_unsigned_body_is_rejected() {
        byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
        HttpRequest.Builder signed = caller.signed("GET", "/ledger/v1/wallets/w", null, body);
        assertThat(LedgerClient.send(signed).status()).isEqualTo(200);
        rejected(
                caller.signed("GET", "/ledger/v1/wallets/w", null, "").method("GET", BodyPublishers.ofByteArray(body)),
                "signature_invalid");
    }
}
