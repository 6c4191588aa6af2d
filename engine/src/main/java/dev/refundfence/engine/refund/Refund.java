package dev.refundfence.engine.refund;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Takeover;
import dev.refundfence.engine.books.RefundColumns;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OwnRefund;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A refund as it was read from {@code refund_jobs}, whose migration documents each column. {@link Jobs} reads one without a lock. To change
 * it, lock it with {@link LockedRefund}. Immutable.
 */
public final class Refund implements OwnRefund {

    /** Never changed, and never handed out of this package. */
    final RefundJobsRecord row;

    /** Copies the row as it is now, into a record that has no connection. */
    Refund(RefundJobsRecord source) {
        row = new Copy(source);
    }

    // jOOQ's public ways to copy a record search for each column, which is slow.
    @SuppressWarnings("serial") // Never serialized.
    private static final class Copy extends RefundJobsRecord {
        Copy(RefundJobsRecord source) {
            for (int column = 0; column < source.size(); column++) {
                set(column, source.get(column));
            }
        }
    }

    @Override
    public long id() {
        return row.getId();
    }

    @Override
    public String caller() {
        return row.getCaller();
    }

    public String operationKey() {
        return row.getOperationKey();
    }

    public RefundKey key() {
        return new RefundKey(new Caller(caller()), new OperationKey(operationKey()));
    }

    @Override
    public String paymentId() {
        return row.getPaymentId();
    }

    @Override
    public String provider() {
        return row.getProvider();
    }

    @Override
    public String providerAccount() {
        return row.getProviderAccount();
    }

    public String providerKey() {
        return row.getProviderKey();
    }

    public long amountMinor() {
        return row.getAmountMinor();
    }

    public String currency() {
        return row.getCurrency();
    }

    @Override
    public Money amount() {
        return new Money(amountMinor(), currency());
    }

    public String requestHash() {
        return row.getRequestHash();
    }

    /** The operator who requested the refund; null if its caller did. */
    public @Nullable String requestedBy() {
        return row.getRequestedBy();
    }

    public @Nullable Long batchId() {
        return row.getBatchId();
    }

    /** The caller's or operator's own words, which may hold personal data. */
    public @Nullable String reason() {
        return row.getReason();
    }

    /** Null unless the refund belongs to a batch. */
    public @Nullable String batchStatus() {
        return row.getBatchStatus();
    }

    /** The request that every send under the current provider key repeats; null before the first of them. */
    public @Nullable String sentRequest() {
        return row.getSentRequest();
    }

    public boolean hasProviderFields() {
        return !SentFields.providerFields(operationKey(), row.getProviderFields())
                .isEmpty();
    }

    /** Whether the refund has taken the place of an inbox item, and so enters the inbox itself if it is cancelled. */
    public boolean replacesItem() {
        return row.getMadeFromKey() != null && !requester().listsOwnFailures();
    }

    /** The key of the inbox item that it was made from; null if there is none. */
    public @Nullable String madeFromKey() {
        return row.getMadeFromKey();
    }

    public boolean isApprovalRequired() {
        return row.getApprovalRequired();
    }

    public RefundState state() {
        return row.getState();
    }

    public long attempt() {
        return row.getAttempt();
    }

    public NextAction nextAction() {
        return row.getNextAction();
    }

    public @Nullable Instant leaseUntil() {
        return row.getLeaseUntil();
    }

    /** New evidence brings the next provider call forward, but never before this time. */
    public @Nullable Instant notBefore() {
        return row.getNotBefore();
    }

    public @Nullable WaitsFor waitsFor() {
        return row.getWaitsFor();
    }

    public Lane lane() {
        return row.getLane();
    }

    public int permits() {
        return row.getPermits();
    }

    @Override
    public @Nullable Instant firstSentAt() {
        return row.getFirstSentAt();
    }

    public long keyRenewedAfterAttempt() {
        return row.getKeyRenewedAfterAttempt();
    }

    public @Nullable String providerRefundId() {
        return row.getProviderRefundId();
    }

    public @Nullable ReviewReason reviewReason() {
        return row.getReviewReason();
    }

    /** The stored code. Callers get {@link #reportedFailureCode}. */
    public @Nullable String failureCode() {
        return row.getFailureCode();
    }

    /** Whether the request was rejected, and stored only so that a retry gets the same result. */
    public boolean isRejected() {
        return row.getRejected();
    }

    /** Whether we have ever reported the refund to its caller as unpaid. */
    public boolean hasEndedUnpaid() {
        return row.getEndedUnpaid();
    }

    public Instant createdAt() {
        return row.getCreatedAt();
    }

    public Instant updatedAt() {
        return row.getUpdatedAt();
    }

    public @Nullable Instant closedAt() {
        return row.getClosedAt();
    }

    /** The column {@code due_at}, by which the dispatcher's queues are ordered. Null if the dispatcher has nothing to do for the refund. */
    public @Nullable Instant queuedAt() {
        return row.getDueAt();
    }

    /** See {@link Schedule#claimableAt}. */
    public @Nullable Instant claimableAt() {
        return Schedule.claimableAt(row);
    }

    /**
     * The call that the next claim is for. A worker whose lease has expired may already have sent the refund, so a takeover always starts
     * with a lookup, never with a send.
     */
    public NextAction nextCall() {
        return state() == RefundState.READY ? nextAction() : NextAction.RECONCILE;
    }

    /** The fence of the worker that has claimed the refund; null if none has. */
    public @Nullable Fence currentFence() {
        return row.getClaimId() == null
                ? null
                : new Fence(id(), new Attempt(attempt()), UUID.fromString(row.getClaimId()));
    }

    /** Why the refund's calls are stopped before they reach the provider; null if they are not. */
    public @Nullable StopReason stopReason() {
        return waitsFor() instanceof WaitsFor.Stopped stopped ? stopped.reason() : null;
    }

    /** Why the refund is on hold; null if it is not. */
    public @Nullable HoldReason holdReason() {
        return waitsFor() instanceof WaitsFor.Held held ? held.reason() : null;
    }

    /** What the refund waits for now, and since when. */
    public Schedule.Waiting waiting() {
        return new Schedule.Waiting(waitsFor(), row.getWaitingSince());
    }

    /** The ordinary wait. It is dated from the acceptance, so that it never has to be rewritten in its index. */
    public Schedule.Waiting waitingForProvider() {
        return new Schedule.Waiting(WaitsFor.Simple.PROVIDER, createdAt());
    }

    public Requester requester() {
        return RefundColumns.requester(row);
    }

    /** Whether the refund was requested for the payment's whole remaining balance. */
    public boolean asksForAll() {
        return RefundColumns.asksForAll(row);
    }

    /** See {@link RefundColumns#paidAmountReportedToCaller}. */
    public @Nullable Money moved() {
        return RefundColumns.paidAmountReportedToCaller(row);
    }

    /** See {@code ReportedFailureCode}. Null if the refund has none. */
    public @Nullable String reportedFailureCode() {
        return state() == RefundState.CANCELLED && row.getTakenOver() ? Takeover.CODE : failureCode();
    }

    /** The refund, for an entry in the audit log. */
    public OperatorActions.ActionTarget actionTarget() {
        return new OperatorActions.ActionTarget(caller(), operationKey(), null, amount());
    }

    /** The refund's request without its reason and metadata, which may hold personal data and must not reach Temporal. */
    public ValidRefundRequest request() {
        return ValidRefundRequest.ofAmount(key(), paymentId(), amount());
    }

    /** Like {@link #request}, but keeps {@code bulk}, which sets the priority of the refund's workflow. */
    public ValidRefundRequest workflowRequest() {
        var extras = new ValidRefundRequest.Extras(null, Map.of(), row.getBulk(), Map.of());
        return new ValidRefundRequest(key(), paymentId(), amount(), extras, null, false, null);
    }

    public SendRequest sendRequest(PaymentsRecord payment) {
        return new SendRequest(
                key(),
                provider(),
                new ProviderKey(providerKey()),
                payment.getProviderPaymentId(),
                amount(),
                providerRefundId(),
                row.getSentRequest(),
                createdAt(),
                new SendRequest.CallerFields(
                        Objects.requireNonNullElse(payment.getSecondId(), paymentId()),
                        requestedBy() == null ? Objects.requireNonNullElse(row.getReason(), "") : "",
                        SentFields.metadata(operationKey(), row.getMetadata()),
                        row.getSendsMetadata(),
                        SentFields.providerFields(operationKey(), row.getProviderFields()),
                        row.getWithoutReversal()),
                payment.getSeller());
    }

    public RefundStatus status(Instant now) {
        Instant due = claimableAt();
        String reason = row.getReviewReason() == null
                ? row.getPendingReason()
                : row.getReviewReason().word();
        String failureCode = reportedFailureCode();
        return new RefundStatus(
                id(),
                provider(),
                paymentId(),
                amount(),
                state(),
                nextAction(),
                new Attempt(attempt()),
                due == null ? null : DatabaseClock.timeLeft(now, due),
                state().isClosed() || row.getWaitsFor() == null
                        ? null
                        : row.getWaitsFor().word(),
                failureCode == null ? reason : failureCode,
                providerRefundId(),
                moved(),
                batchId());
    }
}
