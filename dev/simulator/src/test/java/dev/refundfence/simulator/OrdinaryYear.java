package dev.refundfence.simulator;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A year of an ordinary shop at one provider, with the mix of events that {@code Mix} draws. Each payment is a scenario of its own. Most
 * are the same scenario, and a scenario always ends alike, so each different one is played once and counts as often as it was drawn.
 *
 * @param refunds how many were requested
 * @param decisions by the product's reason; approvals of large refunds are not among them
 * @param violations by invariant, the number of payments
 * @param examples by invariant, the most frequent scenario
 */
record OrdinaryYear(
        String provider,
        int goodwillEuros,
        int refunds,
        Map<String, Integer> decisions,
        Map<String, Integer> violations,
        Map<String, Scenario> examples) {

    static OrdinaryYear play(String provider, int refunds, int goodwillEuros) {
        Mix mix = new Mix(Simulator.random(1), goodwillEuros);
        Map<Scenario, Integer> drawn = new LinkedHashMap<>();
        while (mix.refunds < refunds) {
            drawn.merge(Scenario.parse(provider + "," + String.join(",", mix.payment())), 1, Integer::sum);
        }
        List<Scenario> scenarios = new ArrayList<>(drawn.keySet());
        scenarios.sort((one, other) -> drawn.get(other) - drawn.get(one));
        List<Result> results = Simulator.forEach(scenarios, Simulator::play);
        var year = new OrdinaryYear(
                provider, goodwillEuros, mix.refunds, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (int i = 0; i < scenarios.size(); i++) {
            year.add(results.get(i), drawn.get(scenarios.get(i)));
        }
        return year;
    }

    private void add(Result result, int times) {
        result.decisions().forEach(reason -> decisions.merge(reason, times, Integer::sum));
        if (result.hasViolation()) {
            violations.merge(result.violation(), times, Integer::sum);
            examples.putIfAbsent(result.violation(), result.scenario());
        }
    }

    @Override
    public String toString() {
        int all = decisions.values().stream().mapToInt(Integer::intValue).sum();
        var text = new StringBuilder("%s with goodwill of %d: %d refunds, %.1f decisions per 1,000%n"
                .formatted(provider, goodwillEuros, refunds, all * 1_000.0 / refunds));
        decisions.forEach((cause, count) -> text.append("  %6.1f %s%n".formatted(count * 1_000.0 / refunds, cause)));
        violations.forEach((violation, count) ->
                text.append("  %4d x %s: %s%n".formatted(count, violation, examples.get(violation))));
        return text.toString();
    }

    /** Draws the moves of one payment after another. */
    private static final class Mix {

        private final Random random;
        private final List<String> moves = new ArrayList<>();
        private final String goodwillMove;
        private int refunds;

        Mix(Random random, int goodwillEuros) {
            this.random = random;
            goodwillMove = "goodwill:" + goodwillEuros;
        }

        List<String> payment() {
            moves.clear();
            if (happens(3)) {
                deskRefund("30");
                return moves;
            }
            int goodwill = random.nextInt(100);
            boolean hasDeskRefund = happens(1);
            boolean isDeskFirst = happens(50);
            // After goodwill or a desk refund, the shop refunds only a part of the payment.
            List<String> amounts = goodwill >= 10 && !hasDeskRefund && happens(40)
                    ? List.of("100")
                    : happens(75) ? List.of("30") : List.of("30", "25");
            if (goodwill < 7) {
                reported(goodwillMove);
                moves.add(goodwill < 6 ? "wait:30d" : "wait:2h");
            }
            if (hasDeskRefund && isDeskFirst) {
                deskRefund("25@5");
            }
            if (happens(0.2)) {
                chargeback();
            }
            boolean hasPartialDispute = happens(0.2);
            if (hasPartialDispute) {
                reported("dispute:10@6");
            }
            for (int item = 0; item < amounts.size(); item++) {
                refund(amounts.get(item) + "@" + item);
            }
            if (hasPartialDispute) {
                endDispute();
            }
            if (hasDeskRefund && !isDeskFirst) {
                deskRefund("25@5");
            }
            if (goodwill >= 7 && goodwill < 10) {
                reported(goodwillMove);
            }
            if (happens(0.3)) {
                chargeback();
            }
            return moves;
        }

        private void deskRefund(String amountAndItem) {
            refunds++;
            reported("desk_refund:" + amountAndItem);
            moves.add("wait:2d");
        }

        private void refund(String amountAndItem) {
            refunds++;
            if (happens(1)) {
                // The pause stands for the queue in which a refund waits while it can be cancelled.
                moves.addAll(List.of("pause", "ask:" + amountAndItem, "cancel", "resume"));
                return;
            }
            if (happens(0.1)) {
                moves.add("cancel_first:" + amountAndItem);
                return;
            }
            if (happens(0.2)) {
                reported("dashboard:" + amountAndItem);
            } else if (happens(0.1)) {
                deskRefund(amountAndItem);
            }
            String trouble = trouble();
            if (trouble != null) {
                moves.add(trouble);
            }
            reported("ask:" + amountAndItem, "approve_request");

            moves.add("wait:2d");
            if ("next_send:pending".equals(trouble)) {
                reported("complete");
            }
            if (happens(0.3)) {
                reported("return:reversed");
                moves.addAll(List.of("wait:2d", "ask:" + amountAndItem, "approve_request"));
            }
        }

        /** Null if the send goes well. */
        private String trouble() {
            int perMille = random.nextInt(1_000);
            if (perMille < 50) {
                return "next_send:pending";
            }
            return switch (perMille) {
                case 50, 51, 52, 53, 54, 55, 56, 57, 58, 59 -> "next_send:response_lost";
                case 60, 61 -> "next_send:request_lost";
                case 62, 63, 64, 65, 66 -> "next_send:rate_limited";
                case 67, 68, 69, 70, 71 -> "next_send:declined";
                case 72 -> "crash:after_claim";
                case 73 -> "crash:in_call";
                case 74 -> "crash:before_write";
                default -> null;
            };
        }

        private void chargeback() {
            reported("dispute:30@6");
            endDispute();
        }

        private void endDispute() {
            moves.add("wait:30d");
            reported(happens(50) ? "end_dispute:lost" : "end_dispute:won");
        }

        /** Makes those moves, and decides what becomes of their webhooks. */
        private void reported(String... made) {
            int percent = random.nextInt(100);
            String webhooks = percent < 1 ? "lost" : percent < 3 ? "late" : null;
            if (webhooks != null) {
                moves.add("webhooks:" + webhooks);
            }
            moves.addAll(List.of(made));
            if (webhooks != null) {
                moves.add("webhooks:prompt");
            }
            if ("late".equals(webhooks)) {
                moves.addAll(List.of("wait:2h", "deliver:once"));
            }
        }

        private boolean happens(double percent) {
            return random.nextDouble() * 100 < percent;
        }
    }
}
