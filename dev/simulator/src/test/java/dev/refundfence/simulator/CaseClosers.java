package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Answer;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Difference;
import dev.refundfence.simulator.Desk.Listed;
import dev.refundfence.simulator.Desk.Page;
import dev.refundfence.simulator.Desk.Topic;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Two operators who know the whole truth, and work off the list. They make one decision at a time and then let the workers run, so that
 * their decisions can be counted.
 */
final class CaseClosers {

    private final Truth truth;
    private final Desk desk;
    private final Operators operators;
    private final Workers workers;
    private final boolean canLookUp;

    /** A refund that comes back after its release is not released for the same reason again. */
    private final Set<Case> released = new HashSet<>();

    private final Set<Case> lookedUp = new HashSet<>();

    CaseClosers(Truth truth, Scenario scenario, Desk desk, Operators operators, Workers workers) {
        this.truth = truth;
        this.desk = desk;
        this.operators = operators;
        this.workers = workers;
        canLookUp = scenario.contract().lookup().findsRefundsMadeElsewhere();
    }

    /** Takes one step. Returns false if there is none that they can take. */
    boolean step(List<Case> cases) {
        List<Case> proposed =
                cases.stream().filter(open -> open.proposal() != null).toList();
        proposed.forEach(open -> desk.reject(open.proposal()));
        return !proposed.isEmpty()
                || cases.stream().anyMatch(this::decideReview)
                || cases.stream().anyMatch(this::endPending)
                || cases.stream().anyMatch(this::correctOutflow)
                || cases.stream().anyMatch(this::acceptPending)
                || cases.stream().anyMatch(open -> open.key() != null && close(open))
                || cases.stream().anyMatch(this::acceptRealPayouts)
                || cases.stream().anyMatch(open -> accept(open, Topic.UNREAD))
                || cases.stream().anyMatch(this::lookAgain);
    }

    /** Closes a dispute that has ended although the product has not heard so. Returns whether they could. */
    boolean closeDispute(int payment) {
        return truth.payoutsOf(payment, payout -> payout.way == Way.DISPUTE).stream()
                .anyMatch(dispute -> {
                    var close = new Command(Verb.CLOSE_DISPUTE, dispute.id, dispute.isLive() ? dispute.cents : 0);
                    boolean closed = decide(desk.open(payment), close, "disputed");
                    dispute.statusIsTold |= closed;
                    return closed;
                });
    }

    /** A refund in review comes first, unless our records must be corrected before it can be decided. */
    private boolean decideReview(Case open) {
        Page page = open.key() == null ? null : desk.open(truth.request(open.key()));
        return page != null
                && page.offers().contains(Verb.LOOK_AGAIN)
                && (!truth.sentFor(page.request()).isEmpty()
                        || operators.corrections(desk.open(open.payment())).isEmpty())
                && close(open);
    }

    /** They see at the provider that a refund has failed whose last webhook never came. */
    private boolean endPending(Case open) {
        Page page = open.key() == null ? null : desk.open(truth.request(open.key()));
        return page != null
                && page.offers().contains(Verb.LOOK_AGAIN)
                && page.outflows().stream().anyMatch(outflow -> outflow.counts() && outflow.isPending())
                && truth.live(payout -> payout.request == page.request()).isEmpty()
                && decide(page, new Command(Verb.NOTHING_MOVED), open.reason());
    }

    private boolean correctOutflow(Case open) {
        Page page = desk.open(open.payment());
        return operators.corrections(page).stream().anyMatch(correction -> decide(page, correction, open.reason()));
    }

    private boolean close(Case open) {
        Request request = truth.request(open.key());
        Page page = desk.open(request);
        List<Payout> own = truth.live(payout -> payout.isRefund() && payout.request == request);
        if (!own.isEmpty()) {
            Command booking = new Command(Verb.BOOK, own.getFirst().id, own.getFirst().cents);
            // Adyen pays a failed refund under a new id, which differs from the first booking for good.
            return own.getFirst().revivals > 0
                            && request.heard == Heard.SUCCEEDED
                            && open.topic() == Topic.RECORDED_REFUND_MISMATCH
                    ? accept(open, Topic.RECORDED_REFUND_MISMATCH)
                    : decide(page, booking, open.reason());
        }
        if (!operators.transfersFor(request).isEmpty()) {
            return decide(page, new Command(Verb.TRANSFER), open.reason());
        }
        boolean isWanted = request.heard == Heard.ACCEPTED && !request.isWithdrawn;
        if (isWanted
                && operators.receivedFor(request) > 0
                && decide(page, new Command(Verb.ALREADY_PAID), open.reason())) {
            return true;
        }
        if (isWanted && hasTwin(request) && operators.cancel(request)) {
            return truth.decisions.add(open.reason());
        }
        // If the money that closed a refund is missing, it is owed beside any later refund.
        return (isWanted && release(open, page))
                || decide(page, new Command(Verb.NOTHING_MOVED), open.reason())
                || (request.heard == Heard.PAID_ANOTHER_WAY
                        && decide(page, new Command(Verb.BOTH_OWED), open.reason()));
    }

    /** Whether another requester's refund for the same item is open too. */
    private boolean hasTwin(Request request) {
        return !truth.requests(other -> other != request && other.item == request.item && other.heard == Heard.ACCEPTED)
                .isEmpty();
    }

    /** The last resort, as when a refund has appeared since the product last read the payment. */
    private boolean lookAgain(Case open) {
        return open.key() != null
                && lookedUp.add(open)
                && decide(desk.open(truth.request(open.key())), new Command(Verb.LOOK_AGAIN), open.reason());
    }

    /** Lets a refund be sent that is still owed, and was stopped only as a precaution. */
    private boolean release(Case open, Page page) {
        Verb verb = switch (open.topic()) {
            case POSSIBLE_DUPLICATE -> Verb.BOTH_OWED;
            case FIX_AND_RESEND, DATA_LOSS -> Verb.SEND_AGAIN;
            default -> null;
        };
        return verb != null
                && !operators.isItemCovered(page.request())
                && released.add(open)
                && decide(page, new Command(verb), open.reason());
    }

    /** They accept a refund that is really on its way, or that has arrived where the product cannot find that out. */
    private boolean acceptPending(Case open) {
        Page page = desk.open(open.payment());
        List<Listed> pending = page.outflows().stream()
                .filter(Listed::isPending)
                .filter(outflow -> operators.payoutsOf(page.payment(), outflow).stream()
                        .anyMatch(payout -> payout.status == Status.PENDING || !canLookUp))
                .toList();
        return page.differences().stream()
                .filter(difference -> difference.topic() == Topic.NOT_PAID_AFTER_ALL)
                .filter(difference ->
                        pending.stream().anyMatch(outflow -> hasPaid(outflow, truth.request(difference.key()))))
                .anyMatch(difference -> accept(page, difference, open));
    }

    private boolean hasPaid(Listed outflow, Request request) {
        return request.key.equals(outflow.key())
                || (request.heard == Heard.PAID_ANOTHER_WAY
                        && operators.payoutsOf(request.payment(), outflow).stream()
                                .anyMatch(payout -> payout.item == request.item));
    }

    /** They accept only what no decision can put right: two payouts that are both real. */
    private boolean acceptRealPayouts(Case open) {
        return accept(open, Topic.TOO_MUCH_PAID);
    }

    private boolean accept(Case open, Topic topic) {
        Page page = desk.open(open.payment());
        return page.differences().stream()
                .filter(difference -> difference.topic() == topic)
                .anyMatch(difference -> accept(page, difference, open));
    }

    private boolean accept(Page page, Difference difference, Case open) {
        return decide(page, new Command(Verb.ACCEPT, null, difference.id()), open.reason());
    }

    /** Returns whether the decision was taken, or they have done what the product asks for first. */
    private boolean decide(Page page, Command command, String reason) {
        Answer answer = operators.submit(page, command, true, reason);
        if (answer instanceof Answer.Rejected(String why)) {
            truth.say("  The desk rejects \"" + command.words() + "\": " + why + ".");
        }
        if (answer instanceof Answer.TooEarly(Duration retryAfter)) {
            released.clear();
            workers.pass(retryAfter.plusSeconds(1));
            return true;
        }
        return Operators.isTaken(
                answer instanceof Answer.LookUpFirst
                        ? operators.submit(page, new Command(Verb.LOOK_AGAIN), true, reason)
                        : answer);
    }
}
