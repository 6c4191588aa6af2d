package dev.refundfence.ledger.book;

/**
 * Identifies a debit, refund or settlement by the application that requested it and that request's idempotency key.
 *
 * @param caller the application's name, {@code [a-z0-9-]{1,64}}; different callers can use the same key independently
 * @param txId the idempotency key, {@code [A-Za-z0-9._:@-]{1,128}}
 */
public record EntryKey(String caller, String txId) {

    EntryKey withTxId(String otherTxId) {
        return new EntryKey(caller, otherTxId);
    }

    @Override
    public String toString() {
        return caller + "/" + txId;
    }
}
