package dev.refundfence.app.check;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.WebhookReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives a provider's webhooks on this machine while {@code ./refunds provider check} runs, and stores nothing. Thread-safe. */
public final class WebhookListener implements AutoCloseable {

    private static final int QUEUE_CAPACITY = 1_000;

    private final HttpServer server;
    private final WebhookReader reader;
    private final BlockingQueue<WebhookMessage> received = new LinkedBlockingQueue<>(QUEUE_CAPACITY);

    /** Listens on the loopback address, at any path. A {@code port} of zero picks a free one. */
    public WebhookListener(WebhookReader reader, int port) throws IOException {
        this.reader = reader;
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        server.createContext("/", this::receive);
        server.start();
    }

    public URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /** The next webhook message; null if none comes within {@code wait}. Messages that share one request are returned one by one. */
    @Nullable
    WebhookMessage next(Duration wait) throws InterruptedException {
        return received.poll(wait.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            Map<String, List<String>> headers = new HashMap<>();
            exchange.getRequestHeaders().forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
            WebhookMessage message =
                    reader.read(headers, exchange.getRequestBody().readNBytes(WebhookReader.MAX_BODY_BYTES));
            List<WebhookMessage> messages =
                    message instanceof WebhookMessage.Batch batch ? batch.messages() : List.of(message);
            boolean accepted =
                    messages.stream().allMatch(received::offer) && !(message instanceof WebhookMessage.Rejected);
            byte[] response =
                    Objects.requireNonNullElse(reader.acknowledgement(), "").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(accepted ? 200 : 503, 0);
            exchange.getResponseBody().write(accepted ? response : new byte[0]);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
