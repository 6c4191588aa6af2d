package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.LedgerTransactions.Busy;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import java.util.Optional;
import org.jooq.DSLContext;

/** The wallets of all callers; each caller sees its own. Safe for use by many threads. */
public final class Wallets {

    private final LedgerTransactions transactions;

    public Wallets(LedgerTransactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Makes a wallet, or says how it compares with the one that was made before under this name.
     *
     * @throws Busy when another holds the name too long; nothing was made
     * @throws CommitUnknownException if the COMMIT was not acknowledged; asking again is safe
     */
    public Opened open(Opening opening) {
        Optional<Refusal> wrong = Rules.wrongInItself(opening);
        if (wrong.isPresent()) {
            return new Opened.Refused(wrong.get());
        }
        try {
            return transactions.write(sql -> make(sql, opening));
        } catch (DuplicateKeyException exists) {
            return transactions.read(sql -> compare(new Balances(sql), opening));
        }
    }

    /** The wallet as it stands; empty if this scope has none of that name. */
    public Optional<Wallet> find(String scope, String accountId) {
        return transactions.read(sql -> new Balances(sql).find(scope, accountId));
    }

    private static Opened make(DSLContext sql, Opening opening) {
        new Balances(sql).insert(opening);
        return new Opened.Made(new Wallet(opening.accountId(), opening.currency(), opening.balanceMinor()));
    }

    private static Opened compare(Balances balances, Opening opening) {
        // Wallets are never deleted, so whoever has the name is there.
        Wallet there = balances.find(opening.scope(), opening.accountId()).orElseThrow();
        if (balances.wasOpenedAs(opening)) {
            return new Opened.AlreadyThere(there);
        }
        String difference =
                there.currency().equals(opening.currency()) ? "with another opening balance" : "in " + there.currency();
        return new Opened.Different("account_id " + there.accountId() + " was made " + difference
                + "; repeat the first request unchanged, or choose another account_id");
    }

    /**
     * A request to make a wallet.
     *
     * @param scope the caller that the wallet will belong to
     * @param accountId its name, unique in the scope
     * @param currency ISO 4217, for ever
     * @param balanceMinor what it holds at first, minor units
     */
    public record Opening(String scope, String accountId, String currency, long balanceMinor) {}

    /** What became of a request to make a wallet. */
    public sealed interface Opened {

        /** It was made now. */
        record Made(Wallet wallet) implements Opened {}

        /** It was made before with the same currency and opening balance; the wallet is told as it stands now. */
        record AlreadyThere(Wallet wallet) implements Opened {}

        /** It was made before, and not like this; {@code detail} says what differs. */
        record Different(String detail) implements Opened {}

        /** Wrong in itself. */
        record Refused(Refusal refusal) implements Opened {}
    }
}
