package dev.refundfence.store.operations;

import dev.refundfence.store.database.Transactions;
import java.util.ArrayList;
import java.util.List;

/** Checks the books against themselves. Changes nothing. Thread-safe. */
public final class BookAudit {

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public BookAudit(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Recomputes each payment's balance from its refunds, and each success from its business row; empty when all agree. Each comparison
     * is one statement and so sees one moment: refunds may be written meanwhile.
     */
    public List<BookDifference> differences() {
        return transactions.read(sql -> {
            List<BookDifference> found = new ArrayList<>(BookChecks.balances(sql));
            found.addAll(BookChecks.successesWithoutRow(sql));
            found.addAll(BookChecks.rowsWithoutSuccess(sql));
            found.addAll(BookChecks.refundsWithoutPayment(sql));
            return found;
        });
    }
}
