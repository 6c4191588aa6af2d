package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.BatchScene.TICKET_MINOR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.dispatch.UnansweredSends;
import dev.refundfence.fake.FakeMollie;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The gateways of Stripe and Mollie answer 502 for two minutes, while each has a batch under way. In the first half only sends fail, so
 * that the read before a send gives no warning, and every third of them has paid. In the second half every request fails.
 *
 * <p>The outage and the circuit breaker run in real time. A lookup's "not found" counts at once instead of after minutes, and the waits
 * that remain after the outage are skipped: Mollie's next probe would come half an hour after its third, and its reviews an hour after
 * their sends.
 */
@Tag("service")
@Tag("long")
@Tag("batches")
class GatewayOutageIT {
    private static final Duration OUTAGE = Duration.ofSeconds(Integer.getInteger("outage.seconds", 120));
    private static final int PAID_BEFORE = 8;
    // While the last of the sends that open the breaker fails, a few more are admitted or reading their payments.
    private static final int MOST_IN_FLIGHT = UnansweredSends.PAYMENTS_IN_A_ROW + 4;

    private enum Gateway {
        UP,
        FAILS_SENDS,
        FAILS_ALL
    }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private BatchScene scene;

    @Test
    void refunds_interrupted_by_an_outage_need_review_with_mollie_but_not_with_stripe() throws Exception {
        try (FakeProvider stripeFake = new FakeStripe();
                FakeProvider mollieFake = new FakeMollie();
                BatchScene started = new BatchScene(
                        folder,
                        Map.of("stripe", stripeFake, "mollie", mollieFake),
                        // The default rates, and polls that leave the machine idle.
                        Map.of(
                                "REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "25",
                                "REFUNDS_PROVIDERS_MOLLIE_REQUESTS_PER_SECOND", "2",
                                "REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "5s",
                                "REFUNDS_PROVIDERS_MOLLIE_CONTRACT_POLLING", "5s"))) {
            scene = started;
            var stripe = new Run("stripe", stripeFake, 120);
            var mollie = new Run("mollie", mollieFake, 30);
            List<Run> runs = List.of(mollie, stripe);
            for (Run run : runs) {
                scene.start(run.batch);
                scene.awaitPaid(run.batch, PAID_BEFORE);
                run.gateway = Gateway.FAILS_SENDS;
            }

            Thread.sleep(OUTAGE.dividedBy(2));
            runs.forEach(run -> run.gateway = Gateway.FAILS_ALL);
            Thread.sleep(OUTAGE.dividedBy(2));
            letAnHourPassForUnansweredSends(mollie);
            runs.forEach(Run::endOutage);
            BatchScene.awaitZero("lines are neither paid nor in review", () -> {
                skipWaits();
                return stripe.countUndecided() + mollie.countUndecided();
            });
            runs.forEach(Run::print);

            assertThat(stripe.failedSends).hasPositiveValue();
            assertThat(stripe.countEverInReview()).isZero();
            assertThat(stripe.pauses).isZero();
            assertThat(stripe.atProvider()).isEqualTo(Map.of(List.of(TICKET_MINOR), (long) stripe.payments.size()));

            assertThat(mollie.failedSends.get()).isBetween(1, MOST_IN_FLIGHT + mollie.failedProbes);
            assertThat(mollie.countEverInReview()).isLessThanOrEqualTo(mollie.failedSends.get());
            long inReview = scene.countRefunds(mollie.batch, "state = 'manual_review'");
            assertThat(mollie.atProvider())
                    .isEqualTo(Map.of(List.of(TICKET_MINOR), mollie.payments.size() - inReview, List.of(), inReview));
            assertThat(scene.number("SELECT COUNT(*) FROM cases")).isZero();
        }
    }

    /** A send whose refund Mollie does not show goes to review an hour later, when it can no longer arrive. */
    private void letAnHourPassForUnansweredSends(Run run) {
        for (long id : refundIds("batch_id = " + run.batch + " AND first_sent_at IS NOT NULL AND closed_at IS NULL")) {
            update("refund_attempts SET called_at = called_at - INTERVAL 1 HOUR WHERE kind = 'send' AND job_id = "
                    + id);
            update("refund_jobs SET first_sent_at = first_sent_at - INTERVAL 1 HOUR WHERE id = " + id);
        }
    }

    private void skipWaits() {
        update("provider_controls SET breaker_probe_at = UTC_TIMESTAMP(6) WHERE breaker_probe_at > UTC_TIMESTAMP(6)");
        String waitsLong = "state = 'ready' AND next_run_at > UTC_TIMESTAMP(6) + INTERVAL 6 SECOND";
        // Row by row, because one statement for all can deadlock with the application.
        for (long id : refundIds(waitsLong)) {
            update("refund_jobs SET next_run_at = UTC_TIMESTAMP(6), wake_at = NULL WHERE id = " + id + " AND "
                    + waitsLong);
        }
    }

    private List<Long> refundIds(String condition) {
        return scene.database
                .sql("SELECT id FROM refund_jobs WHERE " + condition)
                .query(Long.class)
                .list();
    }

    private void update(String tableAndChange) {
        scene.database.sql("UPDATE " + tableAndChange).update();
    }

    /** One provider with its batch. */
    private final class Run {
        final String provider;
        final List<String> payments;
        final long batch;
        final AtomicInteger failedSends = new AtomicInteger();
        final AtomicInteger failedReads = new AtomicInteger();
        volatile Gateway gateway = Gateway.UP;
        int failedProbes;
        long neverSent;
        int pauses;

        Run(String provider, FakeProvider fake, int lines) {
            this.provider = provider;
            payments = scene.capture(provider, lines);
            batch = scene.uploadAndAwaitPreview(provider, payments, TICKET_MINOR);
            fake.failAtGateway(request -> fails(request, fake));
        }

        /** A send that pays passes the gateway, and gets its 502 afterwards. */
        private boolean fails(Request request, FakeProvider fake) {
            Gateway now = gateway;
            if (now == Gateway.UP || (now == Gateway.FAILS_SENDS && !isSend(request))) {
                return false;
            }
            int number = (isSend(request) ? failedSends : failedReads).incrementAndGet();
            if (now == Gateway.FAILS_ALL || number % 3 != 0) {
                return true;
            }
            List<String> words = List.of((request.path() + "/" + request.body()).split("\\W+", -1));
            payments.stream()
                    .filter(words::contains)
                    .forEach(payment -> fake.injectFaults(payment, FakeProvider.Fault.BAD_GATEWAY));
            return false;
        }

        private static boolean isSend(Request request) {
            return request.method().equals("POST");
        }

        void endOutage() {
            failedProbes = (int) scene.number("SELECT COALESCE(MAX(breaker_failed_probes), 0) FROM provider_controls"
                    + " WHERE provider = '" + provider + "'");
            neverSent = payments.size() - scene.countRefunds(batch, "first_sent_at IS NOT NULL");
            gateway = Gateway.UP;
        }

        /** Also resumes the batch if it has paused itself, and counts that. */
        long countUndecided() {
            if (scene.status(batch).hasNonNull("pause")) {
                pauses++;
                scene.resume(batch);
            }
            return payments.size() - scene.countRefunds(batch, "state IN ('succeeded', 'manual_review')");
        }

        long countEverInReview() {
            return scene.countRefunds(
                    batch, "id IN (SELECT job_id FROM refund_transitions WHERE to_state = 'manual_review')");
        }

        Map<List<Long>, Long> atProvider() {
            return scene.countByRefunds(provider, payments);
        }

        void print() {
            System.out.printf(
                    "%s, %d lines, %d s of 502: %d sends failed, %d of them probes, and %d other requests; %d lines waited"
                            + " unsent. Reviews: %d. Pauses: %d. Payments by their refunds at the provider: %s%n",
                    provider,
                    payments.size(),
                    OUTAGE.toSeconds(),
                    failedSends.get(),
                    failedProbes,
                    failedReads.get(),
                    neverSent,
                    countEverInReview(),
                    pauses,
                    atProvider());
        }
    }
}
