package dev.refundfence.engine.model;

import dev.refundfence.engine.model.Provider.Refund;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.util.Locale;

/** Manual steps: an operator resolves a review using possibly stale information, or a customer cancels. */
final class ManualSteps {
    private static final int ACTS = 2;

    private final Setting setting;

    ManualSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, Choices choices) {
        cancel(world, choices);
        if (!world.operator.looked && new ResolutionRules(setting, world).isOwed() && world.operator.acts < ACTS) {
            choices.fault(Fault.OPERATOR, () -> "an operator looks at the refund" + describeView(world), this::look);
        }
        if (world.operator.looked) {
            act(world, choices);
        }
    }

    /** A cancellation requires, under the lock, that the refund is idle and no send can have paid it. */
    private void cancel(World world, Choices choices) {
        boolean unpaid = !world.maySendHavePaid() || !setting.keeps(Guard.CANCEL_LOOKS_FOR_SENDS);
        if (isIdleAndUnreported(world) && unpaid) {
            choices.fault(Fault.CANCEL, () -> "the customer cancels the refund", next -> {
                next.trace.add(World.OUTSIDE, Operation.Cancel::new, () -> "Cancelled");
                cancelled(next);
            });
        }
    }

    /** Whether no worker holds the open refund, and no report says that it may be paid. */
    boolean isIdleAndUnreported(World world) {
        Job job = world.job;
        return (job.state == RefundState.READY || job.state == RefundState.MANUAL_REVIEW)
                && ((world.unread == 0 && !job.hasCountingOutflow()) || !setting.keeps(Guard.NO_CANCEL_OVER_UNREAD));
    }

    void cancelled(World world) {
        world.job.enter(RefundState.CANCELLED);
        world.job.reserved = 0;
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
        operator.observations = Evidence.stored(world).size();
        world.trace.add(World.OUTSIDE, () -> new Operation.Look(world.version()), () -> "seen");
        operator.afterMaxInFlight = world.job.maxInFlightOver
                || !world.everSent()
                || world.isRejectedForNow(setting)
                || !setting.keeps(Guard.OPERATOR_WAITS);
        Refund shown = shown(world);
        operator.sawMoney = shown == Refund.DONE;
        operator.sawNothing = shown != Refund.DONE && shown != Refund.PENDING;
        operator.misled = world.provider.hidden;
        operator.sawAnew = world.provider.anew;
    }

    /** Resolutions that the database would reject change nothing, so they are not offered. */
    private void act(World world, Choices choices) {
        choices.fault(Fault.OPERATOR, () -> "the operator leaves without acting", next -> next.operator.reset());
        Operator operator = world.operator;
        offer(world, Resolution.LOOK_UP_AGAIN, "decides: look up again", choices);
        if (operator.sawMoney) {
            offer(world, Resolution.CONFIRM_SUCCEEDED, "confirms: succeeded", choices);
        } else if (operator.sawNothing && operator.afterMaxInFlight) {
            offer(world, Resolution.CONFIRM_NOTHING_MOVED, "confirms: nothing moved", choices);
            offer(world, Resolution.SEND_AGAIN, "decides: send again", choices);
            offer(world, Resolution.PAID_ANOTHER_WAY, "records: paid another way", choices);
        }
    }

    private void offer(World world, Resolution resolution, String description, Choices choices) {
        Operator operator = world.operator;
        var seen = new Operation.Version(operator.seen, operator.attempt, operator.observations, false);
        var resolving = new Operation.Resolve(seen, resolution, operator.sawAnew);
        if (new ResolutionRules(setting, world).rejection(resolving) == null) {
            choices.fault(Fault.OPERATOR, () -> "the operator " + description, next -> submit(next, resolving));
        }
    }

    private static void submit(World world, Operation.Resolve resolving) {
        Resolution resolution = resolving.resolution();
        if (!world.version().equals(resolving.version())) {
            world.recordViolation(Violation.OLD_FENCE);
        }
        if (resolution != Resolution.LOOK_UP_AGAIN && resolution != Resolution.CONFIRM_SUCCEEDED) {
            checkRelease(world);
            // If the provider hid the refund, the release is wrong, and later evidence opens a case.
            world.operator.releasedMisled |= world.operator.misled
                    && resolution != Resolution.SEND_AGAIN
                    && world.job.state == RefundState.MANUAL_REVIEW;
        }
        world.trace.add(World.OUTSIDE, () -> resolving, () -> "applied");
        apply(world, resolving);
        world.operator.reset();
    }

    static void apply(World world, Operation.Resolve resolving) {
        Job job = world.job;
        switch (resolving.resolution()) {
            case CONFIRM_SUCCEEDED -> {
                job.enter(RefundState.SUCCEEDED);
                job.bookedAnew = resolving.anew();
                job.second |= resolving.anew();
                job.first = resolving.anew() ? job.first : FirstOutflow.CONFIRMED;
                FencedWrite.book(job);
            }
            case CONFIRM_NOTHING_MOVED -> {
                job.enter(RefundState.FAILED);
                job.reserved = 0;
            }
            case PAID_ANOTHER_WAY -> {
                job.enter(RefundState.PAID_ANOTHER_WAY);
                job.reserved = 0;
                job.paidAnotherWay = true;
            }
            case LOOK_UP_AGAIN, SEND_AGAIN -> {
                job.enter(RefundState.READY);
                job.next = resolving.resolution() == Resolution.SEND_AGAIN ? ClaimKind.SEND : ClaimKind.RECONCILE;
                job.retryAfter = false;
            }
            default ->
                throw new IllegalArgumentException(
                        "the model has no " + resolving.resolution().word());
        }
    }

    private static void checkRelease(World world) {
        if (world.job.first == FirstOutflow.CONFIRMED || world.job.second) {
            world.recordViolation(Violation.RELEASED_OVER_PROOF);
        }
        if (world.unread != 0) {
            world.recordViolation(Violation.OVER_UNREAD);
        }
    }
}
