package dev.refundfence.engine.worker;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.evidence.CallResults;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.rules.RefundFacts;
import dev.refundfence.engine.refund.rules.SendFacts;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.BeginCallResult.Begun;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jooq.Record;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows at most one provider call per claim, however often Temporal runs the activity. The {@link Fence} identifies the claim.
 *
 * <p>{@link CallResults} commits the call's result before {@link FencedWrites} acts on it. If the worker crashes after that commit, the
 * next write finds the stored response and decides from it. If the worker crashes between the response and that commit, the claim shows a
 * started call with no result. The outcome is then unknown, so the next call is a lookup.
 *
 * <p>Thread-safe.
 */
public final class FencedCalls {
    /**
     * A call must start this soon after its claim. Otherwise a stalled worker could wake up, make many calls together, and exceed the rate
     * limit.
     */
    public static final Duration MAX_DELAY_AFTER_CLAIM = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FencedCalls.class);

    private final Transactions transactions;
    private final ProviderDirectory providers;

    private final Duration maxClaimToCallDelay;
    private final BiConsumer<String, Duration> onSendPickedUp;

    /**
     * @param maxClaimToCallDelay how long after its claim a call may still start
     * @param onSendPickedUp gets the provider of each send, and how long after its claim a worker began to prepare it
     */
    public FencedCalls(
            Transactions transactions,
            ProviderDirectory providers,
            Duration maxClaimToCallDelay,
            BiConsumer<String, Duration> onSendPickedUp) {
        this.onSendPickedUp = onSendPickedUp;

        this.transactions = transactions;
        this.providers = providers;

        this.maxClaimToCallDelay = maxClaimToCallDelay;
    }

    /** The query that reads a payment from its provider, and the payment's version before that read. */
    public record PreparedRead(PaymentQuery query, long readVersion) {}

    /**
     * Prepares the read of the payment that must precede this claim's send. Returns null if the provider cannot show a payment's refunds,
     * or if the claim has ended. Takes no lock.
     */
    public @Nullable PreparedRead prepareRead(Fence fence) {
        return transactions.read(tx -> {
            Record row = tx.select(REFUND_JOBS.fields())
                    .select(PAYMENTS.fields())
                    .select(REFUND_ATTEMPTS.CLAIMED_AT, DatabaseClock.NOW)
                    .from(REFUND_JOBS)
                    .join(REFUND_ATTEMPTS)
                    .on(REFUND_ATTEMPTS.JOB_ID.eq(REFUND_JOBS.ID), REFUND_ATTEMPTS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                    .join(PAYMENTS)
                    .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .where(
                            REFUND_JOBS.ID.eq(fence.jobId()),
                            REFUND_JOBS.CLAIM_ID.eq(fence.claimId().toString()))
                    .fetchOne();
            if (row == null) {
                return null;
            }
            Refund refund = Jobs.toRefund(row);
            ProviderContract contract = contractIfAccountConfigured(refund);
            if (contract == null) {
                return null;
            }
            onSendPickedUp.accept(
                    refund.provider(),
                    Duration.between(row.get(REFUND_ATTEMPTS.CLAIMED_AT), row.get(DatabaseClock.NOW)));
            if (!contract.canReadRefundsOfPayment()) {
                return null;
            }
            PaymentsRecord payment = row.into(PAYMENTS);
            return new PreparedRead(SendFactsReader.paymentQuery(tx, refund, payment), payment.getReadVersion());
        });
    }

    /**
     * The begin-call transaction: decides whether this claim's call may be made now, and records it if so.
     *
     * <p>Call the provider only if the result is {@code Begun}, and never after a {@link CommitUnknownException}. If the call is rejected,
     * the reason is stored with the claim, and {@link FencedWrites} acts on it.
     *
     * @param read the payment as read from the provider; {@link PaymentRead#NOT_READ} if it was not read
     * @param readVersion the version from {@link #prepareRead}. If the payment has changed since, {@code read} is ignored
     * @param request builds the request text, and must be a pure function. Returns null if the stored request does not match the refund
     * @throws IllegalStateException if the claim was granted for a send and {@code kind} is a lookup, or the reverse
     */
    public BeginCallResult begin(
            Fence fence,
            NextAction kind,
            PaymentRead read,
            long readVersion,
            Function<SendRequest, @Nullable String> request) {
        BeginCallResult beginResult;
        try {
            beginResult =
                    transactions.run(tx -> begin(ClaimedRefund.lock(tx, fence), kind, read, readVersion, request));
        } catch (StaleFenceException superseded) {
            beginResult = new BeginCallResult.Superseded();
        }
        transactions.report(new MetricEvent.ProviderCallRequested(beginResult));
        return beginResult;
    }

    private TransactionResult<BeginCallResult> begin(
            ClaimedRefund claimed,
            NextAction kind,
            PaymentRead read,
            long readVersion,
            Function<SendRequest, @Nullable String> request) {
        LockedRefund refund = claimed.refund;
        RefundFacts.Call claim = refund.history().claims().getLast().call();
        if (claim.kind() != kind) {
            throw new IllegalStateException("the claim " + refund.currentFence() + " was granted for "
                    + claim.kind().word() + ", not for " + kind.word() + "; no call is made");
        }
        if (claim.calledAt() != null) {
            return TransactionResult.rollBack(new BeginCallResult.AlreadySent());
        }
        SendFacts facts = SendFactsReader.read(
                refund, contractIfAccountConfigured(refund.row()), maxClaimToCallDelay, read, readVersion);
        Rejected rejection = SendRules.findReasonToStop(facts);

        if (rejection != null) {
            return stopCall(claimed, rejection, read);
        }
        return kind == NextAction.SEND ? beginSend(claimed, read, request) : beginLookup(claimed);
    }

    private TransactionResult<BeginCallResult> beginSend(
            ClaimedRefund claimed, PaymentRead read, Function<SendRequest, @Nullable String> request) {
        LockedRefund refund = claimed.refund;
        String text;
        try {
            text = request.apply(refund.sendRequest());
        } catch (IllegalArgumentException e) {
            LOG.error("job {} cannot be sent: {}", refund.row().id(), e.getMessage());
            return stopCall(claimed, new Rejected(StopReason.REQUEST_INVALID), read);
        }
        if (text == null) {
            return stopCall(
                    claimed,
                    new Rejected(StopReason.REQUEST_INVALID, "the stored request does not match the refund"),
                    read);
        }

        claimed.beginSend(text);
        return TransactionResult.commit(new Begun(refund.sendRequest()));
    }

    private static TransactionResult<BeginCallResult> beginLookup(ClaimedRefund claimed) {
        claimed.beginLookup();
        return TransactionResult.commit(new Begun(claimed.refund.sendRequest()));
    }

    private static TransactionResult<BeginCallResult> stopCall(
            ClaimedRefund claimed, Rejected rejection, PaymentRead read) {
        Duration retryAfter =
                Backoff.retryAfter(read instanceof PaymentRead.NoResponse missing ? missing.notSent() : null);
        claimed.stopCall(rejection, retryAfter);
        return TransactionResult.commit(rejection);
    }

    /** Null unless this process is configured for the refund's provider and account. */
    private @Nullable ProviderContract contractIfAccountConfigured(Refund row) {
        return row.providerAccount().equals(providers.account(row.provider()))
                ? providers.contract(row.provider())
                : null;
    }
}
