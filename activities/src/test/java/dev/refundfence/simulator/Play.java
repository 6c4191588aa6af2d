package dev.refundfence.simulator;

import dev.refundfence.simulator.Judge.Violation;
import dev.refundfence.simulator.Provider.Reply;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Asker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Plays one story on one thread. After each move the workers do all that is due. A worker stalls by playing the next moves
 * itself, in the middle of its step. After the last move the faults stop, and the judge looks at what is left.
 */
final class Play {

    /** How a story ended. Its {@code story} has only the moves that did something; {@code violation} is null if it had none. */
    record Result(Story story, Violation violation, List<String> lines) {

        String symptom() {
            return violation == null ? "no violation" : violation.symptom();
        }

        @Override
        public String toString() {
            return symptom() + (violation == null ? "" : " (" + violation.detail() + ")") + "\n  -Dsimulator.story="
                    + story + lines.stream().map(line -> "\n    " + line).collect(Collectors.joining());
        }
    }

    /** Lets a test put a broken product in the real one's place. */
    interface Wiring {
        Product wire(Stage stage, Story story, Truth truth, BooleanSupplier replyArrives);
    }

    private static final class WorkerDies extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    // Short steps first, because a lost request is sent again only after look-ups that are minutes apart.
    private static final List<Duration> STEPS = List.of(
            Duration.ofMinutes(2),
            Duration.ofMinutes(6),
            Duration.ofMinutes(1),
            Duration.ofHours(2),
            Duration.ofHours(2));
    private static final Duration A_DAY = Duration.ofHours(25);
    private static final int MOST_ROUNDS = 20;

    private final Stage stage;
    private final Story story;
    private final IntFunction<Move> moves;
    private final List<Move> played = new ArrayList<>();
    private final Truth truth = new Truth();
    private final Judge judge;
    private final Provider provider;
    private final Product product;
    private final Desk desk;
    private final Shop shop;
    private final Operators operators;
    private final Uploads uploads;
    private final Pauses pauses;

    private String stallAt;
    private boolean stalled;
    private boolean dies;
    private boolean hasTimers;

    /** {@code moves} is told how many moves were played, and gives the next one to try; null at the end. */
    Play(Stage stage, Wiring wiring, Story story, IntFunction<Move> moves) {
        this.stage = stage;
        this.story = story;
        this.moves = moves;
        judge = new Judge(truth, story.contract().terms().readsPayment(), this::callersListen);
        provider = new Provider(truth, story, judge);
        stage.api.serve(provider);
        product = wiring.wire(stage, story, truth, this::replyArrives);
        desk = new Desk(product);
        pauses = new Pauses(truth, desk);
        uploads = new Uploads(truth, desk);
        shop = new Shop(truth, product, judge);
        operators = new Operators(truth, desk, shop, judge, this::pass);
    }

    Result play() {
        try {
            playWhile(() -> true);
            if (judge.violation() == null) {
                end();
            }
        } catch (RuntimeException e) {
            Violation thrown = new Violation("an exception: " + e.getClass().getSimpleName(), e.getMessage());
            throw new AssertionError(new Result(story.with(played), thrown, truth.lines).toString(), e);
        }
        return new Result(story.with(played), judge.violation(), judge.lines());
    }

    private void playWhile(BooleanSupplier goOn) {
        while (judge.violation() == null && goOn.getAsBoolean()) {
            Move move = moves.apply(played.size());
            if (move == null) {
                return;
            }
            // Added first, because the moves of a worker's stall are played inside this one.
            played.add(move);
            Instant before = truth.now;
            if (!make(move)) {
                played.removeLast();
            } else if (goOn.getAsBoolean() && (!truth.now.equals(before) || !provider.prompt.isEmpty())) {
                work();
            }
        }
    }

    /** Returns false if the move is not possible now, or the product refuses it. */
    private boolean make(Move move) {
        return switch (move.kind()) {
            case ASK -> shop.ask(move);
            case CANCEL -> shop.cancel(move);
            case MISSTATE_CURRENCY -> provider.ignoresCurrency() && shop.misstateCurrency();
            case STRANGER_ASKS -> story.provider().equals(Story.STRIPE) && shop.askAs(Asker.STRANGER, move);
            case NEXT_SEND -> provider.spoilNextSend(move);
            case LOOK_UPS -> provider.switchLookUps(move);
            case COMPLETE -> provider.complete(move);
            case RETURN -> giveBack(move);
            case DASHBOARD -> provider.refundInDashboard(move);
            case DISPUTE -> provider.openDispute(move);
            case END_DISPUTE -> provider.endDispute(move);
            case PARTIAL_CAPTURE -> provider.captureAPart();
            case WEBHOOKS -> provider.switchWebhooks(move);
            case DELIVER -> deliverLate(move);
            case STALL -> planStall(move);
            case WAKE -> wake(move);
            case WAIT -> !truth.requests.isEmpty() && waitFor(move.how());
            case PAUSE -> pauses.pause(move);
            case RESUME -> pauses.resume();
            case OPERATOR_ASKS -> shop.askAs(Asker.OPERATOR, move);
            case OPERATOR_REPLACES -> operators.replace(move);
            case APPROVE_REQUEST -> operators.answerRequest(move, true);
            case REJECT_REQUEST -> operators.answerRequest(move, false);
            case OPEN_PAGE -> operators.openPage(move);
            case DECIDE -> operators.decide(move, true);
            case PROPOSE -> operators.decide(move, false);
            case APPROVE -> operators.approve(move);
            case ALONE -> operators.decideAlone(move);
            case OVERRULE -> operators.overrule(move);
            case TRANSFER_ANYWAY -> operators.transferAnyway(move);
            case UPLOAD -> uploads.upload(move);
        };
    }

    // A stalled worker may hold the success that this contradicts, and then a person is asked.
    private boolean giveBack(Move move) {
        boolean returned = provider.giveBack(move);
        truth.mayNeedPeople |= returned && stalled;
        return returned;
    }

    private void callersListen() {
        shop.listen();
    }

    private boolean deliverLate(Move move) {
        Webhook webhook = move.pick(provider.late);
        if (webhook == null) {
            return false;
        }
        String about = "about " + webhook.about().payout().id;
        if (move.how().equals("forged")) {
            String text = StripeApi.text(webhook);
            product.webhook(StripeApi.signed(text, "whsec_guessed"), text);
            return truth.say("A forged webhook " + about + " arrives.");
        }
        if (move.how().equals("once")) {
            provider.late.remove(webhook);
        }
        truth.say("A late webhook " + about + " arrives" + (move.how().equals("once") ? "." : ", and will again."));
        deliver(webhook);
        return true;
    }

    private void deliver(Webhook webhook) {
        String text = StripeApi.text(webhook);
        product.webhook(StripeApi.signed(text, StripeApi.WEBHOOK_SECRET), text);
        if (webhook.form() == Provider.Form.WHOLE) {
            provider.received(webhook.about());
        }
    }

    private boolean planStall(Move move) {
        if (stalled || stallAt != null) {
            return false;
        }
        stallAt = move.how();
        return truth.say("The next worker will stall: " + stallAt + ".");
    }

    private boolean wake(Move move) {
        if (!stalled) {
            return false;
        }
        stalled = false;
        dies = move.how().equals("dies");
        return true;
    }

    private void reached(String point) {
        if (!point.equals(stallAt)) {
            return;
        }
        stallAt = null;
        stalled = true;
        dies = false;
        truth.say("  A worker stalls.");
        work();
        playWhile(() -> stalled);
        stalled = false;
        // After a violation nothing more is to be done.
        if (dies || judge.violation() != null) {
            truth.fault("The stalled worker dies.");
            throw new WorkerDies();
        }
        product.tick();
        truth.say("The stalled worker goes on.");
    }

    private boolean replyArrives() {
        Reply reply = stage.api.takeReply();
        reached("in_call");
        if (reply != null) {
            reply.shown().forEach(provider::received);
        }
        return reply != null;
    }

    /** Delivers the prompt webhooks and does all that is due, until nothing is. */
    private void work() {
        operators.forgetList();
        for (int round = 0; round < MOST_ROUNDS && judge.violation() == null; round++) {
            while (!provider.prompt.isEmpty()) {
                deliver(provider.prompt.removeFirst());
            }
            boolean worked = false;
            try {
                Product.Plan plan = product.plan();
                if (plan.lookUpIsDue()) {
                    product.lookUpOutflows();
                    plan = product.plan();
                }
                hasTimers = plan.hasHint() || !plan.timers().isEmpty();
                for (Product.Due due : plan.timers()) {
                    worked |= !due.at().isAfter(truth.now) && product.work(truth.request(due.key()), this::reached);
                }
            } catch (WorkerDies died) {
                worked = true;
            }
            if (!worked && provider.prompt.isEmpty()) {
                return;
            }
        }
        judge.neverRests();
    }

    private boolean waitFor(String time) {
        truth.mayNeedPeople |= stalled;
        truth.say("Time passes: " + time + ".");
        Instant end = truth.now.plus(Duration.parse(time.endsWith("d") ? "P" + time : "PT" + time));
        for (Duration step : STEPS) {
            if (hasTimers && truth.now.plus(step).isBefore(end)) {
                pass(step);
            }
        }
        provider.passTimeUntil(end.isAfter(truth.now) ? end : truth.now);
        product.sweep();
        return true;
    }

    private void pass(Duration time) {
        provider.passTimeUntil(truth.now.plus(time));
        work();
    }

    private void end() {
        truth.say("The faults stop.");
        stallAt = null;
        shop.register();
        provider.calmDown();
        pauses.resume();
        rest();
        if (!truth.requests(request -> request.acceptedAt == 0).isEmpty()) {
            pass(A_DAY);
            shop.listen();
            shop.repeatRefused();
            rest();
        }
        judge.beforeFile(product::books, this::casesAtRest);
        if (uploads.uploadTrueFile()) {
            rest();
        }
        List<Desk.Case> cases = casesAtRest();
        judge.atRest(product.books(), cases);
        if (cases.isEmpty() || judge.violation() != null) {
            return;
        }
        truth.say("Two operators who know the truth take the cases: " + cases + ".");
        var closers = new CaseClosers(
                truth, desk, operators, story.contract().lookup().findsAnyRefund());
        boolean changed = true;
        for (int round = 0; round < 12 && changed && !cases.isEmpty(); round++) {
            changed = closers.closeCases(cases);
            rest();
            cases = casesAtRest();
        }
        judge.afterClosing(product.books(), cases);
    }

    /** Lets time pass until no refund has a timer or waits for its approval. */
    private void rest() {
        work();
        for (int round = 0; judge.violation() == null; round++) {
            if (operators.answerAllRequests()) {
                work();
            }
            if (!hasTimers && !provider.hasRequestInFlight()) {
                return;
            }
            if (round == MOST_ROUNDS) {
                judge.neverRests();
            }
            pass(round < STEPS.size() ? STEPS.get(round) : A_DAY.multipliedBy(round < 10 ? 1 : 20));
        }
    }

    // A day passes first, because a pending outflow that no open refund polls shows no timer.
    private List<Desk.Case> casesAtRest() {
        provider.passTimeUntil(truth.now.plus(A_DAY));
        if (truth.hasFault()) {
            product.sweep();
        }
        rest();
        shop.listen();
        product.audit().forEach(judge::miscounted);
        return desk.cases();
    }
}
