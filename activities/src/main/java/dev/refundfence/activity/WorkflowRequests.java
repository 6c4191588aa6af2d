package dev.refundfence.activity;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;

/** Validates, authenticates and stores the refund requests that come through Temporal. Thread-safe. */
public record WorkflowRequests(RequestVerifier verifier, RefundRequests requests, RejectedRequests rejectedRequests) {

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
                    yield requests.intake().rejectUnlessStored(request, unauthenticated);
                }
                IntakeResult result = requests.withoutWorkflowStart().accept(request, Requester.SHOP);
                yield result instanceof IntakeResult.Rejected rejected
                        ? recordRejection(request.key(), decrypted, rejected)
                        : result;
            }
            case RefundRequestValidator.Rejected malformed -> {
                var rejected = new IntakeResult.Rejected(malformed.code(), malformed.message());
                RefundKey key = RefundRequestValidator.keyIfValid(decrypted);
                yield key != null && verifier.verify(decrypted) == null
                        ? recordRejection(key, decrypted, rejected)
                        : rejected;
            }
        };
    }

    private IntakeResult recordRejection(RefundKey key, RefundRequest request, IntakeResult.Rejected rejected) {
        return rejectedRequests.record(key, request.paymentId(), request.amountMinor(), request.currency(), rejected);
    }
}
