package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * Reads one refund from the database. The result is encrypted for this one request, so that other users of the
 * namespace can neither read the caller's reason and metadata, nor pass a false or an older status off as the answer.
 */
@WorkflowInterface
public interface StatusWorkflow {

    /**
     * Returns a text encrypted by {@link RequestSigner#encrypt}: the body of {@code GET /v1/refunds/{key}}, or "" if there is no such
     * refund. Null if the request is malformed or its signature is wrong.
     */
    @WorkflowMethod
    @Nullable
    String status(StatusRequest request);

    /** Reads refunds. Safe to retry. */
    @ActivityInterface
    interface StatusActivity {

        /** Returns the refund's encrypted JSON, as {@link StatusWorkflow#status} describes. */
        @ActivityMethod(name = "status")
        @Nullable
        String status(StatusRequest request);
    }

    /**
     * A caller's request for a refund's status, not yet validated.
     *
     * @param nonce random, and new for each request
     * @param signature see {@link RequestSigner#signStatus}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record StatusRequest(
            @Nullable String caller,
            @Nullable String operationKey,
            @Nullable String nonce,
            @Nullable String signature) {}
}
