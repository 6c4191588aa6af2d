package dev.refundfence.simulator;

import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.simulator.Desk.Answer;
import dev.refundfence.simulator.Desk.Command;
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
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The people at the desk. An honest operator searches the provider's dashboard for the refund's own key, but looks for other
 * money only if the page warns of it. One operator alone may lie, and the second never signs a lie.
 */
final class Operators {

    private static final Answer REFUSED = new Answer.Refused();

    private record Proposed(Request request, Command command, long id) {}

    private final Truth truth;
    private final Desk desk;
    private final Shop shop;
    private final Judge judge;
    private final Consumer<Duration> timePasses;
    private final Map<Request, Page> openPages = new HashMap<>();
    /** What {@link #findsDebtCovered} said when each of those pages was opened. The operator does not search again. */
    private final Map<Page, Boolean> foundCovered = new IdentityHashMap<>();

    private final List<Proposed> proposals = new ArrayList<>();
    private List<Request> onDesk;

    Operators(Truth truth, Desk desk, Shop shop, Judge judge, Consumer<Duration> timePasses) {
        this.timePasses = timePasses;
        this.truth = truth;
        this.desk = desk;
        this.shop = shop;
        this.judge = judge;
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
        if (failed == null || desk.open(failed).standing() == null || findsDebtCovered(desk.open(failed))) {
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
        Page page = new Page(request, desk.open(request).standing());
        openPages.put(request, page);
        foundCovered.put(page, findsDebtCovered(page));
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
            timePasses.accept(retryAfter.plusSeconds(1));
            if (!isTaken(decision.apply(request))) {
                truth.say("  By then the decision is no longer possible.");
            }
        }
        if (answer instanceof Answer.LookUpFirst) {
            return isTaken(submit(desk.open(request), new Command(Verb.LOOK_AGAIN), true));
        }
        return !answer.equals(REFUSED);
    }

    private Answer decide(Request request, Move move, boolean atOnce) {
        List<Payout> own = truth.sentFor(request);
        Command command = switch (move.how()) {
            case "book" -> book(own, "");
            case "book_mistyped" -> book(own, "x");
            case "book_dashboard" -> own.isEmpty() ? book(unbookedInDashboard(request), "") : null;
            case "already_paid" -> alreadyPaid(desk.open(request));
            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        if (command == null) {
            return REFUSED;
        }
        Page page = openPages.containsKey(request) ? openPages.get(request) : desk.open(request);
        Answer answer = isHonest(page, command) ? submit(page, command, atOnce) : REFUSED;
        if (isTaken(answer)) {
            openPages.remove(request);
        }
        return answer;
    }

    boolean approve(Move move) {
        Proposed proposed = move.pick(proposals);
        return proposed != null
                // A transfer is made when it is recorded, so the second operator confirms a fact.
                && (proposed.command().verb() == Verb.TRANSFER
                        || isHonest(desk.open(proposed.request()), proposed.command()))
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
                book(truth.live(payout -> payout.way == Way.DASHBOARD && payout.request == null), "");
            case "dismiss" ->
                desk.open(request).standing().outflows().stream()
                        .map(outflow -> new Command(Verb.DISMISS, null, outflow.id()))
                        .findFirst()
                        .orElse(null);
            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        Answer answer = command == null
                ? REFUSED
                : desk.decide(desk.open(command.verb() == Verb.DISMISS ? null : request), command);
        if (isTaken(answer)) {
            truth.fault("One operator, true or not, " + words(answer, request, command));
        }
        if (answer instanceof Answer.Applied) {
            applied(request, command);
            judge.decidedAlone(request, command);
        }
        return answer;
    }

    /** Two operators who know the truth confirm or dismiss one outflow that our records have wrong or in doubt. */
    boolean overrule(Move move) {
        Page page = truth.hasFault() ? desk.open(null) : null;
        Command command = page == null || page.standing() == null ? null : move.pick(corrections(page));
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
        if (!isTaken(desk.decide(desk.open(null), record))) {
            desk.decide(desk.open(null), record);
        }
        truth.tell(truth.pay(Way.TRANSFER, request.debt, request.cents, Status.PAID));
        return truth.fault("An operator has paid the debt of " + request.key + " by a transfer, and records that.");
    }

    List<Command> corrections(Page page) {
        List<Command> commands = new ArrayList<>();
        for (PaymentBooks.Entry outflow : page.standing().outflows()) {
            boolean real = outflow.kind() == Outflow.Kind.TRANSFER
                    || !payoutsOf(outflow).isEmpty();
            if (outflow.inDoubt() || outflow.state() != (real ? Outflow.State.CONFIRMED : Outflow.State.REVERSED)) {
                commands.add(new Command(real ? Verb.CONFIRM : Verb.DISMISS, outflow.reference(), outflow.id()));
            }
        }
        return commands;
    }

    List<Payout> payoutsOf(PaymentBooks.Entry outflow) {
        return truth.live(payout -> payout.id.equals(outflow.reference()));
    }

    boolean close(Request request) {
        List<Payout> own = truth.live(payout -> payout.isRefund() && payout.request == request);
        Page page = desk.open(request);
        Command command = !own.isEmpty()
                ? book(own, "")
                : !transfersFor(request).isEmpty()
                        ? new Command(Verb.TRANSFER)
                        : Objects.requireNonNullElse(
                                request.heard == Heard.ACCEPTED ? alreadyPaid(page) : null,
                                new Command(Verb.NOTHING_MOVED));
        Answer answer = submit(page, command, true);
        if (answer.equals(REFUSED) && command.verb() == Verb.NOTHING_MOVED && request.heard == Heard.PAID_ANOTHER_WAY) {
            // The money that closed it is missing, so it is owed beside any later refund.
            answer = submit(page, new Command(Verb.BOTH_OWED), true);
        }
        return answer instanceof Answer.TooEarly
                || isTaken(
                        answer instanceof Answer.LookUpFirst
                                ? submit(page, new Command(Verb.LOOK_AGAIN), true)
                                : answer);
    }

    /** Names a suspect that has really paid the debt; null if there is none. */
    private Command alreadyPaid(Page page) {
        return page.standing().suspects().stream()
                .filter(suspect -> suspect.state() == Outflow.State.CONFIRMED)
                .filter(suspect -> payoutsOf(suspect).stream().anyMatch(payout -> payout.debt == page.request().debt))
                .map(suspect -> new Command(Verb.ALREADY_PAID, null, suspect.id()))
                .findFirst()
                .orElse(null);
    }

    private boolean isHonest(Page page, Command command) {
        boolean nothingSent = truth.sentFor(page.request()).isEmpty();
        boolean noTransfer = transfersFor(page.request()).isEmpty();
        return switch (command.verb()) {
            case BOOK ->
                !truth.live(payout -> command.id().startsWith(payout.id) && payout.status == Status.PAID)
                        .isEmpty();
            case LOOK_AGAIN -> true;
            case NOTHING_MOVED -> nothingSent && noTransfer;
            case SEND_AGAIN, TRANSFER -> nothingSent && noTransfer && !findsDebtCovered(page);
            case BOTH_OWED -> !findsDebtCovered(page);
            case ALREADY_PAID -> nothingSent && noTransfer;
            case CONFIRM, DISMISS, ACCEPT, RECORD_TRANSFER -> false;
        };
    }

    private boolean findsDebtCovered(Page page) {
        Request own = page.request();
        if (foundCovered.containsKey(page)) {
            return foundCovered.get(page);
        }
        if (!page.warns()) {
            return false;
        }
        shop.listen();
        return truth.gone(payout -> payout.debt == own.debt) > 0
                || !truth.requests(other -> other != own && other.debt == own.debt && !other.heard.isUnpaid())
                        .isEmpty();
    }

    Answer submit(Page page, Command command, boolean atOnce) {
        Request request = page.request();
        Answer answer = desk.decide(page, command);
        if (!isTaken(answer)) {
            return answer;
        }
        truth.fault("An operator " + words(answer, request, command));
        if (command.verb() == Verb.TRANSFER && transfersFor(request).isEmpty()) {
            judge.transferAccepted(request, page.warns());
            Payout transfer = truth.pay(Way.TRANSFER, request.debt, request.cents, Status.PAID);
            transfer.request = request;
            truth.tell(transfer);
        }
        if (answer instanceof Answer.Waits(long proposal)) {
            proposals.add(new Proposed(request, command, proposal));
            if (atOnce) {
                approve(proposals.getLast());
            }
        } else {
            applied(request, command);
        }
        return answer;
    }

    static boolean isTaken(Answer answer) {
        return answer instanceof Answer.Applied || answer instanceof Answer.Waits;
    }

    private boolean approve(Proposed proposed) {
        if (!desk.approve(proposed.id())) {
            return false;
        }
        proposals.remove(proposed);
        applied(proposed.request(), proposed.command());
        return truth.say("A second operator approves that for " + name(proposed.request()) + ".");
    }

    private void applied(Request request, Command command) {
        if (request == null) {
            truth.live(payout -> payout.id.equals(command.id())).forEach(truth::tell);
            return;
        }
        request.closedByHand |= List.of(Verb.BOOK, Verb.NOTHING_MOVED, Verb.TRANSFER, Verb.ALREADY_PAID)
                .contains(command.verb());
        for (Payout booked : truth.payouts(payout -> payout.id.equals(command.id()))) {
            booked.request = request;
            truth.tell(booked);
        }
    }

    private static String name(Request request) {
        return request == null ? "the payment" : request.key;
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

    private List<Payout> transfersFor(Request request) {
        return truth.live(payout -> payout.way == Way.TRANSFER && payout.request == request);
    }

    /** The refunds that are listed as cases, and those that ended unpaid. A story without a fault has none, or breaks M7. */
    private List<Request> onDesk() {
        if (onDesk == null && truth.hasFault() && !truth.requests.isEmpty()) {
            shop.listen();
            List<String> listed = desk.cases().stream().map(Desk.Case::key).toList();
            onDesk = truth.requests(request ->
                    listed.contains(request.key) || request.heard == Heard.FAILED || request.heard == Heard.RETURNED);
        }
        return onDesk == null ? List.of() : onDesk;
    }

    /** The list is read again after the workers have run. */
    void forgetList() {
        onDesk = null;
    }

    private static String words(Answer answer, Request request, Command command) {
        return (answer instanceof Answer.Applied ? "decides" : "proposes") + " for " + name(request) + ": "
                + command.words() + ".";
    }
}
