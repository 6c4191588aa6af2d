package dev.refundfence.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.model.DifferenceModel.Declaration;
import dev.refundfence.engine.model.DifferenceModel.Rule;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
class DifferenceModelTest {

    private static SearchResult search(Set<Rule> rules, Declaration declaration, int captured) {
        return new Search<>(new DifferenceModel(rules, declaration, captured), Set.of(), Violation.SAFETY, 1_000_000)
                .run();
    }

    @ParameterizedTest
    @EnumSource
    void with_every_rule_nothing_is_paid_twice_and_other_money_is_booked_only_where_the_page_says_so(
            Declaration declaration) {
        for (int captured : List.of(1, 2, 3, 4)) {
            SearchResult result = search(EnumSet.allOf(Rule.class), declaration, captured);

            assertThat(result.exhausted()).as(result::describe).isTrue();
            System.out.println("difference: only-refunder " + declaration + ", payment of " + captured + ": "
                    + result.states() + " states");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TURN, TRUE, BOOKED_WRONG",
        "BASELINE_EQUALS_BOOKS, TRUE, BOOKED_WRONG",
        "NO_RESEND, OFF, MONEY_TWICE",
        "NEEDS_DECLARATION, OFF, BOOKED_WRONG",
        "DECLARATION_LAPSES, TRUE, BOOKED_WRONG",
        "WAIT_UNTIL_SETTLED, OFF, BOOKED_WRONG"
    })
    void each_rule_is_needed(Rule rule, Declaration declaration, Violation without) {
        SearchResult result = search(EnumSet.complementOf(EnumSet.of(rule)), declaration, 4);

        assertThat(result.violation()).isEqualTo(without);
        System.out.println("without " + rule + result.describe());
    }
}
