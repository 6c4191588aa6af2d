package dev.refundfence.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts the commits of an ordinary refund, because each commit waits for the disk. */
@Tag("service")
class CommitsTest {
    @Test
    void ordinary_refund_takes_five_database_transactions() {
        try (StoreFixture store = StoreFixture.shared();
                MysqlProxy proxy = new MysqlProxy(store.server.hostAndPort());
                StoreFixture observed = store.over(proxy)) {
            String payment = store.payment();
            proxy.clearStatements();

            Fence fence = observed.claimed(observed.accepted(payment));
            observed.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));

            assertThat(proxy.statements())
                    .filteredOn("commit"::equalsIgnoreCase)
                    .hasSize(5);
            assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        }
    }
}
