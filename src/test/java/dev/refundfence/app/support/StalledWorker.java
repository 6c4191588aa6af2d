package dev.refundfence.app.support;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.HeldStep;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.UUID;

/** A worker that claims a refund and then does nothing. */
public record StalledWorker(RefundIntake intake, Claims claims) {

    /** Accepts a refund and claims it. The refund's workflow is held meanwhile, because it could otherwise claim first. */
    @SuppressWarnings("try") // The resource only holds the workflow.
    public Fence acceptAndClaim(String caller, String operationKey, String payment, Money amount) {
        RefundKey key = new RefundKey(new Caller(caller), new OperationKey(operationKey));
        try (HeldStep workflow = HeldStep.of(caller, operationKey, "claim")) {
            intake.accept(ValidRefundRequest.ofAmount(key, payment, amount), RequestSource.HTTP);
            var answer = claims.claim(key, UUID.randomUUID(), UNLIMITED);
            assertThat(answer.fence()).as("%s", answer).isNotNull();
            return answer.fence();
        }
    }
}
