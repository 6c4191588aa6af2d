package dev.refundfence.activity;

import dev.refundfence.core.Caller;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesActivity;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers a caller that asks through Temporal which of its refunds have got an outcome. Thread-safe. */
public record OutcomesActivityImpl(RequestVerifier verifier, PageRenderer renderer) implements OutcomesActivity {

    public interface PageRenderer {
        /** The page after {@code cursor}, as the HTTP API shows it. */
        String toJson(Caller caller, @Nullable String cursor);
    }

    @Override
    public @Nullable String outcomes(OutcomesRequest request) {
        return StepRunner.run("outcomes", () -> Optional.ofNullable(verifyAndRenderSignedPage(request)))
                .orElse(null);
    }

    private @Nullable String verifyAndRenderSignedPage(OutcomesRequest request) {
        String name = Objects.toString(request.caller(), "");
        if (!Caller.isValid(name)) {
            return null;
        }
        var caller = new Caller(name);
        String signature = String.valueOf(request.signature());
        RequestSigner signer = verifier.matchingSigner(caller, signature, any -> any.signOutcomes(request));
        return signer == null ? null : signer.signAnswer(renderer.toJson(caller, request.cursor()), signature);
    }
}
