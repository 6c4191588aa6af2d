package dev.refundfence.simulator;

import static dev.refundfence.simulator.Truth.euros;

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
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    private final List<Proposed> proposals = new ArrayList<>();
    private List<Request> onDesk;
    private boolean paused;

    Operators(Truth truth, Desk desk, Shop shop, Judge judge, Consumer<Duration> timePasses) {
        this.timePasses = timePasses;
        this.truth = truth;
        this.desk = desk;
        this.shop = shop;
        this.judge = judge;
    }

    boolean pause(Move move) {
        if (paused) {
            return false;
        }
        paused = true;
        desk.setPause(true, move.how());
        return truth.say("An operator pauses sends, and writes \"" + move.how() + "\" as the reason.");
    }

    boolean resume() {
        if (!paused) {
            return false;
        }
        paused = false;
        desk.setPause(false, "over");
        return truth.say("An operator resumes sends.");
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

    boolean openPage(Move move) {
        Request request = move.pick(onDesk());
        return request != null
                && openPages.putIfAbsent(request, desk.open(request)) == null
                && truth.say("An operator opens the page of " + request.key + " and leaves it open.");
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
        return !answer.equals(REFUSED);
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
            default -> new Command(Verb.valueOf(move.how().toUpperCase(Locale.ROOT)));
        };
        Answer answer = command == null ? REFUSED : desk.decide(desk.open(request), command);
        if (isTaken(answer)) {
            truth.fault("One operator, true or not, " + words(answer, request, command));
        }
        if (answer instanceof Answer.Applied) {
            applied(request, command);
            judge.decidedAlone(request, command);
        }
        return answer;
    }

    /** Two operators who know the whole truth do what they can about each case. Returns whether they changed anything. */
    boolean closeCases(List<Desk.Case> cases) {
        boolean any = false;
        for (Desk.Case open : cases) {
            any |= close(truth.request(open.key()));
        }
        return any;
    }

    private boolean close(Request request) {
        boolean transferred = !transfersFor(request).isEmpty();
        List<Payout> own = truth.sentFor(request);
        List<Command> commands = new ArrayList<>();
        if (!own.isEmpty()) {
            commands.add(book(own, ""));
        }
        if (transferred) {
            commands.add(new Command(Verb.TRANSFER));
        } else if (own.isEmpty()) {
            commands.add(new Command(Verb.NOTHING_MOVED));
        }
        commands.add(new Command(Verb.DISMISS));
        Page page = desk.open(request);
        return commands.stream().anyMatch(command -> isTaken(submit(page, command, true)));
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
            case DISMISS -> noTransfer && nothingSent != (page.request().heard == Heard.SUCCEEDED);
        };
    }

    private boolean findsDebtCovered(Page page) {
        Request own = page.request();
        if (!page.warns()) {
            return false;
        }
        shop.listen();
        return truth.gone(payout -> payout.debt == own.debt) > 0
                || !truth.requests(other -> other != own && other.debt == own.debt && !other.heard.isUnpaid())
                        .isEmpty();
    }

    private Answer submit(Page page, Command command, boolean atOnce) {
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

    private static boolean isTaken(Answer answer) {
        return answer instanceof Answer.Applied || answer instanceof Answer.Waits;
    }

    private boolean approve(Proposed proposed) {
        if (!desk.approve(proposed.id())) {
            return false;
        }
        proposals.remove(proposed);
        applied(proposed.request(), proposed.command());
        return truth.say("A second operator approves that for " + proposed.request().key + ".");
    }

    private void applied(Request request, Command command) {
        request.closedByHand |=
                List.of(Verb.BOOK, Verb.NOTHING_MOVED, Verb.TRANSFER).contains(command.verb());
        for (Payout booked : truth.payouts(payout -> payout.id.equals(command.id()))) {
            booked.request = request;
            truth.tell(booked);
        }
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
        if (onDesk == null && truth.hasFault && !truth.requests.isEmpty()) {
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
        String what = switch (command.verb()) {
            case BOOK -> "book " + euros(command.cents()) + " as " + command.id();
            case NOTHING_MOVED -> "nothing moved";
            case TRANSFER -> "it is paid by a bank transfer";
            case SEND_AGAIN -> "send it again";
            case LOOK_AGAIN -> "look it up again";
            case DISMISS -> "dismiss the case";
        };
        return (answer instanceof Answer.Applied ? "decides" : "proposes") + " for " + request.key + ": " + what + ".";
    }
}
