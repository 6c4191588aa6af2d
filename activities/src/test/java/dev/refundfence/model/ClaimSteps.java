package dev.refundfence.model;

import dev.refundfence.refund.Cause;
import dev.refundfence.refund.RefundState;

/** Claim and takeover: one short transaction, and what becomes of it when its COMMIT is not answered. */
final class ClaimSteps {
    private final Setting setting;

    ClaimSteps(Setting setting) {
        this.setting = setting;
    }

    void offer(World world, int i, Choices<World> choices) {
        switch (world.workers[i].phase) {
            case IDLE -> askNew(world, i, choices);
            case UNCERTAIN -> askAgain(i, choices);
            case HOLDING, CALLING, HEARD, TO_WRITE, TO_LOCK, TO_BOOK -> {}
        }
    }

    private void askNew(World world, int i, Choices<World> choices) {
        if (world.run == SweepSteps.Run.AWAKE && world.job.isClaimable() && hasRoom(world)) {
            askFor(kindOfNext(world), world, i, choices);
        }
    }

    /** A COMMIT without an answer was either carried out or not, and the worker cannot tell which. */
    private void askFor(ClaimKind kind, World world, int i, Choices<World> choices) {
        int id = world.freshClaimId();
        int attempt = world.job.attempt + 1;
        choices.step(() -> choices.name(i) + claims(world, attempt, kind), next -> claim(next, i, id));
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + claims(world, attempt, kind) + ", and the COMMIT's answer is lost",
                next -> {
                    claim(next, i, id);
                    next.workers[i].phase = Worker.Phase.UNCERTAIN;
                });
        choices.fault(
                Fault.LOST_COMMIT,
                () -> choices.name(i) + " asks for attempt " + attempt + ", and its connection dies before the COMMIT",
                next -> {
                    next.workers[i].holds(attempt, id, kind);
                    next.workers[i].phase = Worker.Phase.UNCERTAIN;
                });
    }

    private void askAgain(int i, Choices<World> choices) {
        choices.step(() -> choices.name(i) + " asks for its claim again", next -> repeat(next, i));
        if (!setting.keeps(Guard.CALL_ONLY_WHEN_PROVEN)) {
            choices.step(() -> choices.name(i) + " goes on as if its claim had been committed", next -> {
                next.workers[i].phase = Worker.Phase.HOLDING;
                next.breaches(Breach.UNPROVEN_CLAIM);
            });
        }
    }

    /** The row tells the truth by the claim id; the number alone could be another machine's. */
    private void repeat(World world, int i) {
        Worker worker = world.workers[i];
        if (!setting.keeps(Guard.CLAIM_ID_ON_REPEAT)
                && world.job.claimId != worker.claimId
                && world.job.state == RefundState.RUNNING
                && world.job.attempt == worker.attempt) {
            worker.holds(worker.attempt, world.job.claimId, world.rows[worker.attempt].kind);
            world.breaches(Breach.TWO_HOLDERS);
        } else if (isGiven(world, worker.claimId) && !hasRoom(world)) {
            worker.forget();
        } else {
            claim(world, i, worker.claimId);
        }
    }

    /** The bound on claims keeps the search finite. Pauses and the gate only make a claim wait, so they are left out. */
    private boolean hasRoom(World world) {
        return world.job.attempt < setting.claims();
    }

    /** Whether asking with this id makes a new attempt. */
    static boolean isGiven(World world, int id) {
        return !world.wasGiven(id) && world.job.isClaimable();
    }

    /** Whoever takes over does not know what the one before has begun, so it asks first. */
    private ClaimKind kindOfNext(World world) {
        return switch (world.job.state) {
            case READY -> world.job.next;
            case RUNNING -> setting.keeps(Guard.RECONCILE_FIRST) ? ClaimKind.RECONCILE : world.job.next;
            case SUCCEEDED, FAILED, MANUAL_REVIEW, RETURNED, CANCELLED ->
                setting.keeps(Guard.CLOSED_IS_LOOKED_UP) ? ClaimKind.VERIFY : world.job.next;
        };
    }

    /** The transaction under the row's lock. The same id gets the same fence while it holds the refund. */
    void claim(World world, int i, int id) {
        if (isGiven(world, id)) {
            take(world, id, kindOfNext(world));
        }
        world.trace.add(i, () -> new Operation.Claim(id), () -> answer(world, id));
        if (world.job.claimId == id) {
            world.workers[i].holds(world.job.attempt, id, world.rows[world.job.attempt].kind);
        } else {
            world.workers[i].forget();
        }
    }

    private static String answer(World world, int id) {
        Job job = world.job;
        if (job.claimId == id) {
            return job.next.word() + " " + job.attempt;
        }
        if (world.wasGiven(id)) {
            return "spent";
        }
        if (job.due == Due.NEVER) {
            return job.state.isClosed() ? "closed" : "in_review";
        }
        return job.claimId == 0 ? "not_due" : "busy";
    }

    private static void take(World world, int id, ClaimKind kind) {
        Job job = world.job;
        if (job.claimId != 0) {
            world.rows[job.attempt].endedAs = Cause.TAKEN_OVER.word();
            world.rows[job.attempt].needsLookUp = false;
        }
        job.attempt++;
        job.claimId = id;
        job.leaseOver = false;
        job.claimOld = false;
        job.next = kind == ClaimKind.SEND ? ClaimKind.SEND : ClaimKind.RECONCILE;
        if (!job.state.isClosed()) {
            job.state = RefundState.RUNNING;
        }
        world.rows[job.attempt].claimId = id;
        world.rows[job.attempt].kind = kind;
    }

    private static String claims(World world, int attempt, ClaimKind kind) {
        String verb = world.job.claimId != 0 ? " takes over with attempt " : " claims attempt ";
        return verb + attempt + " (" + kind.word() + ")";
    }
}
