package dev.refundfence.ledger.book;

import static dev.refundfence.ledger.schema.Tables.WALLETS;

import dev.refundfence.ledger.book.Wallets.OpenRequest;
import java.util.Optional;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Record;

/** The statements on {@code wallets}, inside the transaction that {@code sql} belongs to. */
final class WalletRows {

    private final DSLContext sql;

    WalletRows(DSLContext sql) {
        this.sql = sql;
    }

    void insert(OpenRequest opening) {
        sql.insertInto(WALLETS)
                .set(WALLETS.CALLER, opening.caller())
                .set(WALLETS.ACCOUNT_ID, opening.accountId())
                .set(WALLETS.CURRENCY, opening.currency())
                .set(WALLETS.OPENING_MINOR, opening.balanceMinor())
                .set(WALLETS.BALANCE_MINOR, opening.balanceMinor())
                .execute();
    }

    /**
     * Locks the wallet; to avoid deadlocks, call it after locking any {@code wallet_tx} rows. Locking a missing wallet cannot deadlock: at
     * READ COMMITTED it locks nothing, and the transactions that call this never insert a wallet.
     */
    Optional<Wallet> lock(String caller, String accountId) {
        return sql.selectFrom(WALLETS)
                .where(hasKey(caller, accountId))
                .forUpdate()
                .fetchOptional(WalletRows::toWallet);
    }

    Optional<Wallet> find(String caller, String accountId) {
        return sql.selectFrom(WALLETS).where(hasKey(caller, accountId)).fetchOptional(WalletRows::toWallet);
    }

    boolean wasOpenedAs(OpenRequest opening) {
        return sql.fetchExists(
                WALLETS,
                hasKey(opening.caller(), opening.accountId())
                        .and(WALLETS.CURRENCY.eq(opening.currency()))
                        .and(WALLETS.OPENING_MINOR.eq(opening.balanceMinor())));
    }

    /** Adds to the balance of a locked wallet. As a second guard, a CHECK constraint rejects a negative balance. */
    void addToBalance(String caller, String accountId, long amountMinor) {
        int rows = sql.update(WALLETS)
                .set(WALLETS.BALANCE_MINOR, WALLETS.BALANCE_MINOR.plus(amountMinor))
                .where(hasKey(caller, accountId))
                .execute();
        EntryRows.requireOneRow(rows, "wallet", caller + "/" + accountId);
    }

    private static Condition hasKey(String caller, String accountId) {
        return WALLETS.CALLER.eq(caller).and(WALLETS.ACCOUNT_ID.eq(accountId));
    }

    private static Wallet toWallet(Record row) {
        return new Wallet(row.get(WALLETS.ACCOUNT_ID), row.get(WALLETS.CURRENCY), row.get(WALLETS.BALANCE_MINOR));
    }
}
