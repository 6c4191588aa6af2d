package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cancel that arrives before its request still stops the refund. */
@Tag("service")
class TombstonesTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);

    @Test
    void refund_can_be_cancelled_before_its_request_arrives() {
        assertThat(cancel()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
        assertThat(store.engine.refunds.isStored(request.key())).isFalse();

        assertCancelledResult(accept());

        assertNeverSent();
        assertThat(store.rows.events(store.rows.jobId(request.key()))).containsExactly("refund.cancelled");
    }

    @Test
    void repeating_cancellation_or_refund_request_changes_nothing() {
        cancel();
        assertThat(cancel()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
        accept();

        assertCancelledResult(accept());
        assertThat(cancel()).isInstanceOf(CancellationResult.Cancelled.class);

        assertNeverSent();
        assertThat(store.rows.events(store.rows.jobId(request.key()))).containsExactly("refund.cancelled");
    }

    @Test
    void refund_request_with_already_cancelled_key_is_not_accepted() {
        cancel();

        assertThat(store.engine.refundIntake.tryToAccept(request, RequestSource.HTTP, sql -> {}))
                .isNull();
        assertCancelledResult(accept());
    }

    @Test
    void operator_cannot_cancel_a_refund_before_it_is_requested() {
        assertThat(store.cancels.cancel(request.key(), new Canceller.Operator("ann")))
                .isInstanceOf(CancellationResult.NotFound.class);

        assertThat(accept()).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void refund_request_waits_for_concurrent_cancellation_to_commit() {
        try (var cancel = Paused.at(PausePoint.BEFORE_COMMIT, this::cancel)) {
            CompletableFuture<IntakeResult> late = startAndAwaitKeyLock(this::accept);

            assertThat(cancel.goOn()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
            assertCancelledResult(late.join());
        }
        assertNeverSent();
    }

    @Test
    void cancellation_waits_for_concurrent_refund_request_to_commit() {
        try (var accept = Paused.at(PausePoint.BEFORE_COMMIT, this::accept)) {
            CompletableFuture<CancellationResult> late = startAndAwaitKeyLock(this::cancel);

            assertThat(accept.goOn()).isInstanceOf(IntakeResult.Accepted.class);
            assertThat(late.join()).isInstanceOf(CancellationResult.Cancelled.class);
        }
        assertNeverSent();
    }

    private <T> CompletableFuture<T> startAndAwaitKeyLock(Supplier<T> call) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
        Blocked.untilWaiting(store, result, "%operation_keys%");
        return result;
    }

    private CancellationResult cancel() {
        return store.cancel(request.key());
    }

    private IntakeResult accept() {
        return store.refundIntake.accept(request);
    }

    private static void assertCancelledResult(IntakeResult result) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        IntakeResult.AlreadyAccepted.class,
                        stored -> assertThat(stored.refund().state()).isEqualTo(RefundState.CANCELLED));
    }

    private void assertNeverSent() {
        long job = store.rows.jobId(request.key());
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.CANCELLED);
        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Status.CLOSED);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
    }
}
