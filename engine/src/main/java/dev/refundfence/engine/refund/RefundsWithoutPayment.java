package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import java.time.Instant;
import org.jooq.Condition;
import org.jooq.impl.DSL;

/**
 * The refunds that a provider has reported without identifying their payment, and that we are still looking up. For example, a webhook may
 * carry only a refund ID. Any of these refunds may duplicate a refund or a manual payout that we are about to make.
 */
public record RefundsWithoutPayment(Tx tx, Condition condition) {

    /** Returns all such refunds in the merchant account that {@code job} belongs to. */
    public static RefundsWithoutPayment ofAccount(Tx tx, Refund job) {
        return new RefundsWithoutPayment(
                tx,
                Outflows.ofAccount(job.provider(), job.providerAccount(), OutflowKind.REFUND)
                        .and(OUTFLOWS.PROVIDER_PAYMENT_ID.isNull())
                        .and(OUTFLOWS.CALLER.isNull())
                        .and(OUTFLOWS.STATE.eq(OutflowState.REPORTED))
                        .and(OUTFLOWS.NEXT_LOOKUP_AT.isNotNull()));
    }

    public boolean exist() {
        return tx.fetchExists(OUTFLOWS.forceIndex("ix_outflows_provider_payment"), condition);
    }

    /**
     * Whether a send or a manual payout must wait until we know which payments these refunds belong to.
     *
     * <p>There is no need to wait if the provider lists the payment's refunds, unless one of these refunds is too new to be in that list.
     * We also do not wait for a refund that is marked overdue because our lookups never resolved it. That wait could last forever, and
     * operators could not end it.
     *
     * @param askedAt a database time from before we read the payment's refunds; unused if the provider cannot list them
     */
    public boolean mustWaitForTheirPaymentIds(ProviderContract contract, Instant askedAt) {
        Condition mayBeUnlisted = contract.canReadRefundsOfPayment()
                ? OUTFLOWS.HINTED_AT.gt(askedAt.minus(contract.lookup().visibilityDelay()))
                : DSL.noCondition();
        return contract.lookup().findsRefundsMadeElsewhere()
                && tx.fetchExists(
                        OUTFLOWS.forceIndex("ix_outflows_provider_payment"),
                        condition,
                        OUTFLOWS.OVERDUE.isFalse(),
                        mayBeUnlisted);
    }
}
