package dev.refundfence.app.run;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.cli.ExitStatus;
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

/** Delivery of events from a running application, when the receiver fails. */
@EndToEndTest
@Tag("slow")
class EventsIT {

    private static final String SCOPE = "told-shop";

    private static Receiver receiver;
    private static Stack stack;
    private static Shop shop;
    private static CommandFixture house;

    @BeforeAll
    static void start() {
        receiver = SharedStack.RECEIVER;
        stack = SharedStack.STACK;
        shop = Shop.at(stack, SCOPE);
        house = new CommandFixture(SharedStack.HOME, stack.addresses());
    }

    /** The receiver's injected failures must not affect other tests' events. */
    @BeforeEach
    void awaitEarlierEvents() {
        shop.awaitIdle();
        shop.awaitZero("events that wait", shop::waitingEvents);
    }

    @AfterAll
    static void stop() {
        house.close();
        shop.close();

        receiver.behaviour = Receiver.status(204);
    }

    @Test
    void event_that_was_given_up_is_listed_and_sent_once_more_by_the_command_line() {
        receiver.behaviour = Receiver.status(503);
        asksFor("dead-1");
        awaitsHeard("dead-1", "refund.accepted");
        shop.backdateEvents("3 DAY");
        shop.await("a dead event", "dead-1", () -> refunds("events").contains("dead-1"));
        receiver.behaviour = Receiver.status(204);

        assertThat(refunds("events")).contains("refund.accepted", "HTTP 503", "exit " + ExitStatus.DONE);
        assertThat(refunds("events", "--redrive", "all")).contains("--reason", "exit " + ExitStatus.USAGE);
        assertThat(refunds("events", "--redrive", "all", "--reason", "it is back"))
                .contains("sent once more: 1", "exit " + ExitStatus.DONE);

        shop.await(
                "the end of all waiting",
                "dead-1",
                () -> !refunds("events", "--state", "waiting").contains("dead-1"));
        assertThat(refunds("events")).doesNotContain("dead-1");
        assertThat(heard(receiver, "dead-1")
                        .subList(2, heard(receiver, "dead-1").size()))
                .contains("refund.accepted", "refund.succeeded");
    }

    private static void asksFor(String key) {
        shop.capture("pay-" + key, 700, "TWD");
        shop.refunds().request(new NewRefund(key, "pay-" + key, new Money(700, "TWD")));
    }

    private static void awaitsHeard(String key, String... types) {
        shop.await(List.of(types) + " heard", key, () -> heard(receiver, key).equals(List.of(types)));
    }

    /** The types of the events received for this refund, including duplicates. */
    static List<String> heard(Receiver receiver, String key) {
        return receiver.arrivals.stream()
                .map(Receiver.Arrival::json)
                .filter(event ->
                        event.path("data").path("operation_key").asString().equals(key))
                .map(event -> event.path("type").asString())
                .toList();
    }
}
