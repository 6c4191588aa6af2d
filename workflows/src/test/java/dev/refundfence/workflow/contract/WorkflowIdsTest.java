package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowIdsTest {

    @ParameterizedTest
    @CsvSource({"order-7, order-7", "Order-7, Order-7~1", "oRder-7, oRder-7~2", "ORDER-7, ORDER-7~1f"})
    void keys_that_differ_only_in_case_have_ids_that_differ_in_more(String operationKey, String end) {
        var key = new RefundKey(new Caller("shop"), new OperationKey(operationKey));

        assertThat(WorkflowIds.forRefund(key)).isEqualTo("refund/shop/" + end);
        assertThat(WorkflowIds.keyOf(WorkflowIds.forRefund(key))).isEqualTo(key);
    }

    @Test
    void the_longest_id_fits_temporals_column() {
        var key = new RefundKey(new Caller("s".repeat(64)), new OperationKey("K".repeat(128)));

        assertThat(WorkflowIds.forRefund(key)).hasSizeLessThanOrEqualTo(255);
    }
}
