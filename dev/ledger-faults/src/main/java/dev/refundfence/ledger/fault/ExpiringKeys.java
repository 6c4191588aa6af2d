package dev.refundfence.ledger.fault;

import static dev.refundfence.ledger.schema.Tables.WALLET_TX;

import dev.refundfence.ledger.book.EntryKey;
import dev.refundfence.ledger.book.LedgerTransactions;
import dev.refundfence.ledger.book.Status;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Component;

/**
 * Simulates idempotency keys that expire, so that a repeated refund request pays again. The first refund's row (its entry) is kept under a
 * generated key, so that both payouts stay recorded and the balances still add up.
 */
@Component
@Profile({"dev", "test"})
class ExpiringKeys {

    private static final int UUID_LENGTH = 36;
    private static final int MAX_UNSHORTENED_KEY_LENGTH = 80;

    private final Map<EntryKey, Instant> expiries = new ConcurrentHashMap<>();
    private final LedgerTransactions transactions;
    private final Clock clock;

    ExpiringKeys(LedgerTransactions transactions, Clock clock) {
        this.transactions = transactions;
        this.clock = clock;
    }

    /** Expires the key after {@code ms} milliseconds; at once if null. */
    void expireAfter(EntryKey key, @Nullable Long ms) {
        expiries.put(key, clock.instant().plus(Duration.ofMillis(ms == null ? 0 : ms)));
    }

    /**
     * Renames the entry if its key has expired, so that the next request with that key is executed. A pending refund is not renamed yet,
     * because the call that later makes it succeed or fail finds it by its key.
     */
    void expireIfDue(EntryKey key) {
        Instant expiry = expiries.get(key);
        // Only one of several concurrent requests may rename: a second would rename the new refund that the first has
        // just stored under the key.
        if (expiry == null || expiry.isAfter(clock.instant()) || !expiries.remove(key, expiry)) {
            return;
        }
        if (!tryToRename(key)) {
            expiries.putIfAbsent(key, expiry);
        }
    }

    private boolean tryToRename(EntryKey key) {
        String renamed = expiredPrefix(key.txId()) + UUID.randomUUID();
        Field<String> responseWithNewKey =
                DSL.field("JSON_SET({0}, '$.tx_id', {1})", String.class, WALLET_TX.RESPONSE, DSL.val(renamed));
        return transactions.write(sql -> sql.update(WALLET_TX)
                        .set(WALLET_TX.TX_ID, renamed)
                        .set(WALLET_TX.RESPONSE, responseWithNewKey)
                        .where(WALLET_TX.CALLER.eq(key.caller()))
                        .and(WALLET_TX.TX_ID.eq(key.txId()))
                        .and(WALLET_TX.STATUS.ne(Status.PENDING.name()))
                        .execute())
                == 1;
    }

    /** The condition for the entries that have this key, or had it before it expired. */
    static Condition hasOrHadKey(String key) {
        String prefix = expiredPrefix(key);
        // The length is checked too, because a key with a colon can be a prefix of another key's generated name.
        Condition renamed = WALLET_TX
                .TX_ID
                .startsWith(prefix)
                .and(DSL.length(WALLET_TX.TX_ID).eq(prefix.length() + UUID_LENGTH));
        return WALLET_TX.TX_ID.eq(key).or(renamed);
    }

    /**
     * The start of the generated key that replaces an expired one; a UUID follows. A long key is cut and gets a hash of itself, so that the
     * result fits the column and stays unique.
     */
    private static String expiredPrefix(String key) {
        String name = key.length() <= MAX_UNSHORTENED_KEY_LENGTH
                ? key
                : key.substring(0, MAX_UNSHORTENED_KEY_LENGTH - UUID_LENGTH)
                        + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.US_ASCII));
        return "forgotten:" + name + ":";
    }
}
