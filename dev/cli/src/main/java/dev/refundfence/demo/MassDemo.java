package dev.refundfence.demo;

import dev.refundfence.app.cli.Bar;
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

/** Refunds a {@link CancelledEvent} as one batch. It plays both operators, and reads the result as they would. Not thread-safe. */
final class MassDemo {

    /** The phases of a batch in which the demo can kill the application. */
    enum Phase {
        CHECK,
        ACCEPTANCE,
        SENDS
    }

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);
    private static final Duration BETWEEN_SINGLES = Duration.ofSeconds(3);
    private static final Duration STUCK = Duration.ofMinutes(2);
    private static final int SINGLES_IN_THE_PAUSE = 5;
    private static final Map<String, Long> EXPECTED_ACTIONS =
            Map.of("upload_batch", 1L, "approve_batch", 1L, "pause_batch", 1L, "resume_batch", 1L, "report_top_up", 1L);

    private record Progress(Map<String, Long> outcomes, Map<String, Long> needs_person) {}

    private record Batch(
            long id,
            String state,
            @Nullable String pause,
            @Nullable String digest,
            @Nullable String ended_at,
            Progress progress) {

        long paid() {
            return progress.outcomes().getOrDefault("paid", 0L);
        }
    }

    private final Stack stack;
    private final CancelledEvent event;
    private final OurRecords records;
    private final PrintStream out;
    private final RestClient uploader;
    private final RestClient approver;
    private final long began = System.nanoTime();
    private long id;

    MassDemo(Stack stack, CancelledEvent event, OurRecords records, PrintStream out) {
        this.stack = stack;
        this.event = event;
        this.records = records;
        this.out = out;
        uploader = Reviewer.login(stack, stack.operators().first());
        approver = Reviewer.login(stack, stack.operators().second());
    }

    /**
     * Runs the batch through kills, a pause and an empty balance at Stripe. Returns whether Stripe has paid every line
     * once, the result file agrees, and operators had to do nothing beyond {@link #EXPECTED_ACTIONS}. Throws
     * {@link IllegalStateException} if the batch stands still, or a phase ended before its kill.
     */
    boolean run(Set<Phase> kills, Path result) throws IOException {
        upload();
        if (kills.contains(Phase.CHECK)) {
            killDuring("the check", "checked_lines", 1);
        }
        approve();
        if (kills.contains(Phase.ACCEPTANCE)) {
            killDuring("the acceptance", "accepted_lines", event.tickets / 4);
        }
        awaitPaid(20);
        if (kills.contains(Phase.SENDS)) {
            await("the single refunds", event::haveSinglesArrived);
            stack.application().kill();
            say("kill -9 during the sends, after " + event.ticketsTried() + " lines");
            stack.application().start();
        }
        awaitPaid(40);
        boolean hasPauseHeld = pauseAndResume();
        awaitPaid(60);
        runOutOfBalance();

        Comparison comparison = finish(result);
        Map<String, Long> actions = records.operatorActions();
        long reviews = records.resolutionsAndCases();
        out.println(
                "People, by the audit log: " + counts(actions) + ". Decisions of reviews, and cases: " + reviews + ".");
        return comparison.differences() == 0
                && comparison.atProvider().count() == event.tickets
                && hasPauseHeld
                && actions.equals(EXPECTED_ACTIONS)
                && reviews == 0;
    }

    void upload() {
        id = Objects.requireNonNull(uploader.post()
                        .uri(
                                "/batches?scope={scope}&name=festival.csv",
                                stack.client().scope())
                        .contentType(MediaType.parseMediaType("text/csv"))
                        .body(event.file())
                        .retrieve()
                        .body(Batch.class))
                .id();
        say("an event is cancelled, and an operator has uploaded " + event.tickets + " refunds with their payments");
        // This password opens only this stack, which listens on loopback and ends with this process.
        out.println("        watch at " + stack.applicationUrl() + "/desk/batch?id=" + id + "\n        as "
                + stack.operators().first().name() + ", password "
                + stack.operators().first().secret());
    }

    void approve() {
        await("the check", () -> records.batchCursor(id, "checked_lines") == event.tickets);
        post("/batches/" + id + "/start", Map.of("digest", Objects.requireNonNull(read().digest())));
        say("a second operator has approved the preview; Stripe loses a fifth of its replies");
    }

    private void killDuring(String phase, String cursor, int afterLines) {
        await(phase, () -> records.batchCursor(id, cursor) >= afterLines);
        stack.application().kill();
        long reached = records.batchCursor(id, cursor);
        if (reached == event.tickets) {
            throw new IllegalStateException(phase + " had ended before the kill; use more lines");
        }
        say("kill -9 during " + phase + ", after " + reached + " lines");
        stack.application().start();
    }

    void awaitPaid(int percent) {
        watch(batch -> 100 * batch.paid() >= (long) percent * event.tickets);
    }

    /** Returns whether Stripe got no further line of the batch while several single refunds were sent. */
    private boolean pauseAndResume() {
        post("/batches/" + id + "/pause", Map.of("reason", "the organiser is on the phone"));
        // A send that began just before the pause may still reach Stripe. One single refund gives such sends time to be
        // recorded, before they are counted.
        sendSingle();
        long begun = records.sendsBegun(id);
        for (int i = 1; i < SINGLES_IN_THE_PAUSE; i++) {
            sendSingle();
        }
        long further = Math.max(0, event.ticketsTried() - begun);
        post("/batches/" + id + "/resume", Map.of());
        say("paused and resumed; meanwhile Stripe got " + SINGLES_IN_THE_PAUSE + " single refunds and " + further
                + " further lines");
        return further == 0;
    }

    private void sendSingle() {
        event.requestSingle(stack);
        await("a single refund", event::haveSinglesArrived);
    }

    private void runOutOfBalance() {
        event.emptyBalance();
        watch(batch -> "low_balance".equals(batch.pause()));
        int refused = event.topUp();
        post("/low-balances/stripe/topped-up", Map.of("reason", "transfer from the bank"));
        say("the balance ran out, and the batch paused itself after " + refused + " refusals; one top-up is reported");
    }

    void cancel() {
        post("/batches/" + id + "/cancel", Map.of("reason", "the event takes place after all"));
        say("cancelled after " + event.ticketsTried() + " lines");
    }

    /** Waits for the batch's end, saves its result file, and prints how it compares with Stripe's records. */
    Comparison finish(Path result) throws IOException {
        watch(batch -> batch.ended_at() != null);
        await("the single refunds", event::haveSinglesArrived);
        say("the batch has ended");
        Files.write(
                result,
                Objects.requireNonNull(uploader.get()
                        .uri("/batches/{id}/result", id)
                        .retrieve()
                        .body(byte[].class)));
        Comparison comparison = event.compareWith(result);
        out.printf(
                Locale.ROOT,
                """

                Stripe has paid        EUR %s
                the result file says   EUR %s: %s
                differences: %d   paid twice: %d   replies lost: %d
                %d single refunds were requested meanwhile; the slowest reached Stripe after %.1f s.
                """,
                comparison.atProvider().show("EUR"),
                comparison.inFile().show("EUR"),
                counts(comparison.outcomes()),
                comparison.differences(),
                comparison.paidTwice(),
                event.lostReplies(),
                event.singles(),
                event.slowestSingle().toMillis() / 1e3);
        return comparison;
    }

    /** Shows the batch's progress, and requests a single refund every few seconds. */
    private void watch(Predicate<Batch> isDone) {
        long movedAt = System.nanoTime();
        long singleAt = movedAt;
        try (Bar bar = new Bar("paid", event.tickets)) {
            Batch batch = read();
            bar.reach(batch.paid());
            while (!isDone.test(batch)) {
                if (batch.ended_at() != null || System.nanoTime() - movedAt > STUCK.toNanos()) {
                    throw new IllegalStateException("the batch stands still: " + batch);
                }
                if (System.nanoTime() - singleAt > BETWEEN_SINGLES.toNanos()) {
                    singleAt = System.nanoTime();
                    event.requestSingle(stack);
                }
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
                Batch next = read();
                movedAt = next.equals(batch) ? movedAt : System.nanoTime();
                batch = next;
                bar.reach(batch.paid());
                bar.say("(" + event.singles() + " single refunds beside them)");
            }
        }
    }

    private static void await(String what, BooleanSupplier condition) {
        long since = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - since > STUCK.toNanos()) {
                throw new IllegalStateException("timed out waiting for " + what);
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private Batch read() {
        return Objects.requireNonNull(
                uploader.get().uri("/batches/{id}", id).retrieve().body(Batch.class));
    }

    private void post(String path, Map<String, String> body) {
        Reviewer.post(approver, path, body).toBodilessEntity();
    }

    private static String counts(Map<String, Long> byName) {
        return byName.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    private void say(String line) {
        out.printf(
                Locale.ROOT,
                "%4d s  %s%n",
                Duration.ofNanos(System.nanoTime() - began).toSeconds(),
                line);
    }
}
