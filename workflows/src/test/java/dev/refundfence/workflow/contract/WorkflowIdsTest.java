package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import org.junit.jupiter.api.Test;

class WorkflowIdsTest {

    @Test
    void workflow_id_contains_unmodified_operation_key() {
        var key = new RefundKey(new Caller("shop"), new OperationKey("RMA-5"));

        assertThat(WorkflowIds.forRefund(key)).isEqualTo("refund/shop/RMA-5");
        assertThat(WorkflowIds.keyOf("refund/shop/RMA-5")).contains(key);
        assertThat(WorkflowIds.keyOf("refund/shop/not a key")).isEmpty();
    }

    @Test
    void longest_workflow_id_fits_temporal_limit() {
        var key = new RefundKey(new Caller("s".repeat(64)), new OperationKey("K".repeat(128)));

        assertThat(WorkflowIds.forRefund(key)).hasSizeLessThanOrEqualTo(255);
    }
}
