package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.Optional;
import org.jooq.DSLContext;

/** Opens and reads wallets; each caller sees only its own. Thread-safe. */
public final class Wallets {

    private final LedgerTransactions transactions;

    public Wallets(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Opens a wallet, or compares the request with the existing wallet of that name.
     *
     * @throws Busy if the row stayed locked too long; nothing was created
     * @throws CommitUnknownException if the COMMIT was not acknowledged; a retry is safe
     */
    public OpenResult open(OpenRequest opening) {
        Optional<Rejection> invalid = Rules.validate(opening);
        if (invalid.isPresent()) {
            return new OpenResult.Rejected(invalid.get());
        }
        try {
            return transactions.write(sql -> create(sql, opening));
        } catch (DuplicateKeyException exists) {
            return transactions.read(sql -> compareWithExisting(new WalletRows(sql), opening));
        }
    }

    /** Empty if this caller has no wallet of that name. */
    public Optional<Wallet> find(String caller, String accountId) {
        return transactions.read(sql -> new WalletRows(sql).find(caller, accountId));
    }

    private static OpenResult create(DSLContext sql, OpenRequest opening) {
        new WalletRows(sql).insert(opening);
        return new OpenResult.NewlyOpened(new Wallet(opening.accountId(), opening.currency(), opening.balanceMinor()));
    }

    private static OpenResult compareWithExisting(WalletRows wallets, OpenRequest opening) {
        // Wallets are never deleted, so the one that caused the duplicate key exists.
        Wallet existing = wallets.find(opening.caller(), opening.accountId()).orElseThrow();
        if (wallets.wasOpenedAs(opening)) {
            return new OpenResult.AlreadyExists(existing);
        }
        String difference = existing.currency().equals(opening.currency())
                ? "with a different opening balance"
                : "in " + existing.currency();
        return new OpenResult.Rejected(new Rejection(
                Rejection.Reason.WALLET_CONFLICT,
                "account_id " + existing.accountId() + " was created " + difference
                        + "; retry the original request unchanged, or choose another account_id"));
    }

    /** A request to create a wallet for {@code caller}. The opening balance is in minor units, and the ISO 4217 currency never changes. */
    public record OpenRequest(String caller, String accountId, String currency, long balanceMinor) {}

    public sealed interface OpenResult {

        record NewlyOpened(Wallet wallet) implements OpenResult {}

        /** Exists with the same currency and opening balance; {@code wallet} has the current balance. */
        record AlreadyExists(Wallet wallet) implements OpenResult {}

        /** The request is invalid, or the wallet exists with another currency or opening balance. */
        record Rejected(Rejection rejection) implements OpenResult {}
    }
}
