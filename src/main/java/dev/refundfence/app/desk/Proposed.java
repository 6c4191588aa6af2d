package dev.refundfence.app.desk;

import dev.refundfence.refund.PaymentBooks;
import dev.refundfence.store.query.RefundDetails.Resolved;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.Standing;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A waiting proposal about a refund or a payment, as its approver sees it.
 *
 * @param outflow the outflow that it names, in plain words; empty if it names none
 * @param outdated whether its facts have changed, so that its approval would be refused
 */
record Proposed(Resolved proposal, Choice choice, String effect, String outflow, boolean outdated) {

    /** {@code amount}: the refund's, as it is shown; empty for a payment. */
    static Proposed of(Resolved proposal, Standing standing, String amount, Reader reader) {
        Stream<PaymentBooks.Entry> known = Stream.concat(standing.outflows().stream(), standing.suspects().stream());
        return new Proposed(
                proposal,
                Choice.of(Resolution.of(proposal.resolution()), amount, true),
                Words.effect(proposal.effect(), reader),
                known.filter(outflow -> Objects.equals(proposal.outflow(), outflow.id()))
                        .map(outflow -> Words.outflow(outflow, reader))
                        .findAny()
                        .orElse(""),
                !Objects.equals(standing.proposal(), proposal.id()));
    }
}
