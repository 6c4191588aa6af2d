package dev.refundfence.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.simulator.Play.Result;
import dev.refundfence.store.Together;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator (docs/how-to/test.md). */
@Tag("service")
@Tag("slow")
class SimulatorTest {

    private static final Story STALLED_FOR_DAYS = Story.parse("stripe,stall:after_claim,ask:30,wait:2d");

    @Test
    void stories_that_once_lost_money_are_in_order() throws IOException {
        try (Simulator simulator = new Simulator(Product::new);
                InputStream file = SimulatorTest.class.getResourceAsStream("stories.txt")) {
            List<Result> results = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> simulator.play(Story.parse(line)))
                    .toList();
            assertThat(results)
                    .hasSizeGreaterThan(20)
                    .filteredOn(result -> result.violation() != null)
                    .isEmpty();
        }
    }

    @Test
    void random_stories_break_no_invariant() {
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
            assertThat(again.violation()).isNull();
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
            Result shortest = simulator.shrink(result);

            assertThat(shortest.symptom()).isEqualTo("M1 a key is paid twice");
            assertThat(shortest.story()).isEqualTo(STALLED_FOR_DAYS);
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

    /** Fails with a shortest story for each symptom. */
    private static void search(long from, int count, int threads) {
        Map<String, String> violations = new ConcurrentSkipListMap<>();
        AtomicLong next = new AtomicLong(from);
        System.out.println("-Dsimulator.from=" + from + " -Dsimulator.count=" + count);
        long started = System.nanoTime();
        Together.run(Collections.nCopies(threads, () -> {
            try (Simulator simulator = new Simulator(Product::new)) {
                for (long seed = next.getAndIncrement(); seed < from + count; seed = next.getAndIncrement()) {
                    Result result = simulator.play(seed);
                    if (result.violation() != null && violations.putIfAbsent(result.symptom(), "") == null) {
                        String shortest = "seed " + seed + ": " + simulator.shrink(result);
                        System.out.println(shortest);
                        violations.put(result.symptom(), shortest);
                    } else if (result.violation() != null) {
                        System.out.println("seed " + seed + " too: " + result.symptom() + "\n  -Dsimulator.story="
                                + result.story());
                    }
                    if ((seed - from + 1) % 1_000 == 0) {
                        System.out.printf("%d stories, %d symptoms%n", seed - from + 1, violations.size());
                    }
                }
            }
            return count;
        }));
        System.out.printf("%d stories, %.1f a second%n", count, count * 1e9 / (System.nanoTime() - started));
        assertThat(violations)
                .withFailMessage(String.join("\n\n", violations.values()).replace("%", "%%"))
                .isEmpty();
    }
}
