package dev.refundfence.ledger.book;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class StatesPageTest {

    private static final Path PAGE = Folders.home().resolve("docs/reference/ledger.md");

    @Test
    void documentation_matches_state_tables() throws IOException {
        String page = Files.readString(PAGE);
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            page = StatesPage.renewed(page);
            Files.writeString(PAGE, page);
        }

        assertThat(page)
                .as("docs/reference/ledger.md is not what StateTable says; write it anew: %s", StatesPage.REWRITE)
                .isEqualTo(StatesPage.renewed(page));
    }
}
