package dev.refundfence.engine.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions behind {@code Refunds.request} and {@code Refunds.preview}. One transaction stores the refund and reserves its amount. A
 * retried request returns the stored refund.
 *
 * <p>{@link RefundDecisions} decides, and {@link RefundWriter} writes.
 */
public final class RefundIntake {

    private static final Logger LOG = LoggerFactory.getLogger(RefundIntake.class);

    private final Transactions transactions;
    private final RefundDecisions decisions;
    private final RefundWriter writer;

    public RefundIntake(Transactions transactions, RefundDecisions decisions, RefundWriter writer) {
        this.transactions = transactions;
        this.decisions = decisions;
        this.writer = writer;
    }

    /**
     * Stores the refund, or returns the result that is already stored under its key. Idempotent, even after a
     * {@link CommitUnknownException}.
     *
     * <ul>
     *   <li>An invalid request is rejected and not stored.
     *   <li>A request whose key belongs to a different refund is listed in the inbox ({@link RejectedRequests}).
     *   <li>A refund of a disputed payment is accepted and put on hold.
     *   <li>A request that exceeds the refundable balance is stored as a failed refund that reserves nothing. The exception is an amount
     *       that would fit without the deductions that await an approval or the provider's confirmation. That request is not stored, and
     *       can be retried.
     *   <li>A request whose {@code seen_refundable_minor} differs from the balance is also stored as a failed refund.
     *   <li>A request for the remaining balance gets its amount from our records. {@code Refunds} refreshes them from the provider first.
     *   <li>A second operator must approve an operator's request, unless it is within the {@link SingleOperatorLimits}.
     * </ul>
     */
    public IntakeResult accept(ValidRefundRequest request, RequestSource source) {
        return recordResult(request, storeOrReplay(request, source));
    }

    /** Rejects a request whose payment could not be registered or read. If the same request is stored already, returns that instead. */
    public IntakeResult reject(ValidRefundRequest request, Rejected rejection) {
        IntakeResult result = transactions.read(tx -> {
            IntakeResult stored = Replays.replayIfStored(tx, request);
            // A key conflict is not reported: the stored refund may be the same request, with the payment under another
            // ID.
            if (stored == null || stored instanceof Conflict) {
                return rejection;
            }
            return specifiesDifferentSeller(tx, request)
                    ? RejectionMessages.conflict(
                            Objects.requireNonNull(Jobs.find(tx, request.key())), "specifies a different seller")
                    : stored;
        });
        return recordResult(request, result);
    }

    /**
     * Whether the request specifies a different seller than the payment has. False if the payment was corrected, because the original
     * request may have specified the previous seller.
     */
    private static boolean specifiesDifferentSeller(Tx tx, ValidRefundRequest request) {
        String seller = request.payment() == null
                ? null
                : request.payment().providerRef().seller();
        PaymentsRecord payment = seller == null
                ? null
                : PaymentTables.findByEitherId(tx, request.key().caller().value(), request.paymentId());
        return payment != null && payment.getIdCorrectedAt() == null && !Objects.equals(seller, payment.getSeller());
    }

    /**
     * Returns the stored result if this exact request is stored; otherwise logs and returns {@code rejection}. Unlike {@link #reject}, it
     * never writes, so that a stranger cannot fill the inbox.
     */
    public IntakeResult rejectUnauthenticated(ValidRefundRequest request, Rejected rejection) {
        IntakeResult stored = transactions.read(tx -> Replays.replayIfStored(tx, request));
        if (stored != null && !(stored instanceof Conflict)) {
            return stored;
        }
        LOG.warn("{}: refund {} of {} was rejected", rejection.code().word(), request.key(), request.amount());
        transactions.report(new MetricEvent.RefundRequested(rejection));
        return rejection;
    }

    public boolean exists(RefundKey key) {
        return transactions.read(tx -> Jobs.find(tx, key) != null);
    }

    private IntakeResult recordResult(ValidRefundRequest request, IntakeResult result) {
        if (result instanceof Conflict conflict) {
            // The caller has reused a key, and may ignore our response. The customer may then never be paid.
            ConflictingRequests.logAndRecord(transactions, request, conflict);
        }
        if (result instanceof Rejected rejected && rejected.code() == RejectionCode.DAILY_LIMIT_EXCEEDED) {
            LOG.warn("daily_limit_exceeded: refund {} of {} was rejected", request.key(), request.amount());
        }

        transactions.report(new MetricEvent.RefundRequested(result));
        return result;
    }

    /**
     * The fast path: accepts a caller's new refund, and runs {@code alongside} in the same transaction.
     *
     * <p>Stores nothing and returns null if the request is a retry, is for the remaining balance, exceeds the balance or is rejected, or if
     * {@code alongside} violates a unique key. The request must then take the slow path, which ends in {@link #accept}.
     *
     * <p>This saves an ordinary refund two transactions: the read that decides whether to refresh the payment, and a separate commit for
     * {@code alongside}. It decides and writes exactly as {@link #accept} does.
     */
    public @Nullable Accepted tryToAccept(ValidRefundRequest request, RequestSource source, Consumer<Tx> alongside) {
        if (request.all()) {
            return null;
        }
        Optional<Accepted> result;
        try {
            result = transactions.run(tx -> {
                alongside.accept(tx);
                LockedPayment payment = lockPayment(tx, request);
                // The provider may have captured more since the registration, so the slow path checks with it before
                // rejecting the request.
                if (payment == null
                        || AcceptanceRules.checkAmount(request, RefundDecisions.balance(payment))
                                        .rejection()
                                != null) {
                    return TransactionResult.rollBack(Optional.<Accepted>empty());
                }
                IntakeResult stored = store(tx, payment, request, source).value();
                return stored instanceof Accepted accepted
                        ? TransactionResult.commit(Optional.of(accepted))
                        : TransactionResult.rollBack(Optional.<Accepted>empty());
            });
        } catch (DuplicateKeyException repeated) {
            return null;
        }
        result.ifPresent(accepted -> transactions.report(new MetricEvent.RefundRequested(accepted)));
        return result.orElse(null);
    }

    /**
     * Returns what {@link #accept} would currently return for an operator's request. Stores, logs and counts
     * nothing.
     *
     * <p>This is a dry run: it makes the real writes and rolls them back. The result depends on those writes (a taken key, the daily
     * totals, a matched webhook), and predicting them would take a second copy of {@link RefundWriter}.
     */
    public IntakeResult preview(ValidRefundRequest original, RequestSource.Operator operator) {
        return transactions.run(tx -> {
            ValidRefundRequest request = Replays.withStoredPaymentId(tx, original);
            LockedPayment payment = lockPayment(tx, request);
            IntakeResult stored = Replays.replayIfStored(tx, request);
            return TransactionResult.rollBack(
                    stored != null
                            ? stored
                            : store(tx, payment, request, operator).value());
        });
    }

    /** Null if the request's payment is not registered. */
    private static @Nullable LockedPayment lockPayment(Tx tx, ValidRefundRequest request) {
        return PaymentLocks.lock(tx, request.key().caller().value(), request.paymentId());
    }

    private IntakeResult storeOrReplay(ValidRefundRequest request, RequestSource source) {
        try {
            return transactions.run(tx -> store(tx, lockPayment(tx, request), request, source));
        } catch (DuplicateKeyException taken) {
            // The key belongs to a declared earlier refund, or two late requests have raced for one tombstone.
            IntakeResult result = transactions.read(tx -> Replays.replayIfStored(tx, request));
            if (result == null) {
                throw taken;
            }
            return result;
        }
    }

    /**
     * Validates and stores one request. A result that says "roll back" may have written rows.
     *
     * @param payment null if it is not registered
     */
    private TransactionResult<IntakeResult> store(
            Tx tx, @Nullable LockedPayment payment, ValidRefundRequest original, RequestSource source) {
        if (payment == null) {
            return rejectWithoutStoring(tx, original, RejectionMessages.unknownPayment(tx, original));
        }

        return switch (decisions.decide(payment.row(), decisions.checkBalance(payment, original))) {
            case Decision.Accept accept ->
                writer.storeAccepted(
                        payment, accept, source, () -> seenMinor(payment, accept.request(), source.requester()));
            case Decision.DoesNotFit failed
            when failed.code().isStoredAsFailedRefund() -> writer.storeFailed(payment, failed, source.requester());
            case Decision.DoesNotFit undecided ->
                rejectWithoutStoring(
                        tx,
                        undecided.request(),
                        RejectionMessages.balanceUndecided(
                                undecided.request(),
                                StoredPayment.of(payment.row()).refundableMinor()));
            case Decision.Reject reject -> rejectWithoutStoring(tx, reject.request(), reject.rejection());
        };
    }

    /** If the key is stored already, returns that refund's result or the key conflict instead of the rejection. */
    private static TransactionResult<IntakeResult> rejectWithoutStoring(
            Tx tx, ValidRefundRequest request, Rejected rejection) {
        return TransactionResult.rollBack(Objects.requireNonNullElse(Replays.replayIfStored(tx, request), rejection));
    }

    /**
     * Returns the external money that a single request has seen. A request that knows the balance has seen all of it. Otherwise the shop
     * has seen only the earlier refunds that it declared.
     */
    private static long seenMinor(LockedPayment payment, ValidRefundRequest request, Requester requester) {
        if (requester instanceof Requester.Shop && payment.hasOnlyOrdinaryRefunds()) {
            return 0;
        }
        // The refunds that are loaded as a sum are the shop's own, which are external money for anybody else.
        PaymentBooks books = requester instanceof Requester.Shop ? payment.books() : payment.allBooks();
        DuplicateRule.ExternalMoney external = books.duplicateRule().externalTo(requester);
        if (request.all() || request.seenRefundableMinor() != null) {
            return external.minor();
        }
        return requester instanceof Requester.Shop
                ? books.sumMinor(
                        external.outflows().stream().filter(Outflow::isHistory).toList())
                : 0;
    }
}
