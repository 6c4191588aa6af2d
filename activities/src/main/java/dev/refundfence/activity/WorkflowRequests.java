package dev.refundfence.activity;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RawRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.WorkflowIds;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates, authenticates and stores the refund requests that come through Temporal. Thread-safe. */
public record WorkflowRequests(RequestVerifier verifier, Refunds refunds, RejectedRequests rejectedRequests) {

    /**
     * Accepts a refund request. This method runs inside the refund's workflow, so it does not start a workflow.
     *
     * <p>A repeat of a stored request needs no signature. The repeat changes nothing, and any user of the Temporal namespace can already
     * read the result.
     */
    IntakeResult accept(RefundRequest refundRequest) {
        RefundRequest decrypted = verifier.decrypt(refundRequest);
        return switch (RefundRequestValidator.parse(decrypted)) {
            case RefundRequestValidator.Parsed(ValidRefundRequest request) -> {
                IntakeResult.Rejected unauthenticated = verifier.verify(decrypted);
                if (unauthenticated != null) {
                    yield refunds.rejectUnauthenticated(request, unauthenticated);
                }
                IntakeResult result = refunds.request(request, RequestSource.OWN_WORKFLOW);
                yield result instanceof IntakeResult.Rejected rejected
                        ? record(request.key(), decrypted, rejected)
                        : result;
            }
            case RefundRequestValidator.Rejected malformed -> {
                var rejected = new IntakeResult.Rejected(malformed.code(), malformed.message());
                RefundKey key = RefundRequestValidator.keyIfValid(decrypted);
                yield key != null && verifier.verify(decrypted) == null ? record(key, decrypted, rejected) : rejected;
            }
        };
    }

    /** Lists a request that its workflow has rejected. If the request's key is malformed, the workflow ID may still say whose it is. */
    void recordRejection(RefundRequest request, String workflowId, IntakeResult.Rejected rejected) {
        RefundRequest decrypted = verifier.decrypt(request);
        findKey(request.caller(), request.operationKey(), workflowId)
                .filter(key -> verifier.isAuthentic(key.caller(), decrypted))
                .ifPresent(key -> record(key, decrypted, rejected));
    }

    /** Lists input that is not a request, with those of its fields that can be read. */
    void recordUndecodable(String json, String workflowId, IntakeResult.Rejected rejected) {
        RawRequest raw = RawRequest.parse(json);
        findKey(raw.text("caller"), raw.text("operationKey"), workflowId)
                .filter(key -> verifier.isAuthentic(key.caller(), raw))
                .ifPresent(key -> rejectedRequests.record(
                        key, raw.text("paymentId"), raw.wholeNumber("amountMinor"), raw.text("currency"), rejected));
    }

    /** Lists a request whose key belongs to a request that waits for its provider. */
    void recordConflict(RefundRequest request, IntakeResult.Conflict conflict) {
        parseIfAuthentic(request).ifPresent(valid -> rejectedRequests.recordConflict(valid, conflict));
    }

    /** Empty unless the request is well-formed and authentic. */
    Optional<ValidRefundRequest> parseIfAuthentic(RefundRequest request) {
        RefundRequest decrypted = verifier.decrypt(request);
        return RefundRequestValidator.parse(decrypted) instanceof RefundRequestValidator.Parsed parsed
                        && verifier.verify(decrypted) == null
                ? Optional.of(parsed.request())
                : Optional.empty();
    }

    private static Optional<RefundKey> findKey(
            @Nullable String caller, @Nullable String operationKey, String workflowId) {
        return caller != null && Caller.isValid(caller) && operationKey != null && OperationKey.isValid(operationKey)
                ? Optional.of(new RefundKey(new Caller(caller), new OperationKey(operationKey)))
                : WorkflowIds.keyOf(workflowId);
    }

    boolean isStored(RefundKey key) {
        return refunds.isStored(key);
    }

    private IntakeResult record(RefundKey key, RefundRequest request, IntakeResult.Rejected rejected) {
        return rejectedRequests.record(key, request.paymentId(), request.amountMinor(), request.currency(), rejected);
    }
}
