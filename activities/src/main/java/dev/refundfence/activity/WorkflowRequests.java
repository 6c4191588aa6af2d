package dev.refundfence.activity;

import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;

/** Validates, authenticates and stores the refund requests that come through Temporal. Thread-safe. */
public record WorkflowRequests(RequestVerifier verifier, RefundRequests requests) {

    /**
     * Accepts a refund request from inside the refund's workflow, so it starts no workflow. A repeat of a request that we have already
     * stored needs no signature: it changes nothing, and any user of the Temporal namespace can read the result anyway.
     */
    AcceptAnswer accept(RefundRequest refundRequest) {
        RefundRequest decrypted = verifier.decrypt(refundRequest);
        return switch (RefundRequestValidator.parse(decrypted)) {
            case RefundRequestValidator.Parsed(ValidRefundRequest request) -> {
                AcceptAnswer.Refused refusal = verifier.verify(decrypted);
                yield refusal == null
                        ? requests.withoutWorkflowStart().accept(request, Requester.SHOP)
                        : requests.intake().refuseUnlessStored(request, refusal);
            }
            case RefundRequestValidator.Refused refused -> new AcceptAnswer.Refused(refused.code(), refused.message());
        };
    }
}
