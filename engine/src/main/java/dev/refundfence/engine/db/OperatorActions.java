package dev.refundfence.engine.db;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Truncate;
import org.jooq.Field;
import org.jspecify.annotations.Nullable;

/** Writes the audit log: one row for each thing that an operator does. Thread-safe. */
public final class OperatorActions {

    private final Transactions transactions;

    public OperatorActions(Transactions transactions) {
        this.transactions = transactions;
    }

    /** The values of {@code operator_actions.action}. */
    public enum Kind implements LowerCaseEnum {
        REQUEST_REFUND,
        /** An operator requested a refund that needed no second operator. */
        REFUND_ALONE,
        /** An operator cancelled a refund that cannot have been paid. */
        CANCEL_REFUND,
        /** An operator dismissed a rejected request, which cancels its key. The detail is the rejection's code. */
        DISMISS_REQUEST,
        /** A caller corrected a payment's registration, or its provider did. The log names either in place of an operator. */
        CORRECT_PAYMENT,
        /** An operator found a payment at its provider, and registered it for a caller. */
        REGISTER_PAYMENT,
        /** An operator had a registered payment fetched from its provider again. */
        READ_PAYMENT,
        /** A caller got a payment that was registered for another. The log names the operator who completed that decision. */
        MOVE_PAYMENT,
        /** An operator erased the text of a payment's records that may be personal. */
        ERASE_PAYMENT,
        /** An operator marked a returned refund as handled. */
        HANDLE_RETURN,
        /** An operator requested another lookup of a refund in manual review. */
        RESOLVE,
        /** An operator decided about the money of a refund or a payment without a second operator. */
        RESOLVE_ALONE,
        PROPOSE_RESOLUTION,
        APPROVE_RESOLUTION,
        REJECT_RESOLUTION,
        /** An operator dismissed a provider's report that matches none of our refunds or payments. */
        DISMISS_ORPHAN,
        PAUSE,
        RESUME,
        SET_RATE_LIMIT,
        /** An operator reported that our balance at a provider is topped up. */
        REPORT_TOP_UP,
        UPLOAD_BATCH,
        APPROVE_BATCH,
        PAUSE_BATCH,
        RESUME_BATCH,
        /** An operator cancelled a batch, or rejected it before its approval. */
        CANCEL_BATCH,
        /** An operator marked the lines that a batch has left unpaid as dealt with. */
        HANDLE_BATCH,
        /** An operator made a new batch of the lines that a batch has left unpaid. */
        CHECK_BATCH_AGAIN,
        /** An operator withdrew one line of a batch, so that it is never paid. */
        WITHDRAW_LINE,
        IMPORT_SETTLEMENT,
        /** An operator explained a difference between a provider's settlement file and our records. */
        EXPLAIN_DIFFERENCE,
        /** An operator retried an undeliverable event. */
        REDRIVE,
        START_RECOVERY,
        /** An approver ended recovery mode. The detail says whether data may be lost. */
        END_RECOVERY,
        EXPORT,
        LOG_IN
    }

    /**
     * The refund or the payment that an action concerns. Either {@code operationKey} or {@code paymentId} is null.
     *
     * @param amount the amount that the action records as paid, or else the refund's requested amount; null if unknown
     */
    public record ActionTarget(
            String caller,
            @Nullable String operationKey,
            @Nullable String paymentId,
            @Nullable Money amount) {

        public static ActionTarget refund(RefundKey key, @Nullable Money amount) {
            return new ActionTarget(key.caller().value(), key.operationKey().value(), null, amount);
        }
    }

    /** One action. {@code about} is null unless it concerns one refund or payment; long texts are truncated. */
    public record Action(
            String operator,
            Kind kind,
            @Nullable ActionTarget about,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String evidence) {

        public Action(
                String operator,
                Kind kind,
                @Nullable ActionTarget about,
                @Nullable String detail,
                @Nullable String reason) {
            this(operator, kind, about, detail, reason, null);
        }
    }

    /** Records an action that happens outside the database. Call it before the action, so that none goes unrecorded. */
    public void record(Action action) {
        transactions.write(tx -> record(tx, action));
    }

    /** Records an action in the transaction that carries it out. Returns 1, the number of inserted rows. */
    public static int record(Tx tx, Action action) {
        ActionTarget about = action.about();
        Money amount = about == null ? null : about.amount();
        return tx.insertInto(OPERATOR_ACTIONS)
                .set(OPERATOR_ACTIONS.OPERATOR, action.operator())
                .set(OPERATOR_ACTIONS.ACTION, action.kind().word())
                .set(OPERATOR_ACTIONS.CALLER, about == null ? null : about.caller())
                .set(OPERATOR_ACTIONS.OPERATION_KEY, about == null ? null : about.operationKey())
                .set(OPERATOR_ACTIONS.PAYMENT_ID, about == null ? null : about.paymentId())
                .set(OPERATOR_ACTIONS.AMOUNT_MINOR, amount == null ? null : amount.minor())
                .set(OPERATOR_ACTIONS.CURRENCY, amount == null ? null : amount.currency())
                .set(OPERATOR_ACTIONS.DETAIL, truncate(action.detail(), OPERATOR_ACTIONS.DETAIL))
                .set(OPERATOR_ACTIONS.REASON, truncate(action.reason(), OPERATOR_ACTIONS.REASON))
                .set(OPERATOR_ACTIONS.EVIDENCE, truncate(action.evidence(), OPERATOR_ACTIONS.EVIDENCE))
                .set(OPERATOR_ACTIONS.AT, DatabaseClock.NOW)
                .execute();
    }

    private static @Nullable String truncate(@Nullable String text, Field<String> column) {
        return Truncate.textOrNull(text, column.getDataType().length());
    }
}
