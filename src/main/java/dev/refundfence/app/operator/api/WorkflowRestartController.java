package dev.refundfence.app.operator.api;

import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.operator.ResolutionBody;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import java.security.Principal;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Replaces a refund's stuck workflow run. That is safe at any time, because the database, not the run, guards against paying twice. */
@RestController
class WorkflowRestartController {

    private static final Logger LOG = LoggerFactory.getLogger(WorkflowRestartController.class);
    private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

    private final RefundQueries refunds;
    private final WorkflowClient client;
    private final OperatorActions actions;

    WorkflowRestartController(RefundQueries refunds, WorkflowClient client, OperatorActions actions) {
        this.refunds = refunds;
        this.client = client;
        this.actions = actions;
    }

    /**
     * The request to restart a refund's workflow.
     *
     * @param reason Why, in at most 500 characters.
     */
    record RestartWorkflowBody(@Nullable String reason) {}

    /** {@code ended}: whether the refund had a workflow run, which was terminated. */
    record RestartedWorkflow(String operationKey, boolean ended) {}

    /**
     * Terminates a refund's workflow run, if it has one, and starts a new one. That is safe at any time. A refund that waits in the queue
     * for its provider needs no run, and is not sent sooner by this.
     */
    @PostMapping(
            path = "/operator/v1/refunds/{caller}/{operationKey}/restart-workflow",
            produces = MediaType.APPLICATION_JSON_VALUE)
    @PreAuthorize("hasAnyRole('REVIEWER', 'APPROVER')")
    @CallerScoped
    RestartedWorkflow restartWorkflow(
            @PathVariable String caller,
            @PathVariable String operationKey,
            @RequestBody RestartWorkflowBody body,
            Principal operator) {
        String why = ResolutionBody.requireText("reason", body.reason());
        RefundKey key = ReviewController.parseRefundKey(caller, operationKey);
        RefundQueries.RefundWithExtras found = refunds.find(key);
        if (found == null) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "there is no refund " + key);
        }
        var amount = new Money(found.refund().amountMinor(), found.refund().currency());
        // The workflow's input omits reason and metadata, which may be personal and could not be erased from Temporal.
        var refund = new ValidRefundRequest(key, found.refund().paymentId(), amount, ValidRefundRequest.Extras.NONE);
        var about = OperatorActions.ActionTarget.refund(key, amount);
        actions.record(new Action(operator.getName(), OperatorActions.Kind.RESTART_WORKFLOW, about, null, why));
        try {
            // Temporal's history cannot be erased, so it gets only the operator's name and not the reason, which may be
            // personal.
            boolean ended = terminate(
                    key,
                    "The refund goes on in a new run with the same id. This one was replaced by " + operator.getName());
            RefundStarts.wakeOrStart(client, refund);
            LOG.info("The run of {} was replaced", key);
            return new RestartedWorkflow(operationKey, ended);
        } catch (WorkflowServiceException unavailable) {
            throw new ProblemException(
                    OperatorProblem.TEMPORAL_UNAVAILABLE,
                    "Temporal is unavailable; it is safe to try again",
                    RETRY_AFTER);
        }
    }

    /** Terminates the refund's workflow run, and returns whether there was one. {@code why} is recorded in Temporal's history. */
    private boolean terminate(RefundKey key, String why) {
        try {
            client.newUntypedWorkflowStub(WorkflowIds.forRefund(key)).terminate(why);
            return true;
        } catch (WorkflowNotFoundException none) {
            return false;
        }
    }
}
