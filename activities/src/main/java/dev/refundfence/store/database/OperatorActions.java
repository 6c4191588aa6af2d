package dev.refundfence.store.database;

import static dev.refundfence.schema.Tables.OPERATOR_ACTIONS;

import dev.refundfence.refund.Bounded;
import dev.refundfence.refund.RefundKey;
import java.util.Locale;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Records what operators do, where no other table keeps it. Thread-safe. */
public final class OperatorActions {

    private final Transactions transactions;

    public OperatorActions(Transactions transactions) {
        this.transactions = transactions;
    }

    /** The values of {@code operator_actions.action}. */
    public enum Kind {
        /** Asked for a refund. */
        ASK,
        /** Had a dead event sent again. */
        REDRIVE,
        /** Had a refund's workflow run replaced. */
        UNWEDGE,
        /** Confirmed that the database is on a new server, or was restored. */
        ADOPT_DATABASE,
        /** Downloaded a list. */
        EXPORT,
        /** Logged in at the desk. */
        LOG_IN;

        /** The stored value. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** One action. {@code refund} is null unless it concerns one refund; long texts are truncated. */
    public record Action(
            String operator,
            Kind kind,
            @Nullable RefundKey refund,
            @Nullable String detail,
            @Nullable String reason) {}

    /** For an action outside the database. Call it first, so that nothing is done without its record. */
    public void record(Action action) {
        transactions.write(sql -> record(sql, action));
    }

    /** Records it in the action's own transaction. Returns 1. */
    public static int record(DSLContext sql, Action action) {
        RefundKey refund = action.refund();
        return sql.insertInto(OPERATOR_ACTIONS)
                .set(OPERATOR_ACTIONS.OPERATOR, action.operator())
                .set(OPERATOR_ACTIONS.ACTION, action.kind().word())
                .set(
                        OPERATOR_ACTIONS.SCOPE,
                        refund == null ? null : refund.scope().value())
                .set(
                        OPERATOR_ACTIONS.OPERATION_KEY,
                        refund == null ? null : refund.operationKey().value())
                .set(
                        OPERATOR_ACTIONS.DETAIL,
                        Bounded.orNull(
                                action.detail(),
                                OPERATOR_ACTIONS.DETAIL.getDataType().length()))
                .set(
                        OPERATOR_ACTIONS.REASON,
                        Bounded.orNull(
                                action.reason(),
                                OPERATOR_ACTIONS.REASON.getDataType().length()))
                .set(OPERATOR_ACTIONS.AT, DatabaseClock.NOW)
                .execute();
    }
}
