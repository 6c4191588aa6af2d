package dev.refundfence.services;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Administrative requests to a Temporal server without TLS. */
final class TemporalAdminClient {
    private final String address;

    TemporalAdminClient(String address) {
        this.address = address;
    }

    /** Whether the server answers and already has the namespace {@link TemporalServer#NAMESPACE}. */
    boolean hasNamespace() {
        var request = DescribeNamespaceRequest.newBuilder().setNamespace(TemporalServer.NAMESPACE);
        return callAndGetStatus(2, server -> server.describeNamespace(request.build())) == Status.Code.OK;
    }

    /** Registers {@link TemporalServer#NAMESPACE}. True if it exists afterwards; false if the request fails, as while the server starts. */
    boolean tryToRegisterNamespace() {
        var request = RegisterNamespaceRequest.newBuilder().setNamespace(TemporalServer.NAMESPACE);
        request.getWorkflowExecutionRetentionPeriodBuilder()
                .setSeconds(Duration.ofDays(1).toSeconds());
        Status.Code status = callAndGetStatus(10, server -> server.registerNamespace(request.build()));
        return status == Status.Code.OK || status == Status.Code.ALREADY_EXISTS;
    }

    /** Makes one request on a new connection, and returns its gRPC status. */
    private Status.Code callAndGetStatus(int timeoutSeconds, Consumer<WorkflowServiceBlockingStub> request) {
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).validateAndBuildWithDefaults());
        try {
            request.accept(stubs.blockingStub().withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS));
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        } finally {
            stubs.shutdownNow();
        }
    }

    /**
     * Registers the refund workflow's search attributes, and {@code moreKeywords} with the type Keyword. It sends one request per
     * attribute, because the server rejects a whole list if it already knows one of the names.
     */
    void registerSearchAttributes(String... moreKeywords) {
        OperatorServiceStubs stubs = OperatorServiceStubs.newServiceStubs(
                OperatorServiceStubsOptions.newBuilder().setTarget(address).validateAndBuildWithDefaults());
        try {
            for (Map.Entry<String, String> attribute : TemporalServer.SEARCH_ATTRIBUTES.entrySet()) {
                registerSearchAttribute(stubs, attribute.getKey(), attribute.getValue());
            }
            for (String name : moreKeywords) {
                registerSearchAttribute(stubs, name, "Keyword");
            }
        } finally {
            stubs.shutdownNow();
        }
    }

    private void registerSearchAttribute(OperatorServiceStubs stubs, String name, String type) {
        try {
            stubs.blockingStub()
                    .withDeadlineAfter(10, TimeUnit.SECONDS)
                    .addSearchAttributes(AddSearchAttributesRequest.newBuilder()
                            .setNamespace(TemporalServer.NAMESPACE)
                            .putSearchAttributes(
                                    name,
                                    IndexedValueType.valueOf("INDEXED_VALUE_TYPE_" + type.toUpperCase(Locale.ROOT)))
                            .build());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                throw new ServiceMissingException(
                        "Temporal at " + address + " rejected the search attribute " + name + ": " + e.getStatus(), e);
            }
        }
    }
}
