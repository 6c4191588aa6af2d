package dev.refundfence.engine.review;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_LINES;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.Suspects;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.RefundHistory;
import dev.refundfence.engine.fence.Waits;
import dev.refundfence.engine.schema.tables.records.CasesRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.schema.tables.records.ReviewResolutionsRecord;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record1;
import org.jspecify.annotations.Nullable;

/**
 * What an operator's decision about a refund or payment is checked against. That includes the payment's outflows (refunds, chargebacks and
 * transfers to the customer) and cases (questions for operators). Consistent only if the payment was locked before it was read.
 *
 * @param job the refund; null for a decision about the payment
 * @param newestResolution the newest decision that an operator proposed for the same refund or payment; null if there is none
 */
record DecisionFacts(
        DSLContext sql,
        PaymentsRecord payment,
        PaymentBooks books,
        List<CasesRecord> cases,
        @Nullable RefundHistory job,
        @Nullable ReviewResolutionsRecord newestResolution) {

    private static final int VERSION_LENGTH = 32;

    static DecisionFacts of(LockedPayment payment, @Nullable RefundHistory job) {
        return read(payment.sql, payment.row, payment.allBooks(), job);
    }

    static DecisionFacts readWithoutLock(DSLContext sql, PaymentsRecord payment, @Nullable RefundHistory job) {
        return read(sql, payment, PaymentTables.readBooks(sql, payment), job);
    }

    private static DecisionFacts read(
            DSLContext sql, PaymentsRecord payment, PaymentBooks books, @Nullable RefundHistory job) {
        ReviewResolutionsRecord newest = sql.selectFrom(REVIEW_RESOLUTIONS)
                .where(resolutionsAbout(payment, job), REVIEW_RESOLUTIONS.RESOLUTION.ne(Resolution.SEND.word()))
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(1)
                .fetchOne();
        return new DecisionFacts(sql, payment, books, Cases.findAll(sql, payment), job, newest);
    }

    DecisionFacts flushAndReadAgain() {
        lockPayment().flush();
        return of(lockPayment(), job);
    }

    /** Do not call this on facts from {@link #readWithoutLock}: those are for display, which must take no lock. */
    LockedPayment lockPayment() {
        return LockedPayment.lockExisting(sql, payment.getCaller(), payment.getPaymentId());
    }

    boolean disputed() {
        return Disputes.isDisputed(payment);
    }

    Condition resolutionsAboutSubject() {
        return resolutionsAbout(payment, job);
    }

    private static Condition resolutionsAbout(PaymentsRecord payment, @Nullable RefundHistory job) {
        return REVIEW_RESOLUTIONS
                .CALLER
                .eq(payment.getCaller())
                .and(REVIEW_RESOLUTIONS.PAYMENT_ID.eq(payment.getPaymentId()))
                .and(
                        job == null
                                ? REVIEW_RESOLUTIONS.JOB_ID.isNull()
                                : REVIEW_RESOLUTIONS.JOB_ID.eq(job.row().getId()));
    }

    /** Like every method that needs the refund, this throws if the decision is about the payment. */
    RefundJobsRecord refundRow() {
        return Objects.requireNonNull(job).row();
    }

    RefundHistory history() {
        return Objects.requireNonNull(job);
    }

    Money requestedAmount() {
        return Jobs.amount(refundRow());
    }

    /** Whether two operators have confirmed that a bank transfer paid the refund. */
    boolean isTransferConfirmed() {
        return outflowsPayingRefund(Outflow.Kind.TRANSFER).stream().anyMatch(Outflow::isConfirmed);
    }

    /** The outflows of this kind that pay the refund, except those that failed, came back or were dismissed. */
    List<Outflow> outflowsPayingRefund(Outflow.Kind kind) {
        return books.unreversedOutflowsOf(refund()).stream()
                .filter(outflow -> outflow.kind() == kind)
                .toList();
    }

    PaymentBooks.Refund refund() {
        return books.refund(refundRow().getId());
    }

    Suspects suspects() {
        return new Suspects(books, refund(), history().facts().trust().loss());
    }

    /** Null unless the payment has an outflow with this id. */
    @Nullable
    Outflow outflow(@Nullable Long id) {
        return books.outflows().stream()
                .filter(outflow -> Objects.equals(id, outflow.id()))
                .findAny()
                .orElse(null);
    }

    /** Whether the case is about a refund whose own confirmed outflows paid the customer less than we told the caller. */
    boolean isAboutUnderpaidRefund(CasesRecord named) {
        return named.getJobId() != null
                && (books.shortfall(books.refund(named.getJobId()), List.of()) != 0
                        || CaseReason.NOT_PAID_AFTER_ALL.word().equals(named.getReason()));
    }

    /** Null unless the payment has a case with this id. */
    @Nullable
    CasesRecord findCase(@Nullable Long id) {
        return cases.stream()
                .filter(stored -> stored.getId().equals(id))
                .findAny()
                .orElse(null);
    }

    List<ReviewState.OpenDispute> openDisputes() {
        return payment.getDisputeOpen()
                ? DisputeReports.openReports(sql, payment).stream()
                        .map(open -> new ReviewState.OpenDispute(
                                open.getDisputeId(), DisputeReports.amount(open), open.getReceivedAt()))
                        .toList()
                : List.of();
    }

    /** Null unless the payment has an open dispute with this id. */
    ReviewState.@Nullable OpenDispute openDispute(@Nullable String id) {
        return openDisputes().stream()
                .filter(open -> open.id().equals(id))
                .findAny()
                .orElse(null);
    }

    /** The money that a resolution with these details is about. Null if the outflow or the case that they name is gone. */
    @Nullable
    Money amountAtStake(Proposal.Details details) {
        if (job != null) {
            return details.movedOrRequested(Jobs.amount(job.row()));
        }
        Outflow outflow = outflow(details.outflow());
        if (outflow != null) {
            return new Money(books.countedMinor(outflow), payment.getCurrency());
        }
        ReviewState.OpenDispute won = details.movedMinor() == null ? openDispute(details.disputeId()) : null;
        if (won != null) {
            return Objects.requireNonNullElse(
                    won.amount(), new Money(payment.getCapturedMinor(), payment.getCurrency()));
        }
        CasesRecord stored = findCase(details.caseId());
        Long minor = stored == null ? details.movedMinor() : stored.getAmountMinor();
        return minor == null ? null : new Money(minor, payment.getCurrency());
    }

    private List<Outflow> outflowsOfSubject() {
        return books.outflows().stream()
                .filter(outflow -> job == null || job.row().getId().equals(outflow.paysRefundId()))
                .toList();
    }

    private List<Outflow> possibleDuplicateOutflows() {
        return job == null
                ? List.of()
                : Stream.concat(
                                Stream.concat(
                                        suspects().outflowsThatMayHavePaid().stream(),
                                        suspects().dismissedOutflowsShownAsPaid().stream()),
                                books.outflowsAwaitingConfirmation().stream()
                                        .filter(outflow -> !job.row().getId().equals(outflow.paysRefundId())))
                        .toList();
    }

    private List<String> possibleDuplicateKeys() {
        return job == null
                ? List.of()
                : suspects().possibleDuplicates().stream()
                        .map(PaymentBooks.Refund::operationKey)
                        .toList();
    }

    private List<CasesRecord> casesOfSubject() {
        return cases.stream()
                .filter(stored -> job == null || job.row().getId().equals(stored.getJobId()))
                .toList();
    }

    /** A digest of these facts, to detect stale decisions. It includes times, so it changes if money came back and left again. */
    String version() {
        List<@Nullable Object> facts = new ArrayList<>();
        Collections.addAll(
                facts,
                payment.getCaller(),
                payment.getPaymentId(),
                disputed(),
                payment.getReadVersion(),
                DisputeReports.webhookDates(sql, payment),
                newestResolution == null ? null : newestResolution.getId(),
                Stream.concat(outflowsOfSubject().stream(), possibleDuplicateOutflows().stream())
                        .map(outflow -> outflow.fingerprint() + " " + outflow.confirmedAt())
                        .toList(),
                possibleDuplicateKeys(),
                casesOfSubject().stream()
                        .map(stored -> stored.getId() + " " + stored.getAccepted())
                        .toList());
        if (job != null) {
            RefundJobsRecord row = job.row();
            Collections.addAll(
                    facts,
                    row.getId(),
                    row.getState(),
                    row.getAttempt(),
                    job.observations().size());
        } else {
            Collections.addAll(facts, countOutflowWebhooks(), countDisputeLines());
        }
        return Sha256.hex(facts.toString()).substring(0, VERSION_LENGTH);
    }

    /** Part of {@link #version}: a webhook that the operator has not seen must void their decision, even if it changes no outflow. */
    private int countOutflowWebhooks() {
        return sql.selectCount()
                .from(OUTFLOWS)
                .join(PROVIDER_OBSERVATIONS)
                .on(PROVIDER_OBSERVATIONS.PROVIDER.eq(OUTFLOWS.PROVIDER))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(OUTFLOWS.PROVIDER_ACCOUNT))
                .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE))
                .where(Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()))
                .and(PROVIDER_OBSERVATIONS.KIND.eq(Outflow.Source.EVENT.word()))
                .fetchSingle(Record1::value1);
    }

    /** The number of settlement lines about the payment's disputes. It is in {@link #version}: a new one may mean that money moved. */
    private int countDisputeLines() {
        return sql.fetchCount(
                OUTFLOWS.join(SETTLEMENT_LINES).on(SETTLEMENT_LINES.PROVIDER_REFUND_ID.eq(OUTFLOWS.REFERENCE)),
                Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()),
                OUTFLOWS.KIND.eq(Outflow.Kind.DISPUTE.word()));
    }

    /**
     * Whether this decision, which waits for a second operator, can still be approved. An operator's proposal lapses when the
     * {@link #version} changes. A refund request that waits for approval stays valid while the refund is open and unchanged, because nobody
     * would propose it again. If its payment changes, the effect text that the approver must quote changes instead.
     */
    boolean isStillApprovable(ReviewResolutionsRecord proposal) {
        return switch (LowerCaseEnum.parse(ProposalStatus.class, proposal.getStatus())) {
            case WAITING -> proposal.getVersion().equals(version());
            case REQUESTED ->
                !refund().state().isClosed()
                        && proposal.getRequestHash()
                                .equals(Holds.approvalDigest(refundRow(), payment.getProviderPaymentId()));
            default -> false;
        };
    }

    OtherMoney otherMoney() {
        return job == null ? OtherMoney.NONE : OtherMoney.of(books, refund(), payment.getOutsideMinor());
    }

    /** The text, such as {@code send 15.00 EUR}, that the approver of this proposal must quote to confirm what it does to the money. */
    String effectText(ReviewResolutionsRecord proposal) {
        return proposal.getStatus().equals(ProposalStatus.REQUESTED.word())
                ? SendProposal.effectText(refundRow(), otherMoney())
                : proposal.getEffect();
    }

    /** The proposed decision or refund request that a second operator can approve now; null if there is none. */
    private @Nullable ReviewResolutionsRecord approvableProposal() {
        if (job != null && Waits.holdReason(refundRow()) == HoldReason.APPROVAL) {
            return sql.selectFrom(REVIEW_RESOLUTIONS)
                    .where(resolutionsAboutSubject(), REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REQUESTED.word()))
                    .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                    .limit(1)
                    .fetchOne();
        }
        return newestResolution != null && isStillApprovable(newestResolution) ? newestResolution : null;
    }

    ReviewState reviewState(List<ReviewState.Choice> choices) {
        ReviewResolutionsRecord proposal = approvableProposal();
        return new ReviewState(
                version(),
                choices,
                outflowsOfSubject().stream().map(books::entry).toList(),
                possibleDuplicateOutflows().stream().map(books::entry).toList(),
                possibleDuplicateKeys(),
                otherMoney(),
                disputed(),
                openDisputes(),
                casesOfSubject().stream().map(this::toStoredCase).toList(),
                proposal == null ? null : proposal.getId(),
                proposal == null ? null : effectText(proposal));
    }

    private ReviewState.StoredCase toStoredCase(CasesRecord row) {
        return new ReviewState.StoredCase(
                row.getId(),
                LowerCaseEnum.parse(CaseReason.class, row.getReason()),
                row.getJobId() == null
                        ? null
                        : sql.fetchValue(REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.ID.eq(row.getJobId())),
                row.getOutflowId(),
                row.getAmountMinor(),
                row.getOpenedAt(),
                row.getAccepted());
    }
}
