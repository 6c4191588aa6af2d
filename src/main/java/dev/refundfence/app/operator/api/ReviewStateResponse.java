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
 * The facts about a refund or payment that an operator decides on. Amounts are in minor units.
 *
 * @param version A digest of these facts, and of the refund's state, attempt and evidence. A decision must quote it, and is rejected if it
 *     has changed.
 * @param choices The decisions that apply, the safest first. Those that would be rejected now have a code and a detail.
 * @param outflows The money paid back to the customer (refunds, chargebacks, transfers) for this refund, or all of a payment's (see
 *     docs/explanation/outflows.md).
 * @param externalMoney The money that may already have paid the customer for this refund. It is empty for a payment.
 * @param disputed Whether the caller has marked the payment as disputed, or it has an open dispute.
 * @param openDisputes The disputes that the provider reports as open.
 * @param cases The questions for operators about this refund's money. A payment shows all of its questions.
 * @param proposal The id of the proposed decision that a second operator can approve now.
 * @param effect A text that says what the proposed decision does; the approval must quote it. For {@code send} it also names what else was
 *     paid back from the payment, and changes with that.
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
     * What has left the payment or is reserved to leave, apart from the requester's own refunds (see docs/explanation/duplicates.md).
     *
     * @param outflows The confirmed refunds, chargebacks and manual payouts, followed by those that await confirmation.
     * @param openRefunds The operation keys of other requesters' open refunds.
     * @param totalMinor The sum of the confirmed outflows and the open refunds.
     * @param seenMinor How much external money the requester or operators have already seen.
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

    /** A decision that an operator can choose. {@code code} and {@code detail} say why it would be rejected now; null if it is allowed. */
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
     * One refund, chargeback or transfer to the customer. {@code amountMinor} and {@code currency} are null while unknown. It lowers the
     * refundable amount by {@code countedMinor}. {@code inDoubt}: a report that is not checked yet contradicts its state.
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
     * An open dispute. {@code amountMinor} and {@code currency} are null if the provider named none. {@code since}: when its newest report
     * came.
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

    /** A question about a payment's money that an operator must answer, such as whether the customer was paid twice. */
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
