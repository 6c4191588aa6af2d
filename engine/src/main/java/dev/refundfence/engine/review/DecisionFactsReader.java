package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.VisibleCallers;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.RefundHistory;
import dev.refundfence.engine.fence.RefundsWithoutPayment;
import dev.refundfence.engine.fence.Waits;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.LoadedDetails;
import dev.refundfence.engine.review.rules.MoveRules;
import dev.refundfence.engine.review.rules.PaymentUnderReview;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.RefundUnderReview;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.SendHistory;
import dev.refundfence.engine.review.rules.StoredProposal;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.trust.LostCommits;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jspecify.annotations.Nullable;

/** Loads everything that the rules of review decide on. It writes nothing, and its number of queries does not grow with a payment's past. */
final class DecisionFactsReader {

    private final SubjectRows rows;
    private final DSLContext sql;
    private final PaymentsRecord payment;

    DecisionFactsReader(SubjectRows rows) {
        this.rows = rows;
        this.sql = rows.sql();
        this.payment = rows.payment();
    }

    /** The facts to decide on. The rows must have been read under the payment's lock. */
    DecisionFacts readLocked() {
        return read(rows.lockPayment().allBooks());
    }

    /** The facts to display. They may contradict each other if the payment changes meanwhile. */
    DecisionFacts readWithoutLock() {
        return read(PaymentTables.readBooks(sql, payment));
    }

    private DecisionFacts read(PaymentBooks books) {
        RefundHistory job = rows.job();
        StoredProposal newest = readNewestProposal(REVIEW_RESOLUTIONS.RESOLUTION.ne(Resolution.SEND));
        return new DecisionFacts(
                toPayment(job == null ? 0 : job.row().getAmountMinor()),
                books,
                readCases(),
                readDisputes(),
                new DecisionFacts.ChangeMarks(
                        payment.getReadVersion(),
                        List.copyOf(DisputeReports.webhookDates(sql, payment)),
                        job == null ? countOutflowWebhooks() : 0,
                        job == null ? countDisputeLines() : 0),
                job == null ? null : readRefund(job),
                newest);
    }

    /** Loads what an operator's details name. */
    LoadedDetails readDetails(DecisionFacts facts, Details details) {
        return rows.job() == null
                ? new LoadedDetails(
                        details,
                        null,
                        readSendsOfRefundPaidBy(facts.outflow(details.outflow())),
                        readMove(details.toCaller()))
                : new LoadedDetails(details, readProviderRefund(details.providerRefundId()), null, null);
    }

    /** Locks the other caller's payment of the same id, if there is one. So only a decision may name a caller, and no display. */
    private MoveRules.@Nullable Facts readMove(@Nullable Caller to) {
        if (to == null) {
            return null;
        }
        LockedPayment sameId = LockedPayment.lock(sql, to.value(), payment.getPaymentId());
        return new MoveRules.Facts(
                VisibleCallers.isVisible(to.value()),
                sameId != null && !PaymentTables.toPayment(sameId.row()).isMovedAway(),
                sql.fetchExists(
                        BATCH_VERDICTS
                                .forceIndex("ix_batch_verdicts_payment")
                                .join(BATCHES)
                                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID)),
                        BATCH_VERDICTS.PAYMENT_ID.eq(payment.getPaymentId()),
                        BATCH_VERDICTS.WAITING_AT.isNotNull(),
                        BATCHES.CALLER.eq(payment.getCaller()),
                        BATCHES.STARTED_AT.isNotNull(),
                        BATCHES.ENDED_AT.isNull()),
                LostCommits.read(sql, payment).mayLackRefunds());
    }

    /** Whether the account has a refund whose payment is still unknown, and which a payment read at {@code askedAt} may have missed. */
    boolean isRefundWithoutPaymentAwaited(ProviderContract contract, Instant askedAt) {
        return RefundsWithoutPayment.ofAnyAmount(sql, rows.refundRow()).mustWaitForTheirPaymentIds(contract, askedAt);
    }

    private DecisionFacts.DisputeState readDisputes() {
        List<ReviewState.OpenDispute> open = payment.getDisputeOpen()
                ? DisputeReports.openReports(sql, payment).stream()
                        .map(report -> new ReviewState.OpenDispute(
                                report.getDisputeId(), DisputeReports.amount(report), report.getReceivedAt()))
                        .toList()
                : List.of();
        return new DecisionFacts.DisputeState(Disputes.isDisputed(payment), payment.getDisputeOpen(), open);
    }

    private PaymentUnderReview toPayment(long requestedMinor) {
        return new PaymentUnderReview(
                payment.getCaller(),
                payment.getPaymentId(),
                payment.getProvider(),
                new Money(payment.getCapturedMinor(), payment.getCurrency()),
                payment.getOutsideMinor(),
                PaymentTables.toPayment(payment).query(requestedMinor, null, null),
                PaymentTables.toPayment(payment).isMovedAway());
    }

    private List<DecisionFacts.Case> readCases() {
        List<CasesRecord> cases = Cases.findAll(sql, payment);
        List<Long> refundIds = cases.stream()
                .map(CasesRecord::getJobId)
                .filter(Objects::nonNull)
                .toList();
        Map<Long, String> operationKeys = refundIds.isEmpty()
                ? Map.of()
                : sql.select(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.in(refundIds))
                        .fetchMap(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY);
        return cases.stream()
                .map(row -> new DecisionFacts.Case(
                        new ReviewState.StoredCase(
                                row.getId(),
                                row.getReason(),
                                row.getJobId() == null ? null : operationKeys.get(row.getJobId()),
                                row.getOutflowId(),
                                row.getAmountMinor(),
                                row.getOpenedAt(),
                                row.getAccepted()),
                        row.getJobId()))
                .toList();
    }

    private RefundUnderReview readRefund(RefundHistory history) {
        RefundJobsRecord row = history.row();
        return new RefundUnderReview(
                row.getId(),
                row.getAttempt(),
                Jobs.amount(row),
                // A cancelled batch's runner closes its unsent refunds only a moment later.
                row.getCancelRequested()
                        || (history.facts().isBatchCancelled()
                                && row.getFirstSentAt() == null
                                && row.getReviewReason() != null),
                row.getReviewReason(),
                history.reviewReasonOfLastRefusal(),
                row.getSentRequest(),
                toSendHistory(history),
                history.observations().stream()
                        .map(seen -> new RefundUnderReview.Report(seen.id(), seen.outcome(), seen.providerRefundId()))
                        .toList(),
                !history.unread().isEmpty(),
                readLastRefundedTotal(row.getId()),
                readApproval(row));
    }

    private RefundUnderReview.@Nullable SeenTotal readLastRefundedTotal(long refundId) {
        return sql.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(refundId), REFUND_ATTEMPTS.REFUNDED_MINOR.isNotNull())
                .orderBy(REFUND_ATTEMPTS.ATTEMPT.desc())
                .limit(1)
                .fetchOne(attempt ->
                        new RefundUnderReview.SeenTotal(attempt.getRefundedMinor(), attempt.getPaymentRead()));
    }

    private RefundUnderReview.Approval readApproval(RefundJobsRecord row) {
        boolean isAwaited = Waits.holdReason(row) == HoldReason.APPROVAL;
        return new RefundUnderReview.Approval(
                Holds.approvalDigest(row, payment),
                Holds.lacksApproval(sql, row, payment),
                isAwaited,
                isAwaited ? readNewestProposal(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REQUESTED)) : null);
    }

    private @Nullable StoredProposal readNewestProposal(Condition condition) {
        return sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(rows.resolutionsAboutSubject(), condition)
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(1)
                .fetchOne(row -> new ProposedResolution(row).snapshot());
    }

    private LoadedDetails.@Nullable ProviderRefund readProviderRefund(@Nullable String id) {
        RefundJobsRecord refund = rows.refundRow();
        OutflowsRecord row =
                id == null ? null : Outflows.findRefund(sql, refund.getProvider(), refund.getProviderAccount(), id);
        return row == null
                ? null
                : new LoadedDetails.ProviderRefund(
                        Outflows.toOutflow(row),
                        row.getCaller() != null,
                        !Outflows.paymentIds(row).isEmpty(),
                        row.getBookedAt() != null);
    }

    private @Nullable SendHistory readSendsOfRefundPaidBy(@Nullable Outflow outflow) {
        if (outflow == null || outflow.paysRefundId() == null) {
            return null;
        }
        RefundJobsRecord paid = sql.fetchSingle(REFUND_JOBS, REFUND_JOBS.ID.eq(outflow.paysRefundId()));
        return toSendHistory(RefundHistory.read(sql, paid));
    }

    private static SendHistory toSendHistory(RefundHistory history) {
        return new SendHistory(
                history.row().getState(),
                history.facts(),
                history.now(),
                history.hasRetryableFailure(),
                history.isAccountNoLongerConfigured());
    }

    private int countOutflowWebhooks() {
        return sql.selectCount()
                .from(OUTFLOWS)
                .join(PROVIDER_OBSERVATIONS)
                .on(PROVIDER_OBSERVATIONS.PROVIDER.eq(OUTFLOWS.PROVIDER))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(OUTFLOWS.PROVIDER_ACCOUNT))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()))
                .and(PROVIDER_OBSERVATIONS.KIND.eq(ReportSource.EVENT))
                .fetchSingle(Record1::value1);
    }

    private int countDisputeLines() {
        return sql.fetchCount(
                OUTFLOWS.join(SETTLEMENT_LINES).on(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE)),
                Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()),
                OUTFLOWS.KIND.eq(OutflowKind.DISPUTE));
    }
}
