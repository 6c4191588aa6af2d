package dev.refundfence.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PageNamesTest {

    private static final String PAGE = """
            ## Callers

            | code | meaning |
            |---|---|
            | `too_late` | Unlike `not_found`, this is final. |
            | `not_found` | No such refund. |

            ## Operators

            | code | meaning |
            |---|---|
            | `not_found` | No such review. |

            Usage: refunds pause [--json]
                                 [--reason=TEXT] PROVIDER
            Pauses a provider. Say why with --reason.

            Usage: refunds resume [--json] [--reason=TEXT] PROVIDER
            """;

    @Test
    void code_that_only_another_table_still_has_is_reported() {
        assertThat(lostIn(PAGE.replace("| `not_found` | No such refund. |\n", "")))
                .containsExactly("not_found");
    }

    @Test
    void option_that_only_another_command_still_has_is_reported() {
        assertThat(lostIn(PAGE.replace("  [--reason=TEXT]", ""))).containsExactly("refunds pause --reason");
    }

    @Test
    void renamed_command_is_reported_without_its_options() {
        assertThat(lostIn(PAGE.replace("refunds resume", "refunds continue"))).containsExactly("refunds resume");
    }

    @Test
    void headings_and_descriptions_may_change() {
        assertThat(lostIn(PAGE.replace("Callers", "Services").replace("Unlike `not_found`, this", "This")))
                .isEmpty();
    }

    private static Set<String> lostIn(String changed) {
        return names(PAGE).missingFrom(names(changed));
    }

    private static Names names(String page) {
        var names = new Names();
        PageNames.collectTables("page.md", page, Map.of("code", ""), names);
        PageNames.collectCommands(page, names);
        return names;
    }
}
