package dev.refundfence.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.simulator.Play.Result;
import dev.refundfence.store.Together;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator (docs/simulator.md). */
@Tag("service")
class SimulatorTest {

    private static final Story STALLED_FOR_DAYS = Story.parse("stripe,stall:after_claim,ask:30,wait:2d");

    @Test
    void each_known_fault_still_occurs() {
        try (Simulator simulator = new Simulator(Product::new)) {
            assertThat(KnownFault.ALL).allSatisfy(fault -> {
                Result result = simulator.play(fault.story());
                assertThat(fault.matches(result))
                        .withFailMessage("if this is fixed, strike it from known-faults.txt: %s%n%s", fault, result)
                        .isTrue();
            });
        }
    }

    @Test
    void random_stories_show_no_other_fault() {
        search(0, 100, 1);
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_many_more() {
        search(
                Long.getLong("simulator.from", System.currentTimeMillis()),
                Integer.getInteger("simulator.count", 5_000),
                Integer.getInteger("simulator.threads", 2));
    }

    /** Prints the story that {@code simulator.story} gives as text or as a seed. */
    @Test
    void a_story_is_the_same_from_its_seed_and_from_its_text() {
        String given = System.getProperty("simulator.story", "1");
        try (Simulator simulator = new Simulator(Product::new)) {
            Result first =
                    given.matches("\\d+") ? simulator.play(Long.parseLong(given)) : simulator.play(Story.parse(given));
            Result again = simulator.play(Story.parse(first.story().toString()));
            System.out.println(again);

            assertThat(again.story()).isEqualTo(first.story());
            assertThat(again.violation()).isEqualTo(first.violation());
            assertThat(simulator.unexplained(again, KnownFault.ALL)).isNull();
        }
    }

    @Test
    void a_worker_that_skips_begin_call_pays_a_key_twice() {
        try (Simulator simulator = new Simulator(Product::new)) {
            assertThat(simulator.play(STALLED_FOR_DAYS).violation()).isNull();
        }
        try (Simulator simulator = new Simulator(SimulatorTest::sendingUnfenced)) {
            Result result = simulator.play(
                    Story.parse("stripe,webhooks:late,stall:after_claim,ask:30,wait:10m,upload:true,wait:2d"));
            Result shortest = simulator.unexplained(result, KnownFault.ALL);

            assertThat(shortest.symptom()).isEqualTo("M1 a key is paid twice");
            assertThat(shortest.story()).isEqualTo(STALLED_FOR_DAYS);
        }
    }

    @Test
    void a_known_fault_does_not_hide_another_with_the_same_symptom() {
        Story story = Story.parse(
                "replays_every_answer,dashboard:25@2,ask:30,return@1,propose:transfer,ask:100@1,approve_request");
        try (Simulator simulator = new Simulator(SimulatorTest::deafToWebhooksOfTheDashboard)) {
            Result result = simulator.play(story);

            assertThat(KnownFault.ALL).anyMatch(fault -> fault.matches(result));
            assertThat(simulator.unexplained(result, KnownFault.ALL).symptom())
                    .isEqualTo("M2 a send begins that exceeds the captured amount");
        }
    }

    private static Product sendingUnfenced(Stage stage, Story story, Truth truth, BooleanSupplier replyArrives) {
        return new Product(stage, story, truth, replyArrives) {
            @Override
            void call(ClaimAnswer claim) {
                if (claim.refund().nextAction() == NextAction.SEND) {
                    RefundKey key = key(truth.requests.getFirst());
                    Function<String, CallOrder> order = text -> new CallOrder(
                            key,
                            PROVIDER,
                            story.contract().key().keyOf(key),
                            StripeApi.INTENT,
                            claim.refund().amount(),
                            null,
                            text,
                            null);
                    gateway.send(order.apply(gateway.render(order.apply(null))));
                }
                super.call(claim);
            }
        };
    }

    private static Product deafToWebhooksOfTheDashboard(
            Stage stage, Story story, Truth truth, BooleanSupplier replyArrives) {
        return new Product(stage, story, truth, replyArrives) {
            @Override
            void webhook(Map<String, List<String>> headers, String body) {
                if (body.contains("metadata")) {
                    super.webhook(headers, body);
                }
            }
        };
    }

    /** Fails with a shortest story for each symptom that no known fault explains, and prints how often each known one occurred. */
    private static void search(long from, int count, int threads) {
        List<KnownFault> known = Boolean.getBoolean("simulator.all") ? List.of() : KnownFault.ALL;
        Map<String, String> unexplained = new ConcurrentSkipListMap<>();
        Map<String, Integer> tally = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(from);
        System.out.println("-Dsimulator.from=" + from + " -Dsimulator.count=" + count);
        long started = System.nanoTime();
        Together.run(Collections.nCopies(threads, () -> {
            try (Simulator simulator = new Simulator(Product::new)) {
                for (long seed = next.getAndIncrement(); seed < from + count; seed = next.getAndIncrement()) {
                    Result result = simulator.play(seed);
                    String name = known.stream()
                            .filter(fault -> fault.matches(result))
                            .map(KnownFault::name)
                            .findFirst()
                            .orElse(result.symptom());
                    if (tally.merge(name, 1, Integer::sum) == 1) {
                        System.out.println("seed " + seed + " is the first with: " + name);
                    }
                    Result other = unexplained.containsKey(name) ? null : simulator.unexplained(result, known);
                    if (other != null) {
                        unexplained.putIfAbsent(other.symptom(), "seed " + seed + ": " + other);
                    }
                }
            }
            return count;
        }));
        tally.forEach((name, times) -> System.out.println(times + " times " + name));
        System.out.printf("%d stories, %.1f a second%n", count, count * 1e9 / (System.nanoTime() - started));

        assertThat(unexplained)
                .withFailMessage(String.join("\n\n", unexplained.values()).replace("%", "%%"))
                .isEmpty();
    }
}
