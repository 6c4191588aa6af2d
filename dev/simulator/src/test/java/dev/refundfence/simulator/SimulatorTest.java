package dev.refundfence.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the simulator (docs/how-to/test.md). */
@Tag("service")
@Tag("slow")
class SimulatorTest {

    private static final Scenario STALLED_FOR_DAYS = Scenario.parse("stripe,stall:after_claim,ask:30,wait:2d");

    @Test
    void stored_scenarios_violate_no_invariant() throws IOException {
        try (InputStream file = SimulatorTest.class.getResourceAsStream("scenarios.txt")) {
            List<Scenario> scenarios = new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Scenario::parse)
                    .toList();
            assertThat(Simulator.forEach(scenarios, Simulator::play))
                    .hasSizeGreaterThan(20)
                    .filteredOn(Result::hasViolation)
                    .isEmpty();
        }
    }

    @Test
    void dispute_won_before_registration_needs_no_operator() {
        try (Simulator simulator = new Simulator(Product::new)) {
            Result result = simulator.play(Scenario.parse("adyen,dispute:30,wait:30d,end_dispute:won,ask:30"));

            assertThat(result.decisions()).isEmpty();
            assertThat(result.outcome()).startsWith("r1 sends=1 [SUCCEEDED]");
        }
    }

    @Test
    void vanished_refund_reaches_operators() {
        try (Simulator simulator = new Simulator(Product::new)) {
            Result result = simulator.play(Scenario.parse("mollie,next_send:pending,ask:30,vanish"));

            assertThat(result.violation()).isNull();
            // Operators dismiss the vanished payout, and then record that no money moved.
            assertThat(result.decisions()).containsExactly("outcome_unknown", "outcome_unknown");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "stripe,stall:in_call,ask:30,wait:10m,wake | r1 sends=1 [SUCCEEDED]",
                "stripe,crash:after_claim,ask:30 | r1 sends=1 [SUCCEEDED]",
                "stripe,stall:in_call,ask:30,reset,wake | r1 sends=1 [SUCCEEDED]",
                "stripe,ask:30,wait:2d,reset | r1 sends=1 [SUCCEEDED]",
                "stripe,stall:in_call,ask:30,cancel_workflow,wake | r1 sends=1 [SUCCEEDED]",
                "stripe,crash:after_claim,ask:30,cancel_workflow | r1 sends=0 [CANCELLED]"
            })
    void refund_survives_timeouts_and_workflow_resets_and_cancels(String scenario, String outcome) {
        try (Simulator simulator = new Simulator(Product::new)) {
            Result result = simulator.play(Scenario.parse(scenario));

            assertThat(result.violation()).isNull();
            assertThat(result.outcome()).startsWith(outcome);
        }
    }

    /** Only shows that each kind of scenario can still be played. The long suite searches for bugs. */
    @ParameterizedTest
    @ValueSource(
            longs = {0, -100, Simulator.FIRST_BATCH_SEED, Simulator.FIRST_SELLER_SEED, Simulator.FIRST_RESTORE_SEED})
    void first_seeds_violate_no_invariant(long from) throws IOException {
        assertThat(Search.run(from, 2)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_refund_scenarios_violate_no_invariant() throws IOException {
        assertThat(Search.run(
                        Long.getLong("simulator.from", System.currentTimeMillis()),
                        Integer.getInteger("simulator.count", 1_000)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_migration_scenarios_violate_no_invariant() throws IOException {
        int count = Integer.getInteger("simulator.count", 400);

        assertThat(Search.run(-Long.getLong("simulator.from", System.currentTimeMillis()) - count, count))
                .isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_batch_scenarios_violate_no_invariant() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;

        assertThat(Search.run(Simulator.FIRST_BATCH_SEED + from, Integer.getInteger("simulator.count", 400)))
                .isEmpty();
    }

    @Test
    void corrected_files_pay_each_customer_once() {
        assertThat(CorrectedFiles.play(0, 2)).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_corrected_files_pay_each_customer_once() {
        assertThat(CorrectedFiles.play(
                        Long.getLong("simulator.from", System.currentTimeMillis()),
                        Integer.getInteger("simulator.count", 300)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_marketplace_scenarios_violate_no_invariant() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;
        assertThat(Search.run(Simulator.FIRST_SELLER_SEED + from, Integer.getInteger("simulator.count", 400)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void random_restore_scenarios_violate_no_invariant() throws IOException {
        long from = Long.getLong("simulator.from", System.currentTimeMillis()) % Simulator.FIRST_BATCH_SEED;
        assertThat(Search.run(Simulator.FIRST_RESTORE_SEED + from, Integer.getInteger("simulator.count", 200)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("model")
    void whole_year() {
        int refunds = Integer.getInteger("simulator.refunds", 2_000);
        List<OrdinaryYear> years = new ArrayList<>();
        for (Brand brand : Brand.values()) {
            if (System.getProperty("simulator.provider", brand.word()).equals(brand.word())) {
                years.add(OrdinaryYear.play(brand.word(), refunds, Integer.getInteger("simulator.goodwill", 5)));
                System.out.print(years.getLast());
            }
        }
        assertThat(years).isNotEmpty().allMatch(year -> year.violations().isEmpty());
    }

    /** Prints the scenario that {@code simulator.scenario} gives as text or as a seed. */
    @Test
    void replays_a_scenario() {
        String given = System.getProperty("simulator.scenario", "1");
        try (Simulator simulator = new Simulator(Product::new)) {
            Result first = given.matches("-?\\d+")
                    ? simulator.play(Long.parseLong(given))
                    : simulator.play(Scenario.parse(given));
            Result again = simulator.play(Scenario.parse(first.scenario().toString()));
            System.out.println(again);

            assertThat(again.summary()).isEqualTo(first.summary());
            assertThat(again.violation()).isNull();
        }
    }

    @Test
    void detects_an_unfenced_send() {
        try (Simulator simulator = new Simulator(Product::new)) {
            assertThat(simulator.play(STALLED_FOR_DAYS).violation()).isNull();
        }
        try (Simulator simulator = new Simulator(SimulatorTest::sendingUnfenced)) {
            Result result = simulator.play(
                    Scenario.parse("stripe,webhooks:late,stall:after_claim,ask:30,wait:10m,upload:true,wait:2d"));
            Result shortest = simulator.shrink(result);

            assertThat(shortest.violation()).isEqualTo("a key is paid twice");
            assertThat(shortest.scenario()).isEqualTo(STALLED_FOR_DAYS);
        }
    }

    @Test
    void detects_an_ignored_seen_balance() {
        try (Simulator simulator = new Simulator(SimulatorTest::ignoringSeenBalances)) {
            assertThat(simulator
                            .play(Scenario.parse("stripe,ask_as_seen:30,click_again"))
                            .violation())
                    .isEqualTo("a second click is accepted");
        }
    }

    @Test
    void detects_an_outdated_statement() {
        try (Simulator simulator = new Simulator(SimulatorTest::neverUpdatingSituations)) {
            assertThat(simulator.play(Scenario.parse("stripe,ask:30")).violation())
                    .isEqualTo("a paid refund is shown as SCHEDULED");
        }
    }

    private static Product neverUpdatingSituations(Stage stage, Scenario scenario, Truth truth, Product.Wire wire) {
        Map<Truth.Request, Situation> first = new HashMap<>();
        return new Product(stage, scenario, truth, wire) {
            @Override
            Map<Truth.Request, Situation> situations(List<Truth.Request> requests) {
                super.situations(requests).forEach(first::putIfAbsent);
                return first;
            }
        };
    }

    private static Product ignoringSeenBalances(Stage stage, Scenario scenario, Truth truth, Product.Wire wire) {
        return new Product(stage, scenario, truth, wire) {
            @Override
            Long seenBalance(Truth.Request request) {
                return null;
            }
        };
    }

    private static Product sendingUnfenced(Stage stage, Scenario scenario, Truth truth, Product.Wire wire) {
        return new Product(stage, scenario, truth, wire) {
            @Override
            Verdict call(ClaimResult claim) {
                boolean isStale = !claim.equals(grantedClaims.getFirst().answer());
                if (isStale && claim.refund().nextAction() == NextAction.SEND) {
                    RefundKey key = key(truth.requests.getFirst());
                    Function<String, SendRequest> send = text -> new SendRequest(
                            key,
                            PROVIDER,
                            scenario.contract().key().keyOf(key),
                            api.paymentIds(0).getFirst(),
                            claim.refund().amount(),
                            null,
                            text,
                            null);
                    gateway.send(send.apply(gateway.render(send.apply(null))));
                }
                return super.call(claim);
            }
        };
    }
}
