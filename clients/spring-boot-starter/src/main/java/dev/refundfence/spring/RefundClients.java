package dev.refundfence.spring;

import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.RefundClient;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Creates the {@link RefundClient} that the properties describe. */
final class RefundClients {

    private static final Logger LOG = LoggerFactory.getLogger(RefundClients.class);
    private static final String WORKFLOW_CLIENT = "io.temporal.client.WorkflowClient";
    private static final String NO_WORKFLOW_CLIENT = "refund-fence.transport=temporal needs a WorkflowClient bean."
            + " Add io.temporal:temporal-spring-boot-starter and set spring.temporal.connection.target,"
            + " or set refund-fence.transport=http";

    private RefundClients() {}

    /** Creates the client. Throws {@link InvalidSettingsException} if a property is missing or malformed. */
    static RefundClient create(RefundFenceProperties settings, ApplicationContext application) {
        List<String> missing = new ArrayList<>();
        String url = require(settings.url(), "refund-fence.url", "the HTTP address of Refund Fence", missing);
        String caller =
                require(settings.caller(), "refund-fence.caller", "this application's name at Refund Fence", missing);
        String secret = require(settings.secret(), "refund-fence.secret", "this application's signing secret", missing);
        if (!missing.isEmpty()) {
            throw new InvalidSettingsException(String.join("\n", missing));
        }
        try {
            URI address = URI.create(url);
            HttpClient http = HttpClient.newHttpClient();
            if (settings.transport() == RefundFenceProperties.Transport.HTTP) {
                return new HttpRefundClient(address, caller, secret, settings.timeout(), http);
            }
            if (!ClassUtils.isPresent(WORKFLOW_CLIENT, application.getClassLoader())) {
                throw new InvalidSettingsException(NO_WORKFLOW_CLIENT);
            }
            return ThroughTemporal.create(settings, application, address, caller, secret, http);
        } catch (IllegalArgumentException malformed) {
            throw new InvalidSettingsException(
                    "Check refund-fence.url, refund-fence.caller and refund-fence.secret: " + malformed.getMessage(),
                    malformed);
        }
    }

    /**
     * Returns the value. If it is not set, adds a message to {@code missing}, so that one failed startup reports all missing properties.
     */
    private static String require(@Nullable String value, String property, String meaning, List<String> missing) {
        if (value == null || value.isBlank()) {
            missing.add("Set " + property + " to " + meaning + ".");
            return "";
        }
        // Spring Boot binds a placeholder as text if it cannot resolve it.
        if (value.matches("\\$\\{[\\w.-]+}")) {
            missing.add(property + " refers to " + value + ", which is not set. Set it to " + meaning + ".");
        }
        return value;
    }

    /** A separate class, so that an application without Temporal's SDK never loads it. */
    private static final class ThroughTemporal {

        static RefundClient create(
                RefundFenceProperties settings,
                ApplicationContext application,
                URI address,
                String caller,
                String secret,
                HttpClient http) {
            WorkflowClient own =
                    application.getBeanProvider(WorkflowClient.class).getIfAvailable();
            if (own == null) {
                throw new InvalidSettingsException(NO_WORKFLOW_CLIENT);
            }
            WorkflowClientOptions options = WorkflowClientOptions.newBuilder(own.getOptions())
                    .setNamespace(Objects.requireNonNullElse(
                            settings.temporal().namespace(), own.getOptions().getNamespace()))
                    .build();
            WorkflowClient temporal = WorkflowClient.newInstance(connectionOf(own, options, application), options);
            var client = new TemporalRefundClient(temporal, address, caller, secret, settings.timeout(), http);
            // Check in the background and only log the result, because the application must be able to start before
            // Refund Fence or Temporal.
            var check = new Thread(
                    () -> client.checkNamespace()
                            .ifPresent(problem -> LOG.error("Refunds cannot be requested: {}", problem)),
                    "refund-fence-namespace-check");
            check.setDaemon(true);
            check.start();
            return client;
        }

        // A client's stubs overwrite the header temporal-namespace with that client's namespace, and Temporal Cloud
        // routes requests by this header. The bean is the same connection without the header.
        private static WorkflowServiceStubs connectionOf(
                WorkflowClient own, WorkflowClientOptions options, ApplicationContext application) {
            WorkflowServiceStubs stubs = own.getWorkflowServiceStubs();
            if (options.getNamespace().equals(own.getOptions().getNamespace())) {
                return stubs;
            }
            return application.getBeanProvider(WorkflowServiceStubs.class).stream()
                    .filter(bean -> bean.getRawChannel().equals(stubs.getRawChannel()))
                    .findFirst()
                    .orElseGet(() -> {
                        LOG.warn(
                                "Expose the WorkflowServiceStubs of your WorkflowClient as a bean. Otherwise Temporal Cloud"
                                        + " may reject requests to refund-fence.temporal.namespace.");
                        return stubs;
                    });
        }
    }
}
