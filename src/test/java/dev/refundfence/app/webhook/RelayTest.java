package dev.refundfence.app.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.refundfence.engine.books.outbox.UndeliveredEvents;
import dev.refundfence.engine.books.outbox.UndeliveredEvents.UndeliveredEvent;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.http.webhook.HttpWebhookSender;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.http.webhook.Receiver.Arrival;
import dev.refundfence.http.webhook.Relay;
import dev.refundfence.http.webhook.Relays;
import dev.refundfence.http.webhook.WebhookSender;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events that a receiver gets, from a real database and over real HTTP. */
@Tag("service")
@Tag("slow")
class RelayTest {

    private final OutboxScene scene = new OutboxScene();
    private final WebhookSender courier = new HttpWebhookSender(Clock.systemUTC(), WebhookSender.TIMEOUT);
    private Receiver receiver;
    private Relay relay;

    @BeforeEach
    void open() throws IOException {
        receiver = Receiver.open();
        relay = scene.relay(receiver, courier);
    }

    @AfterEach
    void close() {
        receiver.close();
        scene.close();
    }

    @Test
    void outgoing_webhooks_arrive_in_order_and_contain_no_personal_data() {
        scene.acceptedAndCancelled("refund-1");
        while (relay.deliverPage()) {}
        assertThat(receiver.arrivals)
                .extracting(arrival -> arrival.json().path("type").asString() + " "
                        + arrival.json().path("data").path("state").asString())
                .containsExactly("refund.accepted ready", "refund.cancelled cancelled");
        Arrival last = receiver.arrivals.getLast();
        assertThat(last.json().propertyNames()).containsExactly("type", "timestamp", "data");
        assertThat(last.json().path("data").path("operation_key").asString()).isEqualTo("refund-1");
        assertThat(last.json().path("data").propertyNames())
                .contains("caller", "payment_id", "amount_minor", "currency", "closed_at")
                .doesNotContain("next_action", "failure_code");
        assertThat(last.body()).doesNotContain("Ann", "ann@");
        assertThat(scene.standings()).containsExactly("refund.accepted delivered 1", "refund.cancelled delivered 1");
    }

    @Test
    void failed_delivery_is_retried_before_the_next_event_is_sent() {
        scene.acceptedAndCancelled("refund-1");
        receiver.behaviour = Receiver.status(500);
        relay.deliverPage();
        assertThat(relay.deliverPage()).isFalse();
        assertThat(scene.standings()).containsExactly("refund.accepted waiting 1", "refund.cancelled waiting 0");
        receiver.behaviour = Receiver.status(204);
        scene.pauseIsOver();
        while (relay.deliverPage()) {}
        assertThat(types()).containsExactly("refund.accepted", "refund.accepted", "refund.cancelled");
        assertThat(receiver.arrivals.get(1)).isEqualTo(receiver.arrivals.get(0));
    }

    @Test
    void event_becomes_undeliverable_after_three_days() {
        scene.acceptedAndCancelled("refund-1");
        receiver.behaviour = Receiver.status(500);
        relay.deliverPage();
        scene.triedForDays(3);
        scene.pauseIsOver();
        relay.deliverPage();
        receiver.behaviour = Receiver.status(204);
        while (relay.deliverPage()) {}
        assertThat(scene.standings()).containsExactly("refund.accepted dead 2", "refund.cancelled delivered 1");
        UndeliveredEvents undelivered = scene.engine.undeliveredEvents;
        List<String> dead = undelivered.undeliverable(null, 10).stream()
                .map(UndeliveredEvent::eventId)
                .toList();
        undelivered.retryUndeliverable(dead, "ann", "the receiver is back");
        while (relay.deliverPage()) {}
        assertThat(scene.standings()).containsExactly("refund.accepted delivered 1", "refund.cancelled delivered 1");
    }

    @Test
    void crash_after_sending_loses_no_event() {
        scene.acceptedAndCancelled("refund-1");
        Relay dies = scene.relay(receiver, (webhook, event) -> {
            courier.send(webhook, event);
            throw new IllegalStateException("killed here");
        });
        dies.deliverPage();
        assertThat(relay.deliverPage()).isFalse();
        scene.holdIsOver();
        while (relay.deliverPage()) {}
        assertThat(types()).containsExactly("refund.accepted", "refund.accepted", "refund.cancelled");
        assertThat(Set.copyOf(receiver.ids())).hasSize(2);
    }

    @Test
    void database_outage_does_not_crash_webhook_delivery() {
        scene.close();
        assertThat(relay.deliverPage()).isFalse();
    }

    @Test
    void events_of_a_refund_arrive_in_order_when_two_instances_deliver_them() throws InterruptedException {
        int refunds = 200;
        int events = 3;
        Set<String> rejected = ConcurrentHashMap.newKeySet();
        receiver.behaviour = exchange -> exchange.sendResponseHeaders(isUnlucky(exchange, rejected) ? 500 : 204, -1);
        List<Relays> instances = Stream.generate(() ->
                        new Relays(List.of(scene.relay(receiver, courier)), age -> {}, new TaskWatch(System::nanoTime)))
                .limit(2)
                .toList();
        instances.forEach(Relays::start);
        for (int number = 1; number <= events; number++) {
            scene.oneMoreEventEach(refunds, number);
            receiver.awaitArrivals(refunds / 2);
        }
        Waits.await().until(() -> {
            boolean isDone = scene.standings().stream().noneMatch(event -> event.contains("waiting"));
            if (!isDone) {
                scene.pauseIsOver();
            }
            return isDone;
        });
        instances.forEach(Relays::stop);
        assertThat(rejected).isNotEmpty();
        assertThat(receiver.ids()).hasSize(refunds * events + rejected.size());
        assertThat(numbersByRefund())
                .hasSize(refunds)
                .allSatisfy((refund, numbers) -> assertThat(numbers).containsExactly(1, 2, 3));
    }

    /** The receiver stores one event in fifty but responds with an error the first time. */
    private static boolean isUnlucky(HttpExchange exchange, Set<String> rejected) {
        String id = exchange.getRequestHeaders().getFirst("webhook-id");
        return id.hashCode() % 50 == 0 && rejected.add(id);
    }

    /** The numbers of each refund's events in order of arrival, without repeats. */
    private Map<Long, List<Integer>> numbersByRefund() {
        return receiver.arrivals.stream()
                .distinct()
                .map(arrival -> arrival.json().path("data"))
                .collect(Collectors.groupingBy(
                        data -> data.path("job").asLong(),
                        TreeMap::new,
                        Collectors.mapping(data -> data.path("number").asInt(), Collectors.toList())));
    }

    private List<String> types() {
        return receiver.arrivals.stream()
                .map(arrival -> arrival.json().path("type").asString())
                .toList();
    }
}
