package dev.refundfence.store.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.Decision;
import dev.refundfence.refund.Decision.Why;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundTransitions;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.review.PaidAnotherWayTest;
import dev.refundfence.store.review.Proposal;
import dev.refundfence.store.review.Resolution;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Takes every row of the transition table on a real server. The switch has no default, so a new row needs a case here.
 */
@Tag("service")
class TransitionsTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    static Stream<RefundTransitions.Row> rows() {
        return RefundTransitions.rows().stream();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void every_row_of_the_table_is_taken_and_leaves_exactly_one_record(RefundTransitions.Row row) {
        long job = take(row);
        assertThat(store.rows.job(job).getState()).isEqualTo(row.to().word());
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
        if (row.event() != null) {
            assertThat(store.rows.events(job)).endsWith(row.event());
        }
        String from = row.from() == null ? null : row.from().word();
        assertThat(store.rows.transitions(job))
                .filteredOn(record -> record.getCause().equals(row.cause().word()))
                .singleElement()
                .satisfies(record -> {
                    assertThat(record.getFromState()).isEqualTo(from);
                    assertThat(record.getToState()).isEqualTo(row.to().word());
                    assertThat(record.getAttempt())
                            .isEqualTo(store.rows.job(job).getAttempt());
                    assertThat(record.getActor()).isNotBlank();
                });
    }

    /** Makes a refund take this transition as its last step. Returns its id. */
    private static long take(RefundTransitions.Row row) {
        return switch (row.cause()) {
            case ACCEPTED -> store.accepted();
            case REFUSED -> refused();
            case CLAIMED -> store.held().jobId();
            case TAKEN_OVER -> store.takenOver(store.held()).jobId();
            case COMPLETED -> completed(store.sending());
            case RESCHEDULED -> rescheduled(store.sending());
            case FAILED -> failed(store.refused());
            case REVIEW -> reviewed(store.sending());
            case CANCELLED -> cancelled(store.accepted());
            case REOPENED -> store.reopened(store.inReview().jobId());
            case LOOK_UP_AGAIN -> resolved(Resolution.LOOK_UP_AGAIN, store.inReview());
            case SEND_AGAIN -> resolved(Resolution.SEND_AGAIN, store.inReview());
            case CONFIRM_NOTHING_MOVED -> resolved(Resolution.CONFIRM_NOTHING_MOVED, store.inReview());
            case CONFIRM_SUCCEEDED ->
                row.from() == RefundState.FAILED
                        ? confirmedAfterFailure(store.closedAsFailed())
                        : resolved(Resolution.CONFIRM_SUCCEEDED, store.inReview());
            case PAID_ANOTHER_WAY -> PaidAnotherWayTest.paid(store, row.from());
            case RETURNED -> store.returned(store.closedAsSucceeded().jobId());
        };
    }

    private static long cancelled(long job) {
        store.cancels.cancel(store.rows.key(job));
        return job;
    }

    private static long confirmedAfterFailure(ExpectedVersion failure) {
        store.evidenceArrived(failure.jobId(), new ProviderOutcome.Succeeded("pr-" + failure.jobId()), true);
        return resolved(Resolution.CONFIRM_SUCCEEDED, failure);
    }

    private static long resolved(Resolution resolution, ExpectedVersion seen) {
        Proposal.Moved moved =
                resolution == Resolution.CONFIRM_SUCCEEDED ? new Proposal.Moved("pr-" + seen.jobId(), null) : null;
        store.resolutions.applyAlone(
                new Proposal(seen, resolution, new Proposal.Grounds("ticket 7", "seen there"), moved, "ann"));
        return seen.jobId();
    }

    private static long refused() {
        RefundRequest request = StoreFixture.request(store.payment(), 10_001);
        store.acceptances.accept(request);
        return store.rows.jobId(request.key());
    }

    private static long completed(Fence fence) {
        store.write(fence, new Decision.Complete("pr-" + fence.jobId()));
        return fence.jobId();
    }

    private static long rescheduled(Fence fence) {
        store.write(
                fence, new Decision.Reschedule(NextAction.RECONCILE, Duration.ofSeconds(5), Why.because("pending")));
        return fence.jobId();
    }

    private static long failed(Fence fence) {
        store.write(fence, new Decision.Fail("card_gone"));
        return fence.jobId();
    }

    private static long reviewed(Fence fence) {
        store.write(fence, new Decision.Review(ReviewReason.OUTCOME_UNKNOWN, Why.because("nobody knows")));
        return fence.jobId();
    }
}
