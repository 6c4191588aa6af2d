package dev.refundfence.engine.evidence;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.CallerChargebacks;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores dispute reports from providers, settlement files and callers. Each report is handled in one transaction, which locks the payment,
 * stores the report, and holds or releases the payment's unsent refunds. Every method is idempotent.
 */
public final class DisputeInbox {
    private final Transactions transactions;
    private final ProviderDirectory providers;

    public DisputeInbox(Transactions transactions, ProviderDirectory providers) {
        this.providers = providers;
        this.transactions = transactions;
    }

    /**
     * Sets or clears the caller's own flag that the payment is disputed. A dispute that the provider reports as open stays open. Returns
     * the updated payment; empty if this caller has no such payment.
     */
    public Optional<StoredPayment> setDisputed(Caller caller, String paymentId, boolean disputed) {
        return changePayment(caller, paymentId, payment -> Disputes.setDisputedByCaller(payment, disputed));
    }

    /**
     * Lowers the payment's refundable balance by a dispute that the caller reports as lost. Only two operators together can undo that. If a
     * {@code disputeId} is reported again, its highest amount is kept. Returns the updated payment; empty if this caller has no such
     * payment.
     *
     * @param disputeId has the same format as an operation key
     * @param lostMinor a positive amount in the payment's currency; null for the whole payment
     * @param disputed the new value for {@link #setDisputed}. A repeat of a known loss never clears that flag, because the caller may have
     *     set it since for another dispute
     * @throws CallerChargebacks.ConflictException if the provider reports the payment's disputes under other IDs
     */
    public Optional<StoredPayment> reportLoss(
            Caller caller, String paymentId, String disputeId, @Nullable Long lostMinor, boolean disputed) {
        return changePayment(caller, paymentId, payment -> {
            CallerChargebacks.requireNoConflict(payment, disputeId, providers);
            storeLoss(payment, disputeId, lostMinor, disputed);
        });
    }

    /** Like {@link #reportLoss}, for a dispute that the caller says is none of those that the provider reports. */
    public Optional<StoredPayment> reportSeparateLoss(
            Caller caller, String paymentId, String disputeId, @Nullable Long lostMinor, boolean disputed) {
        return changePayment(caller, paymentId, payment -> storeLoss(payment, disputeId, lostMinor, disputed));
    }

    private static void storeLoss(LockedPayment payment, String disputeId, @Nullable Long lostMinor, boolean disputed) {
        var lost = new Money(
                Objects.requireNonNullElse(lostMinor, payment.row().getCapturedMinor()),
                payment.row().getCurrency());
        if (CallerChargebacks.store(payment, disputeId, lost) || disputed) {
            payment.setMarkedDisputed(disputed);
        }
    }

    private Optional<StoredPayment> changePayment(Caller caller, String paymentId, Consumer<LockedPayment> change) {
        return transactions.write(tx -> Optional.ofNullable(
                        PaymentLocks.lock(tx, caller.value(), PaymentTables.storedId(tx, caller.value(), paymentId)))
                .filter(payment -> !PaymentTables.toPayment(payment.row()).isMovedAway())
                .map(payment -> {
                    change.accept(payment);

                    return payment.snapshot();
                }));
    }

    /**
     * Stores a dispute webhook. If it does not identify a payment, it is applied to the payment identified by an earlier or later webhook
     * of the same dispute. Returns whether a registered payment was updated, which is false for a duplicate webhook.
     */
    boolean storeEvent(String provider, String account, Dispute event) {
        return transactions.write(tx -> {
            boolean identifiesPayment = !event.providerPaymentIds().isEmpty();
            List<String> ids = identifiesPayment
                    ? event.providerPaymentIds()
                    : DisputeReports.paymentIds(tx, provider, account, event.id());
            PaymentLocks.lock(tx, provider, account, ids);
            // To prevent deadlocks, a transaction waits for a payment only if that is its first lock. Saving the report
            // locks the
            // report's row, so count that as the first lock even if no payment was locked above.
            tx.noteLockAndMayWait();
            if (!identifiesPayment) {
                ids = DisputeReports.saveWithoutPayment(tx, provider, account, event);
            }
            var withPayment = new Dispute(event.id(), ids, event.status(), event.amount(), event.reportedAt());
            boolean applied = storeUnderEachPaymentId(tx, provider, account, withPayment);
            for (Dispute earlier : identifiesPayment
                    ? DisputeReports.findWithoutPayment(tx, provider, account, event)
                    : List.<Dispute>of()) {
                applied |= storeUnderEachPaymentId(tx, provider, account, earlier);
            }

            return applied;
        });
    }

    private static boolean storeUnderEachPaymentId(Tx tx, String provider, String account, Dispute event) {
        boolean applied = false;
        for (String id : new TreeSet<>(event.providerPaymentIds())) {
            applied |= Disputes.storeAndApplyReport(tx, new Payment.ProviderRef(provider, account, id), event, false);
        }
        return applied;
    }

    /**
     * Stores a dispute that we fetched from the provider, in a call that lasted {@code took}. Returns whether a registered payment was
     * updated.
     */
    boolean storeFromPaymentRead(String provider, String account, Dispute shown, Duration took) {
        return transactions.write(tx -> {
            PaymentLocks.lock(tx, provider, account, shown.providerPaymentIds());
            boolean applied = false;
            for (String id : new TreeSet<>(shown.providerPaymentIds())) {
                var at = new Payment.ProviderRef(provider, account, id);
                applied |= !Disputes.readAgainIfOutdated(tx, at, shown, took)
                        && Disputes.storeAndApplyReport(tx, at, shown, true);
            }

            return applied;
        });
    }

    /**
     * Lowers the payment's balance by a chargeback in a settlement file, until the provider or two operators confirm or refute it. The
     * status of {@code chargeback} is {@code FAILED} if the file shows that the chargeback was reversed.
     */
    public void storeChargeback(String provider, String account, ReportedRefund chargeback) {
        // failureIsFinal is false, because a chargeback that was reversed can be made again.
        var origin = new Origin(provider, account, ReportSource.SETTLEMENT, Origin.Grade.HINT, false);
        transactions.write(tx -> {
            PaymentLocks.lock(tx, provider, account, chargeback.providerPaymentIds());
            LockedOutflow outflow =
                    LockedOutflow.lockOrAdd(tx, origin, OutflowKind.DISPUTE, chargeback.providerRefundId());
            boolean isReversal = chargeback.status() == ReportedRefund.Status.FAILED;
            // Operators have dismissed an earlier chargeback of this dispute. A dismissed line is filtered out before
            // it gets here, so this line is a further chargeback, which lowers the balance again.
            if (outflow.row().getOverruled() && !outflow.outflow().lowersBalance() && !isReversal) {
                outflow.setStatus(OutflowStatus.NONE);
            }
            Disputes.applySettlementLine(tx, outflow, origin, chargeback);
            outflow.setStatusAfterHint(outflow.outflow().status().afterChargebackLine(outflow.now()));
            boolean saved = OutflowRecorder.saveOutflow(tx, null, outflow, "failed");
            LockedPayment payment = outflow.payment();
            if ((saved || isReversal) && payment != null) {
                CallerChargebacks.compareWithOtherReports(payment);
                // The file reverses a chargeback that does not lower our balance: we may have missed the loss, or the
                // ID is wrong. Fetch the payment from the provider to find out.
                if (isReversal && !outflow.outflow().lowersBalance()) {
                    PaymentReads.requestAndStopSends(payment);
                }
            }
            return saved;
        });
    }
}
