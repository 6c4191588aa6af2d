package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.schema.Tables.WALLETS;
import static dev.refundfence.ledger.schema.Tables.WALLET_TX;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.inline;
import static org.jooq.impl.DSL.noCondition;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.when;

import dev.refundfence.ledger.schema.tables.WalletTx;
import java.math.BigDecimal;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record;

/**
 * Recomputes the stored wallet balances and per-debit totals from the entries (debits, refunds and settlements), and reports what differs.
 * Reads one snapshot, so it can run while the ledger is in use. Thread-safe.
 */
public final class LedgerAudit {

    private static final WalletTx DEBIT = WALLET_TX.as("debit");
    private static final WalletTx REFUND = WALLET_TX.as("refund");
    private static final WalletTx SETTLEMENT = WALLET_TX.as("settlement");
    private static final String OK = Status.OK.name();

    // With outdated table statistics, MySQL ignores this index and scans all of the caller's entries for each debit.
    private static final String BY_DEBIT = "ix_wallet_tx_refunds_of_a_debit";

    // How much an entry changed its wallet's balance, without sign: a debit's amount_minor, or a refund's
    // refunded_minor. The latter is 0 if the refund arrived before its debit and so only cancelled that debit.
    private static final Field<Long> MOVED_AMOUNT =
            when(WALLET_TX.OP.eq(Op.DEBIT.name()), WALLET_TX.AMOUNT_MINOR).otherwise(WALLET_TX.REFUNDED_MINOR);
    private static final Condition MOVES_MONEY =
            WALLET_TX.STATUS.eq(OK).and(WALLET_TX.OP.in(Op.DEBIT.name(), Op.REFUND.name()));

    private final LedgerTransactions transactions;

    public LedgerAudit(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    public List<Difference> findDifferences() {
        return transactions.read(sql -> {
            // All statements must read one snapshot, or concurrent bookings would appear as differences.
            sql.connection(connection -> connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ));
            return Stream.of(
                            checkBalances(sql),
                            checkDebitTotals(sql, DEBIT.REFUNDED_MINOR, REFUND.REFUNDED_MINOR, noCondition()),
                            checkDebitTotals(
                                    sql,
                                    DEBIT.PENDING_MINOR,
                                    REFUND.AMOUNT_MINOR,
                                    REFUND.STATUS.eq(Status.PENDING.name())),
                            checkSettlements(sql),
                            checkDebitReferences(sql),
                            checkWalletReferences(sql))
                    .flatMap(List::stream)
                    .toList();
        });
    }

    /** Finds wallets whose balance is not their opening balance minus successful debits plus successful refunds. */
    private static List<Difference> checkBalances(DSLContext sql) {
        Field<Long> balanceChange =
                when(WALLET_TX.OP.eq(Op.DEBIT.name()), MOVED_AMOUNT.neg()).otherwise(MOVED_AMOUNT);
        Field<BigDecimal> recomputed = WALLETS.OPENING_MINOR
                .cast(BigDecimal.class)
                .plus(coalesce(sum(balanceChange), inline(BigDecimal.ZERO)));
        return sql.select(WALLETS.CALLER, WALLETS.ACCOUNT_ID, WALLETS.BALANCE_MINOR, recomputed)
                .from(WALLETS)
                .leftJoin(WALLET_TX)
                .on(WALLET_TX.CALLER.eq(WALLETS.CALLER), WALLET_TX.ACCOUNT_ID.eq(WALLETS.ACCOUNT_ID), MOVES_MONEY)
                .groupBy(WALLETS.CALLER, WALLETS.ACCOUNT_ID, WALLETS.OPENING_MINOR, WALLETS.BALANCE_MINOR)
                .having(WALLETS.BALANCE_MINOR.cast(BigDecimal.class).ne(recomputed))
                .fetch(row -> toDifference("balance_minor of a wallet", row));
    }

    /**
     * Compares a stored total of each debit with the sum over its refunds. {@code refunded_minor} must equal what its refunds paid back,
     * and {@code pending_minor} the amounts of its pending refunds.
     */
    private static List<Difference> checkDebitTotals(
            DSLContext sql, Field<Long> stored, Field<Long> summed, Condition refundFilter) {
        Field<BigDecimal> recomputed = coalesce(sum(summed), inline(BigDecimal.ZERO));
        return sql.select(DEBIT.CALLER, DEBIT.TX_ID, stored, recomputed)
                .from(DEBIT)
                .leftJoin(REFUND.forceIndex(BY_DEBIT))
                .on(references(REFUND, DEBIT), REFUND.OP.eq(Op.REFUND.name()), refundFilter)
                .where(DEBIT.OP.eq(Op.DEBIT.name()))
                .groupBy(DEBIT.CALLER, DEBIT.TX_ID, stored)
                .having(stored.cast(BigDecimal.class).ne(recomputed))
                .fetch(row -> toDifference(stored.getName() + " of a debit", row));
    }

    /** Finds debits with a wrong number of successful settlements: a debit marked as settled must have one, any other none. */
    private static List<Difference> checkSettlements(DSLContext sql) {
        Field<Integer> settlementCount = count(SETTLEMENT.TX_ID);
        Field<Integer> expected = when(DEBIT.SETTLED_AT.isNull(), 0).otherwise(1);
        return sql.select(DEBIT.CALLER, DEBIT.TX_ID, expected, settlementCount)
                .from(DEBIT)
                .leftJoin(SETTLEMENT.forceIndex(BY_DEBIT))
                .on(references(SETTLEMENT, DEBIT), SETTLEMENT.OP.eq(Op.SETTLEMENT.name()), SETTLEMENT.STATUS.eq(OK))
                .where(DEBIT.OP.eq(Op.DEBIT.name()))
                .groupBy(DEBIT.CALLER, DEBIT.TX_ID, DEBIT.SETTLED_AT)
                .having(settlementCount.ne(expected))
                .fetch(row -> toDifference("settlements of a debit", row));
    }

    /** Finds refunds and settlements that reference no debit of the same wallet and currency; no foreign key prevents such rows. */
    private static List<Difference> checkDebitReferences(DSLContext sql) {
        return sql.select(
                        WALLET_TX.CALLER, WALLET_TX.TX_ID, WALLET_TX.REF_TX, inline("no such debit of the same wallet"))
                .from(WALLET_TX)
                .leftAntiJoin(DEBIT)
                .on(
                        references(WALLET_TX, DEBIT),
                        DEBIT.OP.eq(Op.DEBIT.name()),
                        DEBIT.ACCOUNT_ID.eq(WALLET_TX.ACCOUNT_ID),
                        DEBIT.CURRENCY.eq(WALLET_TX.CURRENCY))
                .where(WALLET_TX.OP.ne(Op.DEBIT.name()))
                .fetch(row -> toDifference("ref_tx of an entry", row));
    }

    /** Finds entries that belong to no wallet of the same currency; no foreign key prevents such rows. */
    private static List<Difference> checkWalletReferences(DSLContext sql) {
        return sql.select(
                        WALLET_TX.CALLER,
                        WALLET_TX.TX_ID,
                        WALLET_TX.ACCOUNT_ID,
                        inline("no such wallet in this currency"))
                .from(WALLET_TX)
                .leftAntiJoin(WALLETS)
                .on(
                        WALLETS.CALLER.eq(WALLET_TX.CALLER),
                        WALLETS.ACCOUNT_ID.eq(WALLET_TX.ACCOUNT_ID),
                        WALLETS.CURRENCY.eq(WALLET_TX.CURRENCY))
                .fetch(row -> toDifference("account_id of an entry", row));
    }

    private static Condition references(WalletTx entry, WalletTx debit) {
        return entry.CALLER.eq(debit.CALLER).and(entry.REF_TX.eq(debit.TX_ID));
    }

    private static Difference toDifference(String rule, Record row) {
        return new Difference(rule, row.get(0) + "/" + row.get(1), columnText(row, 2), columnText(row, 3));
    }

    private static String columnText(Record row, int column) {
        return Objects.toString(row.get(column), "nothing");
    }

    /**
     * A stored value that differs from the one recomputed from the debits, refunds and settlements.
     *
     * @param identity the wrong row, as {@code caller/account_id} for a wallet or {@code caller/tx_id} for an entry
     */
    public record Difference(String whatDiffers, String identity, String stored, String recomputed) {

        @Override
        public String toString() {
            return whatDiffers + ": " + identity + " is stored as " + stored + ", but the entries give " + recomputed;
        }
    }
}
