package dev.refundfence.engine.evidence;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How evidence affects a refund in the transaction that stores it, and when that evidence counts as evaluated. */
@Tag("service")
class EvidenceTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @ParameterizedTest
    @CsvSource({
        "waiting, succeeded, false, true",
        "waiting, unknown, false, true",
        "waiting, pending, true, true",
        "waiting, changed, true, true",
        "waiting, unknown, true, false",
        "waiting, not_found, true, false",
        "review, failed, true, true",
        "review, unknown, false, true",
        "review, unknown, true, false",
        "review, not_sent, true, false",
        "succeeded, failed, false, false",
        "succeeded, changed, false, false",
        "succeeded, succeeded, true, false",
        "succeeded, another failed, true, false",
        "succeeded, declined, false, false",
        "failed, failed, true, false",
        "returned, succeeded, false, false"
    })
    void webhook_with_new_information_schedules_lookup_without_changing_balance(
            String state, String reported, boolean proof, boolean matters) {
        long job = switch (state) {
            case "waiting" -> rescheduleLookup(store.newStartedSend());
            case "review" -> store.inReview().jobId();
            case "succeeded" -> store.closedAsSucceeded().jobId();
            case "failed" -> store.closedAsFailed().jobId();
            default -> store.returned(store.closedAsSucceeded().jobId());
        };
        RefundJobsRecord before = store.rows.job(job);
        StoredPayment balance = StoredPayment.of(store.rows.paymentOf(job));

        store.storeWebhook(job, outcome(job, reported), proof);

        assertThat(StoredPayment.of(store.rows.paymentOf(job))).isEqualTo(balance);
        assertThat(store.rows.unread(job)).hasSize(matters ? 1 : 0);
        if (matters) {
            ClaimResult claim = store.claim(job);
            assertThat(claim.result()).isEqualTo(CLAIMED);
            assertThat(claim.refund().nextAction()).isEqualTo(RECONCILE);
        } else {
            assertThat(store.rows.job(job)).isEqualTo(before);
        }
    }

    private static ProviderOutcome outcome(long job, String reported) {
        return reported.equals("changed")
                ? ProviderEvent.CHANGED
                : OutcomeColumns.toOutcome(
                        LowerCaseEnum.parse(OutcomeKind.class, reported.replace("another ", "")),
                        reported.startsWith("another") ? "another-" + job : "pr-" + job,
                        "words",
                        null,
                        false);
    }

    @Test
    void review_reason_is_cleared_when_a_refund_leaves_review() {
        long job = store.reopened(store.inReview().jobId());
        assertThat(store.rows.causes(job)).endsWith("review", "reopened");
        assertThat(store.rows.job(job).getReviewReason()).isNull();
    }

    @Test
    void webhook_makes_worker_check_with_provider_instead_of_sending() {
        long job = store.accepted();
        Instant due = store.rows.job(job).getNextRunAt();
        store.storeWebhook(job, ProviderEvent.CHANGED, false);
        assertThat(store.rows.job(job).getNextAction()).isEqualTo(NextAction.RECONCILE);
        assertThat(store.rows.job(job).getNextRunAt()).isEqualTo(due);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void webhooks_trigger_at_most_one_lookup_per_polling_interval(boolean review) {
        long job = store.reopened(store.inReview().jobId());
        Fence lookUp = store.claimed(job);
        if (review) {
            store.moveToReview(lookUp);
        } else {
            rescheduleLookup(lookUp);
        }
        Instant written = store.rows.attempt(lookUp).getEndedAt();

        long hint = store.storeWebhook(job, ProviderEvent.CHANGED, false);

        assertThat(store.rows.job(job).getNextRunAt())
                .isAfterOrEqualTo(written.plus(
                        StoreFixture.CONTRACT.timeLimits().polling().getFirst()))
                .isBefore(written.plus(Duration.ofHours(1)));
        assertThat(store.rows.unread(job)).containsExactly(hint);
    }

    @Test
    void verified_webhook_completes_a_refund_even_while_the_provider_is_throttling() {
        Fence fence = store.takeOver(store.newStartedSend());
        long job = fence.jobId();
        store.callAndWrite(fence, RECONCILE, new NotSent("rate_limited", Duration.ofMinutes(30)));

        store.storeWebhook(job, StoreFixture.succeeded(fence), false);
        assertThat(store.rows.job(job).getNextRunAt())
                .isEqualTo(store.rows.attempt(fence).getEndedAt().plus(Duration.ofMinutes(30)));

        store.storeWebhook(job, StoreFixture.succeeded(fence), true);
        Fence next = store.claimed(job);
        assertThat(store.begin(next, RECONCILE)).satisfies(ResultCode.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.writes.write(next).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.unread(job)).isEmpty();
    }

    @Test
    void unverified_failure_webhook_schedules_a_lookup_even_if_the_refund_succeeds() {
        Fence first = store.newStartedSend();
        long job = first.jobId();
        store.storeWebhook(job, outcome(job, "failed"), false);
        store.storeWebhook(job, outcome(job, "succeeded"), false);
        store.writes.write(first);
        assertThat(store.rows.unread(job)).isEmpty();
        store.rows.makeDue(job);

        RefundStatus closed = store.callAndWrite(store.claimed(job), RECONCILE, outcome(job, "succeeded"))
                .refund();

        assertThat(closed.state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(closed.dueIn()).isNull();
        assertThat(store.rows.unread(job)).isEmpty();
        assertThat(store.rows.outflow("pr-" + job).getHint()).isEqualTo(ReportedRefund.Status.FAILED);
        assertThat(store.rows.outflow("pr-" + job).getNextLookupAt()).isNotNull();
    }

    @Test
    void second_payout_reported_during_the_send_reduces_the_balance() {
        Fence fence = store.newStartedSend();
        long job = fence.jobId();

        store.storeWebhook(job, new ProviderOutcome.Succeeded("second-" + job), false);
        store.storeResponse(fence, NextAction.SEND, StoreFixture.succeeded(fence));

        assertThat(store.writes.write(fence).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.paymentOf(job).getExternalMinor()).isEqualTo(1_500);
        assertThat(store.rows.outflow("second-" + job).getNextLookupAt()).isNotNull();
    }

    private static long rescheduleLookup(Fence fence) {
        store.write(fence, new Decision.Reschedule(RECONCILE, Duration.ofHours(1), Explanation.because("pending")));
        return fence.jobId();
    }
}
