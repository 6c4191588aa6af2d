package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute.Status;
import dev.refundfence.provider.ReportedRefund;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The lost disputes that callers report. Each is an {@link Outflow}, which stops counting once the provider's chargeback with the same ID
 * counts. Under two IDs, one dispute looks like two, so such a report is rejected if we can foresee that, and otherwise flagged.
 */
public final class CallerChargebacks {

    private CallerChargebacks() {}

    /** A report was rejected, because its dispute would be counted twice. The message tells the caller the fix. */
    public static final class ConflictException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private ConflictException(String problemAndFix) {
            super(
                    "lost_dispute_id: " + problemAndFix
                            + ". If this is a different dispute, which the provider will not report, set separate_dispute to true");
        }
    }

    /** Throws a {@link ConflictException} if the provider has reported, or will report, this payment's disputes under other IDs. */
    public static void requireNoConflict(LockedPayment payment, String disputeId, ProviderDirectory providers) {
        PaymentsRecord row = payment.row;
        Set<String> knownIds = new TreeSet<>(chargebackIdsOfOthers(payment));
        DisputeReports.findGroupedByDispute(payment.tx, row)
                .forEach(reports -> knownIds.add(reports.getFirst().getDisputeId()));
        boolean isRepeat = payment.tx.fetchExists(
                OUTFLOWS,
                Outflows.hasReference(
                        row.getProvider(), row.getProviderAccount(), OutflowKind.DISPUTE, reference(row, disputeId)));
        if (isRepeat || knownIds.contains(disputeId)) {
            return;
        }
        if (!knownIds.isEmpty()) {
            throw new ConflictException("this payment already has the dispute " + String.join(" and ", knownIds)
                    + " from " + row.getProvider()
                    + ", and a second ID would count the chargeback twice. Use the provider's ID, or omit this report");
        }
        if (!providers.acceptsDisputeId(row.getProvider(), disputeId)) {
            throw new ConflictException(
                    row.getProvider()
                            + " reports its disputes to us, and a second ID would count the chargeback twice. Use the provider's ID, or omit this report");
        }
    }

    /**
     * Deducts the lost dispute from the balance, unless the provider's chargeback with that ID is deducted already. Returns whether the
     * caller's report is new or its amount has increased.
     *
     * <p>If operators dismissed the loss and the caller reports it again, it is deducted again as unconfirmed, because the same dispute
     * may have been lost a second time.
     */
    public static boolean store(LockedPayment payment, String disputeId, Money lost) {
        PaymentsRecord row = payment.row;
        String reference = reference(row, disputeId);
        boolean isCounted = tryCountUnderProvidersId(payment, reference, lost, null);
        Origin origin = payment.origin(ReportSource.CALLER, Origin.Grade.LATEST_PROOF, false);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(payment.tx, origin, OutflowKind.DISPUTE, reference);
        Money storedAmount = outflow.outflow().amount();
        boolean isNewOrHigher = storedAmount == null || storedAmount.minor() < lost.minor();
        if (isNewOrHigher) {
            outflow.setAmount(lost);
        }
        if (isCounted) {
            // The row counts nothing, but shows that a later report is a repeat.
            outflow.setPayment(row);
            outflow.setStatus(OutflowStatus.NONE);
        } else if (storedAmount == null) {
            var loss = new ReportedRefund(
                    reference, List.of(row.getProviderPaymentId()), lost, Status.LOST.toOutflowStatus());
            outflow.applyReport(loss, origin, null);
        } else if (!outflow.outflow().lowersBalance()) {
            outflow.setStatusAfterHint(
                    OutflowStatus.NONE.afterHint(ReportedRefund.Status.SUCCEEDED, false, false, outflow.now()));
        }
        outflow.save();
        if (!isCounted && storedAmount == null && hasWinOrLossFromOthers(payment)) {
            Outflows.flagCallerReportedChargebacks(payment);
        }
        return isNewOrHigher;
    }

    /** Call this after the provider, a settlement file or operators have reported a win or a loss. */
    public static void compareWithOtherReports(LockedPayment payment) {
        for (Outflow loss : payment.books().outflows()) {
            if (loss.isCallerReportedChargeback()
                    && loss.lowersBalance()
                    && tryCountUnderProvidersId(payment, loss.reference(), loss.amount(), loss.countedAt())) {
                LockedOutflow replaced = LockedOutflow.lock(payment.tx, loss.id());
                replaced.setStatus(OutflowStatus.NONE);
                replaced.save();
            }
        }
        Outflows.flagCallerReportedChargebacks(payment);
    }

    /**
     * Lets the chargeback with the caller's ID take the place of the caller's report, if there is one. The provider's amount replaces the
     * caller's. A settlement line is unconfirmed, so it must have the caller's amount, and the two reports then confirm it.
     *
     * @param countedAt since when the caller's report has counted, because operators may have closed a refund for it; null if it is new
     */
    private static boolean tryCountUnderProvidersId(
            LockedPayment payment, String callersReference, @Nullable Money lost, @Nullable Instant countedAt) {
        Outflow same = payment.books().outflows().stream()
                .filter(other -> other.kind() == OutflowKind.DISPUTE && other.lowersBalance())
                .filter(other -> reference(payment.row, other.reference()).equals(callersReference))
                .filter(other -> other.isConfirmed() || (lost != null && lost.equals(other.amount())))
                .findFirst()
                .orElse(null);
        if (same == null) {
            return false;
        }
        LockedOutflow chargeback = LockedOutflow.lock(payment.tx, same.id());
        if (!same.isConfirmed()) {
            chargeback.setStatus(
                    new OutflowStatus(OutflowState.CONFIRMED, ReportedRefund.Status.SUCCEEDED, false, null));
        }
        if (countedAt != null) {
            chargeback.backdateTo(countedAt);
        }
        chargeback.save();
        return true;
    }

    private static boolean hasWinOrLossFromOthers(LockedPayment payment) {
        return !chargebackIdsOfOthers(payment).isEmpty()
                || DisputeReports.findGroupedByDispute(payment.tx, payment.row).stream()
                        .anyMatch(reports -> DisputeReports.currentStatus(reports) == Status.WON);
    }

    private static List<String> chargebackIdsOfOthers(LockedPayment payment) {
        return payment.tx
                .select(OUTFLOWS.REFERENCE)
                .from(OUTFLOWS)
                .where(
                        Outflows.ofPayment(payment.row.getCaller(), payment.row.getPaymentId()),
                        OUTFLOWS.KIND.eq(OutflowKind.DISPUTE),
                        OUTFLOWS.SOURCE.ne(ReportSource.CALLER))
                .fetch(OUTFLOWS.REFERENCE);
    }

    /** A caller's dispute IDs are unique only within a payment. The prefix prevents a collision with a provider's ID. */
    private static String reference(PaymentsRecord payment, String disputeId) {
        return "caller:" + disputeId + "@" + payment.getCaller() + "/" + payment.getPaymentId();
    }
}
