package dev.refundfence.engine.model;

import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mirrors the store's {@code ResolutionRules}, for a payment with one refund and no other money. */
record ResolutionRules(Setting setting, World world) {

    static final List<Resolution> MODELLED = List.of(
            Resolution.LOOK_UP_AGAIN,
            Resolution.SEND_AGAIN,
            Resolution.CONFIRM_SUCCEEDED,
            Resolution.CONFIRM_NOTHING_MOVED,
            Resolution.PAID_ANOTHER_WAY);

    /** Null if the resolution is applied. */
    @Nullable
    Obstacle rejection(Operation.Resolve resolving) {
        Operation.Version seen = resolving.version();
        if (seen != null && !seen.equals(world.version()) && setting.keeps(Guard.FENCE_OF_THE_OPERATOR)) {
            return Obstacle.REVIEW_CHANGED;
        }
        return switch (resolving.resolution()) {
            case LOOK_UP_AGAIN -> isInReview() ? null : Obstacle.NOT_APPLICABLE;
            case CONFIRM_SUCCEEDED -> rejectionOfBooking(resolving.anew());
            case SEND_AGAIN -> isInReview() ? rejectionOfSend() : Obstacle.NOT_APPLICABLE;
            case CONFIRM_NOTHING_MOVED -> isInReview() ? rejectionOfRelease(true) : Obstacle.NOT_APPLICABLE;
            case PAID_ANOTHER_WAY -> isOwed() ? rejectionOfRelease(true) : Obstacle.NOT_APPLICABLE;
            default ->
                throw new IllegalArgumentException(
                        "the model has no " + resolving.resolution().word());
        };
    }

    private @Nullable Obstacle rejectionOfBooking(boolean anew) {
        Job job = world.job;
        boolean counts = anew ? job.second : job.first.counts();
        boolean hasRow = counts || (!anew && Evidence.stored(world).has(Event.FAILURE_HINT));
        boolean unbooked = job.state.isClosed() && (job.state != RefundState.SUCCEEDED || job.isBookingReplaced());
        boolean applies = isInReview() || (unbooked && job.hasCountingOutflow() && hasRow);
        if (!applies || (!anew && job.first == FirstOutflow.FAILED)) {
            return Obstacle.NOT_APPLICABLE;
        }
        return counts || Arrays.stream(world.rows).noneMatch(AttemptRow::isUnanswered) ? null : sendsInDoubt(true);
    }

    private @Nullable Obstacle rejectionOfSend() {
        boolean safe = world.openSends() == 0
                || world.isRejectedForNow(setting)
                || (setting.contract().mayResend && world.job.keyAge == 0);
        Obstacle obstacle = rejectionOfRelease(false);
        return obstacle == null && !safe ? Obstacle.PROVIDER_KEY_EXPIRED : obstacle;
    }

    /** {@code ends}: whether the resolution ends the refund's lookups. */
    private @Nullable Obstacle rejectionOfRelease(boolean ends) {
        if (world.job.hasCountingOutflow() && setting.keeps(Guard.NO_RELEASE_OVER_OUTFLOW)) {
            return Obstacle.PAYOUT_RECORDED;
        }
        return world.unread != 0 && setting.keeps(Guard.NO_UNREAD_UNDER_RELEASE)
                ? Obstacle.REVIEW_CHANGED
                : sendsInDoubt(ends);
    }

    private @Nullable Obstacle sendsInDoubt(boolean ends) {
        if (world.isRejectedForNow(setting) || !setting.keeps(Guard.OPERATOR_WAITS)) {
            return null;
        }
        if (ends && world.job.state.isClosed() && Arrays.stream(world.rows).noneMatch(AttemptRow::isUnanswered)) {
            return null;
        }
        if (world.everSent() && !world.job.maxInFlightOver) {
            return Obstacle.TOO_EARLY;
        }
        boolean unasked = ends
                && isInReview()
                && setting.contract().hasLookup()
                && Arrays.stream(world.rows).anyMatch(row -> row.isUnanswered() && !row.lookedUpSince);
        return unasked ? Obstacle.LOOK_UP_FIRST : null;
    }

    private boolean isInReview() {
        return world.job.state == RefundState.MANUAL_REVIEW;
    }

    boolean isOwed() {
        RefundState state = world.job.state;
        boolean unpaid = state == RefundState.FAILED || state == RefundState.RETURNED;
        return isInReview() || (unpaid && !world.job.paidAnotherWay);
    }
}
