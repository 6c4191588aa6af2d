package dev.refundfence.app.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.RawRequest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.http.RequestReader;
import dev.refundfence.services.Ports;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** One principal sends 40 requests that wait for a lock of the test's. The others are served meanwhile. */
@EndToEndTest
@Tag("long")
@Tag("files")
class BulkheadIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final int FLOOD = 40;

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, "disputes");

    private static final int PORT = Ports.reserveFree();
    private static final String URL = "http://127.0.0.1:" + PORT;

    private static ConfigurableApplicationContext instance;

    @BeforeAll
    static void start() {
        Map<String, String> variables = new HashMap<>(STACK.applicationVariables());
        variables.put("SERVER_PORT", "" + PORT);
        variables.put("MANAGEMENT_SERVER_PORT", "" + Ports.reserveFree());
        // The requests must outwait the test, however slow the machine is.
        variables.put("REFUNDS_DB_REQUEST_TIMEOUT", "20s");

        instance = InJvmApplication.start(variables);
    }

    @AfterAll
    static void stop() {
        instance.close();
    }

    @Test
    void dispute_flood_does_not_exhaust_connection_pool() throws SQLException {
        IntakeClient greedy = client("disputes");
        greedy.pay("contested", 100);
        String lost = "{\"disputed\":false,\"lost_dispute_id\":\"cb-%d\",\"lost_minor\":1}";

        List<Integer> statuses = flood(
                lockOf("disputes", "contested"),
                10,
                n -> greedy.post("/v1/payments/contested/dispute", null, lost.formatted(n))
                        .status(),
                () -> {
                    assertThat(client("victim").pay("beside-disputes", 100).status())
                            .isEqualTo(201);
                    assertThat(greedy.get("/v1/payments/contested").status()).isEqualTo(200);
                });

        assertThat(statuses).containsOnly(200);
        assertThat(greedy.get("/v1/payments/contested").text("external_minor")).isEqualTo("" + FLOOD);
    }

    @Test
    void webhook_flood_does_not_exhaust_connection_pool() throws SQLException {
        SHOP.register(
                "hooked", new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_hooked"), new Money(100, "EUR"));
        String event = """
                {"id":"evt_hooked%1$d","type":"charge.dispute.created",
                "data":{"object":{"id":"dp_hooked%1$d","payment_intent":"pi_hooked","status":"needs_response"}}}""";

        List<Integer> statuses = flood(
                lockOf("disputes", "hooked"),
                10,
                n -> StripeAccount.sendWebhook(URL, event.formatted(n)),
                () -> assertThat(client("victim").pay("beside-webhooks", 100).status())
                        .isEqualTo(201));

        assertThat(statuses).containsOnly(204);
    }

    @Test
    void flood_of_reconciliation_requests_does_not_exhaust_connection_pool() throws SQLException {
        String password = RawRequest.password(SharedStack.VIEWER);
        String session = RawRequest.session(URL, SharedStack.VIEWER);
        String colleague = RawRequest.session(URL, STACK.operators().first());

        List<String> responses = flood(
                new Lock("LOCK TABLES settlement_files WRITE", "%where `settlement_files`.`id` =%"),
                5,
                n -> n % 2 == 0
                        ? RawRequest.call(URL, "GET /operator/v1/settlements/999999/statement", password)
                        : RawRequest.call(URL, "GET /desk/reconciliation/statement.txt?id=999999", session),
                () -> {
                    assertThat(client("victim").get("/v1/refunds").status()).isEqualTo(200);
                    // An export, because a page's menu counts the inbox, which reads the locked table.
                    assertThat(RawRequest.call(URL, "GET /desk/find.csv?caller=victim", colleague))
                            .startsWith("HTTP/1.1 200");
                });

        assertThat(responses)
                .allSatisfy(response -> assertThat(response)
                        .startsWith("HTTP/1.1 404")
                        .containsAnyOf("no such settlement file: 999999", "This item does not exist"));
    }

    @Test
    void slow_large_webhooks_are_cut_while_a_slow_upload_continues() throws Exception {
        String file = "not a settlement file\n";
        String operator = RawRequest.password(STACK.operators().first());
        String upload = "POST /operator/v1/settlements/ledger";
        try (var slowUpload =
                new RawRequest(URL, upload, operator, "Content-Type: text/csv", "Content-Length: " + file.length())) {
            List<RawRequest> slow = Stream.generate(
                            () -> new RawRequest(URL, "POST /webhooks/stripe", "Content-Length: 1000000")
                                    .send("x".repeat(RequestReader.MAX_BODY_BYTES + 1)))
                    .limit(FLOOD)
                    .toList();
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                assertThat(client("victim").pay("beside-slow-webhooks", 100).status())
                        .isEqualTo(201);
                assertThat(StripeAccount.sendWebhook(URL, "{\"id\":\"evt_beside\",\"type\":\"customer.created\"}"))
                        .isEqualTo(204);
                // The last few may stay for a minute, because the server is no longer crowded by then.
                String first = threads.invokeAny(slow.stream()
                        .<Callable<String>>map(request -> request::response)
                        .toList());
                // Spring would have described the problem, so it has not seen the request.
                assertThat(first).doesNotStartWith("HTTP/1.1 2").doesNotContain("problem+json");
            } finally {
                slow.forEach(RawRequest::close);
            }
            assertThat(slowUpload.send(file).response()).contains("HTTP/1.1 4").doesNotContain("interrupted");
        }
    }

    /** {@code waiter}: a LIKE pattern for the statements that wait for it. */
    private record Lock(String statement, String waiter) {}

    private static Lock lockOf(String caller, String payment) {
        return new Lock(
                "SELECT 1 FROM payments WHERE caller = '" + caller + "' AND payment_id = '" + payment + "' FOR UPDATE",
                "%FROM `payments` %" + payment + "%FOR UPDATE");
    }

    /** Runs {@code others} while exactly {@code share} of the requests wait for the lock. Returns all their results. */
    private static <T> List<T> flood(Lock lock, int share, IntFunction<T> request, Runnable others)
            throws SQLException {
        SchemaAccess schema = STACK.applicationSchema();
        List<CompletableFuture<T>> requests;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Connection holder =
                        DriverManager.getConnection(schema.url(), schema.migrationUser(), schema.migrationPassword());
                Statement sql = holder.createStatement()) {
            holder.setAutoCommit(false);
            sql.execute(lock.statement());
            requests = IntStream.range(0, FLOOD)
                    .mapToObj(n -> CompletableFuture.supplyAsync(() -> request.apply(n), threads))
                    .toList();
            SHOP.awaitZero("requests still to reach the lock", () -> Math.max(0, share - waitingFor(lock)));

            others.run();

            assertThat(waitingFor(lock)).isEqualTo(share);
            assertThat(requests).noneMatch(CompletableFuture::isDone);
        }
        return requests.stream().map(CompletableFuture::join).toList();
    }

    // A user sees the statements of its own connections.
    private static long waitingFor(Lock lock) {
        SchemaAccess schema = STACK.applicationSchema();
        return JdbcClient.create(new DriverManagerDataSource(schema.url(), schema.user(), schema.password()))
                .sql("SELECT COUNT(*) FROM information_schema.processlist"
                        + " WHERE id <> CONNECTION_ID() AND db = DATABASE() AND info LIKE ?")
                .param(lock.waiter())
                .query(Long.class)
                .single();
    }

    private static IntakeClient client(String caller) {
        return new IntakeClient(URL, caller, SharedStack.SECRET + caller);
    }
}
