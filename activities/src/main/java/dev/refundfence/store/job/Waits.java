package dev.refundfence.store.job;

import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.rules.Hold;
import dev.refundfence.rules.Wait;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and sets what a refund waits for and since when: {@code waits_for} and {@code waiting_since} of its row. The cause is the word of
 * a {@link StopReason} while its calls are stopped, and otherwise one of those in {@link WaitingRefunds}.
 */
public final class Waits {

    private Waits() {}

    /** The refund waits only for its provider, as it has since it was accepted. */
    static void end(RefundJobsRecord row) {
        set(row, WaitingRefunds.PROVIDER, row.getCreatedAt());
    }

    /** {@code cause}: null if nothing is left to do. */
    static void set(RefundJobsRecord row, @Nullable String cause, Instant since) {
        row.setWaitsFor(cause);
        row.setWaitingSince(since);
    }

    /** Stores the wait that the refund's newest claim has left. A refund that is queued for a top-up goes on waiting for that. */
    static void afterClaim(LockedRefund refund) {
        if (!WaitingRefunds.TOP_UP.equals(refund.row.getWaitsFor())) {
            Wait wait = refund.facts().waiting();
            if (wait == null) {
                end(refund.row);
            } else {
                set(refund.row, wait.cause().word(), wait.since());
            }
        }
    }

    /** Null unless its last call was stopped. */
    static @Nullable Wait ofStoppedCalls(RefundJobsRecord row) {
        StopReason cause = stopReason(row.getWaitsFor());
        return cause == null ? null : new Wait(cause, row.getWaitingSince());
    }

    /** The stop that this {@code waits_for} names; null if it names none. */
    public static @Nullable StopReason stopReason(@Nullable String cause) {
        return Stream.of(StopReason.values())
                .filter(reason -> reason.word().equals(cause))
                .findAny()
                .orElse(null);
    }

    /** Null unless the refund is held. */
    public static @Nullable Hold hold(RefundJobsRecord row) {
        return Stream.of(Hold.values())
                .filter(hold -> cause(hold).equals(row.getWaitsFor()))
                .findAny()
                .orElse(null);
    }

    /** The {@code waits_for} of a refund with this hold. */
    public static String cause(Hold hold) {
        return WaitingRefunds.HELD + hold.word();
    }

    static String cause(ReviewReason reason) {
        return WaitingRefunds.REVIEW + reason.word();
    }
}
