package dev.refundfence.simulator;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;

/** The HTTP server behind which the provider of the present scenario answers. The scenario's thread waits while it does. */
final class Network implements AutoCloseable {

    private final HttpServer server;
    private volatile Provider provider;
    private volatile RuntimeException broken;

    Network() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", this::answer);
        server.start();
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    void serve(Provider next) {
        provider = next;
        broken = null;
    }

    /** Throws what the provider has thrown, which an adapter would take for a failure of the network. */
    void requireWorking() {
        if (broken != null) {
            throw broken;
        }
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            URI uri = exchange.getRequestURI();
            String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            String query = Objects.requireNonNullElse(uri.getQuery(), "");
            provider.accountHeader = exchange.getRequestHeaders().getFirst("Stripe-Account");
            Api.Response response = Api.SILENCE;
            try {
                response = provider.api().answer(provider, exchange.getRequestMethod(), uri.getPath(), query, body);
            } catch (RuntimeException e) {
                broken = e;
            }
            byte[] bytes = response.body().getBytes(UTF_8);
            exchange.sendResponseHeaders(response.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
