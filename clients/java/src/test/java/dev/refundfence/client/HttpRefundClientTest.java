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

/** Responses that the real service does not give on request. {@code RefundClientsIT} tests the client against that service. */
class HttpRefundClientTest {

    private static final String SECRET = "s".repeat(32);
    private static final NewRefund REQUEST = new NewRefund("key", "pay", new Money(3_000, "EUR"));
    private static final String DOCUMENT = """
            {"operation_key":"key","payment_id":"pay","amount_minor":3000,"currency":"EUR","new_field":[1],%s}""";

    private final List<Headers> requests = new CopyOnWriteArrayList<>();
    private HttpServer server;

    /** Each response is a status, a blank and a body; {@code cut} closes the connection instead. */
    private HttpRefundClient answeredWith(String... responses) throws IOException {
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
        RefundClient client = answeredWith(
                "cut", "502 <html>", "401 {\"code\":\"replayed_request\"}", "200 {\"operation_key\":\"key\"}");

        assertThat(client.request(REQUEST)).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(requests)
                .hasSize(4)
                .map(sent -> sent.getFirst("Idempotency-Key"))
                .containsOnly("key");
        assertThat(requests).map(sent -> sent.getFirst("Signature")).doesNotHaveDuplicates();
    }

    @Test
    void a_wait_extends_the_time_out_and_a_retry_asks_for_no_more_than_the_rest_of_it() throws IOException {
        answeredWith("cut", "200 " + DOCUMENT.formatted("\"state\":\"ready\",\"provider_refund_id\":\"re_1\""));
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        var impatient = new HttpRefundClient(address, "shop", SECRET, Duration.ZERO, HttpClient.newHttpClient());

        RefundOutcome answer = impatient.requestAndWait(REQUEST, Duration.ofMinutes(2));

        assertThat(answer.refund().providerRefundId()).isEqualTo("re_1");
        assertThat(requests)
                .hasSize(2)
                .allSatisfy(sent -> assertThat(
                                Long.parseLong(sent.getFirst("Prefer").replace("wait=", "")))
                        .isBetween(1L, 120L));
    }

    @Test
    void a_retry_after_the_end_of_the_wait_does_not_wait_again() throws IOException {
        // The pause before the retry is longer than this wait.
        RefundOutcome answer =
                answeredWith("cut", "200 {\"operation_key\":\"key\"}").requestAndWait(REQUEST, Duration.ofMillis(50));

        assertThat(answer).isEqualTo(new RefundOutcome(new Acceptance.AlreadyAccepted(), null));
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
    void a_response_that_is_no_answer_of_the_service_decides_nothing(String response) throws IOException {
        RefundClient client = answeredWith(response, response, response);

        assertThatThrownBy(() -> client.request(REQUEST)).isInstanceOf(NoResponseException.class);
        assertThatThrownBy(() -> client.status("key")).isInstanceOf(NoResponseException.class);
        assertThatThrownBy(() -> client.cancel("key")).isInstanceOf(NoResponseException.class);
    }

    @Test
    void request_names_the_current_trace_if_there_is_one() throws IOException {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        String none = "404 {\"code\":\"not_found\"}";
        RefundClient client = answeredWith(none, none, none);

        TraceParent.runIn(trace, () -> assertThat(client.status("key")).isEmpty());
        TraceParent.runIn("malformed", () -> assertThat(client.status("key")).isEmpty());
        assertThat(client.status("key")).isEmpty();

        assertThat(requests).map(sent -> sent.getFirst("traceparent")).containsExactly(trace, null, null);
    }

    @Test
    void shop_needs_no_open_telemetry() throws Exception {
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
    void an_outage_of_the_provider_defers_a_refund_and_leaves_a_registration_unanswered() throws IOException {
        String outage = "503 {\"code\":\"provider_unavailable\",\"detail\":\"why\"}";
        RefundClient client = answeredWith(outage, outage);

        assertThat(client.request(REQUEST)).isEqualTo(new Acceptance.Deferred("provider_unavailable", "why"));
        assertThatThrownBy(() -> client.register(new NewPayment("stripe", "pi_1")))
                .isInstanceOf(NoResponseException.class)
                .hasMessageStartingWith("provider_unavailable");
    }

    @Test
    void a_rejection_that_is_newer_than_this_client_is_not_final() throws IOException {
        assertThat(answeredWith("422 {\"code\":\"new_rule\",\"detail\":\"why\"}")
                        .request(REQUEST))
                .isEqualTo(new Acceptance.Deferred("new_rule", "why"));
    }

    @ParameterizedTest
    @CsvSource({
        "failed, declined, FAILED",
        "paid_another_way, manual_payout, PAID_ANOTHER_WAY",
        "new_state, declined, UNKNOWN"
    })
    void a_refund_is_failed_only_if_the_customer_has_nothing(String state, String code, State expected) {
        String json = DOCUMENT.formatted("\"state\":\"" + state + "\",\"failure_code\":\"" + code + "\"");

        assertThat(Refund.fromJson(json).state()).isEqualTo(expected);
    }

    @Test
    void what_moved_may_differ_from_the_request() {
        String json = DOCUMENT.formatted("\"state\":\"succeeded\",\"moved_minor\":3300,\"moved_currency\":\"USD\"");

        assertThat(Refund.fromJson(json).paidAmount()).isEqualTo(new Money(3_300, "USD"));
    }

    @Test
    void bad_input_is_rejected_by_its_field_and_personal_data_is_not_printed() {
        assertThatThrownBy(() -> new NewRefund("a key", "pay", REQUEST.amount()))
                .hasMessageStartingWith("key must be");
        assertThatThrownBy(() -> new NewRefund("key", "pay", new Money(0, "EUR")))
                .hasMessageStartingWith("amount must be");
        assertThatThrownBy(() -> new HttpRefundClient(URI.create("https://refunds.example/?a=b"), "shop", SECRET))
                .hasMessageContaining("without a user or a query");
        assertThat(new NewRefund("key", "pay", REQUEST.amount(), "Miller", Map.of("name", "Miller")))
                .hasToString("refund key: 30.00 EUR of pay");
    }
}
