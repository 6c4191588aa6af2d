package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.review.Resolution;
import java.util.EnumSet;
import java.util.Random;

/** Operations of nobody in particular: with fences that were never given, that are half of one and half of another, or that are old. */
record Strangers(Random random, World world) {
    /** A number for a random id that is never given. */
    private static final int FOREIGN = 7;

    Operation any() {
        // A review is a person's.
        boolean inReview = world.job.state == RefundState.MANUAL_REVIEW;
        return inReview && random.nextBoolean() ? resolving(RefundState.MANUAL_REVIEW) : anything();
    }

    private Operation anything() {
        return switch (random.nextInt(6)) {
            case 0 -> new Operation.Begin(holder());
            case 1, 2 -> write(holder());
            case 3 -> new Operation.Cancel();
            case 4 -> resolving(state());
            default -> new Operation.Claim(world.freshClaimId());
        };
    }

    private Operation resolving(RefundState seen) {
        return new Operation.Resolve(
                new Operation.Version(seen, nearly()),
                one(EnumSet.complementOf(EnumSet.of(Resolution.DISMISS)).toArray(Resolution[]::new)),
                false);
    }

    private Operation write(Operation.Holder holder) {
        WriteDecision resolve = holder.kind() == ClaimKind.VERIFY
                ? one(WriteDecision.RETURN, WriteDecision.ALERT, WriteDecision.ASK_LATER, WriteDecision.GIVE_UP)
                : one(
                        WriteDecision.COMPLETE,
                        WriteDecision.SEND_NEXT,
                        WriteDecision.LOOK_UP_NEXT,
                        WriteDecision.FAIL,
                        WriteDecision.REVIEW);
        return new Operation.Write(holder, resolve);
    }

    private Operation.Holder holder() {
        int attempt = Math.clamp(nearly(), 1, World.ATTEMPTS);
        int whose = random.nextBoolean() ? attempt : 1 + random.nextInt(World.ATTEMPTS);
        int claim = world.rows[whose].claimId;
        ClaimKind kind = attempt <= world.job.attempt ? world.rows[attempt].kind : ClaimKind.SEND;
        return new Operation.Holder(attempt, claim == 0 ? FOREIGN : claim, kind);
    }

    /** Mostly the newest attempt. */
    private int nearly() {
        return random.nextBoolean() ? world.job.attempt : attempt();
    }

    private int attempt() {
        return Math.max(0, world.job.attempt + 1 - random.nextInt(3));
    }

    private RefundState state() {
        return random.nextBoolean() ? world.job.state : one(Worker.STATES);
    }

    @SafeVarargs
    private <T> T one(T... all) {
        return all[random.nextInt(all.length)];
    }
}
