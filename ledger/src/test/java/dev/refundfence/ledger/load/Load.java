package dev.refundfence.ledger.load;

import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Sends many requests of one caller in the given order, with bounded concurrency. Any unexpected response fails the test. */
final class Load {

    // These requests are retried at once.
    private static final Set<String> RETRY = Set.of("request_in_progress", "busy");
    // It is not known whether anything was booked.
    private static final Set<String> UNKNOWN = Set.of("database_unavailable", "internal_error");
    // Not stored, so the same key may get another result later.
    private static final String DEBIT_NOT_THERE = "ref_tx_unknown";

    private final LedgerClient caller;
    private final Queue<Request> waiting;
    private final boolean endsWhenBroken;
    private final Responses responses = new Responses();
    private final CountDownLatch halfAnswered;
    private volatile boolean broken;

    private Load(LedgerClient caller, List<Request> requests, boolean endsWhenBroken) {
        this.caller = caller;
        this.waiting = new ConcurrentLinkedQueue<>(requests);
        this.endsWhenBroken = endsWhenBroken;
        this.halfAnswered = new CountDownLatch(requests.size() / 2);
    }

    /** Every request has to be answered; a connection that breaks fails. */
    static Load of(LedgerClient caller, List<Request> requests) {
        return new Load(caller, requests, false);
    }

    /** Stops when the ledger or its database fails; requests in flight stay unanswered. */
    static Load untilBroken(LedgerClient caller, List<Request> requests) {
        return new Load(caller, requests, true);
    }

    /** Waits until half of the requests are answered. */
    void awaitHalf() throws InterruptedException {
        if (!halfAnswered.await(2, TimeUnit.MINUTES)) {
            throw new AssertionError("half of the requests were not answered: " + responses);
        }
    }

    Responses run(int atOnce) {
        CyclicBarrier start = new CyclicBarrier(atOnce);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> callers = new ArrayList<>();
            for (int i = 0; i < atOnce; i++) {
                callers.add(threads.submit(() -> {
                    start.await();
                    sendAll();
                    return null;
                }));
            }
            callers.forEach(Load::await);
        }
        return responses;
    }

    private static void await(Future<?> caller) {
        try {
            caller.get();
        } catch (ExecutionException | InterruptedException failed) {
            throw new AssertionError("a caller failed", failed);
        }
    }

    private void sendAll() {
        for (Request request = waiting.poll(); request != null && !broken; request = waiting.poll()) {
            sendUntilAnswered(request);
        }
    }

    private void sendUntilAnswered(Request request) {
        while (!isOver(request)) {
            Thread.onSpinWait();
        }
    }

    private boolean isOver(Request request) {
        try {
            return isOver(request, request.by(caller));
        } catch (UncheckedIOException cut) {
            if (!endsWhenBroken) {
                throw cut;
            }
            return breaks(request, "no response");
        }
    }

    private boolean isOver(Request request, Response response) {
        if (response.status() == 200) {
            responses.answer(request, response);
            halfAnswered.countDown();
            return true;
        }
        if (endsWhenBroken && UNKNOWN.contains(response.code())) {
            return breaks(request, response.code());
        }
        boolean again = RETRY.contains(response.code());
        if (!again && !response.code().equals(DEBIT_NOT_THERE)) {
            throw new AssertionError(request + " was answered " + response.status() + " "
                    + response.raw().body());
        }
        responses.code(response.code());
        return !again;
    }

    private boolean breaks(Request request, String code) {
        broken = true;
        // Releases awaitHalf, which would otherwise wait in vain.
        while (halfAnswered.getCount() > 0) {
            halfAnswered.countDown();
        }
        responses.noAnswer(request);
        responses.code(code);
        return true;
    }
}
