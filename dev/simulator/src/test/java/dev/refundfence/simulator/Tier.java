package dev.refundfence.simulator;

import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The tiers of docs/explanation/failure-model.md. A payment's tier depends only on what the scenario has done to it so far. */
enum Tier {
    ROUTINE,
    EXCEPTIONAL,
    EVERYTHING_ELSE;

    static Tier of(Truth truth, int payment) {
        int events = unrelatedEvents(truth, payment).size();
        if (events > 1
                || truth.falseStatements.contains(payment)
                || truth.hasPayout(payment, payout -> payout.isRefund() && payout.revivals > 0)
                || isRefundedExternallyTwice(truth, payment)) {
            return EVERYTHING_ELSE;
        }
        return events == 1 || involvesPeople(truth, payment) ? EXCEPTIONAL : ROUTINE;
    }

    /**
     * Events about the same item are related, and count once. For example, the refund of a jacket fails, and support then refunds the
     * jacket in the dashboard.
     */
    private static Set<String> unrelatedEvents(Truth truth, int payment) {
        Set<String> events = new HashSet<>(truth.events(payment));
        for (Payout payout : truth.payoutsOf(payment, Tier::isExceptional)) {
            events.add(eventAbout(truth, payout.item));
        }
        for (Request request : truth.requestsOf(payment)) {
            if (request.wasDeclined) {
                events.add(eventAbout(truth, request.item));
            }
        }
        return events;
    }

    /** All that the shop's old system has refunded is one event: the shop has a history. */
    private static String eventAbout(Truth truth, int item) {
        boolean isHistory = !truth.payouts(payout -> payout.item == item && payout.oldKey != null)
                .isEmpty();
        return isHistory ? "history" : "item " + item;
    }

    /** A decline that follows from another event, such as a dispute, is not an event of its own. */
    private static boolean isExceptional(Payout payout) {
        return payout.way == Way.SENT
                ? payout.rejection == null && (payout.status == Status.FAILED || payout.cents != payout.request.cents)
                : payout.isExternal();
    }

    private static boolean isRefundedExternallyTwice(Truth truth, int payment) {
        List<Payout> external = truth.payoutsOf(payment, Payout::isExternal);
        return external.stream().map(payout -> payout.item).distinct().count() < external.size();
    }

    /**
     * A second requester, the shop's dispute mark and an operator's own initiative may need a person, as in tier 2. They do not count
     * towards tier 3, so the product must handle them together with one exceptional event.
     */
    private static boolean involvesPeople(Truth truth, int payment) {
        long requesters = truth.requestsOf(payment).stream()
                .map(request -> request.requester)
                .distinct()
                .count();
        return requesters > 1 || truth.interventions.contains(payment);
    }
}
