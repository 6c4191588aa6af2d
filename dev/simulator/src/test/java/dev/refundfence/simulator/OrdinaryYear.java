package dev.refundfence.simulator;

import dev.refundfence.simulator.Truth.Doubt;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A year of an ordinary shop at one provider, with the mix that docs/how-to/test.md publishes. Each payment is a story of its own. Most
 * are the same story, and a story always ends alike, so each different one is played once and counts as often as it was drawn.
 *
 * @param refunds how many the shop asked for
 * @param decisions by the payment's real doubts and the product's reason; approvals of large refunds are not among them
 * @param violations by symptom, the number of payments
 * @param examples by symptom, the most frequent story
 */
record OrdinaryYear(
        String provider,
        int refunds,
        Map<String, Integer> decisions,
        Map<String, Integer> violations,
        Map<String, Story> examples) {

    static OrdinaryYear play(String provider, int refunds, long seed) {
        Mix mix = new Mix(Simulator.random(seed));
        Map<Story, Integer> drawn = new LinkedHashMap<>();
        while (mix.refunds < refunds) {
            drawn.merge(Story.parse(provider + "," + String.join(",", mix.payment())), 1, Integer::sum);
        }
        List<Story> stories = new ArrayList<>(drawn.keySet());
        stories.sort((one, other) -> drawn.get(other) - drawn.get(one));
        List<Result> results = Simulator.forEach(stories, Simulator::play);
        var year = new OrdinaryYear(provider, mix.refunds, new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (int i = 0; i < stories.size(); i++) {
            year.add(results.get(i), drawn.get(stories.get(i)));
        }
        return year;
    }

    private void add(Result result, int times) {
        for (Result.Decided decided : result.decisions()) {
            decisions.merge(words(decided.doubts()) + ": " + decided.reason(), times, Integer::sum);
        }
        for (String symptom : result.symptoms()) {
            violations.merge(symptom, times, Integer::sum);
            examples.putIfAbsent(symptom, result.story());
        }
    }

    private static String words(Set<Doubt> doubts) {
        return doubts.isEmpty() ? "no doubt" : doubts.stream().map(Doubt::word).collect(Collectors.joining(" and "));
    }

    @Override
    public String toString() {
        int all = decisions.values().stream().mapToInt(Integer::intValue).sum();
        int money = violations.entrySet().stream()
                .filter(symptom -> symptom.getKey().startsWith("M"))
                .mapToInt(Map.Entry::getValue)
                .sum();
        var text = new StringBuilder("%s: %d refunds, %.1f decisions for each 1,000, %d violations of money%n"
                .formatted(provider, refunds, all * 1_000.0 / refunds, money));
        decisions.forEach((cause, count) -> text.append("  %6.1f %s%n".formatted(count * 1_000.0 / refunds, cause)));
        violations.forEach(
                (symptom, count) -> text.append("  %4d x %s: %s%n".formatted(count, symptom, examples.get(symptom))));
        return text.toString();
    }

    /** Draws the moves of one payment after another. */
    private static final class Mix {

        private final Random random;
        private final List<String> moves = new ArrayList<>();
        private int refunds;

        Mix(Random random) {
            this.random = random;
        }

        List<String> payment() {
            moves.clear();
            int goodwill = random.nextInt(100);
            // Goodwill is for a debt of its own, so the shop then refunds only a part.
            List<String> amounts =
                    goodwill >= 10 && happens(40) ? List.of("100") : happens(75) ? List.of("30") : List.of("30", "25");
            if (goodwill < 6) {
                reported("dashboard:5");
                moves.add("wait:30d");
            } else if (goodwill < 7) {
                reported("dashboard:5");
                moves.add("wait:2h");
            }
            if (happens(0.2)) {
                chargeback();
            }
            for (int debt = 0; debt < amounts.size(); debt++) {
                refund(amounts.get(debt) + "@" + debt);
            }
            if (goodwill >= 7 && goodwill < 10) {
                reported("dashboard:5");
            }
            if (happens(0.3)) {
                chargeback();
            }
            return moves;
        }

        private void refund(String amountAndDebt) {
            refunds++;
            if (happens(0.2)) {
                reported("dashboard:" + amountAndDebt);
            }
            String trouble = trouble();
            if (trouble != null) {
                moves.add(trouble);
            }
            reported("ask:" + amountAndDebt, "approve_request");

            moves.add("wait:2d");
            if ("next_send:pending".equals(trouble)) {
                reported("complete");
            }
            if (happens(0.3)) {
                reported("return:reversed");
                moves.addAll(List.of("wait:2d", "ask:" + amountAndDebt, "approve_request"));
            }
        }

        /** Null if the send goes well. */
        private String trouble() {
            int perMille = random.nextInt(1_000);
            if (perMille < 50) {
                return "next_send:pending";
            }
            return switch (perMille) {
                case 50, 51, 52, 53, 54, 55, 56, 57, 58, 59 -> "next_send:reply_lost";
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
