package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.BATCH_LINES;
import static dev.refundfence.engine.schema.Tables.BATCH_VERDICTS;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Result;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads the log of everything that operators did, which {@link OperatorActions} writes. Newest first. Thread-safe. */
public record AuditLog(Transactions transactions) {
    /**
     * One action.
     *
     * @param id unique in the log; it says nothing about the order
     * @param action a stable identifier, such as {@code cancel_refund}
     * @param caller null unless it concerns one refund, named by {@code operationKey}, or one payment, named by
     *     {@code paymentId}
     * @param amountMinor the amount that the action is about; null, like {@code currency}, if it concerns no money
     * @param detail what was done, such as a resolution's word or a provider's name
     * @param reason why the operator did it, in their own words
     * @param evidence what the operator has checked, in their own words
     */
    public record Entry(
            long id,
            Instant at,
            String operator,
            String action,
            @Nullable String caller,
            @Nullable String operationKey,
            @Nullable String paymentId,
            @Nullable Long amountMinor,
            @Nullable String currency,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String evidence) {
        public @Nullable Money amount() {
            return amountMinor == null || currency == null ? null : new Money(amountMinor, currency);
        }

        public boolean isLogin() {
            return action.equals(OperatorActions.Kind.LOG_IN.word());
        }

        public boolean withdrawsLine() {
            return action.equals(OperatorActions.Kind.WITHDRAW_LINE.word());
        }

        public boolean dismissesRequest() {
            return action.equals(OperatorActions.Kind.DISMISS_REQUEST.word());
        }

        public PageCursor cursor() {
            return new PageCursor(at, id);
        }
    }

    /**
     * Selects entries. A null component selects all. The case of {@code operator} does not matter.
     *
     * @param from inclusive
     * @param until exclusive
     */
    public record Filter(
            @Nullable String operator,
            @Nullable String action,
            @Nullable String operationKey,
            @Nullable Instant from,
            @Nullable Instant until) {}

    /** At most {@code limit} entries. {@code after} is null for the first page. */
    public List<Entry> page(Filter filter, @Nullable PageCursor after, int limit) {
        Field<Instant> at = OPERATOR_ACTIONS.AT;
        return transactions.read(tx -> tx.selectFrom(OPERATOR_ACTIONS.forceIndex(chooseIndex(filter)))
                .where(within(at, filter.from(), filter.until()))
                .and(
                        filter.operator() == null
                                ? DSL.noCondition()
                                : OPERATOR_ACTIONS.OPERATOR.in(spellingsOf(tx, filter.operator())))
                .and(equalIfGiven(OPERATOR_ACTIONS.ACTION, filter.action()))
                .and(equalIfGiven(OPERATOR_ACTIONS.OPERATION_KEY, filter.operationKey()))
                .and(PageCursor.olderThan(after, at, OPERATOR_ACTIONS.ID))
                .orderBy(at.desc(), OPERATOR_ACTIONS.ID.desc())
                .limit(limit)
                .fetchInto(Entry.class));
    }

    // Comparing in SQL would not use the index, which is case-sensitive. This query reads one index entry for each
    // operator.
    private static List<String> spellingsOf(Tx tx, String operator) {
        return tx
                .selectDistinct(OPERATOR_ACTIONS.OPERATOR)
                .from(OPERATOR_ACTIONS.forceIndex("ix_operator_actions_operator"))
                .fetch(OPERATOR_ACTIONS.OPERATOR)
                .stream()
                .filter(operator::equalsIgnoreCase)
                .toList();
    }

    /** The line of a batch that lists an entry's operation key. Such a key is often a hash, which tells a reader nothing.
     *
     * @param line its position in the batch, from 1
     * @param number its number in the file, as a spreadsheet shows it
     */
    public record Line(
            long batchId,
            int line,
            long number,
            @Nullable String orderNumber,
            @Nullable String paymentId,
            @Nullable Money amount) {}

    /** The lines of these entries, by the entry's id. If several batches list a key, it is the last that was uploaded before the action. */
    public Map<Long, Line> linesOf(List<Entry> entries) {
        List<String> keys = entries.stream()
                .flatMap(entry -> Stream.ofNullable(entry.operationKey()))
                .toList();
        Map<String, Result<Record>> rowsByKey = transactions.read(tx -> tx.select(List.of(
                        BATCHES.CALLER,
                        BATCHES.CREATED_AT,
                        BATCH_VERDICTS.asterisk(),
                        BATCH_LINES.FILE_LINE,
                        BATCH_LINES.ORDER_NUMBER))
                .from(BATCH_VERDICTS.forceIndex("ix_batch_verdicts_refund_key"))
                .straightJoin(BATCHES)
                .on(BATCHES.ID.eq(BATCH_VERDICTS.BATCH_ID))
                .straightJoin(BATCH_LINES)
                .on(BATCH_LINES.BATCH_ID.eq(BATCH_VERDICTS.BATCH_ID), BATCH_LINES.LINE.eq(BATCH_VERDICTS.LINE))
                .where(BATCH_VERDICTS.REFUND_KEY.in(keys))
                .orderBy(BATCH_VERDICTS.BATCH_ID.desc(), BATCH_VERDICTS.LINE)
                .fetchGroups(BATCH_VERDICTS.REFUND_KEY));
        Map<Long, Line> lines = new HashMap<>();
        for (Entry entry : entries) {
            Stream.ofNullable(rowsByKey.get(entry.operationKey()))
                    .flatMap(List::stream)
                    .filter(row -> row.get(BATCHES.CALLER).equals(entry.caller())
                            && !row.get(BATCHES.CREATED_AT).isAfter(entry.at()))
                    .findFirst()
                    .ifPresent(row -> lines.put(entry.id(), toLine(row)));
        }
        return lines;
    }

    private static Line toLine(Record row) {
        Long minor = row.get(BATCH_VERDICTS.AMOUNT_MINOR);
        String currency = row.get(BATCH_VERDICTS.CURRENCY);
        return new Line(
                row.get(BATCH_VERDICTS.BATCH_ID),
                row.get(BATCH_VERDICTS.LINE),
                row.get(BATCH_LINES.FILE_LINE),
                row.get(BATCH_LINES.ORDER_NUMBER),
                row.get(BATCH_VERDICTS.PAYMENT_ID),
                minor == null || currency == null ? null : new Money(minor, currency));
    }

    // The index is forced, because otherwise the server may read and sort the whole log.
    private static String chooseIndex(Filter filter) {
        if (filter.operationKey() != null) {
            return "ix_operator_actions_refund";
        }
        if (filter.operator() != null) {
            return "ix_operator_actions_operator";
        }
        return filter.action() == null ? "ix_operator_actions_at" : "ix_operator_actions_action";
    }
}
