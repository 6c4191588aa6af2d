package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.PlainSql;
import dev.refundfence.store.evidence.Origin;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** An outflow's row, locked for one transaction after its {@link LockedPayment}. Change it, then {@link #save} it. Not thread-safe. */
public final class LockedOutflow {

    private static final String LOCK =
            "SELECT " + PlainSql.columns(OUTFLOWS) + ", UTC_TIMESTAMP(6) FROM outflows WHERE ";

    private final DSLContext sql;
    private final OutflowsRecord row;
    private final Instant now;
    private final OutflowsRecord before;

    private boolean hinted;

    private LockedOutflow(DSLContext sql, ResultSet selected) throws SQLException {
        this.sql = sql;
        this.row = PlainSql.fill(sql.newRecord(OUTFLOWS), selected, 0);
        this.now = selected.getTimestamp(row.size() + 1).toInstant();
        this.before = row.original();
    }

    /** Locks by an id that was read from this database, so the row exists. */
    public static LockedOutflow lock(DSLContext sql, long id) {
        lockPayment(sql, sql.fetchSingle(OUTFLOWS, OUTFLOWS.ID.eq(id)));
        return Objects.requireNonNull(lock(sql, "id = ?", id));
    }

    /** Locks that outflow. If it is new, nothing is known about it yet. Lock the payment first that it is thought to be of. */
    public static LockedOutflow lockOrAdd(DSLContext sql, Origin origin, Outflow.Kind kind, String reference) {
        String which = "provider = ? AND provider_account = ? AND kind = ? AND reference = ?";
        LockedOutflow known = lock(sql, which, origin.provider(), origin.account(), kind.word(), reference);
        if (known != null) {
            return known;
        }
        // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
        PlainSql.execute(
                sql,
                "INSERT INTO outflows (provider, provider_account, kind, reference, source, state)"
                        + " VALUES (?, ?, ?, ?, ?, 'reversed') ON DUPLICATE KEY UPDATE attempt = attempt",
                origin.provider(),
                origin.account(),
                kind.word(),
                reference,
                origin.source().word());
        return Objects.requireNonNull(lock(sql, which, origin.provider(), origin.account(), kind.word(), reference));
    }

    private static @Nullable LockedOutflow lock(DSLContext sql, String which, Object... values) {
        LockedPayment.takeFirstLock(sql);
        LockedOutflow outflow =
                PlainSql.query(sql, LOCK + which + " FOR UPDATE", rows -> new LockedOutflow(sql, rows), values);
        if (outflow != null) {
            lockPayment(sql, outflow.row);
        }
        return outflow;
    }

    private static @Nullable LockedPayment lockPayment(DSLContext sql, OutflowsRecord row) {
        return row.getScope() == null ? null : LockedPayment.lockExisting(sql, row.getScope(), row.getPaymentId());
    }

    /** Books the usual refund, whose outflow nobody has reported before, with one statement. Returns false if one has. */
    public static boolean tryToAddBooked(
            LockedPayment payment, RefundJobsRecord job, Outflow.Source source, Instant now) {
        OutflowsRecord row = new OutflowsRecord();
        row.setProvider(job.getProvider());
        row.setProviderAccount(job.getProviderAccount());
        row.setKind(Outflow.Kind.REFUND.word());
        row.setReference(job.getProviderRefundId());
        row.setScope(job.getScope());
        row.setPaymentId(job.getPaymentId());
        row.setJobId(job.getId());
        row.setAssigned(false);
        row.setAmountMinor(job.getAmountMinor());
        row.setCurrency(job.getCurrency());
        row.setSource(source.word());
        row.setWatched(false);
        Outflows.store(row, new OutflowStatus(Outflow.State.CONFIRMED, Status.SUCCEEDED, false, null));
        row.setCountedAt(now);
        row.setConfirmedAt(now);
        row.setBookedAt(now);
        List<@Nullable Object> values = new ArrayList<>();
        String text = "INSERT INTO outflows" + PlainSql.assignments(values, row)
                + " ON DUPLICATE KEY UPDATE attempt = attempt + 1";
        payment.books(job.getId());
        // The server counts an inserted row as one and a changed row as two.
        boolean isNew = PlainSql.execute(payment.sql, text, values.toArray()) == 1;
        if (isNew) {
            // Plain books compare no ids, and other books are read anew.
            row.setId(0L);
            payment.change(job.getId(), books -> books.with(Outflows.of(row)));
        }
        return isNew;
    }

    /** For reading; changes go through the other methods. */
    public OutflowsRecord row() {
        return row;
    }

    public Outflow outflow() {
        return Outflows.of(row);
    }

    public Instant now() {
        return now;
    }

    /**
     * Applies a hint or a proof.
     *
     * @param job the refund that the report names, locked; null if none
     * @return false if the provider has proven before that this outflow pays another refund; it is then only looked up again
     */
    public boolean learn(ReportedRefund told, Origin origin, @Nullable RefundJobsRecord job) {
        OutflowStatus status = outflow().status();
        boolean refutable = origin.source().isRefutable();
        wasMadeBy(told.madeBy());
        if (job != null && paysAnother(job) && status.proven() != null && !row.getAssigned()) {
            hint(status.hinted(Status.UNKNOWN, refutable, true, now));
            return false;
        }
        // A line may have the right payment and a wrong id, so a payment that loses one is read.
        boolean mayBeMisplaced =
                status.proven() == null && (refutable || outflow().source().isRefutable());
        List<String> namedBefore = mayBeMisplaced ? Outflows.paymentIds(row) : List.of();
        if (origin.grade() == Origin.Grade.HINT || told.status() == Status.UNKNOWN) {
            Money stored = outflow().amount();
            if (status.proven() == null) {
                add(told, origin, job);
                PaymentReads.requestIfPassedOver(sql, row, namedBefore);
                PaymentReads.requestIfPassedOver(sql, row, refutable ? told.providerPaymentIds() : List.of());
            }
            // What operators have confirmed was about another payment or amount, so the hint does not agree with it.
            boolean differs = !paymentOf(before).equals(paymentOf(row))
                    || !Objects.equals(stored, outflow().amount());
            Status says =
                    status.overruled() && differs && told.status() == Status.SUCCEEDED ? Status.UNKNOWN : told.status();
            hint(status.hinted(says, refutable, origin.failureIsFinal(), now));
            return true;
        }
        place(told.providerPaymentIds(), job, true);
        PaymentReads.requestIfPassedOver(sql, row, namedBefore);
        if (told.amount() != null) {
            setAmount(told.amount());
        }
        // A webhook that is taken as proof counts against a dismissal at least as much as one that is not.
        if (origin.source() == Outflow.Source.EVENT
                && outflow().kind() == Outflow.Kind.REFUND
                && status.overruled()
                && status.proven() == Status.SUCCEEDED
                && told.status() == Status.SUCCEEDED) {
            status = status.hinted(Status.SUCCEEDED, false, origin.failureIsFinal(), now);
        }
        set(status.proven(told.status(), origin.grade() == Origin.Grade.CURRENT, origin.failureIsFinal(), now));
        // Where a slow reply and another proof say "pending" and "succeeded", only a new look-up tells which is newer.
        boolean mayBeSlow = origin.source() == Outflow.Source.SEND
                || (origin.source() == Outflow.Source.LOOKUP && origin.grade() != Origin.Grade.CURRENT);
        boolean disagree = told.status() == Status.SUCCEEDED
                ? status.proven() == Status.PENDING
                : told.status() == Status.PENDING && status.proven() == Status.SUCCEEDED && status.doubt() == null;
        if (mayBeSlow && disagree) {
            askAgain(origin);
        }
        return true;
    }

    /** Makes one more look-up due, because the last proof may be out of date. */
    public void askAgain(Origin origin) {
        hint(outflow().status().hinted(Status.PENDING, false, origin.failureIsFinal(), now));
    }

    /** A hint fills in what is unknown and raises the amount. The provider's own also corrects people. A file changes nothing that
     * two operators have decided, and no amount that the provider has left open. */
    private void add(ReportedRefund told, Origin origin, @Nullable RefundJobsRecord job) {
        boolean fromProvider = !origin.source().isRefutable();
        boolean onlyPeople = outflow().source().isRefutable() && !row.getOverruled();
        boolean names = job != null || !told.providerPaymentIds().isEmpty();
        boolean corrects = fromProvider && onlyPeople && names;
        // A key alone does not move what the provider has listed under another payment.
        boolean staysPlaced = job != null
                && told.providerPaymentIds().isEmpty()
                && !onlyPeople
                && row.getScope() != null
                && !paymentOf(row).equals(List.of(job.getScope(), job.getPaymentId()));
        // A line that names only the charge must not erase the other id, under which its payment may be registered.
        boolean addsNoId = job == null
                && row.getScope() == null
                && Outflows.paymentIds(row).containsAll(told.providerPaymentIds());
        boolean mayPlace = fromProvider ? providerMayPlace(told) : !addsNoId && fileMayPlace(told, onlyPeople);
        if (names && !staysPlaced && mayPlace) {
            boolean idsDecide = fromProvider
                    && job != null
                    && Outflows.namesAnotherPayment(sql, row, told, job.getScope(), job.getPaymentId());
            place(told.providerPaymentIds(), job, idsDecide);
        }
        boolean correctsOperators = fromProvider && row.getOverruled();
        corrects |= correctsOperators && !paymentOf(before).equals(paymentOf(row));
        Money stored = outflow().amount();
        Money amount = told.amount();
        boolean mayChange = fromProvider || onlyPeople || (stored != null && !row.getOverruled());
        if (amount != null
                && mayChange
                && (stored == null
                        || corrects
                        || (correctsOperators && outflow().counts())
                        || (stored.currency().equals(amount.currency()) && stored.minor() < amount.minor()))) {
            setAmount(amount);
        }
        if (corrects) {
            row.setSource(origin.source().word());
        }
    }

    /** Operators may have booked the id of another payment's refund, which must stop that payment's sends. */
    private boolean providerMayPlace(ReportedRefund told) {
        return !row.getOverruled()
                || !outflow().counts()
                || (row.getScope() != null
                        && Outflows.namesAnotherPayment(sql, row, told, row.getScope(), row.getPaymentId()));
    }

    /** A file takes no money off a registered payment, and its line of a return takes none off any. */
    private boolean fileMayPlace(ReportedRefund told, boolean onlyPeople) {
        boolean mayMove =
                onlyPeople && (!outflow().counts() || (row.getScope() == null && told.status() != Status.FAILED));
        return mayMove
                || (!row.getOverruled()
                        && row.getScope() == null
                        && Outflows.paymentIds(row).isEmpty());
    }

    /** {@code idsDecide}: whether the payment's ids count for more than the refund that the report names. */
    private void place(List<String> paymentIds, @Nullable RefundJobsRecord job, boolean idsDecide) {
        boolean onItsPayment = job != null
                && (!idsDecide
                        || paymentIds.isEmpty()
                        || paymentIds.contains(LockedPayment.lockExisting(sql, job.getScope(), job.getPaymentId())
                                .row
                                .getProviderPaymentId()));
        if (onItsPayment) {
            pay(Objects.requireNonNull(job));
        } else if (!paymentIds.isEmpty()) {
            row.setProviderPaymentId(paymentIds.getFirst());
            row.setOtherPaymentId(paymentIds.size() < 2 ? null : paymentIds.getLast());
            // Written before the payments are read, so that a registration that this read misses waits for the row and
            // adopts it.
            sql.update(OUTFLOWS)
                    .set(OUTFLOWS.PROVIDER_PAYMENT_ID, row.getProviderPaymentId())
                    .set(OUTFLOWS.OTHER_PAYMENT_ID, row.getOtherPaymentId())
                    .where(OUTFLOWS.ID.eq(row.getId()))
                    .execute();
            List<LockedPayment> named =
                    LockedPayment.lock(sql, row.getProvider(), row.getProviderAccount(), paymentIds);
            belongTo(named.isEmpty() ? null : named.getFirst().row);
            if (!Outflows.isLinkTrusted(before)) {
                payNone();
            }
        }
    }

    /** Makes it an outflow of that payment; null if its payment is not registered. */
    public void belongTo(@Nullable PaymentsRecord payment) {
        boolean same = payment != null
                && payment.getScope().equals(row.getScope())
                && payment.getPaymentId().equals(row.getPaymentId());
        if (!same) {
            payNone();
            row.setScope(payment == null ? null : payment.getScope());
            row.setPaymentId(payment == null ? null : payment.getPaymentId());
        }
    }

    /** Takes it off its payment. It waits for a payment with that id at the provider, unless the provider has named its payment. */
    void leave(String providerPaymentId) {
        if (row.getProviderPaymentId() == null) {
            row.setProviderPaymentId(providerPaymentId);
        }
        belongTo(null);
    }

    /** See {@link Outflow#isHistory}. */
    public void markAsHistory() {
        row.setSource(Outflow.Source.HISTORY.word());
    }

    /** Says that it pays that refund, although it was made outside. It is then no history, which pays no request's debt. */
    public void assignTo(RefundJobsRecord job) {
        if (outflow().isHistory()) {
            row.setSource(Outflow.Source.CALLER.word());
        }
        pay(job);
        row.setAssigned(true);
        // This is news to operators who have answered that the two are different debts.
        row.setCountedAt(now);
    }

    /** Makes it pay that refund, which must be locked. */
    public void pay(RefundJobsRecord job) {
        if (paysAnother(job)) {
            payNone();
        }
        row.setJobId(job.getId());
        row.setScope(job.getScope());
        row.setPaymentId(job.getPaymentId());
    }

    private boolean paysAnother(RefundJobsRecord job) {
        return row.getJobId() != null && !row.getJobId().equals(job.getId());
    }

    private void payNone() {
        row.setJobId(null);
        row.setAssigned(false);
        row.setBookedAt(null);
    }

    /** Makes it the outflow that this refund, which must be locked, is booked as. */
    public void bookAs(RefundJobsRecord job, Instant at) {
        boolean madeOutside = row.getJobId() == null && outflow().counts();
        pay(job);
        row.setAssigned(row.getAssigned() || madeOutside);
        Outflows.unbook(sql, job);
        row.setBookedAt(at);
    }

    public void setAmount(@Nullable Money amount) {
        row.setAmountMinor(amount == null ? null : amount.minor());
        row.setCurrency(amount == null ? null : amount.currency());
    }

    /** Sets the status after a hint. Unless that agreed with our records, a look-up is due. */
    public void hint(OutflowStatus status) {
        hinted |= status.isInDoubt();
        set(status);
    }

    /** Has it polled from now on. */
    public void watch() {
        row.setWatched(true);
        hinted |= row.getNextLookUpAt() == null;
    }

    public void set(OutflowStatus status) {
        Outflows.store(row, status);
    }

    /** Ends a look-up. The next one is due after {@code wait} if one is needed; null for none. */
    public void lookUpAgainAfter(@Nullable Duration wait) {
        hinted = false;

        row.setNextLookUpAt(wait == null ? null : now.plus(wait));
    }

    /** Raises the fence, and keeps other look-ups away for {@code lease}. */
    public void claim(Duration lease) {
        row.setAttempt(row.getAttempt() + 1);
        row.setNextLookUpAt(now.plus(lease));
    }

    /** Whether its payment is ours, or may turn out to be. */
    public boolean mayBeOurs() {
        List<String> ids = Outflows.paymentIds(row);
        return row.getScope() != null
                || (row.getProven() == null
                        && (ids.isEmpty() || Outflows.mayLackAnId(outflow().source(), ids)));
    }

    /** Writes the row and its outgoing event, and tells its payment. Call it once. Returns whether anything changed that our records rest on. */
    public boolean save() {
        Outflow was = Outflows.of(before);
        // It may begin to count for its payment long after we first heard of it.
        if (was.kind() == Outflow.Kind.REFUND) {
            wasMadeBy(before.getHintedAt());
            wasMadeBy(was.countedAt() == null ? Outflows.unexplainedSince(sql, row) : was.countedAt());
        } else if (was.kind() == Outflow.Kind.TRANSFER) {
            wasMadeBy(was.countedAt());
        }
        Outflow is = outflow();
        boolean moved = !paymentOf(before).equals(paymentOf(row));
        boolean changed = moved
                || !was.facts().equals(is.facts())
                || was.isReversedButInDoubt() != is.isReversedButInDoubt()
                || was.status().isOverdue() != is.status().isOverdue()
                || (isEarlier(was, is)
                        && (row.getBookedAt() == null
                                || !Objects.requireNonNull(payment()).row.getPlain()))
                || !Objects.equals(before.getBookedAt(), row.getBookedAt());
        // What operators said about it before does not cover another payment or amount.
        boolean isNew = moved
                || (was.isConfirmed() && was.amount() != null && !was.amount().equals(is.amount()));

        if (is.counts() && (!was.counts() || isNew)) {
            row.setCountedAt(now);
            row.setReversedAt(null);
        }
        if (is.isConfirmed() && (!was.isConfirmed() || isNew || is.hasArrivedSince(was))) {
            row.setConfirmedAt(now);
        }
        if (was.counts() && !is.counts()) {
            row.setReversedAt(now);
        }
        // A declared refund that came back or changed is history no longer, so that it can be a suspect.
        // Example: it comes back, the shop asks for it anew, and the provider pays the old one after all.
        if (was.isHistory() && was.counts() && (!is.counts() || isNew)) {
            row.setSource(Outflow.Source.CALLER.word());
        }
        boolean wasIdle = before.getNextLookUpAt() == null && !was.status().isOverdue();
        if (!is.needsLookUp() || !mayBeOurs()) {
            row.setNextLookUpAt(null);
        } else if (hinted || moved || (wasIdle && (changed || !was.needsLookUp()))) {
            row.setNextLookUpAt(now);
        }
        // The new attempt fences a look-up that is under way, because its reply may be older than this change.
        if (changed || hinted) {
            row.setAttempt(row.getAttempt() + 1);
        }
        if (!row.equals(before)) {
            tellPayments(changed, moved);
            row.update();
        }
        OutsideEvents.publish(sql, before, row, moved, now);
        return changed;
    }

    private void tellPayments(boolean changed, boolean moved) {
        LockedPayment left = lockPayment(sql, before);
        if (left != null && moved) {
            left.recount();
        }
        LockedPayment payment = payment();
        if (payment == null) {
            return;
        }
        Long pays = row.getJobId();
        if (!changed) {
            payment.forgetBooks();
        } else if (pays != null && (left == null || pays.equals(before.getJobId()))) {
            payment.change(pays, books -> books.with(outflow()));
        } else {
            payment.recount();
        }
    }

    private static boolean isEarlier(Outflow was, Outflow is) {
        Instant madeBy = is.madeBy();
        return madeBy != null && is.isConfirmed() && !was.leftBefore(madeBy.plusNanos(1));
    }

    private void wasMadeBy(@Nullable Instant time) {
        if (time != null && time.isBefore(Objects.requireNonNullElse(row.getMadeBy(), now))) {
            row.setMadeBy(time);
        }
    }

    /** Whether nothing has changed but the time by which it was made. */
    public boolean isAsBefore() {
        return row.getAttempt().equals(before.getAttempt());
    }

    /** Whether {@link #save} has stopped it from counting as confirmed. */
    public boolean isNewlyReversed() {
        return Outflows.of(before).isConfirmed() && !outflow().counts();
    }

    /** Null if it has no payment. */
    public @Nullable LockedPayment payment() {
        return lockPayment(sql, row);
    }

    private static List<String> paymentOf(OutflowsRecord row) {
        return row.getScope() == null ? List.of() : List.of(row.getScope(), row.getPaymentId());
    }
}
