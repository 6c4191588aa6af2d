package dev.refundfence.activity;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.batch.Withdrawals;
import dev.refundfence.engine.intake.RefundRequests;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts or cancels a refund for a caller that comes through Temporal, if its signature is valid. Thread-safe. */
public record SignedRequestHandler(RequestVerifier verifier, RefundRequests requests, Withdrawals withdrawals) {

    private static final Logger LOG = LoggerFactory.getLogger(SignedRequestHandler.class);

    /**
     * Accepts a refund request from inside the refund's workflow, so it starts no workflow. A repeat of a request that we have already
     * stored needs no signature: it changes nothing, and any user of the Temporal namespace can read the result anyway.
     */
    AcceptAnswer accept(RefundRequest refundRequest) {
        RefundRequest decrypted = refundRequest.encryptedText() == null
                ? refundRequest
                : verifier.decrypt(refundRequest).orElse(refundRequest);
        return switch (RefundRequestValidator.parse(decrypted)) {
            case RefundRequestValidator.Parsed(ValidRefundRequest request) -> {
                AcceptAnswer.Refused refusal = verifier.verify(
                        request.key().caller(), decrypted.signature(), signer -> signer.signRefund(decrypted));
                // The encrypted reason and metadata could not be decrypted. With allow-unsigned-requests no signature
                // check catches that, so refuse here instead of dropping them silently.
                if (refusal == null && decrypted.encryptedText() != null) {
                    refusal = new AcceptAnswer.Refused(
                            RefusalCode.SIGNATURE_INVALID,
                            "encryptedText: it was not made for this request; let RefundClient set it");
                }
                yield refusal == null
                        ? requests.withoutWorkflowStart().accept(request, Requester.SHOP)
                        : requests.intake().refuseUnlessStored(request, refusal);
            }
            case RefundRequestValidator.Refused refused -> new AcceptAnswer.Refused(refused.code(), refused.message());
        };
    }

    CancelAnswer cancel(RefundRequest keyOnlyRequest) {
        RefundKey key = RefundRequestValidator.keyIfKeyOnly(keyOnlyRequest);
        if (key == null) {
            return new CancelAnswer.NotFound();
        }
        AcceptAnswer.Refused refusal =
                verifier.verify(key.caller(), keyOnlyRequest.signature(), signer -> signer.signCancel(key));
        if (refusal == null) {
            return withdrawals.cancel(key);
        }
        LOG.warn("{}: refund {} is not cancelled", refusal.code().word(), key);
        return new CancelAnswer.SignatureInvalid();
    }
}
