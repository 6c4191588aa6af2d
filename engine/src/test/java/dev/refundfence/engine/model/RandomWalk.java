package dev.refundfence.engine.model;

import dev.refundfence.engine.model.Script.Line;
import dev.refundfence.engine.model.Script.Outcome;
import dev.refundfence.engine.model.Script.Request;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Builds a {@link Script} by taking random steps of {@link RefundModel} with all guards in place. Single use. */
final class RandomWalk {
    private static final int STEPS = 70;
    private static final Set<Fault> THIRD_SESSION_FAULTS =
            Set.of(Fault.WEBHOOK, Fault.HINT, Fault.OPERATOR, Fault.CANCEL);
    private static final EnumSet<Fault> RARE =
            EnumSet.of(Fault.CRASH, Fault.CANCEL, Fault.COPY, Fault.FORGET, Fault.OLD_CLAIM);

    private final long seed;
    private final Random random;
    /** 2 for the workers alone, or 3 with a session for all other actors. */
    private final int sessions;

    private final Setting setting;
    private final RefundModel model;
    private final OperationExecutor executor;
    private final World world;
    private final List<Line> lines = new ArrayList<>();
    private final List<Recorded> recorded = new ArrayList<>();
    private final List<Operation> past = new ArrayList<>();

    private record Recorded(int session, Operation operation, String result) {}

    private record Step(
            Supplier<String> description,
            Consumer<World> effect,
            @Nullable Fault fault) {}

    RandomWalk(long seed) {
        this.seed = seed;
        random = new Random(seed);
        sessions = 2 + random.nextInt(2);
        Contract contract = List.of(Contract.values()).get(random.nextInt(Contract.values().length));
        setting = Setting.of(contract, someFaults()).withClaims(World.ATTEMPTS);
        model = new RefundModel(setting);
        executor = new OperationExecutor(setting);
        world = model.initial();
        world.trace = listener(recorded);
    }

    private EnumSet<Fault> someFaults() {
        EnumSet<Fault> some = EnumSet.noneOf(Fault.class);
        for (Fault fault : Fault.values()) {
            boolean possible = sessions > World.OUTSIDE || !THIRD_SESSION_FAULTS.contains(fault);
            if (random.nextBoolean() && possible) {
                some.add(fault);
            }
        }
        // These faults only delay the run and cause no database operation.
        some.removeAll(Set.of(Fault.LOST_WAKE_UP, Fault.STUCK_WORKER));
        return some;
    }

    private static Trace listener(List<Recorded> recorded) {
        return (session, operation, result) -> recorded.add(new Recorded(session, operation.get(), result.get()));
    }

    Script sequential() {
        for (int step = 0; step < STEPS; step++) {
            walk();
            if (random.nextInt(4) == 0) {
                addExtraOperation();
            }
        }
        return script();
    }

    /** Walks until two or three concurrent operations are possible, preferring those whose order matters. */
    Script concurrent() {
        int alone = random.nextInt(20);
        for (int step = 0; step < STEPS; step++) {
            walk();
            List<Request> requests = step < alone ? List.of() : requests();
            if (requests.size() > 1 && hasAttemptsFor(requests)) {
                Set<Outcome> outcomes = outcomes(requests);
                if (outcomes.size() > 1 || random.nextInt(20) == 0) {
                    lines.add(new Line("at the same time: " + requests, requests, outcomes));
                    break;
                }
            }
        }
        return script();
    }

    /** Whether the model has enough attempts left to grant every claim among the requests. */
    private boolean hasAttemptsFor(List<Request> requests) {
        long claims = requests.stream()
                .filter(request -> request.operation() instanceof Operation.Claim)
                .count();
        return world.job.attempt + claims <= World.ATTEMPTS;
    }

    private List<Request> requests() {
        List<Request> requests = new ArrayList<>();
        for (int session = random.nextInt(sessions - 1); session < sessions; session++) {
            Operation next = random.nextInt(4) == 0 ? anyPast() : next(session);
            if (next != null) {
                requests.add(new Request(session, next));
            }
        }
        return List.copyOf(requests);
    }

    private Script script() {
        return new Script(seed, setting.contract(), setting.description(), List.copyOf(lines));
    }

    private void walk() {
        List<Step> steps = steps(choices -> model.offer(world, choices));
        if (!steps.isEmpty()) {
            take(pick(steps));
        }
    }

    private void take(Step step) {
        String description = step.description().get();
        boolean[] calling = {isCalling(0), isCalling(1)};
        step.effect().accept(world);
        recorded.forEach(one -> remember(one.operation()));
        addLines(description);
        for (int i = 0; i < calling.length; i++) {
            Worker worker = world.workers[i];
            if (calling[i] && worker.phase == Worker.Phase.TO_WRITE && random.nextBoolean()) {
                Operation unknownResult = new Operation.StoreResult(worker.holder(), CallOutcome.UNKNOWN);
                runExtra(i, unknownResult, "and stores the unknown result");
            }
        }
    }

    /** Keeps an operation for later repetition. Passing time, storing an event and a look are never repeated. */
    private void remember(Operation operation) {
        if (!(operation instanceof Operation.Pass
                || operation instanceof Operation.StoreEvent
                || operation instanceof Operation.Look)) {
            past.add(operation);
        }
    }

    private boolean isCalling(int i) {
        return world.workers[i].phase == Worker.Phase.CALLING;
    }

    /** Adds the recorded operations to the script, or a line without requests if the step made none. */
    private void addLines(String description) {
        Violation violation = model.check(world);
        if (Violation.SAFETY.contains(violation)) {
            throw new AssertionError("violation in the model itself: " + violation + ", seed " + seed + "\n"
                    + script().describe(lines.size()));
        }
        if (recorded.isEmpty()) {
            lines.add(new Line(description, List.of(), Set.of()));
        }
        for (Recorded one : recorded) {
            Outcome outcome = new Outcome(List.of(one.result()), Snapshot.of(world));
            Request request = new Request(one.session(), one.operation());
            String text = "%s%n      session %d: %s -> %s"
                    .formatted(description, one.session(), one.operation(), one.result());
            lines.add(new Line(text, List.of(request), Set.of(outcome)));
        }
        recorded.clear();
    }

    /** Repeats an earlier operation, or tries a random one that must change nothing. */
    private void addExtraOperation() {
        Operation operation = random.nextBoolean() ? repeatable() : ineffective();
        if (operation != null) {
            runExtra(random.nextInt(sessions), operation, "late or unexpected operation");
        }
    }

    private void runExtra(int session, Operation operation, String description) {
        executor.execute(world, session, operation);
        addLines(description);
    }

    /** A new claim would use up the model's attempts, so a claim is repeated only if it changes nothing. */
    private @Nullable Operation repeatable() {
        Operation operation = anyPast();
        return operation instanceof Operation.Claim && changes(operation) ? null : operation;
    }

    private @Nullable Operation anyPast() {
        return past.isEmpty() ? null : past.get(random.nextInt(past.size()));
    }

    private @Nullable Operation ineffective() {
        Operation operation = new RandomOperations(random, world).any();
        return changes(operation) ? null : operation;
    }

    private boolean changes(Operation operation) {
        if (operation instanceof Operation.Claim claim && ClaimSteps.isGranted(world, claim.claim())) {
            return true;
        }
        if (operation instanceof Operation.Resolve resolving) {
            return new ResolutionRules(setting, world).rejection(resolving) == null;
        }
        // Even a rejected begin-call is recorded on the attempt.
        if (operation instanceof Operation.Begin begin
                && begin.holder().claim() == world.job.claimId
                && begin.holder().attempt() == world.job.attempt) {
            return !world.rows[world.job.attempt].called;
        }
        return !Snapshot.of(after(operation)).equals(Snapshot.of(world));
    }

    private World after(Operation operation) {
        World one = world.copy();
        executor.execute(one, World.OUTSIDE, operation);
        return one;
    }

    /** The next operation that this session would perform if it ran alone; null if there is none. */
    private @Nullable Operation next(int session) {
        World alone = world.copy();
        List<Recorded> performed = new ArrayList<>();
        alone.trace = listener(performed);
        for (int step = 0; step < 12; step++) {
            List<Step> steps = steps(choices -> model.offer(alone, session, choices));
            if (steps.isEmpty()) {
                return null;
            }
            pick(steps).effect().accept(alone);
            performed.removeIf(one -> one.operation() instanceof Operation.Pass);
            if (!performed.isEmpty()) {
                return performed.getLast().operation();
            }
        }
        return null;
    }

    private Set<Outcome> outcomes(List<Request> requests) {
        Set<Outcome> outcomes = new HashSet<>();
        for (List<Integer> order : orders(requests.size())) {
            World one = world.copy();
            List<Recorded> results = new ArrayList<>();
            one.trace = listener(results);
            String[] byRequest = new String[requests.size()];
            for (int index : order) {
                executor.execute(
                        one, requests.get(index).session(), requests.get(index).operation());
                byRequest[index] = results.getLast().result();
            }
            outcomes.add(new Outcome(List.of(byRequest), Snapshot.of(one)));
        }
        return outcomes;
    }

    private static List<List<Integer>> orders(int size) {
        if (size == 0) {
            return List.of(List.of());
        }
        List<List<Integer>> orders = new ArrayList<>();
        for (List<Integer> shorter : orders(size - 1)) {
            for (int index = 0; index < size; index++) {
                List<Integer> order = new ArrayList<>(shorter);
                order.add(index, size - 1);
                orders.add(order);
            }
        }
        return orders;
    }

    /** Picks a step. The choice is biased, because uniformly random runs rarely reach the interesting states. */
    private Step pick(List<Step> steps) {
        if (random.nextInt(3) == 0) {
            List<Step> preferred = steps.stream().filter(this::isPreferred).toList();
            if (!preferred.isEmpty()) {
                return preferred.get(random.nextInt(preferred.size()));
            }
        }
        Step step = steps.get(random.nextInt(steps.size()));
        for (int retry = 0; isAvoided(step) && retry < 3; retry++) {
            step = steps.get(random.nextInt(steps.size()));
        }
        return step;
    }

    /**
     * Preferred steps: a key expires between the decision to resend and the call, a hint arrives for a closed refund, or something changes
     * during a review.
     */
    private boolean isPreferred(Step step) {
        return (step.fault() == Fault.FORGET && world.openSends() > 0 && (isToSend(0) || isToSend(1)))
                || (step.fault() == Fault.HINT && world.job.state.isClosed())
                || (world.job.state == RefundState.MANUAL_REVIEW && affectsReview(step));
    }

    /** A webhook may contradict a release, and the end of max_in_flight permits one. */
    private static boolean affectsReview(Step step) {
        return step.fault() == Fault.WEBHOOK || step.description().get().startsWith("max_in_flight passes");
    }

    private boolean isToSend(int i) {
        return world.workers[i].phase == Worker.Phase.HOLDING && world.workers[i].kind == ClaimKind.SEND;
    }

    /** Steps to take less often: they end a run early, end a lease or wait, or can happen only once. */
    private boolean isAvoided(Step step) {
        boolean early = step.fault() == Fault.HINT && !world.job.state.isClosed();
        return early
                || RARE.contains(step.fault())
                || step.description().get().matches("the (lease expires|Retry-After passes)");
    }

    private List<Step> steps(Consumer<Choices> offer) {
        List<Step> steps = new ArrayList<>();
        offer.accept(new Choices() {
            @Override
            public void step(Supplier<String> description, Consumer<World> effect) {
                steps.add(new Step(description, effect, null));
            }

            @Override
            public void fault(Fault fault, Supplier<String> description, Consumer<World> effect) {
                if (setting.has(fault)) {
                    steps.add(new Step(description, effect, fault));
                }
            }

            @Override
            public String name(int worker) {
                return worker == 0 ? "worker A" : "worker B";
            }
        });
        return steps;
    }
}
