package dev.refundfence.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.demo.CancelledEvent.Comparison;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A batch pays each line once through faults, judged by the records of a Stripe that loses a fifth of its responses. */
@Tag("service")
@Tag("long")
@Tag("batches")
@Timeout(3_600)
class MassDemoIT {
    // With fewer than 2,000, the check may end before its kill.
    private static final int LINES = Integer.getInteger("batch.lines", 2_000);
    private static final int LINES_TO_CANCEL = Integer.getInteger("batch.cancel-lines", 500);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void batch_pays_every_refund_once_despite_crashes_and_interruptions() throws Exception {
        try (var event = new CancelledEvent(LINES);
                Stack stack = start(event);
                var records = new ApplicationTables(stack.applicationSchema())) {
            Path result = folder.resolve("result.csv");

            boolean clean =
                    new MassDemo(stack, event, records, System.out).run(EnumSet.allOf(MassDemo.Phase.class), result);

            Comparison comparison = event.compareWithResultFile(result);
            assertThat(comparison.paidTwice()).as("paid twice").isZero();
            assertThat(comparison.differences()).as("differences").isZero();
            assertThat(comparison.outcomes()).isEqualTo(Map.of("paid", (long) LINES));
            assertThat(comparison.atProvider()).isEqualTo(comparison.inFile());
            assertThat(event.lostResponses()).isGreaterThanOrEqualTo(LINES / 5);
            assertThat(records.countOperatorActions()).isEqualTo(Map.of("report_top_up", 1L));
            assertThat(records.countResolutionsAndCases()).isZero();
            assertThat(clean)
                    .as("the demo's own verdict, which includes the pause")
                    .isTrue();
        }
    }

    @Test
    void cancelling_batch_leaves_every_refund_either_paid_or_cancelled() throws Exception {
        try (var event = new CancelledEvent(LINES_TO_CANCEL);
                Stack stack = start(event);
                var records = new ApplicationTables(stack.applicationSchema())) {
            var demo = new MassDemo(stack, event, records, System.out);
            demo.upload();
            demo.start();
            demo.awaitPercentPaid(50);

            demo.cancel();
            Path result = folder.resolve("result.csv");
            demo.awaitEndAndCompare(result);
            // Whatever the application still had under way has reached Stripe after this.
            stack.application().stop();

            Comparison comparison = event.compareWithResultFile(result);
            assertThat(comparison.outcomes()).containsOnlyKeys("paid", "cancelled");
            assertThat(comparison.differences()).as("differences").isZero();
            assertThat(comparison.atProvider()).isEqualTo(comparison.inFile());
            assertThat(records.countResolutionsAndCases()).isZero();
        }
    }

    @Test
    void demo_totals_match_stripe() throws Exception {
        var said = new ByteArrayOutputStream();

        boolean clean = CommandLine.populateCommand(new Demo(), "--mass")
                .run(new PrintStream(said, true, StandardCharsets.UTF_8), false);

        String text = said.toString(StandardCharsets.UTF_8);
        System.out.println(text);
        assertThat(clean).as(text).isTrue();
        assertThat(text)
                .contains("/desk/batch?id=", "kill -9 during the sends", "differences: 0   paid twice: 0")
                .containsPattern("Stripe has paid +EUR 43,792.00 \\(500\\)")
                .containsPattern("paused automatically after [1-9]\\d* declines");
    }

    private Stack start(CancelledEvent event) {
        return Stack.start(
                Progress.printingTo(System.out),
                event.addSettingsTo(Demo.temporaryStackPlan(folder)),
                DatabaseStartup::migrate);
    }
}
