package dev.refundfence.engine.recovery;

import static dev.refundfence.engine.recovery.RecoveryFixture.ANN;
import static dev.refundfence.engine.types.RecoveryCause.COMMIT_MISSING;
import static dev.refundfence.engine.types.RecoveryCause.OPERATOR;
import static dev.refundfence.engine.types.RecoveryCause.RESULT_MISSING;
import static dev.refundfence.engine.types.RecoveryCause.SERVER_CHANGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.recovery.DataLossDetector.WorkflowResult;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.DatabaseFailedException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jooq.tools.jdbc.DefaultConnection;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The three checks. A restore is simulated by changing the rows that it would change. */
@Tag("service")
class DataLossDetectorTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final Recovery recovery = store.engine.recovery;
    private final DataLossDetector detector = recovery.detector();

    @BeforeEach
    void startInstance() {
        detector.checkDatabase();
    }

    @Test
    void normal_operation_is_not_reported_as_data_loss() {
        store.closedAsSucceeded();
        anotherInstance(store.pool).checkDatabase();

        assertThat(causeAfterCheck()).isNull();
        assertThat(causeAfterCheck()).isNull();
    }

    @Test
    void detects_changed_database_server() {
        moveToAnotherServer();

        assertThat(causeAfterCheck()).isEqualTo(SERVER_CHANGED);
        assertThat(recovery.status().detail()).contains("the old server");
    }

    @Test
    void failover_within_mysql_replication_group_does_not_stop_refunds() {
        DataLossDetector member = anotherInstance(memberOfGroup("first bootstrap"));
        member.checkDatabase();
        moveToAnotherServer();

        member.checkDatabase();

        assertThat(store.claim(store.accepted()).result()).isEqualTo(ClaimResult.Status.CLAIMED);
    }

    @Test
    void recreating_the_mysql_replication_group_starts_recovery_mode() {
        anotherInstance(memberOfGroup("first bootstrap")).checkDatabase();
        moveToAnotherServer();

        anotherInstance(memberOfGroup("second bootstrap")).checkDatabase();

        assertThat(recovery.status().cause()).isEqualTo(SERVER_CHANGED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UPDATE heartbeats SET beat = beat - 1", "DELETE FROM heartbeats"})
    void missing_heartbeat_row_is_reported_as_data_loss(String restore) {
        store.asOwner(restore);

        assertThat(causeAfterCheck()).isEqualTo(COMMIT_MISSING);
    }

    /** In the second case, the restored database has given the lost row's id to another transition. */
    @ParameterizedTest
    @ValueSource(
            strings = {"DELETE FROM refund_transitions", "UPDATE refund_transitions SET at = at + INTERVAL 1 SECOND"})
    void detects_data_loss_in_the_refund_history(String restore) {
        store.accepted();
        store.asOwner(restore);

        assertThat(causeAfterCheck()).isEqualTo(COMMIT_MISSING);
    }

    @Test
    void detects_data_loss_that_happened_while_database_was_unreachable() {
        var database = new LossyDataSource(store.pool);
        DataLossDetector instance = anotherInstance(database.dataSource());
        instance.checkDatabase();
        assertThat(instance.hasLastCheckSucceeded()).isTrue();

        database.refuseConnections(Integer.MAX_VALUE);
        assertThatThrownBy(instance::checkDatabase).isInstanceOf(DatabaseFailedException.class);
        assertThat(instance.hasLastCheckSucceeded()).isFalse();

        store.asOwner("DELETE FROM heartbeats");
        database.refuseConnections(0);
        instance.checkDatabase();
        assertThat(recovery.status().cause()).isEqualTo(COMMIT_MISSING);
    }

    @Test
    void same_data_loss_does_not_start_recovery_mode_twice() {
        DataLossDetector cutOff = anotherInstance(store.pool);
        cutOff.checkDatabase();
        store.accepted();
        store.asOwner("DELETE FROM refund_transitions");
        store.asOwner("DELETE FROM heartbeats");
        recovery.endWithDataLoss(ANN);

        cutOff.checkDatabase();
        cutOff.checkDatabase();
        detector.checkDatabase();

        assertThat(causeAfterCheck()).isNull();
    }

    @Test
    void detects_new_data_loss_after_recovery_mode_has_ended() {
        recovery.start(ANN);
        recovery.endWithDataLoss(ANN);
        detector.checkDatabase();

        store.asOwner("DELETE FROM heartbeats");

        assertThat(causeAfterCheck()).isEqualTo(COMMIT_MISSING);
    }

    @Test
    void detects_finished_workflow_whose_refund_is_missing_from_database() {
        RefundKey unknown = StoreFixture.request("lost-payment", 1_500).key();

        detector.checkWorkflowResults(
                List.of(paid(store.closedAsSucceeded().jobId()), new WorkflowResult(unknown, RefundState.SUCCEEDED)));

        assertThat(recovery.status().cause()).isEqualTo(RESULT_MISSING);
        assertThat(recovery.status().detail()).contains(unknown.operationKey().value());
    }

    @Test
    void reports_data_loss_if_workflow_says_paid_but_database_does_not() {
        detector.checkWorkflowResults(List.of(paid(store.accepted())));

        assertThat(recovery.status().cause()).isEqualTo(RESULT_MISSING);
    }

    @Test
    void refund_returned_by_the_bank_is_not_reported_as_data_loss() {
        detector.checkWorkflowResults(
                List.of(paid(store.returned(store.closedAsSucceeded().jobId()))));

        assertThat(recovery.status().isOn()).isFalse();
    }

    @Test
    void proven_data_loss_takes_priority_as_the_reason_for_recovery_mode() {
        recovery.start(ANN);
        moveToAnotherServer();
        assertThat(causeAfterCheck()).isEqualTo(OPERATOR);

        store.asOwner("DELETE FROM heartbeats");
        assertThat(causeAfterCheck()).isEqualTo(COMMIT_MISSING);

        moveToAnotherServer();
        detector.checkWorkflowResults(List.of(paid(store.accepted())));
        assertThat(causeAfterCheck()).isEqualTo(COMMIT_MISSING);
    }

    private RecoveryCause causeAfterCheck() {
        detector.checkDatabase();
        return recovery.status().cause();
    }

    private void moveToAnotherServer() {
        store.rows.execute("UPDATE recovery_state SET server = 'the old server'");
    }

    private WorkflowResult paid(long job) {
        return new WorkflowResult(store.rows.key(job), RefundState.SUCCEEDED);
    }

    private static DataLossDetector anotherInstance(DataSource database) {
        return StoreFixture.engineOn(database).dataLossDetector;
    }

    /** The same server, which answers the two queries about its replication group as a member would. A long run tests a real group. */
    private DataSource memberOfGroup(String bootstrap) {
        InvocationHandler pool = (proxy, getConnection, none) -> new DefaultConnection(store.pool.getConnection()) {
            @Override
            public PreparedStatement prepareStatement(String sql) throws SQLException {
                if (sql.contains("group_replication_group_name")) {
                    return super.prepareStatement(
                            "SELECT 'group_replication_group_name', 'refunds' UNION SELECT 'group_replication_single_primary_mode', 'ON'");
                }
                return super.prepareStatement(
                        sql.contains("replication_group_member_stats") ? "SELECT '" + bootstrap + "'" : sql);
            }
        };
        return (DataSource)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class}, pool);
    }
}
