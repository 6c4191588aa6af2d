package dev.refundfence.app;

import dev.refundfence.activity.RowCheck;
import dev.refundfence.provider.Providers;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.store.OpenClaims;
import dev.refundfence.store.Refunds;
import dev.refundfence.store.ServerIdentity;
import dev.refundfence.store.Switches;
import dev.refundfence.workflow.contract.ClaimActivity;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverter;
import io.temporal.spring.boot.WorkerOptionsCustomizer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;

/** What the Temporal starter needs from us: how our types cross, and one gate worker a provider. */
@Configuration(proxyBeanMethods = false)
class TemporalConfiguration {

    // A gate claim is one short database transaction; a few pollers keep any sensible rate.
    private static final int GATE_POLLERS = 4;

    // More at once would only wait for each other's connections.
    private static final int DATABASE_STEPS = 64;

    @Bean
    DataConverter dataConverter() {
        return RefundDataConverter.create();
    }

    /** For all who change a refund beside its workflow. */
    @Bean(destroyMethod = "close")
    Waking waking(WorkflowClient client, Refunds refunds) {
        return new Waking(refund -> RefundStarts.wake(client, refund), refunds);
    }

    @Bean
    Budgets budgets(Providers providers, RefundsProperties properties, Switches switches, GateQueues queues) {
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
        return new Budgets(rates, switches, queues::hold);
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
    Workers workers(WorkerFactory factory, GateWorkers gates, OpenClaims claims) {
        return new Workers(factory, gates.factory(), claims);
    }

    /** The starter gives it to the main workers. */
    @Bean
    RowCheck rowCheck(Refunds refunds) {
        return new RowCheck(refunds);
    }

    /** What the gates' factory is made of. */
    record GateFactory(WorkflowClient client, RowCheck rowCheck) {
        WorkerFactory create() {
            return WorkerFactory.newInstance(
                    client,
                    WorkerFactoryOptions.newBuilder()
                            .setWorkerInterceptors(rowCheck)
                            .build());
        }
    }

    @Bean
    GateFactory gateFactory(WorkflowClient client, RowCheck rowCheck) {
        return new GateFactory(client, rowCheck);
    }

    @Bean
    GateWorkers gateWorkers(GateFactory gates, Budgets budgets, ClaimActivity claimActivity, TemporalCheck check) {
        boolean serverHoldsRates = check.refuseIfUnfit();
        WorkerFactory factory = gates.create();
        budgets.now().forEach((provider, rate) -> {
            Worker gate = factory.newWorker(TaskQueues.gate(provider), gateOptions(rate, serverHoldsRates));
            gate.registerActivitiesImplementations(claimActivity);
        });
        return new GateWorkers(factory);
    }

    /** One a provider, in a factory of their own, so that they can be stopped before the others. */
    record GateWorkers(WorkerFactory factory) {}

    private static WorkerOptions gateOptions(double callsPerSecond, boolean serverHoldsRates) {
        WorkerOptions.Builder options = WorkerOptions.newBuilder()
                // Held by the server for the whole queue, across all workers: this is the provider's budget.
                .setMaxTaskQueueActivitiesPerSecond(callsPerSecond)
                .setMaxConcurrentActivityTaskPollers(GATE_POLLERS);
        return serverHoldsRates
                ? options.build()
                : options.setMaxWorkerActivitiesPerSecond(callsPerSecond).build();
    }

    /** Calls and database steps share a worker: each provider has the slots that its calls can fill at most, so that a slow one takes no other's. */
    @Bean
    WorkerOptionsCustomizer slots(Providers providers, Budgets budgets) {
        int calls = budgets.now().entrySet().stream()
                .mapToInt(budget -> inFlight(providers.get(budget.getKey()).contract(), budget.getValue()))
                .sum();
        return (options, name, queue) -> options.setMaxConcurrentActivityExecutionSize(DATABASE_STEPS + calls);
    }

    /** How many calls are under way when none is answered before its time is over; the server lets a second's worth through at once. */
    static int inFlight(ProviderContract contract, double callsPerSecond) {
        Duration longest = contract.exchangeTimeout(contract.lookup().maxRequests());
        return (int) Math.ceil(callsPerSecond * (longest.toMillis() / 1000.0 + 1));
    }
}
