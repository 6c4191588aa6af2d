package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A payment's money as a batch sees it: the refunds and outflows that are not the batch's own (docs/explanation/batches.md). Pure and
 * immutable.
 *
 * <p>For example, the preview shows a line of 30.00, and the caller then refunds those 30.00 singly. The {@link #fingerprint} differs, so
 * the line is not paid. It also differs if one refund of 30.00 fails and another is paid, although the balance is the same.
 *
 * @param books with every refund loaded
 * @param uploadedAt when the batch was uploaded, by the database's clock
 */
public record SeenMoney(PaymentBooks books, long batchId, Instant uploadedAt) {

    /** 32 hex digits. They stay the same when an open refund succeeds, and while a dispute is open. */
    public String fingerprint() {
        Stream<String> refunds = otherRefunds().map(refund -> "refund " + refund.id());
        Stream<String> outflows = otherOutflows()
                .filter(outflow -> outflow.lowersBalance() && !isOldButNewlyFound(outflow))
                .map(outflow -> "outflow " + outflow.id() + " " + books.countedMinor(outflow));
        return Sha256.hex(Stream.concat(refunds, outflows).toList().toString()).substring(0, 32);
    }

    /**
     * Replaces the fingerprint for a payment that was not registered at the check. Its registration brings in what was reported earlier,
     * and that is no change. A refund that has come back always is one, because "all that is left" may have been counted without it.
     */
    public boolean hasChangedSince(long newestRefundIdAtCheck) {
        return hasRefundAfter(newestRefundIdAtCheck)
                || otherOutflows()
                        .anyMatch(outflow -> outflow.lowersBalance()
                                ? !outflow.wasPaidOrKnownBefore(uploadedAt)
                                : outflow.kind() == OutflowKind.REFUND && outflow.countedAt() != null);
    }

    /** Whether another refund is open or paid that is newer than the one with this id. */
    private boolean hasRefundAfter(long refundId) {
        return otherRefunds().anyMatch(refund -> refund.id() > refundId);
    }

    /**
     * Whether the preview must warn that a new line may be paid already: money has left since the line may first have been asked for, or
     * {@link SameDebt} would stop its send for money that a confirmation can cover. For example, a line of 30.00 was set aside because
     * support had paid 20.00 and 10.00. The next preview must warn, although neither amount is the line's.
     *
     * @param firstAskedAt see {@link PaymentBooks.InBatch#firstAskedAt}
     */
    public boolean mayHavePaid(long amountMinor, boolean isAll, boolean byOperator, @Nullable Instant firstAskedAt) {
        Refund line = unsentLine(amountMinor, isAll, byOperator, firstAskedAt);
        PaymentBooks withLine = books.with(line);
        Instant first = withLine.firstRequestedAt(line);
        SameDebt sameDebt = withLine.sameDebt(line);
        return ((first.isBefore(uploadedAt) || books.firstRefusedAt() != null) && hasMoneyLeftSince(first))
                || !sameDebt.refunds(SameDebt.Verdict.LIKELY).isEmpty()
                || sameDebt.outflows(SameDebt.Verdict.LIKELY).stream()
                        .anyMatch(outflow -> outflow.lowersBalance() && outflow.kind() != OutflowKind.DISPUTE);
    }

    private boolean hasMoneyLeftSince(Instant time) {
        return otherRefunds().anyMatch(refund -> refund.requestedAt().isAfter(time))
                || otherOutflows().anyMatch(outflow -> outflow.lowersBalance() && !outflow.predates(time));
    }

    /** The refund that the line would become. It is newer than all others, and its approver is shown those. */
    private Refund unsentLine(long amountMinor, boolean isAll, boolean byOperator, @Nullable Instant firstAskedAt) {
        long id = Long.MAX_VALUE;
        var batch = new PaymentBooks.InBatch(batchId, uploadedAt, firstAskedAt, null);
        return new Refund(
                id,
                "",
                amountMinor,
                uploadedAt,
                id - 1,
                RefundState.READY,
                byOperator,
                false,
                false,
                null,
                false,
                false,
                false,
                null,
                batch,
                isAll,
                false);
    }

    // Example: the read before the send of line 1 finds last year's goodwill of 5.00. No money has moved since the
    // check, so line 2 goes on. The checks before its send still stop it if that refund may be its debt.
    private boolean isOldButNewlyFound(Outflow outflow) {
        return !outflow.learntAt().isBefore(uploadedAt) && outflow.predates(uploadedAt);
    }

    private Stream<Refund> otherRefunds() {
        return books.refunds().stream().filter(refund -> isOpenOrPaid(refund) && !isOwn(refund));
    }

    // An open dispute is left out, because a win brings its money back. The line is accepted and held meanwhile.
    private Stream<Outflow> otherOutflows() {
        return books.outflows().stream()
                .filter(outflow ->
                        outflow.kind() != OutflowKind.DISPUTE || (outflow.isConfirmed() && !outflow.isPending()))
                .filter(outflow -> {
                    Refund refund = outflow.paysRefundId() == null ? null : books.findRefund(outflow.paysRefundId());
                    return refund == null || !(isOwn(refund) || isOpenOrPaid(refund));
                });
    }

    private boolean isOwn(Refund refund) {
        return refund.batch() != null && refund.batch().id() == batchId;
    }

    private static boolean isOpenOrPaid(Refund refund) {
        return !refund.state().isClosed() || refund.isReportedToCallerAsPaid();
    }
}
