package dev.refundfence.workflow;

import dev.refundfence.refund.OperatorText;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Promise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.BooleanSupplier;

final class Timers {
    private Timers() {}

    /** Like {@link Workflow#await(Duration, java.util.function.Supplier)}, but the timer has a summary, and is cancelled if it is not needed. */
    static void sleepUnless(BooleanSupplier condition, Duration duration, String summary) {
        TimerOptions options = TimerOptions.newBuilder()
                .setSummary(OperatorText.oneLine(summary))
                .build();
        CancellationScope scope = Workflow.newCancellationScope(() -> {
            // Handle the failure of the cancelled timer. The SDK logs a warning for each failure that nobody reads.
            Promise<Void> timer = Workflow.newTimer(duration, options).exceptionally(cancelled -> null);
            Workflow.await(() -> timer.isCompleted() || condition.getAsBoolean());
        });
        scope.run();
        scope.cancel();
    }
}
