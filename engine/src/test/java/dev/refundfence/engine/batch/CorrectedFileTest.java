package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.LineResult.Outcome;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.SendRequest;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A file of 100,000 tickets says 4.50 for 45.00, and is cancelled after 300 refunds. The corrected file, with the same keys in reverse
 * order, is paid to its last line. {@code LargeBatchIT} plays the same story through Temporal and HTTP, where the end takes hours.
 */
@Tag("service")
@Tag("long")
@Tag("batches")
class CorrectedFileTest {
    private static final int LINES = Integer.getInteger("large.lines", 5_000);
    private static final int WRONG_TO_PAY = Math.min(300, LINES / 10);
    private static final long WRONG_MINOR = 450;
    private static final long TICKET_MINOR = 4_500;
    private static final String PAYMENT_PREFIX = "debit-";

    @AutoClose
    private final BatchFixture fixture = new BatchFixture();

    private final CountingProvider provider = new CountingProvider();
    private final long began = System.nanoTime();

    @Test
    void corrected_csv_refunds_everything_that_cancelled_batch_left_unpaid() {
        fixture.sendTo(provider, BatchFixture.CONTRACT);
        fixture.controls.change(LEDGER, new Change(null, 100.0, null), new AuditInfo("ann", "a short queue"));

        long wrong = fixture.approved(file(WRONG_MINOR));
        payUntil(WRONG_TO_PAY);
        print("the wrong file is cancelled");
        fixture.batches.cancel(wrong, BOB, "4.50 for 45.00");
        fixture.runWithoutSends();
        print("the cancel is complete");
        assertThat(fixture.batch(wrong).endedAt()).isNotNull();
        int paidWrongly = provider.sends;
        int usedKeys = Math.toIntExact(fixture.store.transactions.read(
                sql -> sql.fetchSingle("SELECT COUNT(*) FROM refund_jobs").get(0, Long.class)));
        // Only the lines that were queued: at most four seconds of the limit.
        assertThat(usedKeys - paidWrongly).isLessThanOrEqualTo(400);

        long corrected = fixture.checked(ANN, file(TICKET_MINOR).reversed());
        fixture.start(corrected, BOB);
        int others = LINES - paidWrongly;
        for (int tenths = 1; tenths <= 10; tenths++) {
            payUntil(paidWrongly + others * tenths / 10);
            print("the corrected file is running");
        }
        fixture.runAndSend();

        Map<Long, Long> byAmount = Arrays.stream(provider.refundedMinor)
                .boxed()
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        System.out.println("payments, by what the provider has refunded: " + byAmount);
        assertThat(byAmount).containsEntry(WRONG_MINOR, (long) paidWrongly).containsEntry(TICKET_MINOR, (long) others);
        assertThat(provider.sends).isEqualTo(paidWrongly + others);
        assertThat(fixture.batch(corrected).endedAt()).isNotNull();
        assertThat(fixture.reports.progress(corrected).lines()).containsEntry(Outcome.PAID, others);
        // Whoever got too little stays in the inbox.
        assertThat(fixture.batch(corrected).unhandledLines()).isEqualTo(paidWrongly);
    }

    private static List<BatchLine.Request> file(long minor) {
        return IntStream.range(0, LINES)
                .mapToObj(n -> BatchFixture.carrying("ticket-" + n, "order-" + n, PAYMENT_PREFIX + n, minor))
                .toList();
    }

    private void payUntil(int sends) {
        BatchRunner runner = fixture.runner();
        int idleRounds = 0;
        while (provider.sends < sends) {
            runner.advanceStartedBatches();
            // A round is idle while the rate limit has no room, which lasts a hundredth of a second.
            idleRounds = fixture.sendRound() == 0 ? idleRounds + 1 : 0;
            assertThat(idleRounds).as("rounds in which nothing was sent").isLessThan(10_000);
        }
    }

    private void print(String what) {
        long millis = Duration.ofNanos(System.nanoTime() - began).toMillis();
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        System.out.printf(
                "after %d ms: %s; %d refunds, live heap %d MiB%n",
                millis, what, provider.sends, memory.getHeapMemoryUsage().getUsed() >> 20);
    }

    /** Ignores keys and pays every send. Unlike {@link ScriptedGateway}, it needs no more memory as it goes. */
    private static final class CountingProvider implements ProviderGateway {
        final long[] refundedMinor = new long[LINES];
        int sends;

        @Override
        public ProviderResult send(SendRequest send) {
            int payment = Integer.parseInt(send.providerPaymentId().substring(PAYMENT_PREFIX.length()));
            refundedMinor[payment] += send.amount().minor();
            sends++;
            return new ProviderResult(
                    new ProviderOutcome.Succeeded("re-" + sends), new Response("DONE", send.amount(), "{}"));
        }

        @Override
        public ProviderResult lookUp(SendRequest send, ProviderContract.LookupWay way) {
            throw new AssertionError("no response was lost, but " + send.key() + " is looked up");
        }

        @Override
        public String render(SendRequest send) {
            return "refund " + send.providerKey();
        }

        @Override
        public ProviderContract contract() {
            return BatchFixture.CONTRACT;
        }

        @Override
        public String account() {
            return StoreFixture.ACCOUNT;
        }
    }
}
