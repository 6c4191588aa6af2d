package dev.refundfence.ledger.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.ledger.http.LedgerClient.Response;
import dev.refundfence.services.ChildProcess;
import dev.refundfence.services.DatabaseOptions;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Waits;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kill -9 of real processes under load: every answered request stays booked, and every other is booked once when retried. */
@Tag("service")
@Tag("long")
@Tag("ledger")
class KilledTest {

    private static final int CALLERS = 16;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    // One for each kill: every round uses the same keys for other requests.
    private static final String[] CALLER_NAMES = IntStream.range(0, Integer.getInteger("load.kills", 6))
            .mapToObj(round -> "shop-" + round)
            .toArray(String[]::new);

    @TempDir
    private static Path folder;

    private static DatabaseServer database;
    private static LedgerProgram program;
    private static ChildProcess ledger;

    @BeforeAll
    static void start() {
        database = DatabaseServer.start(
                Progress.printingTo(System.out), DatabaseOptions.durable(folder.resolve("database")));
        program = new LedgerProgram(database.createSchema("ledger"), folder);
        ledger = program.serve(CALLER_NAMES);
    }

    @AfterAll
    static void stop() {
        ledger.stop();
        database.close();
    }

    @Test
    void repeated_ledger_and_database_crashes_lose_nothing() throws Exception {
        for (int round = 0; round < CALLER_NAMES.length; round++) {
            survives(
                    CALLER_NAMES[round],
                    Integer.getInteger("load.keys", 1_000),
                    round % 2 == 0 ? KilledTest::killLedger : KilledTest::killDatabase);
        }
    }

    private interface Kill {
        void now() throws Exception;
    }

    private static void killLedger() {
        ledger.kill();
        ledger = program.serve(CALLER_NAMES);
    }

    private static void killDatabase() throws Exception {
        database.kill();
        database.restart();
    }

    private static void survives(String callerName, int keys, Kill kill) throws Exception {
        LedgerClient caller = new LedgerClient(program, callerName);
        awaitAnswer(caller);
        Workload workload = Workload.of(5, keys);
        workload.wallets().forEach(wallet -> caller.open(wallet, Workload.OPENING));
        Load load = Load.untilBroken(caller, workload.requests());
        CompletableFuture<Responses> running =
                CompletableFuture.supplyAsync(() -> load.run(CALLERS), Thread::startVirtualThread);
        load.awaitHalf();
        kill.now();
        Responses before = running.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        assertThat(before.unanswered()).as("requests in flight at the kill").isNotEmpty();
        assertThat(program.verify()).isEqualTo("differences: 0, exit 0");

        awaitAnswer(caller);
        Responses after = Load.of(caller, workload.requests()).run(CALLERS);

        printSummary(before, after);
        assertThat(before.answered()).allSatisfy(request -> assertReplayed(before, after, request));
        after.assertSameAnswers();
        assertThat(workload.wallets())
                .allSatisfy(wallet -> assertThat(caller.balance(wallet))
                        .as(wallet)
                        .isEqualTo(Workload.OPENING + after.moved().getOrDefault(wallet, 0L)));
        assertThat(program.verify()).isEqualTo("differences: 0, exit 0");
    }

    private static void assertReplayed(Responses before, Responses after, Request request) {
        assertThat(after.executions(request)).as("executed again: " + request).isZero();
        assertThat(Responses.normalized(after.of(request).getFirst()))
                .isEqualTo(Responses.normalized(before.of(request).getFirst()));
    }

    private static void printSummary(Responses before, Responses after) {
        Set<Request> unanswered = before.unanswered();
        long booked = unanswered.stream()
                .filter(request -> after.answered().contains(request) && after.executions(request) == 0)
                .count();
        System.out.println("before the kill " + before);
        System.out.println("unanswered " + unanswered.size() + ", of these booked all the same " + booked);
        System.out.println("afterwards " + after);
    }

    private static void awaitAnswer(LedgerClient caller) {
        Waits.await().alias("the ledger answers again").atMost(TIMEOUT).until(() -> answers(caller));
    }

    private static boolean answers(LedgerClient caller) {
        try {
            Response response = caller.get("/ledger/v1/wallets/w-0");
            return response.status() == 200 || response.code().equals("not_found");
        } catch (UncheckedIOException notYet) {
            return false;
        }
    }
}
