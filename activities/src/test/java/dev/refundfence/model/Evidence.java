package dev.refundfence.model;

/** What a set of observations says, whatever the order of their arrival: a proof is never undone by an older status. */
final class Evidence {
    private final World world;
    private final int set;

    private Evidence(World world, int set) {
        this.world = world;
        this.set = set;
    }

    /** All that was ever stored. */
    static Evidence stored(World world) {
        int set = world.events;
        for (int attempt = 1; attempt <= World.ATTEMPTS; attempt++) {
            if (world.rows[attempt].heard.isEvidence()) {
                set |= bit(attempt);
            }
        }
        return new Evidence(world, set);
    }

    /** What was stored and waits no more to be read. */
    static Evidence read(World world) {
        return new Evidence(world, stored(world).set & ~world.unread);
    }

    /** Only these rows of it. */
    static Evidence of(World world, int set) {
        return new Evidence(world, set);
    }

    static int bit(int attempt) {
        return 1 << (attempt - 1);
    }

    boolean has(Event event) {
        return (set & event.bit()) != 0;
    }

    boolean says(CallOutcome answer) {
        return (set & replies(world, answer)) != 0;
    }

    /** The set of all replies that say so. */
    static int replies(World world, CallOutcome answer) {
        int replies = 0;
        for (int attempt = 1; attempt <= world.job.attempt; attempt++) {
            replies |= world.rows[attempt].heard == answer ? bit(attempt) : 0;
        }
        return replies;
    }

    boolean succeeded() {
        return succeededAnew() || succeededFirst();
    }

    boolean succeededFirst() {
        return says(CallOutcome.SUCCEEDED) || has(Event.SUCCESS_PROOF);
    }

    /** A success that no failure has undone. */
    boolean provesPaid() {
        return succeededAnew() || (succeededFirst() && !failed());
    }

    boolean succeededAnew() {
        return says(CallOutcome.SUCCEEDED_ANEW);
    }

    /** The refund under the first id failed, or its money came back. */
    boolean failed() {
        return says(CallOutcome.FAILED) || has(Event.FAILURE_PROOF);
    }

    boolean hints() {
        return has(Event.SUCCESS_HINT) || has(Event.FAILURE_HINT);
    }

    boolean saysOnly(CallOutcome answer) {
        return set == replies(world, answer);
    }
}
