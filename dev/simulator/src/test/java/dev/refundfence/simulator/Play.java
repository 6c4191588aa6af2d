package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Way;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Plays one scenario on one thread. After each move the workers do all that is due. After the last move the faults stop, operators work
 * off the list, and the {@link Checker} looks at what is left.
 */
final class Play implements Workers.Surroundings {

    /** Lets a test put a broken product in the real one's place. */
    interface Wiring {
        Product wire(Stage stage, Scenario scenario, Truth truth, Product.Wire wire);
    }

    private static final Duration A_DAY = Duration.ofHours(25);
    private static final int MOST_ROUNDS = 40;
    private static final int MOST_DECISIONS = 25;
    private static final int MOST_REPEATS = 5;

    private final Scenario scenario;
    private final IntFunction<Move> moves;
    private final List<Move> played = new ArrayList<>();
    private final Truth truth = new Truth();
    private final Violations violations = new Violations(truth);
    private final Checker checker;
    private final Provider provider;
    private final Workers workers;
    private final Product product;
    private final Desk desk;
    private final Registrar registrar;
    private final Shop shop;
    private final ChangeOver changeOver;
    private final Statements statements;
    private final Operators operators;
    private final CaseClosers closers;
    private final Uploads uploads;
    private final Pauses pauses;
    private final BankDebit debit;
    private final Sellers sellers;
    private final Restore restore;
    private final BatchFiles batches;

    /** {@code moves} is told how many moves were played, and gives the next one to try; null at the end. */
    Play(Stage stage, Wiring wiring, Scenario scenario, IntFunction<Move> moves) {
        this.scenario = scenario;
        this.moves = moves;
        checker = new Checker(truth, scenario, violations);
        provider = new Provider(truth, scenario, checker);
        workers = new Workers(
                truth,
                provider,
                stage.network,
                violations,
                checker,
                this,
                wire -> wiring.wire(stage, scenario, truth, wire));
        product = workers.product;
        desk = new Desk(product);
        statements = new Statements(truth, product, desk, checker, violations);
        pauses = new Pauses(truth, desk);
        debit = new BankDebit(truth, scenario, provider, product);
        uploads = new Uploads(truth, scenario, desk);
        registrar = new Registrar(truth, scenario, provider, product, violations);
        sellers = new Sellers(truth, scenario, registrar, product);
        shop = new Shop(truth, product, registrar, checker);
        changeOver = new ChangeOver(truth, scenario, provider, product, registrar, shop, violations);
        operators = new Operators(truth, desk, shop, checker, violations, workers);
        closers = new CaseClosers(truth, scenario, desk, operators, workers);
        batches = new BatchFiles(truth, provider, product, registrar, shop, checker, violations);
        restore = new Restore(truth, provider, workers, shop, registrar, desk, operators, uploads, violations);
    }

    Result play() {
        try {
            playWhile(() -> true);
            if (!violations.endScenario()) {
                end();
            }
        } catch (RuntimeException e) {
            StringWriter trace = new StringWriter();
            e.printStackTrace(new PrintWriter(trace));
            violations.inAnyTier("an exception: " + e.getClass().getSimpleName(), trace.toString());
        }
        callersListen();
        Tier tier = Collections.max(truth.paymentsInUse().stream()
                .map(payment -> Tier.of(truth, payment))
                .toList());
        return new Result(
                scenario.with(played),
                tier,
                violations.first(),
                violations.lines(),
                outcome(),
                truth.decisions,
                violations.exemptions());
    }

    private void playWhile(BooleanSupplier goOn) {
        while (!violations.endScenario() && goOn.getAsBoolean()) {
            Move move = moves.apply(played.size());
            if (move == null) {
                return;
            }
            // Added first, because the moves of a worker's stall are played inside this one.
            played.add(move);
            Instant before = truth.now;
            if (!restore.allows(move) || !debit.allows(move) || !make(move)) {
                played.removeLast();
            } else if (goOn.getAsBoolean() && (!truth.now.equals(before) || !provider.prompt.isEmpty())) {
                workers.startAfresh();
                workers.work();
            }
            statements.check();
        }
    }

    /** Returns false if the move is not possible now, or the product rejects it. */
    private boolean make(Move move) {
        return switch (move.kind()) {
            case ASK -> shop.ask(move);
            case CANCEL -> shop.cancel(move);
            case CANCEL_FIRST -> shop.cancelBeforeRequest(move);
            case OTHER_PAYMENT -> shop.turnToOtherPayment();
            case MARK -> shop.mark(move);
            // Only Stripe's send names no currency, and only its payments have two ids.
            case MISSTATE_CURRENCY -> scenario.isAt(Brand.STRIPE) && shop.misstateCurrency();
            case STRANGER_ASKS -> scenario.isAt(Brand.STRIPE) && shop.askAsStranger(move);
            case NEXT_SEND -> provider.spoilNextSend(move);
            case LOOKUPS -> provider.switchLookups(move);
            case COMPLETE -> provider.complete(move);
            case RETURN -> provider.giveBack(move);
            case TAKE_BACK -> provider.takeFailureBack(move);
            case DASHBOARD -> provider.refundInDashboard(move.which(), move.cents());
            case GOODWILL -> provider.refundInDashboard(Truth.GOODWILL_ITEM, move.cents());
            case DISPUTE -> provider.openDispute(move);
            case END_DISPUTE -> provider.endDispute(move);
            case REOPEN -> provider.reopenDispute(move);
            case PARTIAL_CAPTURE -> provider.captureAPart();
            case VANISH -> provider.vanish(move);
            case DEBIT -> debit.begin();
            case END_DEBIT -> debit.end(move.how().equals("arrives"));
            case WEBHOOKS -> provider.switchWebhooks(move);
            case DELIVER -> workers.deliverLate(move);
            case STALL -> workers.planStall(move);
            case CRASH -> workers.planCrash(move);
            case WAKE -> workers.wake(move);
            case WAIT -> waitFor(move.how());
            case LOSE_RUNS -> workers.planToLoseRuns();
            case RESET -> workers.reset(move);
            case CANCEL_WORKFLOW -> workers.cancelWorkflow(move);
            case BACK_UP -> restore.backUp();
            case RESTORE -> restore.restore(move);
            case RECOVER -> restore.recover();
            case PAUSE -> pauses.pause();
            case RESUME -> pauses.resume();
            case OPERATOR_ASKS -> shop.askAtDesk(truth.item(move.which()), move.cents()) != null;
            case DESK_REFUND -> operators.refundAtDesk(truth.item(move.which()), move.cents());
            case OPERATOR_CANCELS -> operators.cancel(move);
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
            case OLD_REFUND -> changeOver.refundByOldSystem(move);
            case DECLARE -> changeOver.declare(move);
            case REPLAY -> changeOver.replay(move);
            case OLD_TRANSFER -> changeOver.declareTransfer(move);
            case ASK_IN_OWN_HISTORY -> changeOver.askInOwnHistory(move);
            case CARRY -> registrar.carry(move);
            case FIRST_PARCEL -> registrar.captureFirstParcel();
            case CAPTURE_MORE -> registrar.captureTheRest(move);
            case REPEAT_FIRST_PARCEL -> registrar.repeatFirstParcel();
            case MISREGISTER -> registrar.makeMistake(move);
            case CORRECT -> registrar.correct(move);
            case BATCH -> batches.upload(move, Asker.SHOP);
            case OPERATORS_BATCH -> batches.upload(move, Asker.OPERATOR);
            case LIST_USED_KEY -> batches.uploadUsedKey(move);
            case START_BATCH -> batches.start(move);
            case RUN_BATCH -> batches.run(move);
            case CANCEL_BATCH -> batches.cancel(move);
            case PAUSE_BATCH -> batches.pause(move);
            case RESUME_BATCH -> batches.resume(move);
            case WITHDRAW_LINE -> batches.withdraw(move);
            case MARK_HANDLED -> batches.markHandled(move);
            case CORRECT_BATCH -> batches.uploadCorrected(move);
            case ASK_FOR_ALL -> shop.askForAll(move);
            case ASK_AS_SEEN -> shop.askAsSeen(move);
            case CLICK_AGAIN -> shop.clickAgain(move);
            case DISCONNECT -> sellers.disconnect();
            case RECONNECT -> sellers.reconnect(move);
            case EMPTY_BALANCE -> sellers.emptyBalance();
            case TOP_UP -> sellers.topUp(move);
        };
    }

    @Override
    public void playWhileStalled() {
        playWhile(() -> truth.workerIsStalled);
    }

    @Override
    public boolean sendLeaves(Truth.Request request, String providerPaymentId) {
        return registrar.sendLeaves(request, providerPaymentId);
    }

    @Override
    public void cancelledByWorkflow(Truth.Request request) {
        shop.cancelled(request);
    }

    @Override
    public void readReturns() {
        registrar.readReturns();
    }

    @Override
    public void callersListen() {
        shop.listen();
    }

    @Override
    public void stepHasEnded() {
        statements.check();
    }

    private boolean waitFor(String time) {
        if (truth.requests.isEmpty() && truth.payouts.isEmpty()) {
            return false;
        }
        truth.hasFault |= truth.workerIsStalled;
        if (batches.run()) {
            workers.startAfresh();
            workers.work();
        }
        truth.say("Time passes: " + time + ".");
        workers.startAfresh();
        workers.pass(Duration.parse(time.endsWith("d") ? "P" + time : "PT" + time));
        return true;
    }

    private void end() {
        workers.calmDown();
        while (restore.recover()) {
            workers.startAfresh();
            workers.work();
        }
        stopFaults();
        if (truth.mistake != null) {
            checker.requireOpenRefundsInInbox(desk::inbox);
            violations.endWith(Exemption.UNVERIFIABLE_REGISTRATION);
            return;
        }
        closeDisputes();
        for (int day = 0; day < MOST_REPEATS && restore.repeatLostRequests(); day++) {
            settle();
            closeCases();
        }
        checker.requireOpenRefundsInInbox(desk::inbox);
        closeCases();
        if (shop.repeatRejected()) {
            settle();
            closeCases();
        }
        if (!violations.endScenario() && uploads.uploadTrueFile()) {
            settle();
            closeDisputes();
        }
        checkResult();
        if (closeCases()) {
            cases().forEach(open -> violations.inTiers1And2(
                    open.payment(), "nobody can close the case " + open.reason(), String.valueOf(open.key())));
            checkResult();
        }
        checker.requireAnnounced(product::announcedExternalMoney);
        batches.atEnd(desk::inbox);
        restore.atEnd();
        emptyInbox();
    }

    private void stopFaults() {
        truth.say("The faults stop.");
        sellers.calmDown();
        registrar.catchUp();
        provider.calmDown();
        debit.end(true);
        workers.work();
        shop.clearMarks();
        pauses.resume();
        batches.resumeAll();
        rest();
        settle();
    }

    private void checkResult() {
        List<Case> cases = cases();
        checker.requirePaidOnceOrInInbox(desk::inbox);
        for (int payment : truth.paymentsInUse()) {
            if (cases.stream().noneMatch(open -> open.payment() == payment)) {
                checker.requireRecorded(payment, product.books(payment), product.movedCents(payment));
            }
        }
        product.audit()
                .forEach(difference ->
                        violations.inAnyTier("the stored sums or cases differ from a recount", difference));
    }

    /** Lets time pass until no refund and no hint has a timer, and no refund waits for its approval. */
    private void rest() {
        workers.startAfresh();
        workers.work();
        for (int round = 0; !violations.endScenario(); round++) {
            if (round == MOST_ROUNDS) {
                violations.inAnyTier("the workers never come to rest", "");
            }
            if (batches.run() || restore.approveHeldRefunds() || operators.answerAllRequests()) {
                workers.startAfresh();
                workers.work();
            } else if (!workers.nextRoundIsDone()) {
                return;
            }
        }
    }

    /** Rests, and lets a further day pass for the polls that nothing waits for. */
    private void settle() {
        rest();
        workers.pass(A_DAY);
        rest();
        shop.listen();
    }

    /** All disputes have ended by now. Where the product cannot find that out, operators tell it. */
    private void closeDisputes() {
        for (int payment : Set.copyOf(workers.plan().disputed())) {
            if (!scenario.contract().capabilities().readsPayment()) {
                closeDispute(payment);
            }
            if (workers.plan().disputed().contains(payment)) {
                violations.inTiers1And2(payment, "a dispute has ended, and nobody can close it", "payment " + payment);
            }
        }
    }

    /** Closing a dispute frees its money, so a loss is first recorded from the provider's file. */
    private void closeDispute(int payment) {
        if (provider.chargedBack(payment) > 0) {
            uploads.uploadTrueFile();
            settle();
            closeCases();
        }
        if (workers.plan().disputed().contains(payment) && closers.closeDispute(payment)) {
            settle();
        }
    }

    /** Returns whether there were any. */
    private boolean closeCases() {
        List<Case> cases = cases();
        if (cases.isEmpty() || violations.endScenario()) {
            return false;
        }
        truth.say("Two operators who know the truth take the cases: "
                + cases.stream().map(Case::reason).toList() + ".");
        for (int step = 0; step < MOST_DECISIONS && !violations.endScenario() && closers.step(cases()); step++) {
            rest();
            if (workers.plan().cases().isEmpty()) {
                settle();
            }
        }
        return true;
    }

    /** The refunds that ended unpaid come last, because the checks before must find them in the inbox. */
    private void emptyInbox() {
        if (violations.endScenario() || inbox().isEmpty()) {
            return;
        }
        truth.say("They take the rest of the inbox.");
        for (int step = 0; step < MOST_DECISIONS && !violations.endScenario() && closers.step(inbox()); step++) {
            rest();
        }
        inbox().forEach(entry -> violations.inTiers1And2(
                entry.payment(), "the desk's advice does not end " + entry.reason(), String.valueOf(entry.key())));
    }

    private List<Case> cases() {
        return inbox().stream().filter(Case::isCase).toList();
    }

    private List<Case> inbox() {
        shop.listen();
        return desk.inbox();
    }

    /** What happened, in a form that is equal for two products that behave alike. */
    private String outcome() {
        String refunds = truth.requests.stream()
                .map(request -> "%s sends=%d %s".formatted(request.key, request.sends, request.events))
                .collect(Collectors.joining(" "));
        String balances = truth.paymentsInUse().stream()
                .map(product::books)
                .map(books -> "gone=" + Truth.euros(books.gone()) + " reserved=" + Truth.euros(books.reserved()))
                .collect(Collectors.joining(" "));
        long paid = truth.gone(payout -> payout.way == Way.SENT);
        return refunds + " | paid=" + Truth.euros(paid) + " | " + balances;
    }
}
