package dev.refundfence.simulator;

import dev.refundfence.engine.situation.rules.Action;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.simulator.Desk.Answer;
import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Difference;
import dev.refundfence.simulator.Desk.Listed;
import dev.refundfence.simulator.Desk.Page;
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
import java.util.function.Predicate;

/**
 * Two operators who know the whole truth, and work off the inbox by taking the next step that the desk names. They make one decision at a time and then let the workers run, so that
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
    boolean step(List<Case> entries) {
        List<Case> proposed = entries.stream()
                .filter(open -> open.proposal() != null && open.isCase())
                .toList();
        proposed.forEach(open -> desk.reject(open.proposal()));
        return !proposed.isEmpty()
                || entries.stream().anyMatch(this::followAdvice)
                || entries.stream().anyMatch(this::lastResort);
    }

    private boolean followAdvice(Case open) {
        if (open.key() == null) {
            return correctPayment(open);
        }
        Request request = truth.request(open.key());
        Situation told = desk.situation(request);
        truth.say("  The desk says of %s: %s, %s.".formatted(request.key, told.status(), told.next()));
        return switch (told.next()) {
            case DECIDE, DECIDE_LATER, RECORD_AS_REFUNDED, RECORD_AS_PAID_OUT -> answer(open, request, told);
            case SETTLE_PAYOUT, CONFIRM_OTHER_MONEY -> correctPayment(open);
            case RESOLVE_CASE, DECIDE_AGAIN -> correctPayment(open) || answer(open, request, told);
            case ADD_FUNDS -> released.add(open) ? topUp(open) : answer(open, request, told);
            case REFUND_ANEW, REFUND_AFTER_RETURN, REFUND_AFTER_DISPUTE, REFUND_DIFFERENCE, REFUND_REST ->
                isOwed(request, told)
                        ? operators.refundAnew(request, told.owed().minor())
                        : markHandled(request, told);
            case CHECK_OTHER_MONEY, NOTHING_LEFT, ASK_SHOP_TO_REFUND -> markHandled(request, told);
            default -> false;
        };
    }

    private boolean topUp(Case open) {
        desk.reportTopUp();
        truth.decisions.add(open.reason());
        return truth.say("An operator reports a top-up.");
    }

    /** They try one new refund. If that fails too, they settle with the customer outside the product. */
    private boolean isOwed(Request request, Situation told) {
        return request.madeFrom == null
                && request.asker != Truth.Asker.STRANGER
                && !truth.isWithdrawn(request.key)
                && !request.inKronur
                && operators.stillOwed(request) >= told.owed().minor();
    }

    private boolean markHandled(Request request, Situation told) {
        return told.offers(Action.MARK_HANDLED)
                && desk.markHandled(request)
                && truth.say("An operator marks " + request.key + " as handled.");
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

    /** On the payment's page, they confirm what is real and dismiss the rest. */
    private boolean correctPayment(Case open) {
        Page page = desk.open(open.payment());
        return operators.corrections(page).stream().anyMatch(correction -> decide(page, correction, open.reason()))
                || acceptPending(open);
    }

    /**
     * They choose the true one among the decisions on the refund's page. If that is unavailable, the page says why, and they wait, look
     * the refund up or correct the payment.
     */
    private boolean answer(Case open, Request request, Situation told) {
        Page page = desk.open(request);
        List<Payout> own = truth.live(payout -> payout.isRefund() && payout.request == request);
        Predicate<Command> choose = command -> {
            Resolution wanted = command.verb().resolution;
            boolean isOffered = told.decisions().stream().anyMatch(offered -> offered.resolution() == wanted);
            boolean isBlocked = told.blocked().stream().anyMatch(blocked -> blocked.resolution() == wanted);
            return ((isOffered || isBlocked) && decide(page, command, open.reason()))
                    || (isBlocked && correctPayment(open));
        };
        if (!own.isEmpty()) {
            // Adyen pays a failed refund under a new id, which differs from the first booking for good.
            return (own.getFirst().revivals > 0
                            && request.heard == Heard.SUCCEEDED
                            && accept(open, CaseReason.RECORDED_REFUND_MISMATCH))
                    || choose.test(new Command(Verb.BOOK, own.getFirst().id, own.getFirst().cents));
        }
        if (!operators.transfersFor(request).isEmpty()) {
            return choose.test(new Command(Verb.TRANSFER));
        }
        boolean isWanted = request.heard == Heard.ACCEPTED && !request.isWithdrawn;
        if (isWanted && operators.receivedFor(request) > 0 && choose.test(new Command(Verb.ALREADY_PAID))) {
            return true;
        }
        if (isWanted && hasTwin(request) && told.offers(Action.CANCEL) && operators.cancel(request)) {
            return truth.decisions.add(open.reason());
        }
        Verb release = page.offers().contains(Verb.SEND_AGAIN) ? Verb.SEND_AGAIN : Verb.BOTH_OWED;
        boolean isOwed = isWanted && !operators.isItemCovered(request) && released.add(open);
        // If the money that closed a refund is missing, it is owed beside any later refund.
        return (isOwed && choose.test(new Command(release)))
                || choose.test(new Command(Verb.NOTHING_MOVED))
                || (request.heard == Heard.PAID_ANOTHER_WAY && choose.test(new Command(Verb.BOTH_OWED)));
    }

    /** Whether another requester's refund for the same item is open too. */
    private boolean hasTwin(Request request) {
        return !truth.requests(other -> other != request && other.item == request.item && other.heard == Heard.ACCEPTED)
                .isEmpty();
    }

    /** They accept only what no decision can put right, such as two payouts that are both real. Or they ask the provider again. */
    private boolean lastResort(Case open) {
        return accept(open, CaseReason.PAID_TWICE, CaseReason.EXCEEDS_CAPTURED, CaseReason.PAYMENT_UNREAD)
                || (open.key() != null
                        && lookedUp.add(open)
                        && decide(desk.open(truth.request(open.key())), new Command(Verb.LOOK_AGAIN), open.reason()));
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
                .filter(difference -> difference.reason() == CaseReason.NOT_PAID_AFTER_ALL)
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

    private boolean accept(Case open, CaseReason... reasons) {
        Page page = desk.open(open.payment());
        return page.differences().stream()
                .filter(difference -> List.of(reasons).contains(difference.reason()))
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
