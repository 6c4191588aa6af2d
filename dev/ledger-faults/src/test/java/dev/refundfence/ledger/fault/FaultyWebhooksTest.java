package dev.refundfence.ledger.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks that are early, late, repeated or lost. */
@Tag("service")
@Tag("slow")
class FaultyWebhooksTest {

    // Each test has a caller, a receiver and keys of its own: the fault of a key outlives its plan.
    private static final Map<String, Receiver> RECEIVERS = new HashMap<>();

    private static TestLedger ledger;

    private Receiver receiver;
    private FaultClient client;

    @BeforeAll
    static void start() throws IOException {
        List<String> settings = new ArrayList<>(List.of("--spring.profiles.active=test"));
        for (String caller : List.of("first", "never", "twice", "late")) {
            Receiver opened = Receiver.open();
            RECEIVERS.put(caller, opened);
            settings.add("--ledger.callers." + caller + ".secrets=" + TestLedger.SECRET);
            settings.add("--ledger.callers." + caller + ".webhook.url=" + opened.address());
            settings.add("--ledger.callers." + caller + ".webhook.secret=" + Receiver.SECRET);
        }
        ledger = TestLedger.start(DatabaseServer.shared().freshSchema(), settings.toArray(String[]::new));
    }

    @AfterAll
    static void stop() {
        ledger.close();
        RECEIVERS.values().forEach(Receiver::close);
    }

    @Test
    void webhook_can_arrive_before_response() {
        callAs("first");
        client.plan("{'do':'webhook_first','for_key':'first-1'}");
        client.refund("first-1");
        assertThat(told()).containsExactly("first-1");
    }

    @Test
    void dropped_webhook_does_not_block_next_webhook() throws InterruptedException {
        callAs("never");
        client.plan("{'do':'webhook_never','for_key':'never-1'}");
        client.refund("never-1");
        client.refund("never-2");
        receiver.awaitArrivals(1);
        assertThat(told()).containsExactly("never-2");
    }

    @Test
    void duplicate_webhook_has_same_id() throws InterruptedException {
        callAs("twice");
        client.plan("{'do':'webhook_twice','for_key':'twice-1'}");
        client.refund("twice-1");
        receiver.awaitArrivals(2);
        assertThat(receiver.ids()).hasSize(2);
        assertThat(receiver.ids().getFirst()).isEqualTo(receiver.ids().getLast());
    }

    @Test
    void delayed_webhook_arrives_out_of_order() throws InterruptedException {
        callAs("late");
        client.plan("{'do':'webhook_late','for_key':'late-1'}");
        client.refund("late-1");
        client.refund("late-2");
        receiver.awaitArrivals(2);
        assertThat(told()).containsExactly("late-2", "late-1");
    }

    private void callAs(String caller) {
        receiver = RECEIVERS.get(caller);
        client = new FaultClient(new LedgerClient(ledger, caller));
        client.caller().open("w", 1000);
        client.caller().debit("pay-1", 500);
    }

    private List<String> told() {
        return receiver.arrivals.stream()
                .map(arrival -> arrival.json().path("data").path("tx_id").asString())
                .toList();
    }
}
