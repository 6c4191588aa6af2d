package dev.refundfence.activity;

import dev.refundfence.refund.RefusalCode;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundOrders;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts or cancels a refund for a caller that comes through Temporal, if its signature is valid. Thread-safe. */
public record OrderSteps(OrderVerifier verifier, RefundRequests requests, Cancellations cancels) {

    private static final Logger LOG = LoggerFactory.getLogger(OrderSteps.class);

    /**
     * Accepts a request in the refund's own workflow. Repeating a stored request needs no signature: it changes
     * nothing, and any user of the Temporal namespace can read the result anyway.
     */
    AcceptAnswer accept(RefundOrder order) {
        return accept(order, requests.withoutWorkflowStart(), requests.intake()::refuseUnlessStored);
    }

    /**
     * Accepts a request from another namespace (Nexus). Without a valid signature, it reveals nothing that is stored.
     */
    AcceptAnswer acceptIfSigned(RefundOrder order) {
        return accept(order, requests, (request, refusal) -> refusal);
    }

    private AcceptAnswer accept(
            RefundOrder order,
            RefundRequests signed,
            BiFunction<RefundRequest, AcceptAnswer.Refused, AcceptAnswer> unsigned) {
        RefundOrder plain =
                order.encryptedText() == null ? order : verifier.decrypt(order).orElse(order);
        return switch (RefundOrders.parse(plain)) {
            case RefundOrders.Parsed(RefundRequest request) -> {
                AcceptAnswer.Refused refusal =
                        verifier.verify(request.key().scope(), plain.signature(), signer -> signer.signRefund(plain));
                // With allow-unsigned-orders no signature is checked, and an unreadable reason would be dropped in silence.
                if (refusal == null && plain.encryptedText() != null) {
                    refusal = new AcceptAnswer.Refused(
                            RefusalCode.SIGNATURE_INVALID,
                            "encryptedText: it was not made for this order; let RefundClient set it");
                }
                yield refusal == null ? signed.accept(request, null) : unsigned.apply(request, refusal);
            }
            case RefundOrders.Refused refused -> new AcceptAnswer.Refused(refused.code(), refused.message());
        };
    }

    CancelAnswer cancel(RefundOrder stored) {
        RefundKey key = RefundOrders.keyIfKeyOnly(stored);
        if (key == null) {
            return new CancelAnswer.NotFound();
        }
        AcceptAnswer.Refused refusal = verifier.verify(key.scope(), stored.signature(), signer -> signer.signCancel(key));
        if (refusal == null) {
            return cancels.cancel(key);
        }
        LOG.warn("{}: refund {} is not cancelled", refusal.code().word(), key);
        return new CancelAnswer.SignatureInvalid();
    }
}
