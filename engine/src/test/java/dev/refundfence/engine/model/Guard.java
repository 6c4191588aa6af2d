package dev.refundfence.engine.model;

import static dev.refundfence.engine.model.Contract.EXECUTES_FAILED_AGAIN;
import static dev.refundfence.engine.model.Contract.NO_LOOKUP;
import static dev.refundfence.engine.model.Contract.NO_PROMISE;
import static dev.refundfence.engine.model.Contract.REPLAYS;
import static dev.refundfence.engine.model.Scenario.one;
import static dev.refundfence.engine.model.Scenario.two;

import java.util.Locale;

/**
 * The protocol's guards. The search removes each in turn, and docs/reference/fencing-guards.md shows the result. Those from {@link
 * #ATTEMPT_BESIDE_CLAIM_ID} on are not needed for safety.
 */
enum Guard {
    FENCE_IN_WRITE(
            Violation.OLD_FENCE,
            one(REPLAYS),
            "Every write changes the row only if the holder's attempt and claim id still match.",
            "A superseded holder ends its successor's claim."),
    STATE_IN_FENCE(
            Violation.OLD_FENCE,
            one(REPLAYS, Fault.LOST_COMMIT),
            "Every write clears `claim_id`, so a fence is valid for one write only.",
            "A write whose COMMIT was not acknowledged is repeated and applied twice."),
    CLAIM_ID_ON_REPEAT(
            Violation.TWO_HOLDERS,
            one(REPLAYS, Fault.LOST_COMMIT),
            "After an unacknowledged COMMIT, a worker recognises its claim by the claim id, never by the attempt number.",
            "Two workers both believe that they hold the same attempt."),
    RECONCILE_FIRST(
            Violation.NO_LOOK_UP_FIRST,
            one(REPLAYS),
            "A takeover always looks up first.",
            "The new holder sends again without checking the outcome of the first send."),
    BEGIN_ONCE(
            Violation.CALLED_TWICE,
            one(REPLAYS, Fault.CRASH),
            "Begin-call rejects when this attempt's `called_at` is set.",
            "A workflow task that runs again calls twice under one claim."),
    NO_SEND_OVER_UNREAD(
            Violation.SENT_OVER_PROOF,
            one(REPLAYS),
            "Begin-call checks for unread evidence under its lock and rejects a send if there is any.",
            "A planned resend goes out although the previous holder has stored a success."),
    FENCE_IN_BEGIN_CALL(
            Violation.CLOSED_WRONG,
            one(REPLAYS, Fault.OPERATOR),
            "Begin-call checks the fence under the row's lock before the request leaves.",
            "A stalled worker sends after an operator has found nothing at the provider, and pays a refund that is being closed."),
    KEY_AGE_AT_CALL(
            Violation.MONEY_TWICE,
            one(REPLAYS, Fault.FORGET),
            "While a send is open, begin-call allows another only if the contract permits it and the key is still young enough.",
            "A resend is decided while the key is valid, and sent after the provider has forgotten it."),
    SLACK_BEFORE_SENDING(
            Violation.MONEY_TWICE,
            one(REPLAYS, Fault.FORGET),
            "A worker does not send if more than the allowed slack has passed since begin-call.",
            "A worker stalls between begin-call and the request until the provider has forgotten the key."),
    NOT_SENT_IS_RECHECKED(
            Violation.NOT_SENT_OVER_CALL,
            one(REPLAYS, Fault.COPY),
            "The write reads the call result from the attempt's row, never from the workflow.",
            "The workflow times a step out as not started, the step then sends, and the database records that nothing was sent."),
    KEY_CONSTANT(
            Violation.MONEY_TWICE,
            one(REPLAYS),
            "The provider key is created once and does not contain the attempt.",
            "A resend has a different key and becomes a second refund."),
    BOOKS_IN_ONE_TRANSACTION(
            Violation.BOOKED_WRONG,
            one(REPLAYS),
            "`complete` writes the refund, its outflow and the payment's balance in one transaction.",
            "The refund has succeeded but is missing from our records."),
    RESERVATION_HELD(
            Violation.UNRESERVED,
            one(REPLAYS, Fault.DELAY),
            "The reservation is released only on proof that nothing moved.",
            "Another refund can use the amount while the first request is still in flight."),
    OBSERVED_BEFORE_DECIDED(
            Violation.EVIDENCE_LOST,
            one(REPLAYS),
            "A provider's response is stored before anything acts on it.",
            "A refund is closed on a response that is not recorded."),
    EVIDENCE_UNFENCED(
            Violation.EVIDENCE_LOST,
            one(REPLAYS),
            "A superseded holder still stores the response that it received.",
            "The only evidence of a refund is discarded because its worker was late."),
    RECEIPT_COMMITTED_FIRST(
            Violation.EVIDENCE_LOST,
            one(REPLAYS),
            "A call result that could not be stored at once is committed in its own transaction, before the write.",
            "A superseded write rolls back the only evidence."),
    EVENTS_ONCE(
            Violation.EVIDENCE_LOST,
            one(REPLAYS, Fault.WEBHOOK),
            "Observations have a unique key for each event.",
            "A webhook that is delivered twice is stored twice."),
    EVENTS_THROUGH_THE_FENCE(
            Violation.OLD_FENCE,
            one(REPLAYS, Fault.WEBHOOK),
            "A webhook is stored as evidence and counted as an outflow; it never closes an open refund directly.",
            "A webhook closes a refund while a worker holds it."),
    HINT_IS_LOOKED_UP(
            Violation.BOOKED_WRONG,
            one(REPLAYS, Fault.HINT),
            "No refund is closed on a hint until a lookup confirms it, or two operators do with `confirm_outflow`.",
            "A false hint closes a refund that was never sent."),
    NO_CANCEL_OVER_UNREAD(
            Violation.STUCK,
            one(REPLAYS, Fault.HINT, Fault.CANCEL).withClaims(1),
            "A cancellation is rejected while the refund has unread evidence.",
            "A cancelled refund keeps unread evidence that no claim will read."),
    EVIDENCE_REOPENS_REVIEW(
            Violation.STUCK,
            one(REPLAYS).withClaims(2),
            "Relevant evidence moves a refund from review to `ready`, in the transaction that stores it.",
            "A proof of success stays unread while the refund waits in review."),
    DUE_REFUND_IS_DISPATCHED(
            Violation.STUCK,
            one(REPLAYS, Fault.LOST_WAKE_UP).withClaims(1),
            "The dispatcher starts or wakes the run of each open refund that is due or whose lease is over.",
            "A refund without a run waits for ever."),
    STUCK_RUN_IS_REPLACED(
            Violation.STUCK,
            one(REPLAYS, Fault.STUCK_WORKER).withClaims(1),
            "If an admission runs out without a claim, the dispatcher terminates the run and starts another.",
            "A hung worker keeps its workflow task open and receives no signal."),
    LOCK_THEN_READ(
            Violation.OVER_UNREAD,
            one(REPLAYS, Fault.WEBHOOK),
            "The write locks the row in a separate statement before it reads and evaluates the evidence.",
            "A refund goes to review although the proof of its success has just arrived."),
    DECLINED_LOOKS_FOR_OTHERS(
            Violation.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.REJECT),
            "A rejection closes the refund only if no other send can have been executed. A replayed rejection also answers the earlier sends under its key; the model leaves that to `TopUpTest`.",
            "One send is rejected, another is executed, and our records say failed."),
    EVERY_SEND_WAS_REJECTED(
            Violation.MONEY_TWICE,
            one(EXECUTES_FAILED_AGAIN, Fault.LOST_RESPONSE, Fault.REJECT, Fault.FORGET),
            "After a temporary rejection, the key's age is ignored only if every send that may have arrived was rejected.",
            "One send is rejected, the second is executed but its response is lost, and a third goes out after the key is forgotten."),
    STORED_REJECTION_IS_FINAL(
            Violation.CLOSED_WRONG,
            one(REPLAYS, Fault.LOST_RESPONSE, Fault.REJECT, Fault.FORGET),
            "If the provider stores rejections under the key, no rejection counts as temporary.",
            "A send after the key has expired is executed but its response is lost, and the old rejection fails the refund."),
    FAILED_WAITS(
            Violation.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK),
            "If the provider executes failed refunds again and another send is open, `Failed` waits for max_in_flight.",
            "The refund fails, a request in flight executes it again, and our records say failed."),
    FAILED_LOOKS_AGAIN(
            Violation.CLOSED_WRONG,
            one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK),
            "The refund closes only if a lookup that began after that wait still says `Failed`.",
            "After the wait, the refund is closed on a stale response."),
    LATE_EVIDENCE_COUNTS(
            Violation.CONTRADICTED,
            one(REPLAYS, Fault.RETURN, Fault.WEBHOOK),
            "Evidence changes its outflow in every state of the refund. That returns a closed refund, or opens a case.",
            "The money has come back, and the refund still says succeeded."),
    NO_RELEASE_OVER_OUTFLOW(
            Violation.RELEASED_OVER_PROOF,
            one(REPLAYS, Fault.HIDE, Fault.PENDING, Fault.OPERATOR).withClaims(1),
            "An operator cannot end a refund as unpaid, or send it again, while an outflow counts for it.",
            "An operator finds nothing at the provider, and releases a refund that the provider has accepted."),
    FENCE_OF_THE_OPERATOR(
            Violation.OLD_FENCE,
            one(REPLAYS, Fault.OPERATOR),
            "An operator's resolution is fenced on the state, the attempt and the evidence that the operator saw.",
            "An operator decides on a refund that has changed since the page was read."),
    OPERATOR_WAITS(
            Violation.CLOSED_WRONG,
            one(REPLAYS, Fault.DELAY, Fault.OPERATOR),
            "An operator's release, and its proposal, are rejected until max_in_flight has passed since the last send began. An unanswered send must also be looked up after that. A closed refund whose sends were all answered need not wait.",
            "An operator finds nothing at the provider, the request then arrives, and our records say failed."),
    CANCEL_LOOKS_FOR_SENDS(
            Violation.CLOSED_WRONG,
            one(REPLAYS, Fault.DELAY, Fault.CANCEL),
            "A cancellation is rejected while any send may have paid.",
            "A refund is cancelled while its request is in flight."),
    RESERVED_IN_ONE_STATEMENT(
            Violation.OVER_CAPTURED,
            two(1),
            "Acceptance reserves by one conditional UPDATE on the payment.",
            "Two refunds read the same remaining balance and both reserve it."),
    EQUAL_AMOUNTS_ARE_AMBIGUOUS(
            Violation.BOOKED_WRONG,
            two(2, Fault.LOST_RESPONSE, Fault.LOST_REQUEST),
            "A lookup by payment is ambiguous if its match could belong to another refund.",
            "A refund is booked with another refund's provider id."),
    REVIEW_COUNTS_AS_OPEN(
            Violation.BOOKED_WRONG,
            two(2, Fault.LOST_RESPONSE, Fault.LOST_REQUEST),
            "For that check, a refund in review counts as open.",
            "The first of two lookups ends in review, and the second books the first refund's provider id."),
    REFUND_ID_IS_UNIQUE(
            Violation.BOOKED_WRONG,
            two(2, Fault.LOST_REQUEST),
            "A provider's refund id belongs to one refund.",
            "Two refunds are booked with one provider refund id."),
    OWNED_ID_IS_AMBIGUOUS(
            Violation.STUCK,
            two(2, Fault.LOST_REQUEST),
            "If another refund already owns the provider's refund id, the result is treated as ambiguous.",
            "The write tries `complete` for ever."),
    PAYMENT_MATCH_IS_A_HINT(
            Violation.BOOKED_WRONG,
            two(2, Fault.LOST_REQUEST, Fault.WEBHOOK),
            "A webhook that names only the payment is a hint.",
            "A late webhook about another refund closes a refund that was never paid."),

    ATTEMPT_BESIDE_CLAIM_ID(
            Violation.NONE,
            one(REPLAYS, Fault.LOST_COMMIT, Fault.COPY),
            "The fence compares `attempt` as well as `claim_id`.",
            "The attempt orders the claims. Operators, observation keys and the fence of a resolution use that order."),
    NO_UNREAD_UNDER_RELEASE(
            Violation.NONE,
            one(REPLAYS, Fault.HIDE, Fault.OPERATOR),
            "An operator's `confirm_nothing_moved` and `send_again` are rejected while evidence is unread.",
            "It backs up evidence-reopens-review, which already keeps unread evidence out of reviews."),
    NOT_BEFORE(
            Violation.CALL_TOO_EARLY,
            one(REPLAYS, Fault.THROTTLE, Fault.HINT),
            "Evidence that needs a lookup makes a refund due no earlier than `not_before`.",
            "Hints cause no call while a provider's Retry-After is running."),
    NO_CALL_OVER_PROOF(
            Violation.CALL_TOO_EARLY,
            one(REPLAYS, Fault.THROTTLE, Fault.WEBHOOK),
            "Begin-call rejects any call for an open refund that has an unread proof.",
            "A proof is evaluated at once, without a call."),
    RETRY_AFTER_IS_KEPT(
            Violation.RETRY_AFTER_FORGOTTEN,
            one(EXECUTES_FAILED_AGAIN, Fault.THROTTLE, Fault.RETURN, Fault.WEBHOOK),
            "A claim that ran early because of a proof keeps the existing `not_before`.",
            "A proof that does not close the refund does not cancel the Retry-After."),
    CALL_SOON_AFTER_CLAIM(
            Violation.CALL_TOO_LATE,
            one(REPLAYS, Fault.OLD_CLAIM),
            "Begin-call rejects when the claim is more than a few seconds old.",
            "Calls that the rate limit counted long ago do not go out in one burst."),
    SILENCE_IS_NO_ANSWER(
            Violation.FUTILE_SEND,
            one(NO_LOOKUP),
            "If the provider has no lookup, a send follows the reconcile step only if no send is open.",
            "The refund waits for a webhook, then goes to review."),
    CALL_ONLY_WHEN_PROVEN(
            Violation.UNPROVEN_CLAIM,
            one(REPLAYS, Fault.LOST_COMMIT),
            "After an unacknowledged claim, no call begins until the claim id has been read from the row.",
            "No worker acts on an unconfirmed claim. Begin-call would reject it as well."),
    VISIBILITY_WINDOW(
            Violation.ABSENT_TOO_EARLY,
            one(NO_PROMISE, Fault.HIDE),
            "A not-found counts only after the contract's visibility delay.",
            "A refund that is not visible yet causes no needless resend or review."),
    NO_LEASE_IN_WRITE(
            Violation.HOLDER_REJECTED,
            one(REPLAYS),
            "No write has `lease_until` in its WHERE clause.",
            "A slow holder keeps its work unless it was taken over, so refunds progress however slow the workers are."),
    LEASE_COVERS_CALL(
            Violation.CALL_OVERTAKEN,
            one(REPLAYS),
            "Begin-call rejects if the remaining lease is too short for the call.",
            "No holder can be taken over in the middle of its call."),
    RESEND_BY_CONTRACT(
            Violation.FUTILE_SEND,
            one(NO_PROMISE),
            "A confirmed not-found is followed by a send only if the contract allows a resend.",
            "The refund goes to review at once, instead of planning a send that begin-call would reject.");

    final Violation violation;
    // Its set of faults is an unmodifiable copy.
    @SuppressWarnings("ImmutableEnumChecker")
    final Scenario scenario;

    /** What the guard requires. */
    final String rule;
    /** What happens without the guard or, if safety does not need it, why it is kept. */
    final String consequence;

    Guard(Violation violation, Scenario scenario, String rule, String consequence) {
        this.violation = violation;
        this.scenario = scenario;
        this.rule = rule;
        this.consequence = consequence;
    }

    boolean isNeededForSafety() {
        return compareTo(ATTEMPT_BESIDE_CLAIM_ID) < 0;
    }

    /** The id used in documentation and test output. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
