package dev.refundfence.services;

import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Database, Temporal, ledger and application as local processes. They are stopped in reverse order by {@link #close}, by Ctrl-C or
 * when this JVM dies. Thread-safe.
 */
public final class Stack implements AutoCloseable {
    private final Progress progress;
    private final StackPlan plan;
    private final StackSettings settings;
    private final TemporalServer temporal;
    private final DatabaseServer database;
    private final Instance ledger;
    private final Instance application;
    private final List<Instance> others = new ArrayList<>();
    private boolean closed;

    private Stack(Progress progress, StackPlan plan, DatabaseServer database, TemporalServer temporal) {
        this.progress = progress;
        this.plan = plan;
        this.database = database;
        this.temporal = temporal;
        this.settings = StackSettings.of(plan, database, temporal);
        this.ledger = new Instance(progress, settings.ledger());
        this.application = new Instance(progress, settings.application());
    }

    /**
     * Starts everything and waits until it is ready.
     *
     * @param migrate makes the application's tables; the application is not given the password for that
     * @throws ServiceMissingException if a service is not available or a port is taken; everything already started is stopped
     */
    public static Stack start(Progress progress, StackPlan plan, SchemaAccess.Migration migrate) {
        Deque<Runnable> started = new ConcurrentLinkedDeque<>();
        try {
            Stack stack = withServers(progress, plan, started);
            LoginFile.save(plan.folder(), stack.settings);
            started.push(stack.ledger::stop);
            started.push(stack.application::stop);
            stack.ledger.launch();
            stack.applicationSchema().migrate(migrate);
            stack.application.launch();
            stack.ledger.awaitReady();
            stack.application.awaitReady();
            return stack;
        } catch (RuntimeException e) {
            started.forEach(Runnable::run);
            throw e;
        }
    }

    private static Stack withServers(Progress progress, StackPlan plan, Deque<Runnable> started) {
        refuseBusyPorts(plan);
        Folders.createPrivate(plan.folder());
        TemporalPlace place = new TemporalPlace(
                Folders.create(plan.folder().resolve("temporal")),
                plan.port(StackPort.TEMPORAL),
                plan.port(StackPort.TEMPORAL_UI),
                plan.temporal());
        DatabaseServer database;
        TemporalServer temporal;
        // In parallel. Closing the executor waits for all tasks, so that after a failure every started service is
        // stopped.
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            var jars = CompletableFuture.runAsync(
                    () -> List.of(Jars.ledger(), Jars.application()).forEach(jar -> Jars.unpack(jar, plan.folder())),
                    threads);
            var starting = CompletableFuture.supplyAsync(
                    () -> {
                        TemporalServer server = TemporalServer.find(progress, place);
                        started.push(server::close);
                        return server;
                    },
                    threads);
            database = DatabaseServer.find(
                    progress,
                    new DatabasePlace(plan.folder().resolve("database"), plan.port(StackPort.DATABASE), true));
            started.push(database::close);
            temporal = starting.join();
            jars.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
        return new Stack(progress, plan, database, temporal);
    }

    /** Fails before anything is started. */
    private static void refuseBusyPorts(StackPlan plan) {
        for (StackPort name : StackPort.values()) {
            int port = plan.port(name);
            if (isOurs(name) && Ports.isBusy(port)) {
                throw new ServiceMissingException("port " + port
                        + " is taken by another program, and the stack wants it for "
                        + name.name().toLowerCase(Locale.ROOT).replace('_', ' ') + ". Stop that program, or set "
                        + name.setting() + " to another port (0 takes a free one).");
            }
        }
    }

    /** Whether the stack opens this port itself. The port of an external server is expected to be busy. */
    private static boolean isOurs(StackPort name) {
        return switch (name) {
            case DATABASE -> !System.getenv().containsKey("REFUNDS_DB_URL");
            case TEMPORAL, TEMPORAL_UI -> !System.getenv().containsKey("TEMPORAL_ADDRESS");
            case LEDGER, LEDGER_MANAGEMENT, APPLICATION, APPLICATION_MANAGEMENT -> true;
        };
    }

    /** The first instance of the application, which receives the ledger's webhooks. */
    public Instance application() {
        return application;
    }

    /** Adds an instance of the application on free ports, with the same database, Temporal and ledger. It is not started. */
    public Instance addApplication() {
        return addApplication(Map.of());
    }

    /** The same with some environment variables changed. */
    public synchronized Instance addApplication(Map<String, String> changed) {
        // The first instance is number 1.
        Instance another =
                new Instance(progress, settings.application().another("application-" + (others.size() + 2), changed));
        others.add(another);
        return another;
    }

    /** Where the application serves HTTP, without a slash at the end. */
    public String applicationUrl() {
        return application.url();
    }

    /** Where the application's health and metrics are. */
    public String applicationManagementUrl() {
        return "http://127.0.0.1:" + plan.port(StackPort.APPLICATION_MANAGEMENT);
    }

    public Instance ledger() {
        return ledger;
    }

    /** The signing secret of the ledger's only client, {@code refunds}. */
    public String ledgerSecret() {
        return settings.ledgerSecret();
    }

    /** The logins for the review API. */
    public StackOperators operators() {
        return settings.operators();
    }

    /** The caller that may request refunds over HTTP. */
    public StackClient client() {
        return settings.client();
    }

    public DatabaseServer database() {
        return database;
    }

    public TemporalServer temporal() {
        return temporal;
    }

    public SchemaAccess applicationSchema() {
        return settings.applicationSchema();
    }

    public SchemaAccess ledgerSchema() {
        return settings.ledgerSchema();
    }

    /** The addresses to show to the user, by name, in printing order. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        addresses.put("desk", applicationUrl() + "/desk");
        addresses.put("application", applicationUrl());
        addresses.put("health", applicationManagementUrl() + "/actuator/health");
        addresses.put("ledger", ledger.url());
        addresses.put("temporal", temporal.address());
        addresses.put("temporal-ui", temporal.uiUrl().orElse("none"));
        addresses.put("database", database.toString());
        addresses.put("logs", plan.folder().toString());
        return addresses;
    }

    /** Stops the applications, the ledger, Temporal and the database, in this order. Idempotent. */
    @Override
    public synchronized void close() {
        others.forEach(Instance::stop);
        application.stop();
        ledger.stop();
        if (!isOurs(StackPort.TEMPORAL)
                && isOurs(StackPort.DATABASE)
                && plan.temporal() != TemporalPlace.Keeping.FILE_WITH_UI
                && !closed) {
            // This database is temporary, so it must not remain the owner of an external server's namespace.
            new TemporalProbe(temporal.address(), temporal.namespace()).releaseNamespace(progress);
        }
        closed = true;
        temporal.close();
        database.close();
    }
}
