package dev.refundfence.store.job;

import dev.refundfence.core.Bounded;
import dev.refundfence.core.NextAction;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Sending;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.rules.BeginAnswer;
import dev.refundfence.rules.BeginAnswer.Begun;
import dev.refundfence.rules.BeginAnswer.Refused;
import dev.refundfence.rules.CallResult;
import dev.refundfence.rules.Doubt;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.rules.RefundFacts;
import dev.refundfence.rules.SendRules;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.store.database.MetricEvent;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.database.Witnesses;
import dev.refundfence.store.evidence.NewObservation;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.evidence.OutcomeColumns;
import dev.refundfence.store.payment.Origin;
import dev.refundfence.store.payment.Outflows;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows one call per claim, however many copies of the activity run, and stores the call result.
 *
 * <p>The result is committed before {@link FencedWrites} acts on it. If the worker dies after that commit, the next
 * write finds the stored reply and decides from it. If it dies between the reply and that commit, the claim shows a
 * begun call without a result: the outcome is unknown, and a look-up comes next.
 *
 * <p>Thread-safe.
 */
public final class FencedCalls {
    private static final Logger LOG = LoggerFactory.getLogger(FencedCalls.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final Function<String, @Nullable String> accounts;
    private final Duration beginWithin;

    /**
     * {@code contracts} and {@code accounts} take a provider's name and return null if this process is not configured
     * for it.
     *
     * @param beginWithin how long after its claim a call may begin
     */
    public FencedCalls(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            Function<String, @Nullable String> accounts,
            Duration beginWithin) {
        this.transactions = transactions;
        this.contracts = contracts;
        this.accounts = accounts;
        this.beginWithin = beginWithin;
    }

    /** Begin-call without a read of the payment. */
    public BeginAnswer begin(Fence fence, NextAction kind, Function<CallOrder, @Nullable String> request) {
        return begin(fence, kind, PaymentRead.NONE, request);
    }

    /**
     * Decides whether this claim's call may be made now. Call the provider only on {@code Begun}, and never after a
     * {@link CommitUnknownException}. The reason for a refusal is stored with the claim, for the write that follows.
     *
     * <p>If nothing else stops a send but its payment must be read first, the refusal is {@code PAYMENT_UNREAD} and nothing is stored.
     * The caller then reads {@link #paymentToRead} at the provider, and begins again with the answer.
     *
     * @param request renders the request text; must be pure. Returns null if the stored request does not match the
     *     order
     * @throws IllegalStateException if the claim was granted for the other kind of call
     */
    public BeginAnswer begin(
            Fence fence, NextAction kind, PaymentRead read, Function<CallOrder, @Nullable String> request) {
        BeginAnswer answer = transactions.run(sql -> {
            LockedRefund refund = LockedRefund.lockForCall(sql, fence, this::takesTurns);
            if (refund == null) {
                return TransactionResult.rollBack(new Refused(StopReason.SUPERSEDED));
            }
            RefundFacts.Call claim = refund.history().claims().getLast().call();
            if (claim.kind() != kind) {
                throw new IllegalStateException("the claim " + fence + " was given for "
                        + claim.kind().word() + ", not for " + kind.word() + ": no call");
            }
            if (claim.calledAt() != null) {
                return TransactionResult.rollBack(new Refused(StopReason.ALREADY_BEGUN));
            }
            Refused refusal = refusal(refund, claim, read);
            if (needsRead(refusal)) {
                return TransactionResult.rollBack(new Refused(StopReason.PAYMENT_UNREAD));
            }
            if (refusal == null && kind == NextAction.SEND) {
                refusal = prepareSend(refund, read, request);
            }
            refund.claim.setCalledAt(refusal == null ? refund.now() : null);
            refund.claim.setStopReason(refusal == null ? null : refusal.reason().word());
            refund.claim.setDetail(refusal == null ? null : Bounded.text(refusal.note(), OutcomeColumns.DETAIL_LENGTH));
            refund.claim.setRetryAfterMs(
                    read instanceof PaymentRead.NoAnswer missing
                            ? CallResults.retryAfterMillis(missing.notSent())
                            : null);
            refund.update();
            if (refusal == null && kind == NextAction.SEND) {
                Witnesses.witnessSend(sql, refund.history().database().epoch(), fence.claimId());
            } else {
                Transactions.skipHeartbeat(sql);
            }
            return TransactionResult.commit(refusal == null ? begun(refund) : refusal);
        });
        if (!needsRead(answer)) {
            transactions.report(new MetricEvent.CallRequested(answer));
        }
        return answer;
    }

    private boolean takesTurns(String provider) {
        ProviderContract contract = contracts.apply(provider);
        return contract != null && contract.goesByDifference();
    }

    private static Begun begun(LockedRefund refund) {
        long refused = refund.history().claims().stream()
                .filter(claim -> claim.call().isDeclined())
                .count();
        return new Begun(refund.order(), new Sending(refund.now(), (int) refused));
    }

    /**
     * Judges the payment's total that this claim's look-up has read. The fence shows that the refund still had the turn at that read, so a
     * superseded claim gets no result.
     */
    public Optional<CallResult> judge(Fence fence, long capturedMinor, RefundedTotal total) {
        return transactions.write(sql -> Optional.ofNullable(LockedRefund.lock(sql, fence))
                .map(refund -> Turns.judge(
                        refund,
                        capturedMinor,
                        total,
                        Objects.requireNonNull(contracts.apply(refund.row.getProvider())))));
    }

    /** Whether begin-call asks for a read of the payment. */
    public static boolean needsRead(@Nullable BeginAnswer answer) {
        return answer instanceof Refused refused && refused.reason() == StopReason.PAYMENT_UNREAD;
    }

    /** What to ask the provider before this claim's send; null if the claim was superseded. */
    public @Nullable PaymentQuery paymentToRead(Fence fence) {
        return transactions
                .read(sql -> Optional.ofNullable(LockedRefund.lockForCall(sql, fence, provider -> false))
                        .map(SendFacts::query))
                .orElse(null);
    }

    private @Nullable Refused refusal(LockedRefund refund, RefundFacts.Call claim, PaymentRead read) {
        RefundJobsRecord row = refund.row;
        boolean send = claim.kind() == NextAction.SEND;
        if (send ? !refund.history().unread().isEmpty() : EvidenceRule.hasUnreadProof(refund)) {
            return new Refused(StopReason.UNREAD_EVIDENCE);
        }
        ProviderContract contract = contracts.apply(row.getProvider());
        if (contract == null || !row.getProviderAccount().equals(accounts.apply(row.getProvider()))) {
            return new Refused(StopReason.WRONG_ACCOUNT);
        }
        if (refund.history().lockOutLeft().isPositive()) {
            return new Refused(StopReason.LOCKED_OUT);
        }
        if (send
                && contract.account()
                        .waitForBatch(refund.now(), contract.longestCall())
                        .isPositive()) {
            return new Refused(
                    StopReason.DAILY_BATCH,
                    "the provider's daily batch runs " + contract.account().noSends());
        }
        // A refund in doubt is not held, and is refused below until it has been looked up.
        if (send && Turns.isTakenByAnother(refund) && !refund.history().mayHaveLostSend(refund.row)) {
            return new Refused(StopReason.TURN_TAKEN, "another refund of the payment is in flight");
        }
        Refused refusal = send ? sendRefusal(refund, contract, read) : null;
        if (refusal != null && !needsRead(refusal)) {
            return refusal;
        }
        int requestsToSend = needsRead(refusal) ? contract.requestsPerSend() : 1;
        Duration longest = contract.exchangeTimeout(
                send ? requestsToSend : contract.lookup().maxRequests());
        if (refund.now().plus(longest).isAfter(row.getLeaseUntil())) {
            return new Refused(StopReason.LEASE_TOO_SHORT);
        }
        Duration oldest =
                read instanceof PaymentRead.Shown ? beginWithin.plus(contract.exchangeTimeout(1)) : beginWithin;
        return refund.now().isAfter(claim.claimedAt().plus(oldest)) ? new Refused(StopReason.CLAIM_TOO_OLD) : refusal;
    }

    private @Nullable Refused sendRefusal(LockedRefund refund, ProviderContract contract, PaymentRead read) {
        RefundHistory history = refund.history();
        RefundFacts facts = history.facts(refund.row);
        // The key's age is checked here, because backoff, the queue and pauses can delay a call for any time after it
        // was decided.
        var route = new SendRules.Route(
                history.pause(),
                stoppedByDatabase(refund, facts.doubt(), contract),
                facts.doubt() != null,
                facts.isKeyTooOld(contract, refund.now()));
        SendRules.Payment payment = SendFacts.payment(refund, contract);
        Refused refusal = SendRules.needsRead(contract, SendFacts.mayBePaidUnseen(refund))
                ? SendRules.refusal(route, SendFacts.refund(refund), payment, SendFacts.read(refund, read))
                : SendRules.refusal(route, SendFacts.refund(refund), payment);
        PaymentBooks books = payment.books();
        if (refusal != null && refusal.reason() == StopReason.OUTSIDE_REPORTED && books != null) {
            Outflows.hurry(refund.sql, books.awaited());
        }
        return refusal;
    }

    private @Nullable StopReason stoppedByDatabase(
            LockedRefund refund, @Nullable Doubt doubt, ProviderContract contract) {
        if (refund.history().database().changed()) {
            return StopReason.DATABASE_CHANGED;
        }
        if (!transactions.witnesses().holdsLease()
                || refund.history().database().restarted()) {
            return StopReason.DATABASE_UNCHECKED;
        }
        if (refund.history().mayLostKeyHaveExpired(refund.row, contract)) {
            return StopReason.LOST_COMMITS;
        }
        StopReason inDoubt = doubt == null ? null : doubt.stopsSend(contract, refund.now());
        if (inDoubt == null && refund.row.getCancelRequested()) {
            return doubt == null ? StopReason.CANCEL_REQUESTED : StopReason.LOST_COMMITS;
        }
        return inDoubt;
    }

    /** The first send stores its request, and later sends repeat it byte for byte. */
    private @Nullable Refused prepareSend(
            LockedRefund refund, PaymentRead read, Function<CallOrder, @Nullable String> request) {
        String text;
        try {
            text = request.apply(refund.order());
        } catch (IllegalArgumentException e) {
            LOG.error("job {} cannot be sent: {}", refund.row.getId(), e.getMessage());
            return new Refused(StopReason.REQUEST_CANNOT_BE_RENDERED);
        }
        if (text == null) {
            return new Refused(StopReason.REQUEST_ALTERED);
        }
        if (takesTurns(refund.row.getProvider())) {
            Turns.take(
                    refund,
                    Objects.requireNonNull(((PaymentRead.Shown) read).total(), "the adapter must show the total"),
                    Objects.requireNonNull(contracts.apply(refund.row.getProvider())));
        }
        refund.row.setSentRequest(Objects.requireNonNullElse(refund.row.getSentRequest(), text));
        refund.row.setFirstSentAt(Objects.requireNonNullElse(refund.row.getFirstSentAt(), refund.now()));
        return null;
    }

    /** Reports a call to the metrics. Stores nothing. */
    public void made(CallOrder order, NextAction kind, ProviderOutcome outcome) {
        transactions.report(new MetricEvent.Called(order.provider(), kind, outcome));
    }

    /** The effect of storing a call result. */
    public enum Stored {
        /** Its claim still holds the refund. */
        IN_TIME,
        /** Its claim had already ended, so it was applied like any other evidence. */
        LATE,
        /** It was stored before. */
        SEEN_BEFORE,
        /** The database has lost the refund: see {@link #storeOrphan}. */
        NO_REFUND
    }

    /**
     * Stores a call result, however late: evidence is never fenced. Only for the execution that got {@code Begun}.
     * Idempotent, also after a {@link CommitUnknownException}.
     */
    public Stored store(CallResult result) {
        try {
            return transactions.write(sql -> {
                Stored stored = new CallResults(contracts).store(sql, result);
                // Nobody is told of it before the holder's write, which has a witness.
                if (stored == Stored.IN_TIME) {
                    Transactions.skipHeartbeat(sql);
                }
                return stored;
            });
        } catch (DuplicateKeyException duplicate) {
            return Stored.SEEN_BEFORE;
        }
    }

    /**
     * Stores the reply for a lost refund as an orphan, which is matched if the caller repeats its request. Idempotent.
     */
    public void storeOrphan(CallOrder order, CallResult result) {
        Reply reply = result.reply();
        if (reply == null) {
            return;
        }
        var source = CallResults.source(
                order.provider(), Objects.requireNonNull(accounts.apply(order.provider())), result, false);
        var about = new NewObservation.About(null, null, order.providerKey().value(), null);
        try {
            transactions.write(sql -> {
                ReportedRefund told = ReportedRefund.of(result.outcome(), order.amount());
                if (told != null) {
                    var origin = new Origin(
                            source.provider(),
                            source.account(),
                            Outflow.Source.of(source.kind()),
                            Origin.Grade.HINT,
                            true);
                    var placed = new ReportedRefund(
                            told.providerRefundId(), List.of(order.providerPaymentId()), told.amount(), told.status());
                    EvidenceRule.count(sql, null, placed, origin, result.outcome());
                }
                return ObservationLog.append(sql, new NewObservation(source, about, result.outcome(), reply));
            });
        } catch (DuplicateKeyException duplicate) {
            LOG.debug("the call result of {} was already stored", result.key());
        }
    }
}
