package dev.refundfence.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class GuardsPageTest {

    private static final Path PAGE = Folders.home().resolve("docs/reference/fencing-guards.md");

    @Test
    void the_checked_in_page_is_what_the_search_finds() throws IOException {
        String text = GuardsPage.text();
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            Files.createDirectories(PAGE.getParent());
            Files.writeString(PAGE, text);
        }

        assertThat(Files.readString(PAGE))
                .as("docs/reference/fencing-guards.md is out of date; regenerate it: %s", GuardsPage.REWRITE)
                .isEqualTo(text);
    }
}
