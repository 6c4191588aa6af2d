package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.BatchScene.TICKET_MINOR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A large file says 4.50 for 45.00. It is paused after 300 refunds, resumed, and cancelled after 300 more. The corrected file has the same
 * keys in reverse order. It is checked in full, but paying 100,000 lines would take hours, so by default it is cancelled after 200 refunds.
 * Seconds and memory are printed, and not asserted. Money is counted at a provider that ignores idempotency keys.
 */
@Tag("service")
@Tag("long")
@Tag("batches")
class LargeBatchIT {
    private static final int LINES = Integer.getInteger("large.lines", 5_000);
    private static final int CORRECTED_TO_PAY = Integer.getInteger("large.pay", 200);
    // Adyen's payments cannot be read, so no rate limit slows the check down.
    private static final String PROVIDER = System.getProperty("large.provider", "adyen");
    // In requests a second.
    private static final int LIMIT = Integer.getInteger("large.limit", 20);
    private static final int WRONG_TO_PAY = Math.min(300, LINES / 10);
    private static final long WRONG_MINOR = 450;
    private static final Duration HEAP_INTERVAL = Duration.ofSeconds(30);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    private final Set<String> sentToProvider = ConcurrentHashMap.newKeySet();
    private BatchScene scene;

    @Test
    void batch_with_wrong_amounts_can_be_stopped_and_corrected() throws Exception {
        String prefix = "REFUNDS_PROVIDERS_" + PROVIDER.toUpperCase(Locale.ROOT);
        Map<String, String> settings = Map.ofEntries(
                Map.entry(prefix + "_REQUESTS_PER_SECOND", "" + LIMIT),
                // Other tests poll a pending refund twice a second, which here would crowd out its webhook.
                Map.entry(prefix + "_CONTRACT_POLLING", "10m"),
                // The application runs long enough to repay the optimising compiler, which other tests switch off.
                Map.entry("JAVA_TOOL_OPTIONS", "-XX:+UseSerialGC -Xmn192m"));
        try (FakeProvider fake = FakeProvider.start(PROVIDER);
                BatchScene started = new BatchScene(folder, Map.of(PROVIDER, fake), settings)) {
            scene = started;
            fake.violate(ContractViolation.IGNORES_KEYS);
            fake.beforeRefunding(sentToProvider::add);
            List<String> payments = measure("capturing the payments", () -> scene.capture(PROVIDER, LINES));

            long wrong = measure(
                    "checking the wrong file", () -> scene.uploadAndAwaitPreview(PROVIDER, payments, WRONG_MINOR));
            assertThat(payableLines(wrong)).isEqualTo(LINES);
            measure("paying " + WRONG_TO_PAY + " of its lines", () -> startAndPay(wrong, WRONG_TO_PAY));
            long paidBeforeResume = pauseAndDrain(wrong);
            scene.resume(wrong);
            scene.awaitPaid(wrong, paidBeforeResume + WRONG_TO_PAY);
            JsonNode cancelled = measure("its cancel, until the batch has ended", () -> cancel(wrong));
            long paidWrongly = cancelled.at("/progress/outcomes/paid").asLong();
            long usedKeys = scene.countRefunds(wrong, "TRUE");
            System.out.printf(
                    "%d lines were paid, and %d more keys are used up%n", paidWrongly, usedKeys - paidWrongly);
            assertThat(cancelled.at("/progress/outcomes/cancelled").asLong()).isEqualTo(LINES - paidWrongly);
            // Only the few seconds of lines that are queued.
            assertThat(usedKeys - paidWrongly).isLessThanOrEqualTo(Math.max(20, 5 * LIMIT));

            long corrected = measure(
                    "checking the corrected file",
                    () -> scene.uploadAndAwaitPreview(PROVIDER, payments.reversed(), TICKET_MINOR));
            System.out.println("its preview: " + scene.status(corrected).path("preview"));
            long payable = payableLines(corrected);
            assertThat(payable).isEqualTo(LINES - paidWrongly);
            long toPay = Math.min(CORRECTED_TO_PAY, payable);
            measure("paying " + toPay + " of its lines", () -> startAndPay(corrected, toPay));
            if (toPay < payable) {
                measure("its cancel, until the batch has ended", () -> cancel(corrected));
            }
            scene.awaitEnd(corrected);
            long paid = scene.status(corrected).at("/progress/outcomes/paid").asLong();
            // Whatever the application still had under way has reached the provider after this.
            scene.stack.application().stop();

            Map<List<Long>, Long> atProvider = scene.countByRefunds(PROVIDER, payments);
            System.out.println("payments at " + PROVIDER + ", by their refunds: " + atProvider);
            atProvider.remove(List.<Long>of());
            assertThat(atProvider).isEqualTo(Map.of(List.of(WRONG_MINOR), paidWrongly, List.of(TICKET_MINOR), paid));
            assertThat(scene.number("SELECT COUNT(*) FROM refund_transitions WHERE to_state = 'manual_review'"))
                    .isZero();
            assertThat(scene.number("SELECT COUNT(*) FROM cases")).isZero();
        }
    }

    private long payableLines(long batch) {
        return scene.status(batch).at("/preview/verdicts/ready").asLong();
    }

    private long startAndPay(long batch, long lines) {
        scene.start(batch);
        scene.awaitPaid(batch, lines);
        return batch;
    }

    /** Pauses the batch, and returns how many lines are paid once no refund is open. */
    private long pauseAndDrain(long batch) {
        long sentBeforeRequest = sentToProvider.size();
        long open = scene.pause(batch);
        long sentBeforeResponse = sentToProvider.size();
        long submitted = scene.countRefunds(batch, "TRUE");
        scene.awaitNoOpenRefund(batch);

        long sent = sentToProvider.size();
        System.out.printf(
                "lines paid after the pause was requested: %d, and after its response: %d; open_refunds said %d%n",
                sent - sentBeforeRequest, sent - sentBeforeResponse, open);
        assertThat(sent - sentBeforeResponse).isLessThanOrEqualTo(open);
        assertThat(sent).isEqualTo(submitted);
        return sent;
    }

    private JsonNode cancel(long batch) {
        long sentBefore = sentToProvider.size();
        long began = System.nanoTime();
        long open = scene.cancel(batch);
        double untilResponse = secondsSince(began);
        scene.awaitNoOpenRefund(batch);
        System.out.printf(
                Locale.ROOT,
                "the cancel returned after %.1f s with %d open refunds; none was open after %.1f s; lines paid meanwhile: %d%n",
                untilResponse,
                open,
                secondsSince(began),
                sentToProvider.size() - sentBefore);
        scene.awaitEnd(batch);
        return scene.status(batch);
    }

    private static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }

    /** Prints how long the step takes, and the application's largest live heap during it and at its end. */
    private <T> T measure(String title, Callable<T> step) throws Exception {
        var ended = new CountDownLatch(1);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<Double> heap = thread.submit(() -> {
                double most = 0;
                boolean isLast = false;
                while (!isLast) {
                    isLast = ended.await(HEAP_INTERVAL.toSeconds(), TimeUnit.SECONDS);
                    most = Math.max(most, scene.stack.application().liveHeapMebibytes());
                }
                return most;
            });
            long began = System.nanoTime();
            T result;
            try {
                result = step.call();
            } finally {
                ended.countDown();
            }
            double seconds = secondsSince(began);
            System.out.printf(Locale.ROOT, "%s: %.1f s, live heap at most %.0f MiB%n", title, seconds, heap.get());
            return result;
        }
    }
}
