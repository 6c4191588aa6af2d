package dev.refundfence.app.recovery;

import static dev.refundfence.app.recovery.Installation.PARTIAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.services.Instance;
import dev.refundfence.services.TemporalServer;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Events in which the database loses nothing, so they need no person. The tests share one installation, and their counts add up. */
@Tag("service")
@Tag("long")
@Tag("recovery")
class NoDataLossIT {
    // Temporal leaves a workflow with this search attribute out of every query that does not name it.
    private static final String INCLUDING_HIDDEN =
            "(TemporalNamespaceDivision IS NULL OR TemporalNamespaceDivision IS NOT NULL)";

    private static Servers servers;
    private static Installation installation;
    private static Instance instance;

    @BeforeAll
    static void start() throws IOException {
        servers = new Servers();
        installation =
                new Installation(servers.first, servers.temporal().address(), Map.of("REFUNDS_DB_CHECK_EVERY", "1s"));
        instance = installation.stack.application();
    }

    @AfterAll
    static void stop() throws IOException {
        if (installation != null) {
            installation.close();
        }
        if (servers != null) {
            servers.close();
        }
    }

    /** Gives the startup check a completed workflow to compare. */
    @BeforeEach
    void payRefunds() {
        installation.awaitSucceeded(installation.requestAtEachProvider(PARTIAL));
    }

    @Test
    void refunds_resume_after_whole_system_was_down_for_a_week() {
        servers.temporal().kill();
        installation.requestAtEachProvider(PARTIAL);
        instance.stop();
        moveAllStoredTimesBackOneWeek();
        servers.first.close();
        installation.stripe.forgetIdempotencyKeys();
        installation.adyen.forgetIdempotencyKeys();

        servers.first.start();
        servers.temporal().restart();
        instance.start();

        installation.requestAtEachProvider(PARTIAL);
        installation.assertAllPaidOnceWithoutReview("a week with everything off");
    }

    private static void moveAllStoredTimesBackOneWeek() {
        String updates = servers.first.executeSql("SET group_concat_max_len = 100000", """
                SELECT GROUP_CONCAT(statement SEPARATOR ';') FROM (
                    SELECT CONCAT('UPDATE refunds.', table_name, ' SET ',
                        GROUP_CONCAT(CONCAT(column_name, ' = ', column_name, ' - INTERVAL 7 DAY'))) AS statement
                    FROM information_schema.columns
                    WHERE table_schema = 'refunds' AND data_type = 'datetime' AND generation_expression = ''
                    GROUP BY table_name) AS tables_with_times""");
        servers.first.executeSql(updates.split(";", -1));
    }

    @Test
    void refunds_resume_after_the_service_restarts_during_a_temporal_outage() {
        servers.temporal().kill();
        installation.requestAtEachProvider(PARTIAL);
        installation.awaitChecks(40);
        instance.stop();
        instance.launch();
        installation.await(
                "the startup to wait for Temporal",
                () -> Files.readString(instance.log()).contains("waiting for Temporal. "));

        servers.temporal().restart();
        instance.awaitReady();

        installation.assertAllPaidOnceWithoutReview("a restart while Temporal is down");
    }

    @Test
    void refunds_resume_after_temporal_loses_its_data() {
        var load = new Load(installation, List.of(installation.client));
        try (load) {
            installation.awaitMoreSends(10);
            servers.loseTemporalData();
            installation.awaitMoreSends(10);
        }
        installation.assertAllPaidOnceWithoutReview("Temporal loses its data under load");
        awaitNamespaceRecord();

        instance.stop();
        servers.loseTemporalData();
        instance.start();

        installation.requestAtEachProvider(PARTIAL);
        installation.assertAllPaidOnceWithoutReview("Temporal loses its data during a restart");
    }

    @Test
    void periodic_checks_start_no_temporal_workflows_while_idle() {
        awaitNamespaceRecord();
        installation.await("the end of all runs", () -> servers.countWorkflows("ExecutionStatus = 'Running'") == 0);
        long before = servers.countWorkflows(INCLUDING_HIDDEN);

        installation.awaitChecks(30);

        long after = servers.countWorkflows(INCLUDING_HIDDEN);
        System.out.printf("recovery: idle: %d workflows before 30 checks, %d after%n", before, after);
        assertThat(after).isEqualTo(before);
    }

    private static void awaitNamespaceRecord() {
        String record = INCLUDING_HIDDEN + " AND WorkflowId = '" + TemporalServer.DATABASE_BINDING_WORKFLOW_ID + "'";
        installation.await("the namespace's record of its database", () -> servers.countWorkflows(record) > 0);
    }
}
