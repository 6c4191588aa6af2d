package dev.refundfence.engine.calls;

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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The database goes away while the provider is being called. */
@Tag("service")
class UnstoredResultTest {
    static StoreFixture store;
    private final ScriptedGateway provider = new ScriptedGateway();
    private final LossyDataSource line = new LossyDataSource(store.pool);
    private final Worker worker = new Worker(line.dataSource(), provider);

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void write_fails_until_the_call_result_is_stored_and_then_evaluates_it() {
        Fence fence = sentIntoAnOutage(provider::carryOut);
        assertThatThrownBy(() -> worker.write(fence)).isInstanceOf(DatabaseFailedException.class);
        line.refuseConnections(0);
        assertThat(worker.write(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(worker.call.unstoredResultCount()).isZero();
    }

    @Test
    void superseded_write_does_not_roll_the_call_result_back() {
        Fence old = sentIntoAnOutage(provider::carryOut);
        Fence newest = store.takenOver(old);
        line.refuseConnections(0);
        assertThat(worker.write(old)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(worker.lookUpAndWrite(newest).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void call_result_is_stored_when_the_database_is_back_even_if_another_worker_has_written()
            throws InterruptedException {
        Fence fence = sentIntoAnOutage(provider::carryOut);
        assertThat(new Worker(store.pool, provider).write(fence).refund().nextAction())
                .isEqualTo(RECONCILE);
        worker.news.clear();
        line.refuseConnections(0);
        assertThat(worker.news.poll(1, TimeUnit.MINUTES)).isInstanceOf(MetricEvent.EvidenceStored.class);
        assertThat(store.rows.unread(fence.jobId())).hasSize(1);
    }

    @Test
    void call_result_whose_commit_is_uncertain_is_stored_again_and_is_there_once() {
        Fence fence = store.held();
        provider.answersNext(send -> {
            line.loseNextAnswerTo("commit");
            return provider.carryOut(send);
        });
        assertThat(worker.sendAndWrite(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.observations(fence.jobId())).containsExactly("send 1 succeeded");
    }

    @Test
    void not_sent_is_kept_too_so_that_no_lookup_is_needed() {
        Fence fence = sentIntoAnOutage(send -> ScriptedGateway.silence(new NotSent("connection_refused")));
        line.refuseConnections(0);
        assertThat(worker.write(fence).refund().nextAction()).isEqualTo(SEND);
    }

    private Fence sentIntoAnOutage(Function<SendRequest, ProviderResult> answer) {
        Fence fence = store.held();
        provider.answersNext(send -> {
            line.refuseConnections(Integer.MAX_VALUE);
            return answer.apply(send);
        });
        worker.send(fence);
        assertThat(worker.call.unstoredResultCount()).isEqualTo(1);
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        return fence;
    }
}
