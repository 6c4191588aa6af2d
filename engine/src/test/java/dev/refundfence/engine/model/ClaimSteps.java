package dev.refundfence.engine.model;

import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.RefundState;

/** Steps of a claim or takeover, including a COMMIT that is not acknowledged. */
final class ClaimSteps {
    private final Setting setting;

    ClaimSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, int i, Choices choices) {
        switch (world.workers[i].phase) {
            case IDLE -> offerNew(world, i, choices);
            case UNCERTAIN -> offerRepeat(i, choices);
            case HOLDING, CALLING, HAS_RESULT, TO_WRITE, TO_LOCK, TO_BOOK -> {}
        }
    }

    private void offerNew(World world, int i, Choices choices) {
        if (world.run == DispatcherSteps.Run.AWAKE && world.job.isClaimable() && hasClaimsLeft(world)) {
            offerClaim(kindOfNext(world), world, i, choices);
        }
    }

    /** After an unacknowledged COMMIT the worker does not know whether the claim exists, so both cases are offered. */
    private void offerClaim(ClaimKind kind, World world, int i, Choices choices) {
        int id = world.freshClaimId();
        int attempt = world.job.attempt + 1;
        choices.step(() -> choices.name(i) + describeClaim(world, attempt, kind), next -> claim(next, i, id));
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + describeClaim(world, attempt, kind) + ", and the COMMIT is not acknowledged",
                next -> {
                    claim(next, i, id);
                    next.workers[i].phase = Worker.Phase.UNCERTAIN;
                });
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + " tries to claim attempt " + attempt
                        + ", and its connection dies before the COMMIT",
                next -> {
                    next.workers[i].holds(attempt, id, kind);
                    next.workers[i].phase = Worker.Phase.UNCERTAIN;
                });
    }

    private void offerRepeat(int i, Choices choices) {
        choices.step(() -> choices.name(i) + " repeats its claim", next -> repeat(next, i));
        if (!setting.keeps(Guard.CALL_ONLY_WHEN_PROVEN)) {
            choices.step(() -> choices.name(i) + " continues as if its claim had been committed", next -> {
                next.workers[i].phase = Worker.Phase.HOLDING;
                next.recordViolation(Violation.UNPROVEN_CLAIM);
            });
        }
    }

    /** A repeated claim is recognised by its claim id, because another worker may hold the same attempt number. */
    private void repeat(World world, int i) {
        Worker worker = world.workers[i];
        if (!setting.keeps(Guard.CLAIM_ID_ON_REPEAT)
                && world.job.claimId != worker.claimId
                && world.job.state == RefundState.RUNNING
                && world.job.attempt == worker.attempt) {
            worker.holds(worker.attempt, world.job.claimId, world.rows[worker.attempt].kind);
            world.recordViolation(Violation.TWO_HOLDERS);
        } else if (isGranted(world, worker.claimId) && !hasClaimsLeft(world)) {
            worker.forget();
        } else {
            claim(world, i, worker.claimId);
        }
    }

    /** The limit on claims keeps the search finite. Pauses and the queue only delay a claim, so they are not modelled. */
    private boolean hasClaimsLeft(World world) {
        return world.job.attempt < setting.claims();
    }

    /** Whether a claim with this id would start a new attempt. */
    static boolean isGranted(World world, int id) {
        return !world.wasGranted(id) && world.job.isClaimable();
    }

    /** A takeover looks up first, because the previous holder may have begun a send. */
    private ClaimKind kindOfNext(World world) {
        boolean takeover = world.job.state == RefundState.RUNNING;
        return takeover && setting.keeps(Guard.RECONCILE_FIRST) ? ClaimKind.RECONCILE : world.job.next;
    }

    /** The claim transaction. Repeating a claim id returns the same fence while that claim holds the refund. */
    void claim(World world, int i, int id) {
        if (isGranted(world, id)) {
            grant(world, id, kindOfNext(world));
        }
        world.trace.add(i, () -> new Operation.Claim(id), () -> result(world, id));
        if (world.job.claimId == id) {
            world.workers[i].holds(world.job.attempt, id, world.rows[world.job.attempt].kind);
        } else {
            world.workers[i].forget();
        }
    }

    private static String result(World world, int id) {
        Job job = world.job;
        if (job.claimId == id) {
            return job.next.word() + " " + job.attempt;
        }
        if (world.wasGranted(id)) {
            return "spent";
        }
        if (job.due == Due.NEVER) {
            return job.state.isClosed() ? "closed" : "in_review";
        }
        return job.claimId == 0 ? "not_due" : "busy";
    }

    private static void grant(World world, int id, ClaimKind kind) {
        Job job = world.job;
        if (job.claimId != 0) {
            world.rows[job.attempt].endedAs = TransitionCause.TAKEN_OVER.word();
            world.rows[job.attempt].needsLookup = false;
        }
        job.attempt++;
        job.claimId = id;
        job.leaseOver = false;
        job.claimOld = false;
        job.next = kind;
        job.state = RefundState.RUNNING;
        world.rows[job.attempt].claimId = id;
        world.rows[job.attempt].kind = kind;
    }

    private static String describeClaim(World world, int attempt, ClaimKind kind) {
        String verb = world.job.claimId != 0 ? " takes over with attempt " : " claims attempt ";
        return verb + attempt + " (" + kind.word() + ")";
    }
}
