package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.MONEY_MOVEMENTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.MoneyMovements;
import dev.refundfence.engine.types.MovementType;
import dev.refundfence.engine.types.OutflowKind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jooq.Condition;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;

/**
 * The money movements of refunds, as a settlement file shows them: each payout and each return, without what was corrected later. Nothing
 * here is about chargebacks or manual payouts.
 */
final class RefundMovements {

    private static final MoneyMovements LATER = MONEY_MOVEMENTS.as("later");

    /** For a row of {@code money_movements} that is joined with its outflow. */
    static final Condition IS_PAYOUT_OR_RETURN = OUTFLOWS.KIND
            .eq(OutflowKind.REFUND)
            .and(MONEY_MOVEMENTS
                    .TYPE
                    .eq(MovementType.RETURNED)
                    .or(MONEY_MOVEMENTS
                            .AMOUNT_MINOR
                            .gt(0L)
                            .and(DSL.field(DSL.select(LATER.TYPE)
                                            .from(LATER.forceIndex("ix_money_movements_outflow"))
                                            .where(
                                                    LATER.OUTFLOW_ID.eq(MONEY_MOVEMENTS.OUTFLOW_ID),
                                                    LATER.ID.gt(MONEY_MOVEMENTS.ID))
                                            .orderBy(LATER.ID)
                                            .limit(1))
                                    .isDistinctFrom(MovementType.CORRECTED))));

    static final Table<?> BY_REFERENCE = OUTFLOWS.forceIndex("uk_outflows_once")
            .straightJoin(MONEY_MOVEMENTS.forceIndex("ix_money_movements_outflow"))
            .on(MONEY_MOVEMENTS.OUTFLOW_ID.eq(OUTFLOWS.ID));

    private RefundMovements() {}

    /** {@code amount} is positive even for a return. */
    record Moved(boolean isReturn, Money amount, Instant occurredAt) {

        static Moved of(Record row) {
            long minor = row.get(MONEY_MOVEMENTS.AMOUNT_MINOR);
            return new Moved(
                    minor < 0,
                    new Money(Math.abs(minor), row.get(MONEY_MOVEMENTS.CURRENCY)),
                    row.get(MONEY_MOVEMENTS.OCCURRED_AT));
        }
    }

    /** The movements of each of these refunds that has any, oldest first, by the provider's refund ID. */
    static Map<String, List<Moved>> find(Tx tx, SettlementFile.Content account, List<String> providerRefundIds) {
        return tx.select(
                        OUTFLOWS.REFERENCE,
                        MONEY_MOVEMENTS.AMOUNT_MINOR,
                        MONEY_MOVEMENTS.CURRENCY,
                        MONEY_MOVEMENTS.OCCURRED_AT)
                .from(BY_REFERENCE)
                .where(
                        Outflows.ofAccount(account.provider(), account.account(), OutflowKind.REFUND),
                        OUTFLOWS.REFERENCE.in(providerRefundIds),
                        IS_PAYOUT_OR_RETURN)
                .orderBy(MONEY_MOVEMENTS.ID)
                .fetchGroups(OUTFLOWS.REFERENCE, Moved::of);
    }
}
