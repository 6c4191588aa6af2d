package dev.refundfence.simulator;

import dev.refundfence.refund.RefundState;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Way;
import java.util.function.Predicate;

/** What the product can know of a payment's money, from all that it has been shown. Amounts are in cents. */
record Knowledge(Truth truth, Story story) {

    /** Why the product's records may for now differ from what it was shown; null if they may not. */
    Excuse excuse(int payment, Plan plan) {
        if (truth.workerIsStalled
                || truth.requestsOf(payment).stream().anyMatch(request -> plan.isIn(request, RefundState.RUNNING))) {
            return Excuse.WORKER_HAS_LEASE;
        }

        if (truth.mistake != null || truth.hasDoubt(payment, Doubt.FALSE_INPUT)) {
            return Excuse.FALSE_INPUT;
        }
        if (truth.isRestored) {
            return Excuse.DATA_LOSS;
        }
        if (truth.hasDoubt(payment, Doubt.UNCERTAIN_FAILURE) && !story.looksUpAnyRefund()) {
            return Excuse.UNCERTAIN_FAILURE;
        }
        if (story.isArchetype() && truth.hasFault()) {
            return Excuse.BARE_CONTRACT;
        }
        return plan.unchecked().contains(payment) ? Excuse.REPORT_UNCHECKED : null;
    }

    /** The most that can be reserved or gone. For example, a refund of 30 counts until the product is shown its return. */
    long mostTaken(int payment, Plan plan) {
        return taken(payment, plan, Payout::mayCount);
    }

    /** The least that must be reserved or gone. An open dispute takes nothing yet. */
    long leastTaken(int payment, Plan plan) {
        return taken(
                payment,
                plan,
                payout -> payout.isLive()
                        && !payout.isOpenDispute()
                        && (payout.way == Way.TRANSFER
                                ? payout.request != null
                                : payout.statusIsTold && payout.toldAt > 0));
    }

    long mostGone(int payment) {
        return sum(payment, Payout::mayCount);
    }

    private long taken(int payment, Plan plan, Predicate<Payout> counts) {
        long reserved = truth.requestsOf(payment).stream()
                .filter(plan::isOpen)
                .mapToLong(open -> Math.max(
                        0,
                        open.cents - sum(payment, counts.and(own -> own.request == open && own.way != Way.DASHBOARD))))
                .sum();
        return reserved + sum(payment, counts);
    }

    private long sum(int payment, Predicate<Payout> which) {
        return truth.payoutsOf(payment, which).stream()
                .mapToLong(payout -> payout.cents)
                .sum();
    }
}
