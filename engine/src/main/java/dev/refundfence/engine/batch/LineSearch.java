package dev.refundfence.engine.batch;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.FoundLine.Position;
import dev.refundfence.engine.batch.FoundLine.Status;
import dev.refundfence.engine.db.CaseInsensitiveLookup;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.BatchesRecord;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.Records;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds a customer's line, during or after its batch. Each statement reads a bounded part of an index, and takes no locks. Only the batches
 * within the {@link Scope} are found.
 */
public record LineSearch(Transactions transactions) {

    private static final int MAX_LINES = 50;
    private static final int MAX_INDEX_ENTRIES = 1_000;

    /**
     * At most 50 lines of batches that are started or await their start, the newest batch first. A refund that several files list appears once.
     *
     * @param isComplete false if more lines may match
     */
    public record Matches(List<FoundLine> lines, boolean isComplete) {

        public static final Matches NONE = new Matches(List.of(), true);

        public List<FoundLine> waiting() {
            return lines.stream().filter(FoundLine::isWaiting).toList();
        }
    }

    /**
     * The line that a batch's refund was made from.
     * @param name as {@link FoundLine#name}
     * @param occasion as {@link Batch#occasion}
     */
    public record Origin(
            Position position,
            @Nullable String name,
            @Nullable String occasion) {}

    /**
     * The lines whose customer starts with the text, or whose order number, key, payment id or provider's payment id is the text. Case does
     * not matter, and neither does a {@code #} before an order number.
     *
     * @param text not empty. It may be personal data
     * @param otherIds further ids that the text may mean, such as {@code order-1001} for {@code 1001}
     */
    public Matches search(Scope scope, String text, Set<String> otherIds) {
        List<String> orderNumbers = Stream.concat(Stream.of(text), otherIds.stream())
                .map(id -> id.replaceFirst("^#", ""))
                .flatMap(number -> Stream.of(number, "#" + number))
                .toList();
        return transactions.read(tx -> {
            List<List<Position>> ranges = new ArrayList<>();
            ranges.add(readRange(tx, "ix_batch_lines_order_number", BATCH_LINES.ORDER_NUMBER, orderNumbers));
            ranges.add(readId(tx, "ix_batch_lines_key", BATCH_LINES.OPERATION_KEY, text, otherIds));
            ranges.add(readId(tx, "ix_batch_verdicts_refund_key", BATCH_VERDICTS.REFUND_KEY, text, otherIds));
            ranges.add(readId(tx, "ix_batch_verdicts_payment", BATCH_VERDICTS.PAYMENT_ID, text, otherIds));
            ranges.add(readId(
                    tx, "ix_batch_verdicts_provider_payment", BATCH_VERDICTS.PROVIDER_PAYMENT_ID, text, otherIds));
            // In the index's order, so that the customer "Li" comes before "Lisa".
            ranges.add(tx.select(BATCH_LINES.BATCH_ID, BATCH_LINES.LINE)
                    .from(BATCH_LINES.forceIndex("ix_batch_lines_customer"))
                    .where(BATCH_LINES.CUSTOMER.like(DSL.escape(text, '!') + "%", '!'))
                    .orderBy(BATCH_LINES.CUSTOMER)
                    .limit(MAX_INDEX_ENTRIES)
                    .fetch(Records.mapping(Position::new)));
            return readMatches(tx, ranges, scope.includes(BATCHES.CALLER));
        });
    }

    /** The lines of a registered payment. That includes lines that were checked while only the provider's id of it was known. */
    public Matches ofPayment(Scope scope, Caller caller, String paymentId) {
        return transactions.read(tx -> {
            List<String> providerIds = tx.select(PAYMENTS.PROVIDER_PAYMENT_ID)
                    .from(PAYMENTS)
                    .where(PAYMENTS.CALLER.eq(caller.value()), PAYMENTS.PAYMENT_ID.eq(paymentId))
                    .fetch(PAYMENTS.PROVIDER_PAYMENT_ID);
            List<List<Position>> ranges = List.of(
                    readRange(tx, "ix_batch_verdicts_payment", BATCH_VERDICTS.PAYMENT_ID, List.of(paymentId)),
                    readRange(
                            tx, "ix_batch_verdicts_provider_payment", BATCH_VERDICTS.PROVIDER_PAYMENT_ID, providerIds));
            return readMatches(tx, ranges, BATCHES.CALLER.eq(caller.value()).and(scope.includes(BATCHES.CALLER)));
        });
    }

    /** One line, also of a batch that has not been started. Empty if there is no such line, or it has not been checked yet. */
    public Optional<FoundLine> find(Scope scope, Position position) {
        return transactions.read(tx -> tx.fetchOptional(
                        BATCHES, BATCHES.ID.eq(position.batchId()), scope.includes(BATCHES.CALLER))
                .flatMap(batch -> readLines(tx, List.of(position), Map.of(batch.getId(), batch)).stream()
                        .findAny()));
    }

    /** If the line's payment was never found, a line of a newer file that may have paid its customer under the corrected ID. */
    public Optional<Position> findPossibleFix(FoundLine found) {
        Position at = found.position();
        return transactions.read(tx -> CheckedLine.readPage(tx, at.batchId(), null, at.line() - 1, 1).stream()
                .filter(line -> line.checked().getProvider() == null
                        && Set.of(Status.REJECTED, Status.HANDLED, Status.WITHDRAWN)
                                .contains(found.status()))
                .flatMap(line -> Stream.ofNullable(UnidentifiedWithdrawals.findSubmittedLookalike(
                        tx, tx.fetchSingle(BATCHES, BATCHES.ID.eq(at.batchId())), line.uploaded())))
                .findAny());
    }

    /** Has an entry for each of these refunds that a batch has requested. Takes one statement. */
    public Map<RefundKey, Origin> origins(Scope scope, Collection<RefundKey> refunds) {
        Set<String> callers = refunds.stream().map(key -> key.caller().value()).collect(Collectors.toSet());
        List<String> keys =
                refunds.stream().map(key -> key.operationKey().value()).toList();
        return transactions
                .read(tx -> tx.select(
                                REFUND_JOBS.CALLER,
                                REFUND_JOBS.OPERATION_KEY,
                                BATCH_LINES.BATCH_ID,
                                BATCH_LINES.LINE,
                                BATCH_LINES.ORDER_NUMBER,
                                BATCH_LINES.CUSTOMER,
                                DSL.field(DSL.select(BATCHES.OCCASION)
                                        .from(BATCHES)
                                        .where(BATCHES.ID.eq(BATCH_LINES.BATCH_ID))))
                        .from(REFUND_JOBS.forceIndex("uk_refund_jobs_caller_operation_key"))
                        .straightJoin(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_refund_key"))
                        .on(
                                BATCH_VERDICTS.REFUND_KEY.eq(REFUND_JOBS.OPERATION_KEY),
                                BATCH_VERDICTS.BATCH_ID.eq(REFUND_JOBS.BATCH_ID))
                        .straightJoin(BATCH_LINES.forceIndex("PRIMARY"))
                        .on(isSameLine())
                        .where(REFUND_JOBS.CALLER.in(callers), REFUND_JOBS.OPERATION_KEY.in(keys))
                        .and(BATCH_VERDICTS.VERDICT.ne(LineVerdict.DUPLICATE))
                        .and(scope.includes(REFUND_JOBS.CALLER))
                        .fetch())
                .stream()
                .collect(Collectors.toMap(
                        row -> refundKey(row.value1(), row.value2()),
                        row -> new Origin(
                                new Position(row.value3(), row.value4()),
                                FoundLine.nameOf(row.value5(), row.value6()),
                                row.value7()),
                        (first, second) -> first));
    }

    private static List<Position> readId(
            Tx tx, String index, TableField<?, String> column, String text, Set<String> otherIds) {
        Set<String> ids = new HashSet<>(otherIds);
        ids.add(text);
        ids.addAll(CaseInsensitiveLookup.findIgnoringCase(tx, column, DSL.noCondition(), text));
        return readRange(tx, index, column, ids);
    }

    /** Reads the index backward. So if a payment has too many lines, those of the newest batch that are still waiting come first. */
    private static List<Position> readRange(
            Tx tx, String index, TableField<?, String> column, Collection<String> values) {
        Table<?> table = Objects.requireNonNull(column.getTable());
        var batchId = Objects.requireNonNull(table.field(BATCH_LINES.BATCH_ID));
        var line = Objects.requireNonNull(table.field(BATCH_LINES.LINE));
        return tx.select(batchId, line)
                .from(table.forceIndex(index))
                .where(column.in(values))
                .orderBy(column.desc(), batchId.desc(), line.desc())
                .limit(MAX_INDEX_ENTRIES)
                .fetch(Records.mapping(Position::new));
    }

    private static Matches readMatches(Tx tx, List<List<Position>> ranges, Condition isWantedBatch) {
        List<Position> candidates =
                ranges.stream().flatMap(List::stream).distinct().toList();
        Set<Long> batchIds = candidates.stream().map(Position::batchId).collect(Collectors.toSet());
        Map<Long, BatchesRecord> batches = tx.selectFrom(BATCHES.forceIndex("PRIMARY"))
                .where(BATCHES.ID.in(batchIds), isWantedBatch)
                .and(BATCHES.STARTED_AT
                        .isNotNull()
                        .or(BATCHES.STATE.eq(BatchState.CHECKED).and(BATCHES.OUTDATED_BY.isNull())))
                .fetchMap(BATCHES.ID);
        List<Position> matches = candidates.stream()
                .filter(position -> batches.containsKey(position.batchId()))
                .toList();
        return new Matches(
                withoutRepeats(readLines(tx, matches.stream().limit(MAX_LINES).toList(), batches)),
                matches.size() <= MAX_LINES && ranges.stream().allMatch(range -> range.size() < MAX_INDEX_ENTRIES));
    }

    /** Otherwise a file that was uploaded twice would show two refunds of 45.00 where there is one. */
    private static List<FoundLine> withoutRepeats(List<FoundLine> lines) {
        Set<Position> positions = lines.stream().map(FoundLine::position).collect(Collectors.toSet());
        Set<FoundLine.Refund> refunds = new HashSet<>();
        List<FoundLine> kept = new ArrayList<>();
        for (FoundLine found : lines) {
            if (found.refund() == null ? !positions.contains(found.replacedBy()) : refunds.add(found.refund())) {
                kept.add(found);
            }
        }
        return kept;
    }

    /** {@code batches} has the batch of each position. */
    private static List<FoundLine> readLines(Tx tx, List<Position> positions, Map<Long, BatchesRecord> batches) {
        if (positions.isEmpty()) {
            return List.of();
        }
        Condition isWanted = DSL.or(positions.stream()
                .map(it -> BATCH_VERDICTS.BATCH_ID.eq(it.batchId()).and(BATCH_VERDICTS.LINE.eq(it.line())))
                .toList());
        Map<String, List<Line>> linesByCaller = tx
                .select(BATCH_LINES, BATCH_VERDICTS)
                .from(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .straightJoin(BATCH_LINES.forceIndex("PRIMARY"))
                .on(isSameLine())
                .where(isWanted)
                .fetch(Records.mapping(CheckedLine::new))
                .stream()
                .map(line -> new Line(
                        Objects.requireNonNull(batches.get(line.checked().getBatchId())), line))
                .collect(Collectors.groupingBy(line -> line.batch().getCaller()));
        List<FoundLine> found = new ArrayList<>();
        linesByCaller.forEach((caller, lines) -> {
            List<CheckedLine> rows = lines.stream().map(Line::row).toList();
            Map<String, Listing> listings = readCurrentListings(tx, caller, rows);
            Map<String, SuccessorKeys.Latest> latest =
                    SuccessorKeys.findLatest(tx, caller, CheckedLine.refundKeys(rows));
            for (Line line : lines) {
                found.add(line.toFoundLine(
                        latest.get(line.row().refundKey()),
                        listings.get(line.row().key()),
                        LinesOwedAgain.readPaymentsWithReturns(tx, line.batch(), List.of(line.row()))));
            }
        });
        found.sort(Comparator.comparingLong((FoundLine it) -> -it.batch().id())
                .thenComparingInt(it -> it.line().line()));
        return found;
    }

    /** A line of a started batch that has a certain key. */
    private record Listing(Position position, Instant startedAt, boolean isWaiting) {

        /**
         * Ranks the lines that have the same key. The highest takes precedence: the first line of the most recently started batch
         * ({@link NewerFiles}).
         */
        static final Comparator<Listing> RANK = Comparator.comparing(Listing::startedAt)
                .thenComparingInt(it -> -it.position().line());
    }

    /** For the key of each of these lines, returns the line of a started batch that takes precedence for that key. */
    private static Map<String, Listing> readCurrentListings(Tx tx, String caller, List<CheckedLine> lines) {
        List<String> keys =
                lines.stream().flatMap(line -> Stream.ofNullable(line.key())).toList();
        var isWaiting = DSL.field(BATCH_VERDICTS.WAITING_AT.isNotNull().and(BATCHES.STATE.ne(BatchState.CANCELLED)));
        Map<String, Listing> current = new HashMap<>();
        for (Record row : tx.select(
                        BATCH_LINES.OPERATION_KEY,
                        BATCH_LINES.BATCH_ID,
                        BATCH_LINES.LINE,
                        BATCHES.STARTED_AT,
                        isWaiting)
                .from(BATCH_LINES.forceIndex("ix_batch_lines_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_LINES.BATCH_ID))
                .straightJoin(BATCH_VERDICTS.forceIndex("PRIMARY"))
                .on(isSameLine())
                .where(BATCH_LINES.OPERATION_KEY.in(keys), BATCHES.CALLER.eq(caller), BATCHES.STARTED_AT.isNotNull())
                .limit(MAX_INDEX_ENTRIES)
                .fetch()) {
            var position = new Position(row.get(BATCH_LINES.BATCH_ID), row.get(BATCH_LINES.LINE));
            current.merge(
                    row.get(BATCH_LINES.OPERATION_KEY),
                    new Listing(position, row.get(BATCHES.STARTED_AT), row.get(isWaiting)),
                    BinaryOperator.maxBy(Listing.RANK));
        }
        return current;
    }

    private record Line(BatchesRecord batch, CheckedLine row) {

        /** {@code latest} is null if the line has no valid key, and {@code current} also if no started batch lists that key. */
        FoundLine toFoundLine(
                SuccessorKeys.@Nullable Latest latest, @Nullable Listing current, Set<String> paymentsWithReturns) {
            LineResult result = BatchReports.toResult(batch, row, latest, paymentsWithReturns);
            Refund refund = latest == null ? null : latest.lastRefund();
            Refund own = refund != null && isRequestedBy(refund) ? refund : null;
            Position replacement = findReplacement(current);
            boolean isKeyTaken = refund != null && own == null;
            Status status;
            if (latest != null && latest.isWithdrawn()) {
                status = Status.WITHDRAWN;
            } else if (own != null && (replacement == null || !SuccessorKeys.hasEndedUnpaid(own))) {
                status = Status.REQUESTED;
            } else if (replacement != null) {
                status = Status.REPLACED;
            } else if (isHandled()) {
                status = Status.HANDLED;
            } else if (batch.getReplacedBy() != null && row.verdict().mayBeOwed()) {
                status = Status.DROPPED;
            } else if (refund == null && isWaiting()) {
                status = batch.getState() == BatchState.PAUSED ? Status.PAUSED : Status.WAITING;
            } else if (result.hasEarlierMoneyReturned()) {
                status = Status.EARLIER_MONEY_RETURNED;
            } else {
                status = statusWithoutRefund(isKeyTaken);
            }
            return new FoundLine(
                    Batch.of(batch),
                    result,
                    status,
                    own != null && status == Status.REQUESTED
                            ? new FoundLine.Refund(refundKey(own.caller(), own.operationKey()), own.state())
                            : null,
                    status == Status.REPLACED ? replacement : null,
                    result.hasOwnKey() && !isKeyTaken);
        }

        private @Nullable Position findReplacement(@Nullable Listing current) {
            Integer fixedIn = row.checked().getFixedInLine();
            if (fixedIn != null) {
                return new Position(row.checked().getFixedInBatch(), fixedIn);
            }
            boolean hasLostItsKey = batch.getReplacedBy() != null && row.repeatsKey();
            return current != null && !hasLostItsKey && isReplacedBy(current) ? current.position() : null;
        }

        /** A refund of 4.50 under the line's key is not the refund of a line of 45.00. */
        private boolean isRequestedBy(Refund refund) {
            return row.verdict() == LineVerdict.KNOWN
                    || (row.verdict().isPayable() && batch.getId().equals(refund.batchId()))
                    || (refund.paymentId().equals(row.checked().getPaymentId())
                            && Objects.equals(row.checked().getAmountMinor(), refund.amountMinor()));
        }

        private boolean isHandled() {
            return batch.getHandledUntil() != null
                    && (row.verdict().mayBeOwed() || row.checked().getHandledAt() != null);
        }

        private boolean isWaiting() {
            return row.checked().getWaitingAt() != null
                    && batch.getStartedAt() != null
                    && batch.getState() != BatchState.CANCELLED;
        }

        private boolean isReplacedBy(Listing current) {
            return current.position().batchId() == batch.getId()
                    ? row.verdict() == LineVerdict.DUPLICATE
                    : current.isWaiting()
                            || current.startedAt()
                                    .isAfter(Objects.requireNonNullElse(batch.getStartedAt(), batch.getCreatedAt()));
        }

        private Status statusWithoutRefund(boolean isKeyTaken) {
            return switch (row.verdict()) {
                case READY, NEEDS_CONFIRMATION, KNOWN -> {
                    if (isKeyTaken) {
                        yield Status.REJECTED;
                    }
                    yield batch.getState() == BatchState.CANCELLED ? Status.CANCELLED : Status.NOT_APPROVED;
                }
                case REJECTED ->
                    LineResult.NOT_CONFIRMED.equals(row.checked().getCode()) ? Status.NOT_CONFIRMED : Status.REJECTED;
                case WITHDRAWN -> Status.WITHDRAWN;
                case ALREADY_REFUNDED -> Status.ALREADY_REFUNDED;
                case LEFT_OUT, DUPLICATE -> Status.LEFT_OUT;
            };
        }
    }

    private static Condition isSameLine() {
        return BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID).and(BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE));
    }

    private static RefundKey refundKey(String caller, String key) {
        return new RefundKey(new Caller(caller), new OperationKey(key));
    }
}
