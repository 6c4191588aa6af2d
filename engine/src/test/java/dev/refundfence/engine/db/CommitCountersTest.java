package dev.refundfence.engine.db;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commits of one instance do not wait for each other, and the loss of any of them is noticed. */
@Tag("service")
class CommitCountersTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final FailoverMonitor monitor = store.watch();

    @BeforeEach
    void start() {
        monitor.check();
    }

    @Test
    void slow_commit_holds_up_neither_the_check_nor_another_registration() {
        try (var slow = Paused.at(PausePoint.BEFORE_COMMIT, store::payment)) {
            assertThat(monitor.check().state()).isEqualTo(INTACT);
            store.payment();
            slow.goOn();
        }

        assertThat(monitor.check().state()).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void loss_of_either_of_two_concurrent_commits_stops_the_next_send(int slot) {
        Fence next = store.held();
        try (var slow = Paused.at(PausePoint.BEFORE_COMMIT, store::payment)) {
            store.payment();
            slow.goOn();
        }

        store.asOwner("DELETE FROM commit_counters WHERE slot = " + slot);
        store.payment();

        assertThat(store.begin(next, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThat(monitor.check().state()).isEqualTo(UNADOPTED);
    }

    /** The instance uses a stale server for one commit, and then the right one again. */
    @Test
    void commit_on_a_database_that_lacks_an_earlier_one_is_missed_on_the_right_database_too() {
        store.payment();
        long onTheRightDatabase = store.rows.countedCommits();
        store.asOwner("UPDATE commit_counters SET commits = 0");
        store.payment();

        store.asOwner("UPDATE commit_counters SET commits = " + onTheRightDatabase);

        assertThat(monitor.check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void commit_that_fails_is_not_missed_and_gives_its_counter_back() {
        store.payment();
        Paused.dyingAfter(0, () -> store.payment().isEmpty());
        assertThat(monitor.check().state()).isEqualTo(INTACT);

        store.payment();

        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue("SELECT COUNT(*) FROM commit_counters")))
                .isEqualTo(1L);
    }
}
