package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Concurrent requests over HTTP reserve each amount once, and none fails on a lock. */
@Tag("service")
@Tag("slow")
class IntakeRaceTest {

    private static final int ROUNDS = 4;
    private static IntakeFixture fixture;
    private static IntakeClient shop;

    @BeforeAll
    static void open() {
        fixture = IntakeFixture.shared();
        shop = fixture.as(IntakeFixture.SHOP);
    }

    @Test
    void identical_concurrent_requests_create_one_refund() {
        shop.pay("one", 100);

        Supplier<Http.Response> request = () -> shop.refund("one", "one", 60);
        Map<String, Long> answers =
                atOnce(50, n -> () -> IntakeClient.despiteOverload(request).brief());

        assertThat(answers).isEqualTo(Map.of("201 ready", 1L, "200 ready", 49L));
        assertThat(reserved("one")).isEqualTo(60);
        assertThat(fixture.count("SELECT COUNT(*) FROM refund_jobs WHERE operation_key = 'one'"))
                .isEqualTo(1);
    }

    @Test
    void concurrent_requests_and_cancels_survive_deadlocks() {
        IntStream.range(0, ROUNDS).forEach(IntakeRaceTest::askAndCancel);
    }

    private static void askAndCancel(int round) {
        String pay = "back-" + round;
        shop.pay(pay, 100);

        Map<String, Long> answers = atOnce(40, n -> () -> {
            String key = pay + "-" + n % 5;
            return n / 5 % 2 == 0
                    ? shop.refund(key, pay, 40).brief()
                    : shop.post("/v1/refunds/" + key + "/cancel", null, "").brief();
        });

        assertThat(answers).doesNotContainKey("503 database_unavailable");
        assertThat(reserved(pay))
                .isEqualTo(40
                        * fixture.count("SELECT COUNT(*) FROM refund_jobs WHERE state = 'ready' AND payment_id = '"
                                + pay + "'"));
    }

    @Test
    void request_is_retryable_when_connection_pool_is_exhausted() throws SQLException {
        shop.pay("full", 100);
        List<Connection> held = new ArrayList<>();
        try {
            while (held.size() < fixture.pool.getMaximumPoolSize()) {
                held.add(fixture.pool.getConnection());
            }
            var response = shop.refund("full", "full", 60);
            assertThat(response.brief()).isEqualTo("503 database_unavailable");
            assertThat(response.text("detail")).startsWith("all database connections are in use");
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
        assertThat(shop.refund("full", "full", 60).brief()).isEqualTo("201 ready");
    }

    private static long reserved(String payment) {
        return fixture.sql
                .sql("SELECT reserved_minor FROM payments WHERE payment_id = ?")
                .param(payment)
                .query(Long.class)
                .single();
    }

    /** Sends the requests concurrently and counts each kind of response. */
    private static Map<String, Long> atOnce(int callers, Function<Integer, Supplier<String>> call) {
        CyclicBarrier together = new CyclicBarrier(callers);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<String>> answers = IntStream.range(0, callers)
                    .mapToObj(n -> threads.submit(() -> {
                        together.await();
                        return call.apply(n).get();
                    }))
                    .toList();
            return answers.stream()
                    .map(IntakeRaceTest::answer)
                    .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        }
    }

    private static String answer(Future<String> call) {
        try {
            return call.get();
        } catch (InterruptedException | ExecutionException broken) {
            throw new IllegalStateException(broken);
        }
    }
}
