package dev.refundfence.engine.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.StoreOutcome;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A transaction locks the payment first and never waits for a second lock. The fixture does not retry after a deadlock, so a deadlock fails
 * the test.
 */
@Tag("service")
class PaymentLockTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void claiming_refund_locks_payment_row_before_refund_row() {
        long job = store.accepted();
        CompletableFuture<ClaimResult> claim = store.transactions.write(sql -> {
            lockPaymentOf(sql, job);
            var waiting = CompletableFuture.supplyAsync(() -> store.claim(job), Thread::startVirtualThread);
            Blocked.untilWaiting(store, waiting);

            assertThat(sql.fetch("SELECT id FROM refund_jobs WHERE id = ? FOR UPDATE NOWAIT", job))
                    .hasSize(1);
            return waiting;
        });

        assertThat(claim.join().result()).isEqualTo(ClaimResult.Status.CLAIMED);
    }

    @Test
    void storing_late_provider_response_locks_payment_row_before_refund_row() {
        Fence late = store.newStartedSend();
        store.takeOver(late);
        var stored = store.transactions.write(sql -> {
            lockPaymentOf(sql, late.jobId());
            var waiting = CompletableFuture.supplyAsync(
                    () -> store.storeResponse(late, NextAction.SEND, StoreFixture.succeeded(late)),
                    Thread::startVirtualThread);
            String waitsForPayment =
                    "SELECT 1 FROM information_schema.processlist WHERE info LIKE 'select `payments`%for update'";
            while (!waiting.isDone() && sql.fetch(waitsForPayment).isEmpty()) {
                Thread.onSpinWait();
            }

            assertThat(sql.fetch("SELECT id FROM refund_jobs WHERE id = ? FOR UPDATE NOWAIT", late.jobId()))
                    .hasSize(1);
            return waiting;
        });

        assertThat(stored.join()).isEqualTo(StoreOutcome.LATE);
    }

    @Test
    void locking_payments_in_opposite_order_does_not_deadlock() {
        long one = store.accepted();
        long other = store.accepted();
        var bothHoldTheirFirst = new CountDownLatch(2);
        var tries = new AtomicInteger();

        var first = CompletableFuture.supplyAsync(
                () -> lockBoth(one, other, bothHoldTheirFirst, tries), Thread::startVirtualThread);
        boolean second = lockBoth(other, one, bothHoldTheirFirst, tries);

        assertThat(List.of(first.join(), second)).containsOnly(true);
        assertThat(tries).as("at least one transaction has restarted").hasValueGreaterThan(2);
    }

    private static boolean lockBoth(long first, long second, CountDownLatch bothHoldTheirFirst, AtomicInteger tries) {
        return store.transactions.write(sql -> {
            tries.incrementAndGet();
            lockPaymentOf(sql, first);
            bothHoldTheirFirst.countDown();
            while (bothHoldTheirFirst.getCount() > 0) {
                Thread.onSpinWait();
            }
            LockedRefund.lock(sql, second);
            return true;
        });
    }

    private static void lockPaymentOf(Tx sql, long job) {
        RefundJobsRecord row = store.rows.job(job);
        PaymentLocks.lockExisting(sql, row.getCaller(), row.getPaymentId());
    }
}
