package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.fence.rules.SendFacts;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link SendFacts} on which {@code SendRules} allow or refuse a refund's provider call.
 */
final class SendFactsReader {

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
                        row.getId(),
                        facts,
                        Holds.lacksApproval(refund),
                        history.isCancelRequested(),
                        row.getApprovalRequired() || history.wasInReview(),
                        history.wasInReview() ? overruledStopReasons(refund) : Set.of()),
                new SendFacts.Payment(
                        books,
                        Disputes.isDisputed(refund.payment.row()),
                        isSend && contract != null
                                ? RefundsWithoutPayment.checkBeforeSend(refund, books, contract, claim.claimedAt())
                                : SendFacts.RefundWithoutPayment.NONE,
                        read instanceof PaymentRead.Described
                                        && readVersion != refund.payment.row().getReadVersion()
                                ? PaymentRead.NOT_READ
                                : read));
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
    static PaymentQuery paymentQuery(LockedRefund refund, SendFacts.RefundWithoutPayment withoutPayment) {
        Long known = withoutPayment == SendFacts.RefundWithoutPayment.NONE
                ? refund.books().confirmedRefundedMinor()
                : null;
        SendRequest send = refund.sendRequest();
        return PaymentTables.toPayment(refund.payment.row())
                .query(refund.row.getAmountMinor(), send.providerKey(), known)
                .withCallerFields(send.callerFields());
    }
}
