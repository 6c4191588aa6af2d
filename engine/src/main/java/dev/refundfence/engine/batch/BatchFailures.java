package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a running batch has so many failures that it should pause for an operator. For example, a file has wrong IDs from line
 * 500 on. Adyen accepts each refund, and declines it half a minute later. The batch pauses when line 525 is declined.
 *
 * <p>The batch pauses if one cause accounts for at least six failures, and for more than half of the 50 refunds up to its latest failure.
 * Refunds are counted in the order in which they were accepted, so late results make no difference. A refund counts as a failure if it
 * failed, was returned or is in review. If the batch has several sellers, the rule must also hold without the seller that has the most
 * failures.
 *
 * <p>Takes no locks. Used within one transaction.
 */
record BatchFailures(Tx tx, BatchesRecord batch) {

    /** A batch starts with a <em>trial</em>: only this many lines are accepted until it is clear that they will not pause it. */
    static final int TRIAL_LINES = 10;

    // Adyen's webhooks come within seconds or minutes. A bank's result may take days, and must not hold the others up.
    private static final Duration MAX_WAIT_FOR_RESULT = Duration.ofMinutes(5);

    // The window is large enough that eight tickets bought with one closed card do not pause the batch.
    private static final int WINDOW_SIZE = 50;

    private static final int MIN_FAILURES = TRIAL_LINES / 2 + 1;

    // These causes are not counted. A low balance has a separate pause, which ends automatically. A problem with one
    // seller says nothing about the other lines, and neither does a review after our own database lost data.
    private static final Set<ReviewReason> UNCOUNTED_REASONS = Set.of(
            ReviewReason.INSUFFICIENT_BALANCE,
            ReviewReason.SELLER_BALANCE_LOW,
            ReviewReason.SELLER_DISCONNECTED,
            ReviewReason.DATA_LOSS);

    private static final Condition HAS_FAILED = REFUND_JOBS
            .BATCH_STATUS
            .in(RefundState.FAILED.word(), RefundState.RETURNED.word())
            .or(REFUND_JOBS.BATCH_STATUS.in(Stream.of(ReviewReason.values())
                    .filter(reason -> !UNCOUNTED_REASONS.contains(reason))
                    .map(reason -> new WaitsFor.Review(reason).word())
                    .toList()));

    private static final Field<String> CAUSE = DSL.coalesce(
            REFUND_JOBS.REVIEW_REASON.coerce(String.class), REFUND_JOBS.FAILURE_CODE, REFUND_JOBS.BATCH_STATUS);

    /** {@code sinceResume}: how many of them were accepted since the batch was started or last resumed. */
    private record Failures(String cause, int total, int sinceResume, Instant latestAcceptedAt) {}

    /**
     * The failure code or review reason for which the batch should pause; empty if there is none. Whoever resumes a batch has seen its
     * failures, so a cause pauses it again only when that cause's failures have more than doubled.
     */
    Optional<String> findCauseToPause() {
        return countByCause().stream()
                .filter(failures ->
                        failures.sinceResume() >= MIN_FAILURES && failures.sinceResume() > failures.total() / 2)
                .filter(this::areMostOfTheirWindow)
                .map(Failures::cause)
                .findFirst();
    }

    private List<Failures> countByCause() {
        // No operator has reviewed the trial's failures, even if the batch was paused and resumed in the meantime.
        Instant resumedAt = batch.getOnTrial() ? batch.getStartedAt() : batch.getChangedAt();
        Field<String> cause = CAUSE.as("cause");
        return tx.select(
                        cause,
                        DSL.count(),
                        DSL.count().filterWhere(REFUND_JOBS.CREATED_AT.ge(resumedAt)),
                        DSL.max(REFUND_JOBS.CREATED_AT))
                .from(BatchRefunds.BY_STATUS)
                .where(REFUND_JOBS.BATCH_ID.eq(batch.getId()), HAS_FAILED)
                .groupBy(cause)
                .fetch(Records.mapping(Failures::new));
    }

    private boolean areMostOfTheirWindow(Failures failures) {
        Field<Boolean> hasThisCause = DSL.field(HAS_FAILED.and(CAUSE.eq(failures.cause())));
        Field<String> seller = DSL.field(DSL.select(PAYMENTS.SELLER)
                .from(PAYMENTS)
                .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)));
        List<CountedRefund> window = tx.select(hasThisCause, seller)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_batch_created"))
                .where(REFUND_JOBS.BATCH_ID.eq(batch.getId()), REFUND_JOBS.CREATED_AT.le(failures.latestAcceptedAt()))
                .orderBy(REFUND_JOBS.CREATED_AT.desc())
                .limit(WINDOW_SIZE)
                .fetch(row -> new CountedRefund(Boolean.TRUE.equals(row.value1()), row.value2()));
        if (countFailed(window) <= window.size() / 2) {
            return false;
        }
        // Files are sorted by seller, so one restricted account can fill a whole window.
        List<String> failing = window.stream()
                .filter(CountedRefund::hasFailed)
                .flatMap(refund -> Stream.ofNullable(refund.seller()))
                .toList();
        if (failing.isEmpty() || !hasSeveralSellers()) {
            return true;
        }
        String worst = Collections.max(failing, Comparator.comparingInt(one -> Collections.frequency(failing, one)));
        List<CountedRefund> others =
                window.stream().filter(refund -> !worst.equals(refund.seller())).toList();
        return countFailed(others) >= MIN_FAILURES && countFailed(others) > others.size() / 2;
    }

    private record CountedRefund(
            boolean hasFailed, @Nullable String seller) {}

    private static long countFailed(List<CountedRefund> refunds) {
        return refunds.stream().filter(CountedRefund::hasFailed).count();
    }

    /** The merchant's own payments count as those of one more seller. */
    private boolean hasSeveralSellers() {
        var sellers = tx.selectDistinct(BATCH_VERDICTS.SELLER)
                .from(BATCH_VERDICTS)
                .where(BATCH_VERDICTS.BATCH_ID.eq(batch.getId()), BATCH_VERDICTS.PROVIDER.isNotNull())
                .limit(2)
                .fetch();
        return sellers.size() > 1;
    }

    /**
     * Whether the trial's refunds could still pause the batch. Five successes rule that out, so a provider that responds with final
     * results, such as Stripe, causes no delay.
     */
    boolean isTrialUndecided(Instant now) {
        List<Refund> trial = readTrialRefunds();
        long undecided = TRIAL_LINES
                - trial.size()
                + trial.stream()
                        .filter(refund -> awaitsFirstTry(refund) || awaitsResult(refund, now))
                        .count();
        int mostOfOneCause =
                countByCause().stream().mapToInt(Failures::total).max().orElse(0);
        // One seller's failures cause no pause, so they must not keep the trial open either.
        return mostOfOneCause + undecided >= MIN_FAILURES
                && (undecided > 0 || !hasSeveralSellers() || findCauseToPause().isPresent());
    }

    /** Whether the trial, at that time, waited for the provider's final result for any of its refunds. */
    boolean awaitsResults(Instant at) {
        return readTrialRefunds().stream().anyMatch(refund -> awaitsResult(refund, at));
    }

    /** The batch's first refunds, at most {@link #TRIAL_LINES}. */
    List<Refund> readTrialRefunds() {
        return tx.selectFrom(REFUND_JOBS.forceIndex("ix_refund_jobs_batch_created"))
                .where(REFUND_JOBS.BATCH_ID.eq(batch.getId()))
                .orderBy(REFUND_JOBS.CREATED_AT)
                .limit(TRIAL_LINES)
                .fetch(Jobs::toRefund);
    }

    private static boolean awaitsFirstTry(Refund refund) {
        return switch (refund.state()) {
            case RUNNING -> refund.attempt() == 1;
            case READY -> refund.attempt() == 0 && (refund.lane() == Lane.ADMITTED || refund.lane() == Lane.BULK);
            case MANUAL_REVIEW, SUCCEEDED, FAILED, RETURNED, CANCELLED, PAID_ANOTHER_WAY -> false;
        };
    }

    private static boolean awaitsResult(Refund refund, Instant now) {
        boolean isUnderWay = refund.state() == RefundState.RUNNING
                || (refund.state() == RefundState.READY
                        && !(refund.waitsFor() instanceof WaitsFor.Held)
                        && !WaitsFor.forSeller().contains(refund.waitsFor()));
        Instant sentAt = Objects.requireNonNullElse(refund.firstSentAt(), refund.createdAt());
        return isUnderWay && now.isBefore(sentAt.plus(MAX_WAIT_FOR_RESULT));
    }
}
