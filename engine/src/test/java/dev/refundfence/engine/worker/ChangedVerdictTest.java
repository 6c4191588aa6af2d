package dev.refundfence.engine.worker;

import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.refund.WriteResult.Status.ALREADY_APPLIED;
import static dev.refundfence.refund.WriteResult.Status.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.schema.DefaultSchema;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each workflow step that ends a claim (complete, reschedule, fail and so on) writes only its own kind of decision. */
@Tag("service")
class ChangedVerdictTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final List<MetricEvent> metrics = new ArrayList<>();
    private final FencedWrites writes = store.engineWith(settings -> settings.metrics(metrics::add)).fencedWrites;

    @ParameterizedTest
    @CsvSource({
        "COMPLETE, SUCCEEDED",
        "RESCHEDULE, READY",
        "FAIL, FAILED",
        "PAID_ANOTHER_WAY, PAID_ANOTHER_WAY",
        "MANUAL_REVIEW, MANUAL_REVIEW"
    })
    void workflow_cannot_record_an_outcome_that_contradicts_the_provider(Verdict verdict, RefundState state) {
        Fence fence = claimThatCallsFor(verdict);

        assertOtherStepsWriteNothing(fence, verdict);

        WriteResult result = writes.write(fence, verdict);
        assertThat(result.result()).isEqualTo(APPLIED);
        assertThat(result.refund().state()).isEqualTo(state);

        // After a workflow reset, Temporal may run any step for a claim that has already ended.
        assertOtherStepsWriteNothing(fence, verdict);
        assertThat(writes.write(fence, verdict).result()).isEqualTo(ALREADY_APPLIED);
    }

    @Test
    void success_webhook_completes_a_refund_that_was_about_to_fail() {
        Fence fence = claimThatCallsFor(Verdict.FAIL);
        assertThat(writes.preview(fence)).isEqualTo(Verdict.FAIL);

        store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), true);

        assertOtherStepsWriteNothing(fence, Verdict.COMPLETE);
        assertThat(writes.write(fence, Verdict.COMPLETE).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    // If manualReview returned "complete" here, the workflow would alternate between the two steps forever.
    @Test
    void refund_needs_review_if_provider_returns_the_id_of_another_refund() {
        store.callAndWrite(store.newClaim(), SEND, new Succeeded("pr-taken"));
        Fence fence = answered(new Succeeded("pr-taken"));

        assertOtherStepsWriteNothing(fence, Verdict.MANUAL_REVIEW);
        assertThat(writes.write(fence, Verdict.MANUAL_REVIEW).result()).isEqualTo(APPLIED);
    }

    private void assertOtherStepsWriteNothing(Fence fence, Verdict verdict) {
        List<String> before = allRows();
        WriteResult changed = WriteResult.verdictChanged(verdict);
        for (Verdict step : EnumSet.complementOf(EnumSet.of(verdict, Verdict.SUPERSEDED))) {
            metrics.clear();

            assertThat(writes.write(fence, step)).as("step %s", step).isEqualTo(changed);

            assertThat(metrics).containsExactly(new MetricEvent.ResultWriteRequested(changed));
        }
        assertThat(allRows()).isEqualTo(before);
    }

    private List<String> allRows() {
        return store.transactions.read(sql -> DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
                .map(table -> sql.fetch("SELECT * FROM " + table.getName()).formatCSV())
                .toList());
    }

    private Fence claimThatCallsFor(Verdict verdict) {
        return switch (verdict) {
            case COMPLETE -> answered(new Succeeded("pr-1"));
            case RESCHEDULE -> answered(new Pending("pr-1", "in_transit"));
            case FAIL -> answered(new Declined("card_gone"));
            case MANUAL_REVIEW -> answered(new Mismatch("amount"));
            case PAID_ANOTHER_WAY -> stoppedByLostDispute();
            case SUPERSEDED -> throw new IllegalArgumentException("no step has this verdict");
        };
    }

    private Fence answered(ProviderOutcome outcome) {
        Fence fence = store.newStartedSend();
        store.storeResponse(fence, SEND, outcome);
        return fence;
    }

    private Fence stoppedByLostDispute() {
        String payment = store.payment();
        long job = store.accepted(payment);
        Reports.dispute(store, payment, Dispute.Status.OPEN, 10_000);
        Reports.dispute(store, payment, Dispute.Status.LOST, 10_000);
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        return fence;
    }
}
