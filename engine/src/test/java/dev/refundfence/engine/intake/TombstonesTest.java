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

/** A cancel that overtakes its request still stops the refund. */
@Tag("service")
class TombstonesTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);

    @Test
    void late_request_is_stored_as_cancelled() {
        assertThat(cancel()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
        assertThat(store.acceptances.exists(request.key())).isFalse();

        assertAnsweredCancelled(accept());

        assertNeverSent();
        assertThat(store.rows.events(store.rows.jobId(request.key()))).containsExactly("refund.cancelled");
    }

    @Test
    void repeats_change_nothing() {
        cancel();
        assertThat(cancel()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
        accept();

        assertAnsweredCancelled(accept());
        assertThat(cancel()).isInstanceOf(CancellationResult.Cancelled.class);

        assertNeverSent();
        assertThat(store.rows.events(store.rows.jobId(request.key()))).containsExactly("refund.cancelled");
    }

    @Test
    void fast_path_does_not_accept_a_cancelled_key() {
        cancel();

        assertThat(store.acceptances.tryToAccept(request, sql -> {})).isNull();
        assertAnsweredCancelled(accept());
    }

    @Test
    void operators_cancel_leaves_no_tombstone() {
        assertThat(store.cancels.cancelAsOperator(request.key(), "ann"))
                .isInstanceOf(CancellationResult.NotFound.class);

        assertThat(accept()).isInstanceOf(IntakeResult.Accepted.class);
    }

    @Test
    void request_waits_for_an_uncommitted_cancel() {
        try (var cancel = Paused.at(PausePoint.BEFORE_COMMIT, this::cancel)) {
            CompletableFuture<IntakeResult> late = startAndAwaitKeyLock(this::accept);

            assertThat(cancel.goOn()).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
            assertAnsweredCancelled(late.join());
        }
        assertNeverSent();
    }

    @Test
    void cancel_waits_for_an_uncommitted_request() {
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
        return store.cancels.cancel(request.key());
    }

    private IntakeResult accept() {
        return store.acceptances.accept(request);
    }

    private static void assertAnsweredCancelled(IntakeResult answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        IntakeResult.AlreadyAccepted.class,
                        stored -> assertThat(stored.refund().state()).isEqualTo(RefundState.CANCELLED));
    }

    private void assertNeverSent() {
        long job = store.rows.jobId(request.key());
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.CANCELLED);
        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Result.CLOSED);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
    }
}
