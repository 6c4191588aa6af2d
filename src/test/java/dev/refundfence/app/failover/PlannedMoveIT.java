package dev.refundfence.app.failover;

import static dev.refundfence.app.support.FailoverScene.AMOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.app.support.Guide;
import dev.refundfence.client.NewPayment;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Jars;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.web.client.RestClient;

/**
 * Follows docs/how-to/move-the-database.md with two real servers. Money is counted at a Stripe and an Adyen that ignore keys. Each test
 * goes on where the one before has ended, and prints its figures in a line that begins with {@code move:}.
 */
@Tag("service")
@Tag("long")
@Tag("move")
@TestMethodOrder(OrderAnnotation.class)
class PlannedMoveIT {
    private static final String PAGE = "move-the-database";
    // So many refunds are sent before the move, and as many after it.
    private static final int REFUNDS = Integer.getInteger("move.refunds", 100);
    private static final Duration BETWEEN_REFUNDS_OF_A_CALLER = Duration.ofMillis(200);

    private static final AtomicLong NUMBER = new AtomicLong();
    private static final Queue<Refund> REQUESTED = new ConcurrentLinkedQueue<>();
    private static final Queue<Long> ACCEPTED_AT = new ConcurrentLinkedQueue<>();
    private static final Queue<Long> SENT_AT = new ConcurrentLinkedQueue<>();

    private static MysqlNode blue;
    private static MysqlNode green;
    private static FakeAdyen adyen;
    private static FailoverScene scene;
    private static Guide guide;

    /** Its key and its payment have the provider's id of that payment. */
    private record Refund(FakeProvider provider, String id) {
        int timesPaid() {
            return provider.paidOrPendingAmounts(id).size();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        blue = MysqlNode.initialise(Progress.printingTo(System.out)).orElseGet(() -> abort("there is no mysqld"));
        green = blue.copy();
        blue.start();
        green.start();
        green.executeSql(
                "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %d, SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1"
                        .formatted(blue.port()),
                "START REPLICA USER = '%s' PASSWORD = '%s'".formatted(MysqlNode.USER, blue.password()),
                "SET GLOBAL read_only = ON");
        adyen = new FakeAdyen();
        adyen.violate(FakeProvider.ContractViolation.IGNORES_KEYS);
        scene = FailoverScene.withAdyen(blue, adyen);
        adyen.sendWebhooksTo(webhooks("adyen"));
        Stream.of(scene.stripe, adyen).forEach(fake -> fake.beforeRefunding(id -> SENT_AT.add(System.nanoTime())));
        guide = scene.guide(Folders.createTemporary("refunds-move"));
        // The real launcher would run Maven first.
        Path jar = Jars.unpack(Folders.home().resolve("src/target/refunds-exec.jar"), guide.folder());
        Files.setPosixFilePermissions(
                Files.writeString(
                        guide.folder().resolve("refunds"), "#!/bin/sh\nexec java -jar '" + jar + "' \"$@\"\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    @AfterAll
    static void stop() throws IOException {
        if (scene != null) {
            scene.close();
            adyen.close();
            blue.close();
            green.close();
        }
    }

    /** The old server keeps running, and nobody cuts its connections. */
    @Test
    @Order(1)
    void move_under_load_pays_each_refund_once_and_needs_no_review() throws Exception {
        var isOver = new AtomicBoolean();
        List<CompletableFuture<Void>> callers = Stream.of("stripe", "stripe", "adyen", "adyen")
                .map(provider ->
                        CompletableFuture.runAsync(() -> keepRefunding(provider, isOver), Thread::startVirtualThread))
                .toList();
        String token;
        try {
            scene.await("the refunds before the move", () -> SENT_AT.size() >= REFUNDS);

            String printed = guide.run(Guide.block(PAGE, "database seal"));
            token = scene.query("SELECT token FROM database_seal");
            assertThat(printed).contains(token);
            assertSealedForWritersAndUpForProbes();
            scene.await(
                    "the seal's copy",
                    () -> token.equals(
                            green.executeSql("SELECT token FROM refunds.database_seal WHERE sealed_at IS NOT NULL")));
            green.executeSql("STOP REPLICA", "RESET REPLICA ALL", "SET GLOBAL read_only = OFF");
            scene.routeTo(green);
            guide.run(Guide.block(PAGE, "unseal --reason"));

            int sent = SENT_AT.size();
            scene.await("the refunds after the move", () -> SENT_AT.size() >= sent + REFUNDS);
        } finally {
            isOver.set(true);
        }
        callers.forEach(CompletableFuture::join);

        judge("sealed for %s s; longest gap between acceptances %.1f s, between sends %.1f s"
                .formatted(
                        scene.query("SELECT ROUND(TIMESTAMPDIFF(MICROSECOND, MIN(at), MAX(at)) / 1000000, 1)"
                                + " FROM operator_actions WHERE action LIKE '%seal_database'"),
                        longestGapInSeconds(ACCEPTED_AT),
                        longestGapInSeconds(SENT_AT)));
        assertThat(blue.executeSql("SELECT token FROM refunds.database_seal WHERE sealed_at IS NOT NULL"))
                .as("the old server's seal")
                .isEqualTo(token);
        blue.close();
    }

    @Test
    @Order(2)
    void instance_starts_on_a_sealed_database_and_the_move_is_called_off() throws Exception {
        queueAtPausedStripe();
        guide.run(Guide.block(PAGE, "database seal"));

        scene.stack.application().stop();
        scene.stack.application().start();

        assertThat(guide.runRefused(Guide.block(PAGE, "unseal --reason"))).contains("still leads to the server");
        guide.run(Guide.block(PAGE, "unseal --same-server"));
        scene.control("\"sends_paused\":false");
        judge("called off, after a restart of the instance");
    }

    @Test
    @Order(3)
    void unannounced_switch_to_a_server_with_every_commit_needs_one_command_and_no_review() throws Exception {
        queueAtPausedStripe();
        // The instance that the last test has stopped under the seal is written off, and would count as frozen for an
        // hour.
        scene.await("one instance", () -> count("heartbeats WHERE NOT gone AND at > '2000-01-01'") == 1);
        green.executeSql("UPDATE refunds.heartbeats SET written_off_at = written_off_at - INTERVAL 1 HOUR", "SHUTDOWN");
        scene.await("the end of the server", () -> !green.isRunning());
        green.resetServerUuid();
        green.start();
        scene.await(
                "the notice",
                () -> scene.query("SELECT unadopted FROM database_identity").equals("1"));

        guide.run(Guide.block(PAGE, "--new-database"));

        IntStream.range(0, 3).forEach(i -> refund("adyen"));
        judge("unannounced, and adopted");
    }

    private static void queueAtPausedStripe() {
        scene.control("\"sends_paused\":true");
        IntStream.range(0, 3).forEach(i -> refund("stripe"));
    }

    private static void keepRefunding(String provider, AtomicBoolean isOver) {
        while (!isOver.get()) {
            refund(provider);
            FailoverScene.pause(BETWEEN_REFUNDS_OF_A_CALLER);
        }
    }

    /** Registers a payment and asks for its refund, with the Java client and as often as it takes. */
    private static void refund(String provider) {
        FakeProvider fake = provider.equals("adyen") ? adyen : scene.stripe;
        String id = fake.paymentId(NUMBER.incrementAndGet());
        fake.capture(id, 3 * AMOUNT, "EUR");
        scene.await("the registration of " + id, () -> {
            scene.http.register(new NewPayment(id, provider, id, new Money(3 * AMOUNT, "EUR")));
            return true;
        });
        scene.request(scene.http, id);
        ACCEPTED_AT.add(System.nanoTime());
        REQUESTED.add(new Refund(fake, id));
    }

    private static void assertSealedForWritersAndUpForProbes() throws InterruptedException {
        var caller = scene.stack.caller();
        var refused = new IntakeClient(scene.stack.applicationUrl(), caller.caller(), caller.secret())
                .post(
                        "/v1/refunds",
                        "sealed",
                        IntakeClient.refundBody(REQUESTED.element().id(), 1, "EUR"));
        assertThat(refused.brief()).isEqualTo("503 database_unavailable");
        assertThat(refused.raw().headers().firstValue("Retry-After")).isPresent();

        scene.stripe.capture("pi_unknown", AMOUNT, "eur");
        scene.stripe.refundInDashboard("pi_unknown", AMOUNT);
        String event = scene.stripe.latestRefundEventJson("evt_sealed", "refund.created", "pi_unknown");
        try (HttpClient client = HttpClient.newHttpClient()) {
            assertThat(scene.stripe.signedWebhook(event).postTo(client, webhooks("stripe")))
                    .isEqualTo(503);
        }

        assertThat(List.of("/liveness", "/readiness", "/temporal"))
                .allSatisfy(part -> assertThat(RestClient.create(scene.stack.applicationManagementUrl())
                                .get()
                                .uri("/actuator/health" + part)
                                .retrieve()
                                .body(String.class))
                        .contains("UP"));
    }

    private static void judge(String what) {
        scene.await("the end of all refunds", () -> count("refund_jobs WHERE state IN ('ready', 'running')") == 0);
        long twice = REQUESTED.stream().filter(refund -> refund.timesPaid() > 1).count();
        long lost = REQUESTED.stream().filter(refund -> refund.timesPaid() == 0).count();
        long reviews = count("refund_transitions WHERE to_state = 'manual_review'") + count("cases");
        System.out.printf(
                "move: %s. %d refunds so far, %d at Adyen: paid twice %d, lost %d, reviews %d%n",
                what, REQUESTED.size(), count("refund_jobs WHERE provider = 'adyen'"), twice, lost, reviews);

        assertThat(List.of(twice, lost, reviews)).containsOnly(0L);
        assertThat(count("refund_jobs WHERE state = 'succeeded'")).isEqualTo(REQUESTED.size());
        assertThat(scene.query("SELECT epoch + unadopted FROM database_identity"))
                .isEqualTo("0");
    }

    private static long count(String rows) {
        return Long.parseLong(scene.query("SELECT COUNT(*) FROM " + rows));
    }

    private static double longestGapInSeconds(Queue<Long> nanos) {
        List<Long> times = nanos.stream().sorted().toList();
        return IntStream.range(1, times.size())
                        .mapToLong(i -> times.get(i) - times.get(i - 1))
                        .max()
                        .orElseThrow()
                / 1e9;
    }

    private static URI webhooks(String provider) {
        return URI.create(scene.stack.applicationUrl() + "/webhooks/" + provider);
    }
}
