package dev.refundfence.workflow.contract;

import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.RefundKey;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.UUID;

/** The one activity of a provider's gate queue ({@link TaskQueues#gate}), where refunds wait while its budget has no room. */
@ActivityInterface
public interface GateActivity {
    /** As {@link RefundActivities#claim}, for a refund whose turn has come. */
    @ActivityMethod(name = "claim")
    ClaimAnswer claim(RefundKey key, UUID claimId);
}
