package dev.refundfence.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SubmitTest {
    @Test
    void batch_summary_counts_only_failed_and_rejected_rows_as_unpaid(@TempDir Path folder) throws IOException {
        Path result = Files.writeString(folder.resolve("result.csv"), """
                operation_key,outcome,refund_state
                paid,paid,succeeded
                paid_earlier,skipped,succeeded
                paid_by_hand,skipped,paid_another_way
                already_refunded,skipped,
                withdrawn_while_waiting,withdrawn,
                withdrawn_when_submitted,withdrawn,cancelled
                failed_earlier,skipped,failed
                rejected,rejected,
                """);

        assertThat(Submit.countUnpaidLines(result)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeats", "none,repeats_line", "REPEATS_LINE"})
    void confirm_option_rejects_an_unknown_warning_name(String kinds) {
        assertThat(Commands.refunds("submit", "--confirm=" + kinds, "refunds.csv"))
                .contains(
                        "--confirm has an unknown warning; the valid warnings are may_be_paid, refunded_in_file, repeats_line")
                .endsWith("exit 2");
    }
}
