package dev.refundfence.engine.report;

import static dev.refundfence.engine.books.PaymentTables.isPayment;
import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.OBSERVATION_MATCHES;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.schema.Tables.SETTLEMENT_EXPLANATIONS;

import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.ActionTarget;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.RollingScan;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.MetadataIndex;
import dev.refundfence.engine.review.Orphans;
import dev.refundfence.engine.schema.tables.RefundJobs;
import dev.refundfence.engine.schema.tables.ReviewResolutions;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * Erases text that may be personal: when the text is older than the retention period, or for one payment on request. Amounts, ids, keys
 * and states stay, and no rule reads erased text. This class chooses the rows; the procedures in {@code db/procedures} name the columns.
 * See docs/how-to/retention.md. Thread-safe.
 */
public final class PersonalDataEraser {

    private static final String IN_USE_COLUMN = "in_use";
    private static final RefundJobs REFUND = REFUND_JOBS.as("any_refund");
    private static final ReviewResolutions PROPOSAL = REVIEW_RESOLUTIONS.as("proposal");

    // While this holds, no text about the payment is erased. Example: a second refund of 30.00 is in review as a
    // possible duplicate. The operator needs the reason of the first refund, although that one succeeded long ago.
    private static final Condition PAYMENT_TEXT_IS_STILL_NEEDED = DSL.or(
            // The payment has an open refund, since only open refunds reserve an amount.
            PAYMENTS.RESERVED_MINOR.gt(0L),
            PAYMENTS.DISPUTE_OPEN.isTrue(),
            exists(List.of(CASES), isPayment(CASES.CALLER, CASES.PAYMENT_ID), CASES.ACCEPTED.isFalse()),
            exists(
                    List.of(REFUND.forceIndex("ix_refund_jobs_payment")),
                    isPayment(REFUND.CALLER, REFUND.PAYMENT_ID),
                    REFUND.SUMMED.eq(false),
                    REFUND.WAITS_FOR.in(WaitsFor.followUps())),
            // An operator's proposed decision that awaits a second operator. One made before the refund's latest
            // attempt is ignored, because it can never be approved.
            exists(
                    List.of(PROPOSAL.leftJoin(REFUND).on(REFUND.ID.eq(PROPOSAL.JOB_ID))),
                    isPayment(PROPOSAL.CALLER, PROPOSAL.PAYMENT_ID),
                    PROPOSAL.STATUS.eq(ProposalStatus.WAITING),
                    PROPOSAL.ATTEMPT.isNotDistinctFrom(REFUND.ATTEMPT)));

    private static final Condition JOIN_REFUND_TO_PAYMENT = isPayment(REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID);

    private static final Condition JOIN_LINE_TO_BATCH = DSL.and(
            BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID),
            BATCH_VERDICTS.BATCH_ID.eq(BATCH_LINES.BATCH_ID),
            BATCH_VERDICTS.LINE.eq(BATCH_LINES.LINE));

    private static final List<ErasableTable> ERASABLE_TABLES = List.of(
            new ErasableTable(
                    REFUND_JOBS, REFUND_JOBS.CLOSED_AT.isNull(), List.of(link(List.of(), JOIN_REFUND_TO_PAYMENT))),
            new ErasableTable(
                    PROVIDER_OBSERVATIONS,
                    Orphans.IS_OPEN,
                    List.of(
                            link(
                                    List.of(REFUND_JOBS),
                                    JOIN_REFUND_TO_PAYMENT,
                                    REFUND_JOBS.ID.eq(PROVIDER_OBSERVATIONS.JOB_ID)),
                            link(
                                    List.of(REFUND_JOBS, OBSERVATION_MATCHES),
                                    JOIN_REFUND_TO_PAYMENT,
                                    REFUND_JOBS.ID.eq(OBSERVATION_MATCHES.JOB_ID),
                                    OBSERVATION_MATCHES.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)),
                            link(
                                    List.of(OUTFLOWS),
                                    isPayment(OUTFLOWS.CALLER, OUTFLOWS.PAYMENT_ID),
                                    OUTFLOWS.PROVIDER.eq(PROVIDER_OBSERVATIONS.PROVIDER),
                                    OUTFLOWS.PROVIDER_ACCOUNT.eq(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT),
                                    OUTFLOWS.REFERENCE.eq(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)))),
            new ErasableTable(
                    REVIEW_RESOLUTIONS,
                    DSL.falseCondition(),
                    List.of(link(List.of(), isPayment(REVIEW_RESOLUTIONS.CALLER, REVIEW_RESOLUTIONS.PAYMENT_ID)))),
            new ErasableTable(
                    OPERATOR_ACTIONS,
                    DSL.falseCondition(),
                    List.of(
                            // Skip the audit entries of erasures, so that a repeated erasure keeps the operator's
                            // reason for the first.
                            link(
                                    List.of(),
                                    isPayment(OPERATOR_ACTIONS.CALLER, OPERATOR_ACTIONS.PAYMENT_ID),
                                    OPERATOR_ACTIONS.ACTION.ne(Kind.ERASE_PAYMENT.word())),
                            // A line may have been withdrawn while only the provider's id of its payment was known.
                            link(
                                    List.of(),
                                    OPERATOR_ACTIONS.CALLER.eq(PAYMENTS.CALLER),
                                    OPERATOR_ACTIONS.PAYMENT_ID.eq(PAYMENTS.PROVIDER_PAYMENT_ID),
                                    OPERATOR_ACTIONS.ACTION.eq(Kind.WITHDRAW_LINE.word())),
                            link(
                                    List.of(REFUND_JOBS),
                                    JOIN_REFUND_TO_PAYMENT,
                                    REFUND_JOBS.CALLER.eq(OPERATOR_ACTIONS.CALLER),
                                    REFUND_JOBS.OPERATION_KEY.eq(OPERATOR_ACTIONS.OPERATION_KEY)))),
            new ErasableTable(
                    BATCH_LINES,
                    exists(
                            List.of(BATCHES),
                            BATCHES.ID.eq(BATCH_LINES.BATCH_ID),
                            BATCHES.ENDED_AT.isNull(),
                            BATCHES.ACCEPTED_LINES.lt(BATCH_LINES.LINE)),
                    List.of(
                            link(
                                    List.of(BATCHES, BATCH_VERDICTS),
                                    isPayment(BATCHES.CALLER, BATCH_VERDICTS.PAYMENT_ID),
                                    JOIN_LINE_TO_BATCH),
                            // The payment may have been registered under another id after the line was checked.
                            link(
                                    List.of(BATCH_VERDICTS, BATCHES),
                                    BATCH_VERDICTS.PROVIDER_PAYMENT_ID.eq(PAYMENTS.PROVIDER_PAYMENT_ID),
                                    BATCH_VERDICTS.PROVIDER.eq(PAYMENTS.PROVIDER),
                                    BATCHES.CALLER.eq(PAYMENTS.CALLER),
                                    JOIN_LINE_TO_BATCH),
                            // The check of a batch stores no payment id for a duplicate or malformed line, so such a
                            // line is linked by its operation key.
                            link(
                                    List.of(REFUND_JOBS, BATCHES),
                                    JOIN_REFUND_TO_PAYMENT,
                                    BATCHES.CALLER.eq(REFUND_JOBS.CALLER),
                                    BATCHES.ID.eq(BATCH_LINES.BATCH_ID),
                                    REFUND_JOBS.OPERATION_KEY.eq(BATCH_LINES.OPERATION_KEY)),
                            // If no refund has such a line's operation key, only the line's raw cells name the payment.
                            new Link(
                                    List.of(PAYMENTS, BATCHES, BATCH_VERDICTS),
                                    DSL.and(
                                            BATCHES.CALLER.eq(PAYMENTS.CALLER),
                                            JOIN_LINE_TO_BATCH,
                                            BATCH_VERDICTS.PROVIDER_PAYMENT_ID.isNull(),
                                            batchLineHasCell(PAYMENTS.PAYMENT_ID)
                                                    .or(batchLineHasCell(PAYMENTS.NEWEST_ID))
                                                    .or(batchLineHasCell(PAYMENTS.PROVIDER_PAYMENT_ID))),
                                    false))),
            new ErasableTable(BATCHES, BATCHES.ENDED_AT.isNull(), List.of()),
            new ErasableTable(SETTLEMENT_EXPLANATIONS, DSL.falseCondition(), List.of()));

    private final Transactions transactions;
    private final List<RollingScan> expiryScans;

    /** {@code retention}: how long text is kept after it was stored, by the database's clock. */
    public PersonalDataEraser(Transactions transactions, Duration retention) {
        this.transactions = transactions;
        this.expiryScans = ERASABLE_TABLES.stream()
                .map(erasable -> erasable.scanOlderThan(retention))
                .toList();
    }

    public sealed interface ErasureResult {

        /** {@code rows}: how many rows this call erased; 0 for a repeated erasure. */
        record Erased(int rows) implements ErasureResult {}

        /** Nothing was erased, because a refund or an operator still needs the text. */
        record InUse() implements ErasureResult {}

        record UnknownPayment() implements ErasureResult {}
    }

    /**
     * Erases all text about the payment and writes the audit log, in one transaction. Safe to repeat.
     *
     * @param paymentId the id under which the payment is registered. For a payment that only batch lines know, it may also be the
     *     provider's id or the lines' order number
     */
    public ErasureResult erase(String caller, String paymentId, String operator, String reason) {
        return transactions.run(tx -> {
            // The lock keeps anyone from adding a refund or an operator's decision to the payment until the commit.
            ErasureResult result = PaymentLocks.lock(tx, caller, paymentId) == null
                    ? eraseUnregistered(tx, caller, paymentId)
                    : eraseRegistered(tx, caller, paymentId);
            if (!(result instanceof ErasureResult.Erased)) {
                return TransactionResult.rollBack(result);
            }
            var about = new ActionTarget(caller, null, paymentId, null);
            OperatorActions.record(tx, new Action(operator, Kind.ERASE_PAYMENT, about, null, reason));
            return TransactionResult.commit(result);
        });
    }

    private static ErasureResult eraseRegistered(Tx tx, String caller, String paymentId) {
        Condition isThisPayment = isPayment(caller, paymentId);
        if (tx.fetchExists(PAYMENTS, isThisPayment, PAYMENT_TEXT_IS_STILL_NEEDED)) {
            return new ErasureResult.InUse();
        }
        return eraseAll(
                tx,
                ERASABLE_TABLES.stream()
                        .flatMap(erasable -> erasable.links().stream()
                                .map(link ->
                                        new Rows(erasable, link.via(), link.on().and(isThisPayment))))
                        .toList());
    }

    /** A line that was withdrawn, rejected or cancelled before its turn has registered no payment, but still names its customer. */
    private static ErasureResult eraseUnregistered(Tx tx, String caller, String id) {
        Condition isCallersLine = JOIN_LINE_TO_BATCH.and(BATCHES.CALLER.eq(caller));
        Set<String> ids = new HashSet<>(Set.of(id));
        boolean isListed = false;
        for (Condition namesIt : List.of(
                BATCH_VERDICTS.PAYMENT_ID.eq(id),
                BATCH_VERDICTS.PROVIDER_PAYMENT_ID.eq(id),
                BATCH_LINES.ORDER_NUMBER.in(id, "#" + id))) {
            for (var line : tx.select(BATCH_VERDICTS.PAYMENT_ID, BATCH_VERDICTS.PROVIDER_PAYMENT_ID)
                    .from(BATCH_LINES, BATCH_VERDICTS, BATCHES)
                    .where(isCallersLine, namesIt)
                    .fetch()) {
                isListed = true;
                Stream.of(line.value1(), line.value2()).filter(Objects::nonNull).forEach(ids::add);
            }
        }
        // Erasing only the lines of a registered payment would report success, and leave the text of its refunds.
        if (tx.fetchExists(PAYMENTS, PAYMENTS.CALLER.eq(caller), PAYMENTS.PAYMENT_ID.in(ids))
                || tx.fetchExists(PAYMENTS, PAYMENTS.PROVIDER_PAYMENT_ID.in(ids), PAYMENTS.CALLER.eq(caller))) {
            return new ErasureResult.UnknownPayment();
        }
        ErasableTable lines = erasable(BATCH_LINES);
        Condition hasIdInCell =
                DSL.or(ids.stream().map(it -> batchLineHasCell(DSL.val(it))).toList());
        ErasureResult result = eraseAll(
                tx,
                List.of(
                        new Rows(
                                lines,
                                List.of(BATCHES, BATCH_VERDICTS),
                                isCallersLine.and(BATCH_VERDICTS
                                        .PAYMENT_ID
                                        .in(ids)
                                        .or(BATCH_VERDICTS.PROVIDER_PAYMENT_ID.in(ids)))),
                        new Rows(
                                lines,
                                List.of(BATCHES, BATCH_VERDICTS),
                                DSL.and(
                                        isCallersLine,
                                        BATCH_VERDICTS.PROVIDER_PAYMENT_ID.isNull(),
                                        hasIdInCell.or(BATCH_LINES.ORDER_NUMBER.in(id, "#" + id)))),
                        new Rows(
                                erasable(OPERATOR_ACTIONS),
                                List.of(),
                                DSL.and(
                                        OPERATOR_ACTIONS.CALLER.eq(caller),
                                        OPERATOR_ACTIONS.PAYMENT_ID.in(ids),
                                        OPERATOR_ACTIONS.ACTION.eq(Kind.WITHDRAW_LINE.word())))));
        return !isListed && result.equals(new ErasureResult.Erased(0)) ? new ErasureResult.UnknownPayment() : result;
    }

    private static ErasableTable erasable(Table<?> table) {
        return ERASABLE_TABLES.stream()
                .filter(erasable -> erasable.table().equals(table))
                .findAny()
                .orElseThrow();
    }

    /** The rows of a table that match {@code filter}, joined in this order to the tables {@code via}. */
    private record Rows(ErasableTable of, List<Table<?>> via, Condition filter) {}

    /** The transaction must be rolled back if the result is {@link ErasureResult.InUse}. */
    private static ErasureResult eraseAll(Tx tx, List<Rows> selections) {
        int erased = 0;
        for (Rows rows : selections) {
            List<Record> found = rows.of().findUnerasedRows(tx, rows.via(), rows.filter());
            if (found.stream().anyMatch(row -> row.get(IN_USE_COLUMN, Boolean.class))) {
                return new ErasureResult.InUse();
            }
            erased += rows.of().erase(tx, found);
        }
        return new ErasureResult.Erased(erased);
    }

    /**
     * Erases some of the text that is past its retention period. Examines at most {@link RollingScan#WINDOW} rows of each table. It reads
     * neither young rows nor erased ones, and passes over those that are in use. Returns how many rows it has erased.
     */
    public int eraseNextExpired() {
        int rows = 0;
        for (int i = 0; i < ERASABLE_TABLES.size(); i++) {
            ErasableTable erasable = ERASABLE_TABLES.get(i);
            RollingScan scan = expiryScans.get(i);
            List<Record> expired =
                    transactions.read(tx -> scan.next(tx, erasable.isTextNoLongerNeeded(), RollingScan.WINDOW));
            rows += expired.isEmpty() ? 0 : transactions.write(tx -> erasable.erase(tx, expired));
        }
        return rows;
    }

    /**
     * A join from a row to {@code payments}, through the tables {@code via}.
     *
     * @param isIndexedFromRow whether an index leads from the row to its payment. If not, only an erasure uses the join, because an erasure
     *     starts from one payment. The expiry starts from the rows, and would scan all of the caller's payments for each
     */
    private record Link(List<Table<?>> via, Condition on, boolean isIndexedFromRow) {}

    /**
     * A table that has the column {@code content_since}, an index on it, and a procedure that erases a row.
     *
     * @param isInUse selects the rows whose text is still needed, whatever their payment's state
     * @param links the ways in which a row can belong to a payment. A row without a payment is erased only by age
     */
    private record ErasableTable(Table<?> table, Condition isInUse, List<Link> links) {

        private String procedureName() {
            return "erase_" + table.getName();
        }

        private Field<Instant> contentSinceColumn() {
            return Objects.requireNonNull(table.field(REFUND_JOBS.CONTENT_SINCE));
        }

        private List<? extends Field<?>> primaryKeyColumns() {
            return Objects.requireNonNull(table.getPrimaryKey()).getFields();
        }

        RollingScan scanOlderThan(Duration retention) {
            List<SortField<?>> order =
                    new ArrayList<>(List.of(contentSinceColumn().asc()));
            primaryKeyColumns().forEach(column -> order.add(column.asc()));
            return new RollingScan(
                    table.forceIndex("ix_" + table.getName() + "_content"),
                    contentSinceColumn().lt(DatabaseClock.nowPlus(retention.negated())),
                    order);
        }

        Condition isTextNoLongerNeeded() {
            return links.stream()
                    .filter(Link::isIndexedFromRow)
                    .map(link -> exists(link.via(), link.on(), PAYMENT_TEXT_IS_STILL_NEEDED))
                    .reduce(isInUse, Condition::or)
                    .not();
        }

        /**
         * The keys of the linked rows that still have their text, and whether each is in use. One statement reads both, because a batch
         * stores its lines without the payment's lock, and a line that is erased before it has become a refund would stop its batch for
         * good.
         */
        List<Record> findUnerasedRows(Tx tx, List<Table<?>> via, Condition filter) {
            return tx.select(primaryKeyColumns())
                    .select(DSL.when(isInUse, true).otherwise(false).as(IN_USE_COLUMN))
                    .hint("STRAIGHT_JOIN")
                    .from(Stream.concat(via.stream(), Stream.of(table)).toList())
                    .where(filter, contentSinceColumn().isNotNull())
                    .fetch();
        }

        int erase(Tx tx, List<Record> rows) {
            for (Record row : rows) {
                var key = DSL.list(primaryKeyColumns().stream()
                        .map(column -> DSL.val(row.get(column), column))
                        .toList());
                tx.execute("CALL {0}({1})", DSL.name(procedureName()), key);
            }
            if (table.equals(REFUND_JOBS) && !rows.isEmpty()) {
                MetadataIndex.erase(
                        tx, rows.stream().map(row -> row.get(REFUND_JOBS.ID)).toList());
            }
            return rows.size();
        }
    }

    private static Link link(List<Table<?>> via, Condition... on) {
        return new Link(Stream.concat(Stream.of(PAYMENTS), via.stream()).toList(), DSL.and(on), true);
    }

    private static Condition batchLineHasCell(Field<String> text) {
        return DSL.condition("LOCATE(JSON_QUOTE({0}), {1}) > 0", text, BATCH_LINES.CELLS);
    }

    // EXISTS, written as a count so that the server uses the index. For EXISTS it may first read the whole table.
    private static Condition exists(List<Table<?>> tables, Condition... filter) {
        return DSL.field(DSL.selectCount().from(tables).where(filter)).gt(DSL.inline(0));
    }
}
