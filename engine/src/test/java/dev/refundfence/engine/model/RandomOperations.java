package dev.refundfence.engine.model;

import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import java.util.Random;

/** Generates random operations, mostly with fences that are stale, mixed from two claims or never issued. */
record RandomOperations(Random random, World world) {
    /** Stands for a claim id that is never granted. */
    private static final int FOREIGN = 7;

    Operation any() {
        // Favour resolutions while the refund is in review.
        boolean inReview = world.job.state == RefundState.MANUAL_REVIEW;
        return inReview && random.nextBoolean() ? resolving() : anything();
    }

    private Operation anything() {
        return switch (random.nextInt(6)) {
            case 0 -> new Operation.Begin(holder());
            case 1, 2 -> write(holder());
            case 3 -> new Operation.Cancel();
            case 4 -> resolving();
            default -> new Operation.Claim(world.freshClaimId());
        };
    }

    private Operation resolving() {
        return new Operation.Resolve(null, one(ResolutionRules.MODELLED.toArray(Resolution[]::new)), false);
    }

    private Operation write(Operation.Holder holder) {
        return new Operation.Write(holder, one(WriteDecision.ALL));
    }

    private Operation.Holder holder() {
        int attempt = Math.clamp(likelyAttempt(), 1, World.ATTEMPTS);
        int owner = random.nextBoolean() ? attempt : 1 + random.nextInt(World.ATTEMPTS);
        int claim = world.rows[owner].claimId;
        ClaimKind kind = attempt <= world.job.attempt ? world.rows[attempt].kind : ClaimKind.SEND;
        return new Operation.Holder(attempt, claim == 0 ? FOREIGN : claim, kind);
    }

    /** Mostly the newest attempt. */
    private int likelyAttempt() {
        return random.nextBoolean() ? world.job.attempt : attempt();
    }

    private int attempt() {
        return Math.max(0, world.job.attempt + 1 - random.nextInt(3));
    }

    @SafeVarargs
    private <T> T one(T... all) {
        return all[random.nextInt(all.length)];
    }
}
