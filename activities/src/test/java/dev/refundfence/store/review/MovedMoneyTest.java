package dev.refundfence.store.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundState;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.review.ResolutionAnswer.Applied;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The amount that an operator confirms is booked as it is, whatever was ordered and whatever is left of the payment.
 */
@Tag("service")
class MovedMoneyTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private static ResolutionAnswer confirm(ExpectedVersion seen, Long moved) {
        return store.resolutions.applyAlone(new Proposal(
                seen,
                Resolution.CONFIRM_SUCCEEDED,
                new Proposal.Grounds("settlement of May", "seen there"),
                new Proposal.Moved("pr-" + seen.jobId(), moved),
                "ann"));
    }

    private static ExpectedVersion reviewOf(String payment) {
        return store.toReview(store.claimed(store.accepted(payment)));
    }

    /** Reserved, refunded, excess. */
    private static List<Long> balance(ExpectedVersion seen) {
        PaymentsRecord payment = store.rows.paymentOf(seen.jobId());
        return List.of(payment.getReservedMinor(), payment.getRefundedMinor(), payment.getExcessMinor());
    }

    @Test
    void less_than_ordered_gives_the_rest_back() {
        ExpectedVersion review = reviewOf(store.payment(1_500, "EUR"));
        assertThat(confirm(review, 1_000L)).isInstanceOf(Applied.class);
        assertThat(balance(review)).containsExactly(0L, 1_000L, 0L);
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void more_than_ordered_takes_the_room_that_the_payment_has_and_the_remainder_is_excess() {
        ExpectedVersion review = reviewOf(store.payment(2_000, "EUR"));
        confirm(review, 2_600L);
        assertThat(balance(review)).containsExactly(0L, 2_600L, 600L);
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void reservation_of_another_refund_counts_and_releasing_it_first_reduces_the_excess() {
        String payment = store.payment(3_000, "EUR");
        long other = store.accepted(payment);
        ExpectedVersion review = reviewOf(payment);
        confirm(review, 2_000L);
        assertThat(balance(review)).containsExactly(1_500L, 2_000L, 500L);
        store.cancels.cancel(store.rows.key(other));
        assertThat(balance(review)).containsExactly(0L, 2_000L, 0L);
        assertThat(store.acceptances.accept(StoreFixture.request(payment, 1_001)))
                .isInstanceOf(AcceptAnswer.Refused.class);
    }

    @Test
    void return_of_what_was_beyond_the_room_opens_no_more_than_was_captured() {
        ExpectedVersion review = reviewOf(store.payment(2_000, "EUR"));
        confirm(review, 2_600L);
        store.returned(review.jobId());
        assertThat(balance(review)).containsExactly(0L, 0L, 0L);
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void success_after_a_failure_takes_the_room_that_is_left_by_then() {
        String payment = store.payment(2_000, "EUR");
        ExpectedVersion failure = failedOn(payment);
        store.accepted(payment);
        store.evidenceArrived(failure.jobId(), new Succeeded("pr-" + failure.jobId()), true);
        assertThat(confirm(failure, null)).isInstanceOf(Applied.class);
        assertThat(balance(failure)).containsExactly(1_500L, 1_500L, 1_000L);
        assertThat(store.rows.job(failure.jobId()).getFailureCode()).isNull();
    }

    @Test
    void success_after_a_failure_needs_the_providers_proof_for_this_refund() {
        ExpectedVersion failure = failedOn(store.payment());
        assertThat(confirm(failure, null)).isInstanceOf(ReviewChanged.class);
        store.evidenceArrived(failure.jobId(), new Succeeded("pr-" + failure.jobId()), false);
        store.evidenceArrived(failure.jobId(), new Succeeded("pr-another"), true);
        assertThat(confirm(failure, null)).isInstanceOf(ReviewChanged.class);
        assertThat(balance(failure)).containsExactly(0L, 0L, 0L);
    }

    @ParameterizedTest
    @EnumSource(names = {"CONFIRM_NOTHING_MOVED", "CONFIRM_SUCCEEDED"})
    void hint_against_an_operators_resolution_is_looked_up_afterwards(Resolution resolution) {
        long job = store.inReview().jobId();
        long hint = store.evidenceArrived(
                job,
                resolution == Resolution.CONFIRM_SUCCEEDED
                        ? new Failed("pr-" + job, "returned")
                        : new Succeeded("pr-" + job),
                false);
        // The look-up gets no reply, and the refund goes back to review.
        ExpectedVersion review = store.toReview(store.claimed(job));

        assertThat(
                        resolution == Resolution.CONFIRM_SUCCEEDED
                                ? confirm(review, null)
                                : store.resolutions.applyAlone(ResolutionsTest.proposal(review, resolution)))
                .isInstanceOf(Applied.class);

        assertThat(store.rows.unread(job)).containsExactly(hint);
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.CLAIMED);
    }

    private static ExpectedVersion failedOn(String payment) {
        ExpectedVersion review = reviewOf(payment);
        store.resolutions.applyAlone(ResolutionsTest.proposal(review, Resolution.CONFIRM_NOTHING_MOVED));
        return new ExpectedVersion(review.jobId(), RefundState.FAILED, review.attempt());
    }
}
