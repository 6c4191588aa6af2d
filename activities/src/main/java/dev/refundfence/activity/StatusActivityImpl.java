package dev.refundfence.activity;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.workflow.contract.OrderSigner;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusActivity;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusOrder;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers a caller that asks through Temporal where its refund stands. Thread-safe. */
public record StatusActivityImpl(OrderVerifier verifier, RefundRenderer documents) implements StatusActivity {

    /** Renders refunds as JSON. */
    public interface RefundRenderer {
        /**
         * The refund as the HTTP API shows it, or "" if there is none. {@code withText} includes reason and metadata.
         */
        String toJson(RefundKey key, boolean withText);
    }

    private record VerifiedRequest(RefundKey key, OrderSigner signer) {}

    @Override
    public @Nullable String status(StatusOrder order) {
        VerifiedRequest verified = verify(order);
        return verified == null
                ? null
                : StepRunner.run(
                        "status",
                        () -> verified.signer()
                                .encrypt(documents.toJson(verified.key(), true), String.valueOf(order.signature())));
    }

    @Override
    public @Nullable String summary(StatusOrder order) {
        return StepRunner.run("summary", () -> Optional.ofNullable(readSummary(order)))
                .orElse(null);
    }

    @Nullable
    String readSummary(StatusOrder order) {
        VerifiedRequest verified = verify(order);
        return verified == null
                ? null
                : verified.signer().signAnswer(documents.toJson(verified.key(), false), String.valueOf(order.signature()));
    }

    boolean isSigned(StatusOrder order) {
        return verify(order) != null;
    }

    /** Null if the request is malformed, or its signature is wrong. */
    private @Nullable VerifiedRequest verify(StatusOrder order) {
        String scope = Objects.toString(order.scope(), "");
        String operationKey = Objects.toString(order.operationKey(), "");
        if (!Scope.isValid(scope) || !OperationKey.isValid(operationKey)) {
            return null;
        }
        RefundKey key = new RefundKey(new Scope(scope), new OperationKey(operationKey));
        OrderSigner signer =
                verifier.signerOf(key.scope(), String.valueOf(order.signature()), any -> any.signStatus(order));
        return signer == null ? null : new VerifiedRequest(key, signer);
    }
}
