package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmitTest {
    @Test
    void only_lines_that_are_owed_count_as_unpaid(@TempDir Path folder) throws IOException {
        Path result = Files.writeString(folder.resolve("result.csv"), """
                operation_key,outcome,refund_state
                paid,paid,succeeded
                paid_earlier,skipped,succeeded
                already_refunded,skipped,
                failed_earlier,skipped,failed
                refused,refused,
                """);

        assertThat(Submit.countUnpaidLines(result)).isEqualTo(2);
    }
}
