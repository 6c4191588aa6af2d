package dev.refundfence.simulator;

import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.CaseReason;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Page;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import java.util.List;

/**
 * Two operators who know the whole truth, at the end of a story.
 *
 * @param canAsk whether the product can look any refund up
 */
record CaseClosers(Truth truth, Desk desk, Operators operators, boolean canAsk) {

    /** Takes one step on each case. Returns whether they changed anything. */
    boolean closeCases(List<Desk.Case> cases) {
        boolean any = false;
        for (Desk.Case open : cases) {
            if (open.proposal() != null) {
                desk.reject(open.proposal());
                any = true;
            }
        }
        for (Command correction : operators.corrections(desk.open(null))) {
            any |= Operators.isTaken(operators.submit(desk.open(null), correction, true));
        }
        if (!any) {
            any = acceptPending(desk.open(null));
        }
        if (!any) {
            for (Desk.Case open : cases) {
                any |= open.key() != null && operators.close(truth.request(open.key()));
            }
        }
        Page page = desk.open(null);
        // They accept only what no decision can put right: two payouts that are both real, or records that they have
        // checked.
        return any
                || page.standing().cases().stream()
                        .filter(open -> open.reason() == CaseReason.PAID_TWICE
                                || open.reason() == CaseReason.EXCEEDS_CAPTURED
                                || open.reason() == CaseReason.PAYMENT_UNREAD)
                        .anyMatch(open -> Operators.isTaken(
                                operators.submit(page, new Command(Verb.ACCEPT, null, open.id()), true)));
    }

    /** They accept a refund that is really on its way, or that has arrived where the product cannot find that out. */
    private boolean acceptPending(Page page) {
        List<PaymentBooks.Entry> pending = page.standing().outflows().stream()
                .filter(outflow -> outflow.proven() == ReportedRefund.Status.PENDING)
                .filter(outflow -> operators.payoutsOf(outflow).stream()
                        .anyMatch(payout -> payout.status == Status.PENDING || !canAsk))
                .toList();
        return page.standing().cases().stream()
                .filter(open -> !open.accepted() && open.reason() == CaseReason.NOT_PAID_AFTER_ALL)
                .filter(open ->
                        pending.stream().anyMatch(outflow -> hasPaid(outflow, truth.request(open.operationKey()))))
                .anyMatch(open ->
                        Operators.isTaken(operators.submit(page, new Command(Verb.ACCEPT, null, open.id()), true)));
    }

    private boolean hasPaid(PaymentBooks.Entry outflow, Request request) {
        return request.key.equals(outflow.operationKey())
                || (request.heard == Heard.PAID_ANOTHER_WAY
                        && operators.payoutsOf(outflow).stream().anyMatch(payout -> payout.debt == request.debt));
    }
}
