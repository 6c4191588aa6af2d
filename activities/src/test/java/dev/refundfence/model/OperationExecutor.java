package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.review.Resolution;

/**
 * Applies an operation to the model in any state, as the database may receive it: repeated, late, concurrent, or with a fence that was
 * never issued. It reuses the model's transactions.
 */
final class OperationExecutor {
    private final Setting setting;
    private final CallSteps calls;
    private final FencedWrite write;
    private final ClaimSteps claims;
    private final WriteSteps writes;
    private final ManualSteps manual;
    private final EnvironmentSteps environment;

    OperationExecutor(Setting setting) {
        this.setting = setting;
        calls = new CallSteps(setting);
        write = new FencedWrite(setting);
        claims = new ClaimSteps(setting);
        writes = new WriteSteps(setting);
        manual = new ManualSteps(setting);
        environment = new EnvironmentSteps(setting);
    }

    /** Runs the operation on a temporary worker, so that the two modelled workers keep their state. */
    void execute(World world, int session, Operation operation) {
        Worker saved = world.workers[0];
        Trace trace = world.trace;
        world.workers[0] = new Worker();
        world.trace = (ignored, what, result) -> trace.add(session, what, result);
        try {
            execute(world, operation);
        } finally {
            world.workers[0] = saved;
            world.trace = trace;
        }
    }

    private void execute(World world, Operation operation) {
        switch (operation) {
            case Operation.Claim claim -> claims.claim(world, 0, claim.claim());
            case Operation.Begin begin -> {
                hold(world, begin.holder());
                calls.begin(world, 0);
            }
            case Operation.StoreResult store -> {
                hold(world, store.holder());
                world.workers[0].outcome = store.outcome();
                writes.stored(world, 0);
            }
            case Operation.Write wanted -> {
                hold(world, wanted.holder());
                write.commit(world, 0, wanted.decision());
            }
            case Operation.Resolve resolving -> resolve(world, resolving);
            case Operation.Cancel cancel -> cancel(world, cancel);
            case Operation.StoreEvent event -> environment.arrives(world, event.event());
            case Operation.Pass pass ->
                throw new IllegalArgumentException("time cannot pass as a late operation: " + pass);
        }
    }

    private static void hold(World world, Operation.Holder holder) {
        world.workers[0].holds(holder.attempt(), holder.claim(), holder.kind());
    }

    private void resolve(World world, Operation.Resolve resolving) {
        String result = resultOf(world, resolving);
        world.trace.add(0, () -> resolving, () -> result);
        if (result.equals("applied")) {
            manual.apply(world, resolving);
        }
    }

    /** Checks in order: refusals that reloading the review fixes, those that waiting fixes, then permanent ones. */
    private String resultOf(World world, Operation.Resolve resolving) {
        Operation.Version seen = resolving.version();
        boolean unchanged = world.job.state == seen.state() && world.job.attempt == seen.attempt();
        boolean confirms = resolving.resolution() == Resolution.CONFIRM_SUCCEEDED;
        boolean failed = world.job.state == RefundState.FAILED;
        boolean pays = resolving.resolution() == Resolution.PAID_ANOTHER_WAY;
        boolean open = pays ? isStillOwed(world) : world.job.state == RefundState.MANUAL_REVIEW || (failed && confirms);
        boolean sends = resolving.resolution() == Resolution.SEND_AGAIN;
        boolean releases = sends || pays || resolving.resolution() == Resolution.CONFIRM_NOTHING_MOVED;
        boolean proven = resolving.anew() ? Evidence.stored(world).succeededAnew() : world.successIsNewest;
        if (!unchanged || !open || (releases && world.unread != 0) || (failed && confirms && !proven)) {
            return "review changed";
        }
        if (world.isRefusedForNow(setting)) {
            return "applied";
        }
        if (releases && world.everSent() && !world.job.maxInFlightOver) {
            return "too early";
        }
        boolean mayResend = setting.contract().mayResend && world.job.keyAge == 0;
        return sends && world.openSends() > 0 && !mayResend ? "key too old" : "applied";
    }

    private static boolean isStillOwed(World world) {
        boolean unpaid = switch (world.job.state) {
            case MANUAL_REVIEW, FAILED ->
                !world.successIsNewest && !Evidence.stored(world).succeededAnew();
            case RETURNED -> true;
            case READY, RUNNING, SUCCEEDED, CANCELLED -> false;
        };
        return unpaid && !world.job.paidAnotherWay && !ManualSteps.mayBePaying(world);
    }

    private void cancel(World world, Operation.Cancel cancel) {
        String result = resultOfCancel(world);
        world.trace.add(0, () -> cancel, () -> result);
        if (world.job.state == RefundState.READY && result.equals("Cancelled")) {
            manual.cancelled(world);
        }
    }

    private static String resultOfCancel(World world) {
        boolean sent = world.everSent();
        boolean ready = world.job.state == RefundState.READY;
        return switch (world.job.state) {
            case CANCELLED -> "Cancelled";
            case SUCCEEDED, FAILED, RETURNED -> "Closed";
            case READY, RUNNING, MANUAL_REVIEW -> sent ? "AlreadyBegun" : ready ? "Cancelled" : "InProgress";
        };
    }
}
