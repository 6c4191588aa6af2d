package dev.refundfence.app.reviews;

import dev.refundfence.app.operator.ReviewService;
import dev.refundfence.core.Money;
import dev.refundfence.http.Problem;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ReviewState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The facts that an operator decides on. Amounts are in minor units.
 *
 * @param version A digest of these facts, and of the refund's state, attempt and evidence. A proposal repeats it.
 * @param choices The resolutions that apply, the safest first. Only one that would be refused
 *     now has a code and a detail.
 * @param outflows The outflows that pay the refund, or all of the payment (see docs/explanation/outflows.md).
 * @param suspects Other outflows that may be for the same debt.
 * @param laterRefunds The keys of other refunds that may be for the same debt.
 * @param disputed Whether the caller has marked the payment as disputed, or it has an open dispute.
 * @param openDisputes The disputes that the provider reports as open.
 * @param cases The cases of the refund, or all of the payment.
 * @param proposal The id of the proposal that can be approved now.
 * @param effect What its approval must repeat. For {@code send} it also names the payment's other money, and changes with that.
 */
record ReviewStateAnswer(
        String version,
        List<Choice> choices,
        List<Entry> outflows,
        List<Entry> suspects,
        List<String> laterRefunds,
        boolean disputed,
        List<OpenDispute> openDisputes,
        List<Case> cases,
        @Nullable Long proposal,
        @Nullable String effect) {

    static ReviewStateAnswer of(ReviewState standing) {
        return new ReviewStateAnswer(
                standing.version(),
                standing.choices().stream().map(Choice::of).toList(),
                standing.outflows().stream().map(Entry::of).toList(),
                standing.suspects().stream().map(Entry::of).toList(),
                standing.laterRefunds(),
                standing.disputed(),
                standing.openDisputes().stream().map(OpenDispute::of).toList(),
                standing.cases().stream().map(Case::of).toList(),
                standing.proposal(),
                standing.effect());
    }

    /** A resolution that applies. {@code code} and {@code detail} say why it would be refused now; null if it is allowed. */
    record Choice(
            String resolution,
            boolean needsApproval,
            @Nullable String code,
            @Nullable String detail) {

        static Choice of(ReviewState.Choice choice) {
            ResolutionAnswer.Refused obstacle = choice.obstacle();
            Problem problem =
                    obstacle == null ? null : ReviewService.problem(obstacle).problem();
            return new Choice(
                    choice.resolution().word(),
                    choice.needsApproval(),
                    problem == null ? null : problem.code(),
                    problem == null ? null : problem.detail());
        }
    }

    /** An outflow. {@code amountMinor} and {@code currency} are null while unknown. */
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

    /** {@code amountMinor} and {@code currency} are null if the provider named none. {@code since}: when its newest report came. */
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

    /** A case: money that has left the payment, or may have, and needs a decision. */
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
