package dev.refundfence.app.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Counts an idle instance's statements. 10,000 payments each have a refund that waits for its seller, and belong first to one seller and
 * then to 10,000. The instance's own heartbeats measure the time, so that a slow machine stretches both counts alike.
 */
@Tag("service")
@Tag("long")
@Tag("batches")
class IdleSellersIT {
    private static final int SELLERS = Integer.getInteger("sellers.count", 10_000);
    private static final int HEARTBEATS = Integer.getInteger("sellers.heartbeats", 12);
    private static final String NUMBERS =
            "WITH RECURSIVE hundred (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM hundred WHERE n < 99)";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void sql_query_count_does_not_grow_with_number_of_sellers() throws Exception {
        try (var stripe = new FakeStripe();
                Stack stack = Stack.startWithoutApplication(
                        Progress.printingTo(System.out),
                        StripeAccount.at(stripe, StackPlan.temporary(folder).withoutLedger()),
                        DatabaseStartup::migrate);
                var log = new StatementLog(stack)) {
            JdbcClient owner = TestSql.owner(stack);
            insertWaitingRefunds(owner);
            stack.application().start();
            // The first seconds also have the statements of the start.
            countStatements(log, owner, 1);

            long withOne = countStatements(log, owner, HEARTBEATS);
            assertThat(owner.sql("UPDATE payments SET seller = CONCAT('acct_', payment_id)")
                            .update())
                    .isEqualTo(SELLERS);
            // Whatever an instance sets up for each seller at its start must count too.
            stack.application().kill();
            stack.application().start();
            countStatements(log, owner, 1);
            long withMany = countStatements(log, owner, HEARTBEATS);

            System.out.printf(
                    "statements in %d heartbeats: %d with one seller, %d with %d%n",
                    HEARTBEATS, withOne, withMany, SELLERS);
            // A timer of 15 seconds runs four times in these 60, or once more or less. One statement for each seller
            // would add thousands.
            assertThat(withMany).isPositive().isLessThan(withOne * 3 / 2);
        }
    }

    private static void insertWaitingRefunds(JdbcClient owner) {
        owner.sql(
                        "INSERT INTO payments (caller, payment_id, provider, provider_account, provider_payment_id, seller, currency,"
                                + " captured_minor, reserved_minor, created_at) " + NUMBERS
                                + " SELECT 'shop', a.n * 100 + b.n, 'stripe', ?, CONCAT('pi_', a.n * 100 + b.n), 'acct_only', 'EUR', 4500, 4500, UTC_TIMESTAMP(6)"
                                + " FROM hundred a, hundred b WHERE a.n * 100 + b.n < ?")
                .params(List.of(StripeAccount.NAME, SELLERS))
                .update();
        owner.sql("""
                INSERT INTO refund_jobs (caller, operation_key, request_hash, payment_id, provider, provider_account, provider_key,
                    amount_minor, currency, state, next_action, next_run_at, waits_for, waiting_since, created_at, updated_at)
                SELECT caller, payment_id, '', payment_id, provider, provider_account, UUID(), captured_minor, currency, 'ready', 'send',
                    created_at + INTERVAL 6 HOUR, IF(payment_id % 2 = 0, 'seller_disconnected', 'seller_balance_low'),
                    created_at, created_at, created_at
                FROM payments""").update();
    }

    private static long countStatements(StatementLog log, JdbcClient owner, int heartbeats) {
        awaitBeat(owner, beat(owner) + 1);
        log.clear();
        awaitBeat(owner, beat(owner) + heartbeats);
        return log.transactions().stream()
                .mapToLong(transaction -> transaction.statements().size())
                .sum();
    }

    private static void awaitBeat(JdbcClient owner, long beat) {
        Waits.awaitZero("heartbeats are missing", Duration.ofMillis(100), () -> beat - beat(owner));
    }

    private static long beat(JdbcClient owner) {
        return owner.sql("SELECT COALESCE(MAX(beat), 0) FROM heartbeats")
                .query(Long.class)
                .single();
    }
}
