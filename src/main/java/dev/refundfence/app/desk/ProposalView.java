package dev.refundfence.app.desk;

import dev.refundfence.core.Worded;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.store.query.RefundDetails.ResolutionRow;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ReviewState;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A proposed decision about a refund or a payment, with the warnings for its approver.
 *
 * @param outflow the movement of money that the proposal names; null if it names none
 * @param contradictsProof whether it confirms an outflow that the provider last reported as failed, or dismisses one
 *     that the provider did not
 * @param mayBeCountedTwice whether it confirms a loss that the caller has reported, although another report contradicts
 *     that loss
 * @param outdated whether the facts have changed since it was proposed, so that its approval would be refused
 */
record ProposalView(
        ResolutionRow proposal,
        @Nullable Outflow outflow,
        boolean contradictsProof,
        boolean mayBeCountedTwice,
        boolean outdated) {

    static ProposalView of(ResolutionRow proposal, ReviewState standing) {
        Resolution resolution = Worded.parse(Resolution.class, proposal.resolution());
        Optional<Outflow> named = Stream.concat(standing.outflows().stream(), standing.suspects().stream())
                .map(PaymentBooks.OutflowEntry::outflow)
                .filter(outflow -> Objects.equals(proposal.outflow(), outflow.id()))
                .findAny();
        boolean isShopsLossInDoubt = named.filter(outflow -> outflow.source() == Outflow.Source.CALLER
                        && outflow.status().hasContradictingHint())
                .isPresent();
        return new ProposalView(
                proposal,
                named.orElse(null),
                !isShopsLossInDoubt
                        && named.map(outflow -> outflow.status().proven())
                                .filter(proven -> resolution
                                        == (proven == Status.FAILED
                                                ? Resolution.CONFIRM_OUTFLOW
                                                : Resolution.DISMISS_OUTFLOW))
                                .isPresent(),
                isShopsLossInDoubt && resolution == Resolution.CONFIRM_OUTFLOW,
                !Objects.equals(standing.proposal(), proposal.id()));
    }
}
