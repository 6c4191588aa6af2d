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

/** The steps that act for a caller, accept and cancel. They change nothing unless {@link OrderVerifier} passes. Thread-safe. */
public record OrderSteps(OrderVerifier verifier, RefundRequests requests, Cancellations cancels) {

    private static final Logger LOG = LoggerFactory.getLogger(OrderSteps.class);

    /** A repeat of what is stored changes nothing, and a user of the namespace can read it anyway, so it needs no signature. */
    AcceptAnswer accept(RefundOrder order) {
        return accept(order, requests.inItsWorkflow(), requests.intake()::refuseUnlessStored);
    }

    /** For callers outside the namespace, who learn nothing without a signature. */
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
                        verifier.refusal(request.key().scope(), plain.signature(), signer -> signer.refund(plain));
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
        RefundKey key = RefundOrders.storedKey(stored);
        if (key == null) {
            return new CancelAnswer.NotFound();
        }
        AcceptAnswer.Refused refusal = verifier.refusal(key.scope(), stored.signature(), signer -> signer.cancel(key));
        if (refusal == null) {
            return cancels.cancel(key);
        }
        LOG.warn("{}: refund {} is not cancelled", refusal.code().word(), key);
        return new CancelAnswer.SignatureInvalid();
    }
}
