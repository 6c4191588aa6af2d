package dev.refundfence.engine.model;

/** What the modelled provider guarantees about keys and look-ups. Each constant leads to different decisions. */
public enum Contract {
    /** Replays the stored reply, including a refusal. */
    REPLAYS("The provider replays every stored reply to a key", true, true, false),
    /** Replays the reply to an accepted request, but evaluates a refused one again and executes a failed one again. */
    EXECUTES_FAILED_AGAIN(
            "The provider evaluates refused and failed requests again under the same key", true, false, true),
    /** Treats every request as new. */
    NO_PROMISE("The provider ignores idempotency keys", false, false, false),
    /** Has no look-up: replies and events are the only evidence. */
    NO_LOOK_UP("The provider has no look-up and ignores idempotency keys", false, false, false),
    /** Has no look-up, but replays the reply to an accepted request, so a resend is the only question. */
    ONLY_RESEND("The provider has no look-up, and replays the reply to an accepted request", true, false, false);

    final String description;
    /** Resending the same request under an unexpired key creates no second refund. */
    final boolean mayResend;
    /** A refusal is stored under the key, so it applies to every request with that key. */
    final boolean storesRefusals;
    /** A request under the key of a failed refund creates a new refund. */
    final boolean executesFailedAgain;

    Contract(String description, boolean mayResend, boolean storesRefusals, boolean executesFailedAgain) {
        this.description = description;
        this.mayResend = mayResend;
        this.storesRefusals = storesRefusals;
        this.executesFailedAgain = executesFailedAgain;
    }

    /** Whether a refund can be looked up. */
    public boolean hasLookUp() {
        return this != NO_LOOK_UP && this != ONLY_RESEND;
    }
}
