package dev.refundfence.ledger.book;

/**
 * Identifies an entry: the client's scope and its idempotency key.
 *
 * @param scope the client, {@code [a-z0-9-]{1,64}}; it cannot see other scopes' entries
 * @param txId the key, {@code [A-Za-z0-9._:@-]{1,128}}
 */
public record EntryKey(String scope, String txId) {

    /** The key of another entry of the same client. */
    EntryKey withTxId(String otherTxId) {
        return new EntryKey(scope, otherTxId);
    }

    @Override
    public String toString() {
        return scope + "/" + txId;
    }
}
