package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.books.rules.RemainingBalance;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.LockedRefund;
import dev.refundfence.engine.fence.RefundSchedule;
import dev.refundfence.engine.fence.SentFields;
import dev.refundfence.engine.fence.Transitions;
import dev.refundfence.engine.inbox.OrphanMatcher;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Accepted;
import dev.refundfence.refund.IntakeResult.AlreadyAccepted;
import dev.refundfence.refund.IntakeResult.Conflict;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Accepts refund requests. One transaction stores the refund and reserves its amount. A retried request returns the stored refund. */
public final class RefundIntake {

    private static final Logger LOG = LoggerFactory.getLogger(RefundIntake.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;
    private final Map<String, Long> approvalAbove;
    private final SingleOperatorLimits singleOperatorLimits;
    private final @Nullable Admissions admissions;
    // Null inside the refund's own workflow.
    private final @Nullable Consumer<ValidRefundRequest> startWorkflow;

    /**
     * @param contracts looks up a provider's contract by name, and returns null if the provider is not configured
     * @param approvalAbove how many minor units of one payment may be refunded without an approval, by upper-case currency. If it is empty
     *     there is no limit; otherwise the limit of an unlisted currency is zero
     * @param singleOperatorLimits how much operators may refund without an approval
     * @param admissions lets a new refund skip the dispatcher's queue if nothing waits there; null to queue every refund
     * @param startWorkflow starts the workflow of a refund that has skipped the queue, after the commit; must not block
     */
    public RefundIntake(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            DailyLimits limits,
            Map<String, Long> approvalAbove,
            SingleOperatorLimits singleOperatorLimits,
            @Nullable Admissions admissions,
            @Nullable Consumer<ValidRefundRequest> startWorkflow) {
        this.approvalAbove = Map.copyOf(approvalAbove);
        this.singleOperatorLimits = singleOperatorLimits;
        this.transactions = transactions;
        this.limits = limits;
        this.contracts = contracts;
        this.admissions = admissions;
        this.startWorkflow = startWorkflow;
    }

    /** A copy that starts no workflow, for a request that is accepted from within its own workflow. */
    public RefundIntake withoutWorkflowStart() {
        return new RefundIntake(transactions, contracts, limits, approvalAbove, singleOperatorLimits, admissions, null);
    }

    /** A copy in which every operator's request waits for an approval, for an operator who was told that it would. */
    public RefundIntake alwaysRequiringApproval() {
        return new RefundIntake(
                transactions, contracts, limits, approvalAbove, SingleOperatorLimits.NONE, admissions, startWorkflow);
    }

    /**
     * Stores the refund, or returns the result that is already stored under its key. Idempotent, even after a
     * {@link CommitUnknownException}.
     *
     * <ul>
     *   <li>An invalid request is rejected and not stored.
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
        return logResult(request, storeOrReplay(request, requester));
    }

    /** Rejects a request whose payment could not be registered or read. If the same request is stored already, returns that instead. */
    public IntakeResult reject(ValidRefundRequest request, Rejected rejection) {
        IntakeResult result = transactions.read(sql -> {
            IntakeResult stored = replayIfStored(sql, request);
            // A key conflict is not reported: the stored refund may be the same request, with the payment under another
            // ID.
            if (stored == null || stored instanceof Conflict) {
                return rejection;
            }
            return specifiesDifferentSeller(sql, request)
                    ? RejectionMessages.conflict(
                            Objects.requireNonNull(Jobs.find(sql, request.key())), "specifies a different seller")
                    : stored;
        });
        return logResult(request, result);
    }

    /**
     * Whether the request specifies a different seller than the payment has. False if the payment was corrected, because the original
     * request may have specified the previous seller.
     */
    private static boolean specifiesDifferentSeller(DSLContext sql, ValidRefundRequest request) {
        String seller = request.payment() == null
                ? null
                : request.payment().providerRef().seller();
        PaymentsRecord payment = seller == null
                ? null
                : PaymentTables.findByEitherId(sql, request.key().caller().value(), request.paymentId());
        return payment != null && payment.getIdCorrectedAt() == null && !Objects.equals(seller, payment.getSeller());
    }

    public boolean exists(RefundKey key) {
        return transactions.read(sql -> Jobs.find(sql, key) != null);
    }

    private IntakeResult logResult(ValidRefundRequest request, IntakeResult result) {
        if (result instanceof Conflict conflict) {
            // The caller has reused a key, and may ignore our response. The log lets operators find that bug.
            LOG.warn("operation_key_conflict: refund {} was rejected: {}", request.key(), conflict.message());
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
     */
    public @Nullable Accepted tryToAccept(ValidRefundRequest request, Consumer<DSLContext> alongside) {
        if (request.all()) {
            return null;
        }
        Optional<Accepted> result;
        try {
            result = transactions.run(sql -> {
                alongside.accept(sql);
                LockedPayment payment = lockPayment(sql, request);
                // The provider may have captured more since the registration, so the slow path checks with it before
                // rejecting the request.
                if (payment == null || balanceRejection(payment, request) != null) {
                    return TransactionResult.rollBack(Optional.<Accepted>empty());
                }
                IntakeResult stored =
                        store(sql, payment, request, Requester.SHOP).value();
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
    public IntakeResult acceptPreviewed(
            DSLContext sql, ValidRefundRequest request, Requester requester, long seenMinor) {
        LockedPayment payment = lockPayment(sql, request);
        IntakeResult result = Objects.requireNonNullElseGet(
                replayIfStored(sql, request),
                () -> payment == null
                        ? RejectionMessages.unknownPayment(sql, request)
                        : storePreviewed(payment, request, requester, seenMinor));
        Transactions.reportAfterCommit(sql, new MetricEvent.RefundRequested(result));
        return result;
    }

    private IntakeResult storePreviewed(
            LockedPayment payment, ValidRefundRequest request, Requester requester, long seenMinor) {
        boolean isAlreadySent = findAlreadySentMinor(payment.sql, payment.row(), request.key()) != null;
        Rejected rejection = findPreviewRejection(
                request, payment.row(), 0, isAlreadySent ? null : balanceRejection(payment, request));
        if (rejection != null) {
            return rejection;
        }
        RefundJobsRecord row = newRow(request, payment, requester);
        if (!OperationKeys.tryToTake(payment.sql, request.key())) {
            return resultForTakenKey(payment, row, request).value();
        }
        row.setSeenMinor(seenMinor);
        return storeAccepted(payment, row, request, requester, isAlreadySent).value();
    }

    /**
     * Why {@link #acceptPreviewed} would now reject a new request; null if it would not. Locks and stores nothing.
     *
     * @param payment need not be registered yet
     * @param earlierMinor the sum of the requester's earlier requests for the same payment that are not stored yet
     */
    public @Nullable Rejected previewRejection(ValidRefundRequest request, PaymentsRecord payment, long earlierMinor) {
        RejectionCode balanceError = balanceRejection(
                payment,
                earlierMinor + request.amount().minor(),
                () -> transactions.read(
                        sql -> provisionalDeductions(sql, payment, PaymentTables.readBooks(sql, payment))));
        boolean fits = balanceError == null
                || transactions.read(sql -> findAlreadySentMinor(sql, payment, request.key()) != null);
        return findPreviewRejection(request, payment, earlierMinor, fits ? null : balanceError);
    }

    /** {@code balanceError} is the reason why the payment's balance does not allow the request, or null if it does. */
    private @Nullable Rejected findPreviewRejection(
            ValidRefundRequest request,
            PaymentsRecord payment,
            long earlierMinor,
            @Nullable RejectionCode balanceError) {
        Rejected invalid = RequestValidation.firstError(request, payment, contracts.apply(payment.getProvider()));
        if (invalid != null) {
            return invalid;
        }
        return balanceError == null
                ? limits.rejectIfAmountExceedsLimit(request)
                : rejectionWithBalance(balanceError, payment, earlierMinor);
    }

    /**
     * Returns the payment's {@link RemainingBalance} in minor units. The payment does not have to be registered yet, unless it is disputed.
     */
    public long remainingBalanceMinor(PaymentsRecord payment) {
        return Disputes.isDisputed(payment)
                ? transactions.read(sql -> remainingBalanceMinor(sql, payment, PaymentTables.readBooks(sql, payment)))
                : StoredPayment.of(payment).refundableMinor();
    }

    private static long remainingBalanceMinor(DSLContext sql, PaymentsRecord payment, PaymentBooks books) {
        return RemainingBalance.amountMinor(
                books, Disputes.isDisputed(payment), Disputes.openChargebacksMinor(sql, payment, books));
    }

    /** Whether refunding this much more of the payment would need an operator's approval. The payment need not be registered yet. */
    public boolean needsApproval(PaymentsRecord payment, long amountMinor) {
        return needsApproval(
                payment,
                amountMinor,
                () -> transactions.read(sql -> PaymentTables.sumNeedingNoApprovalMinor(sql, payment)));
    }

    /** Builds the rejection for a line of a file. Earlier lines for the same payment count as refunded. */
    private static Rejected rejectionWithBalance(RejectionCode code, PaymentsRecord payment, long earlierMinor) {
        var left = new Money(
                Math.max(0, StoredPayment.of(payment).refundableMinor() - earlierMinor), payment.getCurrency());
        String message = switch (code) {
            case BALANCE_RESERVED ->
                "amount: only " + left
                        + " is refundable right now, because another refund is awaiting approval, review or"
                        + " confirmation by the provider. Upload the line again once that refund is resolved";
            default -> "amount: only " + left + " of the payment is refundable. Lower the amount, or delete the line";
        };
        return new Rejected(code, message);
    }

    /** Returns the stored result if this exact request is stored; otherwise logs and returns {@code rejection}. Stores nothing. */
    public IntakeResult rejectUnlessStored(ValidRefundRequest request, Rejected rejection) {
        IntakeResult stored = transactions.read(sql -> replayIfStored(sql, request));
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
     */
    public IntakeResult preview(ValidRefundRequest original, String operator) {
        // transactions.read rolls back, so what store writes here is discarded.
        return transactions.read(sql -> {
            ValidRefundRequest request = withStoredPaymentId(sql, original);
            LockedPayment payment = lockPayment(sql, request);
            IntakeResult stored = replayIfStored(sql, request);
            return stored != null
                    ? stored
                    : store(sql, payment, request, new Requester.Operator(operator))
                            .value();
        });
    }

    /** Replaces a payment's second ID by the ID under which it is stored. */
    private static ValidRefundRequest withStoredPaymentId(DSLContext sql, ValidRefundRequest request) {
        return request.withPaymentId(
                PaymentTables.storedId(sql, request.key().caller().value(), request.paymentId()));
    }

    /** Null if the request's payment is not registered. */
    private static @Nullable LockedPayment lockPayment(DSLContext sql, ValidRefundRequest request) {
        return LockedPayment.lock(sql, request.key().caller().value(), request.paymentId());
    }

    private IntakeResult storeOrReplay(ValidRefundRequest request, Requester requester) {
        try {
            return transactions.run(sql -> store(sql, lockPayment(sql, request), request, requester));
        } catch (DuplicateKeyException taken) {
            // The key belongs to a declared earlier refund, or two late requests have raced for one tombstone.
            IntakeResult result = transactions.read(sql -> replayIfStored(sql, request));
            if (result == null) {
                throw taken;
            }
            return result;
        }
    }

    /**
     * Whether this amount takes the sum of the payment's refunds without approval over {@code approvalAbove}. Skips the query for that sum
     * if even the sum of all its refunds stays within the limit.
     */
    private boolean needsApproval(PaymentsRecord payment, long amountMinor, LongSupplier withoutApproval) {
        long room = approvalAbove.getOrDefault(payment.getCurrency(), 0L) - amountMinor;
        boolean surelyFits = payment.getPlain() && payment.getReservedMinor() + payment.getRefundedMinor() <= room;
        return !approvalAbove.isEmpty() && !surelyFits && (room < 0 || withoutApproval.getAsLong() > room);
    }

    /** Returns why the payment's balance does not allow the request, or null if the balance allows it. */
    private static @Nullable RejectionCode balanceRejection(LockedPayment payment, ValidRefundRequest request) {
        return request.seenBalanceDiffersFrom(StoredPayment.of(payment.row()).refundableMinor())
                ? RejectionCode.BALANCE_CHANGED
                : balanceRejection(
                        payment.row(),
                        request.amount().minor(),
                        () -> provisionalDeductions(payment.sql, payment.row(), payment.books()));
    }

    /**
     * Returns why the amount does not fit the payment's balance, or null if it fits. A rejection is final only if the amount would not fit
     * even without the provisional deductions.
     */
    private static @Nullable RejectionCode balanceRejection(
            PaymentsRecord row, long amountMinor, Supplier<ProvisionalDeductions> deductions) {
        if (amountMinor <= StoredPayment.of(row).refundableMinor()) {
            return null;
        }
        ProvisionalDeductions provisional = deductions.get();
        long taken =
                row.getReservedMinor() + row.getRefundedMinor() + row.getExternalMinor() + row.getUnrefundableMinor();
        long missing = taken - provisional.outflowsMinor() + amountMinor - row.getCapturedMinor();
        // Example: the bank has taken all 100.00 for an open dispute. A refund of 30.00 is accepted and held, because
        // winning the dispute returns the 100.00. The check before its send still stops a refund that does not fit.
        if (missing <= 0 && Disputes.isDisputed(row)) {
            return null;
        }
        return missing <= provisional.awaitingDecisionMinor()
                ? RejectionCode.BALANCE_RESERVED
                : RejectionCode.EXCEEDS_REFUNDABLE;
    }

    /**
     * The deductions from the balance that may still be released.
     *
     * @param awaitingDecisionMinor the amount reserved by refunds that await an approval or a review
     * @param outflowsMinor the amount of unconfirmed reports, and of chargebacks whose disputes are open
     */
    private record ProvisionalDeductions(long awaitingDecisionMinor, long outflowsMinor) {}

    private static ProvisionalDeductions provisionalDeductions(
            DSLContext sql, PaymentsRecord payment, PaymentBooks books) {
        // Example: a refund of 80.00 is in review, because the provider can refund only 55.00. A request for
        // those 55.00 keeps its key free, and fits once the first refund is cancelled.
        return new ProvisionalDeductions(
                books.exceedsProviderLimit()
                        ? books.reservedUnsentMinor()
                        : PaymentTables.sumAwaitingApprovalMinor(sql, payment),
                books.balance().reported() + Disputes.openChargebacksMinor(sql, payment, books));
    }

    /**
     * Returns the amount that the provider has already refunded under this request's idempotency key, or null if we know of no such refund.
     * Such a request is accepted regardless of the balance, and is looked up instead of sent.
     *
     * <p>For example, a payment of 100.00 is refunded in full, and the database is then restored from a backup. The webhook arrives, and
     * the caller retries the request. The balance is zero, but responding "failed" would tell the caller that the customer is unpaid.
     */
    private @Nullable Long findAlreadySentMinor(DSLContext sql, PaymentsRecord payment, RefundKey key) {
        ProviderContract contract = contracts.apply(payment.getProvider());
        return contract == null
                ? null
                : OrphanMatcher.findUnmatchedRefundMinor(
                        sql, payment, contract.key().keyOf(key));
    }

    /**
     * The result of checking a request against the balance. The request has its final amount, and {@code rejection} is null if that amount
     * fits.
     */
    private record BalanceCheck(
            ValidRefundRequest request, @Nullable RejectionCode rejection) {}

    private static BalanceCheck checkBalance(
            LockedPayment payment, ValidRefundRequest request, @Nullable Long alreadySentMinor) {
        if (alreadySentMinor != null) {
            return new BalanceCheck(request.all() ? request.asAll(alreadySentMinor) : request, null);
        }
        return request.all()
                ? resolveAll(payment, request)
                : new BalanceCheck(request, balanceRejection(payment, request));
    }

    /** Computes the amount of a request for the remaining balance. A rejected request is stored with the seen or the captured amount. */
    private static BalanceCheck resolveAll(LockedPayment payment, ValidRefundRequest request) {
        PaymentsRecord row = payment.row();
        long captured = row.getCapturedMinor();
        if (request.seenBalanceDiffersFrom(StoredPayment.of(row).refundableMinor())) {
            long seen = Objects.requireNonNull(request.seenRefundableMinor());
            return new BalanceCheck(
                    request.asAll(seen > 0 && seen < captured ? seen : captured), RejectionCode.BALANCE_CHANGED);
        }

        PaymentBooks books = payment.books();
        if (RemainingBalance.mayIncrease(books, Disputes.isDisputed(row))) {
            return new BalanceCheck(request.asAll(captured), RejectionCode.BALANCE_RESERVED);
        }
        long left = remainingBalanceMinor(payment.sql, row, books);
        return left == 0
                ? new BalanceCheck(request.asAll(captured), RejectionCode.EXCEEDS_REFUNDABLE)
                : new BalanceCheck(request.asAll(left), null);
    }

    /**
     * Validates and stores one request. A result that says "roll back" has written nothing, unless it is a rejection for the daily limit.
     *
     * @param payment null if it is not registered
     */
    private TransactionResult<IntakeResult> store(
            DSLContext sql, @Nullable LockedPayment payment, ValidRefundRequest original, Requester requester) {
        if (payment == null) {
            return rejectWithoutStoring(sql, original, RejectionMessages.unknownPayment(sql, original));
        }

        Long alreadySentMinor = findAlreadySentMinor(sql, payment.row(), original.key());
        BalanceCheck check = checkBalance(payment, original, alreadySentMinor);
        ValidRefundRequest request = check.request();
        Rejected unstored = findRejectionThatLeavesKeyFree(payment, check);
        if (unstored != null) {
            return rejectWithoutStoring(sql, request, unstored);
        }

        RefundJobsRecord row = newRow(request, payment, requester);
        if (!OperationKeys.tryToTake(sql, request.key())) {
            return resultForTakenKey(payment, row, request);
        }
        if (check.rejection() != null) {
            return storeRejection(payment, row, requester, check.rejection());
        }

        row.setSeenMinor(seenMinor(payment, request, requester));
        return storeAccepted(payment, row, request, requester, alreadySentMinor != null);
    }

    private @Nullable Rejected findRejectionThatLeavesKeyFree(LockedPayment payment, BalanceCheck check) {
        PaymentsRecord row = payment.row();
        Rejected invalid = RequestValidation.firstError(check.request(), row, contracts.apply(row.getProvider()));
        RejectionCode rejection = check.rejection();
        if (invalid != null) {
            return invalid;
        }
        if (rejection == null) {
            return limits.rejectIfAmountExceedsLimit(check.request());
        }

        return rejection.isStoredAsFailedRefund()
                ? null
                : RejectionMessages.balanceUndecided(
                        check.request(), StoredPayment.of(row).refundableMinor());
    }

    /** If the key is stored already, returns that refund's result or the key conflict instead of the rejection. */
    private static TransactionResult<IntakeResult> rejectWithoutStoring(
            DSLContext sql, ValidRefundRequest request, Rejected rejection) {
        return TransactionResult.rollBack(Objects.requireNonNullElse(replayIfStored(sql, request), rejection));
    }

    /**
     * Handles a key that is already taken. Either the request is a retry, or its cancellation arrived first and it is stored as cancelled.
     */
    private static TransactionResult<IntakeResult> resultForTakenKey(
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request) {
        IntakeResult repeat = replayIfStored(payment.sql, request);
        if (repeat != null) {
            return TransactionResult.rollBack(repeat);
        }

        Transitions.insert(payment, row, TransitionCause.CANCELLED);
        // If this key was paid by a send that the database has since lost, operators get a case.
        LockedRefund refund = LockedRefund.lock(payment.sql, row.getId());
        OrphanMatcher.matchByProviderKey(refund);
        return TransactionResult.commit(new AlreadyAccepted(refund.status()));
    }

    private static TransactionResult<IntakeResult> storeRejection(
            LockedPayment payment, RefundJobsRecord row, Requester requester, RejectionCode rejection) {
        if (requester instanceof Requester.Operator(String name)) {
            audit(payment, row, name, OperatorActions.Kind.REQUEST_REFUND, "rejected: " + rejection.word());
        }
        row.setFailureCode(rejection.word());
        Transitions.insert(payment, row, TransitionCause.REJECTED);
        return TransactionResult.commit(
                rejection == RejectionCode.BALANCE_CHANGED
                        ? RejectionMessages.balanceChanged(payment)
                        : RejectionMessages.exceedsRefundable(
                                row, StoredPayment.of(payment.row()).refundableMinor()));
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

    private TransactionResult<IntakeResult> storeAccepted(
            LockedPayment payment,
            RefundJobsRecord row,
            ValidRefundRequest request,
            Requester requester,
            boolean isAlreadySent) {
        if (row.getAmountMinor() > StoredPayment.of(payment.row()).refundableMinor()) {
            payment.markForRecount();
        }

        Approval approval = decideApproval(payment, row, request, requester);
        row.setApprovalRequired(approval != Approval.NOT_NEEDED);
        if (approval == Approval.GIVEN) {
            row.setApprovedDigest(Holds.approvalDigest(row, payment.row()));
        }
        if (approval == Approval.AWAITED) {
            Holds.holdNewRefund(row, HoldReason.APPROVAL);
        } else if (Disputes.isDisputed(payment.row())) {
            Holds.holdNewRefund(row, HoldReason.DISPUTED);
        } else if (requester instanceof Requester.Shop && !isAlreadySent) {
            startWorkflowIfNothingWaits(payment.sql, row, payment.row());
        }

        Transitions.insert(payment, row, TransitionCause.ACCEPTED);
        if (approval == Approval.AWAITED) {
            Holds.requestSendApproval(payment, row);
        }
        RefundStatus status = Jobs.status(row, row.getCreatedAt());
        if (isAlreadySent) {
            LockedRefund refund = LockedRefund.lock(payment.sql, row.getId());
            OrphanMatcher.matchByProviderKey(refund);
            status = refund.status();
        }

        // An operator's request is added to the daily total only when it may be sent, so that requests which nobody
        // approves cannot use up a caller's daily limit.
        Rejected overLimit = requester instanceof Requester.Operator && approval == Approval.AWAITED
                ? null
                : limits.tryAddToDailyTotal(payment.sql, request, row.getCreatedAt());
        return overLimit == null
                ? TransactionResult.commit(new Accepted(status, row.getProviderKey(), row.getCreatedAt()))
                : TransactionResult.rollBack(overLimit);
    }

    private enum Approval {
        NOT_NEEDED,
        /**
         * Approved together with the request, or by an operator within the {@link SingleOperatorLimits}. Correcting the payment voids the
         * approval.
         */
        GIVEN,
        AWAITED
    }

    /**
     * Decides whether the refund needs an approval. Also counts an operator's request against the {@link SingleOperatorLimits}, and writes
     * it to the audit log.
     */
    private Approval decideApproval(
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request, Requester requester) {
        if (requester instanceof Requester.Operator(String name)) {
            boolean isSelfApproved = knowsAboutOtherRefunds(request, payment)
                    && singleOperatorLimits.tryToCount(payment, row.getOperationKey(), row.getAmountMinor());
            audit(
                    payment,
                    row,
                    name,
                    isSelfApproved ? OperatorActions.Kind.REFUND_ALONE : OperatorActions.Kind.REQUEST_REFUND,
                    null);
            return isSelfApproved ? Approval.GIVEN : Approval.AWAITED;
        }

        boolean isNeeded = requester.operatorName() != null
                || needsApproval(
                        payment.row(),
                        row.getAmountMinor(),
                        () -> PaymentTables.sumNeedingNoApprovalMinor(payment.sql, payment.row()));
        if (!isNeeded) {
            return Approval.NOT_NEEDED;
        }
        return requester.isApproved() ? Approval.GIVEN : Approval.AWAITED;
    }

    private static void audit(
            LockedPayment payment,
            RefundJobsRecord row,
            String operator,
            OperatorActions.Kind kind,
            @Nullable String detail) {
        OperatorActions.record(
                payment.sql,
                new OperatorActions.Action(
                        operator, kind, OperatorActions.ActionTarget.refund(row), detail, row.getReason()));
    }

    /**
     * Whether the requester knows about the payment's other refunds and chargebacks, which an approver would see. If not, the request needs
     * a second approval. This is false in three situations:
     *
     * <ul>
     *   <li>Money has left and the request has no seen balance. For example, a script requests 20.00 twice under two keys.
     *   <li>The amount exceeds the balance, for example because a dispute has taken the whole payment. A balance of zero does not reveal
     *       what else was requested.
     *   <li>Another refund is in manual review. If 30.00 is stuck there and the customer calls, a new 35.00 may be for the same thing.
     * </ul>
     */
    private static boolean knowsAboutOtherRefunds(ValidRefundRequest request, LockedPayment payment) {
        long refundableMinor = StoredPayment.of(payment.row()).refundableMinor();
        return request.amount().minor() <= refundableMinor
                && (request.seenRefundableMinor() != null
                        || refundableMinor == payment.row().getCapturedMinor())
                && payment.allBooks().refunds().stream().noneMatch(other -> other.state() == RefundState.MANUAL_REVIEW);
    }

    private void startWorkflowIfNothingWaits(DSLContext sql, RefundJobsRecord row, PaymentsRecord payment) {
        if (startWorkflow == null) {
            RefundSchedule.leaveNewRefundToItsWorkflow(row);
            return;
        }
        // If the payment has another open refund, use the queue. Only the dispatcher limits how many refunds of one
        // payment run concurrently.
        if (admissions == null || payment.getReservedMinor() > 0) {
            return;
        }
        Permits permits =
                admissions.tryAdmitNewRefund(row, payment.getRefundedMinor() + payment.getExternalMinor() > 0);
        if (permits != null) {
            Transactions.afterCommit(sql, () -> startWorkflow.accept(Jobs.workflowRequest(row)));
            // A repeated request rolls back, and must return the share of the rate limit that it has reserved.
            Transactions.afterRollback(sql, () -> admissions.returnPermits(permits));
        }
    }

    private RefundJobsRecord newRow(ValidRefundRequest request, LockedPayment payment, Requester requester) {
        ProviderContract contract =
                Objects.requireNonNull(contracts.apply(payment.row().getProvider()));
        RefundJobsRecord row = newRow(request, payment, contract);
        row.setRequestedBy(requester.operatorName());
        row.setBatchId(requester instanceof Requester.Batch batch ? batch.id() : null);
        row.setLane(row.getBulk() && !(requester instanceof Requester.Operator) ? Lane.BULK : Lane.SINGLE);

        // An operator may request a refund under the caller's key without knowing the caller's metadata. The caller's
        // own request must then still count as a retry.
        boolean lacksCallersMetadata =
                requester.operatorName() != null && request.extras().metadata().isEmpty();
        SentFields.store(row, request.extras(), contract.fields().sendsMetadata() && !lacksCallersMetadata);
        return row;
    }

    static RefundJobsRecord newRow(ValidRefundRequest request, LockedPayment payment, ProviderContract contract) {
        Instant now = payment.lockedAt;
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        request.extras().metadata().forEach(metadata::put);
        RefundJobsRecord row = new RefundJobsRecord();
        row.setCaller(request.key().caller().value());
        row.setOperationKey(request.key().operationKey().value());
        row.setRequestHash(request.hash());
        row.setPaymentId(request.paymentId());
        row.setAmountMinor(request.amount().minor());
        row.setCurrency(request.amount().currency());
        row.setReason(request.extras().reason());
        row.setMetadata(metadata.isEmpty() ? null : metadata.toString());
        row.setBulk(request.extras().bulk());
        row.setSendsMetadata(false);
        row.setWithoutReversal(false);
        row.setNamedByProviderPaymentId(
                request.payment() != null && !request.payment().paymentId().equals(request.paymentId()));
        row.setProvider(payment.row().getProvider());
        row.setProviderAccount(payment.row().getProviderAccount());
        // Stored, so that a later change of the contract cannot change the key of an existing refund.
        row.setProviderKey(contract.key().keyOf(request.key()).value());
        row.setAttempt(0L);
        row.setSeenMinor(0L);
        row.setNextAction(NextAction.SEND);
        row.setNextRunAt(now);
        row.setCreatedAt(now);
        row.setUpdatedAt(now);
        return row;
    }

    private static @Nullable IntakeResult replayIfStored(DSLContext sql, ValidRefundRequest request) {
        RefundJobsRecord stored = Jobs.find(sql, request.key());
        if (stored == null) {
            return null;
        }
        boolean hasStoredId = stored.getPaymentId().equals(request.paymentId());
        return resultForStoredKey(sql, stored, hasStoredId ? request : withStoredPaymentId(sql, request));
    }

    /**
     * Whether the request is a retry of the refund stored under its key. If "all" resolved to 70.00, then both "all" and 70.00 are retries.
     * But "all" is not a retry of a request for 4.50, because the caller would wrongly conclude that the whole payment was refunded.
     */
    public static boolean isRepeatOf(RefundJobsRecord stored, ValidRefundRequest request) {
        String hash = request.hash();
        boolean isSameMoney = hash.equals(stored.getRequestHash())
                || hash.equals(Jobs.request(stored).hash());
        return isSameMoney && SentFields.areSame(stored, request.extras());
    }

    private static IntakeResult resultForStoredKey(
            DSLContext sql, RefundJobsRecord stored, ValidRefundRequest request) {
        if (!isRepeatOf(stored, request)) {
            return RejectionMessages.conflict(stored, request);
        }
        if (!stored.getRejected()) {
            return new AlreadyAccepted(Jobs.status(stored, DatabaseClock.read(sql)));
        }
        if (RejectionCode.of(stored.getFailureCode()) == RejectionCode.BALANCE_CHANGED) {
            return RejectionMessages.balanceChangedEarlier();
        }
        long leftMinor = sql.select(Transitions.refundableMinorAtRejection())
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.ID.eq(stored.getId()))
                .fetchSingle()
                .value1();
        return RejectionMessages.exceedsRefundable(stored, leftMinor);
    }
}
