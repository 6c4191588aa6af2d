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
 * Sums the money that really moved from the entries, including those of expired keys. A returned refund counts twice: once as paid,
 * once as returned.
 */
@Component
@Profile({"dev", "test"})
class MovedMoney {

    private static final String RETURN = "RETURN";
    private static final Condition RETURNED = WALLET_TX.STATUS.eq(Status.RETURNED.name());
    private static final Condition WAS_BOOKED =
            WALLET_TX.STATUS.eq(Status.OK.name()).or(RETURNED);
    private static final Field<Long> AMOUNT = DSL.when(
                    WALLET_TX.OP.eq(Op.DEBIT.name()).or(RETURNED), WALLET_TX.AMOUNT_MINOR)
            .otherwise(WALLET_TX.REFUNDED_MINOR);

    private final LedgerTransactions transactions;

    MovedMoney(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Movements of one currency in one direction.
     *
     * @param op {@code DEBIT}, {@code REFUND} or {@code RETURN}
     * @param sumMinor minor units of {@code currency}
     */
    record Total(String currency, String op, long count, long sumMinor) {}

    /** The totals of the entries that have or had this key, over all callers. */
    List<Total> totals(String key) {
        Condition hasKey = ExpiringKeys.hasOrHadKey(key);
        Condition booked = WAS_BOOKED
                .and(WALLET_TX.OP.in(Op.DEBIT.name(), Op.REFUND.name()))
                .and(AMOUNT.gt(0L))
                .and(hasKey);
        var movements = DSL.select(WALLET_TX.CURRENCY, WALLET_TX.OP, AMOUNT.as("amount"))
                .from(WALLET_TX)
                .where(booked)
                .unionAll(DSL.select(WALLET_TX.CURRENCY, DSL.inline(RETURN), WALLET_TX.AMOUNT_MINOR)
                        .from(WALLET_TX)
                        .where(RETURNED)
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
