package dev.refundfence.ledger.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.book.Sessions;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Many requests for one row at once: the test locks the row until all of them wait for it. */
@Tag("service")
@Tag("slow")
class OneKeyTest {

    private static final int CALLERS = 50;

    private static TestLedger ledger;

    /** One connection per request, so that all of them reach the row. */
    @BeforeAll
    static void start() {
        ledger = TestLedger.start(
                DatabaseServer.shared().freshSchema(), "--spring.datasource.hikari.maximum-pool-size=" + 2 * CALLERS);
    }

    @AfterAll
    static void stop() {
        ledger.close();
    }

    private final LedgerClient caller = LedgerClient.withWallet(ledger, 1000);
    private Sessions sessions;

    @BeforeEach
    void open() throws Exception {
        sessions = new Sessions(ledger);
    }

    @AfterEach
    void close() throws Exception {
        sessions.close();
    }

    @Test
    void fifty_concurrent_requests_with_the_same_key_execute_only_once() throws Exception {
        Request request = Request.debit("pay-1", "w", 300);
        sessions.hold("SELECT * FROM wallets WHERE caller = '" + caller.caller() + "' FOR UPDATE");
        CompletableFuture<Responses> running = inBackground(Collections.nCopies(CALLERS, request));
        sessions.awaitSessionsIn("insert into `wallet_tx`", CALLERS - 1);
        sessions.rollBack();

        Responses responses = running.get(1, TimeUnit.MINUTES);

        System.out.println(responses);
        responses.assertExecutedOnce();
        assertThat(responses.count()).isEqualTo(CALLERS);
        assertThat(caller.balance("w")).isEqualTo(700);
    }

    /** Each holder of the key rolls back while all others wait for it, so InnoDB repeatedly aborts all but one. */
    @Test
    void idempotency_key_stays_usable_after_many_concurrent_invalid_requests() throws Exception {
        Request request = Request.settlement("settle-1", "pay-1");

        Responses responses =
                inBackground(Collections.nCopies(CALLERS, request)).get(1, TimeUnit.MINUTES);

        System.out.println(responses);
        assertThat(responses.count()).isZero();
        assertThat(responses.codes().get("ref_tx_unknown").intValue()).isEqualTo(CALLERS);
        caller.debit("pay-1", 300);
        assertThat(request.by(caller).text("status")).isEqualTo("OK");
    }

    @ParameterizedTest
    @CsvSource({"25, 500, NOTHING_TO_REFUND", "30, 480, EXCEEDS_REFUNDABLE"})
    void fifty_concurrent_refunds_never_exceed_the_debit(int amount, int refunded, String rejection) throws Exception {
        caller.debit("pay-1", 500);
        List<Request> refunds = IntStream.range(0, CALLERS)
                .mapToObj(i -> Request.refund("refund-" + i, "pay-1", "w", amount))
                .toList();
        sessions.hold("SELECT * FROM wallet_tx WHERE caller = '" + caller.caller() + "' FOR UPDATE");
        CompletableFuture<Responses> running = inBackground(refunds);
        sessions.awaitSessionsIn("for update", CALLERS);
        sessions.rollBack();

        Responses responses = running.get(1, TimeUnit.MINUTES);

        responses.assertExecutedOnce();
        assertThat(responses.moved()).containsEntry("w", (long) refunded);
        assertThat(caller.balance("w")).isEqualTo(500 + refunded);
        assertThat(refunds)
                .allSatisfy(refund -> assertThat(responses.of(refund).getFirst().text("status"))
                        .isIn("OK", rejection));
        Responses again = Load.of(caller, refunds).run(CALLERS);
        assertThat(refunds).allSatisfy(refund -> {
            assertThat(again.executions(refund)).isZero();
            assertThat(Responses.normalized(again.of(refund).getFirst()))
                    .isEqualTo(Responses.normalized(responses.of(refund).getFirst()));
        });
        assertThat(caller.balance("w")).isEqualTo(500 + refunded);
    }

    private CompletableFuture<Responses> inBackground(List<Request> requests) {
        return CompletableFuture.supplyAsync(
                () -> Load.of(caller, requests).run(requests.size()), Thread::startVirtualThread);
    }
}
