package dev.refundfence.engine.intake;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.evidence.OrphanMatcher;
import dev.refundfence.engine.intake.rules.AcceptanceRules;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Balance;
import dev.refundfence.engine.intake.rules.AcceptanceRules.BalanceCheck;
import dev.refundfence.engine.intake.rules.AcceptanceRules.Decision;
import dev.refundfence.engine.intake.rules.AcceptanceRules.ProvisionalDeductions;
import dev.refundfence.engine.intake.rules.ApprovalRules;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Accepts refund requests. One transaction stores the refund and reserves its amount. A retried request returns the stored refund.
 *
 * <p>Every entry point reads the facts, lets {@link AcceptanceRules} decide, and leaves the writes to {@link RefundWriter}.
 */
public final class RefundIntake {

    private static final Logger LOG = LoggerFactory.getLogger(RefundIntake.class);

    private final Transactions transactions;
    private final ProviderDirectory providers;
    private final DailyLimits limits;
    private final RefundWriter writer;

    /**
     * @param approvalAbove see {@link ApprovalRules}
     * @param singleOperatorLimits how much operators may refund without an approval
     */
    public RefundIntake(
            Transactions transactions,
            ProviderDirectory providers,
            DailyLimits limits,
            Map<String, Long> approvalAbove,
            SingleOperatorLimits singleOperatorLimits,
            WorkflowStart workflowStart) {
        this(
                transactions,
                new RefundWriter(
                        providers,
                        limits,
                        new ApprovalRules(approvalAbove),
                        singleOperatorLimits,
                        workflowStart,
                        null));
    }

    private RefundIntake(Transactions transactions, RefundWriter writer) {
        this.transactions = transactions;
        this.providers = writer.providers();
        this.limits = writer.limits();
        this.writer = writer;
    }

    /** A copy that starts no workflow, for a request that is accepted from within its own workflow. */
    public RefundIntake withoutWorkflowStart() {
        return new RefundIntake(transactions, writer.with(new WorkflowStart.AlreadyRunning()));
    }

    /** A copy in which every operator's request waits for an approval, for an operator who was told that it would. */
    public RefundIntake alwaysRequiringApproval() {
        return new RefundIntake(transactions, writer.with(SingleOperatorLimits.NONE));
    }

    /**
     * A copy for an operator's refund that takes the place of this inbox item ({@link UnpaidItems}). It rejects a new refund if the item has
     * left the inbox.
     */
    public RefundIntake madeFrom(UnpaidItem item) {
        return new RefundIntake(transactions, writer.with(item));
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
     *   <li>A request for the remaining balance gets its amount from our records. {@link RefundRequests} refreshes them from the provider
     *       first.
     * </ul>
     */
    public IntakeResult accept(ValidRefundRequest request) {
        return accept(request, Requester.SHOP);
    }

    /**
     * Like {@link #accept(ValidRefundRequest)}, for the shop or an operator. A second operator must approve an operator's request, unless
     * it is within the {@link SingleOperatorLimits}.
     */
    public IntakeResult accept(ValidRefundRequest request, Requester requester) {
        return recordResult(request, storeOrReplay(request, requester));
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

    public boolean exists(RefundKey key) {
        return transactions.read(tx -> Jobs.find(tx, key) != null);
    }

    private IntakeResult recordResult(ValidRefundRequest request, IntakeResult result) {
        if (result instanceof Conflict conflict) {
            // The caller has reused a key, and may ignore our response. The customer may then never be paid.
            LOG.warn("operation_key_conflict: refund {} was rejected: {}", request.key(), conflict.message());
            transactions.write(tx -> ConflictingRequests.record(
                    tx,
                    request.key(),
                    request.paymentId(),
                    request.all() ? null : request.amount(),
                    conflict.message()));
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
     * {@code alongside} violates a unique key. Call {@link RefundRequests#accept} in that case.
     *
     * <p>This saves an ordinary refund two transactions: the read that decides whether to refresh the payment, and a separate commit for
     * {@code alongside}. It decides and writes exactly as {@link #accept} does.
     */
    public @Nullable Accepted tryToAccept(ValidRefundRequest request, Consumer<Tx> alongside) {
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
                        || AcceptanceRules.checkAmount(request, balance(payment))
                                        .rejection()
                                != null) {
                    return TransactionResult.rollBack(Optional.<Accepted>empty());
                }
                IntakeResult stored =
                        store(tx, payment, request, Requester.SHOP).value();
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
     * Accepts a previewed request ({@link #previewRejection}) in the given transaction. Its amount is fixed, even if it requested the
     * remaining balance. A rejection is not stored, so that a corrected request can use the same key. After a rejection for the daily
     * limit, the transaction must be rolled back.
     *
     * @param seenMinor the external money that the requester saw in the preview, in minor units
     * @throws DuplicateKeyException if a refund of another payment takes the key concurrently
     */
    public IntakeResult acceptPreviewed(Tx tx, ValidRefundRequest request, Requester requester, long seenMinor) {
        LockedPayment payment = lockPayment(tx, request);
        IntakeResult result = Objects.requireNonNullElseGet(
                Replays.replayIfStored(tx, request),
                () -> payment == null
                        ? RejectionMessages.unknownPayment(tx, request)
                        : storePreviewed(payment, request, requester, seenMinor));
        tx.reportAfterCommit(new MetricEvent.RefundRequested(result));
        return result;
    }

    private IntakeResult storePreviewed(
            LockedPayment payment, ValidRefundRequest request, Requester requester, long seenMinor) {
        boolean isAlreadySent = findAlreadySentMinor(payment.tx, payment.row(), request.key()) != null;
        BalanceCheck check = isAlreadySent
                ? BalanceCheck.alreadySent(request)
                : AcceptanceRules.checkAmount(request, balance(payment));
        return switch (decide(payment.row(), check)) {
            case Decision.Accept accept ->
                writer.storeAccepted(payment, accept, requester, () -> seenMinor)
                        .value();
            case Decision.DoesNotFit tooMuch -> RejectionMessages.lineDoesNotFit(tooMuch.code(), payment.row(), 0);
            case Decision.Reject reject -> reject.rejection();
        };
    }

    /**
     * Why {@link #acceptPreviewed} would now reject a new request; null if it would not. Locks and stores nothing.
     *
     * @param payment need not be registered yet
     * @param earlierMinor the sum of the requester's earlier requests for the same payment that are not stored yet
     */
    public @Nullable Rejected previewRejection(ValidRefundRequest request, PaymentsRecord payment, long earlierMinor) {
        Balance balance = balance(
                payment,
                () -> transactions.read(
                        tx -> provisionalDeductions(tx, payment, PaymentTables.readBooks(tx, payment))));
        RejectionCode balanceError =
                AcceptanceRules.balanceRejection(earlierMinor + request.amount().minor(), balance);
        boolean fits = balanceError == null
                || transactions.read(tx -> findAlreadySentMinor(tx, payment, request.key()) != null);
        return switch (decide(payment, BalanceCheck.of(request, fits ? null : balanceError))) {
            case Decision.Accept accept -> null;
            case Decision.DoesNotFit tooMuch -> RejectionMessages.lineDoesNotFit(tooMuch.code(), payment, earlierMinor);
            case Decision.Reject reject -> reject.rejection();
        };
    }

    /**
     * Returns the payment's {@link RemainingBalance} in minor units. The payment does not have to be registered yet, unless it is disputed.
     */
    public long remainingBalanceMinor(PaymentsRecord payment) {
        return Disputes.isDisputed(payment)
                ? transactions.read(tx -> remainingBalanceMinor(tx, payment, PaymentTables.readBooks(tx, payment)))
                : StoredPayment.of(payment).refundableMinor();
    }

    private static long remainingBalanceMinor(Tx tx, PaymentsRecord payment, PaymentBooks books) {
        return RemainingBalance.amountMinor(
                books, Disputes.isDisputed(payment), Disputes.openChargebacksMinor(tx, payment, books));
    }

    /** Whether refunding this much more of the payment would need an operator's approval. The payment need not be registered yet. */
    public boolean needsApproval(PaymentsRecord payment, long amountMinor) {
        return writer.exceedsApprovalThreshold(
                payment,
                amountMinor,
                () -> transactions.read(tx -> PaymentTables.sumNeedingNoApprovalMinor(tx, payment)));
    }

    /** Returns the stored result if this exact request is stored; otherwise logs and returns {@code rejection}. Stores nothing. */
    public IntakeResult rejectUnlessStored(ValidRefundRequest request, Rejected rejection) {
        IntakeResult stored = transactions.read(tx -> Replays.replayIfStored(tx, request));
        if (stored != null && !(stored instanceof Conflict)) {
            return stored;
        }
        LOG.warn("{}: refund {} of {} was rejected", rejection.code().word(), request.key(), request.amount());
        transactions.report(new MetricEvent.RefundRequested(rejection));
        return rejection;
    }

    /**
     * Returns what {@link #accept(ValidRefundRequest, Requester)} would currently return for an operator's request. Stores, logs and counts
     * nothing.
     *
     * <p>This is a dry run: it makes the real writes and rolls them back. The result depends on those writes (a taken key, the daily
     * totals, a matched webhook), and predicting them would take a second copy of {@link RefundWriter}.
     */
    public IntakeResult preview(ValidRefundRequest original, String operator) {
        return transactions.run(tx -> {
            ValidRefundRequest request = Replays.withStoredPaymentId(tx, original);
            LockedPayment payment = lockPayment(tx, request);
            IntakeResult stored = Replays.replayIfStored(tx, request);
            return TransactionResult.rollBack(
                    stored != null
                            ? stored
                            : store(tx, payment, request, new Requester.Operator(operator))
                                    .value());
        });
    }

    /** Null if the request's payment is not registered. */
    private static @Nullable LockedPayment lockPayment(Tx tx, ValidRefundRequest request) {
        return LockedPayment.lock(tx, request.key().caller().value(), request.paymentId());
    }

    private IntakeResult storeOrReplay(ValidRefundRequest request, Requester requester) {
        try {
            return transactions.run(tx -> store(tx, lockPayment(tx, request), request, requester));
        } catch (DuplicateKeyException taken) {
            // The key belongs to a declared earlier refund, or two late requests have raced for one tombstone.
            IntakeResult result = transactions.read(tx -> Replays.replayIfStored(tx, request));
            if (result == null) {
                throw taken;
            }
            return result;
        }
    }

    private static Balance balance(LockedPayment payment) {
        return balance(payment.row(), () -> provisionalDeductions(payment.tx, payment.row(), payment.books()));
    }

    private static Balance balance(PaymentsRecord row, Supplier<ProvisionalDeductions> provisional) {
        long taken =
                row.getReservedMinor() + row.getRefundedMinor() + row.getExternalMinor() + row.getUnrefundableMinor();
        return new Balance(
                row.getCapturedMinor(),
                taken,
                StoredPayment.of(row).refundableMinor(),
                Disputes.isDisputed(row),
                provisional);
    }

    private static ProvisionalDeductions provisionalDeductions(Tx tx, PaymentsRecord payment, PaymentBooks books) {
        // Example: a refund of 80.00 is in review, because the provider can refund only 55.00. A request for
        // those 55.00 keeps its key free, and fits once the first refund is cancelled.
        return new ProvisionalDeductions(
                books.exceedsProviderLimit()
                        ? books.requireComplete().reservedUnsentMinor()
                        : PaymentTables.sumAwaitingApprovalMinor(tx, payment),
                books.balance().reported() + Disputes.openChargebacksMinor(tx, payment, books));
    }

    /**
     * Returns the amount that the provider has already refunded under this request's idempotency key, or null if we know of no such refund.
     * Such a request is accepted regardless of the balance, and is looked up instead of sent.
     *
     * <p>For example, a payment of 100.00 is refunded in full, and the database is then restored from a backup. The webhook arrives, and
     * the caller retries the request. The balance is zero, but responding "failed" would tell the caller that the customer is unpaid.
     */
    private @Nullable Long findAlreadySentMinor(Tx tx, PaymentsRecord payment, RefundKey key) {
        ProviderContract contract = providers.contract(payment.getProvider());
        return contract == null
                ? null
                : OrphanMatcher.findUnmatchedRefundMinor(
                        tx, payment, contract.key().keyOf(key));
    }

    private BalanceCheck checkBalance(LockedPayment payment, ValidRefundRequest request) {
        Long alreadySentMinor = findAlreadySentMinor(payment.tx, payment.row(), request.key());
        if (alreadySentMinor != null) {
            return BalanceCheck.alreadySent(request.all() ? request.asAll(alreadySentMinor) : request);
        }
        return request.all()
                ? AcceptanceRules.resolveAll(
                        request,
                        balance(payment),
                        payment::books,
                        books -> remainingBalanceMinor(payment.tx, payment.row(), books))
                : AcceptanceRules.checkAmount(request, balance(payment));
    }

    private Decision decide(PaymentsRecord payment, BalanceCheck check) {
        return AcceptanceRules.decide(
                check,
                RequestValidation.firstError(check.request(), payment, providers.contract(payment.getProvider())),
                () -> limits.rejectIfAmountExceedsLimit(check.request()));
    }

    /**
     * Validates and stores one request. A result that says "roll back" may have written rows.
     *
     * @param payment null if it is not registered
     */
    private TransactionResult<IntakeResult> store(
            Tx tx, @Nullable LockedPayment payment, ValidRefundRequest original, Requester requester) {
        if (payment == null) {
            return rejectWithoutStoring(tx, original, RejectionMessages.unknownPayment(tx, original));
        }

        return switch (decide(payment.row(), checkBalance(payment, original))) {
            case Decision.Accept accept ->
                writer.storeAccepted(payment, accept, requester, () -> seenMinor(payment, accept.request(), requester));
            case Decision.DoesNotFit failed
            when failed.code().isStoredAsFailedRefund() -> writer.storeFailed(payment, failed, requester);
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
        if (requester instanceof Requester.Shop && payment.canLoadRefundsAsSum()) {
            return 0;
        }

        PaymentBooks books = payment.allBooks();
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
