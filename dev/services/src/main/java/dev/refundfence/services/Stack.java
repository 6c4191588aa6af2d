package dev.refundfence.services;

import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A local installation: database, Temporal, the ledger (this project's own payment provider) and the refund application. They are stopped
 * in reverse order by {@link #close}, by Ctrl-C or when this JVM dies. Thread-safe.
 */
public final class Stack implements AutoCloseable {
    private final Progress progress;
    private final StackPlan plan;
    private final StackSettings settings;
    private final Map<String, String> applicationVariables;
    private final TemporalServer temporal;
    private final DatabaseServer database;
    private final Optional<Instance> ledger;
    private @Nullable Instance application;
    private final List<Instance> additionalApplications = new ArrayList<>();

    private Stack(Progress progress, StackPlan plan, DatabaseServer database, TemporalServer temporal) {
        this.progress = progress;
        this.plan = plan;
        this.database = database;
        this.temporal = temporal;
        this.settings = new StackSettings(plan, database.createSchema("refunds"), database.createSchema("ledger"));
        this.applicationVariables = settings.applicationEnvironment(temporal);
        this.ledger = plan.hasLedger() ? Optional.of(new Instance(progress, settings.ledgerSpec())) : Optional.empty();
    }

    /**
     * Starts everything and waits until it is ready.
     *
     * @param migrate creates the application's tables, because the application itself does not get the schema owner's
     *     password
     * @throws ServiceMissingException if a service is not available or a port is taken; everything already started is
     *     stopped
     */
    public static Stack start(Progress progress, StackPlan plan, SchemaAccess.Migration migrate) {
        Stack stack = startWithoutApplication(progress, plan, migrate);
        try {
            stack.application().start();
            stack.ledger.ifPresent(Instance::awaitReady);
            return stack;
        } catch (RuntimeException e) {
            stack.close();
            throw e;
        }
    }

    /**
     * Starts everything but the application, for a test that runs it inside its own JVM with
     * {@link #applicationVariables}. The ledger is still starting when this returns, so that both can start at the same
     * time: call {@code ledger().awaitReady()} before using it.
     */
    public static Stack startWithoutApplication(Progress progress, StackPlan plan, SchemaAccess.Migration migrate) {
        Deque<Runnable> stopActions = new ConcurrentLinkedDeque<>();
        try {
            Stack stack = startDatabaseAndTemporal(progress, plan, stopActions);
            LoginFile.save(plan.folder(), stack.settings);
            StackPort.save(plan.ports(), plan.folder());
            stack.ledger.ifPresent(ledger -> {
                stopActions.push(ledger::stop);
                ledger.launch();
            });
            stack.applicationSchema().migrate(migrate);
            return stack;
        } catch (RuntimeException e) {
            stopActions.forEach(Runnable::run);
            throw e;
        }
    }

    private static Stack startDatabaseAndTemporal(Progress progress, StackPlan plan, Deque<Runnable> stopActions) {
        Folders.createPrivate(plan.folder());
        boolean persistent = plan.temporalStorage() == TemporalOptions.Storage.FILE_WITH_UI;
        Optional<Compose> compose = persistent ? Compose.removeLeftoversAndPrepare(progress, plan) : Optional.empty();
        // Fail if a port is taken, rather than use the server behind it. Example: port 7233 may be a tunnel to a
        // production Temporal.
        requireFreePorts(plan);
        Optional<Compose.Servers> containers = compose.flatMap(prepared -> prepared.up(progress));
        if (containers.isPresent()) {
            stopActions.push(containers.get().database()::close);
            stopActions.push(containers.get().temporal()::close);
            return new Stack(
                    progress,
                    plan,
                    containers.get().database(),
                    containers.get().temporal());
        }
        TemporalOptions options = new TemporalOptions(
                Folders.create(plan.folder().resolve("temporal")),
                plan.port(StackPort.TEMPORAL),
                plan.port(StackPort.TEMPORAL_UI),
                plan.temporalStorage());
        // Temporal and the database start in parallel. Closing the executor waits for Temporal's start, so that
        // Temporal is in stopActions even if the database fails to start.
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            var temporal = CompletableFuture.supplyAsync(
                    () -> {
                        TemporalServer server = TemporalServer.start(progress, options);
                        stopActions.push(server::close);
                        return server;
                    },
                    threads);
            DatabaseServer database = DatabaseServer.start(
                    progress,
                    new DatabaseOptions(
                            plan.folder().resolve("database"), plan.port(StackPort.DATABASE), true, persistent));
            stopActions.push(database::close);
            return new Stack(progress, plan, database, temporal.join());
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }

    private static void requireFreePorts(StackPlan plan) {
        List<StackPort> taken = Stream.of(StackPort.values())
                .filter(name -> plan.uses(name) && Ports.isBusy(plan.port(name)))
                .toList();
        if (!taken.isEmpty()) {
            String ports = taken.stream()
                    .map(name -> "port " + plan.port(name) + " ("
                            + name.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ")")
                    .collect(Collectors.joining(", "));
            String variables =
                    taken.stream().map(name -> name.variable() + "=0").collect(Collectors.joining(" "));
            throw new ServiceMissingException("another program is using " + ports
                    + ". Stop that program, or move the stack to free ports with: " + variables + " ./refunds up");
        }
    }

    /** The application's first instance, as a child process, which this method does not start. It receives the ledger's webhooks. */
    public synchronized Instance application() {
        if (application == null) {
            application = new Instance(progress, settings.applicationSpec(applicationVariables));
        }
        return application;
    }

    /** The environment variables that connect the first instance of the application to this stack. They hold its secrets. */
    public Map<String, String> applicationVariables() {
        return applicationVariables;
    }

    /** Adds an instance of the application on free ports, with the same database, Temporal and ledger. It is not started. */
    public Instance addApplication() {
        return addApplication(Map.of());
    }

    /** Like {@link #addApplication()}, with these environment variables added or replaced. */
    public synchronized Instance addApplication(Map<String, String> overrides) {
        // application() is instance number 1, so the first additional one is number 2.
        Instance another = new Instance(
                progress,
                settings.applicationSpec(applicationVariables)
                        .forAnotherInstance("application-" + (additionalApplications.size() + 2), overrides));
        additionalApplications.add(another);
        return another;
    }

    /** Where the application serves HTTP, without a slash at the end. */
    public String applicationUrl() {
        return "http://127.0.0.1:" + plan.port(StackPort.APPLICATION);
    }

    /** The base URL of the application's health and metrics endpoints. */
    public String applicationManagementUrl() {
        return "http://127.0.0.1:" + plan.port(StackPort.APPLICATION_MANAGEMENT);
    }

    /** The ledger's process. Throws {@link IllegalStateException} if the plan has none. */
    public Instance ledger() {
        return ledger.orElseThrow(() -> new IllegalStateException("this stack has no ledger"));
    }

    /** The secret with which the refund application signs its requests to the ledger, under the client name {@code refunds}. */
    public String ledgerSecret() {
        return settings.ledgerSecret;
    }

    /** Creates a schema for the caller's own tables. Its migration user keeps its password from one start to the next. */
    SchemaAccess createShopSchema() {
        return database.createSchema("shop", settings.shopDatabasePassword);
    }

    /** The logins for the operators' web pages and HTTP API. */
    public StackOperators operators() {
        return settings.operators;
    }

    /** The name and secrets of the client service that may request refunds over HTTP. */
    public StackCaller caller() {
        return settings.caller;
    }

    public DatabaseServer database() {
        return database;
    }

    public TemporalServer temporal() {
        return temporal;
    }

    public SchemaAccess applicationSchema() {
        return settings.applicationSchema;
    }

    public SchemaAccess ledgerSchema() {
        return settings.ledgerSchema;
    }

    /** The addresses to show to the user, by name, in printing order. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put("desk", applicationUrl() + "/desk");
        addresses.put("application", applicationUrl());
        addresses.put("health", applicationManagementUrl() + "/actuator/health");
        ledger.ifPresent(running -> addresses.put("ledger", running.url()));
        addresses.put("temporal", temporal.address());
        addresses.put("temporal-ui", temporal.uiUrl().orElse("none"));
        addresses.put("database", database.toString());
        addresses.put("logs", plan.folder().toString());
        return addresses;
    }

    /** Stops the applications, the ledger, Temporal and the database, in this order. Idempotent. */
    @Override
    public synchronized void close() {
        additionalApplications.forEach(Instance::stop);
        if (application != null) {
            application.stop();
        }
        ledger.ifPresent(Instance::stop);
        temporal.close();
        database.close();
    }
}
