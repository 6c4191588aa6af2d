package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.review.Resolution;

/**
 * Carries out an operation in whatever state, as the database would meet it: again, late, under a fence that was never given, at the
 * same time as others. The transactions are the model's own.
 */
final class Late {
    private final Setting setting;
    private final CallSteps calls;
    private final Write write;
    private final ClaimSteps claims;
    private final WriteSteps receipts;
    private final PeopleSteps people;
    private final OutsideSteps outside;

    Late(Setting setting) {
        this.setting = setting;
        calls = new CallSteps(setting);
        write = new Write(setting);
        claims = new ClaimSteps(setting);
        receipts = new WriteSteps(setting);
        people = new PeopleSteps(setting);
        outside = new OutsideSteps(setting);
    }

    /** Somebody whom the model does not follow any further does it; the workers learn nothing of it. */
    void carryOut(World world, int session, Operation operation) {
        Worker kept = world.workers[0];
        Trace trace = world.trace;
        world.workers[0] = new Worker();
        world.trace = (place, what, answer) -> trace.add(session, what, answer);
        try {
            carryOut(world, operation);
        } finally {
            world.workers[0] = kept;
            world.trace = trace;
        }
    }

    private void carryOut(World world, Operation operation) {
        switch (operation) {
            case Operation.Claim claim -> claims.claim(world, 0, claim.claim());
            case Operation.Begin begin -> {
                hold(world, begin.holder());
                calls.begin(world, 0);
            }
            case Operation.StoreResult hear -> {
                hold(world, hear.holder());
                world.workers[0].answer = hear.outcome();
                receipts.stored(world, 0);
            }
            case Operation.Write wanted -> {
                hold(world, wanted.holder());
                write.commit(world, 0, wanted.decision());
            }
            case Operation.Resolve resolving -> resolve(world, resolving);
            case Operation.Cancel cancel -> cancel(world, cancel);
            case Operation.StoreEvent tell -> outside.arrives(world, tell.event());
            case Operation.Pass pass -> throw new IllegalArgumentException("time does not come late: " + pass);
        }
    }

    private static void hold(World world, Operation.Holder holder) {
        world.workers[0].holds(holder.attempt(), holder.claim(), holder.kind());
    }

    private void resolve(World world, Operation.Resolve resolving) {
        String answer = judge(world, resolving);
        world.trace.add(0, () -> resolving, () -> answer);
        if (answer.equals("applied")) {
            people.apply(world, resolving);
        }
    }

    /** What looking again cures comes first, then what waiting cures, then what nothing cures. */
    private String judge(World world, Operation.Resolve resolving) {
        Operation.Version look = resolving.version();
        boolean stands = world.job.state == look.state() && world.job.attempt == look.attempt();
        boolean confirms = resolving.resolution() == Resolution.CONFIRM_SUCCEEDED;
        boolean failed = world.job.state == RefundState.FAILED;
        boolean open = world.job.state == RefundState.MANUAL_REVIEW || (failed && confirms);
        boolean sends = resolving.resolution() == Resolution.SEND_AGAIN;
        boolean releases = sends || resolving.resolution() == Resolution.CONFIRM_NOTHING_MOVED;
        boolean proven = resolving.anew() ? Evidence.stored(world).succeededAnew() : world.successIsNewest;
        if (!stands || !open || (releases && world.unread != 0) || (failed && !proven)) {
            return "review changed";
        }
        if (world.isRefusedForNow(setting)) {
            return "applied";
        }
        if (releases && world.everSent() && !world.job.flightOver) {
            return "too early";
        }
        boolean mayResend = setting.contract().mayResend && world.job.keyAge == 0;
        return sends && world.openSends() > 0 && !mayResend ? "key too old" : "applied";
    }

    private void cancel(World world, Operation.Cancel cancel) {
        String answer = answerToCancel(world);
        world.trace.add(0, () -> cancel, () -> answer);
        if (world.job.state == RefundState.READY && answer.equals("Cancelled")) {
            people.cancelled(world);
        }
    }

    private static String answerToCancel(World world) {
        boolean sent = world.everSent();
        boolean stands = world.job.state == RefundState.READY;
        return switch (world.job.state) {
            case CANCELLED -> "Cancelled";
            case SUCCEEDED, FAILED, RETURNED -> "Closed";
            case READY, RUNNING, MANUAL_REVIEW -> sent ? "AlreadyBegun" : stands ? "Cancelled" : "InProgress";
        };
    }
}
