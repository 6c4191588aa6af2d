package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Answer;
import dev.refundfence.simulator.Desk.Command;
import dev.refundfence.simulator.Desk.Listed;
import dev.refundfence.simulator.Desk.Page;
import dev.refundfence.simulator.Desk.Topic;
import dev.refundfence.simulator.Desk.Verb;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Decision;
import dev.refundfence.simulator.Truth.Doubt;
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
 * The people at the desk. An honest operator searches the provider's dashboard for the refund's own key, but looks for other
 * money only if the page warns of it. One operator alone may lie, and the second never signs a lie.
 */
final class Operators {

    private static final Answer REFUSED = new Answer.Refused("the operator does not try it");

    private record Proposed(Page page, Command command, long id) {}

    /** {@code foundCovered}: what {@link #findsDebtCovered} said when it was opened. The operator does not search again. */
    private record OpenPage(Page page, boolean foundCovered) {}

    private final Truth truth;
    private final Desk desk;
    private final Shop shop;
    private final MoneyJudge money;
    private final ProgressJudge progress;
    private final Workers workers;
    private final Map<Request, OpenPage> openPages = new HashMap<>();
    private final List<Proposed> proposals = new ArrayList<>();

    Operators(Truth truth, Desk desk, Shop shop, MoneyJudge money, ProgressJudge progress, Workers workers) {
        this.truth = truth;
        this.desk = desk;
        this.shop = shop;
        this.money = money;
        this.progress = progress;
        this.workers = workers;
    }

    boolean answerRequest(Move move, boolean approve) {
        Request request = move.pick(awaitingApproval());
        return request != null && answerRequest(request, approve);
    }

    /** Approves what callers are owed, and withdraws what an operator asked for. Returns whether there was any. */
    boolean answerAllRequests() {
        boolean any = false;
        for (Request request : awaitingApproval()) {
            any |= (request.asker != Asker.OPERATOR && answerRequest(request, true)) || answerRequest(request, false);
        }
        return any;
    }

    private List<Request> awaitingApproval() {
        return truth.requests(request -> request.awaitsApproval() && request.heard == Heard.ACCEPTED);
    }

    private boolean answerRequest(Request request, boolean approve) {
        if ((approve && findsDebtCovered(desk.open(request))) || !desk.answerRequest(request, approve)) {
            return false;
        }
        request.approved = approve;
        request.heard = approve ? request.heard : Heard.CANCELLED;
        return truth.say("An operator " + (approve ? "approves " : "rejects ") + request.key + ".");
    }

    boolean replace(Move move) {
        shop.listen();
        Request failed = move.pick(truth.requests(request -> request.asker == Asker.SHOP && request.heard.isUnpaid()));
        // A refusal that is not stored has no page.
        if (failed == null || desk.open(failed) == null || findsDebtCovered(desk.open(failed))) {
            return false;
        }
        Request request = shop.replace(failed);
        if (request.acceptedAt > 0) {
            answerRequest(request, true);
        }
        return true;
    }

    boolean openPage(Move move) {
        Request request = move.pick(onDesk());
        if (request == null || openPages.containsKey(request)) {
            return false;
        }
        Page page = desk.open(request);
        openPages.put(request, new OpenPage(page, findsDebtCovered(page)));
        return truth.say("An operator opens the page of " + request.key + " and leaves it open.");
    }

    /** An honest decision. If it needs a second operator, one approves {@code atOnce} or in a later move. */
    boolean decide(Move move, boolean atOnce) {
        return patiently(move, request -> decide(request, move, atOnce));
    }

    /** If the product says that it is too early, the operator comes back later and thinks again. */
    private boolean patiently(Move move, Function<Request, Answer> decision) {
        Request request = move.pick(onDesk());
        Answer answer = request == null ? REFUSED : decision.apply(request);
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
        return !(answer instanceof Answer.Refused);
    }

    private Answer decide(Request request, Move move, boolean atOnce) {
        List<Payout> own = truth.sentFor(request);
        Command command = switch (move.how()) {
            case "book" -> book(own, "");
            case "book_mistyped" -> book(own, "x");
            case "book_dashboard" -> own.isEmpty() ? book(unbookedInDashboard(request), "") : null;
            case "already_paid" -> alreadyPaid(desk.open(request), true);
            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        if (command == null) {
            return REFUSED;
        }
        OpenPage open = openPages.containsKey(request) ? openPages.get(request) : openNow(request);
        Answer answer = isHonest(open, command) ? submit(open.page(), command, atOnce) : REFUSED;
        if (isTaken(answer)) {
            openPages.remove(request);
        }
        return answer;
    }

    private OpenPage openNow(Request request) {
        Page page = desk.open(request);
        return new OpenPage(page, findsDebtCovered(page));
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
            return REFUSED;
        }
        Page page = command.verb() == Verb.DISMISS ? desk.open(request.payment()) : desk.open(request);
        Answer answer = desk.decide(page, command);
        if (isTaken(answer)) {
            record(page, command, null, "One operator, true or not, " + words(answer, page, command));
        }
        if (answer instanceof Answer.Applied) {
            applied(page, command);
            money.appliedWithoutApproval(page, command);
        }
        return answer;
    }

    /** Two operators who know the truth confirm or dismiss one outflow that our records have wrong or in doubt. */
    boolean overrule(Move move) {
        Page page = truth.hasFault() ? desk.open(truth.payment) : null;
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
        truth.doubt(request.payment(), Doubt.OPERATORS_ACT);
        return truth.fault("An operator has paid the debt of " + request.key + " by a transfer, and records that.");
    }

    List<Command> corrections(Page page) {
        List<Command> commands = new ArrayList<>();
        for (Listed outflow : page.outflows()) {
            boolean real =
                    outflow.isTransfer() || !payoutsOf(page.payment(), outflow).isEmpty();
            if (outflow.inDoubt() || (real ? !outflow.isConfirmed() : outflow.counts())) {
                commands.add(new Command(real ? Verb.CONFIRM : Verb.DISMISS, outflow.reference(), outflow.id()));
            }
        }
        return commands;
    }

    /** The live payouts that an outflow stands for. */
    List<Payout> payoutsOf(int payment, Listed outflow) {
        return truth.payoutsOf(payment, payout -> payout.isLive() && payout.id.equals(outflow.reference()));
    }

    /** Names a suspect that has really paid the debt, wholly or {@code inPart}; null if there is none. */
    Command alreadyPaid(Page page, boolean inPart) {
        return page.suspects().stream()
                .filter(suspect -> suspect.isConfirmed() && (inPart || suspect.cents() >= page.request().cents))
                .filter(suspect -> payoutsOf(page.payment(), suspect).stream()
                        .anyMatch(payout -> payout.debt == page.request().debt))
                .map(suspect -> new Command(Verb.ALREADY_PAID, null, suspect.id()))
                .findFirst()
                .orElse(null);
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
            case NOTHING_MOVED, ALREADY_PAID -> unpaid;
            case SEND_AGAIN, TRANSFER -> unpaid && !unwanted && !open.foundCovered();
            case BOTH_OWED -> !unwanted && !open.foundCovered();
            case CONFIRM, DISMISS, ACCEPT, RECORD_TRANSFER, CLOSE_DISPUTE -> false;
        };
    }

    private boolean findsDebtCovered(Page page) {
        return page.warns() && isDebtCovered(page.request());
    }

    /** Whether the debt is paid, or another request for it is under way. */
    boolean isDebtCovered(Request own) {
        shop.listen();
        return truth.gone(payout -> payout.debt == own.debt) > 0
                || !truth.requests(other -> other != own && other.debt == own.debt && !other.heard.isUnpaid())
                        .isEmpty();
    }

    private Answer submit(Page page, Command command, boolean atOnce) {
        return submit(page, command, atOnce, null);
    }

    /** {@code reason}: that of the case which they work off; null if they act on their own. */
    Answer submit(Page page, Command command, boolean atOnce, String reason) {
        Request request = page.request();
        Answer answer = desk.decide(page, command);
        if (answer instanceof Answer.LookUpFirst) {
            progress.lookUpIsDemanded(request);
        }
        if (!isTaken(answer)) {
            return answer;
        }
        record(page, command, reason, "An operator " + words(answer, page, command));
        if (command.verb() == Verb.TRANSFER && transfersFor(request).isEmpty()) {
            money.transferAccepted(request, page.warns());
            truth.transfer(request).request = request;
        }
        if (answer instanceof Answer.Waits(long proposal)) {
            proposals.add(new Proposed(page, command, proposal));
            if (atOnce) {
                approve(proposals.getLast());
            }
        } else {
            applied(page, command);
            money.appliedWithoutApproval(page, command);
        }
        return answer;
    }

    private void record(Page page, Command command, String reason, String line) {
        truth.fault(line);
        if (page.request() != null) {
            page.request().hasProposal = true;
        }
        truth.decisions.add(new Decision(page.payment(), command.verb(), reason));
        if (command.verb() == Verb.BOOK && command.id().endsWith("x")) {
            truth.doubt(page.payment(), Doubt.FALSE_INPUT);
        }
        if (reason == null) {
            truth.doubt(page.payment(), Doubt.OPERATORS_ACT);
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
        applied(proposed.page(), proposed.command());
        return truth.say("A second operator approves that for " + name(proposed.page()) + ".");
    }

    private void applied(Page page, Command command) {
        if (command.verb() == Verb.ACCEPT
                && page.differences().stream()
                        .anyMatch(open -> open.id() == command.number() && open.topic() == Topic.TOO_MUCH_PAID)) {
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
        request.hasProposal = false;
        request.closedByHand |= List.of(Verb.BOOK, Verb.NOTHING_MOVED, Verb.TRANSFER, Verb.ALREADY_PAID)
                .contains(command.verb());
        if (command.verb() == Verb.NOTHING_MOVED) {
            truth.payouts(own -> own.request == request && own.hasVanished).forEach(own -> own.statusIsTold = true);
        }
        if (command.verb() == Verb.BOTH_OWED) {
            request.owedBeside.addAll(truth.live(payout -> payout.toldAt > 0));
        }
        if (command.verb() == Verb.SEND_AGAIN) {
            request.metSilence = truth.isSilentAbout(request.payment());
        }
        for (Payout booked : truth.payouts(payout -> payout.id.equals(command.id()))) {
            booked.request = request;
            truth.tell(booked);
        }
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
                payout -> payout.way == Way.DASHBOARD && payout.debt == request.debt && payout.request == null);
    }

    List<Payout> transfersFor(Request request) {
        return truth.live(payout -> payout.way == Way.TRANSFER && payout.request == request);
    }

    /** The refunds that are listed as cases, and those that ended unpaid. */
    private List<Request> onDesk() {
        if (!truth.hasFault() && workers.plan().cases().isEmpty()) {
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
