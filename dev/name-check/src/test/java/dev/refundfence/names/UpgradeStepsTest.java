package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UpgradeStepsTest {

    @Test
    void only_steps_since_the_baseline_that_start_with_the_name_count() {
        String changelog = """
                ## Unreleased

                ### Changed

                - `only_mentioned`: It is faster.

                ### Upgrade from 0.3.0

                - `first`, `second(String, int)`: Use `replacement`.
                - `without_advice`:
                - Some names are new, such as `in_a_sentence`: look them up.

                ### Upgrade from 0.1 or 0.2

                - `older`: Use `replacement`.

                ## 0.3.0

                ### Upgrade from 0.3.0

                - `released`: Use `replacement`.
                """;

        assertThat(UpgradeSteps.labels(changelog, "0.3.0")).containsExactlyInAnyOrder("first", "second(String, int)");
    }
}
