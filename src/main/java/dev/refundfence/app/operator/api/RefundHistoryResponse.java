package dev.refundfence.app.operator.api;

import static dev.refundfence.core.LowerCaseEnum.wordOrNull;

import dev.refundfence.engine.report.RefundDetails;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A refund and its history, oldest first. Amounts are in minor units.
 *
 * @param hold Why the refund waits without a time limit: {@code approval} or {@code disputed}.
 * @param stopReason Why its calls do not reach the provider.
 * @param requestedBy The operator who requested it. Null if its caller did.
 */
record RefundHistoryResponse(
        Refund refund,
        List<Claim> claims,
        List<Observation> evidence,
        List<Transition> transitions,
        List<ResolutionRow> resolutions,
        @Nullable String hold,
        @Nullable String stopReason,
        @Nullable String requestedBy) {

    static RefundHistoryResponse of(RefundDetails details) {
        return new RefundHistoryResponse(
                Refund.of(details.refund()),
                details.claims().stream().map(Claim::of).toList(),
                details.evidence().stream().map(Observation::of).toList(),
                details.transitions().stream().map(Transition::of).toList(),
                details.resolutions().stream().map(ResolutionRow::of).toList(),
                wordOrNull(details.hold()),
                wordOrNull(details.stopReason()),
                details.requestedBy());
    }

    /** A refund. */
    record Refund(
            String operationKey,
            String caller,
            String paymentId,
            String provider,
            long amountMinor,
            @Nullable Long movedMinor,
            @Nullable String movedCurrency,
            String currency,
            String state,
            String nextAction,
            long attempt,
            @Nullable String pendingReason,
            @Nullable String reviewReason,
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
            boolean withoutReversal) {

        static Refund of(RefundDetails.Refund stored) {
            return new Refund(
                    stored.operationKey(),
                    stored.caller(),
                    stored.paymentId(),
                    stored.provider(),
                    stored.amountMinor(),
                    stored.movedMinor(),
                    stored.movedCurrency(),
                    stored.currency(),
                    stored.state().word(),
                    stored.nextAction().word(),
                    stored.attempt(),
                    stored.pendingReason(),
                    wordOrNull(stored.reviewReason()),
                    stored.failureCode(),
                    stored.refundableMinor(),
                    stored.providerKey(),
                    stored.providerRefundId(),
                    stored.bankReference(),
                    stored.firstSentAt(),
                    stored.nextRunAt(),
                    stored.createdAt(),
                    stored.updatedAt(),
                    stored.closedAt(),
                    stored.batchId(),
                    stored.withoutReversal());
        }
    }

    /** One attempt, in which a worker claims the exclusive right to make one provider call for the refund. */
    record Claim(
            long attempt,
            String kind,
            Instant claimedAt,
            @Nullable Instant calledAt,
            @Nullable String outcome,
            @Nullable Instant endedAt,
            @Nullable String endedAs,
            String worker) {

        static Claim of(RefundDetails.Claim stored) {
            return new Claim(
                    stored.attempt(),
                    stored.kind().word(),
                    stored.claimedAt(),
                    stored.calledAt(),
                    wordOrNull(stored.outcome()),
                    stored.endedAt(),
                    wordOrNull(stored.endedAs()),
                    stored.worker());
        }
    }

    /** One report from the provider about the refund, such as an API response or a webhook. */
    record Observation(
            long id,
            String kind,
            @Nullable Long attempt,
            String outcome,
            @Nullable String detail,
            @Nullable String reason,
            @Nullable String providerRefundId,
            @Nullable String statusWord,
            @Nullable Long amountMinor,
            @Nullable String currency,
            boolean isProof,
            boolean unread,
            Instant receivedAt,
            String payload) {

        static Observation of(RefundDetails.Observation stored) {
            return new Observation(
                    stored.id(),
                    stored.kind().word(),
                    stored.attempt(),
                    stored.outcome().word(),
                    stored.detail(),
                    stored.reason(),
                    stored.providerRefundId(),
                    stored.statusWord(),
                    stored.amountMinor(),
                    stored.currency(),
                    stored.isProof(),
                    stored.unread(),
                    stored.receivedAt(),
                    stored.payload());
        }
    }

    /** A change of the refund's state. */
    record Transition(
            @Nullable String fromState,
            String toState,
            long attempt,
            String cause,
            String actor,
            @Nullable String reason,
            @Nullable String reviewReason,
            Instant at) {

        static Transition of(RefundDetails.Transition stored) {
            return new Transition(
                    wordOrNull(stored.fromState()),
                    stored.toState().word(),
                    stored.attempt(),
                    stored.cause().word(),
                    stored.actor(),
                    stored.reason(),
                    wordOrNull(stored.reviewReason()),
                    stored.at());
        }
    }

    /** An operator's proposed or applied decision. */
    record ResolutionRow(
            long id,
            @Nullable Long attempt,
            String resolution,
            String status,
            String effect,
            @Nullable String effectKind,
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
            @Nullable Instant appliedAt) {

        static ResolutionRow of(RefundDetails.ResolutionRow stored) {
            return new ResolutionRow(
                    stored.id(),
                    stored.attempt(),
                    stored.resolution().word(),
                    stored.status().word(),
                    stored.effect(),
                    wordOrNull(stored.effectKind()),
                    stored.effectMinor(),
                    stored.effectCurrency(),
                    stored.evidence(),
                    stored.reason(),
                    stored.providerRefundId(),
                    stored.movedMinor(),
                    stored.outflow(),
                    stored.disputeId(),
                    stored.toCaller(),
                    stored.proposedBy(),
                    stored.proposedAt(),
                    stored.approvedBy(),
                    stored.approvedAt(),
                    stored.appliedAt());
        }
    }
}
