package dev.refundfence.ledger.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.webhook.DueEvent;
import dev.refundfence.http.webhook.HttpWebhookSender;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Webhook delivery on a real database and over real HTTP. */
@Tag("service")
@Tag("slow")
class RelayRulesTest {

    private final TestLedger ledger = TestLedger.shared();
    private final WebhookSender sender = new HttpWebhookSender(Clock.systemUTC(), WebhookSender.TIMEOUT);
    private LedgerClient caller;
    private EventRows rows;
    private Receiver receiver;

    @BeforeEach
    void open() throws IOException {
        caller = LedgerClient.withWallet(ledger, 10_000);
        rows = new EventRows(ledger, caller.caller());
        receiver = Receiver.open();
        caller.debit("pay-1", 1000);
    }

    @AfterEach
    void close() {
        receiver.close();
    }

    private Relay relay(WebhookSender by) {
        return new Relay(caller.caller(), receiver.webhook(), ledger.events().forCaller(caller.caller()), by);
    }

    private void round() {
        relay(sender).deliverPage();
    }

    private void refunds(int count) {
        for (int i = 1; i <= count; i++) {
            caller.refund("refund-" + i, "pay-1", 1);
        }
    }

    @Test
    void webhook_is_sent_once_for_refund_and_never_for_debit() throws SQLException {
        caller.refund("refund-1", "pay-1", 300);
        caller.refund("refund-1", "pay-1", 300);
        round();
        round();
        assertThat(receiver.arrivals).hasSize(1);
        assertThat(receiver.arrivals.getFirst().body())
                .matches("\\{\"type\":\"refund.succeeded\",\"timestamp\":\"20[0-9T:.-]+Z\",\"data\":\\{.*}}");
        assertThat(receiver.arrivals.getFirst().json().path("data").toString())
                .isEqualTo("{\"tx_id\":\"refund-1\",\"ref_tx\":\"pay-1\",\"account_id\":\"w\",\"amount_minor\":300,"
                        + "\"refunded_minor\":300,\"currency\":\"TWD\",\"status\":\"OK\"}");
        assertThat(rows.states()).containsExactly("delivered 1 -");
    }

    @Test
    void rejected_refund_sends_failure_webhook() {
        caller.refund("refund-1", "pay-1", 1001);
        round();
        assertThat(receiver.arrivals.getFirst().json().path("type").asString()).isEqualTo("refund.failed");
        assertThat(receiver.arrivals
                        .getFirst()
                        .json()
                        .path("data")
                        .path("status")
                        .asString())
                .isEqualTo("EXCEEDS_REFUNDABLE");
        assertThat(receiver.arrivals
                        .getFirst()
                        .json()
                        .path("data")
                        .path("refunded_minor")
                        .asLong())
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 410, 304})
    void webhook_is_retried_with_same_id_and_body_after_error_status(int status) throws SQLException {
        refunds(1);
        receiver.behaviour = Receiver.status(status);
        round();
        assertThat(rows.states()).containsExactly("put off 1 HTTP " + status);
        round();
        assertThat(receiver.arrivals).hasSize(1);
        rows.makeDue();
        receiver.behaviour = Receiver.status(200);
        round();
        assertThat(rows.states()).containsExactly("delivered 2 -");
        assertThat(receiver.arrivals.getLast()).isEqualTo(receiver.arrivals.getFirst());
    }

    @Test
    void redirect_is_not_followed() throws Exception {
        refunds(1);
        try (Receiver elsewhere = Receiver.open()) {
            receiver.behaviour = Receiver.redirect(elsewhere.address());
            round();
            assertThat(elsewhere.arrivals).isEmpty();
            assertThat(rows.states()).containsExactly("put off 1 HTTP 307");
        }
    }

    @Test
    void webhook_is_retried_after_timeout() throws Exception {
        refunds(1);
        CompletableFuture<Void> end = new CompletableFuture<>();
        receiver.behaviour = Receiver.after(end);
        relay(new HttpWebhookSender(Clock.systemUTC(), Duration.ofSeconds(1))).deliverPage();
        assertThat(rows.states()).containsExactly("put off 1 no response within 1 s");
        end.complete(null);
        rows.makeDue();
        round();
        assertThat(rows.states()).containsExactly("delivered 2 -");
        assertThat(new HashSet<>(receiver.ids())).hasSize(1);
    }

    @Test
    void webhook_is_retried_when_receiver_is_unreachable() throws SQLException {
        refunds(1);
        receiver.close();
        round();
        assertThat(rows.states()).containsExactly("put off 1 no response: ConnectException");
    }

    @Test
    void webhook_sender_does_not_read_endless_response_body() throws SQLException {
        refunds(1);
        receiver.behaviour = Receiver.endlessly();
        round();
        assertThat(rows.states()).containsExactly("delivered 1 -");
    }

    @Test
    void two_webhook_senders_never_deliver_same_event_concurrently() throws Exception {
        refunds(Relay.PAGE_SIZE + 5);
        CompletableFuture<Void> sent = new CompletableFuture<>();
        WebhookSender waits = (webhook, event) -> {
            WebhookSender.DeliveryResult tried = sender.send(webhook, event);
            sent.join();
            return tried;
        };
        CompletableFuture<Boolean> first = inBackground(relay(waits));
        receiver.awaitArrivals(Relay.PAGE_SIZE);
        round();
        assertThat(receiver.ids()).hasSize(Relay.PAGE_SIZE + 5).doesNotHaveDuplicates();
        round();
        sent.complete(null);
        assertThat(first.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(receiver.ids()).hasSize(Relay.PAGE_SIZE + 5);
        assertThat(Set.copyOf(rows.states())).containsExactly("delivered 1 -");
    }

    @Test
    void webhook_sender_skips_events_locked_by_another_sender() throws SQLException {
        refunds(2);
        try (Connection other = ledger.session();
                Statement statement = other.createStatement()) {
            statement.execute("SELECT * FROM webhook_events WHERE caller = '" + caller.caller()
                    + "' ORDER BY next_try_at LIMIT 1 FOR UPDATE");
            round();
            assertThat(receiver.arrivals).hasSize(1);
        }
        round();
        assertThat(receiver.ids()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void webhook_is_resent_after_sender_crashes() throws SQLException {
        refunds(1);
        relay((webhook, event) -> {
                    sender.send(webhook, event);
                    throw new IllegalStateException("killed here");
                })
                .deliverPage();
        assertThat(rows.states()).containsExactly("put off 1 -");
        round();
        assertThat(receiver.arrivals).hasSize(1);
        rows.makeDue();
        round();
        assertThat(receiver.ids()).hasSize(2);
        assertThat(new HashSet<>(receiver.arrivals)).hasSize(1);
        assertThat(rows.states()).containsExactly("delivered 2 -");
    }

    @Test
    void stale_webhook_sender_cannot_mark_a_delivery_as_failed() throws SQLException {
        refunds(1);
        DueEvent late = take().getFirst();
        rows.makeDue();
        DueEvent second = take().getFirst();
        ledger.events().forCaller(caller.caller()).retryLater(late, "late", Duration.ZERO);
        ledger.events().forCaller(caller.caller()).markDead(late, "late");
        assertThat(rows.states()).containsExactly("put off 2 -");
        ledger.events().forCaller(caller.caller()).markDelivered(late);
        ledger.events().forCaller(caller.caller()).retryLater(second, "late", Duration.ZERO);
        assertThat(rows.states()).containsExactly("delivered 2 -");
    }

    @Test
    void webhook_is_abandoned_after_failing_for_three_days() throws SQLException {
        refunds(1);
        rows.makeOld(3);
        receiver.behaviour = Receiver.status(500);
        round();
        assertThat(rows.states()).containsExactly("dead 1 HTTP 500");
        round();
        assertThat(receiver.arrivals).hasSize(1);
    }

    @Test
    void caller_never_receives_webhooks_of_another_caller() throws SQLException {
        LedgerClient other = LedgerClient.withWallet(ledger, 1000);
        other.refund("refund-1", "pay-1", 300);
        round();
        assertThat(receiver.arrivals).isEmpty();
        assertThat(new EventRows(ledger, other.caller()).states()).containsExactly("due 0 -");
    }

    @Test
    void webhook_events_older_than_retention_period_are_deleted() throws SQLException {
        refunds(1);
        rows.makeOld(20);
        ledger.events().prune(Duration.ofDays(21));
        assertThat(rows.states()).hasSize(1);
        ledger.events().prune(Duration.ofDays(19));
        assertThat(rows.states()).isEmpty();
    }

    private List<DueEvent> take() {
        return ledger.events().forCaller(caller.caller()).takeDue(1, Relay.LEASE);
    }

    private static CompletableFuture<Boolean> inBackground(Relay relay) {
        return CompletableFuture.supplyAsync(relay::deliverPage, Thread::startVirtualThread);
    }
}
