package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A shop in Python that runs code blocks of docs/how-to/replace-your-call-to-stripe.md, behind a proxy that can lose our responses. */
final class SmallShop implements AutoCloseable {

    private final AtomicBoolean losesNextResponse = new AtomicBoolean();
    private final HttpServer proxy;
    private final Process process;
    private final String url;

    SmallShop(Path folder, Stack stack, URI stripe, String code) throws IOException {
        proxy = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        proxy.setExecutor(Thread::startVirtualThread);
        proxy.createContext("/", exchange -> forward(exchange, stack.applicationUrl()));
        proxy.start();
        Files.writeString(folder.resolve("schema.sql"), blocks("CREATE TABLE"));
        Files.writeString(folder.resolve("page.py"), code);
        Map<String, String> variables = Map.of(
                "REFUND_FENCE_URL", "http://127.0.0.1:" + proxy.getAddress().getPort(),
                "REFUND_FENCE_BEARER_KEY", stack.caller().bearerKey(),
                "STRIPE_URL", stripe.toString(),
                "SHOP",
                        Folders.home()
                                .resolve("src/test/resources/small-shop/shop.py")
                                .toString());
        process = new Guide(folder, variables)
                .shell("exec python3 \"$SHOP\" schema.sql page.py")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String port = process.inputReader(StandardCharsets.UTF_8).readLine();
        assertThat(port).as("the shop's port").isNotNull();
        url = "http://127.0.0.1:" + port;
    }

    /** The page's code blocks, each named by a text that no other block has. */
    static String blocks(String... texts) throws IOException {
        var code = new StringBuilder();
        for (String text : texts) {
            code.append(Guide.block("replace-your-call-to-stripe", text));
        }
        return code.toString();
    }

    /** Calls a function of the shop. If that has failed, the status is 502, and the body has the error's {@code code}. */
    Response attempt(String function, Object... arguments) {
        return Http.send(HttpRequest.newBuilder(URI.create(url + "/" + function))
                .POST(BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(Arrays.asList(arguments)))));
    }

    /** Calls a function that must succeed, and returns its result. */
    JsonNode call(String function, Object... arguments) {
        Response response = attempt(function, arguments);
        assertThat(response.status()).as("%s: %s", function, response.body()).isEqualTo(200);
        return response.body();
    }

    /** The amounts that count in the shop's books. */
    List<Long> booked(String payment) {
        return call("booked", payment).valueStream().map(JsonNode::asLong).toList();
    }

    /** The shop's next request to the application takes effect, and its connection is then closed. */
    void loseNextResponse() {
        losesNextResponse.set(true);
    }

    private void forward(HttpExchange exchange, String application) throws IOException {
        try (exchange) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(application + exchange.getRequestURI()))
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            for (String name : List.of("Authorization", "Content-Type", "Idempotency-Key", "Prefer")) {
                exchange.getRequestHeaders()
                        .getOrDefault(name, List.of())
                        .forEach(value -> request.header(name, value));
            }
            Response response = Http.send(request);
            if (!losesNextResponse.getAndSet(false)) {
                byte[] body = response.raw().body().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(response.status(), body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        proxy.stop(0);
    }
}
