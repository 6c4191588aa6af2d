package dev.refundfence.app.recovery;

import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.services.Folders;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import dev.refundfence.services.TemporalOptions;
import dev.refundfence.services.TemporalServer;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;

/** A running MySQL server, a spare one that is not started, and a Temporal server that keeps its data when it is killed. */
final class Servers implements AutoCloseable {
    static final Progress PROGRESS = Progress.printingTo(System.out);

    final MysqlNode first = MysqlNode.initialise(PROGRESS).orElseGet(() -> abort("there is no mysqld"));
    final MysqlNode spare = first.copy();

    private final int temporalPort = Ports.reserveFree();
    private TemporalServer temporal = startEmptyTemporal();

    Servers() {
        assumeFalse(temporal.isEmbedded(), "Temporal's test server cannot list workflows");
        first.start();
    }

    TemporalServer temporal() {
        return temporal;
    }

    /** Kills Temporal, and starts an empty one at the same address. */
    void loseTemporalData() {
        temporal.kill();
        temporal.close();
        temporal = startEmptyTemporal();
    }

    private TemporalServer startEmptyTemporal() {
        return TemporalServer.start(
                PROGRESS,
                new TemporalOptions(
                        Folders.createTemporary("refunds-temporal"),
                        temporalPort,
                        0,
                        TemporalOptions.Storage.FILE_WITH_UI));
    }

    /** How many runs match this query in Temporal's list filter syntax. */
    long countWorkflows(String query) {
        var stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(temporal.address())
                .build());
        try {
            return stubs.blockingStub()
                    .countWorkflowExecutions(CountWorkflowExecutionsRequest.newBuilder()
                            .setNamespace(temporal.namespace())
                            .setQuery(query)
                            .build())
                    .getCount();
        } finally {
            stubs.shutdownNow();
        }
    }

    /** Starts the spare server as a read-only replica of the first. */
    void startReplica() {
        spare.start();
        spare.executeSql(
                "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = " + first.port()
                        + ", SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1",
                "START REPLICA USER = '%s' PASSWORD = '%s'".formatted(MysqlNode.USER, first.password()),
                "SET GLOBAL read_only = ON");
    }

    /** The replica applies every commit so far, and receives no later one. */
    void catchUpAndStopReplication() {
        spare.executeSql(
                "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + first.executeSql("SELECT @@gtid_executed") + "')",
                "STOP REPLICA");
    }

    void promoteReplica() {
        spare.executeSql("RESET REPLICA ALL", "SET GLOBAL read_only = OFF");
    }

    @Override
    public void close() {
        temporal.close();
        first.close();
        spare.close();
    }
}
