package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.review.rules.StoredProposal;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The rows of other tables that {@link DecisionFactsReader} needs about some refunds and payments of one caller. Each table is read with
 * one statement, so a list of 500 reviews takes as many statements as one review.
 */
final class RelatedRows {

    private final Map<String, List<CasesRecord>> casesByPayment;
    private final Map<Long, String> operationKeysOfCases;
    private final Map<Payment.ProviderRef, List<DisputeReportsRecord>> disputeReports;
    private final Map<String, List<ReviewResolutionsRecord>> resolutionsByPayment;
    private final Map<Long, List<String>> approvedDigests;
    private final Set<String> waivedKeys;
    private final Map<String, Integer> outflowWebhooks;
    private final Map<String, Integer> disputeLines;

    /** {@code subjects}: at least one, and all of one caller. */
    RelatedRows(Tx tx, List<SubjectRows> subjects) {
        String caller = subjects.getFirst().payment().getCaller();
        List<String> paymentIds = paymentIds(subjects.stream());
        List<String> paymentsAsSubjects = paymentIds(subjects.stream().filter(subject -> subject.job() == null));
        List<Refund> refunds = subjects.stream()
                .filter(subject -> subject.job() != null)
                .map(SubjectRows::refundRow)
                .toList();
        List<Long> refundIds = refunds.stream().map(Refund::id).toList();

        List<CasesRecord> cases = tx.fetch(
                        CASES.forceIndex("uk_cases_once"), CASES.CALLER.eq(caller), CASES.PAYMENT_ID.in(paymentIds))
                .sortAsc(CASES.ID);
        casesByPayment = cases.stream().collect(Collectors.groupingBy(CasesRecord::getPaymentId));
        operationKeysOfCases = readOperationKeys(tx, cases);
        disputeReports = DisputeReports.findAll(
                tx, subjects.stream().map(SubjectRows::payment).toList());
        resolutionsByPayment = tx.selectFrom(REVIEW_RESOLUTIONS.forceIndex("ix_review_resolutions_payment"))
                .where(REVIEW_RESOLUTIONS.CALLER.eq(caller), REVIEW_RESOLUTIONS.PAYMENT_ID.in(paymentIds))
                .and(REVIEW_RESOLUTIONS.JOB_ID.in(refundIds).or(REVIEW_RESOLUTIONS.JOB_ID.isNull()))
                .fetchGroups(REVIEW_RESOLUTIONS.PAYMENT_ID, row -> row);
        approvedDigests = refunds.stream().noneMatch(Refund::isApprovalRequired)
                ? Map.of()
                : tx.select(REVIEW_RESOLUTIONS.JOB_ID, REVIEW_RESOLUTIONS.REQUEST_HASH)
                        .from(REVIEW_RESOLUTIONS)
                        .where(REVIEW_RESOLUTIONS.JOB_ID.in(refundIds), PaymentTables.IS_APPROVED_SEND)
                        .fetchGroups(REVIEW_RESOLUTIONS.JOB_ID, REVIEW_RESOLUTIONS.REQUEST_HASH);
        waivedKeys = readWaivedKeys(tx, caller, refunds);
        Condition ofPayments = OUTFLOWS.CALLER.eq(caller).and(OUTFLOWS.PAYMENT_ID.in(paymentsAsSubjects));
        outflowWebhooks = paymentsAsSubjects.isEmpty() ? Map.of() : countOutflowWebhooks(tx, ofPayments);
        disputeLines = paymentsAsSubjects.isEmpty() ? Map.of() : countDisputeLines(tx, ofPayments);
    }

    private static List<String> paymentIds(Stream<SubjectRows> subjects) {
        return subjects.map(subject -> subject.payment().getPaymentId())
                .distinct()
                .toList();
    }

    private static Map<Long, String> readOperationKeys(Tx tx, List<CasesRecord> cases) {
        List<Long> refundIds = cases.stream()
                .map(CasesRecord::getJobId)
                .filter(Objects::nonNull)
                .toList();
        return refundIds.isEmpty()
                ? Map.of()
                : tx.select(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.in(refundIds))
                        .fetchMap(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY);
    }

    private static Set<String> readWaivedKeys(Tx tx, String caller, List<Refund> refunds) {
        List<String> keys = refunds.stream()
                .filter(Refund::hasEndedUnpaid)
                .map(Refund::operationKey)
                .toList();
        return keys.isEmpty()
                ? Set.of()
                : tx.select(OPERATION_KEYS.OPERATION_KEY)
                        .from(OPERATION_KEYS)
                        .where(OPERATION_KEYS.CALLER.eq(caller), OPERATION_KEYS.OPERATION_KEY.in(keys))
                        .and(OPERATION_KEYS.WAIVED.isTrue())
                        .fetchSet(OPERATION_KEYS.OPERATION_KEY);
    }

    private static Map<String, Integer> countOutflowWebhooks(Tx tx, Condition ofPayments) {
        return tx.select(OUTFLOWS.PAYMENT_ID, DSL.count())
                .from(OUTFLOWS)
                .join(PROVIDER_OBSERVATIONS)
                .on(PROVIDER_OBSERVATIONS.PROVIDER.eq(OUTFLOWS.PROVIDER))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(OUTFLOWS.PROVIDER_ACCOUNT))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                .where(ofPayments, PROVIDER_OBSERVATIONS.KIND.eq(ReportSource.EVENT))
                .groupBy(OUTFLOWS.PAYMENT_ID)
                .fetchMap(OUTFLOWS.PAYMENT_ID, DSL.count());
    }

    private static Map<String, Integer> countDisputeLines(Tx tx, Condition ofPayments) {
        return tx.select(OUTFLOWS.PAYMENT_ID, DSL.count())
                .from(OUTFLOWS)
                .join(SETTLEMENT_LINES)
                .on(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                .where(ofPayments, OUTFLOWS.KIND.eq(OutflowKind.DISPUTE))
                .groupBy(OUTFLOWS.PAYMENT_ID)
                .fetchMap(OUTFLOWS.PAYMENT_ID, DSL.count());
    }

    /** The oldest first. */
    List<CasesRecord> cases(PaymentsRecord payment) {
        return casesByPayment.getOrDefault(payment.getPaymentId(), List.of());
    }

    /** Null unless the case is about a refund. */
    @Nullable
    String operationKey(CasesRecord stored) {
        return stored.getJobId() == null ? null : operationKeysOfCases.get(stored.getJobId());
    }

    List<DisputeReportsRecord> disputeReports(PaymentsRecord payment) {
        return disputeReports.getOrDefault(PaymentTables.providerRef(payment), List.of());
    }

    /** The newest of the proposals about the refund or payment that pass the filter; null if there is none. */
    @Nullable
    StoredProposal newestProposal(SubjectRows subject, Predicate<ReviewResolutionsRecord> filter) {
        Long refundId = subject.job() == null ? null : subject.refundRow().id();
        return resolutionsByPayment.getOrDefault(subject.payment().getPaymentId(), List.of()).stream()
                .filter(row -> Objects.equals(row.getJobId(), refundId) && filter.test(row))
                .max(Comparator.comparing(ReviewResolutionsRecord::getId))
                .map(row -> new ProposedResolution(row).snapshot())
                .orElse(null);
    }

    /** The refund's latest applied decision of this kind. */
    Optional<ReviewResolutionsRecord> latestApplied(Refund refund, Resolution resolution) {
        return resolutionsByPayment.getOrDefault(refund.paymentId(), List.of()).stream()
                .filter(row -> Objects.equals(row.getJobId(), refund.id()))
                .filter(row -> row.getResolution() == resolution && row.getStatus() == ProposalStatus.APPLIED)
                .max(Comparator.comparing(ReviewResolutionsRecord::getId))
                .filter(row -> row.getSeenMinor() != null);
    }

    boolean isWaived(Refund refund) {
        return waivedKeys.contains(refund.operationKey());
    }

    /** The digests of the refund details that operators have approved for sending. */
    List<String> approvedDigests(Refund refund) {
        return approvedDigests.getOrDefault(refund.id(), List.of());
    }

    /** Only for a payment that is itself a subject, like {@link #disputeLines}. */
    int outflowWebhooks(PaymentsRecord payment) {
        return outflowWebhooks.getOrDefault(payment.getPaymentId(), 0);
    }

    int disputeLines(PaymentsRecord payment) {
        return disputeLines.getOrDefault(payment.getPaymentId(), 0);
    }
}
