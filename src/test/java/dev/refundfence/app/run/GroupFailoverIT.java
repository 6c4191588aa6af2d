package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Ports;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A real replication group of three. Money is counted at the provider. Each test goes on where the one before has ended. */
@Tag("service")
@Tag("long")
@Tag("cluster")
@TestMethodOrder(OrderAnnotation.class)
class GroupFailoverIT {
    private static final List<MysqlNode> MEMBERS = new ArrayList<>();
    private static final List<Instant> SENDS = new CopyOnWriteArrayList<>();

    private static FailoverScene scene;
    private static Shop shop;

    @BeforeAll
    static void start() throws IOException {
        assumeFalse(Boolean.getBoolean("cluster.small"), "not at the daily size");
        MysqlNode first = MysqlNode.initialise(Progress.to(System.out)).orElseGet(() -> abort("there is no mysqld"));
        MEMBERS.addAll(List.of(first, first.copy(), first.copy()));
        List<String> addresses =
                MEMBERS.stream().map(member -> "127.0.0.1:" + Ports.free()).toList();
        String group = UUID.randomUUID().toString();
        for (int i = 0; i < MEMBERS.size(); i++) {
            MEMBERS.get(i)
                    .configure(List.of(
                            "--plugin-load-add=group_replication.so",
                            "--group-replication-group-name=" + group,
                            "--group-replication-local-address=" + addresses.get(i),
                            "--group-replication-group-seeds=" + String.join(",", addresses),
                            "--group-replication-ip-allowlist=127.0.0.1",
                            "--group-replication-recovery-get-public-key=ON",
                            "--group-replication-start-on-boot=OFF"));
            MEMBERS.get(i).start();
            join(MEMBERS.get(i), i == 0);
        }
        scene = new FailoverScene(
                first, "GRANT SELECT ON performance_schema.replication_group_member_stats TO refunds_app");
        shop = Shop.at(scene.stack, scene.stack.client().scope());
        scene.stack.addApplication().start();
        scene.stripe.beforeRefunding(payment -> SENDS.add(Instant.now()));
        scene.await(
                "three members",
                () -> scene.query(
                                "SELECT COUNT(*) FROM performance_schema.replication_group_members WHERE member_state = 'ONLINE'")
                        .equals("3"));
    }

    private static void join(MysqlNode member, boolean bootstraps) {
        member.run(
                "SET GLOBAL group_replication_bootstrap_group = " + (bootstraps ? "ON" : "OFF"),
                "START GROUP_REPLICATION USER = '%s', PASSWORD = '%s'".formatted(MysqlNode.USER, member.password()),
                "SET GLOBAL group_replication_bootstrap_group = OFF");
    }

    @AfterAll
    static void stop() throws IOException {
        if (scene != null) {
            shop.close();
            scene.close();
        }
        MEMBERS.forEach(MysqlNode::close);
    }

    @Test
    @Order(1)
    void switchover_needs_no_person() {
        refundsAround(
                "switched",
                () -> MEMBERS.getFirst()
                        .run("SELECT group_replication_set_as_primary('"
                                + MEMBERS.get(1).run("SELECT @@server_uuid") + "')"));
    }

    @Test
    @Order(2)
    void killed_primary_needs_no_person() {
        refundsAround("killed", MEMBERS.get(1)::close);
    }

    @Test
    @Order(3)
    void group_that_is_bootstrapped_from_another_member_waits_for_an_operator() {
        MysqlNode primary = primaries().getFirst();
        MysqlNode other = MEMBERS.getFirst().equals(primary) ? MEMBERS.getLast() : MEMBERS.getFirst();
        // The member has every commit, so only the group's new id can tell.
        primary.run("SET GLOBAL super_read_only = ON");
        other.run(
                "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + primary.run("SELECT @@gtid_executed") + "')",
                "STOP GROUP_REPLICATION");
        primary.close();

        join(other, true);
        scene.routeTo(other);

        scene.awaitPause();
    }

    /** The callers take turns on both transports, and the fault comes while sends are under way. */
    private static void refundsAround(String prefix, Runnable fault) {
        List<String> names = scene.payments(prefix, 100);
        SENDS.clear();
        for (int i = 0; i < names.size(); i++) {
            scene.request(i % 2 == 0 ? scene.http : shop.refunds(), names.get(i));
            if (i == names.size() / 2) {
                fault.run();
                scene.await("an election", () -> !primaries().isEmpty());
                scene.routeTo(primaries().getFirst());
            }
        }

        scene.awaitState(names, "succeeded");

        scene.assertPaid(names, 1);
        assertThat(scene.query("SELECT epoch + unadopted FROM database_identity"))
                .isEqualTo("0");
        System.out.println(prefix + ": " + names.size() + " asked and paid once; longest gap between sends: "
                + IntStream.range(1, SENDS.size())
                        .mapToLong(i ->
                                Duration.between(SENDS.get(i - 1), SENDS.get(i)).toSeconds())
                        .max()
                        .orElseThrow()
                + " s");
    }

    private static List<MysqlNode> primaries() {
        return MEMBERS.stream()
                .filter(member -> member.isRunning() && "0".equals(member.run("SELECT @@read_only")))
                .toList();
    }
}
