package dev.refundfence.ledger.fault;

import static dev.refundfence.ledger.schema.Tables.WALLET_TX;

import dev.refundfence.ledger.book.LedgerTransactions;
import dev.refundfence.ledger.book.Op;
import dev.refundfence.ledger.book.Status;
import java.math.BigDecimal;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Sums the money that moved under an idempotency key from the stored debits and refunds, so that a test need not trust faulty responses. A
 * refund that was later reversed is reported twice: once as REFUND, once as RETURN.
 */
@Component
@Profile({"dev", "test"})
class MovedMoney {

    private static final String RETURN_OP = "RETURN";
    private static final Condition IS_RETURNED = WALLET_TX.STATUS.eq(Status.RETURNED.name());
    private static final Condition EVER_SUCCEEDED =
            WALLET_TX.STATUS.eq(Status.OK.name()).or(IS_RETURNED);
    private static final Field<Long> MOVED_AMOUNT = DSL.when(
                    WALLET_TX.OP.eq(Op.DEBIT.name()).or(IS_RETURNED), WALLET_TX.AMOUNT_MINOR)
            .otherwise(WALLET_TX.REFUNDED_MINOR);

    private final LedgerTransactions transactions;

    MovedMoney(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /** The number and sum of the debits ({@code op} is DEBIT), refunds (REFUND) or refund reversals (RETURN) in one currency. */
    record Total(String currency, String op, long count, long sumMinor) {}

    /** The totals for this idempotency key over all callers, including rows that {@link ExpiringKeys} renamed when the key expired. */
    List<Total> totals(String key) {
        Condition hasKey = ExpiringKeys.hasOrHadKey(key);
        Condition hasMovedMoney = EVER_SUCCEEDED
                .and(WALLET_TX.OP.in(Op.DEBIT.name(), Op.REFUND.name()))
                .and(MOVED_AMOUNT.gt(0L))
                .and(hasKey);
        var movements = DSL.select(WALLET_TX.CURRENCY, WALLET_TX.OP, MOVED_AMOUNT.as("amount"))
                .from(WALLET_TX)
                .where(hasMovedMoney)
                .unionAll(DSL.select(WALLET_TX.CURRENCY, DSL.inline(RETURN_OP), WALLET_TX.AMOUNT_MINOR)
                        .from(WALLET_TX)
                        .where(IS_RETURNED)
                        .and(hasKey))
                .asTable("movement");
        Field<String> currency = movements.field("currency", String.class);
        Field<String> op = movements.field("op", String.class);
        Field<Integer> count = DSL.count();
        Field<BigDecimal> sum = DSL.sum(movements.field("amount", Long.class));
        return transactions.read(sql -> sql.select(currency, op, count, sum)
                .from(movements)
                .groupBy(currency, op)
                .orderBy(currency, op)
                .fetch(row -> new Total(
                        row.get(currency),
                        row.get(op),
                        row.get(count),
                        row.get(sum).longValueExact())));
    }
}
