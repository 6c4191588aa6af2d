package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.rules.CallResult;
import dev.refundfence.engine.fence.rules.RefundFacts;
import dev.refundfence.engine.fence.rules.SendFacts;
import dev.refundfence.engine.fence.rules.SendRules;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.BeginCallResult.Begun;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Function;
import org.jooq.Record;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Allows one provider call per claim (one worker's exclusive right to act on a refund), however many copies of the Temporal activity run,
 * and stores the call's result. The {@link Fence} identifies the claim.
 *
 * <p>The result is committed before {@link FencedWrites} acts on it. If the worker dies after that commit, the next write finds the stored
 * response and decides from it. If it dies between the response and that commit, the claim shows a begun call without a result: the outcome is
 * unknown, and the next call is a lookup, which asks the provider what became of the send.
 *
 * <p>Thread-safe.
 */
public final class FencedCalls {
    /** A call must begin this soon after its claim. Otherwise a stalled worker could make many at once, exceeding the rate limit. */
    public static final Duration MAX_DELAY_AFTER_CLAIM = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(FencedCalls.class);

    private final Transactions transactions;
    private final Function<String, @Nullable ProviderContract> contracts;
    private final Function<String, @Nullable String> accountByProvider;
    private final Duration maxClaimToCallDelay;

    /**
     * {@code contracts} and {@code accountByProvider} take a provider's name and return null if this process is not configured
     * for it.
     *
     * @param maxClaimToCallDelay how long after its claim a call may begin
     */
    public FencedCalls(
            Transactions transactions,
            Function<String, @Nullable ProviderContract> contracts,
            Function<String, @Nullable String> accountByProvider,
            Duration maxClaimToCallDelay) {
        this.transactions = transactions;
        this.contracts = contracts;
        this.accountByProvider = accountByProvider;
        this.maxClaimToCallDelay = maxClaimToCallDelay;
    }

    /** How to read a payment at its provider, and the payment's version before that read. */
    public record PreparedRead(PaymentQuery query, long readVersion) {}

    /**
     * The read that must precede this claim's send. Null if the provider cannot show a payment's refunds, or if the claim has ended. Takes
     * no lock.
     */
    public @Nullable PreparedRead prepareRead(Fence fence) {
        return transactions.read(sql -> {
            Record row = sql.select(REFUND_JOBS.fields())
                    .select(PAYMENTS.fields())
                    .from(REFUND_JOBS)
                    .join(PAYMENTS)
                    .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                    .where(
                            REFUND_JOBS.ID.eq(fence.jobId()),
                            REFUND_JOBS.CLAIM_ID.eq(fence.claimId().toString()))
                    .fetchOne();
            if (row == null) {
                return null;
            }
            RefundJobsRecord refund = row.into(REFUND_JOBS);
            ProviderContract contract = contractIfAccountConfigured(refund);
            if (contract == null || !contract.canReadRefundsOfPayment()) {
                return null;
            }
            PaymentsRecord payment = row.into(PAYMENTS);
            return new PreparedRead(SendFactsReader.paymentQuery(sql, refund, payment), payment.getReadVersion());
        });
    }

    /**
     * Decides whether this claim's call may be made now. Call the provider only on {@code Begun}, and never after a
     * {@link CommitUnknownException}. The reason for a rejection is stored with the claim, for {@link FencedWrites} to act on.
     *
     * @param read the payment as fetched from the provider; {@link PaymentRead#NOT_READ} if there was no read
     * @param readVersion the version from {@link #prepareRead}; {@code read} is ignored if the payment's version has changed since
     * @param request renders the request text; must be pure. Returns null if the stored request does not match the refund
     * @throws IllegalStateException if the claim was granted for a send and {@code kind} is a lookup, or the reverse
     */
    public BeginCallResult begin(
            Fence fence,
            NextAction kind,
            PaymentRead read,
            long readVersion,
            Function<SendRequest, @Nullable String> request) {
        BeginCallResult answer = transactions.run(sql -> {
            ClaimedRefund claimed = ClaimedRefund.lock(sql, fence);
            if (claimed == null) {
                return superseded();
            }
            LockedRefund refund = claimed.refund;
            RefundFacts.Call claim = refund.history().claims().getLast().call();
            if (claim.kind() != kind) {
                throw new IllegalStateException("the claim " + fence + " was given for "
                        + claim.kind().word() + ", not for " + kind.word() + ": no call");
            }
            if (claim.calledAt() != null) {
                return TransactionResult.rollBack(new BeginCallResult.AlreadySent());
            }
            SendFacts facts = SendFactsReader.read(
                    refund, contractIfAccountConfigured(refund.row), maxClaimToCallDelay, read, readVersion);
            Rejected rejection = SendRules.findReasonToStop(facts);

            if (rejection != null) {
                return stopCall(claimed, rejection, read);
            }
            return kind == NextAction.SEND ? beginSend(claimed, read, request) : beginLookup(claimed);
        });
        transactions.report(new MetricEvent.ProviderCallRequested(answer));
        return answer;
    }

    private TransactionResult<BeginCallResult> beginSend(
            ClaimedRefund claimed, PaymentRead read, Function<SendRequest, @Nullable String> request) {
        LockedRefund refund = claimed.refund;
        String text;
        try {
            text = request.apply(refund.sendRequest());
        } catch (IllegalArgumentException e) {
            LOG.error("job {} cannot be sent: {}", refund.row.getId(), e.getMessage());
            return stopCall(claimed, new Rejected(StopReason.REQUEST_INVALID), read);
        }
        if (text == null) {
            return stopCall(
                    claimed,
                    new Rejected(StopReason.REQUEST_INVALID, "the stored request does not match the refund"),
                    read);
        }

        return claimed.beginSend(text) ? TransactionResult.commit(new Begun(refund.sendRequest())) : superseded();
    }

    private static TransactionResult<BeginCallResult> beginLookup(ClaimedRefund claimed) {
        return claimed.beginLookup() ? TransactionResult.commit(new Begun(claimed.refund.sendRequest())) : superseded();
    }

    private static TransactionResult<BeginCallResult> stopCall(
            ClaimedRefund claimed, Rejected rejection, PaymentRead read) {
        Duration retryAfter =
                Backoff.retryAfter(read instanceof PaymentRead.NoResponse missing ? missing.notSent() : null);
        return claimed.stopCall(rejection, retryAfter) ? TransactionResult.commit(rejection) : superseded();
    }

    private static TransactionResult<BeginCallResult> superseded() {
        return TransactionResult.rollBack(new BeginCallResult.Superseded());
    }

    /** Null unless this process is configured for the refund's provider and account. */
    private @Nullable ProviderContract contractIfAccountConfigured(RefundJobsRecord row) {
        return row.getProviderAccount().equals(accountByProvider.apply(row.getProvider()))
                ? contracts.apply(row.getProvider())
                : null;
    }

    public enum StoreOutcome {
        /** The call's claim still holds the refund. */
        IN_TIME,
        /** The call's claim had already ended, so the result was applied like a webhook or any other evidence. */
        LATE,
        DUPLICATE,
        /** The database has lost the refund: see {@link #storeResponseOfLostRefund}. */
        REFUND_LOST
    }

    /**
     * Stores a call's result even if its claim has ended, because it may show that money moved. Call it only after {@code Begun}.
     * Idempotent, also after a {@link CommitUnknownException}.
     */
    public StoreOutcome store(CallResult result) {
        try {
            if (CallResults.isPlainSuccess(result)
                    && transactions.run(sql -> CallResults.storeSuccessIfStillClaimed(sql, result))) {
                return StoreOutcome.IN_TIME;
            }
            return transactions.write(sql -> new CallResults(contracts).store(sql, result));
        } catch (DuplicateKeyException duplicate) {
            return StoreOutcome.DUPLICATE;
        }
    }

    /**
     * Stores the response for a refund that the database has lost. It is matched to the refund if the caller repeats its request. Idempotent.
     */
    public void storeResponseOfLostRefund(SendRequest send, CallResult result) {
        if (result.response() == null) {
            return;
        }
        String account = Objects.requireNonNull(accountByProvider.apply(send.provider()));
        try {
            transactions.write(sql -> CallResults.storeResponseOfLostRefund(sql, account, send, result));
        } catch (DuplicateKeyException duplicate) {
            LOG.debug("the call result of {} was already stored", result.key());
        }
    }
}
