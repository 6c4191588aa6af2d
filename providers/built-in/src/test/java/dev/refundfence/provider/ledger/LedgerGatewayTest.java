package dev.refundfence.provider.ledger;

import static dev.refundfence.provider.ledger.LedgerSends.PROVIDER_KEY;
import static dev.refundfence.provider.ledger.LedgerSends.REQUEST;
import static dev.refundfence.provider.ledger.LedgerSends.entry;
import static dev.refundfence.provider.ledger.LedgerSends.sendRequest;
import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.ledger.LedgerGateway.LedgerPayment;
import dev.refundfence.provider.testkit.RawServer;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests that the adapter sends to a raw server, and the outcomes of its responses. */
@Timeout(30)
class LedgerGatewayTest {

    private static final URI UNREACHABLE = URI.create("http://127.0.0.1:9");

    private static ProviderGateway gateway(URI address) {
        return LedgerSends.gateway(
                address,
                LedgerContract.DEFAULT.with(
                        new ProviderContract.HttpLimits(Duration.ofSeconds(20), Duration.ofMillis(500), 1)));
    }

    @Test
    void refund_request_body_matches_expected_bytes() {
        assertThat(gateway(UNREACHABLE).render(sendRequest(null))).isEqualTo(REQUEST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "debit-1", "/debit-1", "wallet-1/", "a/b/c", "wallet 1/debit-1"})
    void rejects_malformed_payment_id(String paymentId) {
        SendRequest send = new SendRequest(
                LedgerSends.KEY, "ledger", PROVIDER_KEY, paymentId, new Money(1500, "TWD"), null, null, null);

        assertThatThrownBy(() -> gateway(UNREACHABLE).requirePaymentId(paymentId))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> gateway(UNREACHABLE).render(send))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("provider_payment_id");
    }

    @Test
    void sends_the_stored_request_body_with_the_required_headers() throws IOException {
        try (RawServer server = new RawServer(answering(200, entry("OK", 1500)))) {
            String stored = "{ \"as\": \"it was rendered the first time\" }";
            gateway(server.address()).send(sendRequest(stored));

            assertThat(server.requests())
                    .singleElement()
                    .asString()
                    .startsWith("POST /ledger/v1/refunds HTTP/1.1\r\n")
                    .contains("Content-Type: application/json\r\n", "Idempotency-Key: " + PROVIDER_KEY + "\r\n")
                    .contains("Signature-Input: sig1=(", ";keyid=\"refunds\";", "Signature: sig1=:")
                    .endsWith("\r\n\r\n" + stored);
        }
    }

    @Test
    void refund_cannot_be_sent_before_its_request_body_is_stored() {
        assertThatThrownBy(() -> gateway(UNREACHABLE).send(sendRequest(null)))
                .isInstanceOf(NullPointerException.class)
                .hasMessageContaining("sent_request");
    }

    @Test
    void lookup_uses_idempotency_key() throws IOException {
        try (RawServer server = new RawServer(answering(200, entry("OK", 1500)))) {
            ProviderOutcome outcome = gateway(URI.create(server.address() + "/"))
                    .lookUp(sendRequest(REQUEST), LookupWay.MERCHANT_REFERENCE)
                    .outcome();

            assertThat(outcome).isEqualTo(new Succeeded(PROVIDER_KEY.value()));
            assertThat(server.requests())
                    .singleElement()
                    .asString()
                    .startsWith("GET /ledger/v1/transactions/" + PROVIDER_KEY + " HTTP/1.1\r\n")
                    .contains("Signature-Input: sig1=(", ";keyid=\"refunds\";", "Signature: sig1=:");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ftp://ledger", "ledger", "http:/x", "http://u:p@ledger", "http://ledger?x=1", "http://ledger#x"
            })
    void rejects_invalid_url(String address) {
        assertThatThrownBy(() -> gateway(URI.create(address)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("base-url must");
    }

    @Test
    void rejects_configuration_without_account_name() {
        assertThatThrownBy(() -> new ProviderSettings(UNREACHABLE, " ", LedgerContract.DEFAULT, List.of(), Map.of()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("account");
    }

    @Test
    void rejects_payment_id_that_would_alter_the_url() {
        assertThatIllegalArgumentException().isThrownBy(() -> LedgerPayment.of("wallet/.."));
        assertThat(LedgerPayment.of("wallet/..1").debitId()).isEqualTo("..1");
    }

    @Test
    void lookup_by_id_does_not_mistake_a_payment_for_a_refund() throws IOException {
        String id = PROVIDER_KEY.value();
        try (RawServer server = new RawServer(
                RawServer.answering(200, LedgerSends.entry("OK", 1400)),
                RawServer.answering(200, LedgerSends.entry("OK", 0).replace("REFUND", "DEBIT")),
                RawServer.answering(404, LedgerSends.problem(404, "not_found")))) {
            ProviderGateway ledger = gateway(server.address());

            assertThat(ledger.find(id).reports().getFirst().refund())
                    .isEqualTo(new ReportedRefund(
                            id, List.of("wallet-1/debit-1"), new Money(1400, "TWD"), ReportedRefund.Status.SUCCEEDED));
            assertThat(ledger.find(id).reports()).isEmpty();
            assertThat(ledger.find(id).outcome()).isInstanceOf(ProviderOutcome.NotFound.class);
            ledger.find("../accounts/wallet-1");
            assertThat(server.requests()).hasSize(3);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "OK,                 wallet-1, 1500, 1500 EXPLAINED",
        "OK,                 wallet-1, 1501, 1500 UNEXPLAINED",
        "OK,                 wallet-2, 0,    0 EXPLAINED",
        "INSUFFICIENT_FUNDS, wallet-1, 0,    0 EXPLAINED"
    })
    void payment_lookup_checks_that_the_listed_refunds_add_up_to_the_refunded_total(
            String status, String wallet, long refunded, String expected) throws IOException {
        String debit =
                LedgerSends.entry(status, refunded).replace("REFUND", "DEBIT").replace("wallet-1", wallet);
        try (RawServer server = new RawServer(
                RawServer.answering(200, debit),
                RawServer.answering(200, "{\"items\":[" + LedgerSends.entry("OK", 1500) + "]}"))) {
            var query = new PaymentQuery("ledger", "any", "wallet-1/debit-1", new Money(100, "TWD"), null, null);

            var shown = (PaymentRead.Described)
                    gateway(server.address()).readPayment(query).read();

            assertThat(shown.captured().minor() + " " + shown.coverage()).isEqualTo(expected);
        }
    }

    @Test
    void can_parse_a_large_response_with_500_refunds() throws IOException {
        String longest = "x".repeat(128);
        String page = IntStream.range(0, 500)
                .mapToObj(number -> LedgerSends.entry("OK", 1500)
                        .replace(PROVIDER_KEY.value(), longest.substring(3) + (100 + number))
                        .replace("wallet-1", longest)
                        .replace("debit-1", longest))
                .collect(Collectors.joining(",", "{\"items\":[", "]}"));

        ProviderGateway.PaymentResult result = readDebitWhoseListIs(RawServer.answering(200, page));

        assertThat(result.read()).isInstanceOf(PaymentRead.Described.class);
        assertThat(result.refunds()).hasSize(500);
    }

    @Test
    void payment_lookup_fails_if_the_refunds_cannot_be_listed() throws IOException {
        assertThat(readDebitWhoseListIs(RawServer.answering(502, "")).read())
                .isEqualTo(
                        new PaymentRead.NoResponse(new NotSent("the payment's refunds could not be listed: http_502")));
    }

    private static ProviderGateway.PaymentResult readDebitWhoseListIs(Reaction list) throws IOException {
        String debit = LedgerSends.entry("OK", 0).replace("REFUND", "DEBIT");
        try (RawServer server = new RawServer(RawServer.answering(200, debit), list)) {
            return LedgerSends.gateway(server.address(), LedgerContract.DEFAULT)
                    .readPayment(
                            new PaymentQuery("ledger", "any", "wallet-1/debit-1", new Money(100, "TWD"), null, null));
        }
    }
}
