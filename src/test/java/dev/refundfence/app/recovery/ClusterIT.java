package dev.refundfence.app.recovery;

import static dev.refundfence.app.recovery.Installation.PARTIAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.RefundClient;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.fake.FakeProvider.ContractViolation;
import dev.refundfence.services.Instance;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Router;
import dev.refundfence.services.TemporalCluster;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;

/**
 * Faults under load, on a replication group of three, two nodes of Temporal's production server, and three instances. Stripe ignores
 * idempotency keys here, so any second send is paid twice. Each test continues where the previous one ended, and their counts add up.
 */
@Tag("service")
@Tag("long")
@Tag("cluster")
@TestMethodOrder(OrderAnnotation.class)
class ClusterIT {
    private static final int SENDS_AROUND_A_FAULT = 30;
    private static final int BACKLOG = Integer.getInteger("cluster.backlog", 600);
    // Longer than a claim's lease.
    private static final Duration OUTAGE = Duration.ofSeconds(35);

    private static MysqlGroup group;
    private static TemporalCluster temporal;
    private static Router balancer;
    private static Installation installation;
    private static WorkflowServiceStubs stubs;
    private static List<RefundClient> clients;
    private static Instance second;
    private static Instance third;
    private static List<Router> networkOfThird;

    @BeforeAll
    static void start() throws IOException {
        group = MysqlGroup.start();
        temporal = TemporalCluster.start(Servers.PROGRESS, 2);
        balancer = new Router(temporal.port(0), Duration.ZERO);
        installation = new Installation(group.members().getFirst(), address(balancer), Map.of(), MysqlGroup.GRANT);
        installation.stripe.violate(ContractViolation.IGNORES_KEYS);

        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(address(balancer))
                .build());
        var caller = installation.stack.caller();
        clients = List.of(
                installation.client,
                new TemporalRefundClient(
                        WorkflowClient.newInstance(stubs),
                        URI.create(installation.stack.applicationUrl()),
                        caller.caller(),
                        caller.secret()));

        var toDatabase = new Router(installation.router.port(), Duration.ZERO);
        var toTemporal = new Router(balancer.port(), Duration.ZERO);
        networkOfThird = List.of(toDatabase, toTemporal);
        second = installation.stack.addApplication();
        third = installation.stack.addApplication(Map.of(
                "REFUNDS_DB_URL",
                installation.schema.url().replace(address(installation.router), address(toDatabase)),
                "TEMPORAL_ADDRESS",
                address(toTemporal)));
        List.of(second, third).forEach(Instance::start);
        group.awaitAllOnline(installation);
    }

    private static String address(Router router) {
        return "127.0.0.1:" + router.port();
    }

    @AfterAll
    static void stop() throws IOException {
        if (installation != null) {
            stubs.shutdownNow();
            installation.close();
            for (Router router : networkOfThird) {
                router.close();
            }
            balancer.close();
            temporal.close();
            group.close();
        }
    }

    @Test
    @Order(1)
    void survives_planned_switch_of_database_primary() throws Throwable {
        assertSurvives("a switchover", () -> {
            String next = group.others(installation.primary()).getFirst().executeSql("SELECT @@server_uuid");
            installation.query("SELECT group_replication_set_as_primary('" + next + "')");
            assertThat(Installation.health(second, "/readiness")).contains("the database is read-only");
            group.followElection(installation);
        });
    }

    @Test
    @Order(2)
    void survives_frozen_primary() throws Throwable {
        MysqlNode old = installation.primary();
        assertSurvives("a frozen primary", () -> {
            old.setSuspended(true);
            group.followElection(installation);
            old.setSuspended(false);
        });
        group.awaitAllOnline(installation);
    }

    @Test
    @Order(3)
    void survives_primary_losing_quorum() throws Throwable {
        List<MysqlNode> others = group.others(installation.primary());
        assertSurvives("a primary without a majority", () -> {
            others.forEach(member -> member.setSuspended(true));
            Thread.sleep(OUTAGE);
            others.forEach(member -> member.setSuspended(false));
        });
        group.awaitAllOnline(installation);
    }

    @Test
    @Order(4)
    void survives_killed_temporal_node() throws Throwable {
        assertSurvives("a killed Temporal node", () -> {
            temporal.kill(0);
            balancer.routeTo(temporal.port(1));
        });
        temporal.startNode(0);
    }

    @Test
    @Order(5)
    void survives_frozen_temporal_node() throws Throwable {
        assertSurvives("a frozen Temporal node", () -> {
            temporal.setSuspended(1, true);
            balancer.routeTo(temporal.port(0));
            balancer.disconnectClients();
            Thread.sleep(OUTAGE);
            temporal.setSuspended(1, false);
        });
    }

    @Test
    @Order(6)
    void survives_instances_being_killed_or_cut_off_from_the_network() throws Throwable {
        assertSurvives("a killed and a partitioned instance", () -> {
            second.kill();
            networkOfThird.forEach(router -> router.setPartitioned(true));
            Thread.sleep(OUTAGE);
            networkOfThird.forEach(router -> router.setPartitioned(false));
        });
        second.start();
    }

    @Test
    @Order(7)
    void queued_refunds_are_paid_once_despite_several_server_failures() throws InterruptedException {
        Installation.PROVIDERS.forEach(installation.operators::pause);
        IntStream.range(0, BACKLOG / 2).parallel().forEach(any -> installation.requestAtEachProvider(PARTIAL));
        int sendsAtTheEnd = installation.sends() + BACKLOG;
        Installation.PROVIDERS.forEach(installation.operators::resume);

        installation.awaitMoreSends(BACKLOG / 6);
        installation.primary().close();
        group.followElection(installation);

        installation.awaitMoreSends(BACKLOG / 6);
        second.kill();

        installation.awaitMoreSends(BACKLOG / 6);
        List.of(0, 1).forEach(node -> temporal.setSuspended(node, true));
        assertThat(installation.sends()).as("sends before the last fault").isLessThan(sendsAtTheEnd);
        Thread.sleep(OUTAGE);
        List.of(0, 1).forEach(node -> temporal.setSuspended(node, false));

        installation.assertAllPaidOnceWithoutReview("a backlog through three faults");
    }

    @Test
    @Order(8)
    void forced_failover_to_a_mysql_replica_starts_recovery_mode() {
        MysqlNode primary = installation.primary();
        MysqlNode other = group.others(primary).getFirst();
        // The member has every commit, so only the group's new id shows that it was not elected.
        primary.executeSql("SET GLOBAL super_read_only = ON");
        other.executeSql(
                "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + primary.executeSql("SELECT @@gtid_executed") + "')",
                "STOP GROUP_REPLICATION");
        primary.close();
        MysqlGroup.join(other, true);
        installation.routeTo(other);

        installation.await("recovery mode", () -> installation.recoveryCause().equals("server_changed"));
    }

    @Test
    @Order(9)
    void startup_warns_about_mysql_group_replication_settings() {
        installation.query(MysqlGroup.GRANT.replace("GRANT", "REVOKE").replace(" TO ", " FROM "));
        assertThat(startupWarnings()).contains("GRANT SELECT ON performance_schema");
        installation.query("SET GLOBAL group_replication_consistency = 'EVENTUAL'");
        assertThat(startupWarnings()).contains("set group_replication_consistency");
        installation.query("SELECT group_replication_switch_to_multi_primary_mode()");
        assertThat(startupWarnings()).contains("set group_replication_single_primary_mode");
    }

    private static String startupWarnings() {
        var schema = installation.schema;
        var login = new DatabaseLogin(schema.url(), schema.user(), schema.password());
        try (var pool = Databases.pool(login, "checks", 3)) {
            return new DatabaseChecks(Engine.transactions(pool, Policy.DEFAULT), login)
                    .run()
                    .toString();
        }
    }

    /** Callers request refunds over HTTP and through Temporal before, during and after the fault. */
    private static void assertSurvives(String scenario, Executable fault) throws Throwable {
        var load = new Load(installation, clients);
        try (load) {
            installation.awaitMoreSends(SENDS_AROUND_A_FAULT);
            fault.execute();
            installation.awaitMoreSends(SENDS_AROUND_A_FAULT);
        }
        installation.assertAllPaidOnceWithoutReview(scenario);
    }
}
