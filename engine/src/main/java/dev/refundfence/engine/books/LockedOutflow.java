package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.OwnRefund;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.Query;
import org.jooq.Record;
import org.jspecify.annotations.Nullable;

/**
 * The row of an {@link Outflow} (a refund, chargeback or manual payout), locked for one transaction. Lock its {@link LockedPayment} first,
 * make your changes, and then call {@link #save}. Not thread-safe.
 *
 * <p>{@link OutflowStatus} explains how trusted reports (proofs) and unverified reports (hints) change an outflow.
 */
public final class LockedOutflow {

    private final Tx tx;
    private final OutflowsRecord row;
    private final Instant now;
    private final OutflowsRecord rowAsLocked;

    private boolean needsNewLookup;
    private Instant newLookupAt;

    private LockedOutflow(Tx tx, Record selected) {
        this.tx = tx;
        this.row = selected.into(OUTFLOWS);
        this.now = selected.get(DatabaseClock.NOW);
        this.newLookupAt = now;
        this.rowAsLocked = row.original();
    }

    /** Locks an existing outflow. The ID must have been read from this database. */
    public static LockedOutflow lock(Tx tx, long id) {
        lockPayment(tx, tx.fetchSingle(OUTFLOWS, OUTFLOWS.ID.eq(id)));
        return Objects.requireNonNull(lock(tx, OUTFLOWS.ID.eq(id)));
    }

    /**
     * Locks the outflow, and inserts it first if it is new. A new outflow does not lower the balance yet. Lock its payment before calling
     * this.
     */
    public static LockedOutflow lockOrAdd(Tx tx, Origin origin, OutflowKind kind, String reference) {
        Condition which =
                Outflows.ofAccount(origin.provider(), origin.account(), kind).and(OUTFLOWS.REFERENCE.eq(reference));
        LockedOutflow known = lock(tx, which);
        if (known != null) {
            return known;
        }
        Query insert = tx.insertInto(OUTFLOWS)
                .set(OUTFLOWS.PROVIDER, origin.provider())
                .set(OUTFLOWS.PROVIDER_ACCOUNT, origin.account())
                .set(OUTFLOWS.KIND, kind)
                .set(OUTFLOWS.REFERENCE, reference)
                .set(OUTFLOWS.SOURCE, origin.source())
                .set(OUTFLOWS.STATE, OutflowState.REVERSED);
        // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
        Inserts.orUpdate(tx, insert, OUTFLOWS.ATTEMPT, OUTFLOWS.ATTEMPT);
        return Objects.requireNonNull(lock(tx, which));
    }

    private static @Nullable LockedOutflow lock(Tx tx, Condition which) {
        tx.noteLockAndMayWait();
        LockedOutflow outflow = tx.select(OUTFLOWS.fields())
                .select(DatabaseClock.NOW)
                .from(OUTFLOWS)
                .where(which)
                .forUpdate()
                .fetchOne(row -> new LockedOutflow(tx, row));
        if (outflow != null) {
            lockPayment(tx, outflow.row);
        }
        return outflow;
    }

    private static @Nullable LockedPayment lockPayment(Tx tx, OutflowsRecord row) {
        return row.getCaller() == null ? null : PaymentLocks.lockExisting(tx, row.getCaller(), row.getPaymentId());
    }

    /**
     * Inserts the confirmed outflow for an open refund that has no outflow yet. Returns false if the row already exists.
     *
     * <p>The balance does not change here, because the refund's reservation already covers the amount. The refund must be completed in the
     * same transaction.
     */
    public static boolean tryInsertSucceededRefund(
            LockedPayment payment,
            OwnRefund job,
            String providerRefundId,
            ReportSource source,
            Instant sentAt,
            Instant now) {
        OutflowsRecord row = new OutflowsRecord();
        row.setProvider(job.provider());
        row.setProviderAccount(job.providerAccount());
        row.setKind(OutflowKind.REFUND);
        row.setReference(providerRefundId);
        row.setCaller(job.caller());
        row.setPaymentId(job.paymentId());
        row.setJobId(job.id());
        row.setAssigned(false);
        row.setAmountMinor(job.amount().minor());
        row.setCurrency(job.amount().currency());
        row.setSource(source);
        row.setWatched(false);
        Outflows.setStatus(row, new OutflowStatus(OutflowState.CONFIRMED, Status.SUCCEEDED, false, null));
        row.setCountedAt(now);
        row.setConfirmedAt(now);
        row.setBookedAt(now);
        boolean isNew = Inserts.orUpdate(
                        payment.tx,
                        payment.tx.insertInto(OUTFLOWS).set(row),
                        OUTFLOWS.ATTEMPT,
                        OUTFLOWS.ATTEMPT.plus(1))
                == 1;
        if (isNew) {
            MovementRecorder.recordInserted(payment.tx, job, sentAt);
        }
        return isNew;
    }

    /** The outflow's row. Do not change it directly; use the other methods. */
    public OutflowsRecord row() {
        return row;
    }

    public Outflow outflow() {
        return Outflows.toOutflow(row);
    }

    public Instant now() {
        return now;
    }

    /**
     * Applies a report about this outflow. A hint may only add to what is known, while a proof replaces it.
     *
     * @param job the locked refund that the report refers to, or null
     * @return false if the provider has already confirmed that this outflow pays a different refund. The report then only triggers a lookup
     */
    public boolean applyReport(ReportedRefund report, Origin origin, @Nullable OwnRefund job) {
        OutflowStatus status = outflow().status();
        boolean refutable = origin.source().isSettlementFileOrOperator();
        keepEarliestCreationTime(report.createdNoLaterThan());
        if (job != null && isLinkedToAnotherRefund(job) && status.proven() != null && !row.getAssigned()) {
            setStatusAfterHint(status.afterHint(Status.UNKNOWN, refutable, true, now));
            return false;
        }
        // A settlement line may have the right payment but the wrong refund ID. So if the outflow moves off the payment
        // that a file or an operator specified, we fetch that payment's refunds from the provider.
        boolean mayBeMisplaced =
                status.proven() == null && (refutable || outflow().source().isSettlementFileOrOperator());
        List<String> previousPaymentIds = mayBeMisplaced ? Outflows.paymentIds(row) : List.of();
        if (origin.grade() == Origin.Grade.HINT || report.status() == Status.UNKNOWN) {
            Money stored = outflow().amount();
            if (status.proven() == null) {
                updatePaymentAndAmountFromHint(report, origin, job);
                PaymentReads.requestForOtherReportedPayments(tx, row, previousPaymentIds);
                PaymentReads.requestForOtherReportedPayments(
                        tx, row, refutable ? report.providerPaymentIds() : List.of());
            }
            // An unverified "succeeded" does not support the operators' decision if its payment or amount differs from
            // theirs. Store it as "unknown", which triggers a lookup.
            boolean differs = !paymentKey(rowAsLocked).equals(paymentKey(row))
                    || !Objects.equals(stored, outflow().amount());
            Status hintedStatus = status.overruled() && differs && report.status() == Status.SUCCEEDED
                    ? Status.UNKNOWN
                    : report.status();
            setStatusAfterHint(status.afterHint(hintedStatus, refutable, origin.failureIsFinal(), now));
            return true;
        }
        linkToPayment(report.providerPaymentIds(), job, true);
        PaymentReads.requestForOtherReportedPayments(tx, row, previousPaymentIds);
        if (report.amount() != null) {
            setAmount(report.amount());
        }
        // If operators have dismissed a refund and a webhook then says that it succeeded, it must lower the balance
        // again. If they have confirmed it and a webhook says that it failed, they must review it again. afterProof
        // ignores a status that the provider has already confirmed, so call afterHint first.
        if (origin.source() == ReportSource.EVENT
                && outflow().kind() == OutflowKind.REFUND
                && status.overruled()
                && status.proven() == report.status()
                && report.status() != Status.PENDING) {
            status = status.afterHint(report.status(), false, origin.failureIsFinal(), now);
        }
        setStatus(status.afterProof(
                report.status(), origin.grade() == Origin.Grade.LATEST_PROOF, origin.failureIsFinal(), now));
        // The response to our call may be older than the stored status. If one says "pending" and the other says
        // "succeeded", only a new lookup can show which is current.
        boolean mayBeOutdated = origin.source() == ReportSource.SEND
                || (origin.source() == ReportSource.LOOKUP && origin.grade() != Origin.Grade.LATEST_PROOF);
        boolean disagree = report.status() == Status.SUCCEEDED
                ? status.proven() == Status.PENDING
                : report.status() == Status.PENDING && status.proven() == Status.SUCCEEDED && status.openHint() == null;
        if (mayBeOutdated && disagree) {
            requestLookup(origin);
        }
        return true;
    }

    /** Requests another lookup of the outflow, because the provider's last response may be stale. */
    public void requestLookup(Origin origin) {
        setStatusAfterHint(outflow().status().afterHint(Status.PENDING, false, origin.failureIsFinal(), now));
    }

    /**
     * Updates the payment and the amount from an unverified report. Such a report can fill in missing values and increase the amount.
     *
     * <p>A report from the provider also replaces values from a settlement file or an operator. For example, if a file says 30.00 and a
     * webhook says 25.00, the amount becomes 25.00. A settlement line never changes what two operators have decided, and never sets an
     * amount that the provider left unknown.
     */
    private void updatePaymentAndAmountFromHint(ReportedRefund report, Origin origin, @Nullable OwnRefund job) {
        boolean fromProvider = !origin.source().isSettlementFileOrOperator();
        boolean onlyFromFileOrOperator = outflow().source().isSettlementFileOrOperator() && !row.getOverruled();
        boolean identifiesPayment = job != null || !report.providerPaymentIds().isEmpty();
        boolean corrects = fromProvider && onlyFromFileOrOperator && identifiesPayment;
        // If the provider has put the outflow on another payment, a report that identifies only our refund does not
        // move it back.
        boolean staysOnItsPayment = job != null
                && report.providerPaymentIds().isEmpty()
                && !onlyFromFileOrOperator
                && row.getCaller() != null
                && !paymentKey(row).equals(List.of(job.caller(), job.paymentId()));
        // A settlement line with only one of the payment's two provider IDs must not erase the other, which may be
        // registered later.
        boolean addsNoId = job == null
                && row.getCaller() == null
                && Outflows.paymentIds(row).containsAll(report.providerPaymentIds());
        boolean maySetPayment = fromProvider
                ? mayProviderReportChangePayment(report)
                : !addsNoId && maySettlementLineChangePayment(report, onlyFromFileOrOperator);
        if (identifiesPayment && !staysOnItsPayment && maySetPayment) {
            boolean preferPaymentIds = fromProvider
                    && job != null
                    && Outflows.identifiesAnotherRegisteredPayment(
                            tx, row, report.providerPaymentIds(), job.caller(), job.paymentId());
            linkToPayment(report.providerPaymentIds(), job, preferPaymentIds);
        }
        boolean correctsOperators = fromProvider && row.getOverruled();
        corrects |= correctsOperators && !paymentKey(rowAsLocked).equals(paymentKey(row));
        Money stored = outflow().amount();
        Money amount = report.amount();
        boolean mayChange = fromProvider || onlyFromFileOrOperator || (stored != null && !row.getOverruled());
        if (amount != null
                && mayChange
                && (stored == null
                        || corrects
                        || (correctsOperators && outflow().lowersBalance())
                        || (stored.currency().equals(amount.currency()) && stored.minor() < amount.minor()))) {
            setAmount(amount);
        }
        if (corrects) {
            row.setSource(origin.source());
        }
    }

    /**
     * Whether an unverified webhook or list entry may move the outflow to another payment. If operators have confirmed the outflow, it
     * moves only to a registered payment. They may have entered the ID of one of that payment's refunds by mistake, in which case that
     * payment's balance must go down and its sends must stop.
     */
    private boolean mayProviderReportChangePayment(ReportedRefund report) {
        return !row.getOverruled()
                || !outflow().lowersBalance()
                || (row.getCaller() != null
                        && Outflows.identifiesAnotherRegisteredPayment(
                                tx, row, report.providerPaymentIds(), row.getCaller(), row.getPaymentId()));
    }

    /**
     * Whether a settlement line may move the outflow to another payment. A line never moves an outflow off a registered payment whose
     * balance it lowers. A line about a failed refund does not move such an outflow off an unregistered payment either.
     */
    private boolean maySettlementLineChangePayment(ReportedRefund report, boolean onlyFromFileOrOperator) {
        boolean mayMove = onlyFromFileOrOperator
                && (!outflow().lowersBalance() || (row.getCaller() == null && report.status() != Status.FAILED));
        return mayMove
                || (!row.getOverruled()
                        && row.getCaller() == null
                        && Outflows.paymentIds(row).isEmpty());
    }

    /** Links the outflow to {@code job}, or else to the payment with these IDs. If they disagree, {@code preferPaymentIds} decides. */
    private void linkToPayment(List<String> paymentIds, @Nullable OwnRefund job, boolean preferPaymentIds) {
        boolean onItsPayment =
                job != null && (!preferPaymentIds || paymentIds.isEmpty() || mayIdentifyPaymentOf(job, paymentIds));
        if (onItsPayment) {
            linkToRefund(Objects.requireNonNull(job));
        } else if (!paymentIds.isEmpty()) {
            row.setProviderPaymentId(paymentIds.getFirst());
            row.setOtherPaymentId(paymentIds.size() < 2 ? null : paymentIds.getLast());
            // Write the IDs before looking for the payment. If we miss a concurrent registration, it waits for this row
            // and then attaches the outflow itself.
            tx.update(OUTFLOWS)
                    .set(OUTFLOWS.PROVIDER_PAYMENT_ID, row.getProviderPaymentId())
                    .set(OUTFLOWS.OTHER_PAYMENT_ID, row.getOtherPaymentId())
                    .where(OUTFLOWS.ID.eq(row.getId()))
                    .execute();
            List<LockedPayment> payments =
                    PaymentLocks.lock(tx, row.getProvider(), row.getProviderAccount(), paymentIds);
            setPayment(payments.isEmpty() ? null : payments.getFirst().row);
            if (!Outflows.isRefundLinkTrusted(rowAsLocked)) {
                unlinkFromRefund();
            }
        }
    }

    /**
     * Whether these provider IDs may refer to the refund's payment, including an ID that has since been corrected. For example, Adyen
     * declines a refund of 30.00, the caller corrects the payment's ID, and Adyen then pays the 30.00 under the old ID after all. The money
     * stays linked to its refund, so it opens a case and stops the replacement refund from being sent.
     */
    private boolean mayIdentifyPaymentOf(OwnRefund job, List<String> paymentIds) {
        PaymentsRecord payment = PaymentLocks.lockExisting(tx, job.caller(), job.paymentId()).row;
        boolean wasSentToOldId = job.firstSentAt() != null
                && payment.getIdCorrectedAt() != null
                && job.firstSentAt().isBefore(payment.getIdCorrectedAt());
        return paymentIds.contains(payment.getProviderPaymentId())
                || (wasSentToOldId
                        && !Outflows.identifiesAnotherRegisteredPayment(
                                tx, row, paymentIds, job.caller(), job.paymentId()));
    }

    /** Moves the outflow to this payment, and unlinks it from any refund of the previous payment. Pass null for an unregistered payment. */
    public void setPayment(@Nullable PaymentsRecord payment) {
        boolean same = payment != null
                && payment.getCaller().equals(row.getCaller())
                && payment.getPaymentId().equals(row.getPaymentId());
        if (!same) {
            unlinkFromRefund();
            row.setCaller(payment == null ? null : payment.getCaller());
            row.setPaymentId(payment == null ? null : payment.getPaymentId());
        }
    }

    /**
     * Detaches the outflow from a payment whose provider ID is being corrected. If a payment is later registered under the old ID, the
     * outflow attaches to that payment.
     */
    void detachFromPayment(String providerPaymentId) {
        if (row.getProviderPaymentId() == null) {
            row.setProviderPaymentId(providerPaymentId);
        }
        setPayment(null);
    }

    /**
     * Marks the outflow as an earlier refund that the caller declared. It lowers the balance, but does not make the shop's later requests
     * possible duplicates.
     */
    public void markAsDeclaredEarlierRefund() {
        row.setSource(ReportSource.HISTORY);
    }

    /** Records that this outflow, which we did not send, pays {@code job}. Undoes {@link #markAsDeclaredEarlierRefund}. */
    public void assignTo(OwnRefund job) {
        if (outflow().isHistory()) {
            row.setSource(ReportSource.CALLER);
        }
        linkToRefund(job);
        row.setAssigned(true);
        row.setCountedAt(now);
    }

    /** Records that this outflow is the money paid for {@code job}, which must be locked. */
    public void linkToRefund(OwnRefund job) {
        if (isLinkedToAnotherRefund(job)) {
            unlinkFromRefund();
        }
        row.setJobId(job.id());
        row.setCaller(job.caller());
        row.setPaymentId(job.paymentId());
    }

    private boolean isLinkedToAnotherRefund(OwnRefund job) {
        return row.getJobId() != null && !row.getJobId().equals(job.id());
    }

    private void unlinkFromRefund() {
        row.setJobId(null);
        row.setAssigned(false);
        row.setBookedAt(null);
    }

    /** Records that the locked refund succeeded through this outflow. Replaces any outflow that was previously recorded for the refund. */
    public void recordAsPayoutOf(OwnRefund job, Instant at) {
        boolean isExternalRefund = row.getJobId() == null && outflow().lowersBalance();
        linkToRefund(job);
        row.setAssigned(row.getAssigned() || isExternalRefund);
        Outflows.clearPayoutMarkOfRefund(tx, job);
        row.setBookedAt(at);
    }

    public void setAmount(@Nullable Money amount) {
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
    }

    /** Sets the status after an unverified report. If the report contradicts our records, {@link #save} schedules a lookup. */
    public void setStatusAfterHint(OutflowStatus status) {
        needsNewLookup |= status.hasContradictingHint();
        setStatus(status);
    }

    /** Starts looking the outflow up periodically, even if the provider has already confirmed it. */
    public void startPolling() {
        row.setWatched(true);
        needsNewLookup |= row.getNextLookupAt() == null;
    }

    public void setStatus(OutflowStatus status) {
        Outflows.setStatus(row, status);
    }

    /** Delays any lookup that {@link #save} schedules until this time. */
    public void lookUpNoEarlierThan(Instant time) {
        newLookupAt = time;
    }

    /** Finishes the current lookup and schedules the next one after {@code wait}. Pass null to stop the lookups. */
    public void lookUpAgainAfter(@Nullable Duration wait) {
        needsNewLookup = false;

        row.setNextLookupAt(wait == null ? null : now.plus(wait));
    }

    /** Claims a lookup: increments {@code attempt}, which invalidates earlier claims, and postpones the next lookup by {@code lease}. */
    public void claimLookup(Duration lease) {
        row.setAttempt(row.getAttempt() + 1);
        row.setNextLookupAt(now.plus(lease));
    }

    /** Whether the outflow's payment is registered, or a lookup may still show that it is. */
    public boolean mayBelongToRegisteredPayment() {
        List<String> ids = Outflows.paymentIds(row);
        return row.getCaller() != null
                || (row.getProven() == null
                        && (ids.isEmpty()
                                || Outflows.mayLackSecondPaymentId(outflow().source(), ids)));
    }

    /**
     * Writes the row, updates the payment's balance, records the money's movement and publishes the caller's event. Call it only once.
     *
     * @return whether anything changed that affects the balance, a case or an operator's decision
     */
    public boolean save() {
        Outflow was = Outflows.toOutflow(rowAsLocked);
        // If the provider gives no date, HistoryMatching uses the time at which the outflow was first reported.
        keepEarliestCreationTime(rowAsLocked.getHintedAt());
        keepEarliestCreationTime(was.countedAt());
        Outflow is = outflow();
        boolean moved = !paymentKey(rowAsLocked).equals(paymentKey(row));
        boolean changed = moved
                || !was.fingerprint().equals(is.fingerprint())
                || was.isReversedButContradicted() != is.isReversedButContradicted()
                || was.status().isOverdue() != is.status().isOverdue()
                || !Objects.equals(rowAsLocked.getBookedAt(), row.getBookedAt());
        // An outflow that has moved or changed its amount is treated as a new one, so that operators' earlier decisions
        // about it no longer apply.
        boolean isNew = moved
                || (was.isConfirmed() && was.amount() != null && !was.amount().equals(is.amount()));

        if (is.lowersBalance() && (!was.lowersBalance() || isNew)) {
            row.setCountedAt(now);
            row.setReversedAt(null);
        }
        if (is.isConfirmed() && (!was.isConfirmed() || isNew)) {
            row.setConfirmedAt(now);
        }
        if (was.lowersBalance() && !is.lowersBalance()) {
            row.setReversedAt(now);
        }
        // An earlier refund that the caller declared never blocks a send, but it loses that exemption once it is
        // returned or changes. For example, the refund is returned, the caller requests the money again, and the
        // provider then pays the old refund after all.
        if (was.isHistory() && was.lowersBalance() && (!is.lowersBalance() || isNew)) {
            row.setSource(ReportSource.CALLER);
        }
        boolean hadNoLookupScheduled =
                rowAsLocked.getNextLookupAt() == null && !was.status().isOverdue();
        if (!is.needsLookup() || !mayBelongToRegisteredPayment()) {
            row.setNextLookupAt(null);
        } else if (needsNewLookup || moved || (hadNoLookupScheduled && (changed || !was.needsLookup()))) {
            row.setNextLookupAt(newLookupAt);
        }
        // Incrementing attempt discards the result of any lookup in progress, which may be older than this change.
        if (changed || needsNewLookup) {
            row.setAttempt(row.getAttempt() + 1);
        }
        if (!row.equals(rowAsLocked)) {
            updatePaymentBalances(changed, moved);
            row.update();
            MovementRecorder.recordChange(tx, rowAsLocked, row, now);
        }
        ExternalMoneyEvents.publish(tx, rowAsLocked, row, moved, now);
        return changed;
    }

    private void updatePaymentBalances(boolean changed, boolean moved) {
        LockedPayment previous = lockPayment(tx, rowAsLocked);
        if (previous != null && moved) {
            previous.markForRecount();
        }
        LockedPayment payment = payment();
        if (payment == null || !changed) {
            return;
        }
        // The outflow of an open refund is not part of any balance column, but it is part of the provider's refunded
        // total.
        if (isNewlyReversed()) {
            payment.note(PaymentChange.PAID_OUT);
        }
        if (hasStoppedCounting()) {
            // Whenever they were closed, because we may have learned of this money only afterward.
            tx.paymentEffects().reopenHandledItems(payment, Instant.EPOCH);
        }
        if (row.getSource() == ReportSource.UNCOLLECTED) {
            payment.note(PaymentChange.CAPTURE);
        }
        Long pays = row.getJobId();
        if (pays != null && (previous == null || pays.equals(rowAsLocked.getJobId()))) {
            payment.applyRefundChange(() -> payment.books(pays).with(outflow()));
        } else {
            payment.markForRecount();
        }
    }

    /**
     * Whether money that operators may have relied on has just failed, come back or been dismissed. A refund's own money does not count,
     * because that refund enters the inbox itself. Nor does a placeholder that the provider has replaced with the real refund.
     */
    private boolean hasStoppedCounting() {
        Outflow is = outflow();
        boolean isDismissed = Outflows.toOutflow(rowAsLocked).lowersBalance()
                && !is.lowersBalance()
                && is.status().overruled();
        return is.paysRefundId() == null
                && (isDismissed || (isNewlyReversed() && is.kind() != OutflowKind.UNEXPLAINED));
    }

    /** For an outflow that already lowers the balance, and takes the place of one that has done so since an earlier time. */
    void backdateTo(Instant countedAt) {
        if (countedAt.isBefore(row.getCountedAt())) {
            row.setCountedAt(countedAt);
        }
    }

    private void keepEarliestCreationTime(@Nullable Instant time) {
        if (time != null && time.isBefore(Objects.requireNonNullElse(row.getCreatedNoLaterThan(), now))) {
            row.setCreatedNoLaterThan(time);
        }
    }

    public boolean isNewlyReversed() {
        return Outflows.toOutflow(rowAsLocked).isConfirmed() && !outflow().lowersBalance();
    }

    /** Null if the outflow's payment is unknown or not registered. */
    public @Nullable LockedPayment payment() {
        return lockPayment(tx, row);
    }

    private static List<String> paymentKey(OutflowsRecord row) {
        return row.getCaller() == null ? List.of() : List.of(row.getCaller(), row.getPaymentId());
    }
}
