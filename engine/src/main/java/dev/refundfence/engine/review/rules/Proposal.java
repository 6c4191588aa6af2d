package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.types.Resolution;
import org.jspecify.annotations.Nullable;

/**
 * An operator's decision about a refund or payment, as submitted. It is applied at once, or after a second operator's approval.
 *
 * @param seenVersion the {@link ReviewState#version} that the operator saw
 * @param proposedBy the operator's name, at most 128 characters
 */
public record Proposal(
        Subject subject,
        String seenVersion,
        Resolution resolution,
        Details details,
        Justification justification,
        String proposedBy) {

    /** Throws an {@link IllegalArgumentException} that names the field if a required field is missing or an unexpected one is set. */
    public Proposal {
        String word = resolution.word();
        if (resolution.isAboutPayment() != subject instanceof Subject.OfPayment) {
            throw new IllegalArgumentException("resolution: " + word + " applies only to a "
                    + (resolution.isAboutPayment() ? "payment" : "refund"));
        }
        boolean confirmsSuccess = resolution == Resolution.CONFIRM_SUCCEEDED;
        boolean namesOutflow = resolution == Resolution.CONFIRM_OUTFLOW || resolution == Resolution.DISMISS_OUTFLOW;
        requirePresentExactlyIf(word, "provider_refund_id", confirmsSuccess, details.providerRefundId());
        requirePresentExactlyIf(word, "outflow", namesOutflow, details.outflow());
        requirePresentExactlyIf(word, "case_id", resolution == Resolution.ACCEPT_DIFFERENCE, details.caseId());
        requirePresentExactlyIf(word, "dispute_id", resolution == Resolution.CLOSE_DISPUTE, details.disputeId());
        requirePresentExactlyIf(word, "to_caller", resolution == Resolution.MOVE_PAYMENT, details.toCaller());
        if (!confirmsSuccess && resolution != Resolution.CLOSE_DISPUTE) {
            requirePresentExactlyIf(
                    word, "moved_minor", resolution == Resolution.RECORD_TRANSFER, details.movedMinor());
        }
        if (!confirmsSuccess) {
            requirePresentExactlyIf(word, "moved_currency", false, details.movedCurrency());
        }
    }

    private static void requirePresentExactlyIf(
            String resolution, String field, boolean needed, @Nullable Object value) {
        if (needed != (value != null)) {
            throw new IllegalArgumentException(resolution + (needed ? " requires " : " does not accept ") + field);
        }
    }

    /**
     * The operator's justification. {@code evidence} is what they checked, or where to find it. Both texts can have up to 1,000 characters,
     * the size of their columns; the review API allows 500.
     */
    public record Justification(String evidence, String reason) {}

    /**
     * The arguments of the decision. Each is null unless the chosen {@link Resolution} takes it.
     *
     * @param providerRefundId the id of the provider's refund that paid ours
     * @param movedMinor how much moved, from 1 to {@link Money#MAX_MINOR} minor units; null if as requested
     * @param movedCurrency ISO 4217 code; null if as requested
     * @param outflow the id of one of the payment's refunds, chargebacks or transfers
     * @param caseId the id of one of the payment's questions for operators in {@code cases}
     * @param disputeId the provider's id of an open dispute of the payment
     * @param toCaller the caller that gets the payment
     */
    public record Details(
            @Nullable String providerRefundId,
            @Nullable Long movedMinor,
            @Nullable String movedCurrency,
            @Nullable Long outflow,
            @Nullable Long caseId,
            @Nullable String disputeId,
            @Nullable Caller toCaller) {

        public static final Details NONE = new Details(null, null, null, null, null, null);

        /** The details of any decision but {@code move_payment}. */
        public Details(
                @Nullable String providerRefundId,
                @Nullable Long movedMinor,
                @Nullable String movedCurrency,
                @Nullable Long outflow,
                @Nullable Long caseId,
                @Nullable String disputeId) {
            this(providerRefundId, movedMinor, movedCurrency, outflow, caseId, disputeId, null);
        }

        public static Details forMoveTo(Caller caller) {
            return new Details(null, null, null, null, null, null, caller);
        }

        /** The details of {@code confirm_succeeded} in the refund's own currency. A null {@code movedMinor} means the requested amount. */
        public static Details forConfirmSucceeded(String providerRefundId, @Nullable Long movedMinor) {
            return new Details(providerRefundId, movedMinor, null, null, null, null);
        }

        public Money movedOrRequested(Money requested) {
            return new Money(
                    movedMinor == null ? requested.minor() : movedMinor,
                    movedCurrency == null ? requested.currency() : movedCurrency);
        }
    }
}
