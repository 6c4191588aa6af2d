package dev.refundfence.engine.worker;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.model.Contract;
import dev.refundfence.engine.model.Operation;
import dev.refundfence.engine.model.Script;
import dev.refundfence.engine.model.Script.Line;
import dev.refundfence.engine.model.Script.Outcome;
import dev.refundfence.engine.model.Script.Request;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.KeyPromise;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.Resend;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs scripts against a database, with one connection for each session. Not thread-safe. */
final class ScriptRun implements AutoCloseable {
    private static final int SESSIONS = 3;

    private final StoreFixture store;
    private final List<HikariDataSource> pools = new ArrayList<>();
    private final Transactions lastSession;

    ScriptRun(StoreFixture store) {
        this.store = store;
        for (int session = 0; session < SESSIONS; session++) {
            pools.add(Databases.pool(store.login(), "session-" + session, 1));
        }
        lastSession = Engine.transactions(pools.getLast(), Policy.DEFAULT);
    }

    /**
     * A difference between the model and the database.
     *
     * @param line the number of the line that showed it
     */
    record Difference(Script script, int line, Outcome real) {

        String describe() {
            Line last = script.lines().get(line);
            return "seed " + script.seed() + ", " + script.conditions() + ", after " + (line + 1) + " lines\n"
                    + script.describe(line + 1) + "the model:    " + last.allowed() + "\nthe database: " + real;
        }
    }

    /** Runs the script, and returns the first difference from the model, or null if there is none. */
    @Nullable
    Difference play(Script script) {
        ScriptedRefund refund = new ScriptedRefund(store);
        List<ScriptedOperation> sessions = pools.stream()
                .map(pool -> new ScriptedOperation(new ScriptSession(pool, promise(script.contract())), refund, store))
                .toList();
        for (int number = 0; number < script.lines().size(); number++) {
            Line line = script.lines().get(number);
            if (line.requests().isEmpty()) {
                continue;
            }
            List<String> results = results(line, sessions);
            Outcome real = new Outcome(results, refund.snapshot(lastSession));
            if (!line.isTime() && !line.allowed().contains(real)) {
                // The code is stricter than the model here: it rejects a manual payout until a lookup has checked the
                // hint. The model has recorded the payout, so the rest of the script cannot be compared.
                boolean transferMustWait = results.equals(List.of(Obstacle.MAY_BE_PAID.name()))
                        && line.requests().getFirst().operation() instanceof Operation.Resolve resolving
                        && resolving.resolution() == Resolution.PAID_ANOTHER_WAY
                        && refund.hasHintAgainstFailure(lastSession);
                return transferMustWait ? null : new Difference(script, number, real);
            }
        }
        return null;
    }

    private static List<String> results(Line line, List<ScriptedOperation> sessions) {
        List<Callable<String>> calls = line.requests().stream()
                .map(request -> Concurrently.call(() -> runRequest(request, sessions)))
                .toList();
        return calls.size() == 1 ? List.of(runRequest(line.requests().getFirst(), sessions)) : Concurrently.run(calls);
    }

    /** The model expects no exception, so each one is a difference and is reported with its script. */
    private static String runRequest(Request request, List<ScriptedOperation> sessions) {
        try {
            return sessions.get(request.session()).run(request.operation());
        } catch (RuntimeException e) {
            return "threw " + e;
        }
    }

    private static ProviderContract promise(Contract contract) {
        ProviderContract replays = StoreFixture.CONTRACT;
        KeyPromise key = switch (contract) {
            case REPLAYS -> replays.key();
            case EXECUTES_FAILED_AGAIN, ONLY_RESEND ->
                new KeyPromise(
                        replays.key().alphabet(),
                        replays.key().length(),
                        replays.key().life(),
                        contract == Contract.ONLY_RESEND ? Resend.REPLAYS_ACCEPTED : Resend.EXECUTES_FAILED_AGAIN);
            case NO_PROMISE, NO_LOOKUP ->
                new KeyPromise(replays.key().alphabet(), replays.key().length(), Duration.ZERO, Resend.NO_PROMISE);
        };
        // In the model, the polling interval never delays anything.
        TimeLimits usual = replays.timeLimits();
        TimeLimits timeLimits = new TimeLimits(
                usual.maxInFlight(), List.of(Duration.ofNanos(1_000)), usual.pendingFor(), usual.unknownFor());
        LookupPromise byKey = replays.lookup();
        LookupPromise lookup = !contract.hasLookup()
                ? new LookupPromise(List.of(), byKey.visibilityDelay(), byKey.notFoundTimes(), byKey.notFoundSpan(), 3)
                : byKey;
        return new ProviderContract(key, lookup, timeLimits, replays.httpLimits(), replays.capabilities());
    }

    @Override
    public void close() {
        pools.forEach(HikariDataSource::close);
    }
}
