package dev.refundfence.engine.model;

/** Authenticated webhooks of the provider. A proof was true at some time in the past; a hint may be false. */
public enum Event {
    SUCCESS_PROOF(0, "a proof of success"),
    FAILURE_PROOF(1, "a proof of failure or return"),
    SUCCESS_HINT(2, "a hint of success"),
    FAILURE_HINT(3, "a hint of failure");

    static final Event[] ALL = values();
    private final int index;
    final String description;

    Event(int index, String description) {
        this.index = index;
        this.description = description;
    }

    /** Its bit in a set of evidence. The lower bits are the responses, one per attempt. */
    public int bit() {
        return 1 << (World.ATTEMPTS + index);
    }

    /** The bit of an attempt's response in a set of evidence. */
    public static int bitOfResponse(int attempt) {
        return Evidence.bit(attempt);
    }
}
