package dev.refundfence.engine.model;

import dev.refundfence.engine.model.Operation.Time;
import dev.refundfence.engine.model.Provider.Refund;
import dev.refundfence.engine.model.Provider.Verdict;
import dev.refundfence.refund.RefundState;

/** Steps that involve no worker: time passes, delayed requests arrive, the provider changes a refund or sends webhooks. */
final class EnvironmentSteps {
    private final Setting setting;

    EnvironmentSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, Choices choices) {
        time(world, choices);
        waits(world, choices);
        delayedRequests(world, choices);
        refund(world, choices);
        events(world, choices);
    }

    private void time(World world, Choices choices) {
        Job job = world.job;
        if (job.claimId != 0 && !job.leaseOver) {
            choices.step(() -> "the lease expires", next -> {
                passes(next, Time.LEASE);
                next.job.leaseOver = true;
            });
        }
        // By the contract, no request is still in flight once max_in_flight has passed.
        if (isMaxInFlightRelevant(world) && !job.maxInFlightOver && world.provider.wireIsEmpty()) {
            choices.step(() -> "max_in_flight passes since the last begun send", this::flightEnds);
        }
        if (world.everSent() && job.keyAge == 0) {
            choices.fault(Fault.FORGET, () -> "the key is about to expire", next -> {
                passes(next, Time.KEY);
                next.job.keyAge = 1;
            });
        }
        if (job.keyAge == 1 && world.provider.wireIsEmpty()) {
            choices.fault(Fault.FORGET, () -> "the provider forgets the key", next -> {
                next.job.keyAge = 2;
                next.provider.forgetKey();
                stall(next);
            });
        }
    }

    private void flightEnds(World world) {
        Job job = world.job;
        passes(world, Time.FLIGHT);
        job.maxInFlightOver = true;
        // A search without operators needs fewer states. A script has unexpected resolutions under every setting.
        boolean mayMeetOperator = setting.has(Fault.OPERATOR) || !world.trace.equals(Trace.NONE);
        job.claimOld |= job.claimId != 0 && !world.rows[job.attempt].called;
        for (AttemptRow row : world.rows) {
            row.outOfFlight |= row.isUnanswered() && mayMeetOperator;
        }
        stall(world);
    }

    private static void waits(World world, Choices choices) {
        Job job = world.job;
        if (job.claimId != 0 && !job.claimOld && !job.leaseOver && !world.rows[job.attempt].called) {
            choices.fault(Fault.OLD_CLAIM, () -> "the claim becomes too old for its call", next -> {
                passes(next, Time.CLAIM);
                next.job.claimOld = true;
            });
        }
        if (job.notBefore || job.retryAfter) {
            choices.step(() -> "the Retry-After passes", next -> {
                passes(next, Time.RETRY_AFTER);
                next.job.notBefore = false;
                next.job.retryAfter = false;
                next.job.due = next.job.due == Due.NEVER ? Due.NEVER : Due.NOW;
            });
        }
    }

    private static void passes(World world, Time time) {
        world.trace.add(World.OUTSIDE, () -> new Operation.Pass(time), () -> "passed");
    }

    /** Whether any decision depends on max_in_flight. If none does, modelling it would only double the states. */
    private boolean isMaxInFlightRelevant(World world) {
        boolean used = setting.has(Fault.OPERATOR) || (setting.contract().executesFailedAgain && world.openSends() > 1);
        return used && world.everSent();
    }

    /** After a long time, every worker that has begun a send but not sent it is past the slack. */
    private void stall(World world) {
        for (Worker worker : world.workers) {
            worker.stalled |= worker.phase == Worker.Phase.CALLING
                    && worker.kind == ClaimKind.SEND
                    && setting.keeps(Guard.SLACK_BEFORE_SENDING);
        }
    }

    /** A delayed request arrives once or is lost. No worker waits for its response. */
    private void delayedRequests(World world, Choices choices) {
        if (world.provider.wireIsEmpty()) {
            return;
        }
        choices.step(
                () -> "a delayed request arrives; no worker receives the response",
                next -> arrive(next, Verdict.EXECUTE));
        choices.step(() -> "a delayed request is lost", next -> next.provider.arrival());
        choices.fault(
                Fault.REJECT, () -> "a delayed request arrives and is rejected", next -> arrive(next, Verdict.REJECT));
    }

    private void arrive(World world, Verdict verdict) {
        world.provider.receives(world.provider.arrival(), setting.contract(), verdict);
    }

    /** Returns of a second refund, or of money paid twice, are left out: they add no new case. */
    private static void refund(World world, Choices choices) {
        if (world.provider.refund == Refund.PENDING) {
            choices.step(() -> "the provider finishes the pending refund", next -> {
                next.provider.refund = Refund.DONE;
                next.provider.moved++;
            });
            choices.fault(
                    Fault.PENDING,
                    () -> "the provider ends the pending refund without moving money",
                    next -> next.provider.refund = Refund.FAILED);
        }
        if (world.provider.refund == Refund.DONE && !world.provider.anew && world.provider.moved == 1) {
            choices.fault(Fault.RETURN, () -> "the refund is returned", next -> {
                next.provider.refund = Refund.RETURNED;
                next.provider.moved--;
            });
        }
        if (world.provider.refund != Refund.NONE && !world.provider.hidden) {
            choices.fault(
                    Fault.HIDE,
                    () -> "lookups do not show the refund for a while",
                    next -> next.provider.hidden = true);
        }
        if (world.provider.hidden) {
            choices.step(() -> "lookups show the refund from now on", next -> next.provider.hidden = false);
        }
    }

    /** A proof may arrive at any time after the fact, even if the refund has changed since. A hint may arrive at any time. */
    private void events(World world, Choices choices) {
        Refund refund = world.provider.refund;
        boolean anew = world.provider.anew;
        if (refund == Refund.RETURNED || (refund == Refund.DONE && !anew)) {
            offerEvent(world, Fault.WEBHOOK, Event.SUCCESS_PROOF, choices);
        }
        if (refund == Refund.FAILED || refund == Refund.RETURNED) {
            offerEvent(world, Fault.WEBHOOK, Event.FAILURE_PROOF, choices);
        }
        boolean hinted = Evidence.of(world, world.events).hints();
        if (!hinted || setting.manyHints()) {
            offerEvent(world, Fault.HINT, Event.SUCCESS_HINT, choices);
            offerEvent(world, Fault.HINT, Event.FAILURE_HINT, choices);
        }
    }

    private void offerEvent(World world, Fault fault, Event event, Choices choices) {
        boolean seen = (world.events & event.bit()) != 0;
        if (!seen) {
            choices.fault(
                    fault, () -> event.description + " arrives by webhook and is stored", next -> arrives(next, event));
        } else if (!setting.keeps(Guard.EVENTS_ONCE)) {
            choices.fault(
                    fault,
                    () -> event.description + " is delivered again and stored again",
                    next -> next.recordViolation(Violation.EVIDENCE_LOST));
        }
    }

    /** Stores the observation and applies its effect in one transaction. */
    void arrives(World world, Event event) {
        world.trace.add(World.OUTSIDE, () -> new Operation.StoreEvent(event), () -> "stored");
        world.events |= event.bit();

        EvidenceRule evidence = new EvidenceRule(setting);
        evidence.arrived(world, event.bit());
        evidence.count(world, event);
        boolean open = !world.job.state.isClosed();
        if (event == Event.SUCCESS_PROOF && open && !setting.keeps(Guard.EVENTS_THROUGH_THE_FENCE)) {
            world.job.state = RefundState.SUCCEEDED;
            world.job.claimId = 0;
            FencedWrite.book(world.job);
            world.recordViolation(Violation.OLD_FENCE);
        }
    }
}
