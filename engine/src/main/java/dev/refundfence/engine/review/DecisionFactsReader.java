package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.CancelRule;
import dev.refundfence.engine.refund.Holds;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.RefundHistory;
import dev.refundfence.engine.refund.RefundsWithoutPayment;
import dev.refundfence.engine.review.rules.DecisionFacts;
import dev.refundfence.engine.review.rules.LoadedDetails;
import dev.refundfence.engine.review.rules.MoveRules;
import dev.refundfence.engine.review.rules.PaymentUnderReview;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.RefundUnderReview;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.review.rules.SendHistory;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads everything that the rules of review decide on. It writes nothing, and its number of queries does not grow with a payment's past. */
final class DecisionFactsReader {

    private final SubjectRows rows;
    private final Tx tx;
    private final PaymentsRecord payment;

    DecisionFactsReader(SubjectRows rows) {
        this.rows = rows;
        this.tx = rows.tx();
        this.payment = rows.payment();
    }

    /** The facts to decide on. The rows must have been read under the payment's lock. */
    DecisionFacts readLocked() {
        return toFacts(rows.lockPayment().allBooks(), new RelatedRows(tx, List.of(rows)));
    }

    /**
     * Loads the facts to display about one caller's refunds and payments. The number of SQL statements does not depend on the number of
     * subjects. No lock is taken, so the facts may be inconsistent if a payment changes during the read. Subjects that do not exist are
     * omitted.
     *
     * @param suggestion the details to prefill in a form; only the provider's refund ID may be set
     */
    static List<Displayed> readWithoutLock(
            Tx tx, Caller caller, List<Subject> subjects, Function<DecisionFacts, Details> suggestion) {
        Map<Subject, SubjectRows> found = readRows(tx, caller, subjects);
        if (found.isEmpty()) {
            return List.of();
        }
        Map<String, PaymentsRecord> payments = new HashMap<>();
        found.values().forEach(rows -> payments.put(rows.payment().getPaymentId(), rows.payment()));
        Map<String, CompleteBooks> books = BooksReader.readBooks(tx, caller.value(), List.copyOf(payments.values()));
        var related = new RelatedRows(tx, List.copyOf(found.values()));
        Map<Subject, DecisionFacts> facts = new HashMap<>();
        found.forEach((subject, rows) -> {
            CompleteBooks own = Objects.requireNonNull(books.get(rows.payment().getPaymentId()));
            facts.put(subject, new DecisionFactsReader(rows).toFacts(own, related));
        });
        Map<Subject, Details> suggested = new HashMap<>();
        facts.forEach((subject, own) -> suggested.put(subject, suggestion.apply(own)));
        Map<List<String>, OutflowsRecord> named = readProviderRefunds(tx, suggested.values());
        List<Displayed> displayed = new ArrayList<>();
        found.forEach((subject, rows) -> {
            Details details = Objects.requireNonNull(suggested.get(subject));
            String id = details.providerRefundId();
            OutflowsRecord refund = id == null
                    ? null
                    : named.get(List.of(
                            rows.refundRow().provider(), rows.refundRow().providerAccount(), id));
            displayed.add(new Displayed(
                    subject,
                    rows,
                    Objects.requireNonNull(facts.get(subject)),
                    new LoadedDetails(details, toProviderRefund(refund), null, null)));
        });
        return displayed;
    }

    record Displayed(Subject subject, SubjectRows rows, DecisionFacts facts, LoadedDetails suggested) {}

    /** By provider, account and the provider's id. */
    private static Map<List<String>, OutflowsRecord> readProviderRefunds(Tx tx, Collection<Details> details) {
        List<String> ids = details.stream()
                .flatMap(each -> Stream.ofNullable(each.providerRefundId()))
                .toList();
        return ids.isEmpty()
                ? Map.of()
                : tx.selectFrom(OUTFLOWS.forceIndex("uk_outflows_once"))
                        .where(OUTFLOWS.REFERENCE.in(ids), OUTFLOWS.KIND.eq(OutflowKind.REFUND))
                        .fetchMap(
                                row -> List.of(row.getProvider(), row.getProviderAccount(), row.getReference()),
                                row -> row);
    }

    private static Map<Subject, SubjectRows> readRows(Tx tx, Caller caller, List<Subject> subjects) {
        List<RefundKey> keys = new ArrayList<>();
        Set<String> paymentIds = new HashSet<>();
        for (Subject subject : subjects) {
            switch (subject) {
                case Subject.OfRefund refund -> keys.add(refund.key());
                case Subject.OfPayment payment -> paymentIds.add(payment.paymentId());
            }
        }
        List<Refund> refunds = keys.isEmpty()
                ? List.of()
                : tx.selectFrom(REFUND_JOBS).where(Jobs.hasAnyKey(keys)).fetch(Jobs::toRefund);
        refunds.forEach(refund -> paymentIds.add(refund.paymentId()));
        Map<String, PaymentsRecord> payments = PaymentTables.findAll(tx, caller.value(), paymentIds).stream()
                .collect(Collectors.toMap(PaymentsRecord::getPaymentId, payment -> payment));
        Map<Subject, SubjectRows> found = new HashMap<>();
        payments.forEach(
                (id, payment) -> found.put(new Subject.OfPayment(caller, id), new SubjectRows(tx, payment, null)));
        found.keySet().retainAll(Set.copyOf(subjects));
        List<Refund> withPayment = refunds.stream()
                .filter(refund -> payments.containsKey(refund.paymentId()))
                .toList();
        for (RefundHistory history : RefundHistory.readAll(tx, withPayment)) {
            Refund refund = history.row();
            PaymentsRecord payment = Objects.requireNonNull(payments.get(refund.paymentId()));
            found.put(new Subject.OfRefund(refund.key()), new SubjectRows(tx, payment, history));
        }
        return found;
    }

    private DecisionFacts toFacts(CompleteBooks books, RelatedRows related) {
        RefundHistory job = rows.job();
        List<DisputeReportsRecord> disputeReports = related.disputeReports(payment);
        return new DecisionFacts(
                toPayment(job == null ? 0 : job.row().amountMinor()),
                books,
                toCases(related),
                toDisputes(disputeReports),
                new DecisionFacts.ChangeMarks(
                        payment.getReadVersion(),
                        disputeReports.stream()
                                .map(DisputeReportsRecord::getEventAt)
                                .filter(Objects::nonNull)
                                .sorted()
                                .toList(),
                        job == null ? related.outflowWebhooks(payment) : 0,
                        job == null ? related.disputeLines(payment) : 0),
                job == null ? null : toRefund(job, books, related),
                related.newestProposal(rows, row -> row.getResolution() != Resolution.SEND));
    }

    /** Loads the records that the details of an operator's decision refer to. */
    LoadedDetails readDetails(Scope scope, DecisionFacts facts, Details details) {
        return rows.job() == null
                ? new LoadedDetails(
                        details,
                        null,
                        readSendsOfRefundPaidBy(facts.outflow(details.outflow())),
                        readMove(scope, details.toCaller()))
                : new LoadedDetails(details, readProviderRefund(details.providerRefundId()), null, null);
    }

    /**
     * Loads the facts for moving the payment to another caller. This locks that caller's payment with the same ID, if there is one, so pass
     * a caller only when applying a decision and never for display.
     */
    private MoveRules.@Nullable Facts readMove(Scope scope, @Nullable Caller to) {
        if (to == null) {
            return null;
        }
        LockedPayment sameId = PaymentLocks.lock(tx, to.value(), payment.getPaymentId());
        return new MoveRules.Facts(
                scope.includes(to.value()),
                sameId != null && !PaymentTables.toPayment(sameId.row()).isMovedAway());
    }

    /** Whether the account has a refund whose payment is still unknown, and which a payment read at {@code askedAt} may have missed. */
    boolean isRefundWithoutPaymentAwaited(ProviderContract contract, Instant askedAt) {
        return RefundsWithoutPayment.ofAccount(tx, rows.refundRow()).mustWaitForTheirPaymentIds(contract, askedAt);
    }

    private DecisionFacts.DisputeState toDisputes(List<DisputeReportsRecord> reports) {
        Map<String, List<DisputeReportsRecord>> byDispute = reports.stream()
                .collect(Collectors.groupingBy(DisputeReportsRecord::getDisputeId, TreeMap::new, Collectors.toList()));
        List<ReviewState.OpenDispute> open = payment.getDisputeOpen()
                ? DisputeReports.openReports(byDispute.values()).stream()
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
                payment.getExternalMinor(),
                PaymentTables.toPayment(payment).query(requestedMinor, null, null),
                PaymentTables.toPayment(payment).isMovedAway());
    }

    private List<DecisionFacts.Case> toCases(RelatedRows related) {
        return related.cases(payment).stream()
                .map(row -> new DecisionFacts.Case(
                        new ReviewState.StoredCase(
                                row.getId(),
                                row.getReason(),
                                related.operationKey(row),
                                row.getOutflowId(),
                                row.getAmountMinor(),
                                row.getOpenedAt(),
                                row.getAccepted()),
                        row.getJobId()))
                .toList();
    }

    private RefundUnderReview toRefund(RefundHistory history, CompleteBooks books, RelatedRows related) {
        Refund row = history.row();
        return new RefundUnderReview(
                row.id(),
                row.attempt(),
                row.amount(),
                CancelRule.canCancel(history, books.unreversedOutflowsOf(books.refund(row.id()))),
                row.reviewReason(),
                history.reviewReasonOfLastRejection(),
                row.sentRequest(),
                toSendHistory(history),
                history.observations().size(),
                !history.unread().isEmpty(),
                related.isWaived(row),
                row.replacesItem() && row.requestedBy() != null,
                related.latestApplied(row, Resolution.BOTH_OWED)
                        .map(answer -> new RefundUnderReview.BothOwed(answer.getSeenMinor(), answer.getAppliedAt()))
                        .orElse(RefundUnderReview.BothOwed.NEVER),
                related.latestApplied(row, Resolution.ALREADY_PAID)
                        .map(ReviewResolutionsRecord::getSeenMinor)
                        .orElse(0L),
                TransitionCause.MANUAL_PAYOUT.word().equals(row.failureCode()),
                toApproval(row, related));
    }

    private RefundUnderReview.Approval toApproval(Refund row, RelatedRows related) {
        boolean isAwaited = row.holdReason() == HoldReason.APPROVAL;
        return new RefundUnderReview.Approval(
                Holds.approvalDigest(row, payment),
                Holds.lacksApproval(row, payment, related.approvedDigests(row)::contains),
                isAwaited,
                isAwaited
                        ? related.newestProposal(rows, proposal -> proposal.getStatus() == ProposalStatus.REQUESTED)
                        : null);
    }

    private LoadedDetails.@Nullable ProviderRefund readProviderRefund(@Nullable String id) {
        Refund refund = rows.refundRow();
        return toProviderRefund(
                id == null ? null : Outflows.findRefund(tx, refund.provider(), refund.providerAccount(), id));
    }

    private static LoadedDetails.@Nullable ProviderRefund toProviderRefund(@Nullable OutflowsRecord row) {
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
        Refund paid = Jobs.get(tx, outflow.paysRefundId());
        return toSendHistory(RefundHistory.read(tx, paid));
    }

    private static SendHistory toSendHistory(RefundHistory history) {
        return new SendHistory(
                history.row().state(),
                history.facts(),
                history.now(),
                history.hasRetryableFailure(),
                history.isAccountNoLongerConfigured());
    }
}
