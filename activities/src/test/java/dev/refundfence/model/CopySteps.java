package dev.refundfence.model;

/** What crashes and Temporal do to an execution: it ends, it runs twice, it runs late, it is given up while it still runs. */
final class CopySteps {
    private static final int COPIES = 2;

    private final Setting setting;

    CopySteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, int i, Choices<World> choices) {
        Worker worker = world.workers[i];
        if (worker.phase != Worker.Phase.IDLE) {
            crash(world, i, choices);
        }
        boolean otherIsFree = world.workers[1 - i].phase == Worker.Phase.IDLE;
        if (worker.phase != Worker.Phase.IDLE && otherIsFree && world.copies < COPIES) {
            copy(worker, i, choices);
        }
    }

    /** A crash forgets all that the worker knew. What it had put on the wire may still arrive. */
    private void crash(World world, int i, Choices<World> choices) {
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
                    () -> choices.name(i) + " crashes; its request is on the wire, and its workflow task runs again",
                    next -> {
                        next.provider.delay(setting.keyOf(next.workers[i]));
                        next.workers[i].startsAgain();
                    });
        }
        if (worker.phase == Worker.Phase.TO_WRITE) {
            choices.fault(
                    Fault.COPY,
                    () -> choices.name(i) + " ends: it was a copy whose result nobody waits for",
                    next -> next.workers[i].forget());
        }
    }

    /** Neither time-out stops the first execution: from here on both go on under one claim id. */
    private void copy(Worker worker, int i, Choices<World> choices) {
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
                        + ", gives up a step that still runs and goes on to the write",
                next -> {
                    Worker twin = copyOf(next, i);
                    twin.goesToWrite();
                    twin.answer = saysNotSent ? CallOutcome.NOT_SENT : CallOutcome.NONE;
                });
    }

    private static Worker copyOf(World world, int i) {
        world.copies++;
        Worker twin = world.workers[1 - i];
        twin.copy(world.workers[i]);
        return twin;
    }
}
