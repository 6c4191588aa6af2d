package dev.refundfence.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.ClaimAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator (docs/how-to/test.md). */
@Tag("service")
@Tag("slow")
class SimulatorTest {

    private static final Story STALLED_FOR_DAYS = Story.parse("stripe,stall:after_claim,ask:30,wait:2d");

    @Test
    void stories_that_once_broke_an_invariant_are_in_order() throws IOException {
        try (InputStream file = SimulatorTest.class.getResourceAsStream("stories.txt")) {
            List<Story> stories = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Story::parse)
                    .toList();
            assertThat(Simulator.forEach(stories, Simulator::play))
                    .hasSizeGreaterThan(20)
                    .filteredOn(result -> !result.violations().isEmpty())
                    .isEmpty();
        }
    }

    /** The judges allow a person while a report cannot be checked, so they would not notice. */
    @Test
    void a_dispute_that_was_won_before_the_registration_needs_nobody() {
        try (Simulator simulator = new Simulator(Product::new)) {
            Result result = simulator.play(Story.parse("adyen,dispute:30,wait:30d,end_dispute:won,ask:30"));

            assertThat(result.decisions()).isEmpty();
            assertThat(result.outcome()).startsWith("r1 sends=1 [SUCCEEDED]");
        }
    }

    @Test
    void a_refund_that_vanishes_reaches_operators_before_it_is_pending_too_long() {
        try (Simulator simulator = new Simulator(Product::new)) {
            Result result = simulator.play(Story.parse("mollie,next_send:pending,ask:30,vanish"));

            assertThat(result.violations()).isEmpty();
            assertThat(result.decisions()).extracting(Result.Decided::reason).containsExactly("no_resend_guarantee");
        }
    }

    @Test
    void random_stories_break_no_invariant() throws IOException {
        assertThat(Search.run(0, 100)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_many_more() throws IOException {
        assertThat(Search.run(
                        Long.getLong("simulator.from", System.currentTimeMillis()),
                        Integer.getInteger("simulator.count", 1_000)))
                .isEmpty();
    }

    @Test
    void random_shops_with_a_past_break_no_invariant() throws IOException {
        assertThat(Search.run(-100, 50)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_further_shops_with_a_past() throws IOException {
        int count = Integer.getInteger("simulator.count", 400);

        assertThat(Search.run(-Long.getLong("simulator.from", System.currentTimeMillis()) - count, count))
                .isEmpty();
    }

    @Test
    void random_batches_break_no_invariant() throws IOException {
        assertThat(Search.run(Simulator.FIRST_BATCH_SEED, 30)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_other_batches() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;

        assertThat(Search.run(Simulator.FIRST_BATCH_SEED + from, Integer.getInteger("simulator.count", 400)))
                .isEmpty();
    }

    @Test
    void random_sellers_break_no_invariant() throws IOException {
        assertThat(Search.run(Simulator.FIRST_SELLER_SEED, 15)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_other_sellers() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;
        assertThat(Search.run(Simulator.FIRST_SELLER_SEED + from, Integer.getInteger("simulator.count", 400)))
                .isEmpty();
    }

    @Test
    void random_restores_break_no_invariant() throws IOException {
        assertThat(Search.run(Simulator.FIRST_RESTORE_SEED, 20)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_do_other_restores() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;
        assertThat(Search.run(Simulator.FIRST_RESTORE_SEED + from, Integer.getInteger("simulator.count", 200)))
                .isEmpty();
    }

    @Test
    void a_short_ordinary_year_breaks_no_invariant() {
        playYears(100);
    }

    @Test
    @Tag("long")
    @Tag("model")
    void nor_does_a_whole_year() {
        playYears(Integer.getInteger("simulator.refunds", 2_000));
    }

    private static void playYears(int refunds) {
        List<OrdinaryYear> years = new ArrayList<>();
        for (Brand brand : Brand.values()) {
            if (System.getProperty("simulator.provider", brand.word()).equals(brand.word())) {
                years.add(OrdinaryYear.play(brand.word(), refunds, 1));
                System.out.print(years.getLast());
            }
        }
        assertThat(years).isNotEmpty().allMatch(year -> year.violations().isEmpty());
    }

    /** Prints the story that {@code simulator.story} gives as text or as a seed. */
    @Test
    void a_story_is_the_same_from_its_seed_and_from_its_text() {
        String given = System.getProperty("simulator.story", "1");
        try (Simulator simulator = new Simulator(Product::new)) {
            Result first = given.matches("-?\\d+")
                    ? simulator.play(Long.parseLong(given))
                    : simulator.play(Story.parse(given));
            Result again = simulator.play(Story.parse(first.story().toString()));
            System.out.println(again);

            assertThat(again.summary()).isEqualTo(first.summary());
            assertThat(again.violations()).isEmpty();
        }
    }

    @Test
    void a_worker_that_skips_begin_call_pays_a_key_twice() {
        try (Simulator simulator = new Simulator(Product::new)) {
            assertThat(simulator.play(STALLED_FOR_DAYS).violations()).isEmpty();
        }
        try (Simulator simulator = new Simulator(SimulatorTest::sendingUnfenced)) {
            Result result = simulator.play(
                    Story.parse("stripe,webhooks:late,stall:after_claim,ask:30,wait:10m,upload:true,wait:2d"));
            Result shortest = simulator.shrink(result, "M1 a key is paid twice");

            assertThat(shortest.symptoms()).containsExactly("M1 a key is paid twice");
            assertThat(shortest.story()).isEqualTo(STALLED_FOR_DAYS);
        }
    }

    @Test
    void a_product_that_ignores_the_seen_balance_accepts_a_second_click() {
        try (Simulator simulator = new Simulator(SimulatorTest::ignoringSeenBalances)) {
            assertThat(simulator
                            .play(Story.parse("stripe,ask_as_seen:30,click_again"))
                            .symptoms())
                    .containsExactly("M15 a second click is accepted");
        }
    }

    private static Product ignoringSeenBalances(Stage stage, Story story, Truth truth, Product.Wire wire) {
        return new Product(stage, story, truth, wire) {
            @Override
            Long seenBalance(Truth.Request request) {
                return null;
            }
        };
    }

    private static Product sendingUnfenced(Stage stage, Story story, Truth truth, Product.Wire wire) {
        return new Product(stage, story, truth, wire) {
            @Override
            void call(ClaimAnswer claim) {
                if (claim.refund().nextAction() == NextAction.SEND) {
                    RefundKey key = key(truth.requests.getFirst());
                    Function<String, SendRequest> send = text -> new SendRequest(
                            key,
                            PROVIDER,
                            story.contract().key().keyOf(key),
                            api.paymentIds(0).getFirst(),
                            claim.refund().amount(),
                            null,
                            text,
                            null);
                    gateway.send(send.apply(gateway.render(send.apply(null))));
                }
                super.call(claim);
            }
        };
    }
}
