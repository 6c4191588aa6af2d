package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.standardwebhooks.Webhook;
import dev.refundfence.client.Cancellation;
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
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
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

/** Tests the outbox in a Spring Boot application, with a real database and the fake Refund Fence. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
abstract class OutboxSuite {

    private static final String EVENTS_SECRET = "whsec_" + "A".repeat(32);
    private static final NewPayment PAYMENT = new NewPayment("pay", "stripe", "pi_1", euros(100));

    private final BlockingQueue<Refund> calls = new LinkedBlockingQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    volatile FakeRefundClient service;
    private volatile Consumer<Refund> inListener;
    private final List<String> rejections = new CopyOnWriteArrayList<>();
    private volatile Consumer<Rejection> inRejectionListener;
    private volatile String traceOfRequest;
    private volatile boolean isStatusUnreachable;
    private List<String> database;
    ConfigurableApplicationContext shop;
    private Refunds refunds;
    private OutboxRelay relay;
    private JdbcTemplate jdbc;
    private TransactionTemplate transaction;

    @EnableAutoConfiguration
    static class Shop {}

    /** The URL, user and password of an empty schema. */
    abstract List<String> database() throws Exception;

    void stopDatabase() throws Exception {}

    private ConfigurableApplicationContext start(List<String> database, String... settings) {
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
    void refund_is_sent_with_trace_id_of_original_request() {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        TraceParent.runIn(trace, () -> commit(() -> refunds.request("traced", "pay", euros(30))));

        relay.drain();

        assertThat(traceOfRequest).isEqualTo(trace);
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
    void health_check_reports_rejected_credentials_until_they_are_fixed() {
        service.rejectCredentials(true);
        request("one", 30);
        relay.drain();
        assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");
        assertThat(problems()).asString().contains("rejected the signature");

        service.rejectCredentials(false);
        relay.drain();

        assertThat(notified()).containsExactly("one SUCCEEDED");
        assertThat(health().getStatus().getCode()).isEqualTo("UP");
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
    void immediately_paid_refund_needs_three_api_calls() {
        relay.drain();
        requests.clear();
        request("one", 30);

        runRelayFor(Duration.ofDays(400));

        assertThat(requests.size()).as("%s", requests).isEqualTo(3);
    }

    @Test
    void refund_in_review_is_rarely_polled() {
        relay.drain();
        requests.clear();
        service.sendToReview("one");
        request("one", 30);

        runRelayFor(Duration.ofDays(1));

        assertThat(requests.size()).isBetween(2, 12);
    }

    @Test
    void refund_that_waited_in_the_outbox_is_polled_within_ten_seconds() {
        service.sendToReview("one");
        request("one", 30);
        advanceTime(Duration.ofSeconds(25));
        processDueRows();
        service.succeed("one");

        advanceTime(Duration.ofSeconds(10));
        processDueRows();

        assertThat(calls).map(Refund::state).containsExactly(Refund.State.SUCCEEDED);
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
    void outbox_does_not_fetch_status_again_after_notifying_listeners() {
        startFeed();
        request("one", 30);
        processDueRows();
        requests.clear();

        advanceTime(Duration.ofMinutes(1));
        processDueRows();

        assertThat(requests).containsOnly("outcomes");
    }

    @Test
    void listeners_are_notified_once_outcomes_endpoint_is_available_again() {
        startFeed();
        request("one", 30);
        processDueRows();
        service.returnRefund("one");
        service.rejectCredentials(true);
        advanceTime(Duration.ofMinutes(1));
        processDueRows();
        assertThat(problems()).singleElement().asString().contains("feed outcomes", "rejected the signature");

        service.rejectCredentials(false);
        service.loseNextResponse();
        runRelayFor(Duration.ofMinutes(6));

        assertThat(notified()).containsExactly("one SUCCEEDED", "one RETURNED");
        assertThat(health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void after_missed_events_old_refunds_are_rechecked_after_new_refunds() {
        request("one", 30);
        processDueRows();
        service.returnRefund("one");
        Outbox outbox = shop.getBean(Outbox.class);
        outbox.addFeedIfMissing();
        shop.getBean(Delivery.class).processRow(outbox.claim(Long.MAX_VALUE, Duration.ZERO));
        advanceTime(Duration.ofSeconds(1));
        request("two", 30);

        processDueRows();

        assertThat(notified()).containsExactly("one SUCCEEDED", "two SUCCEEDED", "one RETURNED");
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
    void listener_receives_every_change_of_final_state() {
        service.sendToReview("one");
        request("one", 30);
        relay.drain();
        assertThat(notified()).isEmpty();

        for (Consumer<String> change :
                List.<Consumer<String>>of(service::succeed, service::returnRefund, service::payAnotherWay)) {
            change.accept("one");
            relay.drain();
        }

        assertThat(notified()).containsExactly("one SUCCEEDED", "one RETURNED", "one PAID_ANOTHER_WAY");
    }

    @Test
    void refund_can_be_cancelled_while_in_outbox() {
        request("one", 30);

        assertThat(service.cancel("one")).isEqualTo(Cancellation.CANCELLED);
        relay.drain();

        assertThat(notified()).containsExactly("one CANCELLED");
        assertThat(service.paidRefunds()).isEmpty();
    }

    @Test
    void excessive_amount_fails_refund_but_invalid_request_stays_in_outbox() {
        request("too-much", 101);
        commit(() -> refunds.request("dollars", "pay", new Money(100, "USD")));
        commit(() -> refunds.request("early", "unregistered", euros(1)));

        relay.drain();
        relay.drain();

        assertThat(calls).map(Refund::failureCode).containsExactly("exceeds_refundable");
        assertThat(problems()).hasSize(2).asString().contains("dollars: currency_mismatch", "early: payment_unknown");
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
    void rejection_listener_is_retried_and_can_correct_the_request() {
        commit(() -> refunds.request("one", "pay", new Money(3_000, "USD")));
        inRejectionListener = rejection -> {
            throw new IllegalStateException("not now");
        };
        relay.drain();

        inRejectionListener = rejection -> refunds.request("one", "pay", euros(30));
        relay.drain();
        processDueRows();

        assertThat(rejections).containsExactly("one currency_mismatch");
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
    void rejected_request_that_is_then_cancelled_is_reported_as_cancelled() {
        commit(() -> refunds.request(NewRefund.remainingBalance("one", "unregistered", "EUR")));
        relay.drain();

        service.cancel("one");
        relay.drain();
        relay.recheck("one");
        relay.drain();

        assertThat(rejections).containsExactly("one payment_unknown");
        assertThat(notified()).containsExactly("one CANCELLED");
        assertThat(problems()).isEmpty();
        requests.clear();
        relay.drain();
        assertThat(requests).isEmpty();
    }

    @Test
    void rejected_request_is_retried_with_backoff_until_corrected() {
        commit(() -> refunds.request("one", "pay", new Money(3_000, "USD")));

        runRelayFor(Duration.ofMinutes(11));
        assertThat(requests).filteredOn("request"::equals).hasSize(5);

        request("one", 30);
        processDueRows();
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void refund_for_unregistered_payment_is_retried_hourly() {
        commit(() -> refunds.request("one", "late", euros(30)));
        processDueRows();
        advanceTime(Duration.ofDays(30));
        requests.clear();

        runRelayFor(Duration.ofMinutes(150));
        assertThat(requests).filteredOn("request"::equals).hasSize(3);

        service.register(new NewPayment("late", "stripe", "pi_late", euros(100)));
        runRelayFor(Duration.ofHours(1));
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void manual_recheck_retries_request_without_waiting_for_backoff() {
        commit(() -> refunds.request("one", "late", euros(30)));
        processDueRows();
        service.register(new NewPayment("late", "stripe", "pi_late", euros(100)));

        relay.recheck("one");
        processDueRows();

        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void outbox_retries_with_backoff_when_its_secret_is_wrong() {
        processDueRows();
        service.rejectCredentials(true);
        request("one", 30);

        runRelayFor(Duration.ofMinutes(11));

        assertThat(requests).filteredOn("request"::equals).hasSize(5);
    }

    @Test
    void outbox_retries_with_backoff_when_refund_status_is_unreadable() {
        isStatusUnreachable = true;
        request("one", 30);

        runRelayFor(Duration.ofMinutes(11));
        assertThat(requests).filteredOn("request"::equals).hasSize(5);

        isStatusUnreachable = false;
        runRelayFor(Duration.ofHours(1));
        assertThat(notified()).containsExactly("one SUCCEEDED");
        assertThat(service.paidRefunds()).hasSize(1);
    }

    @Test
    void double_click_refunds_once_and_remaining_balance_stays_refundable() {
        for (String click : List.of("first", "second")) {
            commit(() -> refunds.request(new NewRefund(click, PAYMENT, euros(30)).ifRefundableIs(euros(100))));
            relay.drain();
        }
        commit(() -> refunds.request(NewRefund.remainingBalance("rest", "pay", "EUR")));
        commit(() -> refunds.request(NewRefund.remainingBalance("rest", "pay", "EUR")));
        relay.drain();

        assertThat(notified()).containsExactly("first SUCCEEDED", "second FAILED", "rest SUCCEEDED");
        assertThat(service.paidRefunds()).map(NewRefund::amount).containsExactly(euros(30), euros(70));
        assertThat(problems()).isEmpty();
    }

    @Test
    void provider_specific_fields_are_sent_and_cannot_be_changed_later() {
        var request = new NewRefund("one", "pay", euros(30))
                .withProviderFields(Map.of("lineItems", List.of(Map.of("quantity", 1))));
        commit(() -> refunds.request(request));
        commit(() -> refunds.request(request));
        assertThatThrownBy(() -> request("one", 30)).isInstanceOf(KeyReusedException.class);

        relay.drain();

        assertThat(service.paidRefunds()).containsExactly(request);
    }

    @Test
    void reused_key_with_different_provider_fields_conflicts() {
        var request = new NewRefund("one", "pay", euros(30));
        service.register(PAYMENT);
        service.request(request);
        commit(() -> refunds.request(request.withProviderFields(Map.of("reverse_transfer", true))));

        relay.drain();

        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().contains("operation_key_conflict");
    }

    @Test
    void outbox_row_keeps_provider_specific_fields_and_expected_balance() {
        NewRefund request = new NewRefund("one", "pay", euros(30))
                .withProviderFields(Map.of("reverse_transfer", true))
                .ifRefundableIs(euros(100));

        assertThat(OutboxJson.parseRefund(OutboxJson.toJson(request))).isEqualTo(request);
    }

    @Test
    void operation_key_can_be_reused_only_to_correct_invalid_request() {
        commit(() -> refunds.request("dollars", "pay", new Money(100, "USD")));
        commit(() -> refunds.request("early", "unregistered", euros(1)));
        relay.drain();

        assertThatThrownBy(() -> request("early", 1)).isInstanceOf(KeyReusedException.class);
        request("dollars", 1);
        relay.drain();

        assertThat(notified()).containsExactly("dollars SUCCEEDED");
        assertThatThrownBy(() -> request("dollars", 2)).isInstanceOf(KeyReusedException.class);
    }

    @Test
    void reused_key_with_different_amount_conflicts() {
        service.register(PAYMENT);
        service.request(new NewRefund("one", "pay", euros(29)));
        request("one", 30);

        relay.drain();

        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().contains("operation_key_conflict");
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
    void refund_waits_for_pending_payment_registrations() {
        relay.drain();
        commit(() -> {
            refunds.request("old", "pay", euros(30));
            refunds.request("large", "pay", euros(120));
            refunds.register(withEarlier("old", 30));
            refunds.register(new NewPayment("pay", "stripe", "pi_1", euros(150)));
            refunds.register(PAYMENT);
        });
        service.setProviderDown(true);
        relay.drain();
        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().startsWith("payment pay: provider_unavailable");

        service.setProviderDown(false);
        relay.drain();

        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactly("large");
        assertThat(notified()).containsExactlyInAnyOrder("old SUCCEEDED", "large SUCCEEDED");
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
    void refund_by_provider_payment_id_survives_provider_outage() {
        var byProvidersId = new NewPayment("stripe", "pi_1");
        service.setCapturedTotal("pi_1", euros(100));
        relay.drain();
        commit(() -> {
            refunds.request(new NewRefund("fits", byProvidersId, euros(30)));
            refunds.request(new NewRefund("too-much", byProvidersId, euros(101)));
        });
        service.setProviderDown(true);
        relay.drain();
        assertThat(problems()).hasSize(2).asString().contains("fits: provider_unavailable");

        service.setProviderDown(false);
        relay.drain();

        assertThat(service.paidRefunds()).containsExactly(new NewRefund("fits", "pay", euros(30)));
        assertThat(notified()).containsExactlyInAnyOrder("fits SUCCEEDED", "too-much FAILED");
        assertThat(problems()).isEmpty();
    }

    @Test
    void reused_key_with_different_payment_conflicts() {
        service.register(PAYMENT);
        service.request(new NewRefund("one", "pay", euros(30)));
        commit(() ->
                refunds.request(new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_2", euros(50)), euros(30))));

        relay.drain();

        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().contains("operation_key_conflict");
    }

    @Test
    void mistyped_payment_can_be_corrected_only_after_rejection() {
        service.setCapturedTotal("pi_2", euros(50));
        var right = new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_2", null), euros(30));
        commit(() ->
                refunds.request(new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_typo", null), euros(30))));
        assertThatThrownBy(() -> commit(() -> refunds.request(right))).isInstanceOf(KeyReusedException.class);
        relay.drain();

        commit(() -> refunds.request(right));
        relay.drain();

        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void repeated_request_can_declare_that_refund_was_already_paid() {
        commit(() -> refunds.request(new NewRefund("old", PAYMENT, euros(30))));
        commit(() -> refunds.request(new NewRefund("old", withEarlier("old", 30), euros(30))));

        relay.drain();

        assertThat(service.paidRefunds()).isEmpty();
        assertThat(notified()).containsExactly("old SUCCEEDED");
    }

    @Test
    void outbox_row_keeps_all_payment_fields() {
        var payment = new NewPayment(
                "pay",
                "stripe",
                "acct_1",
                "pi_1",
                null,
                List.of(
                        new EarlierRefund(3_000, Instant.parse("2026-06-14T09:30:00Z"), "re_1", "old"),
                        new EarlierRefund(1, null, null, null),
                        new EarlierRefund(2, null, null, null, true)),
                "acct_seller");
        var request = new NewRefund("one", payment, euros(30))
                .withReason("broken", Map.of("ticket", "7"))
                .asBulk();

        assertThat(OutboxJson.parseRefund(OutboxJson.toJson(request)))
                .isEqualTo(request)
                .extracting(NewRefund::payment)
                .isEqualTo(payment);
    }

    @Test
    void corrupt_row_or_failing_listener_does_not_block_other_refunds() {
        List.of("damaged", "unwelcome", "fine").forEach(key -> request(key, 10));
        jdbc.update("UPDATE refund_outbox SET body = '{' WHERE name = 'damaged'");
        inListener = refund -> {
            if (refund.key().equals("unwelcome")) {
                throw new IllegalStateException("about Miller");
            }
        };
        relay.drain();
        assertThat(notified()).containsExactly("fine SUCCEEDED");
        assertThat(problems()).hasSize(2).asString().doesNotContain("Miller");

        inListener = refund -> {};
        requests.clear();
        relay.drain();

        assertThat(notified()).containsExactly("fine SUCCEEDED", "unwelcome SUCCEEDED");
        assertThat(requests).doesNotContain("request");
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
    void refund_lost_by_service_is_not_resent_automatically() {
        service.sendToReview("open");
        service.fail("ended", "declined");
        request("open", 30);
        request("ended", 20);
        relay.drain();
        service = new FakeRefundClient();
        relay.drain();
        assertThat(service.paidRefunds()).as("it may have been cancelled").isEmpty();
        jdbc.update("UPDATE refund_outbox SET delivered = FALSE WHERE name = 'open'");
        relay.drain();
        relay.drain();
        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactly("open");
        assertThat(problems()).singleElement().asString().contains("refund ended", "no longer has this refund");
    }

    @Test
    void health_check_reports_outbox_row_that_waits_too_long() {
        assertThat(health().getStatus().getCode()).isEqualTo("UP");

        age("waiting_since", Duration.ofMinutes(6));

        assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");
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

    @Test
    void another_application_instance_can_send_refund_and_receive_its_webhook() throws Exception {
        request("one", 30);
        try (var other = start(database)) {
            assertThat(calls.take().state()).isEqualTo(Refund.State.SUCCEEDED);
            // Stop polling, so that only the event can cause the next read.
            jdbc.update("UPDATE refund_outbox SET due_at = NULL");
            service.returnRefund("one");

            assertThat(post(other, "whsec_" + "B".repeat(32))).isEqualTo(401);
            assertThat(post(other, EVENTS_SECRET)).isEqualTo(204);

            assertThat(calls.take().state()).isEqualTo(Refund.State.RETURNED);
        }
    }

    private static int post(ConfigurableApplicationContext shop, String secret) throws Exception {
        String event = "{\"type\":\"refund.returned\",\"data\":{\"operation_key\":\"one\"}}";
        long now = Instant.now().getEpochSecond();
        String port = shop.getEnvironment().getProperty("local.server.port");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + EventEndpoint.PATH))
                                    .headers("webhook-id", "e1", "webhook-timestamp", "" + now)
                                    .header("webhook-signature", new Webhook(secret).sign("e1", now, event))
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(event))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    private boolean isMysql() {
        return database.get(0).startsWith("jdbc:mysql");
    }

    private void finishAYearAgo() {
        age("created_at", Duration.ofDays(500));
        relay.drain();
        age("finished_at", Duration.ofDays(366));
    }

    private void startFeed() {
        shop.getBean(Outbox.class).addFeedIfMissing();
        processDueRows();
    }

    /** Simulates the passage of time, and processes each row when it becomes due. */
    private void runRelayFor(Duration time) {
        for (Duration left = time; !left.isZero(); ) {
            processDueRows();
            Long next = jdbc.queryForObject("SELECT MIN(due_at) FROM refund_outbox", Long.class);
            long untilNext = next == null
                    ? Long.MAX_VALUE
                    : Math.max(0, next - shop.getBean(Outbox.class).now());
            Duration step = Duration.ofMillis(Math.min(untilNext, left.toMillis()));
            advanceTime(step);
            left = left.minus(step);
        }
    }

    /** Unlike {@code drain()}, takes only the rows that are due, and in the relay's order. */
    private void processDueRows() {
        Outbox outbox = shop.getBean(Outbox.class);
        Stream.generate(() -> outbox.claim(outbox.now(), Duration.ofMinutes(5)))
                .takeWhile(Objects::nonNull)
                .forEach(shop.getBean(Delivery.class)::processRow);
    }

    private void advanceTime(Duration time) {
        jdbc.update(
                "UPDATE refund_outbox SET created_at = created_at - %1$d, waiting_since = waiting_since - %1$d, due_at = due_at - %1$d"
                        .formatted(time.toMillis()));
    }

    private void age(String column, Duration by) {
        jdbc.update("UPDATE refund_outbox SET %1$s = %1$s - %2$d".formatted(column, by.toMillis()));
    }

    private List<String> rows() {
        return jdbc.queryForList("SELECT name FROM refund_outbox WHERE kind <> 'feed'", String.class);
    }

    private void request(String key, long euros) {
        commit(() -> refunds.request(key, "pay", euros(euros)));
    }

    private void commit(Runnable work) {
        transaction.executeWithoutResult(status -> work.run());
    }

    private List<String> notified() {
        return jdbc.queryForList("SELECT what FROM notified ORDER BY id", String.class);
    }

    private Health health() {
        return shop.getBean("refundFenceHealthIndicator", HealthIndicator.class).health();
    }

    private List<Object> problems() {
        return List.copyOf((List<?>) health().getDetails().get("problems"));
    }

    private static NewPayment withEarlier(String key, long euros) {
        return PAYMENT.withEarlierRefunds(List.of(new EarlierRefund(100 * euros, null, null, key)));
    }

    private static Money euros(long euros) {
        return new Money(100 * euros, "EUR");
    }
}
