package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.fence.rules.PayoutFacts;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.fence.rules.SendFacts;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link SendFacts} on which {@code SendRules} allow or reject a refund's provider call.
 */
final class SendFactsReader {

    private static final Field<BigDecimal> CONFIRMED_SUM =
            DSL.coalesce(DSL.sum(OUTFLOWS.AMOUNT_MINOR), BigDecimal.ZERO);

    private SendFactsReader() {}

    /**
     * @param contract null if this process is not configured for the refund's account
     * @param beginWithin how long after a worker has claimed the refund its call may begin
     * @param readVersion the payment's {@code read_version} before we fetched the payment from the provider; the result of that fetch,
     *     {@code read}, is ignored if the version has changed since
     */
    static SendFacts read(
            LockedRefund refund,
            @Nullable ProviderContract contract,
            Duration beginWithin,
            PaymentRead read,
            long readVersion) {
        RefundJobsRecord row = refund.row;
        RefundHistory history = refund.history();
        RefundFacts facts = history.facts();
        RefundFacts.Call claim = history.claims().getLast().call();
        boolean isSend = claim.kind() == NextAction.SEND;
        PaymentBooks books = refund.books();
        PaymentBooks.Refund own = books.refund(row.getId());
        boolean mayOtherRefundBeUnderWay = isSend
                && contract != null
                && (books.mayOtherUnpaidRefundStillBePaid(own, contract, claim.claimedAt())
                        || RefundsWithoutPayment.ofAccount(refund.sql, row)
                                .mustWaitForTheirPaymentIds(contract, claim.claimedAt()));
        boolean isReadOutdated = read instanceof PaymentRead.Described
                && readVersion != refund.payment.row().getReadVersion();
        return new SendFacts(
                history.now(),
                contract,
                history.pauseReason(),
                new SendFacts.Claim(
                        claim.kind(),
                        claim.claimedAt(),
                        claim.claimedAt().plus(beginWithin),
                        row.getLeaseUntil(),
                        isSend
                                ? !history.unread().isEmpty()
                                : EvidenceApplier.hasUnevaluatedFinalOutcome(refund.history())),
                new SendFacts.Refund(
                        facts, Holds.lacksApproval(refund), history.wasInReview() && refund.hasWaitingProposal()),
                new PayoutFacts(
                        books,
                        own,
                        Disputes.isDisputed(refund.payment.row()),
                        mayOtherRefundBeUnderWay,
                        isReadOutdated ? PaymentRead.NOT_READ : read,
                        history.wasInReview() ? overruledStopReasons(refund) : Set.of()));
    }

    /**
     * The stop reasons that sent the refund to review, and that operators overruled with {@code send_again}. Stops from before a correction
     * of the payment's provider id are left out, because the operators then judged a different payment.
     */
    private static Set<StopReason> overruledStopReasons(LockedRefund refund) {
        Instant correctedAt = refund.payment.row().getIdCorrectedAt();
        return refund.sql
                .selectDistinct(REFUND_ATTEMPTS.STOP_REASON)
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REVIEW_RESOLUTIONS.ATTEMPT))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row.getId()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.SEND_AGAIN))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.STOP_REASON.isNotNull())
                .and(REFUND_ATTEMPTS.ENDED_AS.eq(TransitionCause.REVIEW))
                .and(correctedAt == null ? DSL.noCondition() : REFUND_ATTEMPTS.CLAIMED_AT.gt(correctedAt))
                .fetchSet(REFUND_ATTEMPTS.STOP_REASON);
    }

    /**
     * The query for reading the refund's payment at the provider. If the provider has told us of a refund without naming its payment, the
     * query omits the refunded total that we expect, so that all refunds are listed. Equal totals could hide that refund, if another of the
     * same amount has failed meanwhile.
     */
    static PaymentQuery paymentQuery(DSLContext sql, RefundJobsRecord job, PaymentsRecord payment) {

        Long known =
                RefundsWithoutPayment.ofAccount(sql, job).exist() ? null : confirmedRefundedMinor(sql, job, payment);
        SendRequest send = Jobs.sendRequest(job, payment);
        return PaymentTables.toPayment(payment)
                .query(job.getAmountMinor(), send.providerKey(), known)
                .withCallerFields(send.callerFields());
    }

    /** The refunds that the provider has confirmed, and that no report puts in doubt. One statement reads them, so no lock is needed. */
    private static long confirmedRefundedMinor(DSLContext sql, RefundJobsRecord job, PaymentsRecord payment) {

        if (!payment.getPlain()) {
            return sql.select(CONFIRMED_SUM)
                    .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                    .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()), isConfirmedRefund(payment))
                    .fetchSingle(sum -> sum.value1().longValue());
        }
        if (payment.getReservedMinor().equals(job.getAmountMinor())) {
            return payment.getRefundedMinor();
        }
        // The stored balance has the succeeded refunds, so only the open ones are read, such as those that are pending.
        var ofOpenRefunds = DSL.select(CONFIRMED_SUM)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .straightJoin(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .on(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()), OUTFLOWS.JOB_ID.eq(REFUND_JOBS.ID))
                .where(PaymentTables.refundsOf(payment), REFUND_JOBS.SUMMED.eq(false), REFUND_JOBS.CLOSED_AT.isNull())
                .and(isConfirmedRefund(payment));
        return sql.select(PAYMENTS.REFUNDED_MINOR.plus(DSL.field(ofOpenRefunds)))
                .from(PAYMENTS)
                .where(PaymentTables.isPayment(payment.getCaller(), payment.getPaymentId()))
                .fetchSingle()
                .value1();
    }

    private static Condition isConfirmedRefund(PaymentsRecord payment) {
        return DSL.and(
                OUTFLOWS.KIND.eq(OutflowKind.REFUND),
                OUTFLOWS.STATE.eq(OutflowState.CONFIRMED),
                OUTFLOWS.PROVEN.isNotNull(),
                OUTFLOWS.HINT.isNull(),
                OUTFLOWS.CURRENCY.eq(payment.getCurrency()));
    }
}
