package dev.refundfence.engine.db;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.MDC;

/**
 * Holds one step of one refund's workflow before its first statement, until {@link #close}. The step holds no lock meanwhile. Works only
 * for an application in this JVM, and for one step at a time. It is in this package because no other may arm a {@link PausePoint}.
 */
public final class HeldStep implements AutoCloseable {

    private final CompletableFuture<Void> reached = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    private HeldStep() {}

    /** Call it before the refund is requested. {@code step} is the activity's name, such as {@code claim} or {@code reconcile}. */
    public static HeldStep of(String caller, String operationKey, String step) {
        String workflowId = "refund/" + caller + "/" + operationKey;
        HeldStep held = new HeldStep();
        PausePoint.arm(point -> {
            if (point == PausePoint.TRANSACTION_OPEN
                    && workflowId.equals(MDC.get("refund"))
                    && step.equals(MDC.get("step"))) {
                held.reached.complete(null);
                held.released.join();
            }
        });
        return held;
    }

    /** Waits until the workflow has come to the step, and fails after a minute. */
    public void awaitReached() {
        reached.orTimeout(1, TimeUnit.MINUTES).join();
    }

    @Override
    public void close() {
        PausePoint.disarm();
        released.complete(null);
    }
}
