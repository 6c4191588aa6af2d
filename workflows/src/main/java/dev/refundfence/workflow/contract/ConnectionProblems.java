package dev.refundfence.workflow.contract;

import io.grpc.ConnectivityState;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Turns a failed call to Temporal into a message that points to the setting that is probably wrong. Thread-safe. */
record ConnectionProblems(WorkflowClient client) {

    private static final long CHECK_TIMEOUT_SECONDS = 10;
    private static final String NAMESPACE_ADVICE = "Use the same namespace as Refund Fence's TEMPORAL_NAMESPACE"
            + " (in Spring Boot: set refund-fence.temporal.namespace)";

    /**
     * Describes what is wrong with the namespace. Returns empty if Refund Fence has run in the namespace, or if the check is inconclusive.
     */
    Optional<String> checkNamespace() {
        try {
            var unused = client.getWorkflowServiceStubs()
                    .blockingStub()
                    .withDeadlineAfter(CHECK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .countWorkflowExecutions(CountWorkflowExecutionsRequest.newBuilder()
                            .setNamespace(client.getOptions().getNamespace())
                            .setQuery(RefundSearchAttributes.CALLER.getName() + " = 'none'")
                            .build());
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            return wrongNamespace(e.getStatus());
        }
    }

    String explain(Exception failure) {
        if (failure instanceof TimeoutException) {
            return client.getWorkflowServiceStubs().getRawChannel().getState(false) == ConnectivityState.READY
                    ? "no refund worker responded in time in " + namespace() + ". Is Refund Fence running? "
                            + NAMESPACE_ADVICE
                    : "Temporal at " + address() + " is unreachable. Check that address and the TLS settings"
                            + " (in Spring Boot: spring.temporal.connection)";
        }
        Status status = Status.fromThrowable(failure);
        String error = Objects.requireNonNullElse(failure.getCause(), failure).toString();
        return switch (status.getCode()) {
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                error + ". Check that the API key or certificate has write access to " + namespace() + ". "
                        + NAMESPACE_ADVICE;
            default -> wrongNamespace(status).orElse(error);
        };
    }

    // Temporal has no specific codes for these errors, so match on the description. Refund Fence registers its search
    // attributes at startup, so a namespace without them must be the wrong namespace.
    private Optional<String> wrongNamespace(Status status) {
        String description = Objects.requireNonNullElse(status.getDescription(), "");
        if (status.getCode() == Status.Code.NOT_FOUND && description.startsWith("Namespace")) {
            return Optional.of(namespace() + " does not exist. " + NAMESPACE_ADVICE);
        }
        if (status.getCode() == Status.Code.INVALID_ARGUMENT
                && description.contains("Refund")
                && description.contains("search attribute")) {
            return Optional.of("Refund Fence has never run in " + namespace() + ". " + NAMESPACE_ADVICE);
        }
        return Optional.empty();
    }

    private String namespace() {
        return "namespace '" + client.getOptions().getNamespace() + "' at " + address();
    }

    private String address() {
        return client.getWorkflowServiceStubs().getRawChannel().authority();
    }
}
