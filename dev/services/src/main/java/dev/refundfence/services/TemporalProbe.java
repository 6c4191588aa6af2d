package dev.refundfence.services;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Administrative requests to a Temporal server without TLS. */
final class TemporalProbe {
    private final String address;

    TemporalProbe(String address) {
        this.address = address;
    }

    /** Waits until the namespace can be used; false when the time is over or {@code alive} no longer holds. */
    boolean awaitNamespace(Duration atMost, BooleanSupplier alive) {
        WorkflowServiceStubs stubs = connect();
        try {
            long deadline = System.nanoTime() + atMost.toNanos();
            while (System.nanoTime() < deadline && alive.getAsBoolean()) {
                if (hasNamespace(stubs)) {
                    return true;
                }
                Processes.pause();
            }
            return false;
        } finally {
            stubs.shutdownNow();
        }
    }

    /** Whether the namespace can be used now. */
    boolean hasNamespace() {
        WorkflowServiceStubs stubs = connect();
        try {
            return hasNamespace(stubs);
        } finally {
            stubs.shutdownNow();
        }
    }

    /** Whether the server has registered the namespace now or before; false while it is starting. */
    boolean tryToRegisterNamespace() {
        WorkflowServiceStubs stubs = connect();
        try {
            var request = RegisterNamespaceRequest.newBuilder().setNamespace(TemporalServer.NAMESPACE);
            request.getWorkflowExecutionRetentionPeriodBuilder()
                    .setSeconds(Duration.ofDays(1).toSeconds());
            stubs.blockingStub().withDeadlineAfter(10, TimeUnit.SECONDS).registerNamespace(request.build());
            return true;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.ALREADY_EXISTS;
        } finally {
            stubs.shutdownNow();
        }
    }

    private WorkflowServiceStubs connect() {
        return WorkflowServiceStubs.newServiceStubs(
                WorkflowServiceStubsOptions.newBuilder().setTarget(address).validateAndBuildWithDefaults());
    }

    private boolean hasNamespace(WorkflowServiceStubs stubs) {
        try {
            stubs.blockingStub()
                    .withDeadlineAfter(2, TimeUnit.SECONDS)
                    .describeNamespace(DescribeNamespaceRequest.newBuilder()
                            .setNamespace(TemporalServer.NAMESPACE)
                            .build());
            return true;
        } catch (StatusRuntimeException notYet) {
            return false;
        }
    }

    /** Registers what is missing, one by one: a server refuses the whole list if it knows one of them already. */
    void registerSearchAttributes(String... moreKeywords) {
        OperatorServiceStubs stubs = OperatorServiceStubs.newServiceStubs(
                OperatorServiceStubsOptions.newBuilder().setTarget(address).validateAndBuildWithDefaults());
        try {
            for (Map.Entry<String, String> attribute : TemporalServer.SEARCH_ATTRIBUTES.entrySet()) {
                register(stubs, attribute.getKey(), attribute.getValue());
            }
            for (String name : moreKeywords) {
                register(stubs, name, "Keyword");
            }
        } finally {
            stubs.shutdownNow();
        }
    }

    private void register(OperatorServiceStubs stubs, String name, String type) {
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
                        "Temporal at " + address + " does not take the search attribute " + name + ": " + e.getStatus(),
                        e);
            }
        }
    }
}
