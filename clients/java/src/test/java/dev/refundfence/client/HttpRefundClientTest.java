package dev.refundfence.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests responses that are hard to provoke from the real service. {@code RefundClientsIT} tests the client against the real service. */
class HttpRefundClientTest {

    private static final String SECRET = "s".repeat(32);
    private static final NewRefund REQUEST = new NewRefund("key", "pay", new Money(3_000, "EUR"));
    private static final String DOCUMENT = """
            {"operation_key":"key","payment_id":"pay","amount_minor":3000,"currency":"EUR","new_field":[1],%s}""";

    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    /**
     * Returns a client of a server that sends these responses. Each is a status, a space and a body; {@code cut} closes the connection
     * instead.
     */
    private HttpRefundClient clientReceiving(String... responses) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.getRequestBody().readAllBytes();
                requests.add(exchange.getRequestHeaders());
                String response = responses[requests.size() - 1];
                if (!response.equals("cut")) {
                    exchange.getResponseHeaders().add("Retry-After", response.startsWith("429") ? "3600" : "0");
                    exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), 0);
                    exchange.getResponseBody().write(response.substring(4).getBytes(StandardCharsets.UTF_8));
                }
            }
        });
        server.start();
        return new HttpRefundClient(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()), "shop", SECRET);
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.stop(0);
        }
    }

    @Test
    void each_retry_has_the_same_key_and_a_new_signature() throws IOException {
        RefundClient client = clientReceiving(
                "cut", "502 <html>", "401 {\"code\":\"replayed_request\"}", "200 {\"operation_key\":\"key\"}");

        assertThat(client.request(REQUEST)).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(requests)
                .hasSize(4)
                .map(sent -> sent.getFirst("Idempotency-Key"))
                .containsOnly("key");
        assertThat(requests).map(sent -> sent.getFirst("Signature")).doesNotHaveDuplicates();
    }

    @Test
    void waiting_for_a_refund_can_outlast_the_normal_client_timeout() throws IOException {
        clientReceiving("cut", "200 " + DOCUMENT.formatted("\"state\":\"ready\",\"provider_refund_id\":\"re_1\""));
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        var impatient = new HttpRefundClient(address, "shop", SECRET, Duration.ZERO, HttpClient.newHttpClient());

        RefundOutcome result = impatient.requestAndWait(REQUEST, Duration.ofMinutes(2));

        assertThat(result.refund().providerRefundId()).isEqualTo("re_1");
        assertThat(requests)
                .hasSize(2)
                .allSatisfy(sent -> assertThat(
                                Long.parseLong(sent.getFirst("Prefer").replace("wait=", "")))
                        .isBetween(1L, 120L));
    }

    @Test
    void retry_does_not_wait_for_the_refund_to_finish_once_the_deadline_has_passed() throws IOException {
        // The pause before the retry is longer than this wait.
        RefundOutcome result = clientReceiving("cut", "200 {\"operation_key\":\"key\"}")
                .requestAndWait(REQUEST, Duration.ofMillis(50));

        assertThat(result).isEqualTo(new RefundOutcome(new Acceptance.AlreadyAccepted(), null));
        assertThat(requests.get(1).getFirst("Prefer")).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "200 <html>Log in</html>",
                "201 {\"operation_key\":\"another\"}",
                "200 null",
                "302 moved",
                "403 <html>",
                "404 <html>",
                "429 {\"code\":\"rate_limited\"}"
            })
    void unexpected_response_throws_an_exception(String response) throws IOException {
        RefundClient client = clientReceiving(response, response, response);

        assertThatThrownBy(() -> client.request(REQUEST)).isInstanceOf(NoResponseException.class);
        assertThatThrownBy(() -> client.status("key")).isInstanceOf(NoResponseException.class);
        assertThatThrownBy(() -> client.cancel("key")).isInstanceOf(NoResponseException.class);
    }

    @Test
    void request_includes_current_traceparent() throws IOException {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        String none = "404 {\"code\":\"not_found\"}";
        RefundClient client = clientReceiving(none, none, none);

        TraceParent.runIn(trace, () -> assertThat(client.status("key")).isEmpty());
        TraceParent.runIn("malformed", () -> assertThat(client.status("key")).isEmpty());
        assertThat(client.status("key")).isEmpty();

        assertThat(requests).map(sent -> sent.getFirst("traceparent")).containsExactly(trace, null, null);
    }

    @Test
    void works_without_open_telemetry() throws Exception {
        URL[] clientAlone = {
            TraceParent.class.getProtectionDomain().getCodeSource().getLocation()
        };
        var ran = new AtomicBoolean();
        Runnable work = () -> ran.set(true);

        try (var shop = new URLClassLoader(clientAlone, ClassLoader.getPlatformClassLoader())) {
            Class<?> type = shop.loadClass(TraceParent.class.getName());
            type.getMethod("runIn", String.class, Runnable.class).invoke(null, "any", work);

            assertThat(type.getMethod("current").invoke(null)).isNull();
            assertThat(ran).isTrue();
        }
    }

    @Test
    void provider_outage_is_reported_to_the_caller() throws IOException {
        String outage = "503 {\"code\":\"provider_unavailable\",\"detail\":\"why\"}";
        RefundClient client = clientReceiving(outage, outage);

        assertThat(client.request(REQUEST)).isEqualTo(new Acceptance.Deferred("provider_unavailable", "why"));
        assertThatThrownBy(() -> client.register(new NewPayment("stripe", "pi_1")))
                .isInstanceOf(NoResponseException.class)
                .hasMessageStartingWith("provider_unavailable");
    }

    @Test
    void unknown_error_code_is_treated_as_temporary() throws IOException {
        assertThat(clientReceiving("422 {\"code\":\"new_rule\",\"detail\":\"why\"}")
                        .request(REQUEST))
                .isEqualTo(new Acceptance.Deferred("new_rule", "why"));
    }

    @ParameterizedTest
    @CsvSource({
        "failed, declined, FAILED",
        "paid_another_way, manual_payout, PAID_ANOTHER_WAY",
        "new_state, declined, UNKNOWN"
    })
    void failure_code_does_not_override_the_refund_state_in_the_response(String state, String code, State expected) {
        String json = DOCUMENT.formatted("\"state\":\"" + state + "\",\"failure_code\":\"" + code + "\"");

        assertThat(Refund.fromJson(json).state()).isEqualTo(expected);
    }

    @Test
    void paid_amount_can_differ_from_requested_amount() {
        String json = DOCUMENT.formatted("\"state\":\"succeeded\",\"moved_minor\":3300,\"moved_currency\":\"USD\"");

        assertThat(Refund.fromJson(json).paidAmount()).isEqualTo(new Money(3_300, "USD"));
    }

    @Test
    void invalid_arguments_throw_and_to_string_omits_personal_data() {
        assertThatThrownBy(() -> new NewRefund("a key", "pay", REQUEST.amount()))
                .hasMessageStartingWith("key must be");
        assertThatThrownBy(() -> new NewRefund("key", "pay", new Money(0, "EUR")))
                .hasMessageStartingWith("amount must be");
        assertThatThrownBy(() -> new HttpRefundClient(URI.create("https://refunds.example/?a=b"), "shop", SECRET))
                .hasMessageContaining("without a user or a query");
        assertThat(new NewRefund("key", "pay", REQUEST.amount(), "Miller", Map.of("name", "Miller")))
                .hasToString("refund key: 30.00 EUR for pay");
    }
}
