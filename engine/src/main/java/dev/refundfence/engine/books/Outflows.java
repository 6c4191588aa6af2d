package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.OwnRefund;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.WebhookMessage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Queries and inserts rows of {@code outflows} (see {@link Outflow}). Existing rows are changed through {@link LockedOutflow}.
 *
 * <p>An <em>unexplained</em> outflow is an amount that the provider says has left the payment, without identifying a refund or dispute.
 */
public final class Outflows {

    private Outflows() {}

    public static Condition hasReference(String provider, String account, OutflowKind kind, String reference) {
        return ofAccount(provider, account, kind).and(OUTFLOWS.REFERENCE.eq(reference));
    }

    public static Condition ofAccount(String provider, String account, OutflowKind kind) {
        return OUTFLOWS.PROVIDER
                .eq(provider)
                .and(OUTFLOWS.PROVIDER_ACCOUNT.eq(account))
                .and(OUTFLOWS.KIND.eq(kind));
    }

    public static Condition ofPayment(String caller, String paymentId) {
        return OUTFLOWS.CALLER.eq(caller).and(OUTFLOWS.PAYMENT_ID.eq(paymentId));
    }

    /** Finds a refund by its provider refund ID, without a lock. Returns null if no such refund was ever reported. */
    public static @Nullable OutflowsRecord findRefund(Tx tx, String provider, String account, String id) {
        return tx.fetchOne(OUTFLOWS, hasReference(provider, account, OutflowKind.REFUND, id));
    }

    /** Whether the outflow's {@code job_id} can be trusted. False if it comes only from an unverified settlement line or operator entry. */
    public static boolean isRefundLinkTrusted(OutflowsRecord row) {
        return row.getProven() != null
                || row.getBookedAt() != null
                || row.getAssigned()
                || !toOutflow(row).source().isSettlementFileOrOperator();
    }

    static boolean identifiesAnotherRegisteredPayment(
            Tx tx, OutflowsRecord row, List<String> providerPaymentIds, String caller, String paymentId) {
        return tx.fetchExists(
                PAYMENTS,
                PAYMENTS.PROVIDER.eq(row.getProvider()),
                PAYMENTS.PROVIDER_ACCOUNT.eq(row.getProviderAccount()),
                PAYMENTS.PROVIDER_PAYMENT_ID.in(providerPaymentIds),
                PaymentTables.isPayment(caller, paymentId).not());
    }

    /** A provider may have two IDs for a payment. If a settlement line gives only one, the payment may be registered under the other. */
    static boolean mayLackSecondPaymentId(ReportSource source, List<String> providerPaymentIds) {
        return source == ReportSource.SETTLEMENT && providerPaymentIds.size() == 1;
    }

    public static List<String> paymentIds(OutflowsRecord row) {
        return Stream.of(row.getProviderPaymentId(), row.getOtherPaymentId())
                .filter(Objects::nonNull)
                .toList();
    }

    public static Outflow toOutflow(OutflowsRecord row) {
        OutflowStatus.OpenHint hint = row.getHint() == null
                ? null
                : new OutflowStatus.OpenHint(
                        row.getHint(), row.getHintRefutable(), row.getHintedAt(), row.getDenials(), row.getOverdue());
        return new Outflow(
                row.getId(),
                row.getKind(),
                row.getReference(),
                row.getJobId(),
                row.getAssigned(),
                row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                new OutflowStatus(row.getState(), row.getProven(), row.getOverruled(), hint),
                row.getSource(),
                row.getWatched(),
                row.getCreatedNoLaterThan(),
                row.getCountedAt(),
                row.getConfirmedAt());
    }

    static void setStatus(OutflowsRecord row, OutflowStatus status) {
        OutflowStatus.OpenHint hint = status.openHint();
        row.setState(status.state());
        row.setProven(status.proven());
        row.setOverruled(status.overruled());
        row.setWatched(row.getWatched() || status.overruled());
        row.setHint(hint == null ? null : hint.reportedStatus());
        row.setHintRefutable(hint != null && hint.refutable());
        row.setHintedAt(hint == null ? null : hint.since());
        row.setDenials(hint == null ? 0 : hint.denials());

        row.setOverdue(hint != null && hint.overdue());
    }

    /** Clears {@code booked_at} on the outflow that was recorded as paying this refund. The refund must be locked. */
    public static void clearPayoutMarkOfRefund(Tx tx, OwnRefund job) {
        tx.update(OUTFLOWS)
                .setNull(OUTFLOWS.BOOKED_AT)
                .where(ofPayment(job.caller(), job.paymentId()), OUTFLOWS.JOB_ID.eq(job.id()))
                .and(OUTFLOWS.BOOKED_AT.isNotNull())
                .execute();
    }

    /**
     * Flags the lost disputes that only the caller has reported as possibly counted twice. For example, the caller reports a loss of 40.00,
     * and then the provider reports a loss of 40.00. That may be one dispute or two. No lookup can settle the question, so it eventually
     * goes to operators.
     */
    public static void flagCallerReportedChargebacks(LockedPayment payment) {
        for (Outflow loss : payment.books().outflows()) {
            if (loss.isCallerReportedChargeback() && loss.lowersBalance()) {
                LockedOutflow outflow = LockedOutflow.lock(payment.tx, loss.id());
                outflow.setStatusAfterHint(
                        outflow.outflow().status().afterHint(ReportedRefund.Status.FAILED, false, true, outflow.now()));
                outflow.save();
            }
        }
    }

    /**
     * Applies a report that money has left the payment, when the report does not identify a refund. For example, if the provider's refunded
     * total is 50.00 and our records show 30.00, the difference of 20.00 becomes an unexplained outflow.
     *
     * <p>If our records cover the total, sends stop until we have checked with the provider. Sends continue if the total only reflects
     * refunds that the provider has already confirmed, or the refund that we are sending right now.
     */
    public static void applyPaymentHint(LockedPayment locked, Origin origin, PaymentHint hint) {
        PaymentsRecord payment = locked.row;
        Money total = hint.refunded();
        if (total != null && total.minor() == 0) {
            PaymentReads.requestAndStopSends(locked);
            return;
        }
        Money unexplained = total;
        if (total != null && total.currency().equals(payment.getCurrency())) {
            if (payment.getOnlyOrdinaryRefunds()
                    && payment.getReservedMinor() == 0
                    && total.minor() == payment.getRefundedMinor()) {
                return;
            }
            PaymentBooks books = locked.books();
            unexplained = new Money(Math.min(books.unexplainedMinor(total.minor()), Money.MAX_MINOR), total.currency());
            if (unexplained.minor() == 0) {
                applyCoveredTotal(locked, books, total.minor());
                return;
            }
        }
        String reference = Outflow.unexplainedReference(payment.getProviderPaymentId(), hint.disputeId());
        recordUnexplainedOutflow(
                locked, hint.disputeId() == null ? origin : origin.with(ReportSource.BANK), reference, unexplained);
        if (origin.isProof() && payment.getDisputeOpen()) {
            reversePlaceholderDispute(locked);
        }
    }

    /**
     * Reverses the placeholder outflow of an unidentified dispute, once a webhook confirms an open or newly lost dispute. For example,
     * Adyen declines a refund of 30.00 as "disputed", and the chargeback webhook arrives an hour later. From then on the real dispute keeps
     * the refund on hold, and its result determines how much money has left. For providers that can be queried, a read of the payment does
     * this instead.
     */
    static void reversePlaceholderDispute(LockedPayment payment) {
        PaymentsRecord row = payment.row;
        String reference = Outflow.unexplainedReference(row.getProviderPaymentId(), PaymentHint.ANY_DISPUTE);
        Long id = payment.tx.fetchValue(
                OUTFLOWS.ID,
                hasReference(row.getProvider(), row.getProviderAccount(), OutflowKind.UNEXPLAINED, reference)
                        .and(OUTFLOWS.STATE.eq(OutflowState.REPORTED)));
        if (id != null) {
            reverse(payment.tx, id);
        }
    }

    private static void reverse(Tx tx, long id) {
        LockedOutflow outflow = LockedOutflow.lock(tx, id);
        outflow.setStatus(OutflowStatus.NONE);
        outflow.save();
    }

    /**
     * Handles a refunded total that our records fully cover. One of our refunds may still have been returned: the provider's total is then
     * lower than ours, or a new refund has made up the difference. Only the provider's list of refunds can show which.
     */
    private static void applyCoveredTotal(LockedPayment payment, PaymentBooks books, long totalMinor) {
        if (totalMinor == books.confirmedRefundedMinor() && !books.mayRefundedTotalChange()) {
            return;
        }
        // 500 refunds of one payment cause 500 webhooks, most with an outdated total. They must not stop the remaining
        // sends.
        if (books.hasOnlyOrdinaryRefunds() && totalMinor <= books.confirmedRefundedMinor()) {
            PaymentReads.scheduleInBackground(payment);
        } else {
            PaymentReads.requestForTotal(payment, books, totalMinor);
        }
    }

    /**
     * Checks the payment's refunded total in the provider's response to our send. For example, we refunded 10.00 earlier and have just sent
     * 30.00, but the provider's total is 70.00. Somebody else has refunded 30.00, which our checks before the send did not see. The
     * customer may have been paid twice for the same thing, so operators are alerted immediately.
     */
    public static void escalateUnexplainedTotal(LockedPayment payment, Origin origin, Money total) {
        if (payment.books().hasUndecidedUnexplainedAmount(total)) {
            applyPaymentHint(payment, origin, new PaymentHint(List.of(), total));
            LockedOutflow excess = LockedOutflow.lockOrAdd(
                    payment.tx, origin, OutflowKind.UNEXPLAINED, payment.row.getProviderPaymentId());
            excess.setStatus(excess.outflow().status().withOverdueHint());
            excess.save();
        }
    }

    /**
     * Handles an event saying that a payment was never collected. The whole payment is recorded as an outflow, so that nothing can be
     * refunded. If the payment is not registered yet, the outflow is attached when it is.
     */
    public static void recordUncollected(Tx tx, Origin from, WebhookMessage.Uncollected event) {
        Origin origin = from.with(ReportSource.UNCOLLECTED);
        String id = event.providerPaymentId();
        String reference = Outflow.unexplainedReference(id, event.eventType());
        LockedPayment payment = PaymentLocks.lock(tx, new Payment.ProviderRef(origin.provider(), origin.account(), id));
        if (payment != null && !isUncapturedRemainder(tx, event.amount(), payment.row)) {
            recordUnexplainedOutflow(payment, origin, reference, null);
        } else if (payment == null && event.wasAuthorised()) {
            LockedOutflow orphan = LockedOutflow.lockOrAdd(tx, origin, OutflowKind.UNEXPLAINED, reference);
            orphan.applyReport(
                    new ReportedRefund(reference, List.of(id), event.amount(), Status.UNKNOWN), origin, null);
            orphan.save();
        }
    }

    /** Reverses the outflow that {@link #recordUncollected} has added, even if operators have confirmed it meanwhile. */
    public static void reverseUncollected(Tx tx, String provider, String account, WebhookMessage.Collected event) {
        String reference = Outflow.unexplainedReference(event.providerPaymentId(), event.eventType());
        Long id = tx.fetchValue(OUTFLOWS.ID, hasReference(provider, account, OutflowKind.UNEXPLAINED, reference));
        if (id != null) {
            reverse(tx, id);
        }
    }

    /**
     * Whether the event concerns only the uncaptured part of an authorization. For example, a caller authorizes 100.00, then captures and
     * registers 60.00. The event that releases the rest has an amount of 40.00 or 100.00, and must not block refunds of the 60.00.
     */
    private static boolean isUncapturedRemainder(Tx tx, @Nullable Money uncollected, PaymentsRecord payment) {
        if (uncollected == null) {
            return false;
        }
        boolean isOtherAmount = uncollected.currency().equals(payment.getCurrency())
                && uncollected.minor() != payment.getCapturedMinor();
        return isOtherAmount || Captures.coverRegisteredAmount(tx, payment);
    }

    private static void recordUnexplainedOutflow(
            LockedPayment payment, Origin origin, String reference, @Nullable Money unexplained) {
        LockedOutflow outflow = LockedOutflow.lockOrAdd(payment.tx, origin, OutflowKind.UNEXPLAINED, reference);
        Outflow was = outflow.outflow();
        outflow.setPayment(payment.row);
        if (!was.lowersBalance()
                || unexplained == null
                || (was.amount() != null && was.amount().minor() < unexplained.minor())) {
            outflow.setAmount(unexplained);
        }
        // All reports with this reference share one row. Start from a fresh status if that row is reversed, so that
        // this report lowers the balance even if operators dismissed an earlier one.
        OutflowStatus status = was.lowersBalance() ? was.status() : OutflowStatus.NONE;
        outflow.setStatusAfterHint(status.afterHint(Status.UNKNOWN, false, true, outflow.now()));
        outflow.save();
    }

    /** Attaches the outflows that were reported before this transaction registered the payment. Returns whether there are any. */
    static boolean attachEarlierOutflows(Tx tx, Payment.ProviderRef at) {
        // FOR UPDATE waits for an outflow that is being stored. UNION instead of OR, so that each half locks by its own
        // index.
        String half = "(SELECT id, provider, provider_account, caller FROM outflows WHERE %s = ? FOR UPDATE)";
        List<Long> ids = tx
                .fetch(
                        half.formatted("provider_payment_id") + " UNION " + half.formatted("other_payment_id"),
                        at.providerPaymentId(),
                        at.providerPaymentId())
                .stream()
                .filter(row ->
                        at.provider().equals(row.get(1)) && at.account().equals(row.get(2)) && row.get(3) == null)
                .map(row -> row.get(0, Long.class))
                .toList();
        for (long id : ids) {
            LockedOutflow outflow = LockedOutflow.lock(tx, id);
            LockedPayment locked = Objects.requireNonNull(PaymentLocks.lock(tx, at));
            PaymentsRecord payment = locked.row;
            boolean isUncollected = outflow.outflow().source() == ReportSource.UNCOLLECTED;
            if (isUncollected && isUncapturedRemainder(tx, outflow.outflow().amount(), payment)) {
                continue;
            }
            outflow.setPayment(payment);
            if (isUncollected) {
                outflow.setAmount(null);
            }
            outflow.save();

            // A settlement file has reversed a chargeback that we never saw. It may have reversed only a part, so read
            // the payment.
            if (outflow.outflow().kind() == OutflowKind.DISPUTE && outflow.row().getCountedAt() == null) {
                PaymentReads.requestAndStopSends(locked);
            }
        }
        return !ids.isEmpty();
    }
}
