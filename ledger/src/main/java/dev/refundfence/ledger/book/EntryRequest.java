package dev.refundfence.ledger.book;

import dev.refundfence.core.Sha256;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A request for a debit, refund or settlement. Its idempotency key must identify the business operation. A key that contains a session id
 * or a time differs in a retry, which is then executed a second time.
 */
public sealed interface EntryRequest {

    EntryKey key();

    /** Takes an amount out of a wallet. */
    record Debit(EntryKey key, Movement movement) implements EntryRequest {}

    /**
     * Pays all or part of a debit back into the wallet that it was taken from.
     *
     * @param refTx the key of the same caller's debit
     */
    record Refund(EntryKey key, String refTx, Movement movement) implements EntryRequest {}

    /**
     * Makes a debit final, so that it can no longer be refunded. It moves no money.
     *
     * @param refTx the key of the same caller's debit
     */
    record Settlement(EntryKey key, String refTx) implements EntryRequest {}

    default Op op() {
        return switch (this) {
            case Debit debit -> Op.DEBIT;
            case Refund refund -> Op.REFUND;
            case Settlement settlement -> Op.SETTLEMENT;
        };
    }

    /** The key of the referenced debit; null for a debit. */
    default @Nullable String referencedDebit() {
        return switch (this) {
            case Debit debit -> null;
            case Refund refund -> refund.refTx();
            case Settlement settlement -> settlement.refTx();
        };
    }

    /**
     * SHA-256, in hexadecimal, of the request's business fields: operation, account, amount, currency, referenced debit. It tells a retry
     * from a different request with the same key. Times, nonces and signatures are left out, because a legitimate retry changes them.
     */
    default String hash() {
        Stream<String> parts = switch (this) {
            case Debit debit -> fieldsToHash(debit.movement(), "");
            case Refund refund -> fieldsToHash(refund.movement(), refund.refTx());
            case Settlement settlement -> Stream.of(settlement.refTx());
        };
        String fields = Stream.concat(Stream.of(op().name()), parts)
                // The length prefix keeps ("ab", "c") distinct from ("a", "bc").
                .map(part -> part.length() + ":" + part)
                .collect(Collectors.joining());
        return Sha256.hex(fields);
    }

    private static Stream<String> fieldsToHash(Movement movement, String reference) {
        return Stream.of(movement.accountId(), Long.toString(movement.amountMinor()), movement.currency(), reference);
    }

    /** The wallet, amount (in minor units) and ISO 4217 currency that a request names. Not yet validated. */
    public record Movement(String accountId, long amountMinor, String currency) {}
}
