package dev.refundfence.app.failover;

import static dev.refundfence.app.support.FailoverScene.AMOUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.client.NewPayment;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures registrations and webhooks a second on one instance, while the server holds each commit for five milliseconds, as a synchronous
 * replica does. The figures are printed
 * in lines that begin with {@code slow commits:}, and are not asserted.
 */
@Tag("service")
@Tag("long")
@Tag("move")
class SlowCommitsIT {
    private static final int PAYMENTS = Integer.getInteger("commits.payments", 600);
    private static final int SENDERS = 8;

    @AutoClose
    private final FakeAdyen adyen = new FakeAdyen();

    @AutoClose
    private final HttpClient client = HttpClient.newHttpClient();

    private FailoverScene scene;
    private long payments;

    SlowCommitsIT() throws IOException {}

    @Test
    void registrations_and_webhooks_are_stored_side_by_side() throws IOException {
        try (MysqlNode server =
                MysqlNode.initialise(Progress.printingTo(System.out)).orElseGet(() -> abort("there is no mysqld"))) {
            server.start();
            try (FailoverScene started = FailoverScene.withAdyen(server, adyen)) {
                scene = started;
                measure("warming up, without the delay");
                scene.query("SET GLOBAL binlog_group_commit_sync_delay = 5000");
                measure("with the delay");

                assertThat(scene.query("SELECT COUNT(*) FROM payments WHERE outside_minor = " + AMOUNT))
                        .isEqualTo("" + payments);
                assertThat(scene.query("SELECT unadopted FROM database_identity"))
                        .isEqualTo("0");
            }
        }
    }

    /** Registers payments, and then delivers the webhook of a refund in Adyen's dashboard for each. */
    private void measure(String title) {
        List<String> ids = LongStream.range(payments, payments + PAYMENTS)
                .mapToObj(adyen::paymentId)
                .toList();
        payments += PAYMENTS;
        int earlierEvents = adyen.events().size();
        for (String id : ids) {
            adyen.capture(id, 3 * AMOUNT, "EUR");
            adyen.refundInDashboard(id, AMOUNT);
        }
        List<String> events = adyen.events().stream().skip(earlierEvents).toList();
        URI webhooks = URI.create(scene.stack.applicationUrl() + "/webhooks/adyen");
        long lockWaits = lockWaits();

        double registrations = perSecond(ids, id -> {
            scene.http.register(new NewPayment(id, "adyen", id, new Money(3 * AMOUNT, "EUR")));
            return true;
        });
        double deliveries = perSecond(events, event -> isAcknowledged(event, webhooks));

        System.out.printf(
                "slow commits: %s: %.0f registrations and %.0f webhooks a second, %d waits for a lock%n",
                title, registrations, deliveries, lockWaits() - lockWaits);
    }

    private boolean isAcknowledged(String event, URI address) {
        try {
            return adyen.signedWebhook(event).postTo(client, address) / 100 == 2;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private double perSecond(List<String> items, Predicate<String> send) {
        long began = System.nanoTime();
        try (ExecutorService senders = Executors.newFixedThreadPool(SENDERS)) {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> scene.await(item, () -> send.test(item)), senders))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
        return items.size() * 1e9 / (System.nanoTime() - began);
    }

    private long lockWaits() {
        return Long.parseLong(scene.query("SELECT variable_value FROM performance_schema.global_status"
                + " WHERE variable_name = 'Innodb_row_lock_waits'"));
    }
}
