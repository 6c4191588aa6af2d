package dev.refundfence.model;

import dev.refundfence.refund.RefundState;

/** Mirrors the store's {@code EvidenceRule}: how evidence affects the refund when it is stored, and after every write. */
record EvidenceRule(Setting setting) {
    static final int HINTS = Event.SUCCESS_HINT.bit() | Event.FAILURE_HINT.bit();

    void arrived(World world, int bit) {
        Job job = world.job;
        if ((bit & relevant(world)) == 0) {
            return;
        }
        world.unread |= bit;
        if (job.state == RefundState.MANUAL_REVIEW && setting.keeps(Guard.EVIDENCE_REOPENS_REVIEW)) {
            job.state = RefundState.READY;
        }
        if (job.claimId == 0 && job.state != RefundState.MANUAL_REVIEW) {
            makeDue(world);
        }
    }

    /** After a write, keeps the relevant part of {@code left} unread and marks everything else as read. */
    void leaveUnread(World world, int left) {
        world.unread = left & relevant(world);
        if (world.unread != 0) {
            makeDue(world);
        }
    }

    static boolean hasUnreadProof(World world) {
        Evidence unread = Evidence.of(world, world.unread);
        return !world.job.state.isClosed() && (unread.succeeded() || unread.failed());
    }

    /** Whether a booked refund was returned and the hint that says so is already marked as read. */
    static boolean isReturnMissed(World world) {
        return world.job.state == RefundState.SUCCEEDED
                && world.provider.refund == Provider.Refund.RETURNED
                && Evidence.read(world).has(Event.FAILURE_HINT);
    }

    private void makeDue(World world) {
        Job job = world.job;
        boolean waits = job.notBefore && !hasUnreadProof(world) && setting.keeps(Guard.NOT_BEFORE);
        job.due = waits && job.due != Due.NOW ? Due.AFTER_RETRY_AFTER : Due.NOW;
        if (!job.state.isClosed() || setting.keeps(Guard.CLOSED_IS_LOOKED_UP)) {
            job.next = ClaimKind.RECONCILE;
        }
    }

    /** The evidence that affects an open refund or contradicts a closed one. Events refer to the provider's first refund. */
    private int relevant(World world) {
        int successes =
                Evidence.replies(world, CallOutcome.SUCCEEDED) | Event.SUCCESS_PROOF.bit() | Event.SUCCESS_HINT.bit();
        int failures =
                Evidence.replies(world, CallOutcome.FAILED) | Event.FAILURE_PROOF.bit() | Event.FAILURE_HINT.bit();
        if (!setting.keeps(Guard.DECLINED_IS_NOT_FAILED)) {
            failures |= Evidence.replies(world, CallOutcome.DECLINED);
        }
        int anew = Evidence.replies(world, CallOutcome.SUCCEEDED_ANEW);
        return switch (world.job.state) {
            case READY, RUNNING, MANUAL_REVIEW -> ~Evidence.replies(world, CallOutcome.NOT_FOUND);
            case SUCCEEDED -> world.job.bookedAnew ? successes : (failures | anew);
            case FAILED -> successes | anew;
            case RETURNED, CANCELLED -> 0;
        };
    }
}
