package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PolicyPageTest {

    private static final Path PAGE = Folders.home().resolve("docs/reference/refund-policy.md");

    @Test
    void policy_page_is_up_to_date() throws IOException {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.writeString(PAGE, PolicyPage.text());
        }

        assertThat(Files.readString(PAGE))
                .as("docs/reference/refund-policy.md is out of date; regenerate it: %s", PolicyPage.REWRITE)
                .isEqualTo(PolicyPage.text());
    }
}
