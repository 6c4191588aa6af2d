package dev.refundfence.engine.model;

/** Steps in which a refund's workflow run stops working, and in which the dispatcher recovers it. */
record DispatcherSteps(Setting setting) {
    /** The refund's workflow run. */
    enum Run {
        AWAKE,
        /** Gone, or waiting for a wake-up that was lost: it makes no claim. */
        ASLEEP,
        /** Its workflow task stays open: it takes no step and receives no signal. */
        STUCK,
        /** Stuck, and the dispatcher has admitted the refund and signalled the run. */
        STUCK_AFTER_SIGNAL;

        static final Run[] ALL = values();

        boolean takesSteps() {
            return this == AWAKE || this == ASLEEP;
        }
    }

    void offer(World world, Choices choices) {
        switch (world.run) {
            case AWAKE -> {
                choices.fault(
                        Fault.LOST_WAKE_UP,
                        () -> "the run is lost, or misses its wake-up",
                        next -> next.run = Run.ASLEEP);
                choices.fault(
                        Fault.STUCK_WORKER,
                        () -> "the run's worker hangs and keeps its workflow task open",
                        next -> next.run = Run.STUCK);
            }
            case ASLEEP -> {
                if (finds(world)) {
                    choices.step(() -> "the dispatcher wakes the run, or starts one", next -> next.run = Run.AWAKE);
                }
            }
            case STUCK, STUCK_AFTER_SIGNAL -> stuck(world, choices);
        }
    }

    /** The dispatcher detects a stuck run by an admission that runs out. The run's worker may still continue at any later time. */
    private void stuck(World world, Choices choices) {
        if (finds(world) && world.run == Run.STUCK) {
            choices.step(
                    () -> "the dispatcher signals the run, which does not react",
                    next -> next.run = Run.STUCK_AFTER_SIGNAL);
        } else if (finds(world) && setting.keeps(Guard.STUCK_RUN_IS_REPLACED)) {
            choices.step(() -> "the dispatcher terminates the run and starts another", next -> next.run = Run.AWAKE);
        }
    }

    /** Mirrors {@code refund_jobs.due_at}. */
    private boolean finds(World world) {
        return setting.keeps(Guard.DUE_REFUND_IS_DISPATCHED) && world.job.isClaimable();
    }
}
