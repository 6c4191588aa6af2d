package dev.refundfence.demo;

import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.workflow.contract.RefundRequest;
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
 * @param outcome what becomes of the refund, for the same report
 */
record FaultScenario(List<Map<String, Object>> faults, String description, String outcome) {

    private static final String LOOKED_UP = "looked up, not sent again";

    // Longer than the application's read time-out.
    private static final int TOO_LATE_MILLIS = 4_000;
    private static final int HIDDEN_MILLIS = 8_000;
    private static final int AT_ONCE_MILLIS = 1;
    // Long enough that the money comes back after the provider's reply, and short enough that the demo is still
    // running.
    private static final int SOON_MILLIS = 5_000;

    private FaultScenario(Map<String, Object> fault, String what, String then) {
        this(List.of(fault), what, then);
    }

    /** The demo's scenarios, far more frequent than at a real provider. Those that occur once each use one of {@code payments}. */
    static List<FaultScenario> all(List<RefundRequest> requests, List<ShopPayment> payments, boolean hasLookUp) {
        List<FaultScenario> scenarios = new ArrayList<>(List.of(
                new FaultScenario(
                        Map.of("do", "cut_reply", "every", 10), "replies cut after the money moved", LOOKED_UP),
                new FaultScenario(
                        Map.of("do", "delay_after", "ms", TOO_LATE_MILLIS, "every", 37),
                        "answers that came too late",
                        LOOKED_UP)));
        List<String> single = debitsWithOneRefund(requests, payments);
        if (single.size() >= 5) {
            scenarios.addAll(oneTimeScenarios(single));
        }
        return hasLookUp
                ? scenarios
                : scenarios.stream()
                        .filter(scenario ->
                                !"hide".equals(scenario.faults().getFirst().get("do")))
                        .map(FaultScenario::withoutLookUp)
                        .toList();
    }

    /**
     * The scenarios for a provider without idempotency keys, where a look-up reads only the payment's refunded total.
     */
    static List<FaultScenario> withoutKeys() {
        String recognised = "told by the rise of the payment's total";
        return List.of(
                new FaultScenario(
                        Map.of("do", "cut_reply", "every", 5), "replies cut after the money moved", recognised),
                new FaultScenario(
                        Map.of("do", "delay_after", "ms", TOO_LATE_MILLIS, "every", 17),
                        "answers that came too late",
                        recognised));
    }

    private FaultScenario withoutLookUp() {
        String recognised = outcome.replace(LOOKED_UP, "told by its webhook, or by a resend with the same key")
                .replace("a look-up", "its webhook")
                .replace("looked up, and never booked: failed", "told by two webhooks: failed or returned");
        return new FaultScenario(faults, description, recognised);
    }

    private static List<FaultScenario> oneTimeScenarios(List<String> debits) {
        return List.of(
                new FaultScenario(
                        List.of(
                                Map.of("do", "hide", "ms", HIDDEN_MILLIS, "for_ref_tx", debits.get(0), "times", 1),
                                Map.of("do", "cut_reply", "for_ref_tx", debits.get(0), "times", 1)),
                        "reply cut, and hidden from look-ups",
                        "looked up until it was shown"),
                new FaultScenario(
                        Map.of("do", "wrong_amount", "by_minor", 1, "for_ref_tx", debits.get(1), "times", 1),
                        "answer with a wrong amount",
                        "stopped, and booked as a look-up showed it"),
                new FaultScenario(
                        Map.of("do", "return", "ms", SOON_MILLIS, "for_ref_tx", debits.get(2), "times", 1),
                        "refund whose money came back",
                        "returned: the payment can be refunded again"),
                new FaultScenario(
                        List.of(
                                Map.of("do", "return", "ms", AT_ONCE_MILLIS, "for_ref_tx", debits.get(3), "times", 1),
                                Map.of("do", "cut_reply", "for_ref_tx", debits.get(3), "times", 1)),
                        "reply cut, and the money back at once",
                        "looked up, and never booked: failed"),
                // The 502 has a payment of its own. At every n-th request it could replace the reply that one of the
                // scenarios above needs.
                new FaultScenario(
                        Map.of("do", "answer_502", "for_ref_tx", debits.get(4), "times", 1),
                        "\"502\" for what was carried out",
                        LOOKED_UP));
    }

    /** The debits with exactly one refund, so that a fault for the debit affects only that refund. */
    private static List<String> debitsWithOneRefund(List<RefundRequest> requests, List<ShopPayment> payments) {
        Map<String, Long> refunds = requests.stream()
                .collect(Collectors.groupingBy(RefundRequest::paymentId, HashMap::new, Collectors.counting()));
        return payments.stream()
                .filter(payment -> refunds.getOrDefault(payment.paymentId(), 0L) == 1)
                .map(ShopPayment::debit)
                .toList();
    }

    /**
     * Sends the payment's refund to manual review with a wrong amount. Its webhook is dropped and its look-ups find
     * nothing, because either would end the review.
     */
    static FaultScenario causingReview(ShopPayment payment) {
        return new FaultScenario(
                List.of(
                        Map.of("do", "wrong_amount", "by_minor", -500, "for_ref_tx", payment.debit(), "times", 1),
                        Map.of("do", "hide", "for_ref_tx", payment.debit(), "times", 1),
                        Map.of("do", "webhook_never", "for_ref_tx", payment.debit())),
                "answer with a wrong amount",
                "waits for a person");
    }

    boolean isReturn() {
        return "return".equals(faults.getFirst().get("do"));
    }
}
