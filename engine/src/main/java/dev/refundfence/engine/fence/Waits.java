package dev.refundfence.engine.fence;

import dev.refundfence.engine.fence.rules.Wait;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads and sets what a refund {@linkplain WaitsFor waits for}, and since when. */
public final class Waits {

    private Waits() {}

    static void setWaitingForProvider(RefundJobsRecord row) {
        set(row, WaitsFor.Simple.PROVIDER, row.getCreatedAt());
    }

    static void set(RefundJobsRecord row, @Nullable WaitsFor cause, Instant since) {
        row.setWaitsFor(cause);
        row.setWaitingSince(since);
    }

    /**
     * Records why the refund's latest call did not reach the provider. If the call was not stopped, the refund only waits for its provider.
     * A wait for a top-up is left unchanged, unless the seller has disconnected.
     */
    static void setFromLatestStop(LockedRefund refund) {
        Wait wait = refund.facts().currentWait();
        if (!WaitsFor.isQueuedForFunds(refund.row.getWaitsFor())
                || (wait != null && wait.cause() == StopReason.SELLER_DISCONNECTED)) {
            if (wait == null) {
                setWaitingForProvider(refund.row);
            } else {
                set(refund.row, new WaitsFor.Stopped(wait.cause()), wait.since());
            }
        }
    }

    /** Why and since when the refund's calls are stopped before they reach the provider; null if they are not. */
    static @Nullable Wait waitOfStoppedCalls(RefundJobsRecord row) {
        StopReason cause = stopReason(row);
        return cause == null ? null : new Wait(cause, row.getWaitingSince());
    }

    /** Returns why the refund's calls are stopped, or null if they are not. */
    public static @Nullable StopReason stopReason(RefundJobsRecord row) {
        return row.getWaitsFor() instanceof WaitsFor.Stopped stopped ? stopped.reason() : null;
    }

    /** Returns why the refund is on hold, or null if it is not. */
    public static @Nullable HoldReason holdReason(RefundJobsRecord row) {
        return row.getWaitsFor() instanceof WaitsFor.Held held ? held.reason() : null;
    }
}
