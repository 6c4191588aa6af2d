package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.Cause;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.SendRules;
import dev.refundfence.refund.StopReason;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.OutsideMoney;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jooq.Record2;
import org.jooq.impl.DSL;

/** Reads what {@link SendRules} decides on. For the usual refund that takes no statement besides those of its lock. */
final class SendFacts {

    private SendFacts() {}

    static SendRules.Refund refund(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        return new SendRules.Refund(
                row.getAmountMinor(),
                row.getCreatedAt(),
                Holds.lacksApproval(refund),
                // A transfer is proposed in review at the earliest, so a first claim needs no query.
                row.getAttempt() > 1 && Holds.hasUnapprovedTransfer(refund.sql, row.getId()),
                refund.history().hasOutsideMoney() ? overruled(refund).get(StopReason.REFUNDED_OUTSIDE) : null);
    }

    static SendRules.Payment payment(LockedRefund refund) {
        RefundHistory history = refund.history();
        return new SendRules.Payment(
                history.disputed(),
                history.disputeLostAt(),
                history.exceeded(),
                history.hasOutsideMoney() ? outsideRefunds(refund) : List.of());
    }

    static SendRules.Read read(LockedRefund refund, PaymentRead answer) {
        PaymentsRecord payment = paymentRow(refund);
        Set<StopReason> overruled =
                refund.row.getAttempt() > 1 ? overruled(refund).keySet() : Set.of();
        return new SendRules.Read(answer, new Money(payment.getCapturedMinor(), payment.getCurrency()), overruled);
    }

    /**
     * What the provider is known to have refunded of the payment. Open sends and hints do not count: one that moved nothing would hide an
     * unknown refund of the same amount.
     */
    static long knownRefundedMinor(LockedRefund refund) {
        return paymentRow(refund).getRefundedMinor()
                + payment(refund).outsideRefunds().stream()
                        .filter(other -> !other.awaitsLookUp())
                        .mapToLong(SendRules.OutsideRefund::countedMinor)
                        .sum();
    }

    private static PaymentsRecord paymentRow(LockedRefund refund) {
        return refund.sql.fetchSingle(PAYMENTS, Balances.is(refund.row.getScope(), refund.row.getPaymentId()));
    }

    private static List<SendRules.OutsideRefund> outsideRefunds(LockedRefund refund) {
        return refund.sql
                .selectFrom(OUTSIDE_MONEY)
                .where(OutsideMoney.of(refund.row.getScope(), refund.row.getPaymentId()))
                .and(OUTSIDE_MONEY.KIND.eq(OutsideMoney.Kind.REFUND.word()))
                .and(OutsideMoney.COUNTS)
                .orderBy(OUTSIDE_MONEY.ID)
                .fetch(row -> new SendRules.OutsideRefund(
                        row.getReference(),
                        row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                        row.getCountedMinor(),
                        row.getCountedAt(),
                        row.getState().equals(OutsideMoney.State.REPORTED.word())));
    }

    /**
     * For each cause, when its newest review was opened that operators answered with a send. Such a send overrules no other
     * cause, because its operators were not shown that one.
     */
    private static Map<StopReason, Instant> overruled(LockedRefund refund) {
        return refund.sql
                .select(REFUND_ATTEMPTS.STOP_REASON, DSL.max(REFUND_ATTEMPTS.ENDED_AT))
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REVIEW_RESOLUTIONS.ATTEMPT))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Cause.SEND_AGAIN.word()))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.STOP_REASON.isNotNull())
                .groupBy(REFUND_ATTEMPTS.STOP_REASON)
                .fetchMap(row -> StopReason.of(row.value1()), Record2::value2);
    }
}
