package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Inserts;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Query;
import org.jooq.Record;
import org.jspecify.annotations.Nullable;

/**
 * The row of an outflow (a refund, chargeback or transfer that took money from a payment), locked for one transaction after its
 * {@link LockedPayment}. Change it, then {@link #save} it. Not thread-safe.
 *
 * <p>A <em>proof</em> is a report that we trust, such as the response to our own call. A <em>hint</em>, such as most webhooks or a settlement
 * file's line, must be checked by a lookup at the provider.
 */
public final class LockedOutflow {

    private final DSLContext sql;
    private final OutflowsRecord row;
    private final Instant now;
    private final OutflowsRecord rowAsLocked;

    private boolean needsNewLookup;
    private Instant newLookupAt;

    private LockedOutflow(DSLContext sql, Record selected) {
        this.sql = sql;
        this.row = selected.into(OUTFLOWS);
        this.now = selected.get(DatabaseClock.NOW);
        this.newLookupAt = now;
        this.rowAsLocked = row.original();
    }

    /** Locks by an id that was read from this database, so the row exists. */
    public static LockedOutflow lock(DSLContext sql, long id) {
        lockPayment(sql, sql.fetchSingle(OUTFLOWS, OUTFLOWS.ID.eq(id)));
        return Objects.requireNonNull(lock(sql, OUTFLOWS.ID.eq(id)));
    }

    /** Locks the outflow, or inserts it as one that does not lower the balance yet. First lock the payment that it should belong to. */
    public static LockedOutflow lockOrAdd(DSLContext sql, Origin origin, OutflowKind kind, String reference) {
        Condition which =
                Outflows.ofAccount(origin.provider(), origin.account(), kind).and(OUTFLOWS.REFERENCE.eq(reference));
        LockedOutflow known = lock(sql, which);
        if (known != null) {
            return known;
        }
        Query insert = sql.insertInto(OUTFLOWS)
                .set(OUTFLOWS.PROVIDER, origin.provider())
                .set(OUTFLOWS.PROVIDER_ACCOUNT, origin.account())
                .set(OUTFLOWS.KIND, kind)
                .set(OUTFLOWS.REFERENCE, reference)
                .set(OUTFLOWS.SOURCE, origin.source())
                .set(OUTFLOWS.STATE, OutflowState.REVERSED);
        // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
        Inserts.orUpdate(sql, insert, OUTFLOWS.ATTEMPT, OUTFLOWS.ATTEMPT);
        return Objects.requireNonNull(lock(sql, which));
    }

    private static @Nullable LockedOutflow lock(DSLContext sql, Condition which) {
        LockedPayment.noteLockAndMayWait(sql);
        LockedOutflow outflow = sql.select(OUTFLOWS.fields())
                .select(DatabaseClock.NOW)
                .from(OUTFLOWS)
                .where(which)
                .forUpdate()
                .fetchOne(row -> new LockedOutflow(sql, row));
        if (outflow != null) {
            lockPayment(sql, outflow.row);
        }
        return outflow;
    }

    private static @Nullable LockedPayment lockPayment(DSLContext sql, OutflowsRecord row) {
        return row.getCaller() == null ? null : LockedPayment.lockExisting(sql, row.getCaller(), row.getPaymentId());
    }

    /**
     * Inserts the confirmed outflow of an open refund that has no other. Returns false if that outflow exists already. The refund's
     * reservation covers the money, so the balance changes only when the refund is completed, which must follow in this transaction.
     */
    public static boolean tryInsertSucceededRefund(
            LockedPayment payment, RefundJobsRecord job, ReportSource source, Instant now) {
        OutflowsRecord row = new OutflowsRecord();
        row.setProvider(job.getProvider());
        row.setProviderAccount(job.getProviderAccount());
        row.setKind(OutflowKind.REFUND);
        row.setReference(job.getProviderRefundId());
        row.setCaller(job.getCaller());
        row.setPaymentId(job.getPaymentId());
        row.setJobId(job.getId());
        row.setAssigned(false);
        row.setAmountMinor(job.getAmountMinor());
        row.setCurrency(job.getCurrency());
        row.setSource(source);
        row.setWatched(false);
        Outflows.setStatus(row, new OutflowStatus(OutflowState.CONFIRMED, Status.SUCCEEDED, false, null));
        row.setCountedAt(now);
        row.setConfirmedAt(now);
        row.setBookedAt(now);
        return Inserts.orUpdate(
                        payment.sql,
                        payment.sql.insertInto(OUTFLOWS).set(row),
                        OUTFLOWS.ATTEMPT,
                        OUTFLOWS.ATTEMPT.plus(1))
                == 1;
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
     * @param job the locked refund that the report names; null if it names none
     * @return false if the provider has proven before that this outflow pays another refund; the report then only causes a lookup
     */
    public boolean applyReport(ReportedRefund report, Origin origin, @Nullable RefundJobsRecord job) {
        OutflowStatus status = outflow().status();
        boolean refutable = origin.source().isSettlementFileOrOperator();
        keepEarliestCreationTime(report.createdNoLaterThan());
        if (job != null && isLinkedToAnotherRefund(job) && status.proven() != null && !row.getAssigned()) {
            setStatusAfterHint(status.afterHint(Status.UNKNOWN, refutable, true, now));
            return false;
        }
        // A settlement line may have the right payment and a wrong refund id. So if the outflow moves away from the
        // payment that a file or an operator named, we ask the provider for that payment's refunds.
        boolean mayBeMisplaced =
                status.proven() == null && (refutable || outflow().source().isSettlementFileOrOperator());
        List<String> namedBefore = mayBeMisplaced ? Outflows.paymentIds(row) : List.of();
        if (origin.grade() == Origin.Grade.HINT || report.status() == Status.UNKNOWN) {
            Money stored = outflow().amount();
            if (status.proven() == null) {
                takePaymentAndAmountFromHint(report, origin, job);
                PaymentReads.requestForOtherNamedPayments(sql, row, namedBefore);
                PaymentReads.requestForOtherNamedPayments(
                        sql, row, refutable ? report.providerPaymentIds() : List.of());
            }
            // An unchecked "succeeded" with another payment or amount than operators decided on does not back their
            // decision. It is stored as "unknown", which causes a lookup.
            boolean differs = !paymentKey(rowAsLocked).equals(paymentKey(row))
                    || !Objects.equals(stored, outflow().amount());
            Status hintedStatus = status.overruled() && differs && report.status() == Status.SUCCEEDED
                    ? Status.UNKNOWN
                    : report.status();
            setStatusAfterHint(status.afterHint(hintedStatus, refutable, origin.failureIsFinal(), now));
            return true;
        }
        linkToPayment(report.providerPaymentIds(), job, true);
        PaymentReads.requestForOtherNamedPayments(sql, row, namedBefore);
        if (report.amount() != null) {
            setAmount(report.amount());
        }
        // If operators have dismissed a refund and a webhook then says that it succeeded, it must lower the balance
        // again. If they have confirmed it and a webhook says that it failed, they must look again. afterProof
        // ignores a status that the provider has proven before, so call afterHint first.
        if (origin.source() == ReportSource.EVENT
                && outflow().kind() == OutflowKind.REFUND
                && status.overruled()
                && status.proven() == report.status()
                && report.status() != Status.PENDING) {
            status = status.afterHint(report.status(), false, origin.failureIsFinal(), now);
        }
        setStatus(status.afterProof(
                report.status(), origin.grade() == Origin.Grade.LATEST_PROOF, origin.failureIsFinal(), now));
        // The response to our call may be older than the stored status. If one says "pending" and the other
        // "succeeded",
        // only a new lookup tells which is current.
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

    /** Requests another lookup of the outflow at the provider, because the provider's last answer may be out of date. */
    public void requestLookup(Origin origin) {
        setStatusAfterHint(outflow().status().afterHint(Status.PENDING, false, origin.failureIsFinal(), now));
    }

    /**
     * Takes the payment and the amount from an unchecked report, which fills in what is unknown and may raise the amount. The provider's
     * report also replaces what a settlement file or an operator said: if a file has 30.00 and the webhook 25.00, the amount is 25.00. A
     * file's line changes nothing that two operators have decided, and sets no amount that the provider has left unknown.
     */
    private void takePaymentAndAmountFromHint(ReportedRefund report, Origin origin, @Nullable RefundJobsRecord job) {
        boolean fromProvider = !origin.source().isSettlementFileOrOperator();
        boolean onlyFromFileOrOperator = outflow().source().isSettlementFileOrOperator() && !row.getOverruled();
        boolean namesPayment = job != null || !report.providerPaymentIds().isEmpty();
        boolean corrects = fromProvider && onlyFromFileOrOperator && namesPayment;
        // A report that names our refund but no payment does not move an outflow that the provider put on another
        // payment.
        boolean staysOnItsPayment = job != null
                && report.providerPaymentIds().isEmpty()
                && !onlyFromFileOrOperator
                && row.getCaller() != null
                && !paymentKey(row).equals(List.of(job.getCaller(), job.getPaymentId()));
        // A settlement line with only one of the payment's two provider ids must not erase the other, which may be
        // registered later.
        boolean addsNoId = job == null
                && row.getCaller() == null
                && Outflows.paymentIds(row).containsAll(report.providerPaymentIds());
        boolean maySetPayment = fromProvider
                ? mayProviderReportChangePayment(report)
                : !addsNoId && maySettlementLineChangePayment(report, onlyFromFileOrOperator);
        if (namesPayment && !staysOnItsPayment && maySetPayment) {
            boolean preferPaymentIds = fromProvider
                    && job != null
                    && Outflows.namesAnotherRegisteredPayment(
                            sql, row, report.providerPaymentIds(), job.getCaller(), job.getPaymentId());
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
     * Whether an unchecked webhook or list may change the outflow's payment. An outflow that operators have confirmed moves only to another
     * registered payment: they may have entered the id of a refund of that other payment, whose balance must then fall and sends stop.
     */
    private boolean mayProviderReportChangePayment(ReportedRefund report) {
        return !row.getOverruled()
                || !outflow().lowersBalance()
                || (row.getCaller() != null
                        && Outflows.namesAnotherRegisteredPayment(
                                sql, row, report.providerPaymentIds(), row.getCaller(), row.getPaymentId()));
    }

    /**
     * Whether a settlement line may change the outflow's payment. A line never takes an outflow off a registered payment whose balance it
     * lowers. The line of a failed refund does not take such an outflow off an unregistered payment either.
     */
    private boolean maySettlementLineChangePayment(ReportedRefund report, boolean onlyFromFileOrOperator) {
        boolean mayMove = onlyFromFileOrOperator
                && (!outflow().lowersBalance() || (row.getCaller() == null && report.status() != Status.FAILED));
        return mayMove
                || (!row.getOverruled()
                        && row.getCaller() == null
                        && Outflows.paymentIds(row).isEmpty());
    }

    /** Links the outflow to {@code job}, or else to the payment with these ids. If both are given and disagree, the flag decides. */
    private void linkToPayment(List<String> paymentIds, @Nullable RefundJobsRecord job, boolean preferPaymentIds) {
        boolean onItsPayment =
                job != null && (!preferPaymentIds || paymentIds.isEmpty() || mayNamePaymentOf(job, paymentIds));
        if (onItsPayment) {
            linkToRefund(Objects.requireNonNull(job));
        } else if (!paymentIds.isEmpty()) {
            row.setProviderPaymentId(paymentIds.getFirst());
            row.setOtherPaymentId(paymentIds.size() < 2 ? null : paymentIds.getLast());
            // Write the ids before looking for the payment. A concurrent registration that we miss then waits for this
            // row, and attaches the outflow itself.
            sql.update(OUTFLOWS)
                    .set(OUTFLOWS.PROVIDER_PAYMENT_ID, row.getProviderPaymentId())
                    .set(OUTFLOWS.OTHER_PAYMENT_ID, row.getOtherPaymentId())
                    .where(OUTFLOWS.ID.eq(row.getId()))
                    .execute();
            List<LockedPayment> named =
                    LockedPayment.lock(sql, row.getProvider(), row.getProviderAccount(), paymentIds);
            setPayment(named.isEmpty() ? null : named.getFirst().row);
            if (!Outflows.isRefundLinkTrusted(rowAsLocked)) {
                unlinkFromRefund();
            }
        }
    }

    /**
     * Whether these may be the provider's ids of the refund's payment. For example, Adyen rejects 30.00, the caller corrects the payment's
     * id, and Adyen then pays the 30.00 under the old id. They stay with their refund, where they open a case and stop its replacement.
     */
    private boolean mayNamePaymentOf(RefundJobsRecord job, List<String> paymentIds) {
        PaymentsRecord payment = LockedPayment.lockExisting(sql, job.getCaller(), job.getPaymentId()).row;
        boolean wasSentToOldId = job.getFirstSentAt() != null
                && payment.getIdCorrectedAt() != null
                && job.getFirstSentAt().isBefore(payment.getIdCorrectedAt());
        return paymentIds.contains(payment.getProviderPaymentId())
                || (wasSentToOldId
                        && !Outflows.namesAnotherRegisteredPayment(
                                sql, row, paymentIds, job.getCaller(), job.getPaymentId()));
    }

    /** Moves the outflow to this payment, which unlinks it from any refund of another payment. Null for an unregistered payment. */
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

    /** Takes the outflow off a payment whose provider id is being corrected. A payment later registered under this old id gets it. */
    void detachFromPayment(String providerPaymentId) {
        if (row.getProviderPaymentId() == null) {
            row.setProviderPaymentId(providerPaymentId);
        }
        setPayment(null);
    }

    /** Marks it as an earlier refund that the caller declared: it lowers the balance, and the shop's later requests have seen it. */
    public void markAsDeclaredEarlierRefund() {
        row.setSource(ReportSource.HISTORY);
    }

    /** Records that this outflow, which we did not send, pays {@code job}. Undoes {@link #markAsDeclaredEarlierRefund}. */
    public void assignTo(RefundJobsRecord job) {
        if (outflow().isHistory()) {
            row.setSource(ReportSource.CALLER);
        }
        linkToRefund(job);
        row.setAssigned(true);
        row.setCountedAt(now);
    }

    /** Records that this outflow is the money paid for {@code job}, which must be locked. */
    public void linkToRefund(RefundJobsRecord job) {
        if (isLinkedToAnotherRefund(job)) {
            unlinkFromRefund();
        }
        row.setJobId(job.getId());
        row.setCaller(job.getCaller());
        row.setPaymentId(job.getPaymentId());
    }

    private boolean isLinkedToAnotherRefund(RefundJobsRecord job) {
        return row.getJobId() != null && !row.getJobId().equals(job.getId());
    }

    private void unlinkFromRefund() {
        row.setJobId(null);
        row.setAssigned(false);
        row.setBookedAt(null);
    }

    /** Records this outflow as the money by which the locked refund succeeded, in place of any outflow that was recorded so before. */
    public void recordAsPayoutOf(RefundJobsRecord job, Instant at) {
        boolean madeExternal = row.getJobId() == null && outflow().lowersBalance();
        linkToRefund(job);
        row.setAssigned(row.getAssigned() || madeExternal);
        Outflows.clearPayoutMarkOfRefund(sql, job);
        row.setBookedAt(at);
    }

    public void setAmount(@Nullable Money amount) {
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
    }

    /** Sets the status after an unchecked report. If that report contradicts our records, {@link #save} makes a lookup due. */
    public void setStatusAfterHint(OutflowStatus status) {
        needsNewLookup |= status.hasContradictingHint();
        setStatus(status);
    }

    /** From now on the outflow is looked up periodically, even after the provider has confirmed it. */
    public void startPolling() {
        row.setWatched(true);
        needsNewLookup |= row.getNextLookupAt() == null;
    }

    public void setStatus(OutflowStatus status) {
        Outflows.setStatus(row, status);
    }

    /** If {@link #save} makes a lookup due, it is due at this time instead of now. */
    public void lookUpNoEarlierThan(Instant time) {
        newLookupAt = time;
    }

    /** Ends the current lookup, and schedules the next after {@code wait}. If {@code wait} is null, it schedules none. */
    public void lookUpAgainAfter(@Nullable Duration wait) {
        needsNewLookup = false;

        row.setNextLookupAt(wait == null ? null : now.plus(wait));
    }

    /** Claims a lookup: raises {@code attempt}, which invalidates earlier claims, and postpones the next lookup by {@code lease}. */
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
     * Writes the row, updates the payment's balance and publishes the caller's event. Call it once. Returns whether a fact has changed on
     * which the balance, a question for operators or an operator's decision depends.
     */
    public boolean save() {
        Outflow was = Outflows.toOutflow(rowAsLocked);
        // If the provider gives no date, HistoryMatching uses the time at which we first heard of the outflow.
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
        // An earlier refund that the caller declared stops no send. It loses that exemption once it comes back or
        // changes. For example, it comes back, the caller asks for the money again, and the provider then pays the old
        // refund after all.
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
        // Raising attempt discards the result of a lookup that is under way, which may be older than this change.
        if (changed || needsNewLookup) {
            row.setAttempt(row.getAttempt() + 1);
        }
        if (!row.equals(rowAsLocked)) {
            updatePaymentBalances(changed, moved);
            row.update();
        }
        ExternalMoneyEvents.publish(sql, rowAsLocked, row, moved, now);
        return changed;
    }

    private void updatePaymentBalances(boolean changed, boolean moved) {
        LockedPayment previous = lockPayment(sql, rowAsLocked);
        if (previous != null && moved) {
            previous.markForRecount();
        }
        LockedPayment payment = payment();
        if (payment == null || !changed) {
            return;
        }
        // The payout of an open refund is in no sum of the balance, but is in the provider's total.
        if (isNewlyReversed()) {
            payment.note(PaymentChange.PAID_OUT);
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
        return lockPayment(sql, row);
    }

    private static List<String> paymentKey(OutflowsRecord row) {
        return row.getCaller() == null ? List.of() : List.of(row.getCaller(), row.getPaymentId());
    }
}
