package dev.refundfence.engine.model;

import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;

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
            case Operation.Look look -> world.trace.add(0, () -> look, () -> "seen");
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
        Obstacle obstacle = new ResolutionRules(setting, world).rejection(resolving);
        world.trace.add(0, () -> resolving, () -> obstacle == null ? "applied" : obstacle.name());
        if (obstacle == null) {
            ManualSteps.apply(world, resolving);
        }
    }

    private void cancel(World world, Operation.Cancel cancel) {
        String result = resultOfCancel(world);
        world.trace.add(0, () -> cancel, () -> result);
        if (!world.job.state.isClosed() && result.equals("Cancelled")) {
            manual.cancelled(world);
        }
    }

    private String resultOfCancel(World world) {
        boolean sent = world.maySendHavePaid();
        boolean idle = manual.isIdleAndUnreported(world);
        return switch (world.job.state) {
            case CANCELLED -> "Cancelled";
            case SUCCEEDED, FAILED, RETURNED, PAID_ANOTHER_WAY -> "Closed";
            case READY, RUNNING, MANUAL_REVIEW -> sent ? "AlreadySent" : idle ? "Cancelled" : "InProgress";
        };
    }
}
