package dev.refundfence.engine.model;

/** A set of observations as a bit mask. The order of arrival is ignored, so an older status never undoes a proof. */
final class Evidence {
    private final World world;
    private final int set;

    private Evidence(World world, int set) {
        this.world = world;
        this.set = set;
    }

    /** All stored observations. */
    static Evidence stored(World world) {
        int set = world.events;
        for (int attempt = 1; attempt <= World.ATTEMPTS; attempt++) {
            if (world.rows[attempt].result.isEvidence()) {
                set |= bit(attempt);
            }
        }
        return new Evidence(world, set);
    }

    /** The observations whose bits are in {@code set}. */
    static Evidence of(World world, int set) {
        return new Evidence(world, set);
    }

    static int bit(int attempt) {
        return 1 << (attempt - 1);
    }

    int size() {
        return Integer.bitCount(set);
    }

    boolean has(Event event) {
        return (set & event.bit()) != 0;
    }

    boolean says(CallOutcome outcome) {
        return (set & responses(world, outcome)) != 0;
    }

    /** The bits of all responses with this outcome. */
    static int responses(World world, CallOutcome outcome) {
        int responses = 0;
        for (int attempt = 1; attempt <= world.job.attempt; attempt++) {
            responses |= world.rows[attempt].result == outcome ? bit(attempt) : 0;
        }
        return responses;
    }

    boolean succeeded() {
        return succeededAnew() || succeededFirst();
    }

    boolean succeededFirst() {
        return says(CallOutcome.SUCCEEDED) || has(Event.SUCCESS_PROOF);
    }

    /** Whether there is a success that no failure contradicts. */
    boolean provesPaid() {
        return succeededAnew() || (succeededFirst() && !failed());
    }

    boolean succeededAnew() {
        return says(CallOutcome.SUCCEEDED_ANEW);
    }

    /** Whether the provider's first refund failed or was returned. */
    boolean failed() {
        return says(CallOutcome.FAILED) || has(Event.FAILURE_PROOF);
    }

    boolean hints() {
        return has(Event.SUCCESS_HINT) || has(Event.FAILURE_HINT);
    }

    boolean saysOnly(CallOutcome outcome) {
        return set == responses(world, outcome);
    }
}
