package dev.refundfence.ledger.book;

/**
 * Identifies an entry: the caller's name and its idempotency key.
 *
 * @param caller the caller, {@code [a-z0-9-]{1,64}}; it cannot see other callers' entries
 * @param txId the key, {@code [A-Za-z0-9._:@-]{1,128}}
 */
public record EntryKey(String caller, String txId) {

    /** The key of another entry of the same caller. */
    EntryKey withTxId(String otherTxId) {
        return new EntryKey(caller, otherTxId);
    }

    @Override
    public String toString() {
        return caller + "/" + txId;
    }
}
