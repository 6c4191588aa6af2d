package dev.refundfence.ledger.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.http.LedgerClient.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

/** The responses to a load, by request. Written by many threads and read after they finish. */
final class Responses {

    private final Map<Request, Queue<Response>> answers = new ConcurrentHashMap<>();
    private final Set<Request> unanswered = ConcurrentHashMap.newKeySet();
    private final Map<String, LongAdder> codes = new ConcurrentHashMap<>();

    void answer(Request request, Response response) {
        answers.computeIfAbsent(request, any -> new ConcurrentLinkedQueue<>()).add(response);
    }

    void code(String code) {
        codes.computeIfAbsent(code, any -> new LongAdder()).increment();
    }

    /** Records a request that was sent and may or may not be booked. */
    void noAnswer(Request request) {
        unanswered.add(request);
    }

    Set<Request> unanswered() {
        return unanswered;
    }

    /** How often each error code occurred. */
    private Map<String, LongAdder> codes() {
        return new TreeMap<>(codes);
    }

    private long count() {
        return answers.values().stream().mapToLong(Queue::size).sum();
    }

    Set<Request> answered() {
        return answers.keySet();
    }

    List<Response> of(Request request) {
        return List.copyOf(answers.get(request));
    }

    long executions(Request request) {
        return answers.get(request).stream()
                .filter(response -> !response.body().path("replayed").asBoolean())
                .count();
    }

    /** The response body with {@code replayed} normalized, for comparing. */
    static String normalized(Response response) {
        return response.raw().body().replace("\"replayed\":true", "\"replayed\":false");
    }

    /** Each key was executed exactly once, or cancelled by a refund, and all its responses are equal. */
    void assertExecutedOnce() {
        assertThat(answered()).allSatisfy(request -> {
            boolean byItself = !of(request).getFirst().text("status").equals("CANCELLED");
            assertThat(executions(request)).as("executions of " + request).isEqualTo(byItself ? 1 : 0);
        });
        assertSameAnswers();
    }

    /** All responses for one key are equal. */
    void assertSameAnswers() {
        assertThat(answered())
                .allSatisfy(request -> assertThat(
                                of(request).stream().map(Responses::normalized).distinct())
                        .as("answers to " + request)
                        .hasSize(1));
    }

    /** The net change of each wallet according to the responses, counting each key once. */
    Map<String, Long> moved() {
        Map<String, Long> moved = new HashMap<>();
        answered().forEach(request -> {
            Response response = answers.get(request).element();
            moved.merge(response.text("account_id"), moved(response), Long::sum);
        });
        return moved;
    }

    private static long moved(Response response) {
        boolean took =
                response.text("op").equals("DEBIT") && response.text("status").equals("OK");
        return took ? -response.number("amount_minor") : response.number("refunded_minor");
    }

    /** A summary: how often each status and each error code occurred. */
    @Override
    public String toString() {
        Map<String, Long> statuses = new TreeMap<>();
        answered().forEach(request -> {
            Response response = answers.get(request).element();
            statuses.merge(response.text("op") + " " + response.text("status"), 1L, Long::sum);
        });
        return count() + " answers to " + answers.size() + " keys " + statuses + ", not answers: " + codes();
    }
}
