package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of a caller's outcomes from the database. The result is signed for this one request, so that other users of the namespace
 * cannot hide an outcome.
 */
@WorkflowInterface
public interface OutcomesWorkflow {

    /**
     * Returns the body of {@code GET /v1/outcomes}, signed by {@link RequestSigner#signAnswer}. Null if the request is malformed or its
     * signature is wrong.
     */
    @WorkflowMethod
    @Nullable
    String outcomes(OutcomesRequest request);

    /** Reads outcomes. Safe to retry. */
    @ActivityInterface
    interface OutcomesActivity {

        /** Returns the signed page, as {@link OutcomesWorkflow#outcomes} describes. */
        @ActivityMethod(name = "outcomes")
        @Nullable
        String outcomes(OutcomesRequest request);
    }

    /**
     * A caller's request for its outcomes, not yet validated.
     *
     * @param cursor the {@code next_cursor} of the page before; null for none
     * @param nonce random, and new for each request
     * @param signature see {@link RequestSigner#signOutcomes}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record OutcomesRequest(
            @Nullable String caller,
            @Nullable String cursor,
            @Nullable String nonce,
            @Nullable String signature) {}
}
