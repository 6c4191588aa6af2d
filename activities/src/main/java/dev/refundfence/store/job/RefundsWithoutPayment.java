package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.OUTFLOWS;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.SendFacts;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.payment.Outflows;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/**
 * The refunds of an account that were reported without their payment, for example by a webhook that carries only an id, and are still being
 * looked up. Any of them may have paid the debt that a send or a transfer is about to pay.
 */
public record RefundsWithoutPayment(DSLContext sql, Condition condition) {

    /** All such refunds of the job's merchant account, whatever their amount. */
    public static RefundsWithoutPayment ofAnyAmount(DSLContext sql, RefundJobsRecord job) {
        return new RefundsWithoutPayment(
                sql,
                Outflows.ofAccount(job.getProvider(), job.getProviderAccount(), Outflow.Kind.REFUND)
                        .and(OUTFLOWS.PROVIDER_PAYMENT_ID.isNull())
                        .and(OUTFLOWS.CALLER.isNull())
                        .and(OUTFLOWS.STATE.eq(Outflow.State.REPORTED.word()))
                        .and(OUTFLOWS.NEXT_LOOK_UP_AT.isNotNull()));
    }

    /**
     * Whether such a refund may have paid the same debt as this send. Normally only one of the same or an unknown amount counts; if
     * somebody had a reason to pay the customer by hand, any amount does.
     */
    static SendFacts.RefundWithoutPayment forSend(LockedRefund refund, ProviderContract contract, Instant askedAt) {
        boolean mayBePaidByHand =
                refund.books().hasUnpaidOrOutsideMoney() || refund.history().wasInReview();
        if (!mayBePaidByHand && !refund.history().hasSimilarRefundWithoutPayment()) {
            return SendFacts.RefundWithoutPayment.NONE;
        }
        RefundsWithoutPayment all = ofAnyAmount(refund.sql, refund.row);
        Condition alike = OUTFLOWS.AMOUNT_MINOR.eq(refund.row.getAmountMinor()).or(OUTFLOWS.AMOUNT_MINOR.isNull());
        RefundsWithoutPayment unplaced =
                mayBePaidByHand ? all : new RefundsWithoutPayment(refund.sql, all.condition.and(alike));
        if (!refund.sql.fetchExists(OUTFLOWS, unplaced.condition)) {
            return SendFacts.RefundWithoutPayment.NONE;
        }
        return unplaced.mustBeAwaited(contract, askedAt)
                ? SendFacts.RefundWithoutPayment.AWAITED
                : SendFacts.RefundWithoutPayment.LISTED;
    }

    /**
     * Whether a send or transfer must wait until these refunds are looked up. It need not if the provider lists the payment's refunds,
     * unless a report is too new to be in that list. An overdue look-up is not waited for, because operators could not end that wait.
     *
     * @param askedAt a database time before the payment was read; it is not used where the provider has no list
     */
    public boolean mustBeAwaited(ProviderContract contract, Instant askedAt) {
        Condition unlisted = contract.showsOutflows()
                ? OUTFLOWS.HINTED_AT.gt(askedAt.minus(contract.lookup().visibilityDelay()))
                : DSL.noCondition();
        return contract.lookup().findsAnyRefund()
                && sql.fetchExists(OUTFLOWS, condition, OUTFLOWS.OVERDUE.isFalse(), unlisted);
    }
}
