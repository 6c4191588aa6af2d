package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.AllThatIsLeft;
import dev.refundfence.engine.books.rules.DuplicateRule;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.Admissions;
import dev.refundfence.engine.fence.Holds;
import dev.refundfence.engine.fence.Jobs;
import dev.refundfence.engine.fence.LockedRefund;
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

/** Accepts refunds: stores the row and reserves its amount in one transaction. A repeated request finds the stored refund. Thread-safe. */
public final class RefundIntake {

    private static final Logger LOG = LoggerFactory.getLogger(RefundIntake.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;
    private final Map<String, Long> approvalAbove;
    private final AloneLimits aloneLimits;
    private final @Nullable Admissions admissions;
    // Null inside the refund's own workflow.
    private final @Nullable Consumer<ValidRefundRequest> startWorkflow;

    /**
     * @param contracts the contract of a provider by its name; null for a provider that is not configured here
     * @param approvalAbove how many minor units of one payment may be refunded without an approval, by upper-case currency. If it is empty
     *     there is no limit; otherwise the limit of an unlisted currency is zero
     * @param aloneLimits how much operators may refund without an approval
     * @param admissions lets a new refund skip the dispatcher's queue if nothing waits there; null to queue every refund
     * @param startWorkflow starts the workflow of a refund that has skipped the queue, after the commit; must not block
     */
    public RefundIntake(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            DailyLimits limits,
            Map<String, Long> approvalAbove,
            AloneLimits aloneLimits,
            @Nullable Admissions admissions,
            @Nullable Consumer<ValidRefundRequest> startWorkflow) {
        this.approvalAbove = Map.copyOf(approvalAbove);
        this.aloneLimits = aloneLimits;
        this.transactions = transactions;
        this.limits = limits;
        this.contracts = contracts;
        this.admissions = admissions;
        this.startWorkflow = startWorkflow;
    }

    /** A copy that starts no workflow, for a request that is accepted from within its own workflow. */
    public RefundIntake withoutWorkflowStart() {
        return new RefundIntake(transactions, contracts, limits, approvalAbove, aloneLimits, admissions, null);
    }

    /** A copy in which every operator's request waits for an approval, for an operator who was told that it would. */
    public RefundIntake withoutActingAlone() {
        return new RefundIntake(
                transactions, contracts, limits, approvalAbove, AloneLimits.NONE, admissions, startWorkflow);
    }

    /**
     * Stores the refund, or returns what is stored under its key. An invalid request is not stored. A refund of a disputed payment is accepted and held.
     * A rejection for too little balance is stored as a failed refund that reserves nothing, unless the amount would fit without the deductions that await an
     * approval or the provider's confirmation. So is a rejection for another balance than the seen one. A request for all that is left gets its
     * amount from our records; {@link RefundRequests} asks the provider first. Idempotent, also after a {@link CommitUnknownException}.
     */
    public IntakeResult accept(ValidRefundRequest request) {
        return accept(request, Requester.SHOP);
    }

    /**
     * As {@link #accept(ValidRefundRequest)}, for the shop or an operator. A second operator must approve an operator's request, unless it
     * is within the {@link AloneLimits}.
     */
    public IntakeResult accept(ValidRefundRequest request, Requester requester) {
        return logAnswer(request, storeOrReplay(request, requester));
    }

    /** Rejects a request whose payment could not be registered or read. If the same request is stored already, returns that instead. */
    public IntakeResult reject(ValidRefundRequest request, Rejected rejection) {
        IntakeResult answer = transactions.read(sql -> {
            IntakeResult stored = replayIfStored(sql, request);
            // A key conflict is not reported: the stored refund may be the same request, with the payment under another
            // id.
            if (stored == null || stored instanceof Conflict) {
                return rejection;
            }
            return namesAnotherSeller(sql, request)
                    ? RejectionMessages.conflict(
                            Objects.requireNonNull(Jobs.find(sql, request.key())), "names another seller")
                    : stored;
        });
        return logAnswer(request, answer);
    }

    /** False after a correction of the payment, because the key's first request may have named the seller as it was before. */
    private static boolean namesAnotherSeller(DSLContext sql, ValidRefundRequest request) {
        String named = request.payment() == null
                ? null
                : request.payment().providerRef().seller();
        PaymentsRecord payment = named == null
                ? null
                : PaymentTables.findByEitherId(sql, request.key().caller().value(), request.paymentId());
        return payment != null && payment.getIdCorrectedAt() == null && !Objects.equals(named, payment.getSeller());
    }

    public boolean exists(RefundKey key) {
        return transactions.read(sql -> Jobs.find(sql, key) != null);
    }

    private IntakeResult logAnswer(ValidRefundRequest request, IntakeResult answer) {
        if (answer instanceof Conflict conflict) {
            // The caller has reused a key, and may ignore our answer. The log lets operators find that bug.
            LOG.warn("operation_key_conflict: refund {} is rejected: {}", request.key(), conflict.message());
        }
        if (answer instanceof Rejected rejected && rejected.code() == RejectionCode.DAILY_LIMIT_EXCEEDED) {
            LOG.warn("daily_limit_exceeded: refund {} of {} is rejected", request.key(), request.amount());
        }

        transactions.report(new MetricEvent.RefundRequested(answer));
        return answer;
    }

    /**
     * Fast path: accepts a caller's new refund, and runs {@code alongside} in the same transaction. If the request is a repeat, is for
     * all that is left, does not fit the balance or is rejected, or if {@code alongside} violates a unique key, it stores nothing and
     * returns null; call {@link RefundRequests#accept} then.
     */
    public @Nullable Accepted tryToAccept(ValidRefundRequest request, Consumer<DSLContext> alongside) {
        if (request.all()) {
            return null;
        }
        Optional<Accepted> answer;
        try {
            answer = transactions.run(sql -> {
                alongside.accept(sql);
                LockedPayment payment = lockPayment(sql, request);
                // The provider may know of a further capture, so it is asked before the balance decides anything.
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
        answer.ifPresent(accepted -> transactions.report(new MetricEvent.RefundRequested(accepted)));
        return answer.orElse(null);
    }

    /**
     * Accepts a request that was previewed ({@link #previewRejection}), in the given transaction. Its amount is fixed, even if it asked for
     * all that is left. A rejection is not stored, so that a corrected request can use the same key. After a rejection for the daily limit, the
     * transaction must be rolled back. Throws a {@link DuplicateKeyException} if a refund of another payment takes the key meanwhile.
     *
     * @param seenMinor the external money that the requester has seen in the preview, in minor units
     */
    public IntakeResult acceptPreviewed(
            DSLContext sql, ValidRefundRequest request, Requester requester, long seenMinor) {
        LockedPayment payment = lockPayment(sql, request);
        IntakeResult answer = Objects.requireNonNullElseGet(
                replayIfStored(sql, request),
                () -> payment == null
                        ? RejectionMessages.unknownPayment(sql, request)
                        : storePreviewed(payment, request, requester, seenMinor));
        Transactions.reportAfterCommit(sql, new MetricEvent.RefundRequested(answer));
        return answer;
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
            return answerForTakenKey(payment, row, request).value();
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
        RejectionCode unfit = balanceRejection(
                payment,
                earlierMinor + request.amount().minor(),
                () -> transactions.read(
                        sql -> provisionalDeductions(sql, payment, PaymentTables.readBooks(sql, payment))));
        boolean fits =
                unfit == null || transactions.read(sql -> findAlreadySentMinor(sql, payment, request.key()) != null);
        return findPreviewRejection(request, payment, earlierMinor, fits ? null : unfit);
    }

    /** {@code unfit}: why the payment's balance does not allow the request; null if it does. */
    private @Nullable Rejected findPreviewRejection(
            ValidRefundRequest request, PaymentsRecord payment, long earlierMinor, @Nullable RejectionCode unfit) {
        Rejected invalid = RequestValidation.firstError(request, payment, contracts.apply(payment.getProvider()));
        if (invalid != null) {
            return invalid;
        }
        return unfit == null
                ? limits.rejectIfAloneOverLimit(request)
                : rejectionWithAmountLeft(unfit, payment, earlierMinor);
    }

    /** {@link AllThatIsLeft} of the payment, in minor units. The payment need not be registered yet, unless it is disputed. */
    public long mostThatIsAccepted(PaymentsRecord payment) {
        return Disputes.isDisputed(payment)
                ? transactions.read(sql -> allThatIsLeft(sql, payment, PaymentTables.readBooks(sql, payment)))
                : StoredPayment.of(payment).refundableMinor();
    }

    private static long allThatIsLeft(DSLContext sql, PaymentsRecord payment, PaymentBooks books) {
        return AllThatIsLeft.minor(
                books, Disputes.isDisputed(payment), Disputes.openChargebacksMinor(sql, payment, books));
    }

    /** Whether refunding this much more of the payment would need an operator's approval. The payment need not be registered yet. */
    public boolean needsApproval(PaymentsRecord payment, long amountMinor) {
        return needsApproval(
                payment,
                amountMinor,
                () -> transactions.read(sql -> PaymentTables.sumNeedingNoApprovalMinor(sql, payment)));
    }

    /** Rejects a line of a file. The payment's earlier lines count as refunded. */
    private static Rejected rejectionWithAmountLeft(RejectionCode code, PaymentsRecord payment, long earlierMinor) {
        var left = new Money(
                Math.max(0, StoredPayment.of(payment).refundableMinor() - earlierMinor), payment.getCurrency());
        String message = switch (code) {
            case BALANCE_RESERVED ->
                "amount: only " + left
                        + " is left for now, because another refund awaits an approval or a review, or is reported"
                        + " and not confirmed; upload the line again when that is decided";
            default -> "amount: only " + left + " is left of the payment; lower the amount, or delete the line";
        };
        return new Rejected(code, message);
    }

    /** Returns the stored answer if this exact request is stored; otherwise logs and returns {@code rejection}. Stores nothing. */
    public IntakeResult rejectUnlessStored(ValidRefundRequest request, Rejected rejection) {
        IntakeResult stored = transactions.read(sql -> replayIfStored(sql, request));
        if (stored != null && !(stored instanceof Conflict)) {
            return stored;
        }
        LOG.warn("{}: refund {} of {} is rejected", rejection.code().word(), request.key(), request.amount());
        transactions.report(new MetricEvent.RefundRequested(rejection));
        return rejection;
    }

    /** What {@link #accept(ValidRefundRequest, Requester)} would answer now to an operator's request. Leaves no row, log line or metric. */
    public IntakeResult preview(ValidRefundRequest asked, String operator) {
        // transactions.read rolls back, so what store writes here is discarded.
        return transactions.read(sql -> {
            ValidRefundRequest request = withStoredPaymentId(sql, asked);
            LockedPayment payment = lockPayment(sql, request);
            IntakeResult stored = replayIfStored(sql, request);
            return stored != null
                    ? stored
                    : store(sql, payment, request, new Requester.Operator(operator))
                            .value();
        });
    }

    /** Replaces a payment's second id by the id under which it is stored. */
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
            IntakeResult answer = transactions.read(sql -> replayIfStored(sql, request));
            if (answer == null) {
                throw taken;
            }
            return answer;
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

    /** Why the payment's balance does not allow the request; null if it does not. */
    private static @Nullable RejectionCode balanceRejection(LockedPayment payment, ValidRefundRequest request) {
        return request.hasSeenOtherBalanceThan(StoredPayment.of(payment.row()).refundableMinor())
                ? RejectionCode.BALANCE_CHANGED
                : balanceRejection(
                        payment.row(),
                        request.amount().minor(),
                        () -> provisionalDeductions(payment.sql, payment.row(), payment.books()));
    }

    /**
     * Why the payment cannot take the amount; null if it can. A rejection is final only if the amount would not fit even without the
     * provisional deductions.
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
        // a win brings the 100.00 back. The check before its send still stops a refund that does not fit.
        if (missing <= 0 && Disputes.isDisputed(row)) {
            return null;
        }
        return missing <= provisional.awaitingDecisionMinor()
                ? RejectionCode.BALANCE_RESERVED
                : RejectionCode.EXCEEDS_REFUNDABLE;
    }

    /** What lowers the balance and may be freed again. {@code outflowsMinor}: unconfirmed reports, and chargebacks of open disputes. */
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
     * The amount that the provider has already refunded under this request's idempotency key; null if we have heard of none. Such a request
     * is accepted regardless of the balance, and is looked up. For example, a payment of 100.00 is refunded in full, and the request is repeated
     * to a database that has only seen the webhook. Nothing is left, but "failed" would tell the caller that the customer is unpaid.
     */
    private @Nullable Long findAlreadySentMinor(DSLContext sql, PaymentsRecord payment, RefundKey key) {
        ProviderContract contract = contracts.apply(payment.getProvider());
        return contract == null
                ? null
                : OrphanMatcher.findUnmatchedRefundMinor(
                        sql, payment, contract.key().keyOf(key));
    }

    /** A request with its amount, and why the payment's balance does not allow it; {@code rejection} is null if it does. */
    private record Sized(
            ValidRefundRequest request, @Nullable RejectionCode rejection) {}

    private static Sized checkBalance(
            LockedPayment payment, ValidRefundRequest request, @Nullable Long alreadySentMinor) {
        if (alreadySentMinor != null) {
            return new Sized(request.all() ? request.asAll(alreadySentMinor) : request, null);
        }
        return request.all() ? resolveAll(payment, request) : new Sized(request, balanceRejection(payment, request));
    }

    /** Works out the amount of a request for all that is left. A rejected one gets the seen or the captured amount, for its record. */
    private static Sized resolveAll(LockedPayment payment, ValidRefundRequest request) {
        PaymentsRecord row = payment.row();
        long captured = row.getCapturedMinor();
        if (request.hasSeenOtherBalanceThan(StoredPayment.of(row).refundableMinor())) {
            long seen = Objects.requireNonNull(request.seenRefundableMinor());
            return new Sized(
                    request.asAll(seen > 0 && seen < captured ? seen : captured), RejectionCode.BALANCE_CHANGED);
        }

        PaymentBooks books = payment.books();
        if (AllThatIsLeft.isUndecided(books, Disputes.isDisputed(row))) {
            return new Sized(request.asAll(captured), RejectionCode.BALANCE_RESERVED);
        }
        long left = allThatIsLeft(payment.sql, row, books);
        return left == 0
                ? new Sized(request.asAll(captured), RejectionCode.EXCEEDS_REFUNDABLE)
                : new Sized(request.asAll(left), null);
    }

    /**
     * Validates and stores one request. A result that says "roll back" has written nothing, unless it is a rejection for the daily limit.
     *
     * @param payment null if it is not registered
     */
    private TransactionResult<IntakeResult> store(
            DSLContext sql, @Nullable LockedPayment payment, ValidRefundRequest asked, Requester requester) {
        if (payment == null) {
            return rejectWithoutStoring(sql, asked, RejectionMessages.unknownPayment(sql, asked));
        }

        Long alreadySentMinor = findAlreadySentMinor(sql, payment.row(), asked.key());
        Sized sized = checkBalance(payment, asked, alreadySentMinor);
        ValidRefundRequest request = sized.request();
        Rejected unstored = findRejectionThatLeavesKeyFree(payment, sized);
        if (unstored != null) {
            return rejectWithoutStoring(sql, request, unstored);
        }

        RefundJobsRecord row = newRow(request, payment, requester);
        if (!OperationKeys.tryToTake(sql, request.key())) {
            return answerForTakenKey(payment, row, request);
        }
        if (sized.rejection() != null) {
            return storeRejection(payment, row, requester, sized.rejection());
        }

        row.setSeenMinor(seenMinor(payment, request, requester));
        return storeAccepted(payment, row, request, requester, alreadySentMinor != null);
    }

    private @Nullable Rejected findRejectionThatLeavesKeyFree(LockedPayment payment, Sized sized) {
        PaymentsRecord row = payment.row();
        Rejected invalid = RequestValidation.firstError(sized.request(), row, contracts.apply(row.getProvider()));
        RejectionCode rejection = sized.rejection();
        if (invalid != null) {
            return invalid;
        }
        if (rejection == null) {
            return limits.rejectIfAloneOverLimit(sized.request());
        }

        return rejection.isStoredAsFailedRefund()
                ? null
                : RejectionMessages.balanceUndecided(
                        sized.request(), StoredPayment.of(row).refundableMinor());
    }

    /** If the key is stored already, returns that refund's answer or the key conflict instead of the rejection. */
    private static TransactionResult<IntakeResult> rejectWithoutStoring(
            DSLContext sql, ValidRefundRequest request, Rejected rejection) {
        return TransactionResult.rollBack(Objects.requireNonNullElse(replayIfStored(sql, request), rejection));
    }

    /** The request repeats a stored one, or its cancel has arrived first. It is then stored as cancelled. */
    private static TransactionResult<IntakeResult> answerForTakenKey(
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request) {
        IntakeResult repeat = replayIfStored(payment.sql, request);
        if (repeat != null) {
            return TransactionResult.rollBack(repeat);
        }

        Transitions.insert(payment, row, TransitionCause.CANCELLED);
        // If a send that the database has lost paid this key, operators get a case.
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

    /** The external money that a single request has seen: all of it if it knows the balance, and else the shop's declared history. */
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
        /** With the request, or by an operator who may act alone. A later correction of the payment voids it. */
        GIVEN,
        AWAITED
    }

    /** Also counts an operator's request against the limits for acting alone, and writes it to the audit log. */
    private Approval decideApproval(
            LockedPayment payment, RefundJobsRecord row, ValidRefundRequest request, Requester requester) {
        if (requester instanceof Requester.Operator(String name)) {
            boolean isAlone = knowsOtherMoney(request, payment)
                    && aloneLimits.tryToCount(payment, row.getOperationKey(), row.getAmountMinor());
            audit(
                    payment,
                    row,
                    name,
                    isAlone ? OperatorActions.Kind.REFUND_ALONE : OperatorActions.Kind.REQUEST_REFUND,
                    null);
            return isAlone ? Approval.GIVEN : Approval.AWAITED;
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
     * Whether the requester knows what else has left the payment, which an approver would be shown. For example, a script that asks for
     * 20.00 twice under two keys has not seen the first refund, so the second waits for an approver. Nor does a balance of zero tell what
     * else was asked for, as when a dispute has taken all of the payment. And nobody knows it while a refund is in review: if 30.00 are
     * stuck there and the customer calls, another 35.00 may be for the same thing.
     */
    private static boolean knowsOtherMoney(ValidRefundRequest request, LockedPayment payment) {
        long refundableMinor = StoredPayment.of(payment.row()).refundableMinor();
        return request.amount().minor() <= refundableMinor
                && (request.seenRefundableMinor() != null
                        || refundableMinor == payment.row().getCapturedMinor())
                && payment.allBooks().refunds().stream().noneMatch(other -> other.state() == RefundState.MANUAL_REVIEW);
    }

    private void startWorkflowIfNothingWaits(DSLContext sql, RefundJobsRecord row, PaymentsRecord payment) {
        if (startWorkflow == null) {
            // The workflow claims the refund next, and needs no signal for that.
            row.setWakeAt(row.getCreatedAt().plus(LockedRefund.WORKFLOW_HEAD_START));
            return;
        }
        // Beside another open refund it queues, because only the dispatcher limits how many of one payment are in
        // progress.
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

        // An operator may ask under the caller's key without knowing its metadata.
        // The caller's own request is then a repeat.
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
        return answerForStoredKey(sql, stored, hasStoredId ? request : withStoredPaymentId(sql, request));
    }

    /**
     * Whether the request repeats the refund that is stored under its key. After "all" has come to 70.00, both "all" and 70.00 do. But
     * "all" does not repeat a request for 4.50, whose sender would take the payment for refunded.
     */
    public static boolean isRepeatOf(RefundJobsRecord stored, ValidRefundRequest request) {
        String hash = request.hash();
        boolean isSameMoney = hash.equals(stored.getRequestHash())
                || hash.equals(Jobs.request(stored).hash());
        return isSameMoney && SentFields.areSame(stored, request.extras());
    }

    private static IntakeResult answerForStoredKey(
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
