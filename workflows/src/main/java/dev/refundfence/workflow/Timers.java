package dev.refundfence.workflow;

import dev.refundfence.refund.OperatorText;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Promise;
import io.temporal.workflow.TimerOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Durable timers that show a summary in Temporal's UI. */
final class Timers {
    private Timers() {}

    /**
     * Like {@link Workflow#await(Duration, java.util.function.Supplier)}, but the timer has a summary, and is cancelled if the condition
     * becomes true first.
     */
    static void sleepUnless(BooleanSupplier condition, Duration duration, String summary) {
        TimerOptions options = TimerOptions.newBuilder()
                .setSummary(OperatorText.oneLine(summary))
                .build();
        CancellationScope scope = Workflow.newCancellationScope(() -> {
            // A cancelled timer fails its promise. Handle that failure, or the SDK logs a warning about it.
            Promise<Void> timer = Workflow.newTimer(duration, options).exceptionally(cancelled -> null);
            Workflow.await(() -> timer.isCompleted() || condition.getAsBoolean());
        });
        scope.run();
        scope.cancel();
    }
}
