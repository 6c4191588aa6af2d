package dev.refundfence.engine.model;

import dev.refundfence.refund.RefundState;

/** Mirrors the store's {@code EvidenceRule}: how evidence affects the refund and its outflows when it is stored. */
record EvidenceRule(Setting setting) {

    /** Makes an open refund due. A closed one has no unread evidence. */
    void arrived(World world, int bit) {
        Job job = world.job;
        if (job.state.isClosed() || (bit & Evidence.responses(world, CallOutcome.NOT_FOUND)) != 0) {
            return;
        }
        world.unread |= bit;
        if (job.state == RefundState.MANUAL_REVIEW && setting.keeps(Guard.EVIDENCE_REOPENS_REVIEW)) {
            job.state = RefundState.READY;
        }
        if (job.claimId == 0 && job.state != RefundState.MANUAL_REVIEW) {
            boolean waits = job.notBefore && !hasUnreadProof(world) && setting.keeps(Guard.NOT_BEFORE);
            job.due = waits && job.due != Due.NOW ? Due.AFTER_RETRY_AFTER : Due.NOW;
            job.next = ClaimKind.RECONCILE;
        }
    }

    static boolean hasUnreadProof(World world) {
        Evidence unread = Evidence.of(world, world.unread);
        return unread.succeeded() || unread.failed();
    }

    /** Applies an event to the outflow of the provider's first refund. A hint never stops it from counting. */
    void count(World world, Event event) {
        switch (event) {
            case SUCCESS_PROOF -> count(world, CallOutcome.SUCCEEDED, false);
            case FAILURE_PROOF -> count(world, CallOutcome.FAILED, false);
            case SUCCESS_HINT -> world.job.first = world.job.first.afterHintOfSuccess(setting.contract());
            case FAILURE_HINT -> {}
        }
    }

    /** Applies a proof to the outflow that it names. {@code current}: whether it is known to be the newest. */
    void count(World world, CallOutcome proof, boolean current) {
        Job job = world.job;
        if (job.state.isClosed() && !setting.keeps(Guard.LATE_EVIDENCE_COUNTS)) {
            return;
        }
        boolean wasConfirmed = job.first == FirstOutflow.CONFIRMED;
        switch (proof) {
            case SUCCEEDED, PENDING, FAILED ->
                job.first = job.first.afterProof(proof != CallOutcome.FAILED, current, setting.contract());
            case SUCCEEDED_ANEW -> job.second = true;
            case NONE, NOT_SENT, THROTTLED, UNKNOWN, DECLINED, NOT_FOUND -> {}
        }
        if (wasConfirmed) {
            returnIfUnpaid(job);
        }
    }

    /** Reverses the booking of a failed outflow. The refund is returned unless another outflow has paid it. */
    static void returnIfUnpaid(Job job) {
        if (job.state == RefundState.SUCCEEDED && !job.bookedAnew && job.first == FirstOutflow.FAILED) {
            job.booked = Math.max(0, job.booked - 1);
            job.enter(job.second ? RefundState.SUCCEEDED : RefundState.RETURNED);
        }
    }
}
