package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.READ_REQUESTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Schedules <em>reads</em>: calls that fetch all refunds and disputes of a payment from its provider (docs/explanation/outflows.md). The
 * read that precedes each send is not scheduled here.
 *
 * <p>For example, a webhook says that 10.00 of a payment was refunded, but our records show 30.00, so a refund may have been returned.
 * {@link #requestAndStopSends} then schedules a read. It also increments the payment's read version, so that a read that started before the
 * webhook cannot resume the sends.
 */
public final class PaymentReads {
    private static final Duration DISPUTE_POLL_INTERVAL = Duration.ofHours(6);

    private final Transactions transactions;
    private final Duration lease;

    /** {@code lease}: how long after a claim the read is due again, in case the worker crashes. */
    public PaymentReads(Transactions transactions, Duration lease) {
        this.transactions = transactions;
        this.lease = lease;
    }

    /** Schedules a read and stops the payment's sends. They resume when a read accounts for all the money, or when operators allow it. */
    public static void requestAndStopSends(LockedPayment payment) {
        insertRequest(payment.tx, payment.providerRef());
        invalidateRunningReads(payment);
        scheduleInBackground(payment);
        payment.markForRecount();
    }

    /**
     * Like {@link #requestAndStopSends}, for the refunded total in a webhook, but avoids a needless read in one common situation.
     *
     * <p>Suppose we are sending the payment's only open refund of 30.00, and a webhook with a total of 30.00 arrives before the response.
     * The response will explain the total, and there is no other send to stop. So the read is scheduled for the end of the sender's lease,
     * and {@link #afterClaimEnded} usually cancels it before then.
     */
    static void requestForTotal(LockedPayment payment, PaymentBooks books, long totalMinor) {
        long unconfirmedMinor = totalMinor - books.confirmedRefundedMinor();
        boolean mayBeOnlyOurSend = payment.row.getReadDueAt() == null
                && books.readState() == PaymentBooks.ReadState.NOT_NEEDED
                && unconfirmedMinor == payment.row.getReservedMinor();
        Instant leaseUntil = mayBeOnlyOurSend ? leaseOfRunningSend(payment, unconfirmedMinor) : null;
        if (leaseUntil == null) {
            requestAndStopSends(payment);
        } else {
            payment.row.setReadDueAt(leaseUntil);
        }
    }

    /**
     * Returns when the lease of a send of this amount expires, or null if no such call has started. A send that has not started cannot
     * explain the total.
     */
    private static @Nullable Instant leaseOfRunningSend(LockedPayment payment, long amountMinor) {
        return payment.tx
                .select(REFUND_JOBS.LEASE_UNTIL)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .straightJoin(REFUND_ATTEMPTS)
                .on(REFUND_ATTEMPTS.CLAIM_ID.eq(REFUND_JOBS.CLAIM_ID))
                .where(PaymentTables.refundsOf(payment.row), REFUND_JOBS.SUMMED.eq(false))
                .and(REFUND_JOBS.AMOUNT_MINOR.eq(amountMinor))
                .and(REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNotNull())
                .and(REFUND_JOBS.LEASE_UNTIL.gt(payment.lockedAt))
                .limit(1)
                .fetchOne(REFUND_JOBS.LEASE_UNTIL);
    }

    /**
     * Cancels the read that was {@linkplain #requestForTotal deferred for this claim} if the refund succeeded and no other money is
     * involved. Otherwise requests that read now. A read requested for any other reason has a different due time, and is not affected.
     */
    public static void afterClaimEnded(LockedPayment payment, Instant leaseUntil, boolean hasSucceeded) {
        if (!leaseUntil.equals(payment.row.getReadDueAt())) {
            return;
        }
        payment.recount();
        if (hasSucceeded && payment.row.getReservedMinor() == 0 && payment.row.getExternalMinor() == 0) {
            payment.row.setReadDueAt(null);
        } else {
            requestAndStopSends(payment);
        }
    }

    /** Like {@link #requestAndStopSends}, for a payment that is not registered yet. The request takes effect on registration. */
    public static void requestOnceRegistered(Tx tx, Payment.ProviderRef at) {
        insertRequest(tx, at);
        // Look for the payment again, because a concurrent registration may have missed this request.
        Optional.ofNullable(PaymentLocks.lock(tx, at)).ifPresent(PaymentReads::requestAndStopSends);
    }

    /**
     * Requests a read of each payment with these IDs, except the payment that the outflow {@code row} is attached to. Reports disagree
     * about which payment this money left, and it is deducted from only one of them.
     */
    static void requestForOtherReportedPayments(Tx tx, OutflowsRecord row, List<String> providerPaymentIds) {
        List<LockedPayment> payments =
                PaymentLocks.lock(tx, row.getProvider(), row.getProviderAccount(), providerPaymentIds);
        payments.stream()
                .filter(payment -> !(payment.row.getCaller().equals(row.getCaller())
                        && payment.row.getPaymentId().equals(row.getPaymentId())))
                .forEach(PaymentReads::requestAndStopSends);
        if (payments.isEmpty()) {
            providerPaymentIds.stream()
                    .filter(id -> !Outflows.paymentIds(row).contains(id))
                    .forEach(id -> requestOnceRegistered(
                            tx, new Payment.ProviderRef(row.getProvider(), row.getProviderAccount(), id)));
        }
    }

    /** Applies a {@link #requestOnceRegistered} to the payment that this transaction has registered. Returns whether there was one. */
    static boolean applyRequestFromBeforeRegistration(Tx tx, Payment.ProviderRef at) {
        // FOR UPDATE waits for a request that another transaction is storing.
        boolean isRequested = tx.selectOne()
                        .from(READ_REQUESTS)
                        .where(PaymentTables.isPayment(READ_REQUESTS, at))
                        .forUpdate()
                        .fetchOne()
                != null;
        if (isRequested) {
            requestAndStopSends(Objects.requireNonNull(PaymentLocks.lock(tx, at)));
        }
        return isRequested;
    }

    /** Schedules a background read. Unlike {@link #requestAndStopSends}, it does not stop sends. */
    public static void scheduleInBackground(LockedPayment payment) {
        payment.row.setReadDueAt(payment.lockedAt);
    }

    /** Increments the read version, so that reads already in progress cannot allow a send. */
    static void invalidateRunningReads(LockedPayment payment) {
        payment.row.setReadVersion(payment.row.getReadVersion() + 1);
    }

    /** The event that ends a dispute may be lost, so a payment with an open dispute always has a read scheduled. */
    static void pollWhileDisputed(LockedPayment payment) {
        PaymentsRecord row = payment.row;
        if (row.getReadDueAt() == null && row.getDisputeOpen()) {
            row.setReadDueAt(payment.lockedAt.plus(DISPUTE_POLL_INTERVAL));
        }
    }

    /** Undoes {@link #requestAndStopSends}, so that the payment's refunds can be sent again. */
    public static void endRequestAndResumeSends(LockedPayment payment) {
        if (payment.tx
                        .deleteFrom(READ_REQUESTS)
                        .where(PaymentTables.isPayment(READ_REQUESTS, payment.providerRef()))
                        .execute()
                > 0) {
            payment.markForRecount();
        }
    }

    static PaymentBooks.ReadState readRequestState(Tx tx, PaymentsRecord payment) {
        return readRequestStates(tx, List.of(payment))
                .getOrDefault(PaymentTables.providerRef(payment), PaymentBooks.ReadState.NOT_NEEDED);
    }

    /** Leaves out the payments that have no read request. */
    static Map<Payment.ProviderRef, PaymentBooks.ReadState> readRequestStates(Tx tx, List<PaymentsRecord> payments) {
        // Requesting a read raises read_version, so a payment with version 0 has no read request and needs no query.
        List<PaymentsRecord> requested =
                payments.stream().filter(row -> row.getReadVersion() != 0).toList();
        return requested.isEmpty()
                ? Map.of()
                : tx.selectFrom(READ_REQUESTS)
                        .where(PaymentTables.isAnyPayment(READ_REQUESTS, requested))
                        .fetchMap(
                                row -> new Payment.ProviderRef(
                                        row.getProvider(), row.getProviderAccount(), row.getProviderPaymentId()),
                                row -> row.getOverdue()
                                        ? PaymentBooks.ReadState.OVERDUE
                                        : PaymentBooks.ReadState.AWAITED);
    }

    /**
     * A read in progress.
     *
     * @param version the payment's read version when the read was claimed
     * @param leaseUntil when the read becomes due again if it has not finished
     */
    public record Claim(Payment payment, long version, Instant leaseUntil) {}

    /**
     * Claims the payment's read. Returns empty if no read is due, or if the provider has no API for it. Without such an API, a requested
     * read becomes a case for operators.
     */
    public Optional<Claim> claim(String caller, String paymentId, ProviderContract contract) {
        return transactions.write(tx -> {
            LockedPayment payment = PaymentLocks.lockExisting(tx, caller, paymentId);
            PaymentsRecord row = payment.row;
            Instant now = DatabaseClock.read(tx);
            if (row.getReadDueAt() == null || row.getReadDueAt().isAfter(now)) {
                return Optional.empty();
            }
            // A provider that only lists refunds cannot show disputes. Read it when a requested read is blocking the
            // payment's sends, but not to poll a dispute.
            if (!contract.capabilities().readsPayment()
                    && (!contract.canReadRefundsOfPayment()
                            || readRequestState(tx, row) == PaymentBooks.ReadState.NOT_NEEDED)) {
                row.setReadDueAt(null);
                markRequestOverdue(payment);
                return Optional.empty();
            }
            row.setReadDueAt(now.plus(Collections.max(List.of(lease, contract.longestCallTimeout()))));
            return Optional.of(new Claim(PaymentTables.toPayment(row), row.getReadVersion(), row.getReadDueAt()));
        });
    }

    /**
     * Finishes a read whose results have been stored. Resumes sends if the read is still current and accounts for all the money. Schedules
     * another read if one is needed.
     *
     * @param isTemporaryFailure whether the read failed for a temporary reason. If the provider does not know the payment, it is not read
     *     again
     */
    public void finish(Claim claim, PaymentRead read, boolean isTemporaryFailure, ProviderContract contract) {
        transactions.write(tx -> {
            LockedPayment payment = PaymentLocks.lock(tx, claim.payment().providerRef());
            if (payment == null) {
                // The caller has corrected the payment's provider ID during the read.
                return false;
            }
            if (read instanceof PaymentRead.Described shown
                    && shown.coverage() != PaymentRead.RefundCoverage.EXPLAINED) {
                recordUnlistedAmount(payment, shown.hint());
            } else if (read instanceof PaymentRead.Described && payment.row.getReadVersion() == claim.version()) {
                endRequestAndResumeSends(payment);
            }
            Instant now = DatabaseClock.read(tx);
            Instant requestedAt = tx.fetchValue(
                    READ_REQUESTS.REQUESTED_AT,
                    PaymentTables.isPayment(READ_REQUESTS, claim.payment().providerRef()));
            if (requestedAt != null
                    && !now.isBefore(requestedAt.plus(contract.timeLimits().unknownFor()))) {
                markRequestOverdue(payment);
            }
            // If the due time changed after our claim, a newer report or claim has set it. Leave it as it is.
            if (claim.leaseUntil().equals(payment.row.getReadDueAt())) {
                // An open refund can seem to explain an unlisted amount, and then fail.
                boolean isInconclusive = read instanceof PaymentRead.Described shown
                        && shown.coverage() == PaymentRead.RefundCoverage.UNEXPLAINED
                        && payment.row.getReservedMinor() > 0;
                Duration pause =
                        delayUntilNextRead(requestedAt, read, isTemporaryFailure || isInconclusive, contract, now);
                payment.row.setReadDueAt(pause == null ? null : now.plus(pause));
            }
            return true;
        });
    }

    /** Lowers the balance by the part of the provider's refunded total that neither our records nor its list of refunds explain. */
    private static void recordUnlistedAmount(LockedPayment payment, @Nullable PaymentHint seen) {
        if (seen != null && payment.books().hasUndecidedUnexplainedAmount(seen.refunded())) {
            Outflows.applyPaymentHint(payment, payment.origin(ReportSource.LOOKUP, Origin.Grade.HINT, true), seen);
        }
    }

    /** The time until the next read; null if none is needed. {@code requestedAt} is null if there is no open read request. */
    private static @Nullable Duration delayUntilNextRead(
            @Nullable Instant requestedAt,
            PaymentRead read,
            boolean isTemporaryFailure,
            ProviderContract contract,
            Instant now) {
        if (requestedAt == null && !isTemporaryFailure) {
            return null;
        }
        ProviderContract.TimeLimits limits = contract.timeLimits();
        Duration longest = limits.polling().getLast();
        Duration waited = requestedAt == null ? longest : Duration.between(requestedAt, now);
        return Backoff.atLeastRetryAfter(
                Collections.max(List.of(limits.polling().getFirst(), Collections.min(List.of(waited, longest)))),
                read instanceof PaymentRead.NoResponse missing ? missing.notSent() : null);
    }

    private static void markRequestOverdue(LockedPayment payment) {
        int marked = payment.tx
                .update(READ_REQUESTS)
                .set(READ_REQUESTS.OVERDUE, true)
                .where(PaymentTables.isPayment(READ_REQUESTS, payment.providerRef()), READ_REQUESTS.OVERDUE.isFalse())
                .execute();
        if (marked > 0) {
            payment.markForRecount();
        }
    }

    private static void insertRequest(Tx tx, Payment.ProviderRef at) {
        // The update changes nothing, but takes the exclusive lock. INSERT IGNORE would take a shared one and deadlock.
        tx.execute(
                "INSERT INTO read_requests (provider, provider_account, provider_payment_id, requested_at)"
                        + " VALUES (?, ?, ?, UTC_TIMESTAMP(6)) ON DUPLICATE KEY UPDATE overdue = overdue",
                at.provider(),
                at.account(),
                at.providerPaymentId());
    }
}
