package dev.refundfence.app.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.Stack;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Delivery of events from a running application, when the receiver fails. */
@EndToEndTest
@Tag("slow")
public class EventsIT {

    private static final String CALLER = "told-shop";

    private static Receiver receiver;
    private static Stack stack;
    private static Shop shop;
    private static OperatorProbe operators;

    @BeforeAll
    static void start() {
        receiver = SharedStack.RECEIVER;
        stack = SharedStack.STACK;
        shop = Shop.at(stack, CALLER);
        operators = new OperatorProbe(stack);
    }

    /** The receiver's injected failures must not affect other tests' events. */
    @BeforeEach
    void awaitEarlierEvents() {
        shop.awaitNoDueWork();
        shop.awaitZero("events that wait", shop::waitingEvents);
    }

    @AfterAll
    static void stop() {
        shop.close();

        receiver.behaviour = Receiver.status(204);
    }

    @Test
    void event_that_was_given_up_is_listed_and_sent_once_more_by_an_operator() {
        receiver.behaviour = Receiver.status(503);
        asksFor("dead-1");
        shop.await("a first delivery", "dead-1", () -> heard(receiver, "dead-1").contains("refund.accepted"));
        shop.backdateEvents("3 DAY");
        shop.await("a dead event", "dead-1", () -> !listed("dead").isEmpty());
        receiver.behaviour = Receiver.status(204);

        JsonNode dead = listed("dead").getFirst();
        assertThat(dead.toString()).contains("refund.accepted", "HTTP 503");
        String body = "{\"event_ids\":[" + dead.required("event_id") + "],\"reason\":\"it is back\"}";
        assertThat(operators
                        .post(stack.operators().first(), "/events/redrive", body)
                        .text("redriven"))
                .isEqualTo("1");
        // No event waits either while the refund is still open and its last event is not written yet.
        shop.awaitState("dead-1", "succeeded");
        shop.await("the end of all waiting", "dead-1", () -> listed("waiting").isEmpty());
        assertThat(listed("dead")).isEmpty();
        assertThat(heard(receiver, "dead-1")
                        .subList(2, heard(receiver, "dead-1").size()))
                .contains("refund.accepted", "refund.succeeded");
    }

    /** The undelivered events of the refund dead-1. */
    private static List<JsonNode> listed(String state) {
        return operators
                .get("/events?limit=500&state=" + state)
                .body()
                .required("items")
                .valueStream()
                .filter(event -> event.path("operation_key").asString("").equals("dead-1"))
                .toList();
    }

    private static void asksFor(String key) {
        shop.capture("pay-" + key, 700, "TWD");
        shop.refunds().request(new NewRefund(key, "pay-" + key, new Money(700, "TWD")));
    }

    /** The types of the events received for this refund, including duplicates. */
    public static List<String> heard(Receiver receiver, String key) {
        return receiver.arrivals.stream()
                .map(Receiver.Arrival::json)
                .filter(event ->
                        event.path("data").path("operation_key").asString().equals(key))
                .map(event -> event.path("type").asString())
                .toList();
    }
}
