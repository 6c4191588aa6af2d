package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.Truncate;
import java.util.Map;

/**
 * What a provider without idempotency keys shows of a payment's refunds. Amounts are ISO 4217 minor units of the payment's currency.
 * Immutable.
 *
 * @param minor the sum of all refunds that are paid or on their way, whoever requested them
 * @param pending whether any refund of the payment is still on its way, counted in {@code minor} or not
 * @param listed the amount of each refund by its id; empty where refunds have no ids
 * @param evidence the fields of the provider's reply from which these values were taken, without secrets and personal data; cut to 1,000
 *     characters
 */
public record RefundedTotal(Capture capture, long minor, boolean pending, Map<String, Long> listed, String evidence) {

    private static final int MAX_EVIDENCE_LENGTH = 1_000;

    /** Throws {@link IllegalArgumentException} for a total outside 0 to {@link Money#MAX_MINOR}, or unequal to the list's sum. */
    public RefundedTotal {
        listed = Map.copyOf(listed);
        evidence = Truncate.text(evidence, MAX_EVIDENCE_LENGTH);
        long sum = listed.values().stream().mapToLong(Long::longValue).sum();
        if (minor < 0 || minor > Money.MAX_MINOR || (!listed.isEmpty() && sum != minor)) {
            throw new IllegalArgumentException("a refunded total must be an amount, and the sum of its refunds");
        }
    }
}
