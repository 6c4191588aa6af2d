package dev.refundfence.app.temporal;

import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.engine.db.DatabaseId;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.recovery.DataLossDetector;
import dev.refundfence.engine.worker.ProviderCall;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.workflow.RefundDataConverter;
import dev.refundfence.workflow.RefundWorkflowImpl;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.spring.boot.TemporalOptionsCustomizer;
import io.temporal.spring.boot.WorkerOptionsCustomizer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;

@Configuration(proxyBeanMethods = false)
class TemporalConfiguration {

    // Fewer than for workflow tasks, because an ordinary refund has two of those and only one regular activity.
    private static final int ACTIVITY_POLLERS = 8;

    // With the SDK's default of 5 pollers, the slowest requests of 32 concurrent clients take seconds.
    private static final int WORKFLOW_POLLERS = 24;
    // More concurrent steps would only wait for database connections.
    private static final int MAX_CONCURRENT_DATABASE_STEPS = 64;
    // Waiting runs beyond this number are evicted, and replayed when they wake.
    private static final int MAX_CACHED_WAITING_RUNS = 1_000;

    @Bean
    DataConverter dataConverter() {
        return RefundDataConverter.create();
    }

    @Bean
    NamespaceGuard namespaceGuard(WorkflowClient client, Transactions transactions) {
        return new NamespaceGuard(
                client.getWorkflowServiceStubs(), client.getOptions().getNamespace(), DatabaseId.read(transactions));
    }

    /** Checks Temporal and the database. As a bean, this runs before the workers poll and the web server serves. */
    @Bean
    InitializingBean startupChecks(
            WorkflowClient client,
            WorkflowServiceStubs stubs,
            RefundsProperties settings,
            TemporalCheck check,
            NamespaceGuard guard,
            DataLossDetector detector,
            RecoveryMonitor monitor) {
        return () -> {
            // Check Temporal first, because this check has the better message for an unreachable server.
            check.prepareNamespaceOrRejectStart();
            ServerVersionCheck.run(stubs, settings);
            new StartupChecks(guard, new CompletedRefunds(client), detector, monitor).run();
        };
    }

    /**
     * Registers the workflows and activities in code instead of in settings, because a user who sets one key of the list
     * {@code spring.temporal.workers} replaces the whole list.
     */
    @Bean
    @DependsOn("temporalWorkers")
    InitializingBean workflowsAndActivities(WorkerFactory factory, RefundActivities activities) {
        return () -> {
            Worker worker = factory.tryGetWorker(TaskQueues.REFUNDS);
            if (worker == null) {
                throw StartupException.wrongConfiguration(
                        List.of("spring.temporal.workers[0].task-queue must be " + TaskQueues.REFUNDS));
            }
            worker.registerWorkflowImplementationTypes(RefundWorkflowImpl.class);
            worker.registerActivitiesImplementations(activities);
        };
    }

    @Bean
    Workers workers(WorkerFactory factory, Dispatcher dispatcher, ProviderCall calls) {
        return new Workers(factory, dispatcher, calls);
    }

    /**
     * How many activities and workflow tasks may run concurrently. It includes the most calls that each provider can have in flight, so
     * that an
     * unresponsive provider cannot starve the others. A workflow task calls a provider only to read the payment of a new request.
     */
    record WorkerSlots(int count) {}

    @Bean
    WorkerSlots workerSlots(Providers providers, ProviderControls controls) {
        return new WorkerSlots(MAX_CONCURRENT_DATABASE_STEPS
                + providers.names().stream()
                        .mapToInt(name -> maxCallsInFlight(
                                providers.get(name).contract(),
                                Objects.requireNonNull(providers.requestsPerSecond(controls.get(name)))))
                        .sum());
    }

    @Bean
    WorkerOptionsCustomizer workerOptions(WorkerSlots slots) {
        return (options, name, queue) -> {
            WorkerOptions given = options.build();
            return options.setMaxConcurrentWorkflowTaskExecutionSize(
                            orDefault(given.getMaxConcurrentWorkflowTaskExecutionSize(), slots.count()))
                    .setMaxConcurrentLocalActivityExecutionSize(
                            orDefault(given.getMaxConcurrentLocalActivityExecutionSize(), slots.count()))
                    .setMaxConcurrentActivityExecutionSize(
                            orDefault(given.getMaxConcurrentActivityExecutionSize(), slots.count()))
                    .setMaxConcurrentWorkflowTaskPollers(
                            orDefault(given.getMaxConcurrentWorkflowTaskPollers(), WORKFLOW_POLLERS))
                    .setMaxConcurrentActivityTaskPollers(
                            orDefault(given.getMaxConcurrentActivityTaskPollers(), ACTIVITY_POLLERS))
                    // By default, a heartbeat may be held back until shortly before its timeout.
                    .setMaxHeartbeatThrottleInterval(Duration.ofSeconds(5))
                    // A call that is finishing during a graceful stop must not look like a crash.
                    .setAllowActivityHeartbeatDuringShutdown(true)
                    // The default of one second fails healthy tasks on a cold or busy machine.
                    .setDefaultDeadlockDetectionTimeout(Duration.ofSeconds(10).toMillis())
                    // Not for activities: a database round trip costs more on a virtual thread.
                    .setUsingVirtualThreadsOnWorkflowWorker(true);
        };
    }

    // The cache has room for every run that is executing. Evicting a run during a local activity would block the
    // workflow task that needs its place in the cache.
    @Bean
    TemporalOptionsCustomizer<WorkerFactoryOptions.Builder> factoryOptions(WorkerSlots slots) {
        return options -> options.setWorkflowCacheSize(
                orDefault(options.build().getWorkflowCacheSize(), slots.count() + MAX_CACHED_WAITING_RUNS));
    }

    /** {@code given} is from {@code spring.temporal.*}, and zero if it is not set there. */
    private static int orDefault(int given, int defaultValue) {
        return given > 0 ? given : defaultValue;
    }

    /** How many calls to a provider are in flight at this rate if each lasts until its timeout, plus one second's burst. */
    static int maxCallsInFlight(ProviderContract contract, double requestsPerSecond) {
        Duration longest = contract.exchangeTimeout(contract.lookup().maxRequests());
        return (int) Math.ceil(requestsPerSecond * (longest.toMillis() / 1000.0 + 1));
    }
}
