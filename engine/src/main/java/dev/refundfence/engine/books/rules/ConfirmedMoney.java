package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.InBatch;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.OutflowKind;
import java.util.List;

/**
 * The money in spite of which a batch's line was confirmed (docs/explanation/batches.md). Pure and immutable.
 *
 * <p>For example, the preview warns that 30.00 have left the payment of a line of 30.00, and the approver confirms the line. Those 30.00
 * then send it to no review, and open no case. Another 30.00 that leave after the upload do both. So does a dispute of any age.
 */
record ConfirmedMoney(PaymentBooks books) {

    /** Whether the refund and the outflow are for two debts, by a confirmation. */
    boolean separates(Refund refund, Outflow outflow) {
        Refund paid = outflow.paysRefundId() == null ? null : books.findRefund(outflow.paysRefundId());
        return wasShownFor(refund, outflow)
                || (paid != null
                        && paid.matchesSendAndNeverEndedUnpaid(outflow, books.countedMinor(outflow))
                        && books.unreversedOutflowsOf(paid).size() == 1
                        && separates(refund, paid));
    }

    /** Whether the two refunds are for two debts, by a confirmation of either. */
    boolean separates(Refund one, Refund other) {
        return wasShownFor(one, other) || wasShownFor(other, one);
    }

    private boolean wasShownFor(Refund line, Refund other) {
        InBatch batch = line.batch();
        if (batch == null
                || batch.confirmedOutsideMinor() == null
                || !other.acceptedAt().isBefore(batch.uploadedAt())) {
            return false;
        }
        List<Outflow> payouts = books.unreversedOutflowsOf(other);
        return !other.endedUnpaid()
                || (!payouts.isEmpty() && payouts.stream().allMatch(payout -> wasShownFor(line, payout)));
    }

    private boolean wasShownFor(Refund line, Outflow outflow) {
        InBatch batch = line.batch();
        Long shownMinor = batch == null ? null : batch.confirmedOutsideMinor();
        if (batch == null || shownMinor == null || outflow.kind() == OutflowKind.DISPUTE || !outflow.lowersBalance()) {
            return false;
        }
        if (outflow.paysRefundId() != null) {
            // A refund that has ended unpaid, and was paid after all, may be the very one that this line replaces.
            Refund paid = books.findRefund(outflow.paysRefundId());
            return paid != null
                    && paid.id() != line.id()
                    && (paid.isReportedToCallerAsPaid() || !paid.endedUnpaid())
                    && outflow.learntAt().isBefore(batch.uploadedAt());
        }
        return outflow.learntAt().isBefore(batch.uploadedAt())
                || (outflow.mayHaveBeenInTotalAt(batch.uploadedAt()) && everCountedOutsideMinor() <= shownMinor);
    }

    // The check stores nothing, so of a payment that was not registered it has kept only the provider's refunded sum.
    // The read before the send then finds the refunds themselves. Those that have come back count too, so that a new
    // refund cannot take their place in the sum.
    private long everCountedOutsideMinor() {
        return books.sumCountedMinor(outflow ->
                outflow.kind() == OutflowKind.REFUND && outflow.paysRefundId() == null && outflow.countedAt() != null);
    }
}
