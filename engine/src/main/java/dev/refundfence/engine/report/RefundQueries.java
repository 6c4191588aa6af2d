package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.BooksReader;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.ReportedFailureCode;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.ObservationLog;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.SentFields;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SelectSelectStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads refunds for display to operators and callers. Nothing that moves money relies on these queries. Thread-safe. */
public record RefundQueries(Transactions transactions) {
    // The most rows in each list of a refund's details. Only a bug produces more; inspect the database then.
    private static final int MAX_DETAIL_ROWS = 1_000;

    /** The newest bank reference that the provider reported for a refund. */
    private static final Field<String> BANK_REFERENCE = DSL.field(DSL.select(PROVIDER_OBSERVATIONS.BANK_REFERENCE)
            .from(PROVIDER_OBSERVATIONS)
            .where(PROVIDER_OBSERVATIONS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(REFUND_JOBS.PROVIDER_ACCOUNT))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(REFUND_JOBS.PROVIDER_REFUND_ID))
            .orderBy(DSL.field(PROVIDER_OBSERVATIONS.BANK_REFERENCE.isNull()), PROVIDER_OBSERVATIONS.ID.desc())
            .limit(DSL.inline(1)));

    private static final Field<Long> REFUNDABLE_MINOR =
            Transitions.refundableMinorAtRejection().as("refundable_minor");

    private static final Field<Boolean> HAS_OPEN_CASE = DSL.field(DSL.field(DSL.selectCount()
                            .from(CASES.forceIndex("uk_cases_once"))
                            .where(
                                    CASES.CALLER.eq(REFUND_JOBS.CALLER),
                                    CASES.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID),
                                    CASES.JOB_ID.eq(REFUND_JOBS.ID),
                                    CASES.ACCEPTED.isFalse()))
                    .gt(0))
            .as("has_open_case");

    private static final Field<String> SECOND_PAYMENT_ID = DSL.field(DSL.select(PAYMENTS.SECOND_ID)
                    .from(PAYMENTS)
                    .where(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
            .as("second_payment_id");

    /**
     * A refund with its caller's reason, metadata and provider fields, which may hold personal data.
     *
     * @param secondPaymentId see {@link StoredPayment#secondId}
     */
    public record RefundWithExtras(
            RefundDetails.Refund refund,
            ValidRefundRequest.Extras extras,
            boolean sendsMetadata,
            @Nullable String secondPaymentId) {

        /** What goes to the provider with the refund: the provider fields, and then the labels as {@code metadata.NAME}. */
        public Map<String, Object> sentFields() {
            Map<String, Object> sent = new LinkedHashMap<>(extras.providerFields());
            if (sendsMetadata) {
                new TreeMap<>(extras.metadata()).forEach((name, value) -> sent.put("metadata." + name, value));
            }
            return sent;
        }

        /** Without the reason, the metadata and the provider fields. */
        public RefundWithExtras withoutText() {
            return new RefundWithExtras(
                    refund,
                    new ValidRefundRequest.Extras(null, Map.of(), extras.bulk(), Map.of()),
                    sendsMetadata,
                    secondPaymentId);
        }
    }

    /** Null if this caller has no refund with that key. */
    public @Nullable RefundWithExtras find(Scope scope, RefundKey key) {
        return transactions.read(tx -> selectRefund(tx)
                .from(REFUND_JOBS)
                .where(Jobs.hasKey(key), scope.includes(REFUND_JOBS.CALLER))
                .fetchOne(RefundQueries::toRefundWithExtras));
    }

    /** As {@link #find}, with one statement. Leaves out the keys that name no refund. */
    public Map<RefundKey, RefundWithExtras> findAll(Scope scope, Collection<RefundKey> keys) {
        return transactions.read(tx -> selectRefund(tx)
                .from(REFUND_JOBS)
                .where(Jobs.hasAnyKey(keys), scope.includes(REFUND_JOBS.CALLER))
                .fetchMap(RefundQueries::toKey, RefundQueries::toRefundWithExtras));
    }

    /** A refund that waits for its approval. {@code requestedBy} is null if a caller has requested it, and no operator. */
    public record HeldForApproval(
            RefundWithExtras request, @Nullable String requestedBy, StoredPayment payment) {}

    /** Those of the refunds that wait for an approval, by two statements. */
    public Map<RefundKey, HeldForApproval> findHeldForApproval(Scope scope, Collection<RefundKey> keys) {
        Condition chosen = Jobs.hasAnyKey(keys).and(scope.includes(REFUND_JOBS.CALLER));
        return transactions.read(tx -> {
            List<Record> held = selectRefund(tx).from(REFUND_JOBS).where(chosen).fetch().stream()
                    .filter(row -> new WaitsFor.Held(HoldReason.APPROVAL).equals(row.get(REFUND_JOBS.WAITS_FOR)))
                    .toList();
            Map<Long, StoredPayment> payments = tx.select(PAYMENTS.fields())
                    .select(REFUND_JOBS.ID)
                    .from(REFUND_JOBS
                            .straightJoin(PAYMENTS)
                            .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
                    .where(chosen)
                    .fetchMap(REFUND_JOBS.ID, row -> StoredPayment.of(row.into(PAYMENTS)));
            return held.stream()
                    .collect(Collectors.toMap(
                            RefundQueries::toKey,
                            row -> new HeldForApproval(
                                    toRefundWithExtras(row),
                                    row.get(REFUND_JOBS.REQUESTED_BY),
                                    Objects.requireNonNull(payments.get(row.get(REFUND_JOBS.ID))))));
        });
    }

    private static RefundKey toKey(Record row) {
        return new RefundKey(
                new Caller(row.get(REFUND_JOBS.CALLER)), new OperationKey(row.get(REFUND_JOBS.OPERATION_KEY)));
    }

    static SelectSelectStep<Record> selectRefund(Tx tx) {
        Field<?>[] columns = REFUND_JOBS.fields().clone();
        columns[REFUND_JOBS.indexOf(REFUND_JOBS.FAILURE_CODE)] = ReportedFailureCode.FIELD;
        return tx.select(columns)
                .select(BANK_REFERENCE.as("bank_reference"), SECOND_PAYMENT_ID, REFUNDABLE_MINOR, HAS_OPEN_CASE);
    }

    static RefundWithExtras toRefundWithExtras(Record row) {
        RefundDetails.Refund refund = row.into(RefundDetails.Refund.class);
        Map<String, String> metadata = SentFields.metadata(refund.operationKey(), row.get(REFUND_JOBS.METADATA));
        return new RefundWithExtras(
                refund,
                new ValidRefundRequest.Extras(
                        row.get(REFUND_JOBS.REASON),
                        metadata,
                        row.get(REFUND_JOBS.BULK),
                        SentFields.providerFields(refund.operationKey(), row.get(REFUND_JOBS.PROVIDER_FIELDS))),
                row.get(REFUND_JOBS.SENDS_METADATA),
                row.get(SECOND_PAYMENT_ID));
    }

    /** Null if there is no such refund. */
    public @Nullable RefundDetails details(Scope scope, RefundKey key) {
        return transactions.read(tx -> {
            Refund refund = scope.includes(key.caller().value()) ? Jobs.find(tx, key) : null;
            return refund == null ? null : details(tx, refund);
        });
    }

    /** The payment's refunds that are paid or may still be paid. First those of {@code preferredMinor}, then closed, then largest. */
    public List<RefundDetails.Refund> refundsPaidOrStillPayable(
            Caller caller, String paymentId, long preferredMinor, int limit) {
        return transactions.read(tx -> {
            PaymentsRecord payment = PaymentTables.find(tx, caller.value(), paymentId);
            if (payment == null) {
                return List.of();
            }
            List<Long> ids = OtherRefundTotals.paidOrUnfinishedRefunds(BooksReader.readBooks(tx, payment)).stream()
                    .map(PaymentBooks.Refund::id)
                    .toList();
            return selectRefund(tx)
                    .from(REFUND_JOBS.forceIndex("PRIMARY"))
                    .where(REFUND_JOBS.ID.in(ids))
                    .orderBy(
                            DSL.field(REFUND_JOBS.AMOUNT_MINOR.ne(preferredMinor)),
                            DSL.field(REFUND_JOBS.CLOSED_AT.isNull()),
                            REFUND_JOBS.AMOUNT_MINOR.desc(),
                            REFUND_JOBS.ID.desc())
                    .limit(limit)
                    .fetchInto(RefundDetails.Refund.class);
        });
    }

    private static RefundDetails details(Tx tx, Refund row) {
        long jobId = row.id();
        var claims = claims(tx, jobId);
        var evidence = evidence(tx, jobId);
        var transitions = transitions(tx, jobId);
        var resolutions = resolutions(tx, REVIEW_RESOLUTIONS.JOB_ID.eq(jobId));
        // Read the refund's row after the lists above. Otherwise the operators' page could show an old state beside the
        // newest transitions, and would consider itself up to date.
        return new RefundDetails(
                selectRefund(tx)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(jobId))
                        .fetchSingleInto(RefundDetails.Refund.class),
                claims,
                evidence,
                transitions,
                resolutions,
                row.holdReason(),
                row.stopReason(),
                row.requestedBy());
    }

    private static List<RefundDetails.Claim> claims(Tx tx, long jobId) {
        return tx.selectFrom(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .limit(MAX_DETAIL_ROWS)
                .fetchInto(RefundDetails.Claim.class);
    }

    private static List<RefundDetails.Observation> evidence(Tx tx, long jobId) {
        Condition unread = DSL.exists(DSL.selectOne()
                .from(UNREAD_EVIDENCE)
                .where(UNREAD_EVIDENCE.JOB_ID.eq(jobId), UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)));
        return tx.select(Reviews.OBSERVATION_COLUMNS)
                .select(DSL.field(unread).as("unread"))
                .from(PROVIDER_OBSERVATIONS)
                .where(ObservationLog.isAbout(jobId))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .limit(MAX_DETAIL_ROWS)
                .fetchInto(RefundDetails.Observation.class);
    }

    private static List<RefundDetails.Transition> transitions(Tx tx, long jobId) {
        return tx.selectFrom(REFUND_TRANSITIONS)
                .where(REFUND_TRANSITIONS.JOB_ID.eq(jobId))
                .orderBy(REFUND_TRANSITIONS.ID)
                .limit(MAX_DETAIL_ROWS)
                .fetchInto(RefundDetails.Transition.class);
    }

    static List<RefundDetails.ResolutionRow> resolutions(Tx tx, Condition which) {
        return tx.select(REVIEW_RESOLUTIONS.fields())
                .select(REVIEW_RESOLUTIONS.OUTFLOW_ID.as("outflow"))
                .select(Rejections.COLUMNS)
                .from(Rejections.RESOLUTIONS_WITH_REJECTION)
                .where(which)
                // Read the newest first, so that the limit cannot drop the proposal that awaits approval.
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(MAX_DETAIL_ROWS)
                .fetchInto(RefundDetails.ResolutionRow.class)
                .reversed();
    }

    /** The sum of the refunds that were made from this payment's inbox item, whatever has become of them. */
    public long madeFromMinor(Scope scope, RefundKey item, String paymentId) {
        String caller = item.caller().value();
        return !scope.includes(caller)
                ? 0
                : transactions.read(tx -> tx.fetchValue(Jobs.madeFromMinor(
                        DSL.val(caller),
                        DSL.val(paymentId),
                        DSL.val(item.operationKey().value()))));
    }
}
