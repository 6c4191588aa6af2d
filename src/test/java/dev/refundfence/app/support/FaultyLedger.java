package dev.refundfence.app.support;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.services.Waits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.web.client.HttpServerErrorException;
import org.springframework.web.client.RestClient;

/** Controls the ledger's injected faults (docs/reference/ledger.md) for the refunds of one caller, and reads what really moved. */
public record FaultyLedger(String caller, RestClient http) {

    /** The probability of each fault. With thirteen of them, about every third refund meets one. */
    private static final double RARELY = 0.03;

    private static final double OFTEN = 0.5;

    /**
     * Replaces the fault plan with these faults, for this refund only.
     *
     * @param faults each as {@code cut_response times=1}
     */
    public void inject(String operationKey, String... faults) {
        String key = keyOf(operationKey);
        call(
                HttpMethod.PUT,
                "",
                Map.of(
                        "faults",
                        Stream.of(faults).map(fault -> fault(fault, key)).toList()));
    }

    /** Enables random faults for all refunds. Keys are not forgotten, because that would break the ledger's contract. */
    public void injectRandomFaults() {
        Stream<Map<String, Object>> rare = Stream.of(
                        "answer_429",
                        "cut_response",
                        // Longer than the application's read timeout.
                        "delay_after ms=4000",
                        "answer_500",
                        "answer_502",
                        "wrong_amount",
                        "hide ms=5000",
                        "pend ms=3000",
                        "return ms=5000",
                        "webhook_twice",
                        "webhook_late",
                        "cut_response on=lookup",
                        "answer_500 on=lookup")
                .map(line -> fault(line, RARELY));
        // Keeps calls in flight whenever a process dies or stalls.
        Stream<Map<String, Object>> often = Stream.of(fault("delay_before ms=1500", OFTEN));
        call(HttpMethod.PUT, "", Map.of("faults", Stream.concat(rare, often).toList()));
    }

    /** Removes all faults, which also releases the webhooks that {@code webhook_held} has kept back. */
    public void clearFaults() {
        call(HttpMethod.PUT, "", Map.of("faults", List.of()));
    }

    /** Releases the refund's delayed request and waits until the ledger has executed it. */
    public void releaseDelayedRequest(String operationKey) {
        // A new plan ends the delay, and this fault's counter shows when the request was executed.
        inject(operationKey, "delay_after ms=1");
        Waits.await()
                .until(
                        () -> http.get().uri("/ledger/_faults").retrieve().body(Plan.class),
                        plan -> plan.faults().getFirst().injected() > 0);
    }

    /** Changes a refund at the ledger: {@code ok} or {@code failed} for a pending one, {@code return} for a booked one. */
    public void changeRefund(String operationKey, String change) {
        call(
                HttpMethod.POST,
                "/status-changes",
                Map.of("caller", "refunds", "tx_id", keyOf(operationKey), "change", change));
    }

    /** What really moved under the refund's key, as {@code REFUND 1 x 1500}; empty if nothing did. */
    public String moved(String operationKey) {
        List<Movement> items = movements(operationKey);
        return String.join(
                ", ",
                items.stream()
                        .map(item -> item.op() + " " + item.count() + " x " + item.sum_minor() / item.count())
                        .toList());
    }

    /** After a restart of the database, the ledger answers 503 until it has connected again. */
    private List<Movement> movements(String operationKey) {
        return Waits.await()
                .ignoreException(HttpServerErrorException.ServiceUnavailable.class)
                .until(
                        () -> http.get()
                                .uri("/ledger/_faults/movements?key={key}", keyOf(operationKey))
                                .retrieve()
                                .body(Movements.class),
                        Objects::nonNull)
                .items();
    }

    /** The refund's provider key. */
    String keyOf(String operationKey) {
        RefundKey key = new RefundKey(new Caller(caller), new OperationKey(operationKey));
        return ProviderKey.derive(key, ProviderKey.MAX_LENGTH).value();
    }

    private static Map<String, Object> fault(String line, String key) {
        Map<String, Object> fault = fault(line);
        fault.put("for_key", key);
        return fault;
    }

    private static Map<String, Object> fault(String line, double probability) {
        Map<String, Object> fault = fault(line);
        fault.put("probability", probability);
        return fault;
    }

    private static Map<String, Object> fault(String line) {
        String[] words = line.split(" ", -1);
        Map<String, Object> fault = new HashMap<>(Map.of("do", words[0]));
        for (String word : List.of(words).subList(1, words.length)) {
            String[] pair = word.split("=", 2);
            fault.put(pair[0], pair[1].matches("-?\\d+") ? (Object) Long.valueOf(pair[1]) : pair[1]);
        }
        return fault;
    }

    private void call(HttpMethod method, String path, Map<String, Object> body) {
        http.method(method)
                .uri("/ledger/_faults" + path)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .retrieve()
                .toBodilessEntity();
    }

    record Plan(List<Injected> faults) {}

    record Injected(long injected) {}

    record Movements(List<Movement> items) {}

    record Movement(String op, long count, long sum_minor) {}
}
