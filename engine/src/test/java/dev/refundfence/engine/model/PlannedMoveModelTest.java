package dev.refundfence.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.model.PlannedMoveModel.Rule;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PlannedMoveModelTest {

    private static SearchResult search(Set<Rule> rules) {
        return new Search<>(new PlannedMoveModel(rules), Set.of(), Violation.SAFETY, 1_000_000).run();
    }

    @Test
    void with_every_rule_nothing_is_paid_twice_or_after_its_cancel_and_no_webhook_is_lost() {
        SearchResult result = search(EnumSet.allOf(Rule.class));

        assertThat(result.exhausted()).as(result::describe).isTrue();
        System.out.println("planned move: " + result.states() + " states");
    }

    @ParameterizedTest
    @EnumSource
    void each_rule_is_needed(Rule rule) {
        SearchResult result = search(EnumSet.complementOf(EnumSet.of(rule)));

        assertThat(result.isClean()).isFalse();
        System.out.println("without " + rule + result.describe());
    }
}
