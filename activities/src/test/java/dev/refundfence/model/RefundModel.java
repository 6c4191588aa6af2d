package dev.refundfence.model;

import dev.refundfence.model.Provider.Refund;
import dev.refundfence.refund.RefundState;

/** Models one refund and every actor that can change it. */
final class RefundModel implements Model<World> {
    private final ClaimSteps claims;
    private final CallSteps calls;
    private final WriteSteps writes;
    private final CrashSteps copies;
    private final EnvironmentSteps environment;
    private final ManualSteps manual;
    private final SweepSteps sweep;

    RefundModel(Setting setting) {
        claims = new ClaimSteps(setting);
        calls = new CallSteps(setting);
        writes = new WriteSteps(setting);
        copies = new CrashSteps(setting);
        environment = new EnvironmentSteps(setting);
        manual = new ManualSteps(setting);
        sweep = new SweepSteps(setting);
    }

    @Override
    public World initial() {
        return new World();
    }

    @Override
    public boolean write(World state, Codec codec) {
        return state.write(codec);
    }

    @Override
    public void read(World state, Codec codec, long[] source, int offset) {
        state.read(codec, source, offset);
    }

    @Override
    public void offer(World world, Choices<World> choices) {
        for (int session = 0; session <= World.OUTSIDE; session++) {
            offer(world, session, choices);
        }
    }

    /** Offers the steps of one worker or, for {@link World#OUTSIDE}, of all other actors. */
    void offer(World world, int session, Choices<World> choices) {
        if (session == World.OUTSIDE) {
            environment.offer(world, choices);
            manual.offer(world, choices);
            sweep.offer(world, choices);
        } else if (world.run.takesSteps()) {
            writes.offer(world, session, choices);
            calls.offer(world, session, choices);
            claims.offer(world, session, choices);
            copies.offer(world, session, choices);
        }
    }

    @Override
    public Violation check(World world) {
        Violation seen = violationIn(world);
        boolean moreSevere =
                seen != Violation.NONE && (world.violation == Violation.NONE || seen.compareTo(world.violation) < 0);
        return moreSevere ? seen : world.violation;
    }

    /** The violation that the state itself shows, as opposed to one that a step recorded. */
    private static Violation violationIn(World world) {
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
            case FAILED, CANCELLED, RETURNED -> closedAsNotMoved(world);
        };
    }

    /** The amount must stay reserved while a send may have been executed. */
    private static Violation open(World world) {
        return world.openSends() > 0 && world.job.reserved == 0 ? Violation.UNRESERVED : Violation.NONE;
    }

    /** The books must agree with the provider, except for a return whose evidence is unread or has raised an alert. */
    private static Violation succeeded(World world) {
        boolean moved = world.provider.refund == Refund.DONE || world.provider.refund == Refund.RETURNED;
        if (!moved || world.job.businessRows != 1 || world.job.refunded() != 1) {
            return Violation.BOOKED_WRONG;
        }
        return Evidence.read(world).failed() && !world.job.bookedAnew && !world.job.alerted
                ? Violation.CONTRADICTED
                : Violation.NONE;
    }

    /** No money may have moved, unless the provider hid it from an operator or an alert is open. */
    private static Violation closedAsNotMoved(World world) {
        boolean excused = world.operator.releasedMisled || world.job.alerted;
        if (world.provider.moved > 0 && !excused) {
            return Violation.CLOSED_WRONG;
        }
        Evidence read = Evidence.read(world);
        boolean contradicted = read.succeededAnew()
                || (read.succeeded() && !Evidence.stored(world).failed());
        return contradicted && !world.job.alerted ? Violation.CONTRADICTED : Violation.NONE;
    }

    @Override
    public boolean isAtRest(World world) {
        boolean ended = world.job.state.isClosed() || world.job.state == RefundState.MANUAL_REVIEW;
        return ended && world.unread == 0 && world.job.due == Due.NEVER;
    }
}
