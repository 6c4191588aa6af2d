package dev.refundfence.engine.intake;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Disputes;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.books.rules.AllThatIsLeft;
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
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.AcceptAnswer.Accepted;
import dev.refundfence.refund.AcceptAnswer.AlreadyAccepted;
import dev.refundfence.refund.AcceptAnswer.Conflict;
import dev.refundfence.refund.AcceptAnswer.Refused;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    private static final int MAX_REFUNDS_NAMED = 5;
    private static final String ADVICE_AFTER_BALANCE_CHANGED =
            "read the payment, and ask with a new key only if none of its refunds is this one";

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final DailyLimits limits;
    private final Map<String, Long> approvalAbove;
    private final AloneLimits aloneLimits;
    private final @Nullable Admissions admissions;
    private final Consumer<ValidRefundRequest> startWorkflow;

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
            Consumer<ValidRefundRequest> startWorkflow) {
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
        return new RefundIntake(transactions, contracts, limits, approvalAbove, aloneLimits, admissions, request -> {});
    }

    /** A copy in which every operator's request waits for an approval, for an operator who was told that it would. */
    public RefundIntake withoutActingAlone() {
        return new RefundIntake(
                transactions, contracts, limits, approvalAbove, AloneLimits.NONE, admissions, startWorkflow);
    }

    /**
     * Stores the refund, or returns what is stored under its key. An invalid request is not stored. A refund of a disputed payment is accepted and held.
     * A refusal for too little balance is stored as a failed refund that reserves nothing, unless the amount would fit without the deductions that await an
     * approval or the provider's confirmation. So is a refusal for another balance than the seen one. A request for all that is left gets its
     * amount from our records; {@link RefundRequests} asks the provider first. Idempotent, also after a {@link CommitUnknownException}.
     */
    public AcceptAnswer accept(ValidRefundRequest request) {
        return accept(request, null);
    }

    /**
     * As {@link #accept(ValidRefundRequest)}. {@code operator}: the person who asks, and whose request a second operator must approve unless
     * it is within the {@link AloneLimits}; null if the caller (the calling service) asks.
     */
    public AcceptAnswer accept(ValidRefundRequest request, @Nullable String operator) {
        return logAnswerAndRecordRefusal(request, operator, storeOrReplay(request, operator));
    }

    /** Refuses a request whose payment could not be registered or read. If the same request is stored already, returns that instead. */
    public AcceptAnswer refuse(ValidRefundRequest request, @Nullable String operator, Refused refusal) {
        AcceptAnswer answer = transactions.read(sql -> {
            AcceptAnswer stored = replayIfStored(sql, request);
            // A key conflict is not reported: the stored refund may be the same request, with the payment under another
            // id.
            if (stored == null || stored instanceof Conflict) {
                return refusal;
            }
            return namesAnotherSeller(sql, request) ? new Conflict(request.hash(), request.hash()) : stored;
        });
        return logAnswerAndRecordRefusal(request, operator, answer);
    }

    /** False after a correction of the payment, because the key's first request may have named the seller as it was before. */
    private static boolean namesAnotherSeller(DSLContext sql, ValidRefundRequest request) {
        String named = request.payment() == null
                ? null
                : request.payment().providerRef().seller();
        PaymentsRecord payment = named == null
                ? null
                : PaymentTables.find(sql, request.key().caller().value(), request.paymentId());
        return payment != null && payment.getIdCorrectedAt() == null && !Objects.equals(named, payment.getSeller());
    }

    public boolean exists(RefundKey key) {
        return transactions.read(sql -> Jobs.find(sql, key) != null);
    }

    private AcceptAnswer logAnswerAndRecordRefusal(
            ValidRefundRequest request, @Nullable String operator, AcceptAnswer answer) {
        if (answer instanceof Conflict conflict) {
            // The caller has reused a key, and may ignore our answer. The log lets operators find that bug.
            LOG.warn(
                    "operation_key_conflict: refund {} is stored with request hash {} and was requested with {}{}",
                    request.key(),
                    conflict.storedHash(),
                    conflict.givenHash(),
                    conflict.storedHash().equals(conflict.givenHash())
                            ? ", but with another seller or other fields for the provider"
                            : "");
        }
        if (answer instanceof Refused refused && refused.code() == RefusalCode.DAILY_LIMIT_EXCEEDED) {
            LOG.warn("daily_limit_exceeded: refund {} of {} is refused", request.key(), request.amount());
        }
        // After a refusal, somebody may pay the customer another way while the caller asks again, so the payment
        // records the refusal for the check against double payments. That includes a caller's repeat of an operator's
        // unpaid request, which may yet be rejected.
        // A request that has seen another balance leaves no such record, because it probably repeats a paid refund.
        if (operator == null
                && (answer instanceof Conflict
                        || (answer instanceof Refused refused && refused.code() != RefusalCode.BALANCE_CHANGED)
                        || repeatsUnpaidOperatorRequest(request, answer))) {
            recordFirstRefusalTime(request.key().caller().value(), request.paymentId());
        }
        transactions.report(new MetricEvent.RefundRequested(answer));
        return answer;
    }

    /**
     * Records when a request for this payment was first refused. From then on, money that leaves the payment may have paid that request,
     * and is checked as a possible double payment. Ignores an unknown payment.
     */
    private void recordFirstRefusalTime(String caller, String paymentId) {
        transactions.write(sql -> {
            LockedPayment payment = LockedPayment.lock(sql, caller, paymentId);
            return payment != null && payment.recordRefusalOfRequestMadeAt(payment.lockedAt);
        });
    }

    /**
     * Fast path: accepts a caller's new refund, and runs {@code alongside} in the same transaction. If the request is a repeat, is for
     * all that is left, does not fit the balance or is refused, or if {@code alongside} violates a unique key, it stores nothing and
     * returns null; call {@link RefundRequests#accept} then.
     */
    public @Nullable Accepted tryToAccept(ValidRefundRequest request, Consumer<DSLContext> alongside) {
        if (request.all()) {
            return null;
        }
        AcceptAnswer answer;
        try {
            answer = transactions.run(sql -> {
                alongside.accept(sql);
                LockedPayment payment = lockPayment(sql, request);
                // The provider may know of a further capture, so it is asked before the balance decides anything.
                RefusalCode unfit = payment == null ? null : balanceRefusal(payment, request);
                AcceptAnswer stored = unfit == null
                        ? store(sql, payment, request, null, null).value()
                        : replayableRefusal(unfit, false);
                return stored instanceof Accepted
                        ? TransactionResult.commit(stored)
                        : TransactionResult.rollBack(stored);
            });
        } catch (DuplicateKeyException repeated) {
            return null;
        }
        if (answer instanceof Accepted accepted) {
            transactions.report(new MetricEvent.RefundRequested(accepted));
            return accepted;
        }
        return null;
    }

    /** Whether the caller has repeated the key of an operator's unpaid request, which operators can still reject or withdraw. */
    private boolean repeatsUnpaidOperatorRequest(ValidRefundRequest request, AcceptAnswer answer) {
        return answer instanceof AlreadyAccepted
                && transactions.read(
                        sql -> isUnpaidOperatorRequest(Objects.requireNonNull(Jobs.find(sql, request.key()))));
    }

    public static boolean isUnpaidOperatorRequest(RefundJobsRecord stored) {
        return stored.getRequestedBy() != null && stored.getState() != RefundState.SUCCEEDED;
    }

    /**
     * What applies to all lines of a started batch.
     *
     * @param operator the operator who uploaded it; null if the caller did
     * @param isApproved whether an approver has approved the batch, and with it each of its refunds
     */
    public record BatchTerms(
            long id, Instant uploadedAt, @Nullable String operator, boolean isApproved) {}

    /**
     * A batch line, with the provider's id of its payment and the id of that payment's newest refund (or 0), both as they were when the
     * file was validated. {@link PaymentBooks.InBatch} explains the last two parameters.
     */
    public record BatchRequest(
            ValidRefundRequest request,
            Payment.ProviderRef providerRef,
            @Nullable String seller,
            long newestRefundIdAtCheck,
            @Nullable Instant firstAskedAt,
            @Nullable Long confirmedOutsideMinor) {}

    private record BatchContext(BatchTerms terms, BatchRequest line) {}

    /**
     * Accepts a batch's line in the given transaction. A refusal is not stored, so that a corrected file can use the same key. After a
     * refusal for the daily limit, the transaction must be rolled back. Throws a {@link DuplicateKeyException} if a refund of another
     * payment takes the key meanwhile.
     */
    public AcceptAnswer acceptBatchLine(DSLContext sql, BatchTerms batch, BatchRequest line) {
        ValidRefundRequest request = line.request();
        LockedPayment payment = lockPayment(sql, request);
        AcceptAnswer answer = Objects.requireNonNullElseGet(
                replayIfStored(sql, request),
                () -> store(sql, payment, request, batch.operator(), new BatchContext(batch, line))
                        .value());
        Transactions.reportAfterCommit(sql, new MetricEvent.RefundRequested(answer));
        return answer;
    }

    /**
     * Why {@link #acceptBatchLine} would now refuse a new line; null if it would not. Locks and stores nothing.
     *
     * @param payment need not be registered yet; null if the line's payment is unknown
     * @param earlierMinor the sum of the batch's earlier lines for the same payment
     */
    public @Nullable Refused previewLineRefusal(
            ValidRefundRequest request, @Nullable PaymentsRecord payment, long earlierMinor) {
        Refused invalid = RequestValidation.firstError(
                request, payment, payment == null ? null : contracts.apply(payment.getProvider()));
        if (invalid != null || payment == null) {
            return invalid;
        }
        RefusalCode refusal = balanceRefusal(
                payment,
                earlierMinor + request.amount().minor(),
                () -> transactions.read(
                        sql -> provisionalDeductions(sql, payment, PaymentTables.readBooks(sql, payment))));
        return refusal == null || transactions.read(sql -> findAlreadySentMinor(sql, payment, request.key()) != null)
                ? limits.refuseIfAloneOverLimit(request)
                : batchLineRefusal(refusal, payment, earlierMinor);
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

    /** Unlike {@link #replayableRefusal}, this refusal is never stored and replayed, so its message can name the current balance. */
    private static Refused batchLineRefusal(RefusalCode code, PaymentsRecord payment, long earlierMinor) {
        var left = new Money(
                Math.max(0, StoredPayment.of(payment).refundableMinor() - earlierMinor), payment.getCurrency());
        String message = switch (code) {
            case BALANCE_UNDECIDED ->
                "amount: only " + left + " is left for now, because another refund awaits its approval or is reported"
                        + " and not confirmed; upload the line again when that is decided";
            default -> "amount: only " + left + " is left of the payment; lower the amount, or delete the line";
        };
        return new Refused(code, message);
    }

    /** Returns the stored answer if this exact request is stored; otherwise logs and returns {@code refusal}. Stores nothing. */
    public AcceptAnswer refuseUnlessStored(ValidRefundRequest request, Refused refusal) {
        AcceptAnswer stored = transactions.read(sql -> replayIfStored(sql, request));
        if (stored != null && !(stored instanceof Conflict)) {
            return stored;
        }
        LOG.warn("{}: refund {} of {} is refused", refusal.code().word(), request.key(), request.amount());
        transactions.report(new MetricEvent.RefundRequested(refusal));
        return refusal;
    }

    /** What {@link #accept(ValidRefundRequest, String)} would answer now to an operator's request. Leaves no row, log line or metric. */
    public AcceptAnswer preview(ValidRefundRequest request, String operator) {
        // transactions.read rolls back, so what store writes here is discarded.
        return transactions.read(sql -> {
            LockedPayment payment = lockPayment(sql, request);
            AcceptAnswer stored = replayIfStored(sql, request);
            return stored != null
                    ? stored
                    : store(sql, payment, request, operator, null).value();
        });
    }

    /** Null if the request's payment is not registered. */
    private static @Nullable LockedPayment lockPayment(DSLContext sql, ValidRefundRequest request) {
        return LockedPayment.lock(sql, request.key().caller().value(), request.paymentId());
    }

    private AcceptAnswer storeOrReplay(ValidRefundRequest request, @Nullable String operator) {
        try {
            return transactions.run(sql -> store(sql, lockPayment(sql, request), request, operator, null));
        } catch (DuplicateKeyException taken) {
            // The key is looked for only after the insert has failed, which saves a query for every new request.
            AcceptAnswer answer = transactions.read(sql -> replayIfStored(sql, request));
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
    private static @Nullable RefusalCode balanceRefusal(LockedPayment payment, ValidRefundRequest request) {
        return request.hasSeenOtherBalanceThan(StoredPayment.of(payment.row()).refundableMinor())
                ? RefusalCode.BALANCE_CHANGED
                : balanceRefusal(
                        payment.row(),
                        request.amount().minor(),
                        () -> provisionalDeductions(payment.sql, payment.row(), payment.books()));
    }

    /**
     * Why the payment cannot take the amount; null if it can. A refusal is final only if the amount would not fit even without the
     * provisional deductions.
     */
    private static @Nullable RefusalCode balanceRefusal(
            PaymentsRecord row, long amountMinor, Supplier<ProvisionalDeductions> deductions) {
        if (amountMinor <= StoredPayment.of(row).refundableMinor()) {
            return null;
        }
        ProvisionalDeductions provisional = deductions.get();
        long taken = row.getReservedMinor() + row.getRefundedMinor() + row.getOutsideMinor();
        long missing = taken - provisional.outflowsMinor() + amountMinor - row.getCapturedMinor();
        // Example: the bank has taken all 100.00 for an open dispute. A refund of 30.00 is accepted and held, because
        // a win brings the 100.00 back. The check before its send still stops a refund that does not fit.
        if (missing <= 0 && Disputes.isDisputed(row)) {
            return null;
        }
        return missing <= provisional.awaitingApprovalMinor()
                ? RefusalCode.BALANCE_UNDECIDED
                : RefusalCode.EXCEEDS_REFUNDABLE;
    }

    /** What lowers the balance and may be freed again. {@code outflowsMinor}: unconfirmed reports, and chargebacks of open disputes. */
    private record ProvisionalDeductions(long awaitingApprovalMinor, long outflowsMinor) {}

    private static ProvisionalDeductions provisionalDeductions(
            DSLContext sql, PaymentsRecord payment, PaymentBooks books) {
        return new ProvisionalDeductions(
                PaymentTables.sumAwaitingApprovalMinor(sql, payment),
                books.balance().reported() + Disputes.openChargebacksMinor(sql, payment, books));
    }

    /**
     * The amount that the provider has already refunded under this request's idempotency key; null if we have heard of none. Such a request
     * is accepted regardless of the balance, and is looked up. For example, a payment of 100.00 is refunded in full, and the request is repeated
     * to a database that has only seen the webhook. Nothing is left, but "failed" would tell the caller that the customer is unpaid.
     */
    public @Nullable Long findAlreadySentMinor(DSLContext sql, PaymentsRecord payment, RefundKey key) {
        ProviderContract contract = contracts.apply(payment.getProvider());
        return contract == null
                ? null
                : OrphanMatcher.findUnmatchedRefundMinor(
                        sql, payment, contract.key().keyOf(key));
    }

    /** A request with its amount. {@code refusalOfAll}: why "all" has no amount; the request then has the captured one, for its record. */
    private record Resolved(
            ValidRefundRequest request, @Nullable RefusalCode refusalOfAll) {}

    /** Works out the amount of a single request for all that is left. A batch's line has the amount that its preview has shown. */
    private static Resolved resolveAll(LockedPayment payment, ValidRefundRequest request) {
        PaymentsRecord row = payment.row();
        long captured = row.getCapturedMinor();
        if (request.hasSeenOtherBalanceThan(StoredPayment.of(row).refundableMinor())) {
            long seen = Objects.requireNonNull(request.seenRefundableMinor());
            return new Resolved(request.asAll(seen > 0 && seen < captured ? seen : captured), null);
        }
        PaymentBooks books = payment.books();
        long left = allThatIsLeft(payment.sql, row, books);

        if (AllThatIsLeft.isUndecided(books, Disputes.isDisputed(row))) {
            return new Resolved(request.asAll(captured), RefusalCode.BALANCE_UNDECIDED);
        }
        return left == 0
                ? new Resolved(request.asAll(captured), RefusalCode.EXCEEDS_REFUNDABLE)
                : new Resolved(request.asAll(left), null);
    }

    /**
     * Validates and stores one request. A result that says "roll back" has written nothing, unless it is a refusal for the daily limit.
     */
    private TransactionResult<AcceptAnswer> store(
            DSLContext sql,
            @Nullable LockedPayment locked,
            ValidRefundRequest asked,
            @Nullable String operator,
            @Nullable BatchContext batch) {
        Long alreadySentMinor = locked == null ? null : findAlreadySentMinor(sql, locked.row(), asked.key());
        Resolved resolved = new Resolved(asked, null);
        if (asked.all() && batch == null && locked != null) {
            resolved = alreadySentMinor == null
                    ? resolveAll(locked, asked)
                    : new Resolved(asked.asAll(alreadySentMinor), null);
        }
        ValidRefundRequest request = resolved.request();
        ProviderContract contract =
                locked == null ? null : contracts.apply(locked.row().getProvider());
        Refused invalid = RequestValidation.firstError(request, locked == null ? null : locked.row(), contract);
        if (invalid != null) {
            return refuseWithoutStoring(sql, request, invalid);
        }
        LockedPayment payment = Objects.requireNonNull(locked);
        if (batch != null
                && !(payment.providerRef().equals(batch.line().providerRef())
                        && Objects.equals(
                                payment.row().getSeller(), batch.line().seller()))) {
            String message =
                    "payment_id: its registration was corrected after the batch's check; upload the line again";
            return refuseWithoutStoring(sql, request, new Refused(RefusalCode.PAYMENT_CONFLICT, message));
        }
        boolean hasSeenOtherBalance =
                request.hasSeenOtherBalanceThan(StoredPayment.of(payment.row()).refundableMinor());
        RefusalCode refusal = resolved.refusalOfAll();
        if (refusal == null && alreadySentMinor == null) {
            refusal = balanceRefusal(payment, request);
        }
        if (refusal == null
                && request.amount().minor() > StoredPayment.of(payment.row()).refundableMinor()) {
            payment.markForRecount();
        }
        if (refusal != null && batch != null) {
            return refuseWithoutStoring(sql, request, batchLineRefusal(refusal, payment.row(), 0));
        }
        if (refusal != null && !refusal.isStoredAsFailedRefund()) {
            return refuseWithoutStoring(sql, request, replayableRefusal(refusal, request.all()));
        }
        Refused tooLarge = refusal != null ? null : limits.refuseIfAloneOverLimit(request);
        if (tooLarge != null) {
            return refuseWithoutStoring(sql, request, tooLarge);
        }
        RefundJobsRecord row = newRow(request, payment, Objects.requireNonNull(contract));
        // An operator may ask under the caller's key without knowing its metadata. The caller's own request is then a
        // repeat.
        boolean lacksCallersMetadata =
                operator != null && request.extras().metadata().isEmpty();
        SentFields.store(row, request.extras(), contract.fields().sendsMetadata() && !lacksCallersMetadata);
        boolean isAlone = operator != null
                && batch == null
                && refusal == null
                && knowsOtherMoney(request, payment)
                && aloneLimits.tryToCount(payment, row.getOperationKey(), row.getAmountMinor());
        if (operator != null && batch == null) {
            OperatorActions.record(
                    sql,
                    new OperatorActions.Action(
                            operator,
                            isAlone ? OperatorActions.Kind.REFUND_ALONE : OperatorActions.Kind.REQUEST_REFUND,
                            OperatorActions.ActionTarget.refund(row),
                            refusal == null ? null : "refused: " + refusal.word(),
                            row.getReason()));
        }
        if (refusal != null) {
            row.setFailureCode(refusal.word());
            row.setRequestedBy(operator);
            Transitions.insert(payment, row, TransitionCause.REFUSED);
            return TransactionResult.commit(
                    hasSeenOtherBalance ? refusalWithBalance(payment) : replayableRefusal(refusal, request.all()));
        }
        boolean needsApproval = operator != null
                || needsApproval(
                        payment.row(),
                        request.amount().minor(),
                        () -> PaymentTables.sumNeedingNoApprovalMinor(sql, payment.row()));
        boolean awaitsApproval =
                needsApproval && !isAlone && (batch == null || !batch.terms().isApproved());
        if (batch != null) {
            setBatchColumns(row, payment.row(), batch, needsApproval);
        }
        if (isAlone) {
            setApprovedByRequester(row, payment, operator);
        }
        if (awaitsApproval) {
            Holds.requireApproval(row, operator);
        } else if (Disputes.isDisputed(payment.row())) {
            Holds.holdNewRefund(row, HoldReason.DISPUTED);
        } else if (batch == null && operator == null && alreadySentMinor == null) {
            queueOrStartWorkflow(sql, row, payment.row());
        }
        Transitions.insert(payment, row, TransitionCause.ACCEPTED);
        if (awaitsApproval) {
            Holds.requestSendApproval(payment, row);
        }
        if (alreadySentMinor != null) {
            LockedRefund refund = LockedRefund.lock(sql, row.getId());
            OrphanMatcher.matchByProviderKey(refund);
            row = refund.row();
        }

        // An operator's request is added to the daily total only when it may be sent, so that requests which nobody
        // approves cannot use up a caller's daily limit.
        boolean countsNow = batch != null || operator == null || isAlone;
        Refused overLimit = countsNow ? limits.tryAddToDailyTotal(sql, request, row.getCreatedAt()) : null;
        return overLimit == null
                ? TransactionResult.commit(
                        new Accepted(Jobs.status(row, row.getCreatedAt()), row.getProviderKey(), row.getCreatedAt()))
                : TransactionResult.rollBack(overLimit);
    }

    /**
     * Whether the requester knows what else has left the payment, which an approver would be shown. For example, a script that asks for
     * 20.00 twice under two keys has not seen the first refund, so the second waits for an approver. Nor does a balance of zero tell what
     * else was asked for, as when a dispute has taken all of the payment. And nobody knows it while a refund is in review: if 30.00 are
     * stuck there and the customer calls, another 35.00 may pay the same debt.
     */
    private static boolean knowsOtherMoney(ValidRefundRequest request, LockedPayment payment) {
        long refundableMinor = StoredPayment.of(payment.row()).refundableMinor();
        return request.amount().minor() <= refundableMinor
                && (request.seenRefundableMinor() != null
                        || refundableMinor == payment.row().getCapturedMinor())
                && payment.allBooks().refunds().stream().noneMatch(other -> other.state() == RefundState.MANUAL_REVIEW);
    }

    /**
     * Stores the refund like a line of an approved batch. So a later correction of its payment voids this approval too, and the check
     * before its send stops it for any refund that is accepted later.
     */
    private static void setApprovedByRequester(RefundJobsRecord row, LockedPayment payment, @Nullable String operator) {
        row.setRequestedBy(operator);
        row.setLane(Lane.SINGLE);
        row.setApprovalRequired(true);
        row.setApprovedDigest(Holds.approvalDigest(row, payment.row()));
        row.setNewestChecked(payment.allBooks().refunds().stream()
                .mapToLong(PaymentBooks.Refund::id)
                .max()
                .orElse(0));
    }

    /** The first answer to a request that has seen another balance. It names the true balance, and what has lowered it. */
    private static Refused refusalWithBalance(LockedPayment payment) {
        StoredPayment stored = StoredPayment.of(payment.row());
        String currency = stored.payment().captured().currency();
        List<String> refunds = payment.allBooks().refunds().stream()
                .filter(refund -> !refund.refused())
                .map(refund -> refund.operationKey() + " (" + new Money(refund.amountMinor(), currency) + ", "
                        + refund.state().word() + ")")
                .toList()
                .reversed();
        return new Refused(
                RefusalCode.BALANCE_CHANGED,
                "seen_refundable_minor: " + new Money(stored.refundableMinor(), currency)
                        + " is refundable now; the newest refunds: "
                        + (refunds.isEmpty()
                                ? "none"
                                : String.join(", ", refunds.subList(0, Math.min(refunds.size(), MAX_REFUNDS_NAMED))))
                        + "; given back in other ways: " + new Money(stored.outsideMinor(), currency)
                        + "; " + ADVICE_AFTER_BALANCE_CHANGED);
    }

    private static void setBatchColumns(
            RefundJobsRecord row, PaymentsRecord payment, BatchContext batch, boolean needsApproval) {
        row.setBatchId(batch.terms().id());
        row.setUploadedAt(batch.terms().uploadedAt());
        row.setFirstAskedAt(batch.line().firstAskedAt());
        row.setConfirmedOutsideMinor(batch.line().confirmedOutsideMinor());
        row.setRequestedBy(batch.terms().operator());
        row.setLane(Lane.BULK);
        row.setApprovalRequired(needsApproval);
        if (batch.terms().isApproved()) {
            row.setApprovedDigest(Holds.approvalDigest(row, payment));
            row.setNewestChecked(batch.line().newestRefundIdAtCheck());
        }
    }

    /** If the key is stored already, returns that refund's answer or the key conflict instead of the refusal. */
    private static TransactionResult<AcceptAnswer> refuseWithoutStoring(
            DSLContext sql, ValidRefundRequest request, Refused refusal) {
        return TransactionResult.rollBack(Objects.requireNonNullElse(replayIfStored(sql, request), refusal));
    }

    private void queueOrStartWorkflow(DSLContext sql, RefundJobsRecord row, PaymentsRecord payment) {
        row.setLane((row.getBulk() ? Lane.BULK : Lane.SINGLE));
        // Beside another open refund it queues, because only the dispatcher limits how many of one payment are in
        // progress.
        if (admissions == null || payment.getReservedMinor() > 0) {
            return;
        }
        Permits permits = admissions.tryAdmitNewRefund(row, payment.getRefundedMinor() + payment.getOutsideMinor() > 0);
        if (permits != null) {
            Transactions.afterCommit(sql, () -> startWorkflow.accept(Jobs.request(row)));
            // A repeated request rolls back, and must return the share of the rate limit that it has reserved.
            Transactions.afterRollback(sql, () -> admissions.returnPermits(permits));
        }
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
        row.setNextAction(NextAction.SEND);
        row.setNextRunAt(now);
        row.setCreatedAt(now);
        row.setUpdatedAt(now);
        return row;
    }

    private static @Nullable AcceptAnswer replayIfStored(DSLContext sql, ValidRefundRequest request) {
        RefundJobsRecord stored = Jobs.find(sql, request.key());
        return stored == null ? null : answerForStoredKey(sql, stored, request);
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

    private static AcceptAnswer answerForStoredKey(
            DSLContext sql, RefundJobsRecord stored, ValidRefundRequest request) {
        if (!isRepeatOf(stored, request)) {
            return new Conflict(stored.getRequestHash(), request.hash());
        }
        return stored.getRefused()
                ? replayableRefusal(RefusalCode.of(stored.getFailureCode()), PaymentTables.asksForAll(stored))
                : new AlreadyAccepted(Jobs.status(stored, DatabaseClock.read(sql)));
    }

    /** Names no amounts, because a repeated request must get the same message whatever the balance is by then. */
    private static Refused replayableRefusal(RefusalCode code, boolean isForAll) {
        String message = switch (code) {
            case BALANCE_CHANGED ->
                "seen_refundable_minor: the payment had another balance when this refund was asked for; "
                        + ADVICE_AFTER_BALANCE_CHANGED;
            case BALANCE_UNDECIDED ->
                (isForAll
                                ? "all: what is left of the payment is not known yet, because another refund is open, may have come back, or is"
                                : "amount_minor: more than is left of the payment for now, because another refund awaits its approval or is")
                        + " reported and not confirmed; nothing was stored: ask again later with the same key";
            default ->
                isForAll
                        ? "all: nothing was left of the payment when this refund was asked for"
                        : "amount_minor: more than what was left of the payment when this refund was asked for; a smaller refund"
                                + " needs a new key";
        };
        return new Refused(code, message);
    }
}
