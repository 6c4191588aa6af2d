package dev.refundfence.engine.model;

/** What the modelled provider guarantees about keys and lookups. Each constant leads to different decisions. */
public enum Contract {
    /** Replays the stored response, including a rejection. */
    REPLAYS(true, true, false),
    /** Replays the response to an accepted request, but evaluates a rejected one again and executes a failed one again. */
    EXECUTES_FAILED_AGAIN(true, false, true),
    /** Treats every request as new. */
    NO_PROMISE(false, false, false),
    /** Has no lookup: responses and events are the only evidence. */
    NO_LOOKUP(false, false, false),
    /** Has no lookup, but replays the response to an accepted request, so a resend is the only question. */
    ONLY_RESEND(true, false, false);

    /** Resending the same request under an unexpired key creates no second refund. */
    final boolean mayResend;
    /** A rejection is stored under the key, so it applies to every request with that key. */
    final boolean storesRejections;
    /** A request under the key of a failed refund creates a new refund. */
    final boolean executesFailedAgain;

    Contract(boolean mayResend, boolean storesRejections, boolean executesFailedAgain) {
        this.mayResend = mayResend;
        this.storesRejections = storesRejections;
        this.executesFailedAgain = executesFailedAgain;
    }

    /** Whether a refund can be looked up. */
    public boolean hasLookup() {
        return this != NO_LOOKUP && this != ONLY_RESEND;
    }
}
