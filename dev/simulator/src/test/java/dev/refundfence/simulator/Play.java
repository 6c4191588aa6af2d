package dev.refundfence.simulator;

import dev.refundfence.simulator.Desk.Case;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Truth.Asker;
import dev.refundfence.simulator.Truth.Doubt;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Plays one story on one thread. After each move the workers do all that is due. After the last move the faults stop, operators work
 * off the list, and the judges look at what is left.
 */
final class Play implements Workers.Surroundings {

    /** Lets a test put a broken product in the real one's place. */
    interface Wiring {
        Product wire(Stage stage, Story story, Truth truth, Product.Wire wire);
    }

    private static final Duration A_DAY = Duration.ofHours(25);
    private static final int MOST_ROUNDS = 40;
    private static final int MOST_DECISIONS = 25;
    private static final int MOST_REPEATS = 5;

    private final Story story;
    private final IntFunction<Move> moves;
    private final List<Move> played = new ArrayList<>();
    private final Truth truth = new Truth();
    private final Violations violations = new Violations(truth);
    private final MoneyJudge money;
    private final ProgressJudge progress;
    private final InboxJudge inbox;
    private final DebtJudge debts;
    private final Provider provider;
    private final Workers workers;
    private final Product product;
    private final Desk desk;
    private final Registrar registrar;
    private final Shop shop;
    private final ChangeOver changeOver;
    private final Operators operators;
    private final CaseClosers closers;
    private final Uploads uploads;
    private final Pauses pauses;
    private final BankDebit debit;
    private final Sellers sellers;
    private final Restore restore;
    private final BatchFiles batches;

    /** {@code moves} is told how many moves were played, and gives the next one to try; null at the end. */
    Play(Stage stage, Wiring wiring, Story story, IntFunction<Move> moves) {
        this.story = story;
        this.moves = moves;
        money = new MoneyJudge(truth, story, violations, this::callersListen);
        progress = new ProgressJudge(truth, story, violations, this::callersListen);
        inbox = new InboxJudge(truth, story, violations, progress);
        debts = new DebtJudge(truth, story, violations);
        provider = new Provider(truth, story, money);
        workers = new Workers(
                truth,
                provider,
                stage.network,
                violations,
                progress,
                this,
                wire -> wiring.wire(stage, story, truth, wire));
        product = workers.product;
        desk = new Desk(product);
        pauses = new Pauses(truth, desk);
        debit = new BankDebit(truth, story, provider, product);
        uploads = new Uploads(truth, story, desk);
        registrar = new Registrar(truth, story, provider, product, violations);
        sellers = new Sellers(truth, story, registrar, product);
        shop = new Shop(truth, product, registrar, money, progress);
        changeOver = new ChangeOver(truth, story, provider, product, registrar, shop, violations);
        operators = new Operators(truth, desk, shop, money, progress, workers);
        closers = new CaseClosers(truth, story, desk, operators, workers);
        batches = new BatchFiles(truth, story, provider, product, registrar, shop, money, violations);
        restore = new Restore(truth, provider, workers, shop, registrar, desk, operators, uploads, violations);
    }

    Result play() {
        try {
            playWhile(() -> true);
            if (!violations.endTheStory()) {
                end();
            }
        } catch (RuntimeException e) {
            violations.addLast("an exception: " + e.getClass().getSimpleName(), Result.stackTrace(e));
        }
        callersListen();
        return new Result(
                story.with(played),
                violations.all(),
                violations.lines(),
                outcome(),
                decisions(),
                violations.excuses(),
                violations.doubts());
    }

    private void playWhile(BooleanSupplier goOn) {
        while (!violations.endTheStory() && goOn.getAsBoolean()) {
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
        }
    }

    /** Returns false if the move is not possible now, or the product refuses it. */
    private boolean make(Move move) {
        return switch (move.kind()) {
            case ASK -> shop.ask(move);
            case CANCEL -> shop.cancel(move);
            case OTHER_PAYMENT -> shop.turnToOtherPayment();
            case MARK -> shop.mark(move);
            // Only Stripe's send names no currency, and only its payments have two ids.
            case MISSTATE_CURRENCY -> story.isAt(Brand.STRIPE) && shop.misstateCurrency();
            case STRANGER_ASKS -> story.isAt(Brand.STRIPE) && shop.askAs(Asker.STRANGER, move);
            case NEXT_SEND -> provider.spoilNextSend(move);
            case LOOK_UPS -> provider.switchLookUps(move);
            case COMPLETE -> provider.complete(move);
            case RETURN -> provider.giveBack(move);
            case TAKE_BACK -> provider.takeFailureBack(move);
            case DASHBOARD -> provider.refundInDashboard(move);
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
            case BACK_UP -> restore.backUp();
            case RESTORE -> restore.restore(move);
            case RECOVER -> restore.recover();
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
            case START_BATCH -> batches.start(move);
            case RUN_BATCH -> batches.run(move);
            case CANCEL_BATCH -> batches.cancel(move);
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
    public void workersAreIdle(Plan plan) {
        money.idle(plan);
        debts.idle(plan);
        progress.idle(plan);
        inbox.idle(plan);
    }

    @Override
    public boolean sendLeaves(Truth.Request request, String providerPaymentId) {
        return registrar.sendLeaves(request, providerPaymentId);
    }

    @Override
    public void readReturns() {
        registrar.readReturns();
    }

    private void callersListen() {
        shop.listen();
    }

    private boolean waitFor(String time) {
        if (truth.requests.isEmpty() && truth.payouts.isEmpty()) {
            return false;
        }
        truth.hasTrouble |= truth.workerIsStalled;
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
        shop.listen();
        debts.requireInInbox(workers.plan(), desk::inbox);
        truth.say("The faults stop.");
        sellers.calmDown();
        registrar.catchUp();
        provider.calmDown();
        debit.end(true);
        workers.work();
        shop.clearMarks();
        pauses.resume();
        rest();
        settle();
        if (truth.booksAreMisled) {
            debts.atRest(workers.plan(), desk::inbox);
            product.audit().forEach(money::miscounted);
            return;
        }
        closeDisputes();
        for (int day = 0; day < MOST_REPEATS && restore.repeatLostRequests(); day++) {
            settle();
            closeCases();
        }
        if (!truth.requests(request -> request.acceptedAt == 0).isEmpty()) {
            shop.repeatRefused();
            settle();
        }
        debts.requireInInbox(workers.plan(), desk::inbox);
        progress.beforeFile(workers.plan());
        money.beforeFile(product::books, cases());
        closeCases();
        uploadLastFile();
        if (violations.endTheStory()) {
            return;
        }
        product.audit().forEach(money::miscounted);
        money.atRest(product::books, cases());
        if (closeCases()) {
            product.audit().forEach(money::miscounted);
            money.afterClosing(product::books, cases());
        }
        debts.atRest(workers.plan(), desk::inbox);
        debts.atEnd(workers.plan(), product::announcedOutsideMoney);
        progress.atEnd();
        batches.atEnd();
        restore.atEnd();
    }

    private void uploadLastFile() {
        List<Integer> upToDate = truth.paymentsInUse().stream()
                .filter(payment -> progress.isUpToDate(payment, workers.plan()))
                .toList();
        upToDate.forEach(money::upToDate);
        if (!violations.endTheStory() && uploads.uploadTrueFile()) {
            settle();
            closeDisputes();
            progress.afterFileWithoutNews(upToDate, workers.plan().cases());
        }
    }

    /** Lets time pass until no refund and no hint has a timer, and no refund waits for its approval. */
    private void rest() {
        workers.startAfresh();
        workers.work();
        for (int round = 0; !violations.endTheStory(); round++) {
            if (round == MOST_ROUNDS) {
                progress.neverRests();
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
            if (!story.contract().capabilities().readsPayment()) {
                closeDispute(payment);
            }
            if (workers.plan().disputed().contains(payment)) {
                progress.staysDisputed(payment);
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
        if (cases.isEmpty() || violations.endTheStory()) {
            return false;
        }
        truth.say("Two operators who know the truth take the cases: "
                + cases.stream().map(Case::reason).toList() + ".");
        for (int step = 0; step < MOST_DECISIONS && !violations.endTheStory() && closers.step(cases); step++) {
            rest();
            if (workers.plan().cases().isEmpty()) {
                settle();
            }
            cases = cases();
        }
        return true;
    }

    /** The desk's list. It is slow to read, and empty unless a refund or a payment has a case or somebody has proposed something. */
    private List<Case> cases() {
        shop.listen();
        boolean mayHaveProposal = truth.paymentsInUse().stream()
                .anyMatch(payment -> truth.doubts(payment).contains(Doubt.OPERATORS_ACT));
        return workers.plan().cases().isEmpty() && !mayHaveProposal ? List.of() : desk.cases();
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

    private List<Result.Decided> decisions() {
        return truth.decisions.stream()
                .map(decision ->
                        new Result.Decided(decision.verb(), decision.reason(), progress.doubts(decision.payment())))
                .toList();
    }
}
