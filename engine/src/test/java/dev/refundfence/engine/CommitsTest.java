package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each commit of a refund guards one step, and each waits for the disk. */
@Tag("service")
class CommitsTest {
    @Test
    void accept_claim_begin_call_response_and_complete_are_one_transaction_each() {
        try (StoreFixture store = StoreFixture.shared();
                MysqlLine line = new MysqlLine(store.server.hostAndPort());
                StoreFixture observed = store.over(line)) {
            String payment = store.payment();
            line.forget();

            Fence fence = observed.claimed(observed.accepted(payment));
            observed.conclude(fence, NextAction.SEND, StoreFixture.succeeded(fence));

            assertThat(line.said()).filteredOn("commit"::equalsIgnoreCase).hasSize(5);
            assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        }
    }
}
