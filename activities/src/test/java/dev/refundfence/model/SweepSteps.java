package dev.refundfence.model;

/** How a refund's run stops working, and what brings it back. */
record SweepSteps(Setting setting) {
    /** The refund's workflow run. */
    enum Run {
        AWAKE,
        /** Gone, or waiting for a wake-up that was lost: it makes no claim. */
        ASLEEP,
        /** Its workflow task stays open: it takes no step and hears no signal. */
        STUCK,
        /** The same, and the sweep has called it since the lease ended. */
        CALLED_IN_VAIN;

        static final Run[] ALL = values();

        boolean takesSteps() {
            return this == AWAKE || this == ASLEEP;
        }
    }

    void offer(World world, Choices<World> choices) {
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
                    choices.step(() -> "the sweep wakes the run, or starts one", next -> next.run = Run.AWAKE);
                }
            }
            case STUCK, CALLED_IN_VAIN -> stuck(world, choices);
        }
    }

    /** The sweep sees a stuck worker only by its lease. The worker may go on afterwards, however late. */
    private void stuck(World world, Choices<World> choices) {
        if (world.job.claimId == 0) {
            if (setting.keeps(Guard.STEPS_HAVE_A_TIME_LIMIT)) {
                choices.step(() -> "the step times out and is tried again", next -> next.run = Run.AWAKE);
            }
        } else if (finds(world) && world.run == Run.STUCK) {
            choices.step(
                    () -> "the sweep calls the run, which does not hear it", next -> next.run = Run.CALLED_IN_VAIN);
        } else if (finds(world) && setting.keeps(Guard.STUCK_RUN_IS_REPLACED)) {
            choices.step(() -> "the sweep terminates the run and starts another", next -> next.run = Run.AWAKE);
        }
    }

    /** The queries of {@code Sweeps}: a closed refund is found through its unread evidence. */
    private boolean finds(World world) {
        boolean selected = world.job.state.isClosed()
                ? world.unread != 0 && setting.keeps(Guard.UNREAD_IS_SWEPT)
                : setting.keeps(Guard.OVERDUE_IS_SWEPT);
        return selected && world.job.isClaimable();
    }
}
