package dev.refundfence.app;

import dev.refundfence.activity.ProviderCall;
import dev.refundfence.activity.RefundActivitiesImpl;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.job.RateLimitedClaims;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ServerIdentity;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import io.temporal.envconfig.ClientConfigProfile;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.spring.boot.TemporalOptionsCustomizer;
import io.temporal.spring.boot.WorkerOptionsCustomizer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.NestedExceptionUtils;

/** What the Temporal starter needs from us: how our types cross, and one gate worker a provider. */
@Configuration(proxyBeanMethods = false)
class TemporalConfiguration {

    // A gate claim is one short database transaction; a few pollers keep any sensible rate.
    private static final int GATE_POLLERS = 4;
    // Few, so that a backlog waits in Temporal's order, and a stall saves up no burst.
    private static final int GATE_SLOTS = 8;

    // More at once would only wait for each other's connections.
    private static final int DATABASE_STEPS = 64;
    // Runs that wait beyond this number are replayed when they wake.
    private static final int CACHED_RUNS = 1_000;

    /** Reads the API key and TLS settings from Temporal's standard environment variables. */
    @Bean
    TemporalOptionsCustomizer<WorkflowServiceStubsOptions.Builder> standardEnvironment() {
        return ours -> {
            try {
                WorkflowServiceStubsOptions theirs = ClientConfigProfile.load().toWorkflowServiceStubsOptions();
                return WorkflowServiceStubsOptions.newBuilder(theirs)
                        .setTarget(ours.build().getTarget());
            } catch (IOException | RuntimeException e) {
                throw StartRefusedException.wrongConfiguration(List.of(
                        "TEMPORAL_TLS_*, TEMPORAL_CONFIG_FILE and TEMPORAL_PROFILE must name what exists and can be read: "
                                + NestedExceptionUtils.getMostSpecificCause(e)));
            }
        };
    }

    @Bean
    DataConverter dataConverter() {
        return RefundDataConverter.create();
    }

    /** For all who change a refund beside its workflow. */
    @Bean(destroyMethod = "close")
    WorkflowWaker waking(WorkflowClient client, RefundQueries refunds) {
        return new WorkflowWaker(
                refund -> RefundStarts.startEagerly(client, refund),
                refund -> RefundStarts.wake(client, refund),
                refunds);
    }

    @Bean
    RateLimits budgets(
            Providers providers, RefundsProperties properties, ProviderControls switches, GateQueues queues) {
        Map<String, Double> rates = new TreeMap<>();
        for (String provider : providers.names()) {
            RefundsProperties.Provider settings = properties.providers().get(provider);
            Double configured = settings == null ? null : settings.callsPerSecond();
            rates.put(
                    provider,
                    configured != null
                            ? configured
                            : providers.get(provider).contract().wire().callsPerSecond());
        }
        return new RateLimits(rates, switches, queues::hold);
    }

    /** After the gates, whose check has the better message for a server that is away; before anything polls or serves. */
    @Bean
    @DependsOn("gateWorkers")
    NamespaceOwner namespaceOwner(WorkflowClient client, ServerIdentity database) {
        NamespaceOwner owner = new NamespaceOwner(
                client.getWorkflowServiceStubs(), client.getOptions().getNamespace(), database::databaseName);
        owner.requireOurs();
        return owner;
    }

    @Bean
    Workers workers(WorkerFactory factory, GateWorkers gates, Claims claims, ProviderCall calls) {
        return new Workers(factory, gates, claims, calls);
    }

    @Bean
    GateWorkers gateWorkers(WorkflowClient client, RateLimits budgets, RateLimitedClaims lanes, TemporalCheck check) {
        boolean serverHoldsRates = check.refuseIfUnfit();
        WorkerFactory factory = WorkerFactory.newInstance(client);
        budgets.now().forEach((provider, rate) -> {
            Worker gate = factory.newWorker(TaskQueues.gate(provider), gateOptions(rate, serverHoldsRates));
            gate.registerActivitiesImplementations(RefundActivitiesImpl.gate(lanes, provider));
        });
        return new GateWorkers(factory, lanes);
    }

    /** One a provider, in a factory of their own, so that they can be stopped before the others. */
    record GateWorkers(WorkerFactory factory, RateLimitedClaims lanes) {}

    private static WorkerOptions gateOptions(double callsPerSecond, boolean serverHoldsRates) {
        WorkerOptions.Builder options = WorkerOptions.newBuilder()
                // Held by the server for the whole queue, across all workers.
                .setMaxTaskQueueActivitiesPerSecond(callsPerSecond)
                .setMaxConcurrentActivityExecutionSize(GATE_SLOTS)
                .setMaxConcurrentActivityTaskPollers(GATE_POLLERS);
        return serverHoldsRates
                ? options.build()
                : options.setMaxWorkerActivitiesPerSecond(callsPerSecond).build();
    }

    /** A call keeps its workflow task open. Each provider adds the slots that its calls can fill, so that a silent one takes no other's. */
    record Slots(int count) {}

    @Bean
    Slots slots(Providers providers, RateLimits budgets) {
        return new Slots(DATABASE_STEPS
                + budgets.now().entrySet().stream()
                        .mapToInt(budget ->
                                inFlight(providers.get(budget.getKey()).contract(), budget.getValue()))
                        .sum());
    }

    @Bean
    WorkerOptionsCustomizer workerOptions(Slots slots) {
        return (options, name, queue) -> options.setMaxConcurrentWorkflowTaskExecutionSize(slots.count())
                .setMaxConcurrentLocalActivityExecutionSize(slots.count())
                .setMaxConcurrentActivityExecutionSize(DATABASE_STEPS)

                // The default of one second fails healthy tasks on a cold or busy machine.
                .setDefaultDeadlockDetectionTimeout(Duration.ofSeconds(10).toMillis())
                // Not for the steps: a database round trip costs a virtual thread more.
                .setUsingVirtualThreadsOnWorkflowWorker(true);
    }

    // A run is cached during its call, and evicting it then would block whoever needs its place.
    @Bean
    TemporalOptionsCustomizer<WorkerFactoryOptions.Builder> factoryOptions(Slots slots) {
        return options ->
                options.setUsingVirtualWorkflowThreads(true).setWorkflowCacheSize(slots.count() + CACHED_RUNS);
    }

    /** How many calls are under way when none is answered before its time is over; the server lets a second's worth through at once. */
    static int inFlight(ProviderContract contract, double callsPerSecond) {
        Duration longest = contract.exchangeTimeout(contract.lookup().maxRequests());
        return (int) Math.ceil(callsPerSecond * (longest.toMillis() / 1000.0 + 1));
    }
}
