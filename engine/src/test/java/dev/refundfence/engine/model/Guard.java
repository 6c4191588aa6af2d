package dev.refundfence.engine.model;

import static dev.refundfence.engine.model.Contract.EXECUTES_FAILED_AGAIN;
import static dev.refundfence.engine.model.Contract.NO_LOOKUP;
import static dev.refundfence.engine.model.Contract.NO_PROMISE;
import static dev.refundfence.engine.model.Contract.REPLAYS;
import static dev.refundfence.engine.model.Scenario.one;

import java.util.Locale;

/**
 * The protocol's safety checks. {@link GuardTest} removes each guard in turn, and prints the shortest sequence of steps that then goes
 * wrong. The guards from {@link #ATTEMPT_BESIDE_CLAIM_ID} on are not needed for safety.
 */
enum Guard {
    /**
     * Every write changes the row only if the holder's attempt and claim id still match. Without this guard: A superseded holder ends its
     * successor's claim.
     */
    FENCE_IN_WRITE(Violation.OLD_FENCE, one(REPLAYS)),
    /**
     * Every write clears {@code claim_id}, so a fence is valid for one write only. Without this guard: A write whose COMMIT was not
     * acknowledged is repeated and applied twice.
     */
    STATE_IN_FENCE(Violation.OLD_FENCE, one(REPLAYS, Fault.LOST_COMMIT)),
    /**
     * After an unacknowledged COMMIT, a worker recognises its claim by the claim id, never by the attempt number. Without this guard: Two
     * workers both believe that they hold the same attempt.
     */
    CLAIM_ID_ON_REPEAT(Violation.TWO_HOLDERS, one(REPLAYS, Fault.LOST_COMMIT)),
    /** A takeover always looks up first. Without this guard: The new holder sends again without checking the outcome of the first send. */
    RECONCILE_FIRST(Violation.NO_LOOK_UP_FIRST, one(REPLAYS)),
    /**
     * Begin-call rejects when this attempt's {@code called_at} is set. Without this guard: A workflow task that runs again calls twice
     * under one claim.
     */
    BEGIN_ONCE(Violation.CALLED_TWICE, one(REPLAYS, Fault.CRASH)),
    /**
     * Begin-call checks for unread evidence under its lock and rejects a send if there is any. Without this guard: A planned resend goes
     * out although the previous holder has stored a success.
     */
    NO_SEND_OVER_UNREAD(Violation.SENT_OVER_PROOF, one(REPLAYS)),
    /**
     * Begin-call checks the fence under the row's lock before the request leaves. Without this guard: A stalled worker sends after an
     * operator has found nothing at the provider, and pays a refund that is being closed.
     */
    FENCE_IN_BEGIN_CALL(Violation.CLOSED_WRONG, one(REPLAYS, Fault.OPERATOR)),
    /**
     * While a send is open, begin-call allows another only if the contract permits it and the key is still young enough. Without this
     * guard: A resend is decided while the key is valid, and sent after the provider has forgotten it.
     */
    KEY_AGE_AT_CALL(Violation.MONEY_TWICE, one(REPLAYS, Fault.FORGET)),
    /**
     * A worker does not send if more than the allowed slack has passed since begin-call. Without this guard: A worker stalls between
     * begin-call and the request until the provider has forgotten the key.
     */
    SLACK_BEFORE_SENDING(Violation.MONEY_TWICE, one(REPLAYS, Fault.FORGET)),
    /**
     * The write reads the call result from the attempt's row, never from the workflow. Without this guard: The workflow times a step out
     * as not started, the step then sends, and the database records that nothing was sent.
     */
    NOT_SENT_IS_RECHECKED(Violation.NOT_SENT_OVER_CALL, one(REPLAYS, Fault.COPY)),
    /**
     * The provider key is created once and does not contain the attempt. Without this guard: A resend has a different key and becomes a
     * second refund.
     */
    KEY_CONSTANT(Violation.MONEY_TWICE, one(REPLAYS)),
    /**
     * {@code complete} writes the refund, its outflow and the payment's balance in one transaction. Without this guard: The refund has
     * succeeded but is missing from our records.
     */
    BOOKS_IN_ONE_TRANSACTION(Violation.BOOKED_WRONG, one(REPLAYS)),
    /**
     * The reservation is released only on proof that nothing moved. Without this guard: Another refund can use the amount while the first
     * request is still in flight.
     */
    RESERVATION_HELD(Violation.UNRESERVED, one(REPLAYS, Fault.DELAY)),
    /**
     * A provider's response is stored before anything acts on it. Without this guard: A refund is closed on a response that is not
     * recorded.
     */
    OBSERVED_BEFORE_DECIDED(Violation.EVIDENCE_LOST, one(REPLAYS)),
    /**
     * A superseded holder still stores the response that it received. Without this guard: The only evidence of a refund is discarded
     * because its worker was late.
     */
    EVIDENCE_UNFENCED(Violation.EVIDENCE_LOST, one(REPLAYS)),
    /**
     * A call result that could not be stored at once is committed in its own transaction, before the write. Without this guard: A
     * superseded write rolls back the only evidence.
     */
    RECEIPT_COMMITTED_FIRST(Violation.EVIDENCE_LOST, one(REPLAYS)),
    /** Observations have a unique key for each event. Without this guard: A webhook that is delivered twice is stored twice. */
    EVENTS_ONCE(Violation.EVIDENCE_LOST, one(REPLAYS, Fault.WEBHOOK)),
    /**
     * A webhook is stored as evidence and counted as an outflow; it never closes an open refund directly. Without this guard: A webhook
     * closes a refund while a worker holds it.
     */
    EVENTS_THROUGH_THE_FENCE(Violation.OLD_FENCE, one(REPLAYS, Fault.WEBHOOK)),
    /**
     * No refund is closed on a hint until a lookup confirms it, or two operators do with {@code confirm_outflow}. Without this guard: A
     * false hint closes a refund that was never sent.
     */
    HINT_IS_LOOKED_UP(Violation.BOOKED_WRONG, one(REPLAYS, Fault.HINT)),
    /**
     * A cancellation is rejected while the refund has unread evidence. Without this guard: A cancelled refund keeps unread evidence that
     * no claim will read.
     */
    NO_CANCEL_OVER_UNREAD(
            Violation.STUCK, one(REPLAYS, Fault.HINT, Fault.CANCEL).withClaims(1)),
    /**
     * Relevant evidence moves a refund from review to {@code ready}, in the transaction that stores it. Without this guard: A proof of
     * success stays unread while the refund waits in review.
     */
    EVIDENCE_REOPENS_REVIEW(Violation.STUCK, one(REPLAYS).withClaims(2)),
    /**
     * The dispatcher starts or wakes the run of each open refund that is due or whose lease is over. Without this guard: A refund without
     * a run waits for ever.
     */
    DUE_REFUND_IS_DISPATCHED(Violation.STUCK, one(REPLAYS, Fault.LOST_WAKE_UP).withClaims(1)),
    /**
     * If an admission runs out without a claim, the dispatcher terminates the run and starts another. Without this guard: A hung worker
     * keeps its workflow task open and receives no signal.
     */
    STUCK_RUN_IS_REPLACED(Violation.STUCK, one(REPLAYS, Fault.STUCK_WORKER).withClaims(1)),
    /**
     * The write locks the row in a separate statement before it reads and evaluates the evidence. Without this guard: A refund goes to
     * review although the proof of its success has just arrived.
     */
    LOCK_THEN_READ(Violation.OVER_UNREAD, one(REPLAYS, Fault.WEBHOOK)),
    /**
     * A rejection closes the refund only if no other send can have been executed. A replayed rejection also answers the earlier sends
     * under its key; the model leaves that to {@code TopUpTest}. Without this guard: One send is rejected, another is executed, and our
     * records say failed.
     */
    DECLINED_LOOKS_FOR_OTHERS(Violation.CLOSED_WRONG, one(EXECUTES_FAILED_AGAIN, Fault.REJECT)),
    /**
     * After a temporary rejection, the key's age is ignored only if every send that may have arrived was rejected. Without this guard: One
     * send is rejected, the second is executed but its response is lost, and a third goes out after the key is forgotten.
     */
    EVERY_SEND_WAS_REJECTED(
            Violation.MONEY_TWICE, one(EXECUTES_FAILED_AGAIN, Fault.LOST_RESPONSE, Fault.REJECT, Fault.FORGET)),
    /**
     * If the provider stores rejections under the key, no rejection counts as temporary. Without this guard: A send after the key has
     * expired is executed but its response is lost, and the old rejection fails the refund.
     */
    STORED_REJECTION_IS_FINAL(Violation.CLOSED_WRONG, one(REPLAYS, Fault.LOST_RESPONSE, Fault.REJECT, Fault.FORGET)),
    /**
     * If the provider executes failed refunds again and another send is open, {@code Failed} waits for max_in_flight. Without this guard:
     * The refund fails, a request in flight executes it again, and our records say failed.
     */
    FAILED_WAITS(Violation.CLOSED_WRONG, one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK)),
    /**
     * The refund closes only if a lookup that began after that wait still says {@code Failed}. Without this guard: After the wait, the
     * refund is closed on a stale response.
     */
    FAILED_LOOKS_AGAIN(Violation.CLOSED_WRONG, one(EXECUTES_FAILED_AGAIN, Fault.PENDING, Fault.WEBHOOK)),
    /**
     * Evidence changes its outflow in every state of the refund. That returns a closed refund, or opens a case. Without this guard: The
     * money has come back, and the refund still says succeeded.
     */
    LATE_EVIDENCE_COUNTS(Violation.CONTRADICTED, one(REPLAYS, Fault.RETURN, Fault.WEBHOOK)),
    /**
     * An operator cannot end a refund as unpaid, or send it again, while an outflow counts for it. Without this guard: An operator finds
     * nothing at the provider, and releases a refund that the provider has accepted.
     */
    NO_RELEASE_OVER_OUTFLOW(
            Violation.RELEASED_OVER_PROOF,
            one(REPLAYS, Fault.HIDE, Fault.PENDING, Fault.OPERATOR).withClaims(1)),
    /**
     * An operator's resolution is fenced on the state, the attempt and the evidence that the operator saw. Without this guard: An operator
     * decides on a refund that has changed since the page was read.
     */
    FENCE_OF_THE_OPERATOR(Violation.OLD_FENCE, one(REPLAYS, Fault.OPERATOR)),
    /**
     * An operator's release, and its proposal, are rejected until max_in_flight has passed since the last send began. An unanswered send
     * must also be looked up after that. A closed refund whose sends were all answered need not wait. Without this guard: An operator
     * finds nothing at the provider, the request then arrives, and our records say failed.
     */
    OPERATOR_WAITS(Violation.CLOSED_WRONG, one(REPLAYS, Fault.DELAY, Fault.OPERATOR)),
    /**
     * A cancellation is rejected while any send may have paid. Without this guard: A refund is cancelled while its request is in flight.
     */
    CANCEL_LOOKS_FOR_SENDS(Violation.CLOSED_WRONG, one(REPLAYS, Fault.DELAY, Fault.CANCEL)),

    /**
     * The fence compares {@code attempt} as well as {@code claim_id}. Why it is kept: The attempt orders the claims. Operators,
     * observation keys and the fence of a resolution use that order.
     */
    ATTEMPT_BESIDE_CLAIM_ID(Violation.NONE, one(REPLAYS, Fault.LOST_COMMIT, Fault.COPY)),
    /**
     * An operator's {@code confirm_nothing_moved} and {@code send_again} are rejected while evidence is unread. Why it is kept: It backs
     * up evidence-reopens-review, which already keeps unread evidence out of reviews.
     */
    NO_UNREAD_UNDER_RELEASE(Violation.NONE, one(REPLAYS, Fault.HIDE, Fault.OPERATOR)),
    /**
     * Evidence that needs a lookup makes a refund due no earlier than {@code not_before}. Why it is kept: Hints cause no call while a
     * provider's Retry-After is running.
     */
    NOT_BEFORE(Violation.CALL_TOO_EARLY, one(REPLAYS, Fault.THROTTLE, Fault.HINT)),
    /**
     * Begin-call rejects any call for an open refund that has an unread proof. Why it is kept: A proof is evaluated at once, without a
     * call.
     */
    NO_CALL_OVER_PROOF(Violation.CALL_TOO_EARLY, one(REPLAYS, Fault.THROTTLE, Fault.WEBHOOK)),
    /**
     * A claim that ran early because of a proof keeps the existing {@code not_before}. Why it is kept: A proof that does not close the
     * refund does not cancel the Retry-After.
     */
    RETRY_AFTER_IS_KEPT(
            Violation.RETRY_AFTER_FORGOTTEN, one(EXECUTES_FAILED_AGAIN, Fault.THROTTLE, Fault.RETURN, Fault.WEBHOOK)),
    /**
     * Begin-call rejects when the claim is more than a few seconds old. Why it is kept: Calls that the rate limit counted long ago do not
     * go out in one burst.
     */
    CALL_SOON_AFTER_CLAIM(Violation.CALL_TOO_LATE, one(REPLAYS, Fault.OLD_CLAIM)),
    /**
     * If the provider has no lookup, a send follows the reconcile step only if no send is open. Why it is kept: The refund waits for a
     * webhook, then goes to review.
     */
    SILENCE_IS_NO_ANSWER(Violation.FUTILE_SEND, one(NO_LOOKUP)),
    /**
     * After an unacknowledged claim, no call begins until the claim id has been read from the row. Why it is kept: No worker acts on an
     * unconfirmed claim. Begin-call would reject it as well.
     */
    CALL_ONLY_WHEN_PROVEN(Violation.UNPROVEN_CLAIM, one(REPLAYS, Fault.LOST_COMMIT)),
    /**
     * A not-found counts only after the contract's visibility delay. Why it is kept: A refund that is not visible yet causes no needless
     * resend or review.
     */
    VISIBILITY_WINDOW(Violation.ABSENT_TOO_EARLY, one(NO_PROMISE, Fault.HIDE)),
    /**
     * No write has {@code lease_until} in its WHERE clause. Why it is kept: A slow holder keeps its work unless it was taken over, so
     * refunds progress however slow the workers are.
     */
    NO_LEASE_IN_WRITE(Violation.HOLDER_REJECTED, one(REPLAYS)),
    /**
     * Begin-call rejects if the remaining lease is too short for the call. Why it is kept: No holder can be taken over in the middle of
     * its call.
     */
    LEASE_COVERS_CALL(Violation.CALL_OVERTAKEN, one(REPLAYS)),
    /**
     * A confirmed not-found is followed by a send only if the contract allows a resend. Why it is kept: The refund goes to review at once,
     * instead of planning a send that begin-call would reject.
     */
    RESEND_BY_CONTRACT(Violation.FUTILE_SEND, one(NO_PROMISE));

    final Violation violation;
    // Its set of faults is an unmodifiable copy.
    @SuppressWarnings("ImmutableEnumChecker")
    final Scenario scenario;

    Guard(Violation violation, Scenario scenario) {
        this.violation = violation;
        this.scenario = scenario;
    }

    boolean isNeededForSafety() {
        return compareTo(ATTEMPT_BESIDE_CLAIM_ID) < 0;
    }

    /** The name used in test output. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
