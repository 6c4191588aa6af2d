package dev.refundfence.model;

import static dev.refundfence.model.Contract.EXECUTES_FAILED_AGAIN;
import static dev.refundfence.model.Contract.NO_LOOK_UP;
import static dev.refundfence.model.Contract.NO_PROMISE;
import static dev.refundfence.model.Contract.REPLAYS;
import static dev.refundfence.model.Where.one;
import static dev.refundfence.model.Where.two;

import java.util.Locale;

/**
 * The guards of the protocol, as data: the search takes each away, and docs/fencing-guards.md tells what happens then. The last ones
 * are not needed for safety and are kept for a promise.
 */
enum Guard {
    FENCE_IN_WRITE(
            Breach.OLD_FENCE,
            one(REPLAYS),
            "The write changes the row only under the attempt and claim id of its holder, whatever it decides.",
            "A holder that was replaced ends the claim of its successor."),
    STATE_IN_FENCE(
            Breach.OLD_FENCE,
            one(REPLAYS, Fault.LOST_COMMIT),
            "A fence ends with the state that it was given in: every write clears `claim_id`.",
            "A write that was committed and not answered is repeated under a fence that still fits."),
    CLAIM_ID_ON_REPEAT(
            Breach.TWO_HOLDERS,
            one(REPLAYS, Fault.LOST_COMMIT),
            "A claim whose COMMIT was not answered is told by its claim id, never by whether the number looks right.",
            "Two workers take the same attempt for their own."),
    RECONCILE_FIRST(
            Breach.NO_LOOK_UP_FIRST,
            one(REPLAYS),
            "A takeover always looks up first.",
            "The successor orders again without asking what became of the first order."),
    BEGIN_ONCE(
            Breach.CALLED_TWICE,
            one(REPLAYS, Fault.CRASH),
            "Begin-call refuses when this attempt's `called_at` is set.",
            "A workflow task that runs again calls twice under one claim."),
    NO_SEND_OVER_UNREAD(
            Breach.SENT_OVER_PROOF,
            one(REPLAYS),
            "Begin-call reads unread evidence under its lock, and lets no send begin over any.",
            "A planned resend leaves although the old holder has stored its success."),
    FENCE_IN_BEGIN_CALL(
            Breach.CLOSED_WRONG,
            one(REPLAYS, Fault.OPERATOR),
            "Begin-call checks the fence under the row's lock before the request leaves.",
            "A sender wakes after a person has looked and seen nothing, and moves the money of a refund that is being closed."),
    KEY_AGE_AT_CALL(
            Breach.MONEY_TWICE,
            one(REPLAYS, Fault.FORGET),
            "While a send is open, begin-call lets another begin only under a contract that allows it and a key that is young at that moment.",
            "A resend is decided on a young key and made when the provider has forgotten it."),
    SLACK_BEFORE_SENDING(
            Breach.MONEY_TWICE,
            one(REPLAYS, Fault.FORGET),
            "A sender that finds more than the slack passed since begin-call sends nothing.",
            "A sender stalls between begin-call and the request until the provider has forgotten the key."),
    NOT_SENT_IS_RECHECKED(
            Breach.NOT_SENT_OVER_CALL,
            one(REPLAYS, Fault.COPY),
            "The write reads what the call came to from the claim's record, never from the workflow.",
            "The workflow gives a step up as not started, the step begins, and the books say that nothing was sent."),
    KEY_CONSTANT(
            Breach.MONEY_TWICE,
            one(REPLAYS),
            "The provider's key is made once and holds no attempt.",
            "A resend carries another key and is a second refund."),
    BOOKS_IN_ONE_TRANSACTION(
            Breach.BOOKED_WRONG,
            one(REPLAYS),
            "`complete` writes the refund, the business row and the payment's balance in one transaction.",
            "The refund has succeeded and the books do not know it."),
    RESERVATION_HELD(
            Breach.UNRESERVED,
            one(REPLAYS, Fault.DELAY),
            "The reservation is released only on proof that nothing moved.",
            "The amount is free for another refund while the first order is still on the wire."),
    OBSERVED_BEFORE_DECIDED(
            Breach.EVIDENCE_LOST,
            one(REPLAYS),
            "What the provider said is stored before anything acts on it.",
            "A refund is closed on an answer that is written down nowhere."),
    EVIDENCE_UNFENCED(
            Breach.EVIDENCE_LOST,
            one(REPLAYS),
            "A holder that finds itself superseded still stores what it heard.",
            "The only receipt of a refund is thrown away because its owner was late."),
    RECEIPT_COMMITTED_FIRST(
            Breach.EVIDENCE_LOST,
            one(REPLAYS),
            "A receipt that could not be stored at once is committed before the write, in its own transaction.",
            "A superseded write rolls the only receipt back."),
    EVENTS_ONCE(
            Breach.EVIDENCE_LOST,
            one(REPLAYS, Fault.WEBHOOK),
            "Observations have a unique key for each event.",
            "An event that is delivered twice is there twice."),
    EVENTS_THROUGH_THE_FENCE(
            Breach.OLD_FENCE,
            one(REPLAYS, Fault.WEBHOOK),
            "An event is evidence: it never closes a refund itself.",
            "An event closes a refund under the hands of its holder."),
    HINT_IS_LOOKED_UP(
            Breach.BOOKED_WRONG,
            one(REPLAYS, Fault.HINT),
            "A hint is confirmed by a look-up and never obeyed.",
            "A false hint closes a refund that was never sent."),
    HINTS_COME_BACK(
            Breach.BOUNCE_FORGOTTEN,
            one(REPLAYS, Fault.BOUNCE, Fault.HINT),
            "The holder's write that closes a refund makes every hint against that end unread again.",
            "The money comes back while its success is being booked, and the books never learn of it."),
    HINTS_COME_BACK_AFTER_FAILURE(
            Breach.BOUNCE_FORGOTTEN,
            one(NO_LOOK_UP, Fault.HIDE, Fault.BOUNCE, Fault.HINT, Fault.OPERATOR)
                    .withClaims(2),
            "A person's `confirm_succeeded` of a failed refund makes every hint against the success unread.",
            "The money comes back while the proposal waits. The hint agrees with `failed`, so nobody ever reads it."),
    EVERY_WRITE_APPLIES_EVIDENCE(
            Breach.STUCK,
            one(REPLAYS, Fault.HINT, Fault.CANCEL).withClaims(1),
            "Cancels and resolutions apply the evidence rule to what is unread, like every other write.",
            "A cancelled refund keeps unread evidence that no claim will read."),
    EVIDENCE_REOPENS_REVIEW(
            Breach.STUCK,
            one(REPLAYS).withClaims(2),
            "Evidence that bears on a review makes the refund ready in the transaction that stores it.",
            "The proof of success lies unread beside a review."),
    OVERDUE_IS_SWEPT(
            Breach.STUCK,
            one(REPLAYS, Fault.LOST_WAKE_UP).withClaims(1),
            "The sweep finds open refunds that are due or whose lease is over.",
            "A refund without a run waits for ever."),
    UNREAD_IS_SWEPT(
            Breach.STUCK,
            one(REPLAYS, Fault.LOST_WAKE_UP, Fault.HINT).withClaims(1),
            "The sweep finds closed refunds that are due or whose lease is over.",
            "Evidence about a closed refund waits for ever."),
    STEPS_HAVE_A_TIME_LIMIT(
            Breach.STUCK,
            one(REPLAYS, Fault.STUCK_WORKER).withClaims(1),
            "Every local activity has a start-to-close limit.",
            "A step hangs while no claim is held, so no lease tells the sweep of it."),
    STUCK_RUN_IS_REPLACED(
            Breach.STUCK,
            one(REPLAYS, Fault.STUCK_WORKER).withClaims(1),
            "If a lease stays over after the sweep's call, the sweep terminates the run and starts another.",
            "A sick worker keeps its workflow task open and hears no signal."),
    DELETES_ONLY_WEIGHED(
            Breach.CONTRADICTED,
            one(REPLAYS, Fault.BOUNCE, Fault.WEBHOOK, Fault.HINT).withClaims(2),
            "Evidence stays unread until a write has settled it: one that asks again later deletes nothing.",
            "The proof of a bounce is dropped because an older look-up did not show it."),
    LOCK_THEN_READ(
            Breach.OVER_UNREAD,
            one(REPLAYS, Fault.WEBHOOK),
            "The write locks the row by a statement of its own, and only then reads and judges the evidence.",
            "A refund goes to a person although the proof of its success has just arrived."),
    DECLINED_LOOKS_FOR_OTHERS(
            Breach.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.REFUSE),
            "A refusal closes the refund only if no other send can have been carried out.",
            "One order is refused, another is carried out, and the books say failed."),
    DECLINED_IS_NOT_FAILED(
            Breach.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.REFUSE).withClaims(4),
            "After a success is booked, the refusal of another request changes nothing.",
            "The late refusal of an old order takes back a refund whose money is gone."),
    EVERY_SEND_WAS_REFUSED(
            Breach.MONEY_TWICE,
            one(EXECUTES_FAILED_AGAIN, Fault.LOST_REPLY, Fault.REFUSE, Fault.FORGET),
            "After a temporary refusal the key's age does not matter only if every send that may have arrived was refused.",
            "One send is refused, the next is carried out unheard, and a third leaves when the key is forgotten."),
    STORED_REFUSAL_IS_FINAL(
            Breach.CLOSED_WRONG,
            one(REPLAYS, Fault.LOST_REPLY, Fault.REFUSE, Fault.FORGET),
            "Where one refusal speaks for all requests under its key, no refusal is temporary.",
            "A send after the key's life is carried out unheard, and the old refusal fails the refund."),
    FAILED_WAITS(
            Breach.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK),
            "Where a provider executes again what had failed, `Failed` with another send open waits for max_in_flight.",
            "The refund fails, an order on its way executes it again, and the books say failed."),
    FAILED_LOOKS_AGAIN(
            Breach.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK),
            "After that wait, only a look-up that was begun after it and still says `Failed` closes the refund.",
            "The wait is over, and what was heard before it is taken for the present."),
    VERIFY_FENCE(
            Breach.OLD_FENCE,
            one(REPLAYS, Fault.HINT),
            "A claim of a closed refund has the same lease and fence as any other.",
            "A holder that was replaced ends its successor's look-up."),
    CLOSED_IS_LOOKED_UP(
            Breach.SENT_WHEN_CLOSED,
            one(REPLAYS, Fault.HINT),
            "A claim of a closed refund is always a look-up: a send begins only in `running`.",
            "A hint makes a refund due whose `next_action` still says send."),
    CLOSED_HAS_OWN_DECISIONS(
            Breach.OVER_CAPTURED,
            one(REPLAYS, Fault.HINT),
            "A closed refund has its own decisions: agree, mark returned, alert, ask later.",
            "The open refund's rules book the same success again."),
    FENCE_OF_THE_OPERATOR(
            Breach.OVER_CAPTURED,
            one(REPLAYS, Fault.OPERATOR),
            "An operator's resolution is fenced on the state and the attempt that the operator saw.",
            "A person confirms what a holder has booked meanwhile, and it is booked twice."),
    OPERATOR_WAITS(
            Breach.CLOSED_WRONG,
            one(REPLAYS, Fault.DELAY, Fault.OPERATOR),
            "An operator's release is refused until max_in_flight has passed since the last begun send, at the proposal too.",
            "A person sees nothing at the provider, the order arrives, and the books say failed."),
    CANCEL_LOOKS_FOR_SENDS(
            Breach.CLOSED_WRONG,
            one(REPLAYS, Fault.DELAY, Fault.CANCEL),
            "A cancel is refused once a send was ever begun.",
            "A refund is cancelled while its order is on the wire."),
    RESERVED_IN_ONE_STATEMENT(
            Breach.OVER_CAPTURED,
            two(1),
            "Acceptance reserves by one conditional UPDATE on the payment.",
            "Two refunds see the same room and take it both."),
    EQUAL_AMOUNTS_ARE_AMBIGUOUS(
            Breach.BOOKED_WRONG,
            two(2, Fault.LOST_REPLY, Fault.LOST_REQUEST),
            "A look-up by payment that finds what could be another refund's is ambiguous.",
            "A refund is booked with its neighbour's receipt."),
    REVIEW_COUNTS_AS_OPEN(
            Breach.BOOKED_WRONG,
            two(2, Fault.LOST_REPLY, Fault.LOST_REQUEST),
            "\"Another refund's\" includes one that waits in review: a person has not closed it.",
            "The first of two look-ups ends in review, and the second one takes the receipt."),
    REFUND_ID_IS_UNIQUE(
            Breach.BOOKED_WRONG,
            two(2, Fault.LOST_REQUEST),
            "A provider's refund id belongs to one refund.",
            "Two refunds are booked on one receipt."),
    OWNED_ID_IS_AMBIGUOUS(
            Breach.STUCK,
            two(2, Fault.LOST_REQUEST),
            "A provider's refund id that another refund owns is judged again as ambiguous.",
            "The write tries `complete` for ever."),
    PAYMENT_MATCH_IS_A_HINT(
            Breach.BOOKED_WRONG,
            two(2, Fault.LOST_REQUEST, Fault.WEBHOOK),
            "An event that names only the payment is a hint.",
            "The neighbour's late event closes a refund that was never made."),

    ATTEMPT_BESIDE_CLAIM_ID(
            Breach.NONE,
            one(REPLAYS, Fault.LOST_COMMIT, Fault.COPY),
            "The fence compares `attempt` as well as `claim_id`.",
            "It puts the claims into an order that people, keys of observations and operators' fences use."),
    NO_UNREAD_UNDER_RELEASE(
            Breach.NONE,
            one(REPLAYS, Fault.HIDE, Fault.OPERATOR),
            "An operator's `confirm_nothing_moved` and `send_again` are refused while evidence is unread.",
            "It stands behind evidence-reopens-review, which leaves no review with unread evidence."),
    NOT_BEFORE(
            Breach.CALL_TOO_EARLY,
            one(REPLAYS, Fault.THROTTLE, Fault.HINT),
            "Evidence that needs a look-up makes a refund due no earlier than `not_before`.",
            "Hints do not make us call a provider that has asked us to wait."),
    NO_CALL_OVER_PROOF(
            Breach.CALL_TOO_EARLY,
            one(REPLAYS, Fault.THROTTLE, Fault.WEBHOOK),
            "Begin-call lets no call of an open refund begin over an unread proof.",
            "A proof is judged at once, and costs no call."),
    RETRY_AFTER_IS_KEPT(
            Breach.RETRY_AFTER_FORGOTTEN,
            one(REPLAYS, Fault.THROTTLE, Fault.BOUNCE, Fault.WEBHOOK),
            "A claim that a proof brought forward keeps the `not_before` that it found.",
            "A proof that does not close the refund does not cancel the Retry-After."),
    CALL_SOON_AFTER_CLAIM(
            Breach.CALL_TOO_LATE,
            one(REPLAYS, Fault.OLD_CLAIM),
            "Begin-call refuses when the claim is more than a few seconds old.",
            "Calls that were counted long ago do not leave all at once."),
    SILENCE_IS_NO_ANSWER(
            Breach.FUTILE,
            one(NO_LOOK_UP),
            "Without a look-up, a send follows a reconcile only if no send is open.",
            "The refund waits for an event, then for a person."),
    CALL_ONLY_WHEN_PROVEN(
            Breach.UNPROVEN_CLAIM,
            one(REPLAYS, Fault.LOST_COMMIT),
            "After an uncertain claim no call is begun until the row has shown its claim id.",
            "No worker acts on a claim that it only hopes to have; begin-call would refuse it a second time."),
    VISIBILITY_WINDOW(
            Breach.HASTY,
            one(NO_PROMISE, Fault.HIDE),
            "Not-founds count only after the contract's visibility delay.",
            "No needless resend and no needless question to a person while a refund only does not show."),
    NO_LEASE_IN_WRITE(
            Breach.HOLDER_TURNED_AWAY,
            one(REPLAYS),
            "`lease_until` stands in no WHERE of a write.",
            "A slow holder whom nobody has followed keeps its work, so that a refund gets on however slow its workers are."),
    LEASE_COVERS_CALL(
            Breach.CALL_OVERTAKEN,
            one(REPLAYS),
            "Begin-call refuses when what is left of the lease does not cover the exchange.",
            "No call begins whose holder can be replaced in the middle of it."),
    RESEND_BY_CONTRACT(
            Breach.FUTILE,
            one(NO_PROMISE),
            "A confirmed not-found is followed by a send only if the contract allows a resend.",
            "A person is asked at once, instead of planning a send that begin-call will refuse.");

    final Breach foundAs;
    // Its set of faults is a copy that nobody can change.
    @SuppressWarnings("ImmutableEnumChecker")
    final Where where;

    /** What the protocol demands. */
    final String rule;
    /** What happens without it; for a guard that safety does not need, the promise that it keeps. */
    final String consequence;

    Guard(Breach foundAs, Where where, String rule, String consequence) {
        this.foundAs = foundAs;
        this.where = where;
        this.rule = rule;
        this.consequence = consequence;
    }

    boolean isNeededForSafety() {
        return compareTo(ATTEMPT_BESIDE_CLAIM_ID) < 0;
    }

    /** The name that documentation and tests use. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
