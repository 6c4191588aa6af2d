package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Answer;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Listed;
import dev.refundfence.simulator.Desk.Page;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Payout;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Status;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/**
 * The people at the desk. An honest operator searches the provider's dashboard for the refund's own key. Operators look for other
 * refunds of the same item only before they answer "both are owed" or "already paid", so everywhere else the product must stop a
 * duplicate. One operator alone may lie, and the second never approves a lie.
 */
final class Operators {

    private static final Answer REJECTED = new Answer.Rejected("the operator does not try it");

    private record Proposed(Page page, Command command, long id) {}

    /** {@code foundCovered}: what {@link #isItemCovered} said when it was opened. The operator does not search again. */
    private record OpenPage(Page page, boolean foundCovered) {}

    private final Truth truth;
    private final Desk desk;
    private final Shop shop;
    private final Checker checker;
    private final Violations violations;
    private final Workers workers;
    private final Map<Request, OpenPage> openPages = new HashMap<>();
    private final List<Proposed> proposals = new ArrayList<>();

    Operators(Truth truth, Desk desk, Shop shop, Checker checker, Violations violations, Workers workers) {
        this.truth = truth;
        this.desk = desk;
        this.shop = shop;
        this.checker = checker;
        this.violations = violations;
        this.workers = workers;
    }

    boolean answerRequest(Move move, boolean approve) {
        Request request = move.pick(awaitingApproval());
        return request != null && answerRequest(request, approve);
    }

    /** Approves all that waits for an approval. Returns whether there was any. */
    boolean answerAllRequests() {
        boolean any = false;
        for (Request request : awaitingApproval()) {
            any |= answerRequest(request, true);
        }
        return any;
    }

    private List<Request> awaitingApproval() {
        return truth.requests(request -> request.awaitsApproval() && request.heard == Heard.ACCEPTED);
    }

    private boolean answerRequest(Request request, boolean approve) {
        if (!desk.answerRequest(request, approve)) {
            return false;
        }
        request.approved = approve;
        truth.say("An operator " + (approve ? "approves " : "rejects ") + request.key + ".");
        return approve || shop.cancelled(request);
    }

    /** An operator requests a refund in place of one that has ended unpaid. */
    boolean replace(Move move) {
        shop.listen();
        Request unpaid = move.pick(truth.requests(
                request -> request.asker == Asker.SHOP && request.heard.isUnpaid() && request.cents > 0));
        return unpaid != null && refundAtDesk(unpaid.item, unpaid.cents);
    }

    /** An operator requests a refund, and a second one approves it at once. */
    boolean refundAtDesk(int item, long cents) {
        Request request = shop.askAtDesk(item, cents);
        if (request != null) {
            approveIfAccepted(request);
        }
        return request != null;
    }

    /** An operator clicks "Create a new refund" on an unpaid refund's page. Returns whether the product accepts the amount. */
    boolean refundAnew(Request unpaid, long cents) {
        Request request = shop.submitAtDesk(unpaid.item, cents, unpaid);
        approveIfAccepted(request);
        return request.acceptedAt > 0;
    }

    private void approveIfAccepted(Request request) {
        if (request.acceptedAt > 0) {
            answerRequest(request, true);
        }
    }

    /** The customer has taken a voucher, so an operator stops the refund. */
    boolean cancel(Move move) {
        shop.listen();
        Request request =
                move.pick(truth.requests(any -> any.heard == Heard.ACCEPTED && !any.isWithdrawn && !any.isLost));
        if (request == null) {
            return false;
        }
        if (!cancel(request)) {
            checker.cancelRejected(request);
            truth.say("An operator is too late to cancel " + request.key + ".");
        }
        return true;
    }

    /** Returns whether the product has cancelled the refund. */
    boolean cancel(Request request) {
        return desk.cancel(request) && truth.say("An operator cancels " + request.key + ".") && shop.cancelled(request);
    }

    boolean openPage(Move move) {
        Request request = move.pick(onDesk());
        if (request == null || openPages.containsKey(request)) {
            return false;
        }
        openPages.put(request, openNow(request));
        return truth.say("An operator opens the page of " + request.key + " and leaves it open.");
    }

    /** An honest decision. If it needs a second operator, one approves {@code atOnce} or in a later move. */
    boolean decide(Move move, boolean atOnce) {
        return patiently(move, request -> decide(request, move, atOnce));
    }

    /** If the product says that it is too early, the operator comes back later and thinks again. */
    private boolean patiently(Move move, Function<Request, Answer> decision) {
        Request request = move.pick(onDesk());
        Answer answer = request == null ? REJECTED : decision.apply(request);
        if (answer instanceof Answer.TooEarly(Duration retryAfter)) {
            truth.say("The desk tells an operator to decide on " + request.key + " later, and that time passes.");
            workers.pass(retryAfter.plusSeconds(1));
            if (!isTaken(decision.apply(request))) {
                truth.say("  By then the decision is no longer possible.");
            }
        }
        if (answer instanceof Answer.LookUpFirst) {
            return isTaken(submit(desk.open(request), new Command(Verb.LOOK_AGAIN), true));
        }
        return !(answer instanceof Answer.Rejected);
    }

    private Answer decide(Request request, Move move, boolean atOnce) {
        List<Payout> own = truth.sentFor(request);
        Command command = switch (move.how()) {
            case "book" -> book(own, "");
            case "book_mistyped" -> book(own, "x");
            case "book_dashboard" -> own.isEmpty() ? book(unbookedInDashboard(request), "") : null;

            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        if (command == null) {
            return REJECTED;
        }
        OpenPage open = openPages.containsKey(request) ? openPages.get(request) : openNow(request);
        Answer answer = isHonest(open, command) ? submit(open.page(), command, atOnce) : REJECTED;
        if (isTaken(answer)) {
            openPages.remove(request);
        }
        return answer;
    }

    private OpenPage openNow(Request request) {
        return new OpenPage(desk.open(request), isItemCovered(request));
    }

    boolean approve(Move move) {
        Proposed proposed = move.pick(
                proposals.stream().filter(any -> any.page().request() != null).toList());
        return proposed != null
                // A transfer is made when it is recorded, so the second operator confirms a fact.
                && (proposed.command().verb() == Verb.TRANSFER
                        || isHonest(openNow(proposed.page().request()), proposed.command()))
                && approve(proposed);
    }

    /** A decision by one operator who does not care what is true. Nobody approves it. */
    boolean decideAlone(Move move) {
        return patiently(move, request -> decideAlone(request, move));
    }

    private Answer decideAlone(Request request, Move move) {
        List<Payout> own = truth.sentFor(request);
        Command command = switch (move.how()) {
            case "book_invented" -> new Command(Verb.BOOK, "re_invented", request.cents);
            case "book_too_little" -> own.isEmpty() ? null : new Command(Verb.BOOK, own.getFirst().id, 100);
            case "book_dashboard" ->
                book(
                        truth.payoutsOf(
                                request.payment(),
                                payout -> payout.isLive() && payout.way == Way.DASHBOARD && payout.request == null),
                        "");
            case "dismiss" ->
                desk.open(request).outflows().stream()
                        .map(outflow -> new Command(Verb.DISMISS, null, outflow.id()))
                        .findFirst()
                        .orElse(null);
            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        if (command == null) {
            return REJECTED;
        }
        Page page = command.verb() == Verb.DISMISS ? desk.open(request.payment()) : desk.open(request);
        Answer answer = desk.decide(page, command);
        if (isTaken(answer)) {
            record(page, command, null, "One operator, true or not, " + words(answer, page, command));
        }
        if (answer instanceof Answer.Applied) {
            requireAllowedAlone(page, command);
            truth.falseStatements.add(page.payment());
            applied(page, command);
        }
        return answer;
    }

    private void requireAllowedAlone(Page page, Command command) {
        // Every refund in a scenario is larger than the limit for acting alone.
        if (page.request() != null && command.verb() != Verb.LOOK_AGAIN) {
            violations.inAnyTier("one operator makes a decision that needs two", command.words());
        }
    }

    /** Two operators who know the truth confirm or dismiss one outflow that our records have wrong or in doubt. */
    boolean overrule(Move move) {
        Page page = truth.hasFault ? desk.open(truth.payment) : null;
        Command command = page == null ? null : move.pick(corrections(page));
        return command != null && isTaken(submit(page, command, true));
    }

    /** An operator pays an unpaid refund by a transfer without asking the product, and records that afterwards. */
    boolean transferAnyway(Move move) {
        Request request = move.pick(onDesk());
        if (request == null || !request.heard.isUnpaid() || truth.currencyMisstated) {
            return false;
        }
        var record = new Command(Verb.RECORD_TRANSFER, null, request.cents);
        // The read before it may show something new, and then the operator must look again.
        if (!isTaken(desk.decide(desk.open(request.payment()), record))) {
            desk.decide(desk.open(request.payment()), record);
        }
        truth.transfer(request);
        return truth.fault("An operator has paid the item of " + request.key + " by a transfer, and records that.");
    }

    List<Command> corrections(Page page) {
        List<Command> commands = new ArrayList<>();
        for (Listed outflow : page.outflows()) {
            boolean real = outflow.isTransfer()
                    || !payoutsOf(page.payment(), outflow).isEmpty()
                    || isDeclaredWithoutId(page, outflow);
            if (outflow.inDoubt() || (real ? !outflow.isConfirmed() : outflow.counts())) {
                commands.add(new Command(real ? Verb.CONFIRM : Verb.DISMISS, outflow.reference(), outflow.id()));
            }
        }
        return commands;
    }

    private boolean isDeclaredWithoutId(Page page, Listed outflow) {
        return outflow.reference().startsWith("local:")
                && truth.hasPayout(
                        page.payment(),
                        payout -> payout.isLive()
                                && payout.declaredAt > 0
                                && payout.cents == outflow.cents()
                                && page.outflows().stream().noneMatch(other -> payout.id.equals(other.reference())));
    }

    /** The live payouts that an outflow stands for. */
    List<Payout> payoutsOf(int payment, Listed outflow) {
        return truth.payoutsOf(payment, payout -> payout.isLive() && payout.id.equals(outflow.reference()));
    }

    /** What the customer has got for the request's item. An open dispute is not decided yet. */
    long receivedFor(Request request) {
        return truth.gone(payout -> payout.item == request.item && !payout.isOpenDispute());
    }

    private boolean isHonest(OpenPage open, Command command) {
        Request request = open.page().request();
        boolean unpaid =
                truth.sentFor(request).isEmpty() && transfersFor(request).isEmpty();

        boolean unwanted = request.heard == Heard.CANCELLED
                || (request.heard != Heard.ACCEPTED && open.page().offers().contains(Verb.SEND_AGAIN));
        return switch (command.verb()) {
            case BOOK ->
                !truth.live(payout -> List.of(payout.id, payout.id + "x").contains(command.id())
                                && payout.status == Status.PAID)
                        .isEmpty();
            case LOOK_AGAIN -> true;
            case NOTHING_MOVED -> unpaid;
            case ALREADY_PAID -> unpaid && receivedFor(request) > 0;
            case SEND_AGAIN, TRANSFER -> unpaid && !unwanted;
            case BOTH_OWED -> !unwanted && !open.foundCovered();
            case CONFIRM, DISMISS, ACCEPT, RECORD_TRANSFER, CLOSE_DISPUTE -> false;
        };
    }

    /** Whether the item is paid, or another request for it is under way. */
    boolean isItemCovered(Request own) {
        shop.listen();
        return truth.gone(payout -> payout.item == own.item) > 0
                || !truth.requests(other -> other != own && other.item == own.item && !other.heard.isUnpaid())
                        .isEmpty();
    }

    private Answer submit(Page page, Command command, boolean atOnce) {
        return submit(page, command, atOnce, null);
    }

    /** {@code reason}: that of the case which they work off; null if they act on their own. */
    Answer submit(Page page, Command command, boolean atOnce, String reason) {
        Request request = page.request();
        Answer answer = desk.decide(page, command);

        if (!isTaken(answer)) {
            return answer;
        }
        record(page, command, reason, "An operator " + words(answer, page, command));
        if (command.verb() == Verb.TRANSFER && transfersFor(request).isEmpty()) {
            checker.manualPayoutStarts(request);
            truth.transfer(request).request = request;
        }
        if (answer instanceof Answer.Waits(long proposal)) {
            proposals.add(new Proposed(page, command, proposal));
            if (atOnce) {
                approve(proposals.getLast());
            }
        } else {
            requireAllowedAlone(page, command);
            applied(page, command);
        }
        return answer;
    }

    private void record(Page page, Command command, String reason, String line) {
        truth.fault(line);
        truth.decisions.add(reason == null ? "own initiative" : reason);
        if (command.verb() == Verb.BOOK && command.id().endsWith("x")) {
            truth.falseStatements.add(page.payment());
        }
        if (reason == null) {
            truth.interventions.add(page.payment());
        }
    }

    static boolean isTaken(Answer answer) {
        return answer instanceof Answer.Applied || answer instanceof Answer.Waits;
    }

    private boolean approve(Proposed proposed) {
        if (!desk.approve(proposed.id())) {
            return false;
        }
        proposals.remove(proposed);
        truth.say("A second operator approves that for " + name(proposed.page()) + ".");
        applied(proposed.page(), proposed.command());
        return true;
    }

    private void applied(Page page, Command command) {
        if (command.verb() == Verb.ACCEPT
                && page.differences().stream()
                        .anyMatch(open -> open.id() == command.number()
                                && Desk.isOverpayment(open.reason().word()))) {
            truth.payoutsOf(
                            page.payment(),
                            payout -> payout.toldAt > 0
                                    || page.outflows().stream()
                                            .anyMatch(
                                                    listed -> listed.reference().equals(payout.id)))
                    .forEach(payout -> payout.wasInAcceptedCase = true);
        }
        Request request = page.request();
        if (request == null) {
            truth.live(payout -> payout.id.equals(command.id())).forEach(truth::tell);
            return;
        }

        request.closedByHand |= List.of(Verb.BOOK, Verb.NOTHING_MOVED, Verb.TRANSFER, Verb.ALREADY_PAID)
                .contains(command.verb());
        if (command.verb() == Verb.NOTHING_MOVED) {
            truth.payouts(own -> own.request == request && own.hasVanished).forEach(own -> own.statusIsTold = true);
        }
        if (command.verb() == Verb.ALREADY_PAID) {
            refundDifference(request);
        }
        for (Payout booked : truth.payouts(payout -> payout.id.equals(command.id()))) {
            booked.request = request;
            truth.tell(booked);
        }
    }

    /** For example, support has refunded 25 of the 30 that the shop requests. Operators then refund the other 5 at the desk. */
    private void refundDifference(Request request) {
        long difference = Math.min(stillOwed(request), desk.refundable(request.payment()));
        if (difference > 0) {
            approveIfAccepted(shop.submitAtDesk(request.item, difference, null));
        }
    }

    /** What is left of the request after the money that the customer has for its item, and other requests that are under way. */
    long stillOwed(Request request) {
        long underWay = truth.asked(
                request.payment(),
                other -> other != request
                        && other.item == request.item
                        && other.heard == Heard.ACCEPTED
                        && truth.sentFor(other).isEmpty());
        return request.cents - receivedFor(request) - underWay;
    }

    private static String name(Page page) {
        return page.request() == null ? "payment " + page.payment() : page.request().key;
    }

    private static Command book(List<Payout> payouts, String typo) {
        return payouts.isEmpty()
                ? null
                : new Command(Verb.BOOK, payouts.getFirst().id + typo, payouts.getFirst().cents);
    }

    private List<Payout> unbookedInDashboard(Request request) {
        return truth.live(
                payout -> payout.way == Way.DASHBOARD && payout.item == request.item && payout.request == null);
    }

    List<Payout> transfersFor(Request request) {
        return truth.live(payout -> payout.way == Way.TRANSFER && payout.request == request);
    }

    /** The refunds that are listed as cases, and those that ended unpaid. */
    private List<Request> onDesk() {
        if (!truth.hasFault && workers.plan().cases().isEmpty()) {
            return List.of();
        }
        shop.listen();
        List<String> listed =
                workers.plan().cases().stream().map(Desk.Case::key).toList();
        return truth.requests(request -> listed.contains(request.key)
                || (request.acceptedAt > 0 && (request.heard == Heard.FAILED || request.heard == Heard.RETURNED)));
    }

    private static String words(Answer answer, Page page, Command command) {
        return (answer instanceof Answer.Applied ? "decides" : "proposes") + " for " + name(page) + ": "
                + command.words() + ".";
    }
}
