package dev.refundfence.app.deployment;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.services.Folders;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.spi.ToolProvider;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The jar of {@code examples/provider}, and a fake for its provider that pays every request that it receives. */
final class PaperPlugin {

    static final String WEBHOOK_SECRET = "a secret";

    private final List<ObjectNode> refunds = new CopyOnWriteArrayList<>();
    private final Set<String> paymentsWithLostResponses = ConcurrentHashMap.newKeySet();

    /** Builds the jar in that folder, starts the fake, and adds both to the plan as the provider {@code paper}. */
    StackPlan install(Path folder, StackPlan plan) {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/refunds", this::refund);
            server.start();
            return plan.with("REFUNDS_PLUGINS", "" + build(folder).getParent())
                    .with(
                            "REFUNDS_PROVIDERS_PAPER_BASE_URL",
                            "http://127.0.0.1:" + server.getAddress().getPort())
                    .with("REFUNDS_PROVIDERS_PAPER_API_KEY", "paper_key")
                    .with("REFUNDS_PROVIDERS_PAPER_CONTRACT_MAX_IN_FLIGHT", "1s")
                    .with("REFUNDS_PROVIDERS_PAPER_CONTRACT_UNKNOWN_FOR", "5s")
                    .with("REFUNDS_PROVIDERS_PAPER_WEBHOOK_SECRETS_0", WEBHOOK_SECRET);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The fake pays this payment's refunds, and then closes the connection without a response. */
    void loseResponsesFor(String payment) {
        paymentsWithLostResponses.add(payment);
    }

    /** The refunds that the fake has paid for this payment, as Paper's JSON. */
    List<ObjectNode> refundsOf(String payment) {
        return refunds.stream()
                .filter(refund -> refund.path("payment").asString().equals(payment))
                .toList();
    }

    private static Path build(Path folder) throws IOException {
        Path main = Folders.home().resolve("examples/provider/src/main");
        String classes = "" + folder.resolve("paper-classes");
        Path jar = Files.createDirectories(folder.resolve("plugins")).resolve("paper.jar");
        run(
                "javac",
                "-proc:none",
                "-d",
                classes,
                "-sourcepath",
                main + "/java",
                main + "/java/com/example/paper/PaperProvider.java");
        run("jar", "-cf", "" + jar, "-C", classes, ".", "-C", main + "/resources", ".");
        return jar;
    }

    private static void run(String tool, String... arguments) {
        if (ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments) != 0) {
            throw new IllegalStateException(tool + " failed on examples/provider");
        }
    }

    private void refund(HttpExchange exchange) throws IOException {
        try (exchange) {
            var refund = (ObjectNode) JsonMapper.shared().readTree(exchange.getRequestBody());
            refunds.add(refund.put("id", "r" + refunds.size()).put("state", "paid"));
            if (paymentsWithLostResponses.contains(refund.path("payment").asString())) {
                return;
            }
            byte[] body = refund.toString().getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
