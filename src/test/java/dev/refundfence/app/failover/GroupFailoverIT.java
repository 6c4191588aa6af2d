package dev.refundfence.app.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.services.Instance;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Router;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.springframework.web.client.RestClient;

/**
 * A replication group of three, two nodes of Temporal's production server, and three instances. Money is counted at the provider. Each
 * test goes on where the one before has ended.
 */
@Tag("service")
@Tag("long")
@Tag("cluster")
@TestMethodOrder(OrderAnnotation.class)
class GroupFailoverIT {
    private static final int REFUNDS = 60;
    // Longer than a claim's lease, and than an instance may send without a check.
    private static final Duration OUTAGE = Duration.ofSeconds(35);
    private static final List<Instant> SENDS = new CopyOnWriteArrayList<>();
    private static MysqlGroup group;
    private static FailoverScene scene;
    private static WorkflowServiceStubs stubs;
    private static RefundClient throughTemporal;
    private static Instance second;
    private static Instance third;
    private static List<Router> networkOfThird;

    @BeforeAll
    static void start() throws IOException {
        group = MysqlGroup.start();
        scene = new FailoverScene(group.members().getFirst(), MysqlGroup.GRANT);
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget("127.0.0.1:" + scene.balancer.port())
                .build());
        var caller = scene.stack.caller();
        throughTemporal = new TemporalRefundClient(WorkflowClient.newInstance(stubs), caller.caller(), caller.secret());
        networkOfThird = List.of(
                new Router(scene.router.port(), Duration.ZERO), new Router(scene.balancer.port(), Duration.ZERO));
        second = scene.stack.addApplication();
        third = scene.stack.addApplication(Map.of(
                "REFUNDS_DB_URL",
                scene.schema
                        .url()
                        .replace(
                                ":" + scene.router.port(),
                                ":" + networkOfThird.getFirst().port()),
                "TEMPORAL_ADDRESS",
                "127.0.0.1:" + networkOfThird.getLast().port()));
        List.of(second, third).forEach(Instance::start);
        scene.stripe.beforeRefunding(payment -> SENDS.add(Instant.now()));
        group.awaitWhole(scene);
    }

    @AfterAll
    static void stop() throws IOException {
        if (scene != null) {
            stubs.shutdownNow();
            scene.close();
            for (Router router : networkOfThird) {
                router.close();
            }
            group.close();
        }
    }

    @Test
    @Order(1)
    void switchover_needs_no_person_and_the_old_primary_is_not_ready() throws Throwable {
        refundsAround("switchover", () -> {
            String next = group.others(scene.primary()).getFirst().executeSql("SELECT @@server_uuid");
            scene.primary().executeSql("SELECT group_replication_set_as_primary('" + next + "')");
            assertThat(health(scene.stack.application(), "readiness")).contains("the database is read-only");
            group.followElection(scene);
        });
    }

    @Test
    @Order(2)
    void frozen_primary_needs_no_person() throws Throwable {
        MysqlNode old = scene.primary();
        refundsAround("frozenprimary", () -> {
            old.setSuspended(true);
            group.followElection(scene);
            old.setSuspended(false);
        });
        group.awaitWhole(scene);
    }

    @Test
    @Order(3)
    void primary_that_reaches_no_other_member_needs_no_person() throws Throwable {
        List<MysqlNode> others = group.others(scene.primary());
        refundsAround("loneprimary", () -> {
            others.forEach(member -> member.setSuspended(true));
            FailoverScene.pause(OUTAGE);
            others.forEach(member -> member.setSuspended(false));
        });
        group.awaitWhole(scene);
    }

    @Test
    @Order(4)
    void killed_node_of_temporal_needs_no_person() throws Throwable {
        refundsAround("killednode", () -> {
            scene.temporal.kill(0);
            scene.balancer.routeTo(scene.temporal.port(1));
        });
        scene.temporal.startNode(0);
    }

    @Test
    @Order(5)
    void frozen_node_of_temporal_needs_no_person() throws Throwable {
        refundsAround("frozennode", () -> {
            scene.temporal.setSuspended(1, true);
            scene.balancer.routeTo(scene.temporal.port(0));
            scene.balancer.disconnectClients();
            FailoverScene.pause(OUTAGE);
            scene.temporal.setSuspended(1, false);
        });
    }

    @Test
    @Order(6)
    void killed_and_frozen_instances_need_no_person() throws Throwable {
        refundsAround("instances", () -> {
            second.kill();
            third.suspend();
            FailoverScene.pause(OUTAGE);
            third.resume();
        });
        second.start();
    }

    @Test
    @Order(7)
    void instance_behind_a_partition_needs_no_person_and_says_that_it_does_not_send() throws Throwable {
        refundsAround("partition", () -> {
            networkOfThird.forEach(router -> router.setPartitioned(true));
            FailoverScene.pause(OUTAGE);
            networkOfThird.getLast().setPartitioned(false);
            scene.await("the loss of its lease", () -> health(third, "temporal").contains("neither sends nor cancels"));
            networkOfThird.getFirst().setPartitioned(false);
        });
    }

    @Test
    @Order(8)
    void killed_primary_needs_no_person() throws Throwable {
        refundsAround("killedprimary", () -> {
            scene.primary().close();
            group.followElection(scene);
        });
    }

    @Test
    @Order(9)
    void group_that_is_bootstrapped_from_another_member_waits_for_an_operator() {
        MysqlNode primary = scene.primary();
        MysqlNode other = group.others(primary).getFirst();
        // The member has every commit, so only the group's new id shows that no election has chosen it.
        primary.executeSql("SET GLOBAL super_read_only = ON");
        other.executeSql(
                "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + primary.executeSql("SELECT @@gtid_executed") + "')",
                "STOP GROUP_REPLICATION");
        primary.close();
        MysqlGroup.join(other, true);
        scene.routeTo(other);

        scene.awaitPause();
    }

    @Test
    @Order(10)
    void start_up_says_why_a_group_cannot_vouch_for_its_elections() {
        scene.primary().executeSql(MysqlGroup.GRANT.replace("GRANT", "REVOKE").replace(" TO ", " FROM "));
        assertThat(warnings()).contains("GRANT SELECT ON performance_schema");
        scene.primary().executeSql("SET GLOBAL group_replication_consistency = 'EVENTUAL'");
        assertThat(warnings()).contains("set group_replication_consistency");
        scene.primary().executeSql("SELECT group_replication_switch_to_multi_primary_mode()");
        assertThat(warnings()).contains("set group_replication_single_primary_mode");
    }

    private static String warnings() {
        var login = new DatabaseLogin(scene.schema.url(), scene.schema.user(), scene.schema.password());
        try (var pool = Databases.pool(login, "checks", 3)) {
            return new DatabaseChecks(new Transactions(pool), login).run().toString();
        }
    }

    private static String health(Instance instance, String part) {
        return RestClient.create(instance.managementUrl())
                .get()
                .uri("/actuator/health/" + part)
                .exchange((request, response) -> response.bodyTo(String.class));
    }

    /** One caller on each transport asks throughout, and the fault comes when a third of the refunds is sent. */
    private static void refundsAround(String prefix, Executable fault) throws Throwable {
        List<String> names = scene.payments(prefix, REFUNDS);
        SENDS.clear();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            var callers = CompletableFuture.allOf(
                    CompletableFuture.runAsync(() -> ask(scene.http, names.subList(0, REFUNDS / 2)), threads),
                    CompletableFuture.runAsync(
                            () -> ask(throughTemporal, names.subList(REFUNDS / 2, REFUNDS)), threads));
            scene.await("the first sends", () -> SENDS.size() >= REFUNDS / 3);
            assertThat(SENDS).as("sends before the fault").hasSizeLessThan(REFUNDS);
            fault.execute();
            callers.join();
        }

        scene.awaitState(names, "succeeded");

        scene.assertPaid(names, 1);
        assertThat(scene.query("SELECT epoch + unadopted FROM database_identity"))
                .isEqualTo("0");
        System.out.println("survived " + prefix + ": " + names.size()
                + " asked and paid once; longest gap between sends: "
                + IntStream.range(1, SENDS.size())
                        .mapToLong(i ->
                                Duration.between(SENDS.get(i - 1), SENDS.get(i)).toSeconds())
                        .max()
                        .orElseThrow()
                + " s");
    }

    private static void ask(RefundClient client, List<String> names) {
        for (String name : names) {
            try {
                scene.request(client, name);
            } catch (AssertionError notAccepted) {
                printRunOf(name);
                throw notAccepted;
            }
            FailoverScene.pause();
        }
    }

    // The servers' logs are deleted with the scene. This shows whether Temporal has handed the run's task to a worker.
    private static void printRunOf(String name) {
        System.out.println("state of " + name + ": "
                + scene.query("SELECT MAX(state) FROM refund_jobs WHERE operation_key = '" + name + "'"));
        String id = WorkflowIds.forRefund(
                new RefundKey(new Caller(scene.stack.caller().caller()), new OperationKey(name)));
        WorkflowClient client = WorkflowClient.newInstance(stubs);
        try {
            System.out.println(client.newUntypedWorkflowStub(id).describe().getRawDescription());
            System.out.println(client.fetchHistory(id).toJson(false));
        } catch (WorkflowException | StatusRuntimeException notShown) {
            System.out.println("Temporal does not show " + id + ": " + notShown);
        }
    }
}
