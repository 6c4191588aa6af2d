package dev.refundfence.model;

import dev.refundfence.model.Provider.Refund;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.RefundState;
import java.util.Set;

/** The fenced write: one transaction that changes the refund, its books and its unread evidence, or nothing. */
final class FencedWrite {
    private final Setting setting;
    private final DecisionTable decisions;
    private final EvidenceRule evidence;

    FencedWrite(Setting setting) {
        this.setting = setting;
        decisions = new DecisionTable(setting);
        evidence = new EvidenceRule(setting);
    }

    /** Whether the fence holds. The lease is ignored: a holder keeps an expired claim until it is taken over. */
    boolean applies(World world, Worker worker) {
        boolean fenced = setting.keeps(worker.kind == ClaimKind.VERIFY ? Guard.VERIFY_FENCE : Guard.FENCE_IN_WRITE);
        return (!fenced || world.fenceHolds(setting, worker))
                && (setting.keeps(Guard.NO_LEASE_IN_WRITE) || !world.job.leaseOver);
    }

    /** Runs the write. {@code decision} is ignored unless the write {@link #applies}. */
    void commit(World world, int i, WriteDecision decision) {
        Worker worker = world.workers[i];
        world.trace.add(i, () -> new Operation.Write(worker.holder(), decision), () -> result(world, worker));
        if (!applies(world, worker)) {
            if (world.isNewestHolder(worker) && Evidence.stored(world).provesPaid()) {
                world.recordViolation(Violation.HOLDER_REJECTED);
            }
            worker.forget();
            return;
        }
        checkSafety(world, worker, decision);
        checkOtherProperties(world, decision);
        apply(world, decision);
        if (world.job.retryAfter && !world.job.notBefore) {
            world.recordViolation(Violation.RETRY_AFTER_FORGOTTEN);
        }
        if (!setting.keeps(Guard.STATE_IN_FENCE)) {
            world.job.claimId = worker.claimId;
        }
        worker.forget();
        if (decision == WriteDecision.COMPLETE) {
            world.job.bookedAnew = Evidence.stored(world).succeededAnew();
            if (setting.keeps(Guard.BOOKS_IN_ONE_TRANSACTION)) {
                book(world.job);
            } else {
                worker.phase = Worker.Phase.TO_BOOK;
            }
        }
        leaveUnread(world, decision);
    }

    /** The result that scripts expect, including the attempt's outcome and whether the evidence requires a booking. */
    private String result(World world, Worker worker) {
        AttemptRow row = world.rows[worker.attempt];
        if (applies(world, worker)) {
            Set<WriteDecision> possible = decisions.possibleDecisions(world, worker);
            boolean books = possible.contains(WriteDecision.COMPLETE) || possible.contains(WriteDecision.RETURN);
            return "applied on " + row.outcome() + (books ? ", to be booked" : "");
        }
        boolean wrote =
                row.claimId == worker.claimId && row.ended && !row.endedAs.equals(Cause.CONFIRM_SUCCEEDED.word());
        return wrote ? "already_applied" : "superseded";
    }

    /** Finds violations from the state alone. Using the guards here would make the search circular. */
    private static void checkSafety(World world, Worker worker, WriteDecision decision) {
        AttemptRow row = world.rows[worker.attempt];
        boolean staysOpen = decision == WriteDecision.SEND_NEXT
                || decision == WriteDecision.LOOK_UP_NEXT
                || decision == WriteDecision.REVIEW;
        if (!world.isNewestHolder(worker)) {
            world.recordViolation(Violation.OLD_FENCE);
        }
        if (staysOpen && world.job.state.isClosed()) {
            world.recordViolation(Violation.REOPENED);
        }
        if (decision == WriteDecision.SEND_NEXT
                && row.isOpenSend()
                && row.result == CallOutcome.NONE
                && worker.outcome == CallOutcome.NOT_SENT) {
            world.recordViolation(Violation.NOT_SENT_OVER_CALL);
        }
        boolean missed = worker.phase == Worker.Phase.TO_LOCK && (world.unread & ~worker.evaluated) != 0;
        if (missed && (decision == WriteDecision.FAIL || decision == WriteDecision.REVIEW)) {
            world.recordViolation(Violation.OVER_UNREAD);
        }
        if (worker.outcome.isEvidence() && row.result == CallOutcome.NONE) {
            world.recordViolation(Violation.EVIDENCE_LOST);
        }
        if (decision == WriteDecision.RETURN && world.provider.refund != Refund.RETURNED) {
            world.recordViolation(Violation.CLOSED_WRONG);
        }
    }

    private void checkOtherProperties(World world, WriteDecision decision) {
        if (world.openSends() == 0 || world.job.next == ClaimKind.SEND) {
            return;
        }
        boolean givesUp = decision == WriteDecision.SEND_NEXT || decision == WriteDecision.REVIEW;
        if (givesUp
                && world.provider.hidden
                && world.rows[world.job.attempt].result == CallOutcome.NOT_FOUND
                && Evidence.stored(world).saysOnly(CallOutcome.NOT_FOUND)) {
            world.recordViolation(Violation.ABSENT_TOO_EARLY);
        }
        if (decision == WriteDecision.SEND_NEXT && !setting.contract().mayResend) {
            world.recordViolation(Violation.FUTILE_SEND);
        }
    }

    private void apply(World world, WriteDecision decision) {
        Job job = world.job;
        boolean throttled = world.rows[job.attempt].result == CallOutcome.THROTTLED;
        boolean stillOwed =
                job.notBefore && EvidenceRule.hasUnreadProof(world) && setting.keeps(Guard.RETRY_AFTER_IS_KEPT);
        job.notBefore = throttled || stillOwed;
        job.retryAfter |= throttled;
        Due next = job.notBefore ? Due.AFTER_RETRY_AFTER : Due.NOW;
        world.endClaim(decision.endedAs);
        switch (decision) {
            case COMPLETE -> job.enter(RefundState.SUCCEEDED);
            case SEND_NEXT, LOOK_UP_NEXT -> {
                job.enter(RefundState.READY);
                job.next = decision == WriteDecision.SEND_NEXT ? ClaimKind.SEND : ClaimKind.RECONCILE;
                job.due = next;
            }
            case FAIL -> {
                job.enter(RefundState.FAILED);
                job.reserved = 0;
            }
            case REVIEW -> job.enter(RefundState.MANUAL_REVIEW);
            case RETURN -> {
                job.enter(RefundState.RETURNED);
                job.booked = Math.max(0, job.booked - 1);
            }
            case ASK_LATER -> job.due = next;
            case AGREE -> job.due = Due.NEVER;
            case ALERT, PAID_TWICE, GIVE_UP -> {
                job.due = Due.NEVER;
                // An alert about a mere hint does not excuse wrong books.
                job.alerted |= (world.unread & ~EvidenceRule.HINTS) != 0;
            }
        }
        if (!job.state.isClosed() && !setting.keeps(Guard.RESERVATION_HELD)) {
            job.reserved = 0;
        }
    }

    /** Marks the evidence as read. Hints against a closing decision become unread, because they may be newer than its reply. */
    private void leaveUnread(World world, WriteDecision decision) {
        if (decision == WriteDecision.ASK_LATER && setting.keeps(Guard.DELETES_ONLY_WEIGHED)) {
            return;
        }
        boolean closes = decision == WriteDecision.COMPLETE || decision == WriteDecision.FAIL;
        evidence.leaveUnread(
                world, closes && setting.keeps(Guard.HINTS_COME_BACK) ? world.events & EvidenceRule.HINTS : 0);
        if (closes && EvidenceRule.isReturnMissed(world)) {
            world.recordViolation(Violation.RETURN_MISSED);
        }
    }

    /** Adds the business row and updates the balance. Counts stop at three to keep the states finite; two is already a violation. */
    static void book(Job job) {
        job.businessRows = Math.min(3, job.businessRows + 1);
        job.booked = Math.min(3, job.booked + 1);
        job.reserved = 0;
    }
}
