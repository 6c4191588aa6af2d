package dev.refundfence.app.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.refundfence.app.support.FailoverScene;
import dev.refundfence.client.Cancellation;
import dev.refundfence.services.Instance;
import dev.refundfence.services.MysqlNode;
import dev.refundfence.services.Progress;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Real MySQL servers that lose confirmed commits. Money is counted at the provider. Each test goes on where the one before has ended. */
@Tag("service")
@Tag("long")
@Tag("cluster")
@TestMethodOrder(OrderAnnotation.class)
class LossyFailoverIT {
    private static final String PAUSE = "\"sends_paused\":true";
    private static final String RESUME = "\"sends_paused\":false";
    private static final String ADOPT = RESUME + ",\"new_database\":true,\"transfers_checked\":true";

    private static MysqlNode source;
    private static MysqlNode replica;
    private static FailoverScene scene;

    /** {@code paid} were accepted before the loss and paid in it; {@code forgotten} were accepted in it too. */
    private record Lost(List<String> paid, List<String> cancelled, List<String> forgotten) {
        List<String> sent() {
            return Stream.concat(paid.stream(), forgotten.stream()).toList();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        source = MysqlNode.initialise(Progress.printingTo(System.out)).orElseGet(() -> abort("there is no mysqld"));
        replica = source.copy();
        source.start();
        replica.start();
        replica.executeSql(
                "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %d, SOURCE_AUTO_POSITION = 1, GET_SOURCE_PUBLIC_KEY = 1"
                        .formatted(source.port()),
                "START REPLICA USER = '%s' PASSWORD = '%s'".formatted(MysqlNode.USER, source.password()));
        scene = new FailoverScene(source);
    }

    @AfterAll
    static void stop() throws IOException {
        if (scene != null) {
            scene.close();
            source.close();
            replica.close();
        }
    }

    @Test
    @Order(1)
    void replica_that_is_promoted_with_lost_commits_and_adopted_at_once_pays_nothing_twice() {
        Lost lost = waitingRefunds("promoted");
        replica.executeSql(
                "SELECT WAIT_FOR_EXECUTED_GTID_SET('" + source.executeSql("SELECT @@gtid_executed") + "')",
                "STOP REPLICA",
                "RESET REPLICA ALL");
        goOn(lost);

        source.close();
        scene.routeTo(replica);

        recover(lost);
    }

    @Test
    @Order(2)
    void old_primary_that_comes_back_stops_its_instance_and_lets_none_start() {
        Instance instance = scene.stack.application();
        source.start();
        source.executeSql("UPDATE refunds.provider_controls SET sends_paused = FALSE");
        source.executeSql(
                "UPDATE refunds.refund_jobs SET state = 'ready', next_action = 'send', next_run_at = UTC_TIMESTAMP(6),"
                        + " waits_for = 'provider', waiting_since = created_at,"
                        + " provider_refund_id = NULL, closed_at = NULL WHERE state = 'cancelled'");

        scene.routeTo(source);
        replica.close();

        scene.await("the end of the instance", () -> instance.process().isEmpty());
        assertThatThrownBy(instance::start).hasMessageContaining("This is an old primary");
        scene.assertPaid(List.of("promotedc0", "promotedc1", "promotedc2"), 0);
        source.close();
        replica.start();
        scene.routeTo(replica);
        instance.start();
    }

    @Test
    @Order(3)
    void data_folder_that_is_restored_under_a_running_instance_pays_nothing_twice() {
        // Or else the refunds would spend this test on their look-ups.
        scene.query("UPDATE database_identity SET lost_until = NULL, doubt_until = NULL");
        Lost lost = waitingRefunds("rewound");
        Runnable restore = replica.killAndBackUp();
        replica.start();
        goOn(lost);

        restore.run();
        replica.start();

        recover(lost);
    }

    @Test
    @Order(4)
    void failover_while_no_instance_runs_lets_one_start_and_accept() {
        scene.stack.application().stop();
        replica.close();
        replica.resetServerUuid();
        replica.start();

        scene.stack.application().start();

        List<String> names = scene.payments("restarted", 3);
        names.forEach(name -> scene.request(scene.http, name));
        scene.awaitPause();
        scene.assertPaid(names, 0);
        scene.control(ADOPT);
        scene.awaitState(names, "succeeded");
        scene.assertPaid(names, 1);
    }

    @Test
    @Order(5)
    void data_folder_that_is_restored_beside_an_emptied_temporal_pays_nothing_twice() {
        scene.query("UPDATE database_identity SET lost_until = NULL, doubt_until = NULL");
        Instance instance = scene.stack.application();
        Lost lost = waitingRefunds("emptied");
        Runnable restore = replica.killAndBackUp();
        replica.start();
        goOn(lost);

        instance.kill();
        restore.run();
        scene.deleteDatabaseRecordInTemporal();
        replica.start();
        instance.start();

        recover(lost);
    }

    private static Lost waitingRefunds(String prefix) {
        scene.control(PAUSE);
        Lost lost = new Lost(
                scene.payments(prefix + "p", 20), scene.payments(prefix + "c", 3), scene.payments(prefix + "f", 5));
        lost.paid().forEach(name -> scene.request(scene.http, name));
        lost.cancelled().forEach(name -> scene.request(scene.http, name));
        return lost;
    }

    /** Everything here will be lost. */
    private static void goOn(Lost lost) {
        for (String name : lost.cancelled()) {
            scene.await("the cancel of " + name, () -> scene.http.cancel(name) == Cancellation.CANCELLED);
        }
        lost.forgotten().forEach(name -> scene.request(scene.http, name));
        scene.control(RESUME);
        scene.awaitState(lost.sent(), "succeeded");
        for (String name : lost.sent()) {
            scene.stripe.emptyNextRefundLists("pi_" + name, Integer.MAX_VALUE);
            scene.stripe.hideAmountRefunded("pi_" + name);
        }
    }

    private static void recover(Lost lost) {
        scene.await(
                "the notice",
                () -> scene.query("SELECT unadopted FROM database_identity").equals("1"));
        scene.control(ADOPT);
        lost.forgotten().forEach(name -> scene.request(scene.http, name));
        String asked = "SELECT COUNT(DISTINCT job_id) FROM refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                + " WHERE outcome = 'not_found' AND operation_key IN ('" + String.join("', '", lost.sent()) + "')";
        scene.await(
                "a look-up of each that finds nothing",
                () -> scene.query(asked).equals("" + lost.sent().size()));
        lost.sent().forEach(name -> scene.stripe.emptyNextRefundLists("pi_" + name, 0));

        scene.awaitState(lost.sent(), "succeeded");
        scene.awaitState(lost.cancelled(), "manual_review lost_commits");

        scene.assertPaid(lost.sent(), 1);
        scene.assertPaid(lost.cancelled(), 0);
        assertThat(scene.query("SELECT unadopted FROM database_identity")).isEqualTo("0");
    }
}
