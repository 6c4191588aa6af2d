package dev.refundfence.activity;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusActivity;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Answers a caller that asks through Temporal where its refund stands. Thread-safe. */
public record StatusActivityImpl(RequestVerifier verifier, RefundRenderer renderer) implements StatusActivity {

    public interface RefundRenderer {
        /** The refund as the HTTP API shows it, or "" if no refund has this key. */
        String toJson(RefundKey key);
    }

    private record VerifiedRequest(RefundKey key, RequestSigner signer) {}

    @Override
    public @Nullable String status(StatusRequest request) {
        VerifiedRequest verified = verify(request);
        return verified == null
                ? null
                : StepRunner.run(
                        "status",
                        () -> verified.signer()
                                .encrypt(renderer.toJson(verified.key()), String.valueOf(request.signature())));
    }

    private @Nullable VerifiedRequest verify(StatusRequest request) {
        String caller = Objects.toString(request.caller(), "");
        String operationKey = Objects.toString(request.operationKey(), "");
        if (!Caller.isValid(caller) || !OperationKey.isValid(operationKey)) {
            return null;
        }
        RefundKey key = new RefundKey(new Caller(caller), new OperationKey(operationKey));
        RequestSigner signer = verifier.matchingSigner(
                key.caller(), String.valueOf(request.signature()), any -> any.signStatus(request));
        return signer == null ? null : new VerifiedRequest(key, signer);
    }
}
