package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.NewRefund;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The outbox of a shop with the starter's default settings holds {@code -Dstarter.backlog} bulk refunds. Prints how long single refunds
 * take from the shop's transaction to Stripe, and asserts only that they overtake.
 */
@Tag("service")
@Tag("long")
@Tag("shop")
@Timeout(900)
class StarterBacklogIT {
    private static final int BACKLOG = Integer.getInteger("starter.backlog", 2_000);
    private static final int WARM_UP = 50;
    private static final int SINGLES = 5;

    private final Semaphore sendsAtStripe = new Semaphore(0);
    private final Map<String, CompletableFuture<Long>> arrivalNanos = new ConcurrentHashMap<>();

    @AutoClose
    private final StarterShop shop = new StarterShop();

    StarterBacklogIT() throws IOException {}

    @Test
    void individual_refund_does_not_wait_behind_a_backlog_of_bulk_refunds() throws Exception {
        shop.stripe.beforeRefunding(payment -> {
            arrivalAt(payment).complete(System.nanoTime());
            sendsAtStripe.release();
        });

        int requested = 0;
        for (String transport : List.of("http", "temporal")) {
            shop.start(Map.of("refund-fence.transport", transport));
            int first = requested;
            requested += BACKLOG - waitingInOutbox();
            int end = requested;
            shop.inTransaction(refunds -> {
                for (int i = first; i < end; i++) {
                    refunds.request(shop.refundOfNewPayment("bulk" + i).asBulk());
                }
            });
            sendsAtStripe.drainPermits();
            sendsAtStripe.acquire(WARM_UP);

            for (int i = 0; i < SINGLES; i++) {
                NewRefund single = shop.refundOfNewPayment(transport + i);
                int ahead = waitingInOutbox();
                long start = System.nanoTime();
                shop.inTransaction(refunds -> refunds.request(single));
                double seconds = (arrivalAt("pi_" + single.key()).get() - start) / 1e9;
                int overtaken = waitingInOutbox();

                System.out.printf(
                        "%s: behind %,d bulk refunds in the outbox, a single one reached Stripe in %.2f s, and overtook %,d%n",
                        transport, ahead, seconds, overtaken);
                assertThat(overtaken).isGreaterThan(ahead / 2);
            }
        }
    }

    private CompletableFuture<Long> arrivalAt(String payment) {
        return arrivalNanos.computeIfAbsent(payment, any -> new CompletableFuture<>());
    }

    private int waitingInOutbox() {
        return shop.database()
                .queryForObject(
                        "SELECT COUNT(*) FROM refund_outbox WHERE name LIKE 'bulk%' AND NOT delivered", Integer.class);
    }
}
