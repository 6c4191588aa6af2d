package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.refundfence.engine.StoreFixture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ChatNotifierTest {

    private final StoreFixture store = StoreFixture.shared();
    private final Map<String, Long> inbox = new HashMap<>();
    private final List<String> notices = new CopyOnWriteArrayList<>();
    private final HttpServer chat = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final ChatNotifier notifier = instance(() -> Map.copyOf(inbox));

    private volatile int status = 200;

    ChatNotifierTest() throws IOException {
        chat.createContext("/hook", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            if (status == 200) {
                notices.add(body);
            }
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        chat.start();
    }

    @AfterEach
    void stop() {
        chat.stop(0);
        store.close();
    }

    private ChatNotifier instance(Supplier<Map<String, Long>> entries) {
        String webhook = "http://localhost:" + chat.getAddress().getPort() + "/hook";
        return new ChatNotifier(
                entries, store.engine.chatNotificationState, webhook, "https://refunds.example/desk", "");
    }

    private void add(int entries) {
        IntStream.range(0, entries).forEach(i -> inbox.put("entry" + inbox.size(), 1L));
    }

    private void quietTimePassesAndTwoRoundsRun() {
        store.rows.execute("UPDATE announced_entries SET quiet_until = '2020-01-01'");
        notifier.runRound();
        notifier.runRound();
    }

    @Test
    void a_thousand_new_tasks_cause_only_one_chat_message() {
        for (int round = 0; round < 10; round++) {
            add(100);
            notifier.runRound();
        }
        notifier.runRound();
        quietTimePassesAndTwoRoundsRun();

        assertThat(notices)
                .containsExactly(
                        "{\"text\":\"Refund Fence: 1,000 new items need attention in the inbox (1,000 in total). https://refunds.example/desk\"}");
    }

    @Test
    void chat_message_is_sent_even_if_new_tasks_never_stop_arriving() {
        for (int round = 0; round < ChatNotifier.MAX_ROUNDS_OF_GROWTH; round++) {
            add(1);
            notifier.runRound();
        }

        assertThat(notices).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_one_of_two_instances_sends_notification(boolean hasEarlierNotice) {
        if (hasEarlierNotice) {
            add(1);
            quietTimePassesAndTwoRoundsRun();
            quietTimePassesAndTwoRoundsRun();
            notices.clear();
        }
        add(1);
        // Each round of this instance is overtaken by a whole round of the other.
        ChatNotifier slow = instance(() -> {
            notifier.runRound();
            return Map.copyOf(inbox);
        });

        slow.runRound();
        slow.runRound();

        assertThat(notices).singleElement().asString().contains("1 new");
    }

    @Test
    void notification_is_retried_after_chat_outage() {
        status = 503;
        add(2);
        quietTimePassesAndTwoRoundsRun();
        status = 200;
        add(1);

        quietTimePassesAndTwoRoundsRun();

        assertThat(notices).singleElement().asString().contains("3 new");
    }

    @Test
    void notifies_operators_of_new_tasks_but_not_of_finished_ones() {
        inbox.put("file", 3L);
        add(1);
        quietTimePassesAndTwoRoundsRun();
        inbox.clear();
        inbox.put("file", 1L);
        quietTimePassesAndTwoRoundsRun();
        assertThat(notices).hasSize(1);

        inbox.put("file", 2L);
        quietTimePassesAndTwoRoundsRun();

        assertThat(notices)
                .hasSize(2)
                .last()
                .asString()
                .contains("1 new item needs attention in the inbox (1 in total)");
    }
}
