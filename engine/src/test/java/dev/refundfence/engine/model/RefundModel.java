package dev.refundfence.engine.model;

import dev.refundfence.engine.model.Provider.Refund;
import dev.refundfence.refund.RefundState;

/** Models one refund and every actor that can change it. */
final class RefundModel {
    private final Contract contract;
    private final ClaimSteps claims;
    private final CallSteps calls;
    private final WriteSteps writes;
    private final CrashSteps copies;
    private final EnvironmentSteps environment;
    private final ManualSteps manual;
    private final DispatcherSteps dispatcher;

    RefundModel(Setting setting) {
        contract = setting.contract();
        claims = new ClaimSteps(setting);
        calls = new CallSteps(setting);
        writes = new WriteSteps(setting);
        copies = new CrashSteps(setting);
        environment = new EnvironmentSteps(setting);
        manual = new ManualSteps(setting);
        dispatcher = new DispatcherSteps(setting);
    }

    World initial() {
        return new World();
    }

    /** Packs a state in canonical form. Returns whether the two workers were swapped to get that form. */
    boolean write(World state, Codec codec) {
        return state.write(codec);
    }

    void read(World state, Codec codec, long[] source, int offset) {
        state.read(codec, source, offset);
    }

    void offer(World world, Choices choices) {
        for (int session = 0; session <= World.OUTSIDE; session++) {
            offer(world, session, choices);
        }
    }

    /** Offers the steps of one worker or, for {@link World#OUTSIDE}, of all other actors. */
    void offer(World world, int session, Choices choices) {
        if (session == World.OUTSIDE) {
            environment.offer(world, choices);
            manual.offer(world, choices);
            dispatcher.offer(world, choices);
        } else if (world.run.takesSteps()) {
            writes.offer(world, session, choices);
            calls.offer(world, session, choices);
            claims.offer(world, session, choices);
            copies.offer(world, session, choices);
        }
    }

    Violation check(World world) {
        Violation seen = violationIn(world);
        boolean moreSevere =
                seen != Violation.NONE && (world.violation == Violation.NONE || seen.compareTo(world.violation) < 0);
        return moreSevere ? seen : world.violation;
    }

    /** The violation that the state itself shows, as opposed to one that a step recorded. */
    private Violation violationIn(World world) {
        Job job = world.job;
        if (world.provider.moved > 1) {
            return Violation.MONEY_TWICE;
        }
        if (job.refunded() < 0 || job.refunded() + job.reserved > 1) {
            return Violation.OVER_CAPTURED;
        }
        if (job.paidAnotherWay && !job.state.isClosed()) {
            return Violation.REOPENED;
        }
        return switch (job.state) {
            case READY, RUNNING, MANUAL_REVIEW -> open(world);
            case SUCCEEDED -> succeeded(world);
            case FAILED, CANCELLED, RETURNED, PAID_ANOTHER_WAY -> closedAsNotMoved(world);
        };
    }

    /** The amount must stay reserved while a send may have been executed. */
    private static Violation open(World world) {
        return world.openSends() > 0 && world.job.reserved == 0 ? Violation.UNRESERVED : Violation.NONE;
    }

    /** Our records must agree with the provider. A failure that is not final waits for its outflow's lookup. */
    private Violation succeeded(World world) {
        Job job = world.job;
        boolean moved = world.provider.refund == Refund.DONE || world.provider.refund == Refund.RETURNED;
        if (!moved || job.refunded() != (job.isBookingReplaced() ? 0 : 1)) {
            return Violation.BOOKED_WRONG;
        }
        boolean cameBack = Evidence.stored(world).failed() && !contract.executesFailedAgain && !job.second;
        return cameBack ? Violation.CONTRADICTED : Violation.NONE;
    }

    /** No money may have moved, unless the provider hid it from an operator. A proof of that must open a case. */
    private static Violation closedAsNotMoved(World world) {
        if (world.provider.moved > 0 && !world.operator.releasedMisled) {
            return Violation.CLOSED_WRONG;
        }
        return Evidence.stored(world).provesPaid() && !world.job.isCase() ? Violation.CONTRADICTED : Violation.NONE;
    }

    /** Whether the refund needs no more work: it is closed or in review, and has no unread evidence. */
    boolean isAtRest(World world) {
        boolean ended = world.job.state.isClosed() || world.job.state == RefundState.MANUAL_REVIEW;
        return ended && world.unread == 0 && world.job.due == Due.NEVER;
    }
}
