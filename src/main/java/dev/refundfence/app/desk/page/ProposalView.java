package dev.refundfence.app.desk.page;

import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.report.RefundDetails.ResolutionRow;
import dev.refundfence.engine.review.rules.ReviewState;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReportedRefund.Status;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One operator's decision about a refund or a payment that awaits a second operator's approval, with the warnings for that approver.
 *
 * @param outflow the refund, chargeback or transfer that the decision is about; null if it names none
 * @param contradictsProof whether the decision confirms an outflow that the provider last reported as failed, or dismisses one that the
 *     provider last reported otherwise
 * @param mayBeCountedTwice whether the decision confirms an outflow that the calling service reported, such as a lost dispute, although
 *     another report contradicts that outflow
 * @param outdated whether the facts have changed since it was proposed, so that its approval would be rejected
 */
public record ProposalView(
        ResolutionRow proposal,
        @Nullable Outflow outflow,
        boolean contradictsProof,
        boolean mayBeCountedTwice,
        boolean outdated) {

    public static ProposalView of(ResolutionRow proposal, ReviewState reviewState) {
        Resolution resolution = proposal.resolution();
        Optional<Outflow> named = reviewState.outflows().stream()
                .map(PaymentBooks.OutflowEntry::outflow)
                .filter(outflow -> Objects.equals(proposal.outflow(), outflow.id()))
                .findAny();
        return new ProposalView(
                proposal,
                named.orElse(null),
                named.filter(outflow -> contradictsProof(resolution, outflow)).isPresent(),
                named.filter(outflow -> mayBeCountedTwice(resolution, outflow)).isPresent(),
                !Objects.equals(reviewState.proposal(), proposal.id()));
    }

    /** The approver pays nothing: the manual payout was recorded with the proposal, and its proposer sends the money. */
    public String wording() {
        return Labels.wording(proposal.resolution(), proposal.effectKind() == MoneyEffect.SEND);
    }

    /** Whether the decision closes a refund as covered by other money, which may leave a part of it unpaid. */
    public boolean isAlreadyPaid() {
        return proposal.resolution() == Resolution.ALREADY_PAID;
    }

    static boolean contradictsProof(Resolution resolution, Outflow outflow) {
        Status proven = outflow.status().proven();
        return proven != null
                && !isContradictedCallerReport(outflow)
                && resolution == (proven == Status.FAILED ? Resolution.CONFIRM_OUTFLOW : Resolution.DISMISS_OUTFLOW);
    }

    static boolean mayBeCountedTwice(Resolution resolution, Outflow outflow) {
        return resolution == Resolution.CONFIRM_OUTFLOW && isContradictedCallerReport(outflow);
    }

    private static boolean isContradictedCallerReport(Outflow outflow) {
        return outflow.source() == ReportSource.CALLER && outflow.status().hasContradictingHint();
    }
}
