package dev.refundfence.app.temporal;

import dev.refundfence.app.settings.StartRefusedException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.ServerIdentity.DatabaseName;
import io.grpc.Status;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.schedules.Schedule;
import io.temporal.client.schedules.ScheduleActionStartWorkflow;
import io.temporal.client.schedules.ScheduleAlreadyRunningException;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleClientOptions;
import io.temporal.client.schedules.ScheduleException;
import io.temporal.client.schedules.ScheduleOptions;
import io.temporal.client.schedules.ScheduleSpec;
import io.temporal.client.schedules.ScheduleState;
import io.temporal.client.schedules.ScheduleUpdate;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Binds a Temporal namespace to one database (docs/operating.md). Two databases in one namespace would process each
 * other's tasks.
 *
 * <p>The owner's name is stored in a paused schedule. Creating one is atomic and needs no administrator rights; it
 * outlasts retention and does not appear in the workflow list. Thread-safe.
 */
final class NamespaceOwner {
    private static final Logger LOG = LoggerFactory.getLogger(NamespaceOwner.class);
    private static final String ID = "refund-fence-database";

    private final ScheduleClient schedules;
    private final String namespace;
    private final Supplier<DatabaseName> database;

    /** The names that this process's database has had; more than one after a failover. */
    private final Set<DatabaseName> ownNames = new HashSet<>();

    /** {@code database}: reads the name of the database that this process is connected to. */
    NamespaceOwner(WorkflowServiceStubs stubs, String namespace, Supplier<DatabaseName> database) {
        this.schedules = ScheduleClient.newInstance(
                stubs,
                ScheduleClientOptions.newBuilder().setNamespace(namespace).build());
        this.namespace = namespace;
        this.database = database;
    }

    /** Takes the namespace if it is free. Refuses the start if another database owns it or the owner cannot be read. */
    void requireOurs() {
        try {
            claim();
        } catch (ScheduleException e) {
            Status status = Status.fromThrowable(e);
            throw StartRefusedException.serviceMissing(
                    "Cannot read from Temporal which database uses namespace '" + namespace + "': " + status.getCode()
                            + " " + status.getDescription()
                            + "\nAllow this client to create, describe and update the schedule " + ID
                            + ", and check that Temporal's own worker service runs.",
                    e);
        }
    }

    @Scheduled(fixedRate = 15, initialDelay = 15, timeUnit = TimeUnit.SECONDS)
    void stopIfTaken() {
        if (!isStillOurs()) {
            // A graceful shutdown would keep polling the other database's tasks. A crash loses nothing.
            Runtime.getRuntime().halt(StartRefusedException.SERVICE_MISSING);
        }
    }

    /**
     * Checks again, because Temporal can lose its data. False only if another database is known to own the namespace.
     */
    boolean isStillOurs() {
        try {
            claim();
        } catch (ScheduleException | DatabaseFailedException e) {
            LOG.warn("the namespace's owner could not be checked, will retry: {}", e.getMessage());
        } catch (StartRefusedException taken) {
            LOG.error("namespace_taken: this instance stops. {}", taken.getMessage());
            return false;
        }
        return true;
    }

    private synchronized void claim() {
        DatabaseName now = database.get();
        ownNames.add(now);
        String ours = now.toString();
        String owner = recordUnlessOwned(ours);
        if (ownNames.stream()
                .noneMatch(name -> name.hasSameTables(now) && name.toString().equals(owner))) {
            throw StartRefusedException.serviceMissing(
                    "Temporal's namespace '" + namespace + "' belongs to another database."
                            + "\n  its database: " + owner + "\n  this one:     " + ours
                            + "\nGive this one a namespace of its own and set TEMPORAL_NAMESPACE."
                            + "\nOnly if it replaces the other for good: stop the other's instances, then run"
                            + "\n  temporal schedule delete --namespace " + namespace + " --schedule-id " + ID,
                    null);
        }
        if (!owner.equals(ours)) {
            LOG.warn("namespace {} follows its database from {} to {}", namespace, owner, ours);
            schedules.getHandle(ID).update(old -> new ScheduleUpdate(schedule(ours)));
        }
    }

    /** Returns the owner. */
    private String recordUnlessOwned(String ours) {
        try {
            schedules.createSchedule(
                    ID, schedule(ours), ScheduleOptions.newBuilder().build());
        } catch (ScheduleAlreadyRunningException owned) {
            // The owner is read from the workflow id, because pausing the schedule in the UI overwrites the note.
            return schedules.getHandle(ID).describe().getSchedule().getAction()
                            instanceof ScheduleActionStartWorkflow action
                    ? action.getOptions().getWorkflowId()
                    : "unknown";
        } catch (ScheduleException e) {
            // The embedded test server has no schedules, and serves only one stack.
            if (Status.fromThrowable(e).getCode() != Status.Code.UNIMPLEMENTED) {
                throw e;
            }
        }
        return ours;
    }

    private static Schedule schedule(String owner) {
        return Schedule.newBuilder()
                .setAction(ScheduleActionStartWorkflow.newBuilder()
                        .setWorkflowType("NeverStarted")
                        .setOptions(WorkflowOptions.newBuilder()
                                .setWorkflowId(owner)
                                .setTaskQueue(ID)
                                .build())
                        .build())
                .setSpec(ScheduleSpec.newBuilder().build())
                .setState(ScheduleState.newBuilder()
                        .setPaused(true)
                        .setNote("Do not delete: the refunds of this namespace are in " + owner)
                        .build())
                .build();
    }
}
