package dev.refundfence.model;

import dev.refundfence.model.Provider.Refund;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.RefundState;
import java.util.Set;

/** The fenced write: one transaction that changes the refund, its books and its unread evidence, or nothing. */
final class Write {
    private final Setting setting;
    private final Decide decide;
    private final EvidenceRule evidence;

    Write(Setting setting) {
        this.setting = setting;
        decide = new Decide(setting);
        evidence = new EvidenceRule(setting);
    }

    /** In the protocol the lease has no say: an expired lease that nobody took over still belongs to its holder. */
    boolean applies(World world, Worker worker) {
        boolean fenced = setting.keeps(worker.kind == ClaimKind.VERIFY ? Guard.VERIFY_FENCE : Guard.FENCE_IN_WRITE);
        return (!fenced || world.fenceHolds(setting, worker))
                && (setting.keeps(Guard.NO_LEASE_IN_WRITE) || !world.job.leaseOver);
    }

    /** {@code resolve} means nothing unless the write {@link #applies}. */
    void commit(World world, int i, WriteDecision resolve) {
        Worker worker = world.workers[i];
        world.trace.add(i, () -> new Operation.Write(worker.holder(), resolve), () -> answer(world, worker));
        if (!applies(world, worker)) {
            if (world.isNewestHolder(worker) && Evidence.stored(world).provesPaid()) {
                world.breaches(Breach.HOLDER_TURNED_AWAY);
            }
            worker.forget();
            return;
        }
        judgeSafety(world, worker, resolve);
        judgePromises(world, resolve);
        apply(world, resolve);
        if (world.job.retryAfter && !world.job.notBefore) {
            world.breaches(Breach.RETRY_AFTER_FORGOTTEN);
        }
        if (!setting.keeps(Guard.STATE_IN_FENCE)) {
            world.job.claimId = worker.claimId;
        }
        worker.forget();
        if (resolve == WriteDecision.COMPLETE) {
            world.job.bookedAnew = Evidence.stored(world).succeededAnew();
            if (setting.keeps(Guard.BOOKS_IN_ONE_TRANSACTION)) {
                book(world.job);
            } else {
                worker.phase = Worker.Phase.TO_BOOK;
            }
        }
        leaveUnread(world, resolve);
    }

    /** For scripts: also what the claim's record says, and whether the evidence makes the policy change the books. */
    private String answer(World world, Worker worker) {
        Row row = world.rows[worker.attempt];
        if (applies(world, worker)) {
            Set<WriteDecision> possible = decide.held(world, worker);
            boolean books = possible.contains(WriteDecision.COMPLETE) || possible.contains(WriteDecision.RETURN);
            return "applied on " + row.outcome() + (books ? ", to be booked" : "");
        }
        boolean wrote =
                row.claimId == worker.claimId && row.ended && !row.endedAs.equals(Cause.CONFIRM_SUCCEEDED.word());
        return wrote ? "already_applied" : "superseded";
    }

    /** What no commit may do. It is told from the whole state and never from what the guards say, or a search would prove itself. */
    private static void judgeSafety(World world, Worker worker, WriteDecision resolve) {
        Row row = world.rows[worker.attempt];
        boolean staysOpen = resolve == WriteDecision.SEND_NEXT
                || resolve == WriteDecision.LOOK_UP_NEXT
                || resolve == WriteDecision.REVIEW;
        if (!world.isNewestHolder(worker)) {
            world.breaches(Breach.OLD_FENCE);
        }
        if (staysOpen && world.job.state.isClosed()) {
            world.breaches(Breach.REOPENED);
        }
        if (resolve == WriteDecision.SEND_NEXT
                && row.isOpenSend()
                && row.heard == CallOutcome.NONE
                && worker.answer == CallOutcome.NOT_SENT) {
            world.breaches(Breach.NOT_SENT_OVER_CALL);
        }
        boolean missed = worker.phase == Worker.Phase.TO_LOCK && (world.unread & ~worker.judged) != 0;
        if (missed && (resolve == WriteDecision.FAIL || resolve == WriteDecision.REVIEW)) {
            world.breaches(Breach.OVER_UNREAD);
        }
        if (worker.answer.isEvidence() && row.heard == CallOutcome.NONE) {
            world.breaches(Breach.EVIDENCE_LOST);
        }
        if (resolve == WriteDecision.RETURN && world.provider.refund != Refund.RETURNED) {
            world.breaches(Breach.CLOSED_WRONG);
        }
    }

    private void judgePromises(World world, WriteDecision resolve) {
        if (world.openSends() == 0 || world.job.next == ClaimKind.SEND) {
            return;
        }
        boolean givesUp = resolve == WriteDecision.SEND_NEXT || resolve == WriteDecision.REVIEW;
        if (givesUp
                && world.provider.hidden
                && world.rows[world.job.attempt].heard == CallOutcome.NOT_FOUND
                && Evidence.stored(world).saysOnly(CallOutcome.NOT_FOUND)) {
            world.breaches(Breach.HASTY);
        }
        if (resolve == WriteDecision.SEND_NEXT && !setting.contract().mayResend) {
            world.breaches(Breach.FUTILE);
        }
    }

    private void apply(World world, WriteDecision resolve) {
        Job job = world.job;
        boolean throttled = world.rows[job.attempt].heard == CallOutcome.THROTTLED;
        boolean stillOwed =
                job.notBefore && EvidenceRule.hasUnreadProof(world) && setting.keeps(Guard.RETRY_AFTER_IS_KEPT);
        job.notBefore = throttled || stillOwed;
        job.retryAfter |= throttled;
        Due next = job.notBefore ? Due.AFTER_RETRY_AFTER : Due.NOW;
        world.endClaim(resolve.endedAs);
        switch (resolve) {
            case COMPLETE -> job.enter(RefundState.SUCCEEDED);
            case SEND_NEXT, LOOK_UP_NEXT -> {
                job.enter(RefundState.READY);
                job.next = resolve == WriteDecision.SEND_NEXT ? ClaimKind.SEND : ClaimKind.RECONCILE;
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
                // An alert about a mere hint excuses no wrong books.
                job.alerted |= (world.unread & ~EvidenceRule.HINTS) != 0;
            }
        }
        if (!job.state.isClosed() && !setting.keeps(Guard.RESERVATION_HELD)) {
            job.reserved = 0;
        }
    }

    /** The holder has judged everything. But the answer on which it closes may be older than a hint against it. */
    private void leaveUnread(World world, WriteDecision resolve) {
        if (resolve == WriteDecision.ASK_LATER && setting.keeps(Guard.DELETES_ONLY_WEIGHED)) {
            return;
        }
        boolean closes = resolve == WriteDecision.COMPLETE || resolve == WriteDecision.FAIL;
        evidence.leaveUnread(
                world, closes && setting.keeps(Guard.HINTS_COME_BACK) ? world.events & EvidenceRule.HINTS : 0);
        if (closes && EvidenceRule.isBounceForgotten(world)) {
            world.breaches(Breach.BOUNCE_FORGOTTEN);
        }
    }

    /** Business row and balance. The counts stop at three: twice is already wrong, and states must stay finite. */
    static void book(Job job) {
        job.businessRows = Math.min(3, job.businessRows + 1);
        job.booked = Math.min(3, job.booked + 1);
        job.reserved = 0;
    }
}
