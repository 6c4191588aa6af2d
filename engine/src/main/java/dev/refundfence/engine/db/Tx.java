package dev.refundfence.engine.db;

import dev.refundfence.engine.schema.tables.RefundJobs;
import dev.refundfence.engine.types.Policy;
import java.sql.Connection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.DeleteUsingStep;
import org.jooq.InsertSetStep;
import org.jooq.Record;
import org.jooq.SQLDialect;
import org.jooq.Table;
import org.jooq.UpdateSetFirstStep;
import org.jooq.conf.Settings;
import org.jooq.impl.DefaultDSLContext;

/**
 * One open transaction. It runs jOOQ statements, knows which payments it has locked, and does everything that belongs to a
 * {@linkplain #commit(Runnable) commit}. {@link Transactions} opens it. Not thread-safe.
 */
@SuppressWarnings("serial") // jOOQ's contexts are serializable, but a transaction is never serialized.
public final class Tx extends DefaultDSLContext {

    /** A payment that a transaction has locked. {@code LockedPayment} is the only implementation. */
    public interface PaymentLock {

        /**
         * Writes the payment's balance and cases, as they follow from its refunds and outflows. If external money has come back, lowers
         * what its refunds have seen of it. While a dispute is open, keeps a read of the payment scheduled.
         */
        void recount();
    }

    /** What a change to a payment does to its refunds. {@code Engine} supplies this, because payments do not depend on refunds. */
    public interface PaymentEffects {

        /** Holds, releases or brings forward the payment's waiting refunds, or ends their review ({@code WakeUps}). */
        void reevaluateWaitingRefunds(PaymentLock payment);

        /** Lowers the external money that a refund has seen, because some of that money has come back. */
        void lowerSeenAmount(Tx tx, long refundId, long minor);

        /** Puts the unpaid refunds that operators have closed since that time back in the inbox ({@code HandledItems}). */
        void reopenHandledItems(PaymentLock payment, Instant since);
    }

    private final Transactions owner;
    private final List<PaymentLock> lockedPayments = new ArrayList<>();
    private final List<Runnable> afterCommit = new ArrayList<>();
    private final List<Runnable> afterRollback = new ArrayList<>();
    private boolean holdsAnyLock;

    Tx(Connection connection, Settings settings, Transactions owner) {
        super(connection, SQLDialect.MYSQL, settings);
        this.owner = owner;
    }

    /** Everything that a commit does, in order. If a step before {@code commitAndRelease} throws, the transaction is rolled back. */
    void commit(Runnable commitAndRelease) {
        // By index, because these steps can lock another payment.
        for (int i = 0; i < lockedPayments.size(); i++) {
            PaymentLock payment = lockedPayments.get(i);
            payment.recount();
            paymentEffects().reevaluateWaitingRefunds(payment);
        }
        PausePoint.BEFORE_COMMIT.reach();
        commitAndRelease.run();
        owner.countCommit();
        PausePoint.COMMITTED.reach();
        afterCommit.forEach(Runnable::run);
    }

    void rolledBack() {
        afterRollback.forEach(Runnable::run);
    }

    public Policy policy() {
        return owner.policy();
    }

    public PaymentEffects paymentEffects() {
        return owner.paymentEffects();
    }

    /** See {@link Transactions#recentCommits}. */
    public RecentCommits recentCommits() {
        return owner.recentCommits();
    }

    /** Call this before taking a row lock. Returns true for the transaction's first lock. It must not wait for a payment after that. */
    public boolean noteLockAndMayWait() {
        boolean isFirstLock = !holdsAnyLock;
        holdsAnyLock = true;
        return isFirstLock;
    }

    public void addLockedPayment(PaymentLock payment) {
        lockedPayments.add(payment);
    }

    /** The payments that this transaction has locked so far, in that order. */
    public Stream<PaymentLock> lockedPayments() {
        return lockedPayments.stream();
    }

    /** Runs {@code action} once the commit is confirmed, and not otherwise. The action must not throw. */
    public void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    /** Runs {@code action} if the transaction ends without a confirmed commit. The action must not throw. */
    public void afterRollback(Runnable action) {
        afterRollback.add(action);
    }

    public void reportAfterCommit(MetricEvent event) {
        afterCommit(() -> owner.report(event));
    }

    // Java prefers these overloads to jOOQ's. They return nothing, so a write that would bypass the fence does not
    // compile.

    /** Only the package {@code refund} writes to this table. Lock the refund with {@code LockedRefund}. */
    @SuppressWarnings("DoNotCallSuggester")
    public void update(RefundJobs table) {
        throw onlyThroughTheFence();
    }

    /** Only the package {@code refund} writes to this table. Use {@code RefundDraft}. */
    @SuppressWarnings("DoNotCallSuggester")
    public void insertInto(RefundJobs table) {
        throw onlyThroughTheFence();
    }

    /** Refunds are never deleted. */
    @SuppressWarnings("DoNotCallSuggester")
    public void deleteFrom(RefundJobs table) {
        throw onlyThroughTheFence();
    }

    // The same for a table whose type the compiler does not see, such as one with an index hint.

    @Override
    public <R extends Record> UpdateSetFirstStep<R> update(Table<R> table) {
        return super.update(unlessRefunds(table));
    }

    @Override
    public <R extends Record> InsertSetStep<R> insertInto(Table<R> table) {
        return super.insertInto(unlessRefunds(table));
    }

    @Override
    public <R extends Record> DeleteUsingStep<R> deleteFrom(Table<R> table) {
        return super.deleteFrom(unlessRefunds(table));
    }

    private static <R extends Record> Table<R> unlessRefunds(Table<R> table) {
        if (table.getRecordType().equals(RefundJobs.REFUND_JOBS.getRecordType())) {
            throw onlyThroughTheFence();
        }
        return table;
    }

    private static UnsupportedOperationException onlyThroughTheFence() {
        return new UnsupportedOperationException("only the package refund may write to refund_jobs");
    }
}
