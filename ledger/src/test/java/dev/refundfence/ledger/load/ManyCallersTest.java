package dev.refundfence.ledger.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.ledger.http.LedgerClient;
import dev.refundfence.services.DatabaseServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Concurrent requests against a ledger with production settings; the books must add up at every moment. */
@Tag("service")
@Tag("long")
@Tag("ledger")
class ManyCallersTest {

    private static final int CALLERS = 32;
    private static final int MANY_KEYS = Integer.getInteger("load.keys", 4_000);

    private static TestLedger ledger;

    @BeforeAll
    static void start() {
        ledger = TestLedger.start(DatabaseServer.shared().freshSchema());
    }

    @AfterAll
    static void stop() {
        ledger.close();
    }

    @Test
    void exhausted_connection_pool_returns_busy() throws SQLException {
        LedgerClient caller = LedgerClient.withWallet(ledger, 100);
        DataSource pool = ledger.beans(DataSource.class).iterator().next();
        List<Connection> held = new ArrayList<>();
        try {
            while (held.size() < Integer.parseInt(ledger.setting("spring.datasource.hikari.maximum-pool-size"))) {
                held.add(pool.getConnection());
            }
            assertThat(caller.debit("pay-1", 30).code()).isEqualTo("busy");
        } finally {
            for (Connection connection : held) {
                connection.close();
            }
        }
        assertThat(caller.balance("w")).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5, 100})
    void ledger_stays_consistent_under_large_mixed_workload(int wallets) {
        Workload workload = Workload.of(wallets, MANY_KEYS);
        LedgerClient caller = LedgerClient.fresh(ledger);
        workload.wallets().forEach(wallet -> caller.open(wallet, Workload.OPENING));
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Integer> audits =
                CompletableFuture.supplyAsync(() -> auditUntil(done), Thread::startVirtualThread);

        Responses responses;
        try {
            responses = Load.of(caller, workload.requests()).run(CALLERS);
        } finally {
            done.set(true);
        }

        System.out.println(responses + ", looks at the books meanwhile: " + audits.join());
        responses.assertExecutedOnce();
        assertThat(workload.wallets())
                .allSatisfy(wallet -> assertThat(caller.balance(wallet))
                        .as(wallet)
                        .isEqualTo(Workload.OPENING + responses.moved().getOrDefault(wallet, 0L))
                        .isNotNegative());
        assertThat(ledger.audit().findDifferences()).isEmpty();
    }

    private static int auditUntil(AtomicBoolean done) {
        int audits = 0;
        do {
            assertThat(ledger.audit().findDifferences()).isEmpty();
            audits++;
        } while (!done.get());
        return audits;
    }
}
