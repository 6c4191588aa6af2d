package dev.refundfence.app.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.RequestOptions;
import com.nimbusds.jose.JOSEException;
import com.sun.net.httpserver.HttpServer;
import dev.refundfence.app.cli.Commands;
import dev.refundfence.app.deployment.AuthorizationServer.Account;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Stack;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.web.client.RestClient;

/** An instance as a larger shop runs it: just started, under a sub-path, with single sign-on and traces. */
@EndToEndTest
@TestMethodOrder(OrderAnnotation.class)
@Tag("slow")
class ProductionIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String CALLER = "sso-shop";
    private static final List<String> BOTH = List.of("support", "finance");
    private static final List<Span> SPANS = new CopyOnWriteArrayList<>();

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private static AuthorizationServer issuer;
    private static HttpServer collector;
    private static Instance instance;
    private static String url;
    private static IntakeClient client;

    @BeforeAll
    static void start() throws IOException, JOSEException {
        issuer = new AuthorizationServer();
        collector =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/v1/traces", sent -> {
                    ExportTraceServiceRequest.parseFrom(sent.getRequestBody()).getResourceSpansList().stream()
                            .flatMap(resource -> resource.getScopeSpansList().stream())
                            .forEach(caller -> SPANS.addAll(caller.getSpansList()));
                    sent.sendResponseHeaders(200, -1);
                    sent.close();
                });
        collector.start();
        instance = STACK.addApplication(Map.ofEntries(
                Map.entry("SERVER_SERVLET_CONTEXT_PATH", "/refunds"),
                Map.entry(
                        "OTEL_EXPORTER_OTLP_ENDPOINT",
                        "http://127.0.0.1:" + collector.getAddress().getPort()),
                Map.entry("OTEL_BSP_SCHEDULE_DELAY", "500"),
                Map.entry("SPRING_TEMPORAL_WORKERS_0_TASKQUEUE", "refunds"),
                Map.entry("SPRING_TEMPORAL_WORKERS_0_CAPACITY_MAXCONCURRENTACTIVITYEXECUTORS", "37"),
                Map.entry("REFUNDS_SSO_ISSUER", issuer.issuer),
                Map.entry("REFUNDS_SSO_CLIENT_ID", AuthorizationServer.CLIENT),
                Map.entry("REFUNDS_SSO_CLIENT_SECRET", AuthorizationServer.SECRET),
                Map.entry("REFUNDS_SSO_AUDIENCE", AuthorizationServer.AUDIENCE),
                Map.entry("REFUNDS_SSO_PERSON_CLAIM", "email"),
                Map.entry("REFUNDS_SSO_MAX_AGE", "5m"),
                Map.entry("REFUNDS_SSO_ROLES_REVIEWER", "support"),
                Map.entry("REFUNDS_SSO_ROLES_APPROVER", "finance,treasury"),
                Map.entry("REFUNDS_OPERATORS_0_PERSON", "Ann@shop.example"),
                Map.entry("REFUNDS_OPERATORS_1_PERSON", "zoe@shop.example")));
        url = instance.url() + "/refunds";
        client = new IntakeClient(url, CALLER, SharedStack.SECRET + CALLER);
        instance.launch();
        issuer.start(url + "/desk/login/back");
        instance.awaitReady();
    }

    @AfterAll
    static void stop() {
        instance.stop();
        issuer.close();
        collector.stop(0);
    }

    @Test
    @Order(1)
    @Tag("long")
    @Tag("cluster")
    void just_started_instance_accepts_forty_concurrent_refunds() {
        SHOP.capture("busy", 4_000, "TWD");

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<CompletableFuture<String>> answers = IntStream.range(0, 40)
                    .mapToObj(i -> CompletableFuture.supplyAsync(() -> askInTurn("busy-" + i), threads))
                    .toList();
            assertThat(answers).extracting(CompletableFuture::join).containsOnly("201 ready");
        }

        SHOP.awaitZero("refunds of the payment", () -> 40 - SHOP.count("succeeded"));
        assertThat(SHOP.movedAtLedger("busy")).hasSize(40);
    }

    // On a starved machine a request may wait too long behind the caller's own ten. That is a 429, and never a 503.
    private static String askInTurn(String key) {
        return Stream.generate(() -> client.refund(key, "busy", 100).brief())
                .limit(10)
                .filter(answer -> !answer.equals("429 too_many_concurrent_requests"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void trace_from_http_request_continues_through_workflow_and_provider_call() throws IOException {
        String trace = refundUntilThisInstanceSends();

        List<String> steps = List.of(
                "http post /v1/refunds",
                "RunActivity:claim",
                "RunActivity:send",
                "ledger send",
                "RunActivity:complete");
        SHOP.await(
                "the spans " + steps,
                "traced-0",
                () -> spans(trace).stream().map(Span::getName).toList().containsAll(steps));
        assertThat(spans(trace))
                .filteredOn(span -> span.getName().equals("ledger send"))
                .singleElement()
                .asString()
                .contains("succeeded");
    }

    /** Returns the trace id of that refund. Temporal may give a send to the stack's other instance, which exports no spans. */
    private static String refundUntilThisInstanceSends() throws IOException {
        SHOP.capture("traced", 3_000, "TWD");
        for (int i = 0; i < 30; i++) {
            String key = "traced-" + i;
            String trace = UUID.randomUUID().toString().replace("-", "");
            Http.send(client.signed("POST", "/v1/refunds", key, IntakeClient.refundBody("traced", 100, "TWD"))
                    .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01"));
            SHOP.awaitState(key, "succeeded");
            if (Files.readAllLines(instance.log()).stream()
                    .anyMatch(line -> line.contains("send of attempt") && line.contains("\"traceId\":\"" + trace))) {
                return trace;
            }
        }
        throw new AssertionError("the instance has logged no send with its caller's trace id");
    }

    @Test
    void traces_do_not_reveal_payment_ids_from_urls() {
        String trace = "1bf7651916cd43dd8448eb211c80319c";

        Http.send(client.signed("GET", "/v1/payments/ann@shop.example", null, "")
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01"));

        SHOP.await("the request's span", "traced-0", () -> !spans(trace).isEmpty());
        assertThat(spans(trace)).asString().contains("/v1/payments/{paymentId}").doesNotContain("shop.example");
    }

    @Test
    void trace_of_failed_request_omits_request_content() {
        String trace = "2cf7651916cd43dd8448eb211c80319c";

        RestClient.create()
                .post()
                .uri(url + "/desk/login")
                .header("traceparent", "00-" + trace + "-b7ad6b7169203331-01")
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Sec-Fetch-Site", "same-origin")
                .body("name=ann&password=my-secret%zz")
                .exchange((request, response) -> response.getStatusCode());

        SHOP.await("the request's span", "traced-0", () -> !spans(trace).isEmpty());
        assertThat(spans(trace))
                .asString()
                .contains("InvalidParameterException")
                .doesNotContain("my-secret");
    }

    private static List<Span> spans(String trace) {
        return SPANS.stream()
                .filter(span -> HexFormat.of()
                        .formatHex(span.getTraceId().toByteArray())
                        .equals(trace))
                .toList();
    }

    @Test
    void prometheus_reports_configured_number_of_temporal_worker_slots() {
        RestClient metrics = RestClient.create(instance.managementUrl() + "/actuator/prometheus");
        String slots =
                "temporal_worker_task_slots_available.*task_queue=\"refunds\".*worker_type=\"ActivityWorker\".* 37.0";

        SHOP.await(
                "37 free slots",
                "busy-0",
                () -> metrics.get().retrieve().body(String.class).lines().anyMatch(line -> line.matches(slots)));
    }

    @Test
    void api_works_under_a_url_prefix(@TempDir Path folder) throws Exception {
        issuer.accounts.put("cli", new Account("cli@shop.example", BOTH));
        assertThat(new HttpRefundClient(URI.create(url), CALLER, SharedStack.SECRET + CALLER).status("none"))
                .isEmpty();
        assertThat(RawRequest.call(instance.url(), "GET //refunds/desk", "Accept: text/html"))
                .startsWith("HTTP/1.1 400");
        assertThat(send(token("cli"), "/settlements/ledger", "text/csv", "nothing")
                        .brief())
                .isEqualTo("422 file_invalid");

        assertThat(RestClient.create()
                        .get()
                        .uri(url + "/v3/api-docs")
                        .retrieve()
                        .body(String.class))
                .contains("\"url\" : \"/refunds\"");

        String token = issuer.token("cli", claims -> {});
        Process command = Commands.start(
                Map.of("REFUNDS_URL", url, "REFUNDS_OPERATOR_TOKEN", token),
                folder.resolve("out"),
                "rate-limit",
                "ledger");

        assertThat(command.waitFor()).as("%s", folder.resolve("out")).isZero();
    }

    @Test
    void operator_cannot_approve_their_own_request_by_using_a_second_account() {
        DeskBrowser.assumeInstalled();
        issuer.accounts.put("ann", new Account("ann@shop.example", BOTH));
        issuer.accounts.put("ann-admin", new Account("ANN@shop.example", BOTH));
        issuer.accounts.put("bob", new Account("bob@shop.example", List.of("treasury")));
        String approval = ask("ann", "own");
        String page = "/desk/approval?caller=" + CALLER + "&key=own";

        assertThat(approve(token("ann-admin"), approval).brief()).isEqualTo("403 self_approval");
        String password = RawRequest.password(STACK.operators().first()).replace("Authorization: ", "");
        assertThat(approve(password, approval).brief()).isEqualTo("403 self_approval");
        try (DeskBrowser ann = signOn("ann-admin", page);
                DeskBrowser bob = signOn("bob", page)) {
            assertThat(ann.text()).contains("You requested this refund, so someone else must approve it.");
            assertThat(ann.press("Log out").assertAccessible().text()).contains("You are logged out.");

            bob.press("Approve and send");

            SHOP.awaitState("own", "succeeded");
            assertThat(bob.follow("Providers").assertAccessible().text()).contains("Last 24 hours:");
            assertThat(bob.page.locator("svg rect.sent").count()).isPositive();
            assertThat((List<?>) bob.page.evaluate("[...document.querySelectorAll('[href], [src], [action]')]"
                            + ".map(it => it.href ?? it.src ?? it.action).filter(it => !it.includes('/refunds/desk'))"))
                    .isEmpty();
        }
    }

    @Test
    void refund_cannot_be_approved_after_the_requester_loses_their_permissions() {
        issuer.accounts.put("cat", new Account("cat@shop.example", BOTH));
        issuer.accounts.put("dan", new Account("dan@shop.example", BOTH));
        String approval = ask("cat", "orphaned");

        issuer.accounts.put("cat", new Account("cat@shop.example", List.of("finance")));
        assertThat(get(token("cat"), "/reviews").status()).isEqualTo(200);

        assertThat(approve(token("dan"), approval).brief()).isEqualTo("409 author_removed");

        String rejection = "{\"reason\":\"she has left\"}";
        assertThat(send(token("dan"), proposal(token("dan"), approval) + "/reject", "application/json", rejection)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void single_sign_on_must_finish_in_browser_that_started_it() {
        DeskBrowser.assumeInstalled();
        issuer.accounts.put("mal", new Account("mal@shop.example", BOTH));
        try (DeskBrowser mal = DeskBrowser.withoutJavaScript(url)) {
            mal.open("/desk").follow("Use single sign-on");
            mal.page
                    .request()
                    .get(url + "/desk/login/oauth2/sso", RequestOptions.create().setMaxRedirects(0));

            assertThat(enter(mal, "mal").text()).contains("started in a different browser");
            assertThat(mal.open("/desk").text()).contains("Log in");
        }
    }

    @Test
    void rejects_invalid_access_tokens() throws JOSEException {
        issuer.accounts.put("tom", new Account("tom@shop.example", BOTH));
        List<Consumer<JwtClaimsSet.Builder>> faults = List.of(
                claims -> claims.audience(List.of(AuthorizationServer.CLIENT)),
                claims -> claims.issuer("https://other.example"),
                claims -> claims.issuedAt(Instant.now().minusSeconds(600)),
                claims -> claims.issuedAt(Instant.now().plusSeconds(3_600)),
                claims -> claims.claims(all -> all.remove("iat")),
                claims -> claims.claims(all -> all.remove("email")),
                claims -> claims.claim("email", "tom @shop.example"),
                claims -> claims.claim("email", "tom.too@shop.example"),
                claims -> claims.claims(all -> all.remove("groups")),
                claims -> claims.claims(all -> all.remove("email_verified")));
        var forger = new AuthorizationServer();
        forger.accounts.putAll(issuer.accounts);

        assertThat(get("Bearer " + issuer.token("tom", claims -> claims.claim("more", "x".repeat(3_000))), "/reviews")
                        .status())
                .isEqualTo(200);
        assertThat(faults)
                .allSatisfy(fault -> assertThat(get("Bearer " + issuer.token("tom", fault), "/reviews")
                                .brief())
                        .isEqualTo("401 credentials_invalid"));
        assertThat(get("Bearer " + forger.token("tom", claims -> claims.issuer(issuer.issuer)), "/reviews")
                        .brief())
                .isEqualTo("401 credentials_invalid");
        assertThat(get("Bearer " + issuer.token("tom", claims -> claims.claim("groups", "sales")), "/reviews")
                        .brief())
                .isEqualTo("403 role_missing");
    }

    private static DeskBrowser signOn(String name, String page) {
        return enter(DeskBrowser.at(url).open(page).follow("Use single sign-on"), name);
    }

    private static DeskBrowser enter(DeskBrowser atIssuer, String name) {
        return atIssuer.type("Username", name)
                .type("Password", AuthorizationServer.PASSWORD)
                .press("Sign in");
    }

    private static String token(String name) {
        return "Bearer " + issuer.token(name, claims -> {});
    }

    /** Returns the path of the refund. */
    private static String ask(String name, String key) {
        SHOP.capture(key, 100, "TWD");
        String body = """
                {"dry_run":false,"caller":"%s","operation_key":"%2$s","payment_id":"%2$s","amount_minor":100,"currency":"TWD"}""";
        assertThat(send(token(name), "/refunds", "application/json", body.formatted(CALLER, key))
                        .status())
                .isEqualTo(200);
        return "/refunds/" + CALLER + "/" + key;
    }

    private static Response approve(String login, String approval) {
        return send(
                login, proposal(login, approval) + "/approve", "application/json", "{\"effect\":\"send 1.00 TWD\"}");
    }

    private static String proposal(String login, String refund) {
        return "/resolutions/" + get(login, refund).body().path("proposal");
    }

    private static Response get(String login, String path) {
        return new OperatorClient(url, login).get(OperatorClient.ROOT + path);
    }

    private static Response send(String login, String path, String type, String body) {
        return new OperatorClient(url, login).upload(OperatorClient.ROOT + path, type, body);
    }
}
