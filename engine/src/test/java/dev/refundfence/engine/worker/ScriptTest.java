package dev.refundfence.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.model.CallOutcome;
import dev.refundfence.engine.model.ClaimKind;
import dev.refundfence.engine.model.Due;
import dev.refundfence.engine.model.Event;
import dev.refundfence.engine.model.Operation;
import dev.refundfence.engine.model.Operation.Holder;
import dev.refundfence.engine.model.Script;
import dev.refundfence.engine.model.Snapshot;
import dev.refundfence.engine.model.WriteDecision;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.worker.ScriptRun.Difference;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that the code behaves like the protocol model. Random scripts from the model are run against the database. After every operation,
 * the result and the rows must match the model. A run prints its first seed, and the shortest script that showed a difference.
 *
 * <p>{@code -Dscripts.seed=N} runs only the script with that seed in each test. {@code -Dscripts.from=N} repeats a run, and
 * {@code -Dscripts.count=N} sets the number of scripts. Only the long run uses new seeds, so the ordinary checks are repeatable.
 */
@Tag("service")
@Tag("slow")
class ScriptTest {
    private static final int THREADS = 4;
    private static final Long ONE = Long.getLong("scripts.seed");
    private static final long ORDINARY_SEEDS = 1;

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void random_operations_give_same_result_in_database_and_in_memory_model() {
        play(seeds(ORDINARY_SEEDS, 20), Script::of);
    }

    @Test
    void concurrent_operations_match_some_sequential_order() {
        play(seeds(ORDINARY_SEEDS, 8), Script::concurrent);
    }

    @Test
    @Tag("long")
    @Tag("model")
    void database_matches_in_memory_model_with_fresh_random_seeds() {
        play(seeds(System.currentTimeMillis(), 500), Script::of);
        play(seeds(System.currentTimeMillis(), 100), Script::concurrent);
    }

    @Test
    void webhook_does_not_shorten_the_retry_delay_that_the_provider_requested() {
        Holder sender = new Holder(1, 1, ClaimKind.SEND);
        Snapshot after = after(List.of(
                new Operation.Claim(1),
                new Operation.Begin(sender),
                new Operation.StoreResult(sender, CallOutcome.THROTTLED),
                new Operation.Write(sender, WriteDecision.SEND_NEXT),
                new Operation.StoreEvent(Event.FAILURE_PROOF),
                new Operation.Claim(2),
                new Operation.Write(new Holder(2, 2, ClaimKind.RECONCILE), WriteDecision.LOOK_UP_NEXT),
                new Operation.StoreEvent(Event.SUCCESS_HINT)));

        assertThat(after.refund().attempt()).isEqualTo(2);
        assertThat(after.refund().due()).isEqualTo(Due.AFTER_RETRY_AFTER);
    }

    private static Snapshot after(List<Operation> operations) {
        ScriptedRefund refund = new ScriptedRefund(store);
        play(refund, operations);
        return refund.snapshot(store.transactions);
    }

    private static void play(ScriptedRefund refund, List<Operation> operations) {
        var session = new ScriptedOperation(new ScriptSession(store.pool, StoreFixture.CONTRACT), refund, store);
        operations.forEach(session::run);
    }

    private static void play(long[] seeds, LongFunction<Script> scriptOfSeed) {
        Tally tally = new Tally();

        Concurrently.run(IntStream.range(0, THREADS)
                .mapToObj(thread -> Concurrently.call(() -> {
                    try (ScriptRun run = new ScriptRun(store)) {
                        for (int place = thread; place < seeds.length; place += THREADS) {
                            tally.add(run, scriptOfSeed.apply(seeds[place]));
                        }
                        return thread;
                    }
                }))
                .toList());
        tally.conclude(seeds);
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    private static long[] seeds(long usuallyFrom, int usually) {
        long from = Long.getLong("scripts.from", usuallyFrom);
        long count = Long.getLong("scripts.count", usually);
        return ONE == null ? LongStream.range(from, from + count).toArray() : new long[] {ONE};
    }

    /** The totals of a run. */
    private static final class Tally {
        private final long started = System.nanoTime();
        private final AtomicLong operations = new AtomicLong();
        private final Queue<Difference> differences = new ConcurrentLinkedQueue<>();

        void add(ScriptRun run, Script script) {
            operations.addAndGet(script.operations());
            Difference difference = run.play(script);
            if (difference != null) {
                differences.add(difference);
            }
        }

        void conclude(long[] seeds) {
            System.out.printf(
                    "scripts: %,d scripts from seed %d, %,d operations in %d s%n",
                    seeds.length, seeds[0], operations.get(), (System.nanoTime() - started) / 1_000_000_000);
            assertThat(differences.stream()
                            .min(Comparator.comparingInt(Difference::line))
                            .map(Difference::describe))
                    .as("%d scripts differed from the model; the shortest of them", differences.size())
                    .isEmpty();
        }
    }
}
