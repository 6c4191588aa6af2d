package dev.refundfence.engine.model;

import dev.refundfence.engine.model.Provider.Refund;
import dev.refundfence.engine.model.Provider.Verdict;
import dev.refundfence.provider.StopReason;

/** Steps of a call: begin-call, the exchange with the provider, and its result. */
final class CallSteps {
    private final Setting setting;

    CallSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, int i, Choices choices) {
        switch (world.workers[i].phase) {
            case HOLDING -> offerBeginCall(world, i, choices);
            case CALLING -> call(world, i, choices);
            case IDLE, UNCERTAIN, HAS_RESULT, TO_WRITE, TO_LOCK, TO_BOOK -> {}
        }
    }

    private void offerBeginCall(World world, int i, Choices choices) {
        String rejection = rejection(world, world.workers[i]);
        choices.step(() -> choices.name(i) + " runs begin-call: " + rejection, next -> begin(next, i));
        if (rejection.equals("begun")) {
            choices.fault(
                    Fault.LOST_COMMIT,
                    () -> choices.name(i) + " commits begin-call, gets no acknowledgement, and makes no call",
                    next -> {
                        begin(next, i);
                        next.workers[i].receives(CallOutcome.UNKNOWN);
                    });
        }
    }

    /** Why begin-call rejects, checked in the order of {@code SendRules}; "begun" if the call may begin. */
    private String rejection(World world, Worker worker) {
        if (setting.keeps(Guard.FENCE_IN_BEGIN_CALL) && !world.fenceHolds(setting, worker)) {
            return "superseded";
        }
        if (setting.keeps(Guard.BEGIN_ONCE) && world.rows[worker.attempt].called) {
            return "already_sent";
        }
        boolean send = worker.kind == ClaimKind.SEND;
        if (send && setting.keeps(Guard.NO_SEND_OVER_UNREAD) && world.unread != 0) {
            return StopReason.LOOK_UP_FIRST.word();
        }
        if (!send && setting.keeps(Guard.NO_CALL_OVER_PROOF) && EvidenceRule.hasUnreadProof(world)) {
            return StopReason.LOOK_UP_FIRST.word();
        }
        // No send of ours explains it, so the next one waits until it is confirmed or refuted.
        if (send && !world.maySendHavePaid() && world.job.first == FirstOutflow.REPORTED) {
            return StopReason.EXTERNAL_MONEY_UNCONFIRMED.word();
        }
        if (send && setting.keeps(Guard.KEY_AGE_AT_CALL) && world.openSends() > 0 && !mayResend(world)) {
            return StopReason.LOOK_UP_FIRST.word();
        }
        if (setting.keeps(Guard.LEASE_COVERS_CALL) && world.job.leaseOver) {
            return StopReason.STALLED.word();
        }
        return setting.keeps(Guard.CALL_SOON_AFTER_CLAIM) && world.job.claimOld ? StopReason.STALLED.word() : "begun";
    }

    /** The begin-call transaction, and the worker's reaction to its result. */
    void begin(World world, int i) {
        Worker worker = world.workers[i];
        AttemptRow row = world.rows[worker.attempt];
        String rejection = rejection(world, worker);
        world.trace.add(i, () -> new Operation.Begin(worker.holder()), () -> rejection);
        if (rejection.equals("begun")) {
            startCall(world, worker, row);
        } else if (rejection.equals("superseded")) {
            worker.forget();
        } else {
            row.needsLookup = rejection.equals(StopReason.LOOK_UP_FIRST.word());
            worker.goesToWrite();
        }
    }

    /** Checked at the call, because any amount of time may have passed since the decision to send. */
    private boolean mayResend(World world) {
        return (setting.contract().mayResend && world.job.keyAge == 0) || world.isRejectedForNow(setting);
    }

    /** Finds violations from the state alone, independently of the guards in {@link #rejection}. */
    private void startCall(World world, Worker worker, AttemptRow row) {
        boolean send = worker.kind == ClaimKind.SEND;
        if (row.called) {
            world.recordViolation(Violation.CALLED_TWICE);
        }
        if (send && isTakeover(world, worker.attempt)) {
            world.recordViolation(Violation.NO_LOOK_UP_FIRST);
        }
        if (send && world.openSends() > 0 && !mayResend(world)) {
            world.recordViolation(Violation.RESENT_WITHOUT_PROMISE);
        }
        if (world.job.leaseOver && world.isNewestHolder(worker)) {
            world.recordViolation(Violation.CALL_OVERTAKEN);
        }
        if (send && world.job.state.isClosed()) {
            world.recordViolation(Violation.SENT_WHEN_CLOSED);
        }
        if (send && Evidence.stored(world).provesPaid()) {
            world.recordViolation(Violation.SENT_OVER_PROOF);
        }
        if (world.job.retryAfter) {
            world.recordViolation(Violation.CALL_TOO_EARLY);
        }
        if (world.job.claimOld) {
            world.recordViolation(Violation.CALL_TOO_LATE);
        }
        row.called = true;
        for (AttemptRow earlier : world.rows) {
            earlier.lookedUpSince |= !send && earlier.outOfFlight;
        }
        row.afterMaxInFlight = !send && world.job.maxInFlightOver;
        if (send) {
            world.job.maxInFlightOver = false;
        }
        worker.phase = Worker.Phase.CALLING;
    }

    /** Whether the previous claim was taken over instead of ended by a write. */
    private static boolean isTakeover(World world, int attempt) {
        return attempt > 1 && !world.rows[attempt - 1].ended;
    }

    /** Makes at most one exchange. The lease may have ended meanwhile, which does not stop the request. */
    private void call(World world, int i, Choices choices) {
        Worker worker = world.workers[i];
        if (worker.kind != ClaimKind.SEND && !setting.contract().hasLookup()) {
            choices.step(
                    () -> choices.name(i) + " cannot look the refund up: the provider has no lookup",
                    next -> next.workers[i].receives(CallOutcome.UNKNOWN));
            return;
        }
        if (worker.stalled) {
            choices.step(
                    () -> choices.name(i) + " sees that too much time has passed since begin-call, and sends nothing",
                    next -> next.workers[i].receives(CallOutcome.UNKNOWN));
        } else if (worker.kind == ClaimKind.SEND) {
            send(world, i, choices);
        } else {
            lookUp(world, i, choices);
        }
        if (!worker.stalled) {
            choices.fault(
                    Fault.UNREACHABLE,
                    () -> choices.name(i) + " cannot connect: not sent",
                    next -> next.workers[i].receives(CallOutcome.NOT_SENT));
            choices.fault(
                    Fault.THROTTLE,
                    () -> choices.name(i) + " is rate-limited with a Retry-After",
                    next -> next.workers[i].receives(CallOutcome.THROTTLED));
        }
    }

    private void lookUp(World world, int i, Choices choices) {
        CallOutcome outcome = world.provider.lookedUp();
        choices.step(
                () -> choices.name(i) + " looks the refund up: " + outcome.word(),
                next -> next.workers[i].receives(outcome));
        choices.fault(
                Fault.LOST_RESPONSE,
                () -> choices.name(i) + " looks the refund up and gets no response",
                next -> next.workers[i].receives(CallOutcome.UNKNOWN));
    }

    private void send(World world, int i, Choices choices) {
        boolean evaluated = world.provider.evaluates(setting.keyOf(world.workers[i]), setting.contract());
        arrives(world, i, Verdict.EXECUTE, choices);
        if (evaluated && setting.has(Fault.PENDING) && world.provider.refund == Refund.NONE) {
            arrives(world, i, Verdict.ACCEPT, choices);
        }
        if (evaluated && setting.has(Fault.REJECT)) {
            arrives(world, i, Verdict.REJECT, choices);
        }
        choices.fault(
                Fault.LOST_REQUEST,
                () -> choices.name(i) + " sends the refund; the request is lost",
                next -> next.workers[i].receives(CallOutcome.UNKNOWN));
        if (!world.provider.wireIsFull()) {
            choices.fault(
                    Fault.DELAY,
                    () -> choices.name(i) + " sends the refund; the request is delayed, and no response comes",
                    next -> {
                        next.provider.delay(setting.keyOf(next.workers[i]));
                        next.workers[i].receives(CallOutcome.UNKNOWN);
                    });
        }
    }

    /** The request reaches the provider. Network delay needs no step of its own: it is equivalent to a slow worker. */
    private void arrives(World world, int i, Verdict verdict, Choices choices) {
        choices.step(
                () -> choices.name(i) + " sends the refund and receives: " + preview(world, i, verdict),
                next -> next.workers[i].receives(receive(next, i, verdict)));
        choices.fault(
                Fault.LOST_RESPONSE,
                () -> choices.name(i) + " sends the refund; the provider decides (" + preview(world, i, verdict)
                        + ") and its response is lost",
                next -> {
                    receive(next, i, verdict);
                    next.workers[i].receives(CallOutcome.UNKNOWN);
                });
    }

    private CallOutcome receive(World world, int i, Verdict verdict) {
        return world.provider.receives(setting.keyOf(world.workers[i]), setting.contract(), verdict);
    }

    /** Describes what {@link #receive} would return, without changing the state. */
    private String preview(World world, int i, Verdict verdict) {
        return world.provider
                .copy()
                .receives(setting.keyOf(world.workers[i]), setting.contract(), verdict)
                .word();
    }
}
