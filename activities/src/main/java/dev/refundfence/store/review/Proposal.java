package dev.refundfence.store.review;

import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import org.jspecify.annotations.Nullable;

/**
 * A resolution that an operator proposes.
 *
 * @param seen the refund's state and attempt as the operator saw them
 * @param resolution what is to be done
 * @param grounds the evidence and the reason
 * @param moved what moved; null unless it is {@code confirm_succeeded}
 * @param proposedBy the operator's name, at most 128 characters
 */
public record Proposal(
        ExpectedVersion seen,
        Resolution resolution,
        Grounds grounds,
        @Nullable Moved moved,
        String proposedBy) {

    /** Refuses a confirmation that does not say what moved. */
    public Proposal {
        if ((resolution == Resolution.CONFIRM_SUCCEEDED) != (moved != null)) {
            throw new IllegalArgumentException(
                    "provider_refund_id goes with confirm_succeeded and with nothing else: " + resolution.word());
        }
    }

    /**
     * The justification; both parts have at most 1000 characters, the size of their columns. The review API allows 500.
     *
     * @param evidence where the proof is to be found
     * @param reason free text
     */
    public record Grounds(String evidence, String reason) {}

    /**
     * What moved at the provider.
     *
     * @param providerRefundId the provider's id
     * @param minor how much, in minor units, above zero; null if as ordered
     * @param currency ISO 4217 code; null if as ordered
     */
    public record Moved(
            String providerRefundId,
            @Nullable Long minor,
            @Nullable String currency) {
        /** In the refund's currency. */
        public Moved(String providerRefundId, @Nullable Long minor) {
            this(providerRefundId, minor, null);
        }

        Money money(Money ordered) {
            return new Money(minor == null ? ordered.minor() : minor, currency == null ? ordered.currency() : currency);
        }
    }
}
