package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.db.Filters.within;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Transactions;
import java.time.Instant;
import java.util.List;
import org.jooq.Field;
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
        return transactions.read(tx -> tx.selectFrom(OPERATOR_ACTIONS.forceIndex(chooseIndex(filter)))
                .where(within(at, filter.from(), filter.until()))
                .and(equalIfGiven(OPERATOR_ACTIONS.OPERATOR, filter.operator()))
                .and(equalIfGiven(OPERATOR_ACTIONS.ACTION, filter.action()))
                .and(equalIfGiven(OPERATOR_ACTIONS.OPERATION_KEY, filter.operationKey()))
                .and(PageCursor.olderThan(after, at, OPERATOR_ACTIONS.ID))
                .orderBy(at.desc(), OPERATOR_ACTIONS.ID.desc())
                .limit(limit)
                .fetchInto(Entry.class));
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
