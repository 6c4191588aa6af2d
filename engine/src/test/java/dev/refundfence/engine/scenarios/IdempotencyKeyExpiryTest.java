package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The key's age is checked at begin-call, because backoff, the queue and pauses can delay a resend after it was decided. This
 * provider ignores keys, so a second send would pay again.
 */
@Tag("service")
@Tag("slow")
class IdempotencyKeyExpiryTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final Worker worker = new Worker(store.pool, provider);

    @Test
    void refund_needs_review_instead_of_resend_once_idempotency_key_expires() {
        long job = toBeSentAgain();
        store.rows.advanceTime(job, "1 DAY");
        Fence late = claimed(job, NextAction.SEND);
        assertThat(worker.sendAndWrite(late).refund().reason())
                .isEqualTo("outcome unknown: the idempotency key may have expired at the provider");
        isReviewedAfterItsLookups(job);
    }

    /** Its response was lost, two lookups did not find it, and the contract says that it may be sent again. */
    private long toBeSentAgain() {
        Fence first = store.newClaim();
        provider.losesNextResponse();
        worker.sendAndWrite(first);
        assertThat(notFound(first.jobId()).nextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(notFound(first.jobId()).nextAction()).isEqualTo(NextAction.SEND);
        return first.jobId();
    }

    private RefundStatus notFound(long job) {
        store.rows.advanceTime(job, "1 MINUTE");
        Fence lookUp = claimed(job, NextAction.RECONCILE);
        provider.onNextCall(send -> new ProviderResult(new NotFound("by_key"), new Response("404", null, "{}")));
        return worker.lookUpAndWrite(lookUp).refund();
    }

    private Fence claimed(long job, NextAction action) {
        store.rows.makeDue(job);
        ClaimResult claimed = store.claim(job);
        assertThat(claimed.refund().nextAction()).isEqualTo(action);
        return claimed.fence();
    }

    private void isReviewedAfterItsLookups(long job) {
        assertThat(notFound(job).state()).isEqualTo(RefundState.MANUAL_REVIEW);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.OUTCOME_UNKNOWN);
        assertThat(sends()).isEqualTo(1);
        assertThat(provider.movements(store.rows.job(job).getProviderKey())).isEqualTo(1);
    }

    private long sends() {
        return provider.requests().stream()
                .filter(request -> request.startsWith("send"))
                .count();
    }
}
