package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.BeginAnswer.Reason;
import dev.refundfence.refund.BeginAnswer.Refused;
import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.schema.tables.records.OutsideMoneyRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.payment.OutsideMoney;
import java.time.Instant;
import java.util.List;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Stops a send that may pay a debt which an outside refund has paid already (docs/outside-refunds.md). */
final class OutsideHold {
    private static final Refused LOOK_UP_FIRST =
            new Refused(Reason.PAUSED, "another refund of this payment was reported and is being looked up");

    private OutsideHold() {}

    /**
     * Null if the send may begin. Reads nothing unless the payment has outside money.
     *
     * @param exceeded whether the payment no longer covers its open refunds
     */
    static @Nullable Refused refusal(LockedRefund refund, boolean exceeded) {
        RefundJobsRecord job = refund.row;
        List<OutsideMoneyRecord> others = refund.history().hasOutsideMoney() ? others(refund) : List.of();
        Instant overruled = others.isEmpty() ? null : overruledAt(refund);
        List<OutsideMoneyRecord> suspects = others.stream()
                .filter(other -> exceeded
                        || (mayBeTheSameDebt(other, job)
                                && (overruled == null || other.getCountedAt().isAfter(overruled))))
                .toList();
        // A hint may be about one of our own refunds, or false. That must not cost an operator's time.
        if (suspects.stream().anyMatch(other -> other.getState().equals(OutsideMoney.State.REPORTED.word()))) {
            return LOOK_UP_FIRST;
        }
        if (exceeded) {
            return new Refused(Reason.EXCEEDS_REFUNDABLE);
        }
        if (suspects.isEmpty()) {
            return null;
        }
        OutsideMoneyRecord newest = suspects.getLast();
        String amount = newest.getAmountMinor() == null
                ? "money"
                : new Money(newest.getAmountMinor(), newest.getCurrency()).toString();
        return new Refused(
                Reason.REFUNDED_OUTSIDE,
                Reason.REFUNDED_OUTSIDE.word() + ": " + amount + " of this payment was refunded elsewhere, as "
                        + newest.getReference());
    }

    // The caller cannot have known of an outside refund that we learnt of after it asked.
    private static boolean mayBeTheSameDebt(OutsideMoneyRecord other, RefundJobsRecord job) {
        return other.getCountedMinor().equals(job.getAmountMinor())
                || !other.getCountedAt().isBefore(job.getCreatedAt());
    }

    private static List<OutsideMoneyRecord> others(LockedRefund refund) {
        return refund.sql
                .selectFrom(OUTSIDE_MONEY)
                .where(OutsideMoney.of(refund.row.getScope(), refund.row.getPaymentId()))
                .and(OUTSIDE_MONEY.KIND.eq(OutsideMoney.Kind.REFUND.word()))
                .and(OutsideMoney.COUNTS)
                .orderBy(OUTSIDE_MONEY.ID)
                .fetch();
    }

    /**
     * When the newest review for this cause was opened that operators answered with a send; null if there is none. Another
     * review's send does not count, because its operators were not shown the outside refund.
     */
    private static @Nullable Instant overruledAt(LockedRefund refund) {
        return refund.sql
                .select(DSL.max(REFUND_ATTEMPTS.ENDED_AT))
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REVIEW_RESOLUTIONS.ATTEMPT))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Cause.SEND_AGAIN.word()))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.DETAIL.startsWith(Reason.REFUNDED_OUTSIDE.word()))
                .fetchSingle()
                .value1();
    }
}
