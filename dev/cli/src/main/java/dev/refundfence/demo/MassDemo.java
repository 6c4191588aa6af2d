package dev.refundfence.demo;

import dev.refundfence.app.cli.ProgressDisplay;
import dev.refundfence.demo.CancelledEvent.Comparison;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/**
 * Refunds the tickets of a {@link CancelledEvent} as one batch (an uploaded CSV file), acting as the shop that runs the batch and as the
 * operator who reports a top-up. Unrelated individual refunds are requested meanwhile, to show that the batch does not delay them. Not
 * thread-safe.
 */
final class MassDemo {

    /** When the demo can kill the application: while it checks the file's lines, accepts them as refunds, or sends those to Stripe. */
    enum Phase {
        CHECK,
        ACCEPTANCE,
        SENDS
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration STATUS_INTERVAL = Duration.ofMillis(500);
    private static final Duration SINGLE_REFUND_INTERVAL = Duration.ofSeconds(3);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(2);
    private static final int SINGLES_DURING_PAUSE = 5;
    private static final Map<String, Long> EXPECTED_OPERATOR_ACTIONS = Map.of("report_top_up", 1L);

    private record BatchProgress(Map<String, Long> outcomes, long open_refunds) {}

    private record Batch(
            long id,
            String state,
            @Nullable String pause,
            @Nullable String digest,
            @Nullable String ended_at,
            BatchProgress progress) {

        long paid() {
            return progress.outcomes().getOrDefault("paid", 0L);
        }
    }

    private final Stack stack;
    private final CancelledEvent event;
    private final ApplicationTables tables;
    private final PrintStream out;
    private final RestClient shop;
    private final RestClient approver;
    private final long startNanoTime = System.nanoTime();
    private long batchId;

    MassDemo(Stack stack, CancelledEvent event, ApplicationTables tables, PrintStream out) {
        this.stack = stack;
        this.event = event;
        this.tables = tables;
        this.out = out;
        shop = RestClient.builder()
                .baseUrl(stack.applicationUrl() + "/v1")
                .defaultHeaders(headers -> headers.setBearerAuth(stack.caller().bearerKey()))
                .build();
        approver = DemoOperators.clientFor(stack, stack.operators().second());
    }

    /**
     * Runs the batch through kills, a pause and an empty balance at Stripe. Returns whether Stripe has paid every line
     * once, the result file agrees, and operators had to do nothing beyond {@link #EXPECTED_OPERATOR_ACTIONS}. Throws
     * {@link IllegalStateException} if the batch stalls, or a phase ended before its kill.
     */
    boolean run(Set<Phase> killPhases, Path result) throws IOException {
        upload();
        if (killPhases.contains(Phase.CHECK)) {
            killDuring("the check", "checked_lines");
        }
        start();
        if (killPhases.contains(Phase.ACCEPTANCE)) {
            // Lines are accepted shortly before their sends.
            awaitPercentPaid(10);
            await("the individual refunds", event::haveSinglesReachedStripe);
            killDuring("the acceptance", "accepted_lines");
        }
        awaitPercentPaid(20);
        if (killPhases.contains(Phase.SENDS)) {
            await("the individual refunds", event::haveSinglesReachedStripe);
            stack.application().kill();
            printProgress("kill -9 during the sends, after " + event.ticketsReceivedByStripe() + " lines");
            stack.application().start();
        }
        awaitPercentPaid(40);
        boolean didPauseStopLines = checkPauseStopsLinesThenResume();
        awaitPercentPaid(60);
        emptyBalanceAndTopUp();

        Comparison comparison = awaitEndAndCompare(result);
        Map<String, Long> actions = tables.countOperatorActions();
        long reviews = tables.countResolutionsAndCases();
        out.println("Operator actions in the audit log: " + formatCounts(actions) + ". Review decisions and cases: "
                + reviews + ".");
        return comparison.differences() == 0
                && comparison.atProvider().count() == event.ticketCount
                && didPauseStopLines
                && actions.equals(EXPECTED_OPERATOR_ACTIONS)
                && reviews == 0;
    }

    void upload() {
        batchId = Objects.requireNonNull(shop.post()
                        .uri("/batches?name=festival.csv")
                        .contentType(MediaType.parseMediaType("text/csv"))
                        .body(event.refundsCsv())
                        .retrieve()
                        .body(Batch.class))
                .id();
        printProgress("an event is cancelled, and the shop has uploaded " + event.ticketCount
                + " refunds with their payments");
        // Printing the password is safe: it opens only the demo's application, which listens on loopback and ends with
        // this process.
        out.println("        watch at " + stack.applicationUrl() + "/desk/batch?id=" + batchId + "\n        as "
                + stack.operators().first().name() + ", password "
                + stack.operators().first().secret());
    }

    void start() {
        // The check asks Stripe about each payment, so only a stall may time out.
        for (long checked = 0;
                checked < event.ticketCount;
                checked = tables.countBatchLinesDone(batchId, "checked_lines")) {
            long before = checked;
            await("the check", () -> tables.countBatchLinesDone(batchId, "checked_lines") > before);
        }
        Map<String, String> body =
                Map.of("digest", Objects.requireNonNull(readBatch().digest()));
        DemoOperators.post(shop, "/batches/{id}/start", body, batchId).toBodilessEntity();
        printProgress("the shop has confirmed the preview; Stripe loses a fifth of its responses");
    }

    private void killDuring(String phase, String counterColumn) {
        await(phase, () -> tables.countBatchLinesDone(batchId, counterColumn) > 0);
        stack.application().kill();
        long reached = tables.countBatchLinesDone(batchId, counterColumn);
        if (reached == event.ticketCount) {
            throw new IllegalStateException(phase + " finished before the kill; use more lines");
        }
        printProgress("kill -9 during " + phase + ", after " + reached + " lines");
        stack.application().start();
    }

    void awaitPercentPaid(int percent) {
        requestSinglesAndWatchUntil(batch -> 100 * batch.paid() >= (long) percent * event.ticketCount);
    }

    /**
     * Pauses the batch, lets its open refunds end, sends several single refunds, and resumes it. Returns whether Stripe has received only
     * the lines that were submitted before the pause.
     */
    private boolean checkPauseStopsLinesThenResume() {
        postCommand("pause");
        long submitted = tables.countSubmittedLines(batchId);
        long open = readBatch().progress().open_refunds();
        requestSinglesAndWatchUntil(batch -> batch.progress().open_refunds() == 0);
        for (int i = 0; i < SINGLES_DURING_PAUSE; i++) {
            requestSingleRefundAndWait();
        }
        long further = event.ticketsReceivedByStripe() - submitted;
        postCommand("resume");
        printProgress("paused with " + open + " refunds in progress, then resumed;"
                + " during the pause, Stripe also received " + SINGLES_DURING_PAUSE
                + " individual refunds and " + further + " new batch lines");
        return further == 0;
    }

    private void requestSingleRefundAndWait() {
        event.requestSingleRefund(stack);
        await("an individual refund", event::haveSinglesReachedStripe);
    }

    private void emptyBalanceAndTopUp() {
        event.emptyBalance();
        requestSinglesAndWatchUntil(batch -> "low_balance".equals(batch.pause()));
        int rejected = event.topUp();
        DemoOperators.post(approver, "/low-balances/stripe/topped-up", Map.of("reason", "transfer from the bank"))
                .toBodilessEntity();
        printProgress("the Stripe balance ran out, and the batch paused automatically after " + rejected
                + " declines; an operator reported a top-up");
    }

    void cancel() {
        postCommand("cancel");
        printProgress("cancelled after " + event.ticketsReceivedByStripe() + " lines");
    }

    /** Waits for the batch's end, saves its result file, and prints how it compares with Stripe's records. */
    Comparison awaitEndAndCompare(Path result) throws IOException {
        requestSinglesAndWatchUntil(batch -> batch.ended_at() != null);
        await("the individual refunds", event::haveSinglesReachedStripe);
        printProgress("the batch has finished");
        Files.write(
                result,
                Objects.requireNonNull(shop.get()
                        .uri("/batches/{id}/result", batchId)
                        .retrieve()
                        .body(byte[].class)));
        Comparison comparison = event.compareWithResultFile(result);
        out.printf(
                Locale.ROOT,
                """

                Stripe has paid        EUR %s
                the result file says   EUR %s: %s
                differences: %d   paid twice: %d   responses lost: %d
                %d individual refunds were requested during the batch; the slowest reached Stripe after %.1f s.
                """,
                comparison.atProvider().format("EUR"),
                comparison.inFile().format("EUR"),
                formatCounts(comparison.outcomes()),
                comparison.differences(),
                comparison.paidTwice(),
                event.lostResponses(),
                event.singleRefundCount(),
                event.longestSingleRefundWait().toMillis() / 1e3);
        return comparison;
    }

    /** Until {@code isDone} holds, shows the batch's progress and requests a single refund every few seconds. */
    private void requestSinglesAndWatchUntil(Predicate<Batch> isDone) {
        long movedAt = System.nanoTime();
        long singleAt = movedAt;
        try (ProgressDisplay bar = new ProgressDisplay("paid", event.ticketCount)) {
            Batch batch = readBatch();
            bar.stepTo(batch.paid());
            while (!isDone.test(batch)) {
                if (batch.ended_at() != null || System.nanoTime() - movedAt > STALL_TIMEOUT.toNanos()) {
                    throw new IllegalStateException("the batch is stalled: " + batch);
                }
                if (System.nanoTime() - singleAt > SINGLE_REFUND_INTERVAL.toNanos()) {
                    singleAt = System.nanoTime();
                    event.requestSingleRefund(stack);
                }
                LockSupport.parkNanos(STATUS_INTERVAL.toNanos());
                Batch next = readBatch();
                movedAt = next.equals(batch) ? movedAt : System.nanoTime();
                batch = next;
                bar.stepTo(batch.paid());
                bar.setMessage("(" + event.singleRefundCount() + " individual refunds alongside)");
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long since = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - since > STALL_TIMEOUT.toNanos()) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Batch readBatch() {
        return Objects.requireNonNull(
                shop.get().uri("/batches/{id}", batchId).retrieve().body(Batch.class));
    }

    private void postCommand(String command) {
        shop.post().uri("/batches/{id}/{command}", batchId, command).retrieve().toBodilessEntity();
    }

    private static String formatCounts(Map<String, Long> byName) {
        return byName.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private void printProgress(String line) {
        out.printf(
                Locale.ROOT,
                "%4d s  %s%n",
                Duration.ofNanos(System.nanoTime() - startNanoTime).toSeconds(),
                line);
    }
}
