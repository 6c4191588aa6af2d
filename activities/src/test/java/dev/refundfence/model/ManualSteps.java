package dev.refundfence.model;

import dev.refundfence.model.Provider.Refund;
import dev.refundfence.refund.RefundState;
import dev.refundfence.store.review.Resolution;
import java.util.Locale;

/** Manual steps: an operator resolves a review using possibly stale information, or a customer cancels. */
final class ManualSteps {
    private static final int ACTS = 2;

    private final Setting setting;

    ManualSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, Choices<World> choices) {
        cancel(world, choices);
        boolean inReview = world.job.state == RefundState.MANUAL_REVIEW;
        boolean mayLook = inReview || world.job.state == RefundState.FAILED || world.job.state == RefundState.RETURNED;
        if (!world.operator.looked && mayLook && world.operator.acts < ACTS) {
            choices.fault(Fault.OPERATOR, () -> "an operator looks at the refund" + describeView(world), this::look);
        }
        if (world.operator.looked) {
            act(world, choices);
        }
    }

    /** A cancellation requires, under the lock, that the refund is ready and no send has begun. */
    private void cancel(World world, Choices<World> choices) {
        boolean unsent = !world.everSent() || !setting.keeps(Guard.CANCEL_LOOKS_FOR_SENDS);
        if (world.job.state == RefundState.READY && unsent) {
            choices.fault(Fault.CANCEL, () -> "the customer cancels the ready refund", next -> {
                next.trace.add(World.OUTSIDE, Operation.Cancel::new, () -> "Cancelled");
                cancelled(next);
            });
        }
    }

    void cancelled(World world) {
        world.job.enter(RefundState.CANCELLED);
        world.job.reserved = 0;
        leaveUnread(world, world.unread);
    }

    private void leaveUnread(World world, int left) {
        if (setting.keeps(Guard.EVERY_WRITE_APPLIES_EVIDENCE)) {
            new EvidenceRule(setting).leaveUnread(world, left);
        }
    }

    private static String describeView(World world) {
        return " and at the provider, which shows: " + shown(world).name().toLowerCase(Locale.ROOT);
    }

    private static Refund shown(World world) {
        return world.provider.hidden ? Refund.NONE : world.provider.refund;
    }

    /** Records what the operator sees. The resolution may follow minutes or days later. */
    private void look(World world) {
        Operator operator = world.operator;
        operator.looked = true;
        operator.acts++;
        operator.seen = world.job.state;
        operator.attempt = world.job.attempt;
        operator.afterMaxInFlight = world.job.maxInFlightOver
                || !world.everSent()
                || world.isRefusedForNow(setting)
                || !setting.keeps(Guard.OPERATOR_WAITS);
        Refund shown = shown(world);
        operator.sawMoney = shown == Refund.DONE;
        operator.sawNothing = shown != Refund.DONE && shown != Refund.PENDING;
        operator.misled = world.provider.hidden;
        operator.sawAnew = world.provider.anew;
        operator.sawHint = Evidence.stored(world).has(Event.FAILURE_HINT);
    }

    /** Resolutions that the database would refuse change nothing, so they are not offered. */
    private void act(World world, Choices<World> choices) {
        choices.fault(Fault.OPERATOR, () -> "the operator leaves without acting", next -> next.operator.reset());
        if (!fenceHolds(world)) {
            return;
        }
        boolean review = world.operator.seen == RefundState.MANUAL_REVIEW;
        boolean failed = world.operator.seen == RefundState.FAILED;
        if (world.operator.sawMoney && (review || (failed && isProven(world)))) {
            choices.fault(Fault.OPERATOR, () -> "the operator confirms: succeeded", this::confirmSucceeded);
        } else if (!world.operator.sawMoney && review && mayRelease(world)) {
            choices.fault(Fault.OPERATOR, () -> "the operator confirms: nothing moved", this::release);
            if (world.openSends() == 0
                    || world.isRefusedForNow(setting)
                    || (setting.contract().mayResend && world.job.keyAge == 0)) {
                choices.fault(
                        Fault.OPERATOR,
                        () -> "the operator orders: send again",
                        next -> resume(next, Resolution.SEND_AGAIN));
            }
        }
        if (review) {
            choices.fault(
                    Fault.OPERATOR,
                    () -> "the operator orders: look up again",
                    next -> resume(next, Resolution.LOOK_UP_AGAIN));
        }
        if (!world.job.paidAnotherWay && mayRelease(world) && !hasProvenSuccess(world) && !mayBePaying(world)) {
            choices.fault(Fault.OPERATOR, () -> "the operator records: paid another way", this::payAnotherWay);
        }
    }

    /** The store also allows it if a failure was proven after the success; the search does not know that order. */
    private static boolean hasProvenSuccess(World world) {
        Evidence all = Evidence.stored(world);
        return world.job.state != RefundState.RETURNED && (all.succeededAnew() || all.succeededFirst());
    }

    static boolean mayBePaying(World world) {
        return world.job.state == RefundState.MANUAL_REVIEW
                && Evidence.replies(world, CallOutcome.PENDING) != 0
                && !Evidence.stored(world).failed();
    }

    /** Like a release, it is wrong if the provider hid the refund. */
    private void payAnotherWay(World world) {
        checkRelease(world);
        world.operator.releasedMisled |= world.operator.misled && world.job.state == RefundState.MANUAL_REVIEW;
        submit(world, Resolution.PAID_ANOTHER_WAY);
    }

    private boolean fenceHolds(World world) {
        return isFenceTrue(world) || !setting.keeps(Guard.FENCE_OF_THE_OPERATOR);
    }

    private static boolean isFenceTrue(World world) {
        return world.job.state == world.operator.seen && world.job.attempt == world.operator.attempt;
    }

    /** A failure rests on a proof, so an operator can overrule it only with a proof of success. */
    private static boolean isProven(World world) {
        Evidence all = Evidence.stored(world);
        return world.operator.sawAnew ? all.succeededAnew() : all.succeededFirst() && !all.failed();
    }

    private boolean mayRelease(World world) {
        boolean read = world.unread == 0 || !setting.keeps(Guard.NO_UNREAD_UNDER_RELEASE);
        return world.operator.afterMaxInFlight && world.operator.sawNothing && read;
    }

    /** The operator confirms that nothing moved. If the provider hid the refund this is wrong, and later evidence raises an alert. */
    private void release(World world) {
        checkRelease(world);
        world.operator.releasedMisled = world.operator.misled;
        submit(world, Resolution.CONFIRM_NOTHING_MOVED);
    }

    /** Needs no wait, because the operator has seen the refund at the provider. */
    private void confirmSucceeded(World world) {
        if (!isFenceTrue(world)) {
            world.recordViolation(Violation.OLD_FENCE);
        }
        boolean sawHint = world.operator.sawHint;
        submit(world, Resolution.CONFIRM_SUCCEEDED);
        if (!sawHint && EvidenceRule.isReturnMissed(world)) {
            world.recordViolation(Violation.RETURN_MISSED);
        }
    }

    private void resume(World world, Resolution resolution) {
        if (resolution == Resolution.SEND_AGAIN) {
            checkRelease(world);
        } else if (!isFenceTrue(world)) {
            world.recordViolation(Violation.OLD_FENCE);
        }
        submit(world, resolution);
    }

    private void submit(World world, Resolution resolution) {
        Operation.Version look = new Operation.Version(world.operator.seen, world.operator.attempt);
        Operation.Resolve resolving = new Operation.Resolve(look, resolution, world.operator.sawAnew);
        world.trace.add(World.OUTSIDE, () -> resolving, () -> "applied");
        apply(world, resolving);
        world.operator.reset();
    }

    void apply(World world, Operation.Resolve resolving) {
        Job job = world.job;
        // A worker may hold a claim to look up the failure that is overruled here.
        world.endClaim(resolving.resolution().word());
        switch (resolving.resolution()) {
            case CONFIRM_SUCCEEDED -> {
                job.enter(RefundState.SUCCEEDED);
                job.bookedAnew = resolving.anew();
                job.alerted = false;
                FencedWrite.book(job);
            }
            case CONFIRM_NOTHING_MOVED -> {
                job.enter(RefundState.FAILED);
                job.reserved = 0;
            }
            case PAID_ANOTHER_WAY -> {
                job.enter(job.state == RefundState.RETURNED ? RefundState.RETURNED : RefundState.FAILED);
                job.reserved = 0;
                job.paidAnotherWay = true;
            }
            case DISMISS -> throw new IllegalArgumentException("dismiss changes nothing that the model has");
            case LOOK_UP_AGAIN, SEND_AGAIN -> {
                job.enter(RefundState.READY);
                job.next = resolving.resolution() == Resolution.SEND_AGAIN ? ClaimKind.SEND : ClaimKind.RECONCILE;
                job.retryAfter = false;
            }
        }
        boolean hintsComeBack = job.state.isClosed() && setting.keeps(Guard.HINTS_COME_BACK_AFTER_RESOLUTION);
        leaveUnread(world, world.unread | (hintsComeBack ? world.events & EvidenceRule.HINTS : 0));
    }

    private static void checkRelease(World world) {
        if (!isFenceTrue(world)) {
            world.recordViolation(Violation.OLD_FENCE);
        }
        if (world.unread != 0) {
            boolean proof = Evidence.of(world, world.unread).succeeded();
            world.recordViolation(proof ? Violation.RELEASED_OVER_PROOF : Violation.OVER_UNREAD);
        }
    }
}
