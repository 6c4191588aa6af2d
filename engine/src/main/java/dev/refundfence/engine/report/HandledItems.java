package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.BATCHES;
import static dev.refundfence.engine.schema.Tables.OPERATION_KEYS;
import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.UnpaidItems;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * Puts unpaid refunds back in the inbox when the money for which operators may have closed them no longer counts.
 *
 * <p>For example, a refund of 30.00 is returned. An operator refunds 30.00 in the provider's dashboard, and marks the item as handled. If
 * that refund fails too, nothing else would say that the customer is unpaid. We do not know why an item was closed, so one that was
 * settled with a voucher comes back as well. Its page shows the operator's reason.
 */
public final class HandledItems {

    private static final Condition IS_HANDLED_WITH_ITS_BATCH = REFUND_JOBS
            .STATE
            .eq(RefundState.FAILED)
            .andExists(DSL.selectOne()
                    .from(BATCHES)
                    .where(BATCHES.ID.eq(REFUND_JOBS.BATCH_ID), BATCHES.HANDLED_UNTIL.ge(REFUND_JOBS.CLOSED_AT)));
    private static final Condition IS_WAIVED = DSL.exists(DSL.selectOne()
            .from(OPERATION_KEYS)
            .where(
                    OPERATION_KEYS.CALLER.eq(REFUND_JOBS.CALLER),
                    OPERATION_KEYS.OPERATION_KEY.eq(REFUND_JOBS.OPERATION_KEY),
                    OPERATION_KEYS.WAIVED.isTrue()));

    private HandledItems() {}

    public static void reopen(LockedPayment payment, Instant since) {
        Tx tx = payment.tx;
        Condition ofPayment = REFUND_JOBS
                .CALLER
                .eq(payment.row().getCaller())
                .and(REFUND_JOBS.PAYMENT_ID.eq(payment.row().getPaymentId()));
        tx
                .select(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.AMOUNT_MINOR)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(ofPayment, REFUND_JOBS.SUMMED.eq(false), REFUND_JOBS.WAITS_FOR.isNull())
                .and(REFUND_JOBS.STATE.in(
                        RefundState.FAILED, RefundState.RETURNED, RefundState.CANCELLED, RefundState.PAID_ANOTHER_WAY))
                .and(isClosedByOperator(since).or(IS_HANDLED_WITH_ITS_BATCH))
                .andNot(IS_WAIVED)
                .and(REFUND_JOBS.AMOUNT_MINOR.gt(
                        Jobs.madeFromMinor(REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID, REFUND_JOBS.OPERATION_KEY)))
                .fetch()
                .stream()
                .filter(item -> !hasSuccessor(tx, ofPayment, item.value2(), item.value3()))
                .forEach(item -> UnclaimedRefund.reopen(tx, item.value1()));
    }

    private static Condition isClosedByOperator(Instant since) {
        return DSL.exists(DSL.selectOne()
                .from(OPERATOR_ACTIONS.forceIndex("ix_operator_actions_refund"))
                .where(
                        OPERATOR_ACTIONS.OPERATION_KEY.eq(REFUND_JOBS.OPERATION_KEY),
                        OPERATOR_ACTIONS.CALLER.eq(REFUND_JOBS.CALLER),
                        OPERATOR_ACTIONS.AT.ge(since))
                .and(OPERATOR_ACTIONS.ACTION.in(Kind.HANDLE_RETURN.word(), Kind.CANCEL_REFUND.word())));
    }

    private static boolean hasSuccessor(Tx tx, Condition ofPayment, String key, long amountMinor) {
        return tx.fetchExists(
                REFUND_JOBS.forceIndex("ix_refund_jobs_payment"),
                ofPayment,
                REFUND_JOBS.AMOUNT_MINOR.ge(amountMinor),
                REFUND_JOBS.OPERATION_KEY.eq(UnpaidItems.successorOf(key)));
    }
}
