package dev.refundfence.engine.worker;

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
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.RefundsWithoutPayment;
import dev.refundfence.engine.refund.rules.PayoutFacts;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.SendFacts;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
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
import java.util.Objects;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Collects the {@link SendFacts} from which {@code SendRules} decides whether a provider call may be made. */
final class SendFactsReader {

    private static final Field<BigDecimal> CONFIRMED_SUM =
            DSL.coalesce(DSL.sum(OUTFLOWS.AMOUNT_MINOR), BigDecimal.ZERO);

    private SendFactsReader() {}

    /**
     * Reads the facts for the refund's current claim.
     *
     * @param contract null if this process is not configured for the refund's account
     * @param beginWithin how long after the claim the call may still start
     * @param readVersion the payment's {@code read_version} before we read the payment from the provider. If the version has changed since,
     *     {@code read} is ignored
     */
    static SendFacts read(
            LockedRefund refund,
            @Nullable ProviderContract contract,
            Duration beginWithin,
            PaymentRead read,
            long readVersion) {
        Refund row = refund.row();
        RefundHistory history = refund.history();
        RefundFacts facts = history.facts();
        RefundFacts.Call claim = history.claims().getLast().call();
        boolean isSend = claim.kind() == NextAction.SEND;
        PaymentBooks books = refund.books();
        PaymentBooks.Refund own = books.refund(row.id());
        boolean mayOtherRefundBeInProgress = isSend
                && contract != null
                && (books.mayOtherUnpaidRefundStillBePaid(own, contract, claim.claimedAt())
                        || RefundsWithoutPayment.ofAccount(refund.tx, row)
                                .mustWaitForTheirPaymentIds(contract, claim.claimedAt()));
        boolean isReadOutdated = read instanceof PaymentRead.Described
                && readVersion != refund.payment.row().getReadVersion();
        return new SendFacts(
                history.now(),
                contract,
                history.pauseReason(),
                new SendFacts.Claim(
                        claim.kind(),
                        claim.claimedAt().plus(beginWithin),
                        Objects.requireNonNull(row.leaseUntil()),
                        isSend ? !history.unread().isEmpty() : refund.history().hasUnevaluatedFinalOutcome()),
                new SendFacts.Refund(
                        facts, Holds.lacksApproval(refund), history.wasInReview() && refund.hasWaitingProposal()),
                new PayoutFacts(
                        books,
                        own,
                        Disputes.isDisputed(refund.payment.row()),
                        mayOtherRefundBeInProgress,
                        isReadOutdated ? PaymentRead.NOT_READ : read,
                        history.wasInReview() ? overruledStopReasons(refund) : Set.of()));
    }

    /**
     * The stop reasons that put the refund in review, and that operators overruled with {@code send_again}. Stops from before a correction
     * of the provider payment ID are left out, because the operators were then looking at a different payment.
     */
    private static Set<StopReason> overruledStopReasons(LockedRefund refund) {
        Instant correctedAt = refund.payment.row().getIdCorrectedAt();
        return refund.tx
                .selectDistinct(REFUND_ATTEMPTS.STOP_REASON)
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.JOB_ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REVIEW_RESOLUTIONS.ATTEMPT))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(refund.row().id()))
                .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.SEND_AGAIN))
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.STOP_REASON.isNotNull())
                .and(REFUND_ATTEMPTS.ENDED_AS.eq(TransitionCause.REVIEW))
                .and(correctedAt == null ? DSL.noCondition() : REFUND_ATTEMPTS.CLAIMED_AT.gt(correctedAt))
                .fetchSet(REFUND_ATTEMPTS.STOP_REASON);
    }

    /**
     * Builds the query that reads the refund's payment from the provider.
     *
     * <p>The query normally includes the refunded total that we expect. If the provider has reported a refund without identifying its
     * payment, the total is omitted, so that all refunds are listed. Otherwise matching totals could hide that refund, if another refund of
     * the same amount has failed meanwhile.
     */
    static PaymentQuery paymentQuery(Tx tx, Refund job, PaymentsRecord payment) {

        Long known = RefundsWithoutPayment.ofAccount(tx, job).exist() ? null : confirmedRefundedMinor(tx, job, payment);
        SendRequest send = job.sendRequest(payment);
        return PaymentTables.toPayment(payment)
                .query(job.amountMinor(), send.providerKey(), known)
                .withCallerFields(send.callerFields());
    }

    /**
     * The total of the refunds that the provider has confirmed and that no later report contradicts, in minor units. A single statement
     * reads the total, so no lock is needed.
     */
    private static long confirmedRefundedMinor(Tx tx, Refund job, PaymentsRecord payment) {

        if (!payment.getCanSumRefunds()) {
            return tx.select(CONFIRMED_SUM)
                    .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                    .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()), isConfirmedRefund(payment))
                    .fetchSingle(sum -> sum.value1().longValue());
        }
        if (payment.getOnlyOrdinaryRefunds() && payment.getReservedMinor().equals(job.amountMinor())) {
            return payment.getRefundedMinor();
        }
        // The stored balance includes our succeeded refunds. Add our pending ones, and those made elsewhere.
        var madeElsewhere = DSL.select(CONFIRMED_SUM)
                .from(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()), OUTFLOWS.JOB_ID.isNull())
                .and(isConfirmedRefund(payment));
        var ofOpenRefunds = DSL.select(CONFIRMED_SUM)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .straightJoin(OUTFLOWS.forceIndex("ix_outflows_payment"))
                .on(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()), OUTFLOWS.JOB_ID.eq(REFUND_JOBS.ID))
                .where(PaymentTables.refundsOf(payment), REFUND_JOBS.SUMMED.eq(false), REFUND_JOBS.CLOSED_AT.isNull())
                .and(isConfirmedRefund(payment));
        return tx.select(PAYMENTS.REFUNDED_MINOR.plus(DSL.field(ofOpenRefunds)).plus(DSL.field(madeElsewhere)))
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
