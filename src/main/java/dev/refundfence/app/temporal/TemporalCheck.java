package dev.refundfence.app.temporal;

import dev.refundfence.app.settings.StartupException;
import dev.refundfence.core.Causes;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.temporal.api.enums.v1.IndexedValueType;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.ListSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc.OperatorServiceBlockingStub;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsRequest;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.common.SearchAttributeKey;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** Checks that Temporal is reachable and has the namespace, and adds any missing search attributes. */
@Component
public class TemporalCheck {

    private static final Logger LOG = LoggerFactory.getLogger(TemporalCheck.class);
    private static final long TIMEOUT_SECONDS = 5;
    // The first call also loads gRPC's classes, which can take over five seconds on a busy machine.
    private static final long FIRST_CALL_TIMEOUT_SECONDS = 20;
    private static final Duration MAX_WAIT_AT_START = Duration.ofMinutes(2);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Set<Status.Code> SLOW_CODES =
            Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);
    private static final Metadata.Key<String> NAMESPACE_HEADER =
            Metadata.Key.of("temporal-namespace", Metadata.ASCII_STRING_MARSHALLER);

    private final WorkflowServiceStubs stubs;
    private final OperatorServiceStubs operatorService;
    private final String namespace;

    TemporalCheck(WorkflowClient client) {
        // Temporal Cloud requires the header temporal-namespace. Only a client's stubs add it, not Spring's bean.
        this.stubs = client.getWorkflowServiceStubs();
        this.namespace = client.getOptions().getNamespace();
        this.operatorService = OperatorServiceStubs.newServiceStubs(OperatorServiceStubsOptions.newBuilder()
                .setChannel(stubs.getRawChannel())
                // The raw channel carries no API key.
                .setGrpcMetadataProviders(stubs.getOptions().getGrpcMetadataProviders())
                .setHeaders(stubs.getOptions().getHeaders())
                .validateAndBuildWithDefaults());
    }

    // The header is set for each call, because Temporal Cloud rejects it on the connection's GetSystemInfo.
    private OperatorServiceBlockingStub operatorStub() {
        var header = new Metadata();
        header.put(NAMESPACE_HEADER, namespace);
        return operatorService
                .blockingStub()
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(header))
                .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    void prepareNamespaceOrRejectStart() {
        try {
            awaitNamespace(MAX_WAIT_AT_START);
        } catch (StatusRuntimeException e) {
            throw StartupException.serviceUnusable(explain(e), e);
        }
        try {
            addMissingSearchAttributes();
        } catch (StatusRuntimeException rejected) {
            if (isOutOfAttributes(rejected)) {
                throw StartupException.serviceUnusable(
                        namespaceAndAddress() + " has no room for our search attributes: " + describe(rejected) + "\n"
                                + adviceOnRoom(),
                        rejected);
            }
            // ALREADY_EXISTS: another instance added them just now.
            if (rejected.getStatus().getCode() != Status.Code.ALREADY_EXISTS) {
                requireSearchAttributesByQuery(rejected);
            }
        }
    }

    // Temporal has no specific code for this error, so match on the description.
    private static boolean isOutOfAttributes(StatusRuntimeException e) {
        return e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT
                && String.valueOf(e.getStatus().getDescription()).contains("cannot have more than");
    }

    private static String adviceOnRoom() {
        Map<IndexedValueType, Long> needed = requiredAttributes().values().stream()
                .collect(Collectors.groupingBy(type -> type, Collectors.counting()));
        return ("Refund Fence needs %s search attributes of type Int and %s of type Keyword. Without Elasticsearch, a namespace has"
                        + " room for only 3 and 10. If other attributes take that room, create a namespace for Refund Fence alone,"
                        + " and set TEMPORAL_NAMESPACE to it.")
                .formatted(
                        needed.get(IndexedValueType.INDEXED_VALUE_TYPE_INT),
                        needed.get(IndexedValueType.INDEXED_VALUE_TYPE_KEYWORD));
    }

    /**
     * Waits for as long as the server is down, slow or overloaded, because services may start in any order. Throws immediately if the error
     * points to a wrong setting.
     *
     * @param maxWait how long to wait for a peer that accepts connections and closes them. That is a proxy with no server behind it, or
     *     a server that expects different TLS settings
     */
    void awaitNamespace(Duration maxWait) {
        long started = System.nanoTime();
        while (true) {
            try {
                describeNamespace(FIRST_CALL_TIMEOUT_SECONDS);
                return;
            } catch (StatusRuntimeException e) {
                if (isDownOrSlow(e)) {
                    started = System.nanoTime();
                } else if (!isClosedByPeer(e) || System.nanoTime() - started >= maxWait.toNanos()) {
                    throw e;
                }
                LOG.warn("waiting for Temporal. {}", explain(e));
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
                // SIGTERM interrupts the startup. gRPC ignores that for a call that fails immediately.
                if (Thread.currentThread().isInterrupted()) {
                    throw e;
                }
            }
        }
    }

    private static boolean isDownOrSlow(StatusRuntimeException e) {
        return SLOW_CODES.contains(e.getStatus().getCode())
                || hasCause(e, ConnectException.class)
                || hasCause(e, NoRouteToHostException.class);
    }

    private static boolean isClosedByPeer(StatusRuntimeException e) {
        return e.getStatus().getCode() == Status.Code.UNAVAILABLE
                && !hasCause(e, UnknownHostException.class)
                && !hasCause(e, SSLException.class);
    }

    private static boolean hasCause(Throwable failure, Class<? extends Throwable> type) {
        return Causes.find(failure, type).isPresent();
    }

    /** Returns a message with the namespace, the error and the likely fix. */
    public String explain(StatusRuntimeException e) {
        return namespaceAndAddress() + " cannot be used: " + describe(e) + "\n" + adviceFor(e);
    }

    private String namespaceAndAddress() {
        return "Namespace '" + namespace + "' of Temporal at " + address();
    }

    private static String describe(StatusRuntimeException e) {
        return e.getMessage() + (e.getCause() == null ? "" : " (" + NestedExceptionUtils.getMostSpecificCause(e) + ")");
    }

    private String adviceFor(StatusRuntimeException e) {
        return switch (e.getStatus().getCode()) {
            case NOT_FOUND ->
                "Correct TEMPORAL_NAMESPACE, or run: temporal operator namespace create --namespace " + namespace;
            case UNAUTHENTICATED, PERMISSION_DENIED ->
                "Set TEMPORAL_API_KEY or TEMPORAL_TLS_* to credentials that may write to TEMPORAL_NAMESPACE.";
            default ->
                isDownOrSlow(e)
                        ? "Temporal is not responding. Start it, or correct TEMPORAL_ADDRESS."
                        : "Check that TEMPORAL_ADDRESS is the host:port of Temporal's gRPC service, and that TEMPORAL_TLS and"
                                + " TEMPORAL_TLS_* match the server.";
        };
    }

    /** Throws the gRPC error unless the namespace is reachable within a few seconds. */
    public void describeNamespace() {
        describeNamespace(TIMEOUT_SECONDS);
    }

    private void describeNamespace(long seconds) {
        var unused = stubs.blockingStub()
                .withDeadlineAfter(seconds, TimeUnit.SECONDS)
                .describeNamespace(DescribeNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .build());
    }

    public String address() {
        return stubs.getOptions().getTarget();
    }

    /** Adds our search attributes again if Temporal has lost its data. Without them it rejects every run that sets one. */
    @Scheduled(fixedRate = 15, initialDelay = 15, timeUnit = TimeUnit.SECONDS)
    void restoreSearchAttributes() {
        try {
            addMissingSearchAttributes();
        } catch (StatusRuntimeException unavailable) {
            LOG.debug("search attributes could not be checked, will retry: {}", unavailable.getStatus());
        }
    }

    private void addMissingSearchAttributes() {
        Map<String, IndexedValueType> missing = missingSearchAttributes();
        if (!missing.isEmpty()) {
            LOG.info("adding search attributes to namespace {}: {}", namespace, missing.keySet());
            var unused = operatorStub()
                    .addSearchAttributes(AddSearchAttributesRequest.newBuilder()
                            .setNamespace(namespace)
                            .putAllSearchAttributes(missing)
                            .build());
        }
    }

    /**
     * Fails startup if a search query shows that one of our search attributes is missing. This is the fallback for Temporal Cloud and
     * the default authorizer, which do not let workers list or add attributes.
     */
    private void requireSearchAttributesByQuery(StatusRuntimeException rejected) {
        String commands;
        try {
            commands = RefundSearchAttributes.ALL.stream()
                    .filter(key -> !isSearchable(key))
                    .map(key -> "\n    temporal operator search-attribute create --namespace " + namespace + " --name "
                            + key.getName() + " --type " + typeName(key.getValueType()))
                    .collect(Collectors.joining());
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                // The embedded test server cannot search. The code that starts it adds our attributes.
                LOG.info("Temporal at {} is embedded, so its search attributes are not checked", address());
            } else {
                LOG.warn(
                        "search attributes cannot be checked ({}); refund workflows require {}",
                        describe(e),
                        requiredAttributes());
            }
            return;
        }
        if (!commands.isEmpty()) {
            throw StartupException.serviceUnusable(
                    namespaceAndAddress() + " is missing search attributes, and they could not be added: "
                            + describe(rejected)
                            + "\n" + adviceOnRoom()
                            + "\nOtherwise check TEMPORAL_NAMESPACE. If it is correct,"
                            + " ask an administrator to add the attributes (on Temporal Cloud, in the namespace settings):"
                            + commands,
                    rejected);
        }
    }

    /** Whether the namespace has this attribute: Temporal rejects a query that uses an unknown attribute. */
    private boolean isSearchable(SearchAttributeKey<?> key) {
        String value = key.getValueType() == IndexedValueType.INDEXED_VALUE_TYPE_INT ? "-1" : "'none'";
        try {
            var unused = stubs.blockingStub()
                    .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .countWorkflowExecutions(CountWorkflowExecutionsRequest.newBuilder()
                            .setNamespace(namespace)
                            .setQuery(key.getName() + " = " + value)
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.INVALID_ARGUMENT) {
                return false;
            }
            throw e;
        }
    }

    private static String typeName(IndexedValueType type) {
        return StringUtils.capitalize(
                type.name().replace("INDEXED_VALUE_TYPE_", "").toLowerCase(Locale.ROOT));
    }

    /** Returns the missing attributes. Throws {@link StartupException} if one exists with another type. */
    Map<String, IndexedValueType> missingSearchAttributes() {
        Map<String, IndexedValueType> missing = requiredAttributes();
        operatorStub()
                .listSearchAttributes(ListSearchAttributesRequest.newBuilder()
                        .setNamespace(namespace)
                        .build())
                .getCustomAttributesMap()
                .forEach((name, found) -> {
                    IndexedValueType needed = missing.remove(name);
                    if (needed != null && needed != found) {
                        throw StartupException.serviceUnusable(
                                namespaceAndAddress() + " has the search attribute " + name + " as " + typeName(found)
                                        + ".\nRemove it and create it as " + typeName(needed)
                                        + ", or use another namespace.",
                                null);
                    }
                });
        return missing;
    }

    private static Map<String, IndexedValueType> requiredAttributes() {
        Map<String, IndexedValueType> wanted = new LinkedHashMap<>();
        for (SearchAttributeKey<?> key : RefundSearchAttributes.ALL) {
            wanted.put(key.getName(), key.getValueType());
        }
        return wanted;
    }
}
