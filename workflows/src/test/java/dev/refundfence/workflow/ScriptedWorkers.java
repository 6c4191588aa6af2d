package dev.refundfence.workflow;

import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.DynamicActivity;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.EncodedValues;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** The real workflows over scripted activities. Tests share them: each refund's key finds its own script. */
final class ScriptedWorkers {
    static final Map<String, Script> SCRIPTS = new ConcurrentHashMap<>();
    static final List<Class<?>> WORKFLOWS = List.of(
            RefundWorkflowImpl.class, PaymentWorkflowImpl.class, StatusWorkflowImpl.class, OutcomesWorkflowImpl.class);
    static final String SECRET = "s".repeat(32);
    static final RequestSigner SIGNER = new RequestSigner(SECRET);
    static final WorkflowClientOptions CLIENT = WorkflowClientOptions.newBuilder()
            .setIdentity("recorder")
            .setDataConverter(RefundDataConverter.create())
            .build();

    private ScriptedWorkers() {}

    static WorkerFactory start(WorkerFactory workers) {
        Worker refunds = workers.newWorker(TaskQueues.REFUNDS);
        refunds.registerWorkflowImplementationTypes(WORKFLOWS.toArray(Class<?>[]::new));
        refunds.registerActivitiesImplementations((DynamicActivity) ScriptedWorkers::execute);
        workers.start();
        return workers;
    }

    private static Object execute(EncodedValues arguments) {
        ActivityExecutionContext context = Activity.getExecutionContext();
        String step = context.getInfo().getActivityType();
        return switch (step) {
            case "accept" ->
                script().answerAccept(arguments.get(0, RefundRequest.class), arguments.get(1, Boolean.class));
            case "status" -> script().answer(step, arguments.get(0, StatusRequest.class));
            case "outcomes" -> SIGNER.signAnswer("{\"items\":[],\"next_cursor\":\"0.1-0\"}", "of another request");
            case "replaceCancelledRun" -> {
                RefundStarts.replaceCancelledRun(
                        context.getWorkflowClient(),
                        context.getInfo().getWorkflowId(),
                        context.getInfo().getWorkflowRunId());
                yield null;
            }
            case "cancel" -> script().answer(step, arguments.get(0, RefundRequest.class));
            case "register" -> script().answer(step, arguments.get(0, PaymentRequest.class));
            case "claim" ->
                ((ClaimAnswer) script().answer(step, arguments.get(1, UUID.class))).withDeskUrl("https://desk.example");
            case "send", "reconcile" ->
                script().answer(step, List.of(arguments.get(0, Fence.class), arguments.get(1, Permits.class)));
            default -> script().answer(step, arguments.get(0, Fence.class));
        };
    }

    private static Script script() {
        return SCRIPTS.get(
                Activity.getExecutionContext().getInfo().getWorkflowId().split("/", -1)[2]);
    }
}
