package dev.refundfence.engine.model;

import dev.refundfence.refund.RefundState;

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
        boolean fenced = setting.keeps(Guard.FENCE_IN_WRITE);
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
        countOutflows(world, decision);
        apply(world, decision);
        world.unread = 0;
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
                EvidenceRule.returnIfUnpaid(world.job);
            } else {
                worker.phase = Worker.Phase.TO_BOOK;
            }
        }
    }

    /** The result that scripts expect, including the attempt's outcome and whether the evidence requires a booking. */
    private String result(World world, Worker worker) {
        AttemptRow row = world.rows[worker.attempt];
        if (applies(world, worker)) {
            boolean books = decisions.possibleDecisions(world, worker).contains(WriteDecision.COMPLETE);
            return "applied on " + row.outcome() + (books ? ", to be booked" : "");
        }
        return row.claimId == worker.claimId && row.ended ? "already_applied" : "superseded";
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

    /** Counts the responses that were left to this write, and the outcome that it closes the refund with. */
    private void countOutflows(World world, WriteDecision decision) {
        Evidence all = Evidence.stored(world);
        // An earlier claim's success has had its turn to contradict a failure.
        boolean own = world.rows[world.job.attempt].result == CallOutcome.SUCCEEDED;
        if (own || (all.says(CallOutcome.SUCCEEDED) && world.job.first != FirstOutflow.FAILED)) {
            evidence.count(world, CallOutcome.SUCCEEDED, false);
        }
        if (all.succeededAnew()) {
            evidence.count(world, CallOutcome.SUCCEEDED_ANEW, false);
        }
        if (decision == WriteDecision.COMPLETE) {
            evidence.count(world, all.succeededAnew() ? CallOutcome.SUCCEEDED_ANEW : CallOutcome.SUCCEEDED, true);
        } else if (decision == WriteDecision.FAIL && all.failed() && !all.succeeded()) {
            evidence.count(world, CallOutcome.FAILED, true);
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
        }
        if (!job.state.isClosed() && !setting.keeps(Guard.RESERVATION_HELD)) {
            job.reserved = 0;
        }
    }

    /** Updates the balance. The count stops at three to keep the states finite; two is already a violation. */
    static void book(Job job) {
        job.booked = Math.min(3, job.booked + 1);
        job.reserved = 0;
    }
}
