package dev.refundfence.engine.fence;

import dev.refundfence.engine.fence.rules.Wait;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and sets what a refund waits for and since when: {@code waits_for} and {@code waiting_since} of its row. {@code waits_for} is the
 * name of a {@link StopReason} while our own checks stop the refund's provider calls, and otherwise one of the values in
 * {@link WaitingRefunds}.
 */
public final class Waits {

    private Waits() {}

    static void setWaitingForProvider(RefundJobsRecord row) {
        set(row, WaitingRefunds.PROVIDER, row.getCreatedAt());
    }

    static void set(RefundJobsRecord row, @Nullable String cause, Instant since) {
        row.setWaitsFor(cause);
        row.setWaitingSince(since);
    }

    /**
     * Records why our checks stopped the refund's latest provider call; if they did not, the refund waits only for its provider. Leaves a
     * wait for a top-up of our balance at the provider as it is.
     */
    static void setFromLatestStop(LockedRefund refund) {
        if (!WaitingRefunds.TOP_UP.equals(refund.row.getWaitsFor())) {
            Wait wait = refund.facts().currentWait();
            if (wait == null) {
                setWaitingForProvider(refund.row);
            } else {
                set(refund.row, wait.cause().word(), wait.since());
            }
        }
    }

    /** Why and since when the refund's calls are stopped before they reach the provider; null if they are not. */
    static @Nullable Wait waitOfStoppedCalls(RefundJobsRecord row) {
        StopReason cause = stopReason(row.getWaitsFor());
        return cause == null ? null : new Wait(cause, row.getWaitingSince());
    }

    public static @Nullable StopReason stopReason(@Nullable String cause) {
        return Stream.of(StopReason.values())
                .filter(reason -> reason.word().equals(cause))
                .findAny()
                .orElse(null);
    }

    public static @Nullable HoldReason holdReason(RefundJobsRecord row) {
        return Stream.of(HoldReason.values())
                .filter(hold -> waitsForValue(hold).equals(row.getWaitsFor()))
                .findAny()
                .orElse(null);
    }

    public static String waitsForValue(HoldReason hold) {
        return WaitingRefunds.HELD_PREFIX + hold.word();
    }

    static String waitsForValue(ReviewReason reason) {
        return WaitingRefunds.REVIEW_PREFIX + reason.word();
    }
}
