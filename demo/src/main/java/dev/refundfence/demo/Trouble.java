package dev.refundfence.demo;

import dev.refundfence.demo.ShopFiles.PaidOrder;
import dev.refundfence.workflow.contract.RefundOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One thing that the provider does wrong in the demonstration.
 *
 * @param faults as the ledger takes them ({@code docs/ledger.md}, "Faults on request"); more than one strike together
 * @param what it is, for people
 * @param then what becomes of the refund
 */
record Trouble(List<Map<String, Object>> faults, String what, String then) {

    private static final String LOOKED_UP = "looked up, not sent again";

    // Longer than we wait for an answer.
    private static final int TOO_LATE_MILLIS = 4_000;
    private static final int HIDDEN_MILLIS = 8_000;
    private static final int AT_ONCE_MILLIS = 1;
    // After its answer, and before the others are done.
    private static final int SOON_MILLIS = 5_000;

    private Trouble(Map<String, Object> fault, String what, String then) {
        this(List.of(fault), what, then);
    }

    /** Far more than any real provider does wrong. {@code payments}: of which some are chosen for what is to happen once. */
    static List<Trouble> programme(List<RefundOrder> orders, List<PaidOrder> payments) {
        List<Trouble> programme = new ArrayList<>(List.of(
                new Trouble(Map.of("do", "cut_reply", "every", 10), "replies cut after the money moved", LOOKED_UP),
                new Trouble(
                        Map.of("do", "delay_after", "ms", TOO_LATE_MILLIS, "every", 37),
                        "answers that came too late",
                        LOOKED_UP),
                new Trouble(Map.of("do", "answer_502", "every", 23), "\"502\" for what was carried out", LOOKED_UP)));
        List<String> lonely = withOneRefund(orders, payments);
        if (lonely.size() >= 4) {
            programme.addAll(once(lonely));
        }
        return programme;
    }

    private static List<Trouble> once(List<String> debits) {
        return List.of(
                new Trouble(
                        List.of(
                                Map.of("do", "hide", "ms", HIDDEN_MILLIS, "for_ref_tx", debits.get(0), "times", 1),
                                Map.of("do", "cut_reply", "for_ref_tx", debits.get(0), "times", 1)),
                        "reply cut, and hidden from look-ups",
                        "looked up until it was shown"),
                new Trouble(
                        Map.of("do", "wrong_amount", "by_minor", 1, "for_ref_tx", debits.get(1), "times", 1),
                        "answer with a wrong amount",
                        "stopped for a person, who had it looked up again"),
                new Trouble(
                        Map.of("do", "bounce", "ms", SOON_MILLIS, "for_ref_tx", debits.get(2), "times", 1),
                        "refund whose money came back",
                        "returned: the payment can be refunded again"),
                new Trouble(
                        List.of(
                                Map.of("do", "bounce", "ms", AT_ONCE_MILLIS, "for_ref_tx", debits.get(3), "times", 1),
                                Map.of("do", "cut_reply", "for_ref_tx", debits.get(3), "times", 1)),
                        "reply cut, and the money back at once",
                        "looked up, and never booked: failed"));
    }

    /** Debits that one refund is asked of: what happens to it happens to nobody else. */
    private static List<String> withOneRefund(List<RefundOrder> orders, List<PaidOrder> payments) {
        Map<String, Long> refunds = orders.stream()
                .collect(Collectors.groupingBy(RefundOrder::paymentId, HashMap::new, Collectors.counting()));
        return payments.stream()
                .filter(payment -> refunds.getOrDefault(payment.paymentId(), 0L) == 1)
                .map(PaidOrder::debit)
                .toList();
    }

    boolean isBounce() {
        return "bounce".equals(faults.getFirst().get("do"));
    }
}
