package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
@Tag("slow")
class CutResponsesTest {

    private final TestLedger ledger = DevLedger.RUNNING;

    private FaultClient client;

    @BeforeEach
    void no_faults() {
        client = FaultClient.by(ledger);
    }

    @Test
    void ledger_moves_money_even_when_its_response_is_dropped() throws IOException {
        client.plan("{'do':'cut_response','for_key':'refund-1','times':1}");
        assertThat(rawRefund("refund-1")).isEmpty();
        assertThat(client.balance()).isEqualTo(600);
        assertThat(client.status("refund-1")).isEqualTo("OK");
    }

    @Test
    void response_arrives_normally_without_fault() throws IOException {
        assertThat(rawRefund("refund-1")).startsWith("HTTP/1.1 200").contains("\"refunded_minor\":100");
    }

    @Test
    void retry_after_dropped_response_returns_original_result() {
        client.plan("{'do':'cut_response','for_key':'refund-1','times':1}");
        assertThatThrownBy(() -> client.refund("refund-1")).isInstanceOf(UncheckedIOException.class);
        assertThat(client.refund("refund-1").body().path("replayed").asBoolean())
                .isTrue();
        assertThat(client.balance()).isEqualTo(600);
    }

    @Test
    void fault_drops_response_to_every_third_new_request() {
        client.plan("{'do':'cut_response','every':3}");
        List<Integer> cut = new ArrayList<>();
        for (int i = 1; i <= 5; i++) {
            if (isCut("refund-" + i)) {
                cut.add(i);
            }
            assertThat(isCut("refund-" + i)).isFalse();
        }
        assertThat(cut).containsExactly(3);
        assertThat(client.injected()).isEqualTo(1);
    }

    @Test
    void empty_fault_plan_turns_off_fault_injection() {
        client.plan("{'do':'cut_response','every':1}");
        assertThat(isCut("refund-1")).isTrue();
        client.plan("");
        assertThat(isCut("refund-2")).isFalse();
    }

    @Test
    void responses_to_rejected_requests_are_not_dropped() {
        client.plan("{'do':'cut_response','every':1}");
        assertThat(client.caller().refund("refund-1", "pay-1", 0).code()).isEqualTo("amount_invalid");
        assertThat(client.injected()).isZero();
    }

    private boolean isCut(String key) {
        try {
            assertThat(client.refund(key).status()).isEqualTo(200);
            return false;
        } catch (UncheckedIOException cut) {
            return true;
        }
    }

    private String headers(String key, String body) {
        return client
                .caller()
                .signature("POST", "/ledger/v1/refunds", key, body.getBytes(StandardCharsets.US_ASCII))
                .entrySet()
                .stream()
                .map(header -> header.getKey() + ": " + header.getValue())
                .collect(Collectors.joining("\r\n"));
    }

    /** Everything that comes back on a connection of its own until the ledger closes it. */
    private String rawRefund(String key) throws IOException {
        String body = LedgerClient.refundBody("pay-1", 100);
        String request = String.join(
                "\r\n",
                "POST /ledger/v1/refunds HTTP/1.1",
                "Host: ledger",
                "Connection: close",
                "Content-Type: application/json",
                headers(key, body),
                "Idempotency-Key: " + key,
                "Content-Length: " + body.length(),
                "",
                body);
        try (Socket socket =
                new Socket(InetAddress.getLoopbackAddress(), ledger.at("/").getPort())) {
            socket.setSoTimeout(20_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
