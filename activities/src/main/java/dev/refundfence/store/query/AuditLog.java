package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.OPERATOR_ACTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.schema.tables.records.OperatorActionsRecord;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import java.time.Instant;
import java.util.List;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Everything that operators did, as {@link OperatorActions} has recorded it, newest first. Thread-safe. */
public final class AuditLog {

    private final Transactions transactions;

    public AuditLog(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * One action.
     *
     * @param id unique in the log; it says nothing about the order
     * @param action a stable word, listed in docs/how-to/desk.md
     * @param scope null unless it concerns one refund, named by {@code operationKey}, or one payment, named by {@code paymentId}
     * @param amount what the action books, or else what was ordered; null if it concerns no money
     * @param detail what was done, such as a resolution's word or a provider's name
     * @param reason the operator's own words, as is {@code evidence}
     */
    public record Entry(
            long id,
            Instant at,
            String operator,
            String action,
            @Nullable String scope,
            @Nullable String operationKey,
            @Nullable String paymentId,
            @Nullable Money amount,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String evidence) {

        /** Where the page after this entry begins. */
        public PageCursor cursor() {
            return new PageCursor(at, id);
        }
    }

    /**
     * Selects entries. A null component selects all.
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
        return transactions.read(sql -> sql.selectFrom(OPERATOR_ACTIONS.forceIndex(index(filter)))
                .where(RefundSearch.within(at, filter.from(), filter.until()))
                .and(RefundSearch.equalIfGiven(OPERATOR_ACTIONS.OPERATOR, filter.operator()))
                .and(RefundSearch.equalIfGiven(OPERATOR_ACTIONS.ACTION, filter.action()))
                .and(RefundSearch.equalIfGiven(OPERATOR_ACTIONS.OPERATION_KEY, filter.operationKey()))
                .and(
                        after == null
                                ? DSL.noCondition()
                                : at.le(after.since()).and(at.lt(after.since()).or(OPERATOR_ACTIONS.ID.lt(after.id()))))
                .orderBy(at.desc(), OPERATOR_ACTIONS.ID.desc())
                .limit(limit)
                .fetch(AuditLog::entry));
    }

    // Left to itself, the server may read and sort the whole log.
    private static String index(Filter filter) {
        if (filter.operationKey() != null) {
            return "ix_operator_actions_refund";
        }
        if (filter.operator() != null) {
            return "ix_operator_actions_operator";
        }
        return filter.action() == null ? "ix_operator_actions_at" : "ix_operator_actions_action";
    }

    private static Entry entry(OperatorActionsRecord row) {
        return new Entry(
                row.getId(),
                row.getAt(),
                row.getOperator(),
                row.getAction(),
                row.getScope(),
                row.getOperationKey(),
                row.getPaymentId(),
                row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                row.getDetail(),
                row.getReason(),
                row.getEvidence());
    }
}
