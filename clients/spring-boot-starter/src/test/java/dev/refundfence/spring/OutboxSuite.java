package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.TraceParent;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tests the outbox's SQL in a Spring Boot application, with a real database and the fake Refund Fence. These cases run on every database,
 * so put a case that needs no new statement into {@link OutboxOnH2Test}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class OutboxSuite {

    static final String EVENTS_SECRET = "whsec_" + "A".repeat(32);
    static final NewPayment PAYMENT = new NewPayment("pay", "stripe", "pi_1", euros(100));

    final BlockingQueue<Refund> calls = new LinkedBlockingQueue<>();
    final List<String> requests = new CopyOnWriteArrayList<>();
    volatile FakeRefundClient service;
    volatile Consumer<Refund> inListener;
    final List<String> rejections = new CopyOnWriteArrayList<>();
    volatile Consumer<Rejection> inRejectionListener;
    volatile String traceOfRequest;
    volatile boolean isStatusUnreachable;
    List<String> database;
    ConfigurableApplicationContext shop;
    Refunds refunds;
    OutboxRelay relay;
    JdbcTemplate jdbc;
    private TransactionTemplate transaction;

    @EnableAutoConfiguration
    static class Shop {}

    /** The URL, user and password of an empty schema. */
    abstract List<String> database() throws Exception;

    void stopDatabase() throws Exception {}

    ConfigurableApplicationContext start(List<String> database, String... settings) {
        RefundClient current = (RefundClient) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RefundClient.class}, (proxy, method, arguments) -> {
                    requests.add(method.getName());
                    if (method.getName().equals("request")) {
                        traceOfRequest = TraceParent.current();
                    }
                    if (method.getName().equals("status") && isStatusUnreachable) {
                        throw new NoResponseException("HTTP 502", null);
                    }
                    try {
                        return method.invoke(method.getDeclaringClass() == Object.class ? this : service, arguments);
                    } catch (InvocationTargetException thrown) {
                        throw thrown.getCause();
                    }
                });
        RefundListener listener = new RefundListener() {
            @Override
            public void onOutcome(Refund refund) {
                jdbc.update("INSERT INTO notified (what) VALUES (?)", refund.key() + " " + refund.state());
                inListener.accept(refund);
                calls.add(refund);
            }

            @Override
            public void onRejection(Rejection rejection) {
                inRejectionListener.accept(rejection);
                rejections.add(rejection.key() + " " + rejection.code());
            }
        };
        return new SpringApplicationBuilder(Shop.class)
                .properties(Map.of(
                        "spring.datasource.url",
                        database.get(0),
                        "spring.datasource.username",
                        database.get(1),
                        "spring.datasource.password",
                        database.get(2),
                        "server.port",
                        "0",
                        "server.address",
                        "127.0.0.1",
                        "refund-fence.events-secret",
                        EVENTS_SECRET))
                .properties(settings)
                .initializers((GenericApplicationContext context) -> {
                    context.registerBean(RefundClient.class, () -> current);
                    context.registerBean(RefundListener.class, () -> listener);
                })
                .run();
    }

    @BeforeAll
    void open() throws Exception {
        database = database();
        shop = start(database, "refund-fence.outbox.threads=0");
        refunds = shop.getBean(Refunds.class);
        relay = shop.getBean(OutboxRelay.class);
        jdbc = shop.getBean(JdbcTemplate.class);
        transaction = shop.getBean(TransactionTemplate.class);
        jdbc.execute("CREATE TABLE notified (id SERIAL, what VARCHAR(200))");
    }

    @BeforeEach
    void empty() {
        jdbc.update("DELETE FROM refund_outbox");
        jdbc.update("DELETE FROM notified");
        calls.clear();
        requests.clear();
        service = new FakeRefundClient();
        isStatusUnreachable = false;
        inListener = refund -> {};
        rejections.clear();
        inRejectionListener = rejection -> {};
        commit(() -> refunds.register(PAYMENT));
    }

    @AfterAll
    void close() throws Exception {
        if (shop != null) {
            shop.close();
        }
        stopDatabase();
    }

    @Test
    void refund_is_paid_only_if_transaction_commits() {
        var request = new NewRefund("kept", "pay", euros(30), "for Müller 😀", Map.of("ticket", "7")).asBulk();
        commit(() -> refunds.request(request));
        commit(() -> refunds.request("kept", "pay", euros(30)));
        transaction.executeWithoutResult(status -> {
            refunds.request("undone", "pay", euros(20));
            assertThatThrownBy(relay::drain).hasMessageContaining("Remove @Transactional");
            status.setRollbackOnly();
        });

        relay.drain();
        relay.drain();

        assertThat(service.paidRefunds()).containsExactly(request);
        assertThat(notified()).containsExactly("kept SUCCEEDED");
        assertThat(calls.remove().paidAmount()).isEqualTo(euros(30));
        assertThat(health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void request_requires_a_read_write_transaction() {
        var reading = new TransactionTemplate(transaction.getTransactionManager());
        reading.setReadOnly(true);

        assertThatThrownBy(() -> refunds.request("loose", "pay", euros(30)))
                .isInstanceOf(IllegalTransactionStateException.class);
        assertThatThrownBy(() -> reading.executeWithoutResult(status -> refunds.request("loose", "pay", euros(30))))
                .isInstanceOf(IllegalTransactionStateException.class);
    }

    @Test
    void reused_key_is_detected_across_concurrent_transactions() {
        assertThatThrownBy(() -> commit(() -> {
                    jdbc.queryForList("SELECT name FROM refund_outbox");
                    CompletableFuture.runAsync(() -> request("key", 30)).join();
                    refunds.request("key", "pay", euros(31));
                }))
                .isInstanceOf(KeyReusedException.class);
        assertThatThrownBy(() -> commit(() -> refunds.register(new NewPayment("pay", "stripe", "pi_2", euros(100)))))
                .isInstanceOf(KeyReusedException.class);
        request("KEY", 10);

        relay.drain();

        assertThat(service.paidRefunds()).map(NewRefund::amount).containsExactlyInAnyOrder(euros(30), euros(10));
    }

    @Test
    void refunds_are_paid_once_after_service_outage() {
        relay.drain();
        service.setServiceDown(true);
        request("one", 30);
        request("two", 20);
        relay.drain();
        var meters = new SimpleMeterRegistry();
        shop.getBean("refundFenceGauges", MeterBinder.class).bindTo(meters);
        assertThat(meters.get("refund.outbox.waiting").gauge().value()).isEqualTo(2);
        assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");

        service.setServiceDown(false);
        service.loseNextResponse();
        relay.drain();
        relay.drain();

        assertThat(service.paidRefunds()).hasSize(2);
        assertThat(notified()).containsExactlyInAnyOrder("one SUCCEEDED", "two SUCCEEDED");
        service.setServiceDown(true);
        relay.drain();
        assertThat(meters.get("refund.outbox.waiting").gauge().value())
                .as("paid refunds do not wait")
                .isZero();
    }

    @Test
    void unreadable_outbox_does_not_take_application_down() {
        jdbc.execute("ALTER TABLE refund_outbox RENAME TO elsewhere");
        try {
            assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");
        } finally {
            jdbc.execute("ALTER TABLE elsewhere RENAME TO refund_outbox");
        }
    }

    @Test
    void single_refund_is_sent_before_bulk_refunds() {
        for (String id : List.of("bulk-1", "bulk-2", "bulk-3")) {
            commit(() -> {
                refunds.register(new NewPayment(id, "stripe", "pi_" + id, euros(100)));
                refunds.request(new NewRefund(id, id, euros(10)).asBulk());
            });
        }
        advanceTime(Duration.ofSeconds(1));
        commit(() -> {
            refunds.register(new NewPayment("new", "stripe", "pi_new", euros(100)));
            refunds.request("single", "new", euros(10));
        });

        processDueRows();

        assertThat(service.paidRefunds()).map(NewRefund::key).hasSize(4).startsWith("single");
        assertThat(requests).startsWith("register", "request");
    }

    @Test
    void outbox_fetches_status_only_for_refunds_that_changed() {
        startFeed();
        service.sendToReview("decided");
        List.of("returned", "decided", "unchanged").forEach(key -> request(key, 10));
        processDueRows();
        advanceTime(Duration.ofDays(40));
        processDueRows();
        calls.clear();
        service.returnRefund("returned");
        service.succeed("decided");
        requests.clear();

        advanceTime(Duration.ofMinutes(1));
        processDueRows();

        assertThat(calls)
                .map(refund -> refund.key() + " " + refund.state())
                .containsExactlyInAnyOrder("returned RETURNED", "decided SUCCEEDED");
        assertThat(requests).filteredOn("status"::equals).hasSize(2);
    }

    @Test
    void database_time_ignores_session_time_zone() {
        commit(() -> {
            jdbc.execute(isMysql() ? "SET time_zone = '+05:00'" : "SET TIME ZONE '+05:00'");

            assertThat(shop.getBean(Outbox.class).now())
                    .isCloseTo(
                            System.currentTimeMillis(),
                            within(Duration.ofHours(1).toMillis()));
        });
    }

    @Test
    void listeners_learn_of_returned_refund_before_bulk_refunds_are_sent() {
        startFeed();
        request("one", 30);
        processDueRows();
        service.returnRefund("one");
        commit(() -> refunds.request(new NewRefund("bulk", "pay", euros(10)).asBulk()));
        advanceTime(Duration.ofMinutes(1));
        Outbox outbox = shop.getBean(Outbox.class);
        Delivery delivery = shop.getBean(Delivery.class);
        delivery.processRow(outbox.claim(outbox.now(), Duration.ZERO));
        Outbox.Claim afterFeed = outbox.claim(outbox.now(), Duration.ZERO);
        assertThat(afterFeed.name()).isEqualTo("one");
        service.loseNextResponse();
        delivery.processRow(afterFeed);
        advanceTime(Duration.ofMinutes(1));
        jdbc.update("DELETE FROM refund_outbox WHERE kind = 'feed'");

        processDueRows();

        assertThat(notified()).containsExactly("one SUCCEEDED", "one RETURNED", "bulk SUCCEEDED");
    }

    @Test
    void all_refunds_are_rechecked_after_outbox_misses_events() {
        jdbc.update("INSERT INTO refund_outbox (kind, name, payment_id, body, delivered, created_at, due_at) VALUES "
                + IntStream.range(0, 1_001)
                        .mapToObj(i -> "('refund', 'r%d', 'pay', '', TRUE, 0, %d)".formatted(i, Long.MAX_VALUE))
                        .collect(Collectors.joining(", ")));
        Outbox outbox = shop.getBean(Outbox.class);
        outbox.addFeedIfMissing();

        shop.getBean(Delivery.class).processRow(outbox.claim(outbox.now(), Duration.ZERO));

        assertThat(jdbc.queryForList("SELECT name FROM refund_outbox WHERE due_at = ?", Long.MAX_VALUE))
                .isEmpty();
    }

    @Test
    void listener_is_notified_once_for_each_rejected_request() {
        commit(() -> refunds.request("one", "late", new Money(3_000, "USD")));
        relay.drain();
        service.setServiceDown(true);
        relay.drain();
        service.setServiceDown(false);
        relay.drain();
        service.register(new NewPayment("late", "stripe", "pi_late", euros(100)));
        relay.drain();
        assertThat(notified()).isEmpty();

        commit(() -> refunds.request("one", "late", euros(30)));
        relay.drain();

        assertThat(rejections).containsExactly("one payment_unknown", "one currency_mismatch");
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void refund_is_reported_as_rejected_if_its_payment_cannot_be_registered() {
        service.register(new NewPayment("pay", "stripe", "pi_of_another_customer", euros(100)));
        processDueRows();

        request("one", 30);
        processDueRows();

        assertThat(rejections).containsExactly("one payment_conflict");
        relay.drain();
        assertThat(rejections).hasSize(1);
    }

    @Test
    void refund_is_blocked_if_its_payment_id_belongs_to_another_payment() {
        service.register(new NewPayment("pay", "stripe", "pi_of_another_customer", euros(100)));
        request("one", 30);

        relay.drain();

        assertThat(service.paidRefunds()).isEmpty();
        assertThat(problems()).singleElement().asString().startsWith("payment pay: payment_conflict");

        commit(() -> {
            refunds.register(new NewPayment("pay-2", "stripe", "pi_1", euros(100)));
            refunds.request("one", "pay-2", euros(30));
        });
        relay.drain();

        assertThat(service.paidRefunds()).map(NewRefund::paymentId).containsExactly("pay-2");
    }

    @Test
    void payment_with_invalid_earlier_refunds_is_not_refunded_until_corrected() {
        commit(() -> refunds.register(withEarlier("old", 300)));
        request("old", 30);
        relay.drain();
        commit(() -> refunds.register(PAYMENT));
        relay.drain();
        assertThat(problems()).singleElement().asString().startsWith("payment pay: history_invalid");

        commit(() -> refunds.register(withEarlier("old", 30)));
        relay.drain();

        assertThat(service.paidRefunds()).isEmpty();
        assertThat(notified()).containsExactly("old SUCCEEDED");
    }

    @Test
    void stalled_relay_does_not_notify_listeners_twice() {
        relay.drain();
        request("one", 30);
        Outbox.Claim stalled = shop.getBean(Outbox.class).claim(Long.MAX_VALUE, Duration.ZERO);
        relay.drain();

        shop.getBean(Delivery.class).processRow(stalled);
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void prunes_only_old_payments_and_succeeded_refunds() {
        service.fail("failed", "declined");
        service.sendToReview("open");
        service.sendToReview("just-decided");
        List.of("succeeded", "failed", "open", "just-decided", "read-again").forEach(key -> request(key, 10));
        finishAYearAgo();
        service.succeed("just-decided");
        relay.recheck("read-again");
        Outbox outbox = shop.getBean(Outbox.class);
        jdbc.update("UPDATE refund_outbox SET due_at = 0 WHERE name = 'just-decided'");
        shop.getBean(Delivery.class).processRow(outbox.claim(0, Duration.ZERO));

        outbox.prunePaymentsAndPaidRefunds(Duration.ofDays(365));

        assertThat(rows()).containsExactlyInAnyOrder("failed", "open", "just-decided", "read-again");
    }

    @Test
    void pruning_causes_no_duplicate_refund_or_failure() throws Exception {
        service.fail("failed", "declined");
        List.of("repeated", "reused", "failed").forEach(key -> request(key, 10));
        finishAYearAgo();
        var background = new OutboxRelay(
                shop.getBean(Outbox.class),
                shop.getBean(Delivery.class),
                new RefundFenceProperties.OutboxSettings(1, Duration.ZERO, Duration.ZERO, Duration.ofDays(365), false));
        background.start();
        while (rows().size() > 1) {
            TimeUnit.MILLISECONDS.sleep(10);
        }
        background.stop();
        jdbc.update("DELETE FROM refund_outbox WHERE kind = 'feed'");
        jdbc.update("DELETE FROM notified");

        commit(() -> refunds.register(PAYMENT));
        request("repeated", 10);
        request("reused", 11);
        request("failed", 10);
        relay.drain();

        assertThat(service.paidRefunds()).map(NewRefund::amount).containsExactly(euros(10), euros(10));
        assertThat(notified()).containsExactly("repeated SUCCEEDED");
        assertThat(problems()).singleElement().asString().contains("reused: operation_key_conflict");
    }

    private boolean isMysql() {
        return database.get(0).startsWith("jdbc:mysql");
    }

    private void finishAYearAgo() {
        age("created_at", Duration.ofDays(500));
        relay.drain();
        age("finished_at", Duration.ofDays(366));
    }

    void startFeed() {
        shop.getBean(Outbox.class).addFeedIfMissing();
        processDueRows();
    }

    /** Unlike {@code drain()}, takes only the rows that are due, and in the relay's order. */
    void processDueRows() {
        Outbox outbox = shop.getBean(Outbox.class);
        Stream.generate(() -> outbox.claim(outbox.now(), Duration.ofMinutes(5)))
                .takeWhile(Objects::nonNull)
                .forEach(shop.getBean(Delivery.class)::processRow);
    }

    void advanceTime(Duration time) {
        jdbc.update(
                "UPDATE refund_outbox SET created_at = created_at - %1$d, waiting_since = waiting_since - %1$d, due_at = due_at - %1$d"
                        .formatted(time.toMillis()));
    }

    void age(String column, Duration by) {
        jdbc.update("UPDATE refund_outbox SET %1$s = %1$s - %2$d".formatted(column, by.toMillis()));
    }

    private List<String> rows() {
        return jdbc.queryForList("SELECT name FROM refund_outbox WHERE kind <> 'feed'", String.class);
    }

    void request(String key, long euros) {
        commit(() -> refunds.request(key, "pay", euros(euros)));
    }

    void commit(Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    List<String> notified() {
        return jdbc.queryForList("SELECT what FROM notified ORDER BY id", String.class);
    }

    Health health() {
        return shop.getBean("refundFenceHealthIndicator", HealthIndicator.class).health();
    }

    List<Object> problems() {
        return List.copyOf((List<?>) health().getDetails().get("problems"));
    }

    static NewPayment withEarlier(String key, long euros) {
        return PAYMENT.withEarlierRefunds(List.of(new EarlierRefund(100 * euros, null, null, key)));
    }

    static Money euros(long euros) {
        return new Money(100 * euros, "EUR");
    }
}
