package dev.refundfence.engine.model;

/** Steps caused by crashes and by Temporal: an execution dies, runs twice, or is timed out while it still runs. */
final class CrashSteps {
    private static final int COPIES = 2;

    private final Setting setting;

    CrashSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, int i, Choices choices) {
        Worker worker = world.workers[i];
        if (worker.phase != Worker.Phase.IDLE) {
            crash(world, i, choices);
        }
        boolean otherIsFree = world.workers[1 - i].phase == Worker.Phase.IDLE;
        if (worker.phase != Worker.Phase.IDLE && otherIsFree && world.copies < COPIES) {
            copy(worker, i, choices);
        }
    }

    /** A crash erases the worker's memory. A request that it has already sent may still arrive. */
    private void crash(World world, int i, Choices choices) {
        Worker worker = world.workers[i];
        choices.fault(Fault.CRASH, () -> choices.name(i) + " crashes", next -> next.workers[i].forget());
        choices.fault(
                Fault.CRASH,
                () -> choices.name(i) + " crashes, and runs the whole workflow task again with the same claim id",
                next -> next.workers[i].startsAgain());
        if (worker.phase == Worker.Phase.CALLING
                && worker.kind == ClaimKind.SEND
                && !worker.stalled
                && !world.provider.wireIsFull()) {
            choices.fault(
                    Fault.CRASH,
                    () -> choices.name(i) + " crashes; its request is in flight, and its workflow task runs again",
                    next -> {
                        next.provider.delay(setting.keyOf(next.workers[i]));
                        next.workers[i].startsAgain();
                    });
        }
        if (worker.phase == Worker.Phase.TO_WRITE) {
            choices.fault(
                    Fault.COPY,
                    () -> choices.name(i) + " ends: it was a duplicate execution, and its result is ignored",
                    next -> next.workers[i].forget());
        }
    }

    /** A timeout does not stop the first execution, so both continue under one claim id. */
    private void copy(Worker worker, int i, Choices choices) {
        choices.fault(
                Fault.COPY,
                () -> choices.name(1 - i) + " runs the whole workflow task of " + choices.name(i)
                        + " again, with the same claim id",
                next -> copyOf(next, i).startsAgain());
        if (worker.phase == Worker.Phase.UNCERTAIN) {
            return;
        }
        boolean saysNotSent = worker.phase == Worker.Phase.HOLDING && !setting.keeps(Guard.NOT_SENT_IS_RECHECKED);
        choices.fault(
                Fault.COPY,
                () -> choices.name(1 - i) + ", the workflow of " + choices.name(i)
                        + ", times out a step that is still running and continues with the write",
                next -> {
                    Worker duplicate = copyOf(next, i);
                    duplicate.goesToWrite();
                    duplicate.outcome = saysNotSent ? CallOutcome.NOT_SENT : CallOutcome.NONE;
                });
    }

    private static Worker copyOf(World world, int i) {
        world.copies++;
        Worker duplicate = world.workers[1 - i];
        duplicate.copy(world.workers[i]);
        return duplicate;
    }
}
