package dev.refundfence.engine.worker;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.sql.DatabaseFailedException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database becomes unavailable during a provider call. */
@Tag("service")
class UnstoredResultTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final LossyDataSource database = new LossyDataSource(store.pool);
    private final Worker worker = new Worker(database.dataSource(), provider);

    @Test
    void worker_stores_the_provider_response_before_it_completes_the_refund() {
        Fence fence = sendDuringOutage(provider::carryOut);
        assertThatThrownBy(() -> worker.write(fence)).isInstanceOf(DatabaseFailedException.class);
        database.refuseConnections(0);
        assertThat(worker.write(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(worker.call.unstoredResultCount()).isZero();
    }

    @Test
    void response_is_stored_even_if_the_worker_is_stale() {
        Fence old = sendDuringOutage(provider::carryOut);
        Fence newest = store.takeOver(old);
        database.refuseConnections(0);
        assertThat(worker.write(old)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(worker.lookUpAndWrite(newest).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void response_is_stored_when_database_recovers() throws InterruptedException {
        Fence fence = sendDuringOutage(provider::carryOut);
        assertThat(new Worker(store.pool, provider).write(fence).refund().nextAction())
                .isEqualTo(RECONCILE);
        worker.metrics.clear();
        database.refuseConnections(0);
        assertThat(worker.metrics.poll(1, TimeUnit.MINUTES)).isInstanceOf(MetricEvent.EvidenceStored.class);
        assertThat(store.rows.unread(fence.jobId())).hasSize(1);
    }

    @Test
    void response_is_not_stored_twice_if_commit_acknowledgement_is_lost() {
        Fence fence = store.newClaim();
        provider.onNextCall(send -> {
            database.loseNextResponseTo("commit");
            return provider.carryOut(send);
        });
        assertThat(worker.sendAndWrite(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.observations(fence.jobId())).containsExactly("send 1 succeeded");
    }

    @Test
    void send_that_never_reached_provider_is_retried_after_database_outage() {
        Fence fence = sendDuringOutage(send -> ScriptedGateway.silence(new NotSent("connection_refused")));
        database.refuseConnections(0);
        assertThat(worker.write(fence).refund().nextAction()).isEqualTo(SEND);
    }

    private Fence sendDuringOutage(Function<SendRequest, ProviderResult> respond) {
        Fence fence = store.newClaim();
        provider.onNextCall(send -> {
            database.refuseConnections(Integer.MAX_VALUE);
            return respond.apply(send);
        });
        worker.send(fence);
        assertThat(worker.call.unstoredResultCount()).isEqualTo(1);
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        return fence;
    }
}
