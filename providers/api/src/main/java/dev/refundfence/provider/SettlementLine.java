package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A line of a provider's settlement file. Operators upload these files and could edit them, so a line does not decide a refund's outcome
 * until a lookup at the provider confirms it.
 *
 * @param line its number in the file, from 1
 * @param providerKey our idempotency key; null if the file has none
 * @param providerRefundId the provider's id of the refund, or of the dispute
 * @param providerPaymentIds the ids under which the provider knows the payment; at most two, none if the file has none
 * @param bookingId distinguishes two entries for the same refund, such as Stripe's balance transaction ID. An entry has the same ID in
 *     every file that lists it. Empty if the format has no such ID
 * @param mayBeConverted whether the amount is in the currency of the payout, which need not be the customer's
 * @param bookedAt when the provider recorded the entry; null if the file does not say
 */
public record SettlementLine(
        long line,
        @Nullable String providerKey,
        String providerRefundId,
        Money amount,
        Status status,
        List<String> providerPaymentIds,
        String bookingId,
        boolean mayBeConverted,
        @Nullable Instant bookedAt) {

    private static final Pattern ID_PATTERN = Pattern.compile("\\p{Graph}{1,255}");

    /** Throws {@link IllegalArgumentException}, naming the field, for a malformed refund id or key, or an amount out of range. */
    public SettlementLine {
        if (!ID_PATTERN.matcher(providerRefundId).matches()) {
            throw new IllegalArgumentException(
                    "provider_refund_id must be 1 to 255 printable characters without spaces");
        }
        if (providerKey != null && !ID_PATTERN.matcher(providerKey).matches()) {
            throw new IllegalArgumentException("provider_key must be 1 to 255 printable characters without spaces");
        }
        if (amount.minor() < 1 || amount.minor() > Money.MAX_MINOR) {
            throw new IllegalArgumentException("amount_minor must be 1 to " + Money.MAX_MINOR + ", in minor units");
        }
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }

    /** A line of our own {@code plain} format, which has no payment ids and no time. */
    public SettlementLine(
            long line, @Nullable String providerKey, String providerRefundId, Money amount, Status status) {
        this(line, providerKey, providerRefundId, amount, status, List.of(), "", false, null);
    }

    /** False if the provider may have converted the amount to a currency other than that of {@code ours}: we know no exchange rate. */
    public boolean isComparableTo(Money ours) {
        return !mayBeConverted || amount.currency().equals(ours.currency());
    }

    /** Whether the line shows another amount than {@code ours}; false if the two cannot be {@linkplain #isComparableTo compared}. */
    public boolean differsFrom(Money ours) {
        return isComparableTo(ours) && !amount.equals(ours);
    }

    /** The status of the line. Its {@link #word} is the value of the {@code status} column in our own {@code plain} file format. */
    public enum Status implements LowerCaseEnum {
        /** The refund was paid. */
        SUCCEEDED,
        /** The refund failed. */
        FAILED,
        /** The refund was paid and then returned. */
        RETURNED,
        /** The customer's bank took the money back. The line has the dispute's id. */
        CHARGEBACK,
        /** A chargeback was reversed. The line has the dispute's ID. */
        CHARGEBACK_REVERSED;

        /** Whether the line is about a dispute, and not about a refund. */
        public boolean isDispute() {
            return this == CHARGEBACK || this == CHARGEBACK_REVERSED;
        }

        /** The inverse of {@link #word}. */
        public static Status of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** This line, which must be about a refund, as an event that can be matched with one of our refunds. */
    public ProviderEvent toEvent() {
        return new ProviderEvent(
                String.valueOf(line),
                new ProviderEvent.RefundRef(providerKey, providerRefundId),
                this::outcomeFor,
                new Response(status.word(), amount, "{}"),
                toReportedRefund());
    }

    /** This line as a payout to the customer, in the form in which we record one that matches none of our refunds. */
    public ReportedRefund toReportedRefund() {
        return new ReportedRefund(
                providerRefundId,
                providerPaymentIds,
                amount,
                status == Status.SUCCEEDED || status == Status.CHARGEBACK
                        ? ReportedRefund.Status.SUCCEEDED
                        : ReportedRefund.Status.FAILED);
    }

    private ProviderOutcome outcomeFor(SendRequest send) {
        if (status != Status.SUCCEEDED) {
            // The amount of a failed or returned refund need not be compared, because a lookup at the provider decides
            // what happened.
            return new Failed(providerRefundId, status.word());
        }
        return differsFrom(send.amount())
                ? new Mismatch("amount_minor " + amount.minor() + " " + amount.currency())
                : new Succeeded(providerRefundId);
    }
}
