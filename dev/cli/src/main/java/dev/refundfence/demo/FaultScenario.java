package dev.refundfence.demo;

import dev.refundfence.client.NewRefund;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One kind of provider failure in the demo.
 *
 * @param faults the faults that are injected together, in the JSON form of {@code docs/reference/ledger.md}
 * @param description the failure, as the demo's report describes it
 */
record FaultScenario(List<Map<String, Object>> faults, String description) {

    // Delays the provider's response beyond the application's read timeout.
    private static final int LATE_RESPONSE_MILLIS = 4_000;
    private static final int HIDE_REFUND_MILLIS = 8_000;
    private static final int INSTANT_RETURN_MILLIS = 1;
    // The delay until the bank returns a paid refund: after the provider's response, but while the demo is still
    // running.
    private static final int LATER_RETURN_MILLIS = 5_000;

    private FaultScenario(Map<String, Object> fault, String description) {
        this(List.of(fault), description);
    }

    /** The demo's scenarios. Some hit every n-th request; the others each hit one of {@code payments}. */
    static List<FaultScenario> all(List<NewRefund> requests, List<ShopPayment> payments, boolean hasLookup) {
        List<FaultScenario> scenarios = new ArrayList<>(List.of(
                new FaultScenario(Map.of("do", "cut_response", "every", 10), "response lost after the provider paid"),
                new FaultScenario(
                        Map.of("do", "delay_after", "ms", LATE_RESPONSE_MILLIS, "every", 37),
                        "response arrived after the timeout")));
        List<String> single = paymentsWithOneRefund(requests, payments);
        if (single.size() >= 5) {
            scenarios.addAll(oneTimeScenarios(single));
        }
        return hasLookup
                ? scenarios
                : scenarios.stream()
                        .filter(scenario ->
                                !"hide".equals(scenario.faults().getFirst().get("do")))
                        .toList();
    }

    private static List<FaultScenario> oneTimeScenarios(List<String> debits) {
        return List.of(
                new FaultScenario(
                        List.of(
                                Map.of("do", "hide", "ms", HIDE_REFUND_MILLIS, "for_ref_tx", debits.get(0), "times", 1),
                                Map.of("do", "cut_response", "for_ref_tx", debits.get(0), "times", 1)),
                        "response lost, and refund missing from lookups"),
                new FaultScenario(
                        Map.of("do", "wrong_amount", "by_minor", 1, "for_ref_tx", debits.get(1), "times", 1),
                        "response with a wrong amount"),
                new FaultScenario(
                        Map.of("do", "return", "ms", LATER_RETURN_MILLIS, "for_ref_tx", debits.get(2), "times", 1),
                        "refund returned by the bank"),
                new FaultScenario(
                        List.of(
                                Map.of(
                                        "do",
                                        "return",
                                        "ms",
                                        INSTANT_RETURN_MILLIS,
                                        "for_ref_tx",
                                        debits.get(3),
                                        "times",
                                        1),
                                Map.of("do", "cut_response", "for_ref_tx", debits.get(3), "times", 1)),
                        "response lost, and refund returned immediately"),
                // The 502 is tied to one payment. If it hit every n-th request, it could replace a response that one of
                // the scenarios above needs.
                new FaultScenario(
                        Map.of("do", "answer_502", "for_ref_tx", debits.get(4), "times", 1),
                        "HTTP 502 after the provider paid"));
    }

    /** The provider's ids of the payments with exactly one refund, so that a fault for such a payment affects only that refund. */
    private static List<String> paymentsWithOneRefund(List<NewRefund> requests, List<ShopPayment> payments) {
        Map<String, Long> refunds = requests.stream()
                .collect(Collectors.groupingBy(NewRefund::paymentId, HashMap::new, Collectors.counting()));
        return payments.stream()
                .filter(payment -> refunds.getOrDefault(payment.paymentId(), 0L) == 1)
                .map(ShopPayment::idAtProvider)
                .toList();
    }

    /**
     * Forces the payment's refund into manual review: the provider responds with a wrong amount. It also drops the refund's webhook and
     * hides the refund from queries, because either would reveal the right amount and end the review.
     */
    static FaultScenario causingReview(ShopPayment payment) {
        return new FaultScenario(
                List.of(
                        Map.of(
                                "do",
                                "wrong_amount",
                                "by_minor",
                                -500,
                                "for_ref_tx",
                                payment.idAtProvider(),
                                "times",
                                1),
                        Map.of("do", "hide", "for_ref_tx", payment.idAtProvider(), "times", 1),
                        Map.of("do", "webhook_never", "for_ref_tx", payment.idAtProvider())),
                "response with a wrong amount");
    }

    boolean simulatesBankReturn() {
        return "return".equals(faults.getFirst().get("do"));
    }
}
