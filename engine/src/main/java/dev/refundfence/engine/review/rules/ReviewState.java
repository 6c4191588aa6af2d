package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.Resolution;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an operator decides on: the facts about a refund or a payment, and the possible decisions. An outflow is money that went back to the
 * customer: a refund, a chargeback or a bank transfer.
 *
 * @param version a digest of these facts, which a proposal must quote so that it is rejected if they have changed
 * @param choices the resolutions that apply, the safest first
 * @param outflows the outflows that pay the refund or, for a payment, all of its outflows; the oldest first
 * @param wrongAmountPayout in an {@code amount_mismatch} review, the {@linkplain ConfirmSucceededRules#provenPayout proven payout} if its
 *     amount or currency is not the requested one; otherwise null. Only this payout can be booked in bulk
 * @param external the money that may already have paid the refund; empty if this is about a payment
 * @param possibleDuplicate whether the duplicate rule would stop a send of the refund
 * @param shortfallMinor how much of the refund the external money does not cover, and {@code already_paid} therefore leaves unpaid
 * @param canCancel whether a cancel of the refund would succeed now
 * @param otherRefundTotals the totals of the payment's other refunds; {@link OtherRefundTotals#NONE} if this is about a payment
 * @param cases the questions for operators about the refund's money or, for a payment, all of its questions
 * @param proposal the id of the decision that a second operator can approve now; null if there is none
 * @param effect the text that its approver must quote, such as {@code send 15.00 EUR}; null if {@code proposal} is
 */
public record ReviewState(
        String version,
        List<Choice> choices,
        List<PaymentBooks.OutflowEntry> outflows,
        PaymentBooks.@Nullable OutflowEntry wrongAmountPayout,
        ExternalMoney external,
        boolean possibleDuplicate,
        long shortfallMinor,
        boolean canCancel,
        OtherRefundTotals otherRefundTotals,
        boolean disputed,
        List<OpenDispute> openDisputes,
        List<StoredCase> cases,
        @Nullable Long proposal,
        @Nullable String effect) {

    /**
     * The money that {@code already_paid} and {@code both_owed} are about. Amounts are minor units.
     *
     * @param outflows the confirmed outflows, followed by those that still await confirmation
     * @param openRefunds the operation keys of the open refunds
     * @param minor the sum of the confirmed outflows and the open refunds
     * @param seenMinor how much of that the requester or operators have already seen
     */
    public record ExternalMoney(
            List<PaymentBooks.OutflowEntry> outflows, List<String> openRefunds, long minor, long seenMinor) {

        public static final ExternalMoney NONE = new ExternalMoney(List.of(), List.of(), 0, 0);
    }

    /**
     * A decision that fits the present state of the refund or payment.
     *
     * @param needsApproval whether a second operator must approve it. Even if this is false, one may be needed for the amount
     *     that the decision's details name
     * @param obstacle why it would be rejected now; null if it may be offered
     */
    public record Choice(Resolution resolution, boolean needsApproval, ResolutionResult.@Nullable Rejected obstacle) {}

    /**
     * A question for operators about the payment's money, in its currency. {@code operationKey} is null unless it is about a refund, and
     * {@code outflow} unless it is about an outflow.
     */
    public record StoredCase(
            long id,
            CaseReason reason,
            @Nullable String operationKey,
            @Nullable Long outflow,
            long amountMinor,
            Instant since,
            boolean accepted) {}

    /** An open dispute. {@code amount} is null if the provider named none. {@code since}: when its newest report came. */
    public record OpenDispute(String id, @Nullable Money amount, Instant since) {}

    public boolean hasExternalMoney() {
        return !external.outflows().isEmpty() || !external.openRefunds().isEmpty();
    }
}
