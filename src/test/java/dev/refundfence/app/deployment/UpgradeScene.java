package dev.refundfence.app.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.support.Guide;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Jars;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * An installation with an empty database, both versions' jars, Stripe, Adyen and a shop. Each refund has a payment of the same name, which
 * is at Adyen if that name begins with {@code adyen}. Webhooks arrive only when the test delivers them.
 */
final class UpgradeScene implements AutoCloseable {
    static final String OLD = "refund-fence-old.jar";
    static final String NEW = "refund-fence-new.jar";

    private static final Progress PROGRESS = Progress.printingTo(System.out);

    final FakeStripe stripe = new FakeStripe();
    final FakeAdyen adyen = new FakeAdyen();
    final Stack stack;
    final IntakeClient shop;
    final OperatorProbe operators;
    final JdbcClient sql;
    final WorkflowClient temporal;

    /** The environment variables of the next instance. */
    final Map<String, String> settings;

    /** The bodies of the events that the shop has acknowledged, by their ids. */
    final Map<String, String> receivedEvents = new ConcurrentHashMap<>();

    volatile boolean isReceiverUp;

    private final Path folder = Folders.createTemporary("refunds-upgrade");
    private final Path log = Folders.home().resolve("src/target/failsafe-reports/upgrade-instances.log");
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer receiver =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final Set<String> deliveredWebhooks = ConcurrentHashMap.newKeySet();
    private final Map<String, String> adyenIds = new ConcurrentHashMap<>();
    private final List<Instance> instances = new ArrayList<>();

    UpgradeScene(Path oldJar) throws IOException {
        Files.deleteIfExists(log);
        Files.createSymbolicLink(folder.resolve(OLD), Jars.unpack(oldJar, folder));
        Files.createSymbolicLink(
                folder.resolve(NEW), Jars.unpack(Folders.home().resolve("src/target/refunds-exec.jar"), folder));
        startReceiver();
        StackPlan plan = StackPlan.temporary(folder.resolve("stack"))
                .withoutLedger()
                .with(stripe.environment("stripe"))
                .with(adyen.environment("adyen"))
                .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "5s")
                .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_MAX_IN_FLIGHT", "20s")
                .with(
                        "REFUNDS_CALLERS_SHOP_EVENTS_URL",
                        "http://127.0.0.1:" + receiver.getAddress().getPort() + "/")
                .with(
                        "REFUNDS_CALLERS_SHOP_EVENTS_SECRET",
                        "whsec_" + Base64.getEncoder().encodeToString(new byte[32]));
        // The old jar creates the tables.
        stack = Stack.startWithoutApplication(PROGRESS, plan, (url, owner, ownerPassword, user, password) -> {});
        settings = new HashMap<>(stack.applicationVariables());
        settings.remove("REFUNDS_DESK_URL");
        shop = new IntakeClient(
                stack.applicationUrl(), stack.caller().caller(), stack.caller().secret());
        operators = new OperatorProbe(stack);
        sql = operators.owner();
        temporal =
                WorkflowClient.newInstance(WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                        .setTarget(stack.temporal().address())
                        .build()));
    }

    private void startReceiver() {
        receiver.createContext("/", exchange -> {
            try (exchange) {
                String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
                boolean accepts = isReceiverUp;
                if (accepts) {
                    receivedEvents.put(exchange.getRequestHeaders().getFirst("webhook-id"), body);
                }
                exchange.sendResponseHeaders(accepts ? 204 : 503, -1);
            }
        });
        receiver.start();
    }

    // The installation

    /** Runs commands with an instance's settings, and returns all that they print. */
    String run(String commands) throws IOException, InterruptedException {
        return shell(Map.of()).run("exec 2>&1\n" + commands);
    }

    Guide asMigrationUser() {
        SchemaAccess schema = stack.applicationSchema();
        return shell(Map.of(
                "REFUNDS_DB_MIGRATION_USER", schema.migrationUser(),
                "REFUNDS_DB_MIGRATION_PASSWORD", schema.migrationPassword()));
    }

    private Guide shell(Map<String, String> more) {
        Map<String, String> variables = new HashMap<>(settings);
        variables.putAll(more);
        variables.put(
                "PATH", Path.of(System.getProperty("java.home"), "bin") + File.pathSeparator + System.getenv("PATH"));
        return new Guide(folder, variables);
    }

    /** Runs {@code serve}, and waits until it is ready. */
    Instance serve(String jar) {
        var instance = new Instance(
                PROGRESS,
                new Instance.LaunchSpec(
                        jar,
                        List.of("-jar", "" + folder.resolve(jar), "serve"),
                        settings,
                        URI.create(stack.applicationUrl()).getPort(),
                        URI.create(stack.applicationManagementUrl()).getPort(),
                        log));
        instances.add(instance);
        instance.start();
        return instance;
    }

    FirstRelease.Client oldTemporalClient() throws IOException, ReflectiveOperationException {
        Path libraries = folder.resolve(OLD).toRealPath().resolveSibling("lib");
        return new FirstRelease.Client(libraries, temporal, shop.caller(), shop.secret());
    }

    // Providers

    FakeProvider providerOf(String name) {
        return name.startsWith("adyen") ? adyen : stripe;
    }

    String idAtProvider(String name) {
        return name.startsWith("adyen")
                ? adyenIds.computeIfAbsent(name, any -> adyen.paymentId(adyenIds.size() + 1L))
                : "pi_" + name.replace("-", "");
    }

    private static String providerName(String name) {
        return name.startsWith("adyen") ? "adyen" : "stripe";
    }

    /** Delivers the webhooks that have not arrived yet. One that is refused is tried again at the next call. */
    void deliverWebhooks() throws InterruptedException {
        for (String provider : List.of("stripe", "adyen")) {
            FakeProvider fake = providerOf(provider);
            URI address = URI.create(stack.applicationUrl() + "/webhooks/" + provider);
            for (String event : fake.events()) {
                if (!deliveredWebhooks.contains(event)
                        && fake.signedWebhook(event).postTo(http, address) / 100 == 2) {
                    deliveredWebhooks.add(event);
                }
            }
        }
    }

    /** The next delivery repeats every webhook, as a provider may. */
    void forgetDeliveredWebhooks() {
        deliveredWebhooks.clear();
    }

    // The shop

    /** Captures 100.00 EUR, and registers that many cents. Returns the payment's id at its provider. */
    String payment(String name, long registeredMinor) {
        providerOf(name).capture(idAtProvider(name), 10_000, currencyAt(name, "EUR"));
        succeeded(shop.put(
                "/v1/payments/" + name, """
                {"provider":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"EUR"}""".formatted(providerName(name), idAtProvider(name), registeredMinor)));
        return idAtProvider(name);
    }

    String payment(String name) {
        return payment(name, 10_000);
    }

    private static String currencyAt(String name, String currency) {
        return name.startsWith("adyen") ? currency : currency.toLowerCase(Locale.ROOT);
    }

    Response request(String key, long minor) {
        return shop.post("/v1/refunds", key, """
                {"payment_id":"%s","amount_minor":%d,"currency":"EUR","reason":"too small","metadata":{"order":"17"}}""".formatted(key, minor));
    }

    /** Captures a ticket of 15.00, and returns a file's line that carries it. */
    String line(String name, String amount, String currency) {
        providerOf(name).capture(idAtProvider(name), 1_500, currencyAt(name, currency));
        return String.join(",", name, name, providerName(name), idAtProvider(name), "15.00", amount, currency);
    }

    private static String file(List<String> lines) {
        return "operation_key,payment_id,provider,provider_payment_id,captured,amount,currency\n"
                + String.join("\n", lines) + "\n";
    }

    /** Returns the batch's id. */
    String upload(List<String> lines) {
        return succeeded(IntakeClient.send(
                        shop.signed("POST", "/v1/batches", null, file(lines)).setHeader("Content-Type", "text/csv")))
                .text("id");
    }

    String uploadAsOperator(List<String> lines) {
        var login = stack.operators().first();
        return succeeded(IntakeClient.send(
                        HttpRequest.newBuilder(URI.create(stack.applicationUrl() + "/operator/v1/batches?caller=shop"))
                                .header(
                                        "Authorization",
                                        "Basic " + HttpHeaders.encodeBasicAuth(login.name(), login.secret(), UTF_8))
                                .header("Content-Type", "text/csv")
                                .POST(HttpRequest.BodyPublishers.ofString(file(lines)))))
                .text("id");
    }

    Response awaitBatch(String id, String state) {
        return Waits.await()
                .until(
                        () -> shop.get("/v1/batches/" + id),
                        batch -> batch.text("state").equals(state));
    }

    /** Waits for the batch's preview, and returns the body of the request that starts it. */
    String awaitStartBody(String id) {
        return "{\"digest\":\"" + awaitBatch(id, "checked").text("digest") + "\"}";
    }

    // Operators

    void pauseSends(String provider, boolean paused) {
        String path = "/providers/" + provider;
        String seen = paused ? "" : ",\"changed_at\":\"" + operators.get(path).text("changed_at") + "\"";
        succeeded(operators.put(path, "{\"sends_paused\":" + paused + seen + ",\"reason\":\"a test\"}"));
    }

    /** What an approver has seen of a waiting proposal. */
    record Proposal(String id, String effect) {}

    /** {@code subject}: a refund's or a payment's path in the operator API. */
    Proposal proposalOn(String subject) {
        Response shown = succeeded(operators.get(subject));
        return new Proposal(shown.text("proposal"), shown.text("effect"));
    }

    Response approve(Proposal proposal) {
        return operators.post(
                stack.operators().second(),
                "/resolutions/" + proposal.id() + "/approve",
                "{\"effect\":\"" + proposal.effect() + "\"}");
    }

    /** Two operators decide. They begin again if the facts change meanwhile, as when the payment is read. */
    void decide(String subject, String resolution, String moreFields) {
        Waits.await().untilAsserted(() -> {
            Response proposed = succeeded(operators.post(
                    stack.operators().first(),
                    subject.replaceFirst("^/refunds/", "/reviews/") + "/resolutions",
                    "{\"resolution\":\"%s\",\"version\":\"%s\",\"evidence\":\"ticket\",\"reason\":\"seen\"%s}"
                            .formatted(resolution, operators.get(subject).text("version"), moreFields)));
            if (!proposed.text("status").equals("applied")) {
                succeeded(approve(proposalOn(subject)));
            }
        });
    }

    static Response succeeded(Response response) {
        assertThat(response.status())
                .as("%s: %s", response.raw().uri(), response.body())
                .isBetween(200, 299);
        return response;
    }

    @Override
    public void close() {
        instances.forEach(Instance::kill);
        temporal.getWorkflowServiceStubs().shutdownNow();
        stack.close();
        receiver.stop(0);
        http.shutdownNow();
        stripe.close();
        adyen.close();
    }
}
