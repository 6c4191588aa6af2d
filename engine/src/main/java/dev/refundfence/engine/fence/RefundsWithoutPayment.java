package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/**
 * The refunds that a provider has told us of without naming their payment, for example in a webhook that carries only an id, and that we
 * are still asking it about. Any of them may already have paid the customer for the same thing as a refund or bank transfer that we are
 * about to make.
 */
public record RefundsWithoutPayment(DSLContext sql, Condition condition) {

    /** All such refunds of the job's merchant account. */
    public static RefundsWithoutPayment ofAccount(DSLContext sql, RefundJobsRecord job) {
        return new RefundsWithoutPayment(
                sql,
                Outflows.ofAccount(job.getProvider(), job.getProviderAccount(), OutflowKind.REFUND)
                        .and(OUTFLOWS.PROVIDER_PAYMENT_ID.isNull())
                        .and(OUTFLOWS.CALLER.isNull())
                        .and(OUTFLOWS.STATE.eq(OutflowState.REPORTED))
                        .and(OUTFLOWS.NEXT_LOOKUP_AT.isNotNull()));
    }

    boolean exist() {
        return sql.fetchExists(OUTFLOWS.forceIndex("ix_outflows_provider_payment"), condition);
    }

    /**
     * Whether a send or transfer must wait until the provider has named these refunds' payments. It need not if the provider lists the
     * payment's refunds, unless one of these is too new to be in that list. Nor does it wait for a refund marked overdue (our queries have
     * not settled it): that wait might last for ever, and operators could not end it.
     *
     * @param askedAt a database time before we fetched the payment's refunds from the provider; unused if the provider cannot list them
     */
    public boolean mustWaitForTheirPaymentIds(ProviderContract contract, Instant askedAt) {
        Condition mayBeUnlisted = contract.canReadRefundsOfPayment()
                ? OUTFLOWS.HINTED_AT.gt(askedAt.minus(contract.lookup().visibilityDelay()))
                : DSL.noCondition();
        return contract.lookup().findsRefundsMadeElsewhere()
                && sql.fetchExists(
                        OUTFLOWS.forceIndex("ix_outflows_provider_payment"),
                        condition,
                        OUTFLOWS.OVERDUE.isFalse(),
                        mayBeUnlisted);
    }
}
