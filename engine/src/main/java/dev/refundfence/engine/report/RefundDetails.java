package dev.refundfence.engine.report;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Everything stored about one refund, for display. Times are the database's, in UTC; amounts are in minor units.
 *
 * @param claims each time that a worker took the refund in order to call the provider, oldest first
 * @param evidence the provider's responses, webhooks and other reports, in the order of storing
 * @param transitions every change of its state, oldest first
 * @param resolutions what operators proposed or applied, oldest first
 * @param hold why it waits without a time limit, such as for an approval; null if it does not
 * @param stopReason why its calls do not reach the provider; null if nothing stops them
 * @param requestedBy the operator who asked for it; null if its caller did
 */
public record RefundDetails(
        Refund refund,
        List<Claim> claims,
        List<Observation> evidence,
        List<Transition> transitions,
        List<ResolutionRow> resolutions,
        @Nullable HoldReason hold,
        @Nullable StopReason stopReason,
        @Nullable String requestedBy) {

    /**
     * The row of {@code refund_jobs}. {@code movedMinor} is the amount that was really paid, which may differ from the requested one; null
     * if none is recorded. {@code movedCurrency} is null unless it differs from the requested currency. {@code batchId} is null for a
     * single refund. {@code withoutReversal}: operators have decided that it takes nothing back from the payment's seller.
     * {@code refundableMinor} is what was left of the payment when the request was rejected as too large; otherwise null.
     */
    public record Refund(
            long id,
            String operationKey,
            String caller,
            String paymentId,
            String provider,
            long amountMinor,
            @Nullable Long movedMinor,
            @Nullable String movedCurrency,
            String currency,
            RefundState state,
            NextAction nextAction,
            long attempt,
            @Nullable String pendingReason,
            @Nullable ReviewReason reviewReason,
            @Nullable String failureCode,
            @Nullable Long refundableMinor,
            String providerKey,
            @Nullable String providerRefundId,
            @Nullable String bankReference,
            @Nullable Instant firstSentAt,
            @Nullable Instant nextRunAt,
            Instant createdAt,
            Instant updatedAt,
            @Nullable Instant closedAt,
            @Nullable Long batchId,
            boolean withoutReversal,
            boolean hasOpenCase) {

        public RefundKey key() {
            return new RefundKey(new Caller(caller), new OperationKey(operationKey));
        }

        public Money paidOrRequested() {
            return new Money(
                    Objects.requireNonNullElse(movedMinor, amountMinor),
                    Objects.requireNonNullElse(movedCurrency, currency));
        }
    }

    /** A worker's exclusive right to make one call for the refund, and how that ended: a row of {@code refund_attempts}. */
    public record Claim(
            long attempt,
            NextAction kind,
            Instant claimedAt,
            @Nullable Instant calledAt,
            @Nullable OutcomeKind outcome,
            @Nullable Instant endedAt,
            @Nullable TransitionCause endedAs,
            String worker) {}

    /**
     * A provider's report, such as a response or a webhook: a row of {@code provider_observations}. {@code payload} is cut after
     * {@link Reviews#MAX_PAYLOAD_LENGTH} characters, or is {@code [erased]}. {@code detail} is the provider's code or our own summary, and
     * {@code reason} the provider's own sentence, which may be hostile or personal; null if there is none.
     */
    public record Observation(
            long id,
            ReportSource kind,
            @Nullable Long attempt,
            OutcomeKind outcome,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            boolean isProof,
            boolean unread,
            Instant receivedAt,
            String payload) {}

    /** A row of {@code refund_transitions}. {@code reviewReason}: null unless the refund went to manual review. */
    public record Transition(
            @Nullable RefundState fromState,
            RefundState toState,
            long attempt,
            TransitionCause cause,
            String actor,
            @Nullable String reason,
            @Nullable ReviewReason reviewReason,
            Instant at) {}

    /**
     * An operator's proposal or decision: a row of {@code review_resolutions}.
     *
     * @param rejection why {@code rejectedBy} has rejected it; null if nobody has, or if the text is erased
     * @param effect what it does to the money, such as {@code book 15.00 EUR}
     * @param effectKind the verb of {@code effect}; null, like {@code effectMinor} and {@code effectCurrency}, for an operator's refund
     *     request
     */
    public record ResolutionRow(
            long id,
            @Nullable Long attempt,
            Resolution resolution,
            ProposalStatus status,
            String effect,
            @Nullable MoneyEffect effectKind,
            @Nullable Long effectMinor,
            @Nullable String effectCurrency,
            String evidence,
            String reason,
            @Nullable String providerRefundId,
            @Nullable Long movedMinor,
            @Nullable Long outflow,
            @Nullable String disputeId,
            @Nullable String toCaller,
            String proposedBy,
            Instant proposedAt,
            @Nullable String approvedBy,
            @Nullable Instant approvedAt,
            @Nullable Instant appliedAt,
            @Nullable String rejectedBy,
            @Nullable Instant rejectedAt,
            @Nullable String rejection) {}
}
