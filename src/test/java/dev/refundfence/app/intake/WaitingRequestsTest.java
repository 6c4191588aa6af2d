package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.report.AwaitedRefunds;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.services.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** {@code Prefer: wait} at an instance that sends nothing itself. The test changes the refund's row, as another instance would. */
@Tag("service")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WaitingRequestsTest {

    private static final Duration LONG = Duration.ofMinutes(5);
    private static final WaitingRequests.Result NO_NEWS = new WaitingRequests.Result(LONG, Optional.empty());

    private final IntakeFixture fixture = IntakeFixture.shared();
    private final IntakeClient shop = fixture.as(IntakeFixture.SHOP);
    private final String key = "wait-" + UUID.randomUUID();
    private final RefundKey refund = new RefundKey(new Caller(IntakeFixture.SHOP), new OperationKey(key));
    private final AtomicInteger connections = new AtomicInteger();

    @Test
    void duplicate_long_polling_requests_all_receive_same_refund() {
        shop.pay(key, 100);
        WaitingRequests waiting = fixture.bean("dev.refundfence.app.intake.WaitingRequests", WaitingRequests.class);
        CompletableFuture<Response> first = inBackground(() -> request("wait=100000"));
        Waits.await().until(() -> waiting.count() == 1);
        List<CompletableFuture<Response>> repeats = Stream.generate(() -> inBackground(() -> request("wait=200")))
                .limit(11)
                .toList();
        Waits.await().until(() -> waiting.count() == 12);

        fixture.sql
                .sql("UPDATE refund_jobs SET provider_refund_id = ? WHERE operation_key = ?")
                .params(key, key)
                .update();

        assertThat(summary(first.join())).isEqualTo("201 ready " + key + " wait=300");
        assertThat(first.join().location()).isEqualTo("/v1/refunds/" + key);
        assertThat(repeats).map(repeat -> summary(repeat.join())).containsOnly("200 ready " + key + " wait=200");
        assertThat(repeats).map(repeat -> repeat.join().text("replayed")).containsOnly("true");
    }

    @Test
    void long_polling_request_returns_the_unfinished_refund_when_it_times_out() {
        shop.pay(key, 100);

        assertThat(summary(request("wait=1"))).isEqualTo("201 ready  wait=1");
        assertThat(summary(request("wait=soon"))).isEqualTo("200 ready  ");
    }

    @Test
    void request_does_not_wait_for_result_if_payment_is_disputed() {
        shop.pay(key, 100);
        shop.markDisputed(key, true);

        assertThat(request("wait=300").text("pending_reason")).startsWith("held");
    }

    @Test
    void long_polling_requests_share_a_single_database_query() {
        try (WaitingRequests waiting = withoutDatabase(2)) {
            waiting.poll();
            assertThat(connections).as("while nobody waits").hasValue(0);
            var both = List.of(
                    inBackground(() -> waiting.await(refund, LONG)), inBackground(() -> waiting.await(refund, LONG)));
            Waits.await().until(() -> waiting.count() == 2);

            waiting.poll();

            assertThat(both).map(CompletableFuture::join).containsOnly(NO_NEWS);
            assertThat(connections).hasValue(1);
        }
    }

    @Test
    void long_polling_request_returns_early_on_overload_or_shutdown() {
        WaitingRequests waiting = withoutDatabase(1);
        var only = inBackground(() -> waiting.await(refund, LONG));
        Waits.await().until(() -> waiting.count() == 1);
        assertThat(waiting.await(refund, LONG)).isNull();

        waiting.close();

        assertThat(only.join()).isEqualTo(NO_NEWS);
        assertThat(waiting.await(refund, LONG)).isEqualTo(NO_NEWS);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            wait=10                           | 10
            respond-async, WAIT = "7"; a=b    | 7
            wait=3, wait=9                    | 3
            wait=x, wait=9                    | 0
            waiter=5, note="a, wait=5, b"     | 0
            wait=-1                           | 0
            wait=1.5                          | 0
            wait="5                           | 0
            wait=99999999999999999999         | 0
            wait                              | 0
            ",,                               | 0
                                              | 0
            """)
    void parses_prefer_header_per_rfc_7240(String prefer, long seconds) {
        assertThat(WaitPreference.parse(prefer)).hasSeconds(seconds);
    }

    /** It polls only when the test says so. */
    private WaitingRequests withoutDatabase(int maxWaiters) {
        var broken = new DriverManagerDataSource("jdbc:none") {
            @Override
            public Connection getConnection() throws SQLException {
                connections.incrementAndGet();
                return super.getConnection();
            }
        };
        return new WaitingRequests(
                new AwaitedRefunds(Engine.transactions(broken, Policy.DEFAULT), () -> null),
                LONG,
                maxWaiters,
                new TaskWatch(System::nanoTime));
    }

    private Response request(String prefer) {
        return Http.send(shop.signed("POST", "/v1/refunds", key, IntakeClient.refundBody(key, 60, "TWD"))
                .header("Prefer", prefer));
    }

    private static String summary(Response response) {
        return response.brief() + " " + response.text("provider_refund_id") + " "
                + response.raw().headers().firstValue("Preference-Applied").orElse("");
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
