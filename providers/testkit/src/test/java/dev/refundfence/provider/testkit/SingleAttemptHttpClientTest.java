package dev.refundfence.provider.testkit;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static dev.refundfence.provider.testkit.RawServer.closingAfter;
import static dev.refundfence.provider.testkit.RawServer.closingWithoutResponse;
import static dev.refundfence.provider.testkit.RawServer.hangingAfter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.HttpResult;
import dev.refundfence.provider.HttpResult.NeverSent;
import dev.refundfence.provider.HttpResult.NoResponse;
import dev.refundfence.provider.HttpResult.Replied;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One call is one request, whatever the server does. */
@Timeout(30)
class SingleAttemptHttpClientTest {

    private static final Duration LONG = Duration.ofSeconds(20);
    private static final Duration SHORT = Duration.ofMillis(300);

    private static SingleAttemptHttpClient client(Duration connectTimeout, Duration readTimeout) {
        ProviderContract contract =
                ProviderContract.NO_GUARANTEES.with(new ProviderContract.HttpLimits(connectTimeout, readTimeout, 1));
        return new ProviderSettings(URI.create("http://unused"), "unused", contract, List.of(), Map.of())
                .newHttpClient(SingleAttemptHttpClient.MAX_BODY_BYTES);
    }

    private static HttpResult call(SingleAttemptHttpClient wire, URI address, String method) {
        byte[] body = method.equals("GET") ? new byte[0] : "{\"a\":1}".getBytes(StandardCharsets.UTF_8);
        return wire.exchange(HttpRequest.newBuilder(address.resolve("/x")), method, body);
    }

    private static HttpResult read(URI address) {
        return call(client(LONG, SHORT), address, "GET");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void does_not_retry_when_fresh_connection_closes(String method) throws Exception {
        RawServer server = new RawServer(closingWithoutResponse());
        HttpResult answer = call(client(LONG, LONG), server.address(), method);
        server.close();

        assertThat(answer).isEqualTo(new NoResponse("connection_lost"));
        assertThat(server.requests()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET", "POST"})
    void does_not_retry_when_reused_connection_closes(String method) throws Exception {
        RawServer server = new RawServer(answering(200, "first"), closingWithoutResponse());
        SingleAttemptHttpClient wire = client(LONG, LONG);
        call(wire, server.address(), method);
        HttpResult answer = call(wire, server.address(), method);
        server.close();

        assertThat(answer).isEqualTo(new NoResponse("connection_lost"));
        assertThat(server.requests()).hasSize(2);
    }

    @Test
    void reuses_connection() throws Exception {
        RawServer server = new RawServer(answering(200, "again"));
        SingleAttemptHttpClient wire = client(LONG, LONG);
        call(wire, server.address(), "POST");
        call(wire, server.address(), "GET");
        server.close();

        assertThat(server.requests()).hasSize(2);
        assertThat(server.connections()).isEqualTo(1);
    }

    @Test
    void returns_redirect_without_following_it() throws Exception {
        RawServer server = new RawServer(answering(307, "", "Location: /elsewhere"));
        HttpResult answer = call(client(LONG, LONG), server.address(), "POST");
        server.close();

        assertThat(answer)
                .isInstanceOfSatisfying(
                        Replied.class, heard -> assertThat(heard.status()).isEqualTo(307));
        assertThat(server.requests()).hasSize(1);
    }

    @Test
    void request_counts_as_not_sent_when_connection_is_refused() throws Exception {
        URI nobody;
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            nobody = URI.create("http://127.0.0.1:" + taken.getLocalPort());
        }

        assertThat(read(nobody)).isEqualTo(new NeverSent("connect_refused"));
    }

    @Test
    void request_counts_as_not_sent_after_connect_timeout() throws Exception {
        // A listener with a full backlog: the next connection waits for ever.
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Socket> queue = new ArrayList<>();
            for (int waiting = 0; waiting < 16; waiting++) {
                Socket socket = new Socket();
                queue.add(socket);
                connectUnlessFull(socket, full);
            }
            URI address = URI.create("http://127.0.0.1:" + full.getLocalPort());

            HttpResult answer = call(client(SHORT, LONG), address, "POST");

            assertThat(answer).isEqualTo(new NeverSent("connect_timeout"));
            for (Socket socket : queue) {
                socket.close();
            }
        }
    }

    private static void connectUnlessFull(Socket socket, ServerSocket listener) throws IOException {
        try {
            socket.connect(listener.getLocalSocketAddress(), 50);
        } catch (SocketTimeoutException full) {
            socket.close();
        }
    }

    @Test
    void request_counts_as_not_sent_when_host_is_unknown() {
        assertThat(read(URI.create("http://no-such-host.invalid"))).isInstanceOf(NeverSent.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "HTTP/1.1 200 OK\r\n", "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nonly the beginning"})
    void read_timeout_limits_total_duration_of_request(String beginning) throws Exception {
        try (RawServer server = new RawServer(hangingAfter(beginning))) {
            assertThat(read(server.address())).isEqualTo(new NoResponse("read_timeout"));
            assertThat(server.requests()).hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\nhalf", "HTTP/1.1 20", "what is this\r\n\r\n"})
    void truncated_response_is_reported_as_lost_connection(String half) throws Exception {
        try (RawServer server = new RawServer(closingAfter(half))) {
            assertThat(call(client(LONG, LONG), server.address(), "POST")).isEqualTo(new NoResponse("connection_lost"));
            assertThat(server.requests()).hasSize(1);
        }
    }

    @Test
    void oversized_body_is_not_read() throws Exception {
        String large = "x".repeat(SingleAttemptHttpClient.MAX_BODY_BYTES + 1);
        try (RawServer server = new RawServer(answering(200, large))) {
            assertThat(call(client(LONG, LONG), server.address(), "GET")).isEqualTo(new NoResponse("body_too_large"));
        }
    }

    @Test
    void endless_body_is_not_read() throws Exception {
        RawServer.Reaction endless = (out, closing) -> {
            out.write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.ISO_8859_1));
            while (true) {
                out.write(new byte[8192]);
            }
        };
        try (RawServer server = new RawServer(endless)) {
            assertThat(call(client(LONG, LONG), server.address(), "GET")).isEqualTo(new NoResponse("body_too_large"));
        }
    }

    @Test
    void the_largest_allowed_body_is_read() throws Exception {
        String large = "x".repeat(SingleAttemptHttpClient.MAX_BODY_BYTES);
        try (RawServer server = new RawServer(answering(200, large))) {
            assertThat(call(client(LONG, LONG), server.address(), "GET"))
                    .isInstanceOfSatisfying(
                            Replied.class, heard -> assertThat(heard.body()).isEqualTo(large));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "soon", "-5", "1.5", "99999999999999999999", "Wed, 21 Oct 2026 07:28:00 GMT"})
    void ignores_a_retry_after_header_that_is_not_a_whole_number_of_seconds(String header) throws Exception {
        try (RawServer server = new RawServer(answering(429, "", "Retry-After: " + header))) {
            assertThat(call(client(LONG, LONG), server.address(), "POST"))
                    .isInstanceOfSatisfying(
                            Replied.class,
                            heard -> assertThat(heard.retryAfter()).isNull());
        }
    }

    @Test
    void interrupting_the_thread_aborts_the_request() throws Exception {
        try (RawServer server = new RawServer(hangingAfter(""))) {
            Thread.currentThread().interrupt();
            HttpResult answer = call(client(LONG, LONG), server.address(), "POST");

            assertThat(Thread.interrupted()).isTrue();
            assertThat(answer).isIn(new NeverSent("interrupted"), new NoResponse("interrupted"));
        }
    }
}
