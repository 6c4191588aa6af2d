package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.http.ProblemException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The information that an operator needs to make a decision about a refund or payment. Amounts are in minor units.
 *
 * @param version A hash of this information and of the refund's state, attempt and evidence. Include it in your decision, which is rejected
 *     if the version has changed.
 * @param choices The available decisions, safest first. A decision that would currently be rejected has a {@code code} and a
 *     {@code detail}.
 * @param outflows The refunds, chargebacks and manual payouts that are recorded for this refund or payment (see
 *     docs/explanation/outflows.md).
 * @param externalMoney Other refunds, chargebacks and manual payouts that this refund may duplicate. Empty for a payment.
 * @param disputed Whether the caller has marked the payment as disputed, or it has an open dispute.
 * @param openDisputes The disputes that the provider reports as open.
 * @param cases The issues with this refund that need an operator's decision. For a payment, all of its issues.
 * @param proposal The ID of the decision that is awaiting a second approval.
 * @param effect A description of the proposed decision, which the approval must include. For {@code send}, it also lists the payment's
 *     other refunds, chargebacks and manual payouts, and changes when they do.
 */
record ReviewStateResponse(
        String version,
        List<Choice> choices,
        List<Entry> outflows,
        ExternalMoney externalMoney,
        boolean disputed,
        List<OpenDispute> openDisputes,
        List<Case> cases,
        @Nullable Long proposal,
        @Nullable String effect) {

    static ReviewStateResponse of(ReviewState state) {
        return new ReviewStateResponse(
                state.version(),
                state.choices().stream().map(Choice::of).toList(),
                state.outflows().stream().map(Entry::of).toList(),
                ExternalMoney.of(state.external()),
                state.disputed(),
                state.openDisputes().stream().map(OpenDispute::of).toList(),
                state.cases().stream().map(Case::of).toList(),
                state.proposal(),
                state.effect());
    }

    /**
     * The money that was paid out or reserved from this payment, excluding the requester's own refunds (see
     * docs/explanation/duplicates.md).
     *
     * @param outflows The confirmed refunds, chargebacks and manual payouts, followed by those that await confirmation.
     * @param openRefunds The operation keys of other requesters' open refunds.
     * @param totalMinor The total of the confirmed entries in {@code outflows} and the open refunds.
     * @param seenMinor The part of the external money that the requester or an operator has already seen.
     */
    record ExternalMoney(List<Entry> outflows, List<String> openRefunds, long totalMinor, long seenMinor) {
        static ExternalMoney of(ReviewState.ExternalMoney external) {
            return new ExternalMoney(
                    external.outflows().stream().map(Entry::of).toList(),
                    external.openRefunds(),
                    external.minor(),
                    external.seenMinor());
        }
    }

    /**
     * A decision that an operator can choose. If it would currently be rejected, {@code code} and {@code detail} explain why; otherwise
     * they are null.
     */
    record Choice(
            String resolution,
            boolean needsApproval,
            @Nullable String code,
            @Nullable String detail) {

        static Choice of(ReviewState.Choice choice) {
            ResolutionResult.Rejected obstacle = choice.obstacle();
            ProblemException problem = obstacle == null ? null : ReviewService.toProblem(obstacle);
            return new Choice(
                    choice.resolution().word(),
                    choice.needsApproval(),
                    problem == null ? null : problem.code(),
                    problem == null ? null : problem.detail());
        }
    }

    /**
     * A refund, chargeback or manual payout to the customer.
     *
     * @param amountMinor The amount. Null if unknown.
     * @param currency The currency. Null if unknown.
     * @param countedMinor The amount that this entry deducts from the refundable balance.
     * @param inDoubt Whether an unverified report from the provider contradicts {@code state}.
     */
    record Entry(
            long id,
            String kind,
            String reference,
            String state,
            @Nullable Long amountMinor,
            @Nullable String currency,
            long countedMinor,
            @Nullable String operationKey,
            String source,
            boolean inDoubt,
            @Nullable Instant since) {

        static Entry of(PaymentBooks.OutflowEntry entry) {
            Outflow outflow = entry.outflow();
            Money amount = outflow.amount();
            return new Entry(
                    entry.id(),
                    outflow.kind().word(),
                    outflow.reference(),
                    outflow.state().word(),
                    amount == null ? null : amount.minor(),
                    amount == null ? null : amount.currency(),
                    entry.countedMinor(),
                    entry.operationKey(),
                    outflow.source().word(),
                    outflow.status().hasContradictingHint(),
                    outflow.countedAt());
        }
    }

    /**
     * An open dispute.
     *
     * @param amountMinor The disputed amount. Null if the provider did not report it.
     * @param currency The currency. Null if the provider did not report it.
     * @param since When the latest report about the dispute arrived.
     */
    record OpenDispute(
            String id, @Nullable Long amountMinor, @Nullable String currency, Instant since) {
        static OpenDispute of(ReviewState.OpenDispute open) {
            Money amount = open.amount();
            return new OpenDispute(
                    open.id(),
                    amount == null ? null : amount.minor(),
                    amount == null ? null : amount.currency(),
                    open.since());
        }
    }

    /** An issue with a payment that needs an operator's decision, such as a customer who may have been refunded twice. */
    record Case(
            long id,
            String reason,
            @Nullable String operationKey,
            @Nullable Long outflow,
            long amountMinor,
            Instant since,
            boolean accepted) {

        static Case of(ReviewState.StoredCase stored) {
            return new Case(
                    stored.id(),
                    stored.reason().word(),
                    stored.operationKey(),
                    stored.outflow(),
                    stored.amountMinor(),
                    stored.since(),
                    stored.accepted());
        }
    }
}
