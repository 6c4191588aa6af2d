package dev.refundfence.activity;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;

/** Validates, authenticates and stores the refund requests that come through Temporal. Thread-safe. */
public record WorkflowRequests(RequestVerifier verifier, RefundRequests requests, RejectedRequests rejected) {

    /**
     * Accepts a refund request from inside the refund's workflow, so it starts no workflow. A repeat of a request that we have already
     * stored needs no signature: it changes nothing, and any user of the Temporal namespace can read the result anyway.
     */
    AcceptAnswer accept(RefundRequest refundRequest) {
        RefundRequest decrypted = verifier.decrypt(refundRequest);
        return switch (RefundRequestValidator.parse(decrypted)) {
            case RefundRequestValidator.Parsed(ValidRefundRequest request) -> {
                AcceptAnswer.Refused unauthenticated = verifier.verify(decrypted);
                if (unauthenticated != null) {
                    yield requests.intake().refuseUnlessStored(request, unauthenticated);
                }
                AcceptAnswer answer = requests.withoutWorkflowStart().accept(request, Requester.SHOP);
                yield answer instanceof AcceptAnswer.Refused refused
                        ? recordRejection(request.key(), decrypted, refused)
                        : answer;
            }
            case RefundRequestValidator.Refused malformed -> {
                var refused = new AcceptAnswer.Refused(malformed.code(), malformed.message());
                RefundKey key = RefundRequestValidator.keyIfValid(decrypted);
                yield key != null && verifier.verify(decrypted) == null
                        ? recordRejection(key, decrypted, refused)
                        : refused;
            }
        };
    }

    private AcceptAnswer recordRejection(RefundKey key, RefundRequest request, AcceptAnswer.Refused refused) {
        return rejected.record(key, request.paymentId(), request.amountMinor(), request.currency(), refused);
    }
}
