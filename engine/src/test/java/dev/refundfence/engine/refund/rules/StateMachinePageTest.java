package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StateMachinePageTest {

    private static final Path PAGE = Folders.home().resolve("docs/reference/state-machine.md");

    @Test
    void state_machine_page_is_up_to_date() throws IOException {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(PAGE, StateMachinePage.text());
        }

        assertThat(Files.readString(PAGE))
                .as("docs/reference/state-machine.md is out of date; regenerate it: %s", StateMachinePage.REWRITE)
                .isEqualTo(StateMachinePage.text());
    }
}
