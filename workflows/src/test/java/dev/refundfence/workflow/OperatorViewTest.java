package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.held;
import static dev.refundfence.workflow.ActivityResults.queued;
import static dev.refundfence.workflow.ActivityResults.report;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundView;
import io.temporal.client.WorkflowStub;
import io.temporal.common.SearchAttributes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an operator reads of a refund that is stuck. */
@Timeout(60)
class OperatorViewTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.skippingTime(script);

    @Test
    void a_refund_in_review_can_be_found_by_its_attributes() {
        SearchAttributes found = runInReview().describe().getTypedSearchAttributes();

        assertThat(found.get(RefundSearchAttributes.STATE)).isEqualTo("manual_review");
        assertThat(found.get(RefundSearchAttributes.WAITS_FOR)).isEqualTo("review_outcome_unknown");
        assertThat(found.get(RefundSearchAttributes.PROVIDER)).isEqualTo("ledger");
        assertThat(found.get(RefundSearchAttributes.ATTEMPT)).isEqualTo(1);
        assertThat(found.get(RefundSearchAttributes.CALLER)).isEqualTo("shop");
        assertThat(found.get(RefundSearchAttributes.PAYMENT_ID)).isEqualTo("pay-1001");
        assertThat(found.get(RefundSearchAttributes.AMOUNT_MINOR)).isEqualTo(1250);
    }

    @Test
    void the_memo_says_it_all_while_no_worker_runs() {
        runInReview();

        assertThat(fixture.memo("refund")).isEqualTo("REFUND 12.50 EUR of pay-1001");
        assertThat(fixture.memo("now"))
                .isEqualTo("manual_review, attempt 1; last call: send attempt 1 to ledger, 12.50 EUR; "
                        + "outcome: unknown: the connection was cut; decision: as the script says; "
                        + "next: an operator must decide at the desk");
    }

    @Test
    void the_memo_says_what_the_refund_waits_for() {
        script.on("claim", unclaimed(Result.HELD, held()), queued(), unclaimed(Result.NOT_DUE, waiting(DAY)));
        fixture.start(fixture.request);
        fixture.awaitIdle();
        assertThat(fixture.memo("now")).endsWith("next: it waits for an approval");

        fixture.wakeWhenIdle();
        fixture.awaitIdle();
        assertThat(fixture.memo("now")).endsWith("next: send when its turn comes in the queue for ledger");

        fixture.wakeWhenIdle();
        fixture.awaitIdle();
        assertThat(fixture.memo("now")).contains("next: reconcile at ").endsWith("(after 24 h 0 min)");
    }

    @Test
    void status_says_what_the_run_knows() {
        assertThat(runInReview().query("status", RefundView.class))
                .isEqualTo(new RefundView(
                        "manual_review", "reconcile", 1, "review_outcome_unknown", "outcome_unknown", null));
    }

    private WorkflowStub runInReview() {
        script.on("send", report(Verdict.MANUAL_REVIEW));
        WorkflowStub run = fixture.start(fixture.request);
        fixture.awaitIdle();
        return run;
    }
}
