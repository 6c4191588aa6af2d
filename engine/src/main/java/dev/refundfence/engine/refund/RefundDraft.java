package dev.refundfence.engine.refund;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A refund of a locked payment that is not stored yet. It is due at once, unless it is put on hold. Finish with one of the {@code insert}
 * methods, which throw {@code DuplicateKeyException} if a refund with its key exists. Not thread-safe.
 */
public final class RefundDraft {

    private final LockedPayment payment;
    private final RefundJobsRecord row = new RefundJobsRecord();

    private RefundDraft(ValidRefundRequest request, LockedPayment payment, ProviderContract contract) {
        this.payment = payment;
        Instant now = payment.lockedAt;
        ObjectNode metadata = JsonNodeFactory.instance.objectNode();
        request.extras().metadata().forEach(metadata::put);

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
        row.setTakenOver(false);
        row.setNamedByProviderPaymentId(
                request.payment() != null && !request.payment().paymentId().equals(request.paymentId()));
        row.setProvider(payment.row().getProvider());
        row.setProviderAccount(payment.row().getProviderAccount());
        // Stored, so that a later change of the contract cannot change the key of an existing refund.
        row.setProviderKey(contract.key().keyOf(request.key()).value());
        row.setAttempt(0L);
        row.setSeenMinor(0L);
        row.setApprovalRequired(false);
        row.setCreatedAt(now);
        row.setUpdatedAt(now);
        Schedule.write(new Schedule.Due(NextAction.SEND, now, row().waitingForProvider(), null), row);
    }

    public static RefundDraft of(
            ValidRefundRequest request, Requester requester, LockedPayment payment, ProviderContract contract) {
        var draft = new RefundDraft(request, payment, contract);
        RefundJobsRecord row = draft.row;
        row.setRequestedBy(requester.operatorName());
        row.setBatchId(requester instanceof Requester.Batch batch ? batch.id() : null);
        row.setLane(row.getBulk() && !(requester instanceof Requester.Operator) ? Lane.BULK : Lane.SINGLE);
        // An operator may request a refund under the caller's key without knowing the caller's metadata. The caller's
        // own request must then still count as a retry.
        boolean lacksCallersMetadata =
                requester.operatorName() != null && request.extras().metadata().isEmpty();
        SentFields.store(row, request.extras(), contract.fields().sendsMetadata() && !lacksCallersMetadata);
        return draft;
    }

    /** Stores a refund that another system paid at this time, and that the caller has declared. */
    public static Refund insertAsPaidElsewhere(
            ValidRefundRequest request,
            LockedPayment payment,
            ProviderContract contract,
            String providerRefundId,
            Instant paidAt) {
        var draft = new RefundDraft(request, payment, contract);
        RefundJobsRecord row = draft.row;
        row.setLane(Lane.NO_CALL);
        row.setProviderRefundId(providerRefundId);
        row.setMovedMinor(row.getAmountMinor());
        row.setFirstSentAt(paidAt);
        row.setClosedAt(paidAt);
        return draft.insert(TransitionCause.DECLARED);
    }

    /** The refund as it is now. It has no ID until it is inserted. */
    public Refund row() {
        return new Refund(row);
    }

    /** Notes the key of the inbox item whose place this refund takes; null if there is none. */
    public void setMadeFromKey(@Nullable String key) {
        row.setMadeFromKey(key);
    }

    /** Notes how much of the payment's external money the requester has seen. */
    public void setSeenMinor(long minor) {
        row.setSeenMinor(minor);
    }

    /** For a refund that needs an approval, and got it together with its request. */
    public void approve() {
        row.setApprovalRequired(true);
        row.setApprovedDigest(Holds.approvalDigest(row(), payment.row()));
    }

    /** The dispatcher still starts the refund's workflow, so that the refund shows in Temporal's UI. */
    public void hold(HoldReason reason) {
        row.setApprovalRequired(row.getApprovalRequired() || reason == HoldReason.APPROVAL);
        Schedule.write(Holds.held(reason, row(), row.getCreatedAt()), row);
        row.setLane(Lane.NO_CALL);
        row.setWakeAt(row.getCreatedAt());
    }

    /** For a refund that its own workflow has requested. The workflow claims the refund next, and needs no signal for that. */
    public void leaveToItsWorkflow() {
        row.setWakeAt(row.getCreatedAt().plus(Schedule.WORKFLOW_HEAD_START));
    }

    /** Lets the refund skip the queue. The admission expires unless a worker claims the refund within the timeout. */
    public void admit(Permits permits, Duration timeout) {
        row.setLane(Lane.ADMITTED);
        row.setWakeAt(row.getCreatedAt().plus(timeout));
        row.setPermits(permits.count());
    }

    /** Stores the refund, reserves its amount, and asks for an approval if the refund waits for one. */
    public Refund insertAsAccepted() {
        Refund accepted = insert(TransitionCause.ACCEPTED);
        if (accepted.holdReason() == HoldReason.APPROVAL) {
            Holds.requestSendApproval(payment, accepted);
        }
        return accepted;
    }

    /** Stores the request as a failed refund, so that a retry gets the same result. */
    public Refund insertAsRejected(RejectionCode code) {
        row.setFailureCode(code.word());
        return insert(TransitionCause.REJECTED);
    }

    /** Stores a request whose cancel arrived first. */
    public Refund insertAsCancelled(boolean isTakenOver) {
        row.setTakenOver(isTakenOver);
        return insert(TransitionCause.CANCELLED);
    }

    private Refund insert(TransitionCause cause) {
        Transitions.insert(payment, row, cause);
        return row();
    }
}
