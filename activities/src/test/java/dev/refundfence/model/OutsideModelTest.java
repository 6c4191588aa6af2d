package dev.refundfence.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.model.OutsideModel.Rule;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutsideModelTest {

    @Test
    void no_order_of_arrival_mixes_the_two_refunds_up_or_pays_the_same_debt_twice() {
        assertClean(2);
    }

    @Test
    @Tag("long")
    @Tag("model")
    void no_order_of_arrival_exceeds_a_payment_that_covers_only_one_of_them() {
        assertClean(1);
    }

    private static void assertClean(int captured) {
        SearchResult result = search(EnumSet.allOf(Rule.class), captured, Violation.SAFETY);

        System.out.println(
                "outside model, captured " + captured + ": " + result.states() + " states, depth " + result.depth());
        assertThat(result.isClean()).as(result::describe).isTrue();
        assertThat(result.exhausted()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void each_rule_is_needed(Rule rule) {
        int captured = rule.prevents == Violation.OVER_CAPTURED ? 1 : 2;

        SearchResult result = search(EnumSet.complementOf(EnumSet.of(rule)), captured, Set.of(rule.prevents));

        System.out.println("without " + rule + ":" + result.describe());
        assertThat(result.violation()).isEqualTo(rule.prevents);
    }

    private static SearchResult search(Set<Rule> rules, int captured, Set<Violation> wanted) {
        return new Search<>(new OutsideModel(rules, captured), Set.of(), wanted, 20_000_000).run();
    }
}
