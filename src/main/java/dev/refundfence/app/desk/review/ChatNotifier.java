package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.TestAccounts;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.report.ChatNotificationState;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells a chat when entries have come into the inbox. It compares the inbox with the entries that were announced before, so no refund
 * writes or waits for a notice. A notice has counts and a link, and nothing that names a refund, an order or a person.
 *
 * <p>Example: a provider's outage sends 1,000 refunds to review within two minutes. Once a round finds no further entry, one instance
 * posts one notice. If the chat does not take it, the entries stay unannounced, and an instance tries again. Thread-safe.
 */
@Component
class ChatNotifier {

    /** The least time between two notices, and between two tries. Longer than a try can last. */
    private static final Duration QUIET = Duration.ofMinutes(2);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** After this many rounds, which take five minutes, an inbox that still grows is announced. */
    static final int MAX_ROUNDS_OF_GROWTH = 15;

    private static final Logger LOG = LoggerFactory.getLogger(ChatNotifier.class);

    private final Supplier<Map<String, Long>> inbox;
    private final ChatNotificationState announced;
    private final String webhook;
    private final String deskUrl;
    private final String testAccounts;
    private final Lock round = new ReentrantLock();

    private Map<String, Long> inboxAtLastRound = Map.of();
    private int roundsOfGrowth;

    @Autowired
    ChatNotifier(
            Inbox inbox, ChatNotificationState announced, RefundsProperties properties, TestAccounts testAccounts) {
        this(
                inbox::sizesByIdentity,
                announced,
                properties.desk().chatWebhook(),
                properties.desk().url(),
                testAccounts.label());
    }

    ChatNotifier(
            Supplier<Map<String, Long>> inbox,
            ChatNotificationState announced,
            String webhook,
            String deskUrl,
            String testAccounts) {
        this.inbox = inbox;
        this.announced = announced;
        this.webhook = webhook;
        this.deskUrl = deskUrl;
        this.testAccounts = testAccounts;
    }

    @Scheduled(fixedRate = 20, initialDelay = 20, timeUnit = TimeUnit.SECONDS)
    void runRound() {
        if (webhook.isBlank() || !round.tryLock()) {
            return;
        }
        try {
            announceNewEntries();
        } catch (DatabaseFailedException | CommitUnknownException unavailable) {
            LOG.warn("Could not check the inbox for new chat notifications: {}", unavailable.getMessage());
        } finally {
            round.unlock();
        }
    }

    private void announceNewEntries() {
        ChatNotificationState.Announced known = announced.read();
        if (known.isQuiet()) {
            roundsOfGrowth = 0;
            return;
        }
        Map<String, Long> entries = inbox.get();
        boolean isGrowing = countNew(entries, inboxAtLastRound) > 0;
        inboxAtLastRound = entries;
        long added = countNew(entries, known.sizes());
        if (added == 0) {
            roundsOfGrowth = 0;
            // Forget what is dealt with, so that it is announced again if it comes back.
            if (!entries.equals(known.sizes())) {
                announced.save(known.notices(), entries);
            }
            return;
        }
        roundsOfGrowth++;
        if (isGrowing && roundsOfGrowth < MAX_ROUNDS_OF_GROWTH) {
            return;
        }
        OptionalLong notice = announced.startNotification(known, QUIET);
        String text = message("inbox.chat", added, entries.size(), deskUrl);
        if (notice.isPresent() && post(testAccounts.isEmpty() ? text : text + " (" + testAccounts + ")")) {
            announced.save(notice.getAsLong(), entries);
        }
    }

    /** How many entries are not among the earlier ones, or have grown since. */
    private static long countNew(Map<String, Long> entries, Map<String, Long> earlier) {
        return entries.entrySet().stream()
                .filter(entry -> entry.getValue() > earlier.getOrDefault(entry.getKey(), 0L))
                .count();
    }

    // The address is a secret, and an exception's message may quote it.
    private boolean post(String text) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(webhook))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(Map.of("text", text))))
                .timeout(TIMEOUT)
                .build();
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            int status = http.send(request, HttpResponse.BodyHandlers.ofInputStream())
                    .statusCode();
            if (status / 100 == 2) {
                return true;
            }
            LOG.warn("The chat webhook rejected a notification with HTTP {}, will retry", status);
        } catch (IOException failure) {
            LOG.warn(
                    "The chat webhook did not respond ({}), will retry",
                    failure.getClass().getSimpleName());
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        } finally {
            // Drops the response's body unread, because it could be endless.
            http.shutdownNow();
        }
        return false;
    }
}
