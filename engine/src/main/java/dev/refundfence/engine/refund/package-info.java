/**
 * Owns every write to {@code refund_jobs}. Start reading with {@code FenceStatements} and {@code Schedule}, and see
 * docs/explanation/fencing.md.
 *
 * <p>Other packages read the immutable {@code Refund}, and state what they want: {@code RefundDraft} stores a new refund,
 * {@code WokenRefund} grants a claim, {@code ClaimedRefund} writes under a fence, and {@code UnclaimedRefund} changes a refund that no
 * worker has claimed.
 *
 * <p>This package and its subpackages use these terms:
 *
 * <ul>
 *   <li>A <em>claim</em> is one worker's exclusive right to make one provider call for a refund and to write the result. Its <em>lease</em>
 *       is the time during which no other worker can take over.
 *   <li>A <em>fence</em> is the fencing token that identifies a claim: the refund's row ID, the attempt number and a random claim ID.
 *   <li>A <em>send</em> is a call that asks the provider to pay the refund. A <em>lookup</em> (the step {@code reconcile}) is a call that
 *       asks for the refund's status.
 *   <li>An <em>observation</em> is a stored report from the provider, such as a response or a webhook. A <em>proof</em> is an observation
 *       that can decide a refund. A <em>hint</em> is an observation that a lookup must confirm first.
 *   <li>An <em>outflow</em> is our record of money that went from a payment back to the customer: a refund, a chargeback or a manual
 *       payout.
 * </ul>
 */
@NullMarked
package dev.refundfence.engine.refund;

import org.jspecify.annotations.NullMarked;
