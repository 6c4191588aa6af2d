package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.job.LockedRefund;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class OverdueRefundsTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private final OverdueRefunds sweeps = new OverdueRefunds(store.transactions, StoreFixture::account);

    /** What other tests of this class left is closed for the sweep. */
    @BeforeEach
    void nothingIsDue() {
        store.rows.execute("DELETE FROM unread_evidence");
        store.rows.execute("UPDATE refund_jobs SET next_run_at = UTC_TIMESTAMP(6) + INTERVAL 1 DAY, lease_until ="
                + " CASE WHEN claim_id IS NOT NULL THEN UTC_TIMESTAMP(6) + INTERVAL 1 DAY END");
        store.rows.execute(
                "UPDATE provider_controls SET sends_paused = FALSE, changed_at = UTC_TIMESTAMP(6) - INTERVAL 1 DAY");
    }

    private List<RefundKey> swept(int limit) {
        return sweeps.overdue(limit, Duration.ofSeconds(30)).stream()
                .map(overdue -> overdue.refund().key())
                .toList();
    }

    private long due(String ago) {
        long job = store.accepted();
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL " + ago);
        return job;
    }

    private long abandoned(String ago) {
        long job = store.held().jobId();
        store.rows.changeTime(job, REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) - INTERVAL " + ago);
        return job;
    }

    private static RefundKey key(long jobId) {
        return store.rows.key(jobId);
    }

    @Test
    void reviews_are_listed_page_by_page_and_then_from_the_start() {
        try (StoreFixture own = StoreFixture.shared()) {
            var first = own.rows.key(own.inReview().jobId());
            var second = own.rows.key(own.inReview().jobId());
            own.accepted();
            OverdueRefunds reviews = new OverdueRefunds(own.transactions, StoreFixture::account);

            assertThat(Stream.generate(() -> reviews.inReview(1)).limit(4).flatMap(List::stream))
                    .extracting(RefundRequest::key)
                    .containsExactly(first, second, first);
        }
    }

    @Test
    void refund_that_is_due_for_long_or_whose_lease_is_over_is_overdue() {
        long due = due("31 SECOND");
        due("20 SECOND");
        Fence lost = store.held();
        store.rows.leaseIsOver(lost.jobId());
        store.held();
        assertThat(swept(10)).containsExactlyInAnyOrder(key(due), key(lost.jobId()));
    }

    @Test
    void longest_left_alone_comes_first_and_a_page_is_bounded() {
        long one = due("1 MINUTE");
        long two = due("2 MINUTE");
        long three = due("3 MINUTE");
        assertThat(swept(2)).containsExactly(key(two), key(three));
        assertThat(swept(1)).containsExactly(key(one));
        assertThat(swept(1)).as("all were woken just now").isEmpty();
        store.rows.execute("UPDATE refund_jobs SET swept_at = swept_at - INTERVAL 31 SECOND");
        assertThat(swept(1)).containsExactly(key(two));
    }

    @Test
    void abandoned_refunds_take_turns_however_long_their_leases_have_been_over() {
        long old = abandoned("1 HOUR");
        long young = abandoned("1 MINUTE");
        assertThat(swept(1)).containsExactly(key(old));
        store.rows.execute("UPDATE refund_jobs SET swept_at = swept_at - INTERVAL 31 SECOND");
        assertThat(swept(1)).containsExactly(key(young));
    }

    @Test
    void paused_send_is_not_overdue_and_time_counts_from_the_resume() {
        long send = due("1 HOUR");
        store.rows.pauseSends("maintenance");
        assertThat(swept(10)).isEmpty();
        store.rows.resumeSends();
        store.rows.execute("UPDATE provider_controls SET changed_at = UTC_TIMESTAMP(6) - INTERVAL 10 SECOND");
        assertThat(swept(10)).isEmpty();
        store.rows.execute("UPDATE provider_controls SET changed_at = UTC_TIMESTAMP(6) - INTERVAL 1 MINUTE");
        assertThat(swept(10)).containsExactly(key(send));
    }

    @Test
    void request_comes_back_without_its_callers_text() {
        RefundRequest request = new RefundRequest(
                StoreFixture.request(store.payment(), 1_500).key(),
                store.payment(),
                new Money(1_500, "EUR"),
                new RefundRequest.Extras("broken", Map.of("order", "o-1"), false));
        store.acceptances.accept(request);
        store.rows.changeTime(
                store.rows.jobId(request.key()), REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 1 HOUR");
        assertThat(sweeps.overdue(10, Duration.ofSeconds(30)))
                .extracting(OverdueRefunds.Overdue::refund)
                .containsExactly(new RefundRequest(
                        request.key(), request.paymentId(), request.amount(), RefundRequest.Extras.NONE));
    }

    @Test
    void locked_row_is_skipped() {
        long written = due("1 HOUR");
        long free = due("1 HOUR");
        List<RefundKey> found = store.transactions.write(sql -> {
            LockedRefund.lock(sql, written);
            return swept(10);
        });
        assertThat(found).containsExactly(key(free));
    }

    @Test
    void review_that_evidence_has_reopened_is_overdue_like_any_other_refund() {
        long job = store.reopened(store.inReview().jobId());
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "next_run_at - INTERVAL 31 SECOND");
        assertThat(swept(10)).containsExactly(key(job));
    }

    @Test
    void wake_up_is_unanswered_only_if_the_same_attempt_was_swept_before() {
        long job = abandoned("1 HOUR");
        assertThat(unanswered()).containsExactly(Duration.ZERO);
        store.rows.changeTime(job, REFUND_JOBS.SWEPT_AT, "swept_at - INTERVAL 31 SECOND");
        assertThat(unanswered().getFirst()).isGreaterThan(Duration.ofSeconds(30));

        store.rows.changeTime(job, REFUND_JOBS.SWEPT_AT, "swept_at - INTERVAL 31 SECOND");
        store.claimed(job);
        store.rows.leaseIsOver(job);
        assertThat(unanswered()).containsExactly(Duration.ZERO);
    }

    @Test
    void wake_up_of_a_due_refund_is_unanswered_only_where_its_account_is_served() {
        long job = due("1 HOUR");
        store.rows.changeTime(job, REFUND_JOBS.SWEPT_AT, "UTC_TIMESTAMP(6) - INTERVAL 31 SECOND");
        assertThat(unanswered().getFirst()).isPositive();
        store.rows.changeTime(job, REFUND_JOBS.SWEPT_AT, "swept_at - INTERVAL 31 SECOND");
        assertThat(new OverdueRefunds(store.transactions, provider -> "another").overdue(10, Duration.ofSeconds(30)))
                .extracting(OverdueRefunds.Overdue::unanswered)
                .containsExactly(Duration.ZERO);
    }

    private List<Duration> unanswered() {
        return sweeps.overdue(10, Duration.ofSeconds(30)).stream()
                .map(OverdueRefunds.Overdue::unanswered)
                .toList();
    }
}
