package dev.refundfence.engine.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Violations that the search looks for: invariants first, most severe first, then properties that are not about safety. */
enum Violation {
    NONE("", ""),
    MONEY_TWICE("I1", "the provider moved the money twice"),
    OVER_CAPTURED("I1", "more was refunded or reserved than was captured"),
    BOOKED_WRONG("I4", "our records show one movement of money, and the provider's records do not"),
    CLOSED_WRONG("I4", "the refund is closed as not paid, but the provider moved the money"),
    CONTRADICTED("I4", "a closed refund contradicts a stored proof, and no case is open"),
    REOPENED("I3", "a closed refund was opened again"),
    UNRESERVED("I1", "the reservation was released while the money may still move"),
    EVIDENCE_LOST("I5", "a provider's response or webhook was not stored, or was stored twice"),
    TWO_HOLDERS("I2", "one attempt has two holders"),
    RESENT_WITHOUT_PROMISE(
            "I6", "a send began while another was open, although the contract or the key's age forbade it"),
    SENT_WHEN_CLOSED("I3", "a send began for a closed refund"),
    SENT_OVER_PROOF("I6", "a send began although the proof of success was stored"),
    NO_LOOK_UP_FIRST("I6", "the first call after a takeover was a send"),
    NOT_SENT_OVER_CALL("I6", "\"not sent\" was committed although the call had begun"),
    CALLED_TWICE("I7", "one claim began two calls"),
    RELEASED_OVER_PROOF("I5", "an operator released the refund although the provider has confirmed its outflow"),
    OVER_UNREAD("I5", "a refund was closed or moved to review despite unread evidence"),
    OLD_FENCE("I3", "the refund was changed by a write that was not the newest holder's"),
    STUCK("I9", "faults have stopped, but the refund can neither close nor reach review"),
    HOLDER_REJECTED("property", "a holder could not book its success although no takeover had happened"),
    UNPROVEN_CLAIM("property", "a worker tried to call under a claim that it had not confirmed in the row"),
    ABSENT_TOO_EARLY("property", "a refund counted as absent although it was only not visible yet"),
    FUTILE_SEND("property", "a send was planned that begin-call is certain to reject"),
    CALL_TOO_EARLY("property", "a call began before the provider's Retry-After had passed"),
    RETRY_AFTER_FORGOTTEN("property", "a Retry-After is still running, but the next hint would cause a call at once"),
    CALL_TOO_LATE("property", "a call began long after the rate limit had counted it"),
    CALL_OVERTAKEN("property", "a call began after its holder's lease had ended");

    static final Violation[] ALL = values();
    /** The violations that end a safety search. {@link #STUCK} is checked separately, by {@link Progress}. */
    static final Set<Violation> SAFETY = Collections.unmodifiableSet(EnumSet.range(MONEY_TWICE, OLD_FENCE));

    final String invariant;
    final String description;

    Violation(String invariant, String description) {
        this.invariant = invariant;
        this.description = description;
    }
}
