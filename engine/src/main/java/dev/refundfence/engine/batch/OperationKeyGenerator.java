package dev.refundfence.engine.batch;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.PaymentIds;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.rules.CompleteBooks;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Generates operation keys for the lines of an export, which has no keys of its own. The uploader names the occasion for the refunds, such
 * as "Festival 2026". The key for the payment ch_1 is then {@code festival2026-OCCASION:PAYMENT}, where each capitalized word stands for a
 * hash. If a payment has one line per item, such as a ticket, {@code :ITEM} is appended.
 *
 * <p>A key does not depend on the amount, the line's position or the other lines, so a second export produces the same keys. <b>Never
 * change how keys are derived.</b> An export that was paid before an upgrade would get new keys, and could be paid again. Immutable.
 */
public final class OperationKeyGenerator {
    private static final int MAX_READABLE_LENGTH = 40;
    private static final Pattern DERIVED_KEY =
            Pattern.compile("(?<occasion>[a-z0-9-]+-[0-9a-f]{12}):[0-9a-f]{24}(?<item>:[0-9a-f]{16})?");

    private final String prefix;

    /**
     * Only the name's letters and digits count, without their case, so "Festival 2026" and "festival-2026" are one occasion. A break between
     * two digits counts too, so "Show 1.12" and "Show 11.2" are two.
     *
     * @throws IllegalArgumentException if the name has no letter or digit
     */
    public OperationKeyGenerator(String occasion) {
        String name = Normalizer.normalize(occasion, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{M}\\p{N}]+", "-")
                .replaceAll("(?<!\\d)-|-(?!\\d)", "");
        if (name.isEmpty()) {
            throw new IllegalArgumentException("an occasion name must contain a letter or a digit");
        }
        String readable = name.replaceAll("[^a-z0-9-]", "");
        prefix = (readable.isEmpty()
                        ? "occasion"
                        : readable.substring(0, Math.min(readable.length(), MAX_READABLE_LENGTH)))
                + "-" + hash(name, 12);
    }

    /** What every key of this occasion begins with. */
    public String prefix() {
        return prefix;
    }

    /**
     * The key of one line.
     *
     * @param provider empty if {@code paymentId} is the caller's id
     * @param paymentId a leading {@code #} does not count, because #1001 and 1001 can name the same payment
     * @param item tells apart the lines of one payment; null if the occasion refunds each payment once. Its case and its leading zeros do not
     *     count, because a spreadsheet turns 007 into 7
     */
    public OperationKey keyOf(String provider, String paymentId, @Nullable String item) {
        String key = prefix + ":" + hash(provider + "\n" + PaymentIds.withoutNumberSign(paymentId), 24);
        return new OperationKey(
                item == null
                        ? key
                        : key + ":" + hash(item.toLowerCase(Locale.ROOT).replaceFirst("^0+", ""), 16));
    }

    /**
     * Whether another derived key has refunded this payment for the same occasion and item, or is about to. For example, one export names a
     * payment by its charge ch_1, and the next by its payment intent pi_1. The keys differ, and only the check learns that the payment is
     * the same. A key without an item stands for all items. False if {@code key} is not derived. A successor key may pay the rest of its own
     * predecessor.
     */
    static boolean isRefundedUnderOtherKey(OperationKey key, CompleteBooks books) {
        return books.refunds().stream()
                .filter(refund ->
                        refund.isReportedToCallerAsPaid() || !refund.state().isClosed())
                .filter(refund -> !key.value().startsWith(SuccessorKeys.after(refund.operationKey())))
                .anyMatch(refund -> haveSameOccasionAndItem(key.value(), refund.operationKey()));
    }

    /** False unless both keys are derived. A key without an item stands for all items. */
    static boolean haveSameOccasionAndItem(String oneKey, String otherKey) {
        Matcher one = DERIVED_KEY.matcher(oneKey);
        Matcher other = DERIVED_KEY.matcher(otherKey);
        // A key may have got a suffix, to ask again for a refund that has ended unpaid.
        if (!one.lookingAt() || !other.lookingAt() || !one.group("occasion").equals(other.group("occasion"))) {
            return false;
        }
        String item = one.group("item");
        return item == null || other.group("item") == null || item.equals(other.group("item"));
    }

    private static String hash(String text, int hexDigits) {
        return Sha256.hex(text).substring(0, hexDigits);
    }
}
