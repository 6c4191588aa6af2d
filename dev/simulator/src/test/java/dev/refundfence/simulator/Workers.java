package dev.refundfence.simulator;

import dev.refundfence.simulator.Product.Cancellation;
import dev.refundfence.simulator.Product.Claim;
import dev.refundfence.simulator.Product.Lookup;
import dev.refundfence.simulator.Product.Open;
import dev.refundfence.simulator.Product.Plan;
import dev.refundfence.simulator.Provider.Call;
import dev.refundfence.simulator.Provider.Webhook;
import dev.refundfence.simulator.Truth.Heard;
import dev.refundfence.simulator.Truth.Request;
import dev.refundfence.simulator.Truth.Way;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The product's background work, the webhooks on their way to it, and the passing of time. A worker stalls by playing the scenario's next
 * moves itself, in the middle of its step.
 */
final class Workers implements Product.Wire {

    /** The rest of the scenario, as the workers need it. */
    interface Surroundings {
        /** Plays moves until the stalled worker is woken, or the scenario ends. */
        void playWhileStalled();

        /** Delivers the events that are waiting. */
        void callersListen();

        /** People may read the desk now. */
        void stepHasEnded();

        /** The product has cancelled this refund, because its workflow was cancelled. */
        void cancelledByWorkflow(Request request);

        /** Returns whether the scenario goes on. */
        boolean sendLeaves(Request request, String providerPaymentId);

        /** A read of a payment has its answer, which the product has not stored yet. */
        void readReturns();
    }

    /**
     * The times after the last move or send at which due work is done. Doing each retry at its own time would take hundreds of rounds
     * for a day. These are close enough for the lookups after a lost request: two within minutes at Stripe, three in the second hour
     * at PayPal.
     */
    private static final List<Duration> ROUNDS =
            minutes(2, 8, 9, 65, 100, 135, 136, 1_500, 6_000, 24_000, 90_000, 200_000);

    /** Enough for a hint, and for a provider that answers nothing. */
    private static final List<Duration> FEW_ROUNDS = minutes(9, 135, 1_500, 6_000, 24_000, 90_000, 200_000);

    private static final int MOST_STEPS_AT_ONCE = 30;

    private static final class WorkerDies extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    final Product product;

    private final Truth truth;
    private final Provider provider;
    private final Network network;
    private final Violations violations;
    private final Checker checker;
    private final Surroundings surroundings;

    /** The refunds whose claim was rejected since the last move, as during a pause. The dispatcher would not admit them. */
    private final Set<Open> turnedAway = new HashSet<>();

    /** The refunds whose workflow was cancelled, until they are cancelled or it is too late. */
    private final Set<Request> pendingCancels = new HashSet<>();

    /** The refunds whose workflow runs as soon as it can, whether or not they are due. */
    private final Set<Request> woken = new LinkedHashSet<>();

    private Instant roundsFrom;
    private boolean losesRuns;
    private String stallAt;
    private String crashAt;
    private boolean dies;

    Workers(
            Truth truth,
            Provider provider,
            Network network,
            Violations violations,
            Checker checker,
            Surroundings surroundings,
            Function<Product.Wire, Product> wiring) {
        this.truth = truth;
        this.provider = provider;
        this.network = network;
        this.violations = violations;
        this.checker = checker;
        this.surroundings = surroundings;
        network.serve(provider);
        product = wiring.apply(this);
        roundsFrom = truth.now;
    }

    Plan plan() {
        return product.plan();
    }

    /** Somebody has acted, so anything may have become possible. */
    void startAfresh() {
        roundsFrom = truth.now;
        turnedAway.clear();
    }

    /** Delivers the prompt webhooks and does all that is due, until nothing is. */
    void work() {
        for (int steps = 0; !violations.endScenario(); steps++) {
            surroundings.stepHasEnded();
            deliverPrompt();
            surroundings.stepHasEnded();
            if (!runUntilKilled(this::step)) {
                checker.casesAreOpen(plan().cases());
                return;
            }
            if (steps == MOST_STEPS_AT_ONCE) {
                violations.inAnyTier("the workers never come to rest", "");
            }
        }
    }

    private void deliverPrompt() {
        while (!provider.prompt.isEmpty()) {
            deliver(provider.prompt.removeFirst());
        }
    }

    /** Returns the step's result, or true if its worker dies. */
    private boolean runUntilKilled(BooleanSupplier step) {
        try {
            return step.getAsBoolean();
        } catch (WorkerDies died) {
            startAfresh();
            return truth.fault("  The worker dies.");
        }
    }

    /** Returns false if nothing is due. */
    private boolean step() {
        Optional<Request> wokenRun =
                woken.stream().filter(request -> !product.awaitsWorker(request)).findFirst();
        if (wokenRun.isPresent()) {
            runWorkflow(wokenRun.get());
            return true;
        }
        Optional<Lookup> lookUp = plan().lookups().stream()
                .filter(due -> !due.dueAt().isAfter(truth.now))
                .max(Comparator.comparing(Lookup::dueAt).thenComparing(Lookup::id));
        if (lookUp.isPresent()) {
            product.lookUp(lookUp.get());
            return true;
        }
        Optional<Open> refund =
                timers().filter(due -> !due.dueAt().isAfter(truth.now)).findFirst();
        if (refund.isEmpty()) {
            return false;
        }
        Request request = truth.request(refund.get().key());

        if (product.awaitsWorker(request)) {
            truth.say("  The workflow of " + request.key + " stops waiting for its worker.");
            product.timeOut(request);
        } else if (!runWorkflow(request)) {
            turnedAway.add(refund.get());
        }
        return true;
    }

    /** One pass of the workflow's loop. Returns whether its claim was granted. */
    private boolean runWorkflow(Request request) {
        woken.remove(request);
        if (pendingCancels.contains(request)) {
            cancelRefund(request);
        }
        return product.work(request, pendingCancels.contains(request), this::reached);
    }

    private void cancelRefund(Request request) {
        Cancellation answer = product.cancelFromWorkflow(request);
        truth.say("  The workflow tries to cancel %s: %s.".formatted(request.key, answer));
        if (answer != Cancellation.IN_PROGRESS) {
            pendingCancels.remove(request);
        }
        if (answer == Cancellation.CANCELLED) {
            surroundings.cancelledByWorkflow(request);
        } else {
            checker.cancelRejected(request);
        }
    }

    /** Temporal's Cancel. A workflow that is in a call finishes its claim first. */
    boolean cancelWorkflow(Move move) {
        surroundings.callersListen();
        Request request = move.pick(truth.requests(any -> any.heard == Heard.ACCEPTED && !any.isWithdrawn));
        if (request == null || !pendingCancels.add(request)) {
            return false;
        }
        product.tick();
        woken.add(request);
        return truth.say("Somebody cancels the workflow of " + request.key + ".");
    }

    /** Temporal's Reset, to just after a claim. The first call under that claim may have ended long ago, or may still be in flight. */
    boolean reset(Move move) {
        Claim claim = move.pick(product.grantedClaims);
        if (claim == null) {
            return false;
        }
        product.tick();
        truth.fault("Somebody resets the workflow of %s, which repeats the call of attempt %s."
                .formatted(claim.request().key, claim.answer().fence().attempt()));
        return runUntilKilled(() -> {
            product.callAndWrite(claim, this::reached);
            return true;
        });
    }

    boolean planToLoseRuns() {
        if (losesRuns) {
            return false;
        }
        losesRuns = true;
        return truth.say("When a worker stalls or crashes, a new run will replace its workflow.");
    }

    private Stream<Open> timers() {
        return plan().refunds().stream().filter(open -> open.dueAt() != null && !turnedAway.contains(open));
    }

    /** Lets that time pass, with the work that falls due in it. */
    void pass(Duration time) {
        Instant end = truth.now.plus(time);
        for (Instant next = nextRound(); next != null && next.isBefore(end); next = nextRound()) {
            advanceTo(next);
            work();
        }
        advanceTo(end.isAfter(truth.now) ? end : truth.now);
        if (truth.hasFault) {
            product.sweep();
        }
        work();
    }

    /** Lets time pass until the next round of work, and does it. Returns false if no refund and no hint has a timer. */
    boolean nextRoundIsDone() {
        Instant next = nextRound();
        if (next != null) {
            advanceTo(next);
            work();
        }
        return next != null;
    }

    private Instant nextRound() {
        if (violations.endScenario()) {
            return null;
        }
        Stream<Instant> forRefunds = Stream.concat(timers().map(Open::dueAt), provider.nextArrival().stream())
                .map(due -> firstRound(truth.silent ? FEW_ROUNDS : ROUNDS, due));
        Stream<Instant> forHints =
                plan().lookups().stream().filter(Lookup::followsHint).map(due -> firstRound(FEW_ROUNDS, due.dueAt()));
        return Stream.concat(forRefunds, forHints)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private Instant firstRound(List<Duration> rounds, Instant due) {
        return rounds.stream()
                .map(roundsFrom::plus)
                .filter(round -> round.isAfter(truth.now) && !round.isBefore(due))
                .findFirst()
                .orElse((due.isAfter(truth.now) ? due : truth.now).plus(rounds.getLast()));
    }

    private void advanceTo(Instant then) {
        surroundings.callersListen();
        checker.timePasses(then);
        provider.passTimeUntil(then);
    }

    boolean deliverLate(Move move) {
        Webhook webhook = move.pick(provider.late);
        if (webhook == null) {
            return false;
        }
        String about = "about " + webhook.about().payout().id;
        if (move.how().equals("forged")) {
            Optional.ofNullable(provider.api().webhook(webhook, true)).ifPresent(product::webhook);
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
        Api.Message message = provider.api().webhook(webhook, false);
        if (message == null) {
            return;
        }
        product.webhook(message);
        // A platform cannot keep all events of all its sellers.
        if (product.scenario.hasSellers()
                && product.refundable(webhook.about().payout().payment()).isEmpty()) {
            truth.say("  Its payment is not registered, so its webhook is dropped.");
            return;
        }
        network.requireWorking();

        if (webhook.form() == Provider.Form.WHOLE) {
            provider.received(webhook.about());
        }
    }

    boolean planStall(Move move) {
        if (truth.workerIsStalled || stallAt != null) {
            return false;
        }
        stallAt = move.how();
        return truth.say("The next worker will stall: " + stallAt + ".");
    }

    boolean planCrash(Move move) {
        if (crashAt != null) {
            return false;
        }
        crashAt = move.how();
        return truth.fault("The next worker will crash: " + crashAt + ".");
    }

    /** A crash before a call may still come, because it must never cost more than a delay. */
    void calmDown() {
        stallAt = null;
        crashAt = "after_claim".equals(crashAt) ? crashAt : null;
    }

    boolean wake(Move move) {
        boolean wasStalled = truth.workerIsStalled;
        truth.workerIsStalled = false;
        dies = move.how().equals("dies");
        return wasStalled;
    }

    private void reached(String point) {
        if (!point.equals(crashAt) && !point.equals(stallAt)) {
            return;
        }
        truth.hasAbandonedClaim = true;
        if (losesRuns) {
            product.loseRuns();
        }
        if (point.equals(crashAt)) {
            crashAt = null;
            throw new WorkerDies();
        }
        stallAt = null;
        truth.workerIsStalled = true;
        dies = false;
        truth.say("  A worker stalls.");
        work();
        surroundings.playWhileStalled();
        truth.workerIsStalled = false;
        // After a violation nothing more is to be done.
        if (dies || violations.endScenario()) {
            throw new WorkerDies();
        }
        product.tick();
        startAfresh();
        truth.say("The stalled worker goes on.");
    }

    @Override
    public void sendLeaves(String operationKey, String providerPaymentId) {
        if (!surroundings.sendLeaves(truth.request(operationKey), providerPaymentId)) {
            throw new WorkerDies();
        }
        provider.sending = truth.request(operationKey);
        roundsFrom = truth.now;
    }

    @Override
    public boolean responseArrives() {
        network.requireWorking();
        Call call = provider.endCall();
        Request sent = provider.sending;
        provider.sending = null;
        if (sent != null && ("in_call".equals(stallAt) || "in_call".equals(crashAt))) {
            sent.wasUnanswered = true;
            sent.sendFaults++;
        }
        if (call.isOvertaken() && !provider.prompt.isEmpty()) {
            truth.say("  The webhooks overtake the response.");
            deliverPrompt();
        }
        reached("in_call");
        if (!call.isLost()) {
            call.shown().forEach(provider::received);
        }
        return !call.isLost();
    }

    @Override
    public void readReturns() {
        network.requireWorking();
        Call call = provider.endCall();
        call.shown().forEach(provider::received);
        // The product asks which reports came during the read, whose length it takes from the real clock.
        if (call.shown().stream().anyMatch(shown -> shown.payout().way == Way.DISPUTE)) {
            truth.now = truth.now.plusSeconds(2);
        }
        surroundings.readReturns();
    }

    private static List<Duration> minutes(Integer... each) {
        return Stream.of(each).map(Duration::ofMinutes).toList();
    }
}
