package dev.refundfence.store.operations;

import static dev.refundfence.store.operations.DatabaseWatch.State.INTACT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.database.Witnesses;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A backup of both the database and Temporal agrees with itself. Only the silence since its last heartbeat gives it away. */
@Tag("service")
class RestoredWithTemporalTest {
    private static final By ANN = new By("ann", "both were restored");
    private static final String PROMOTE = "UPDATE database_identity SET server = 'the old primary'";
    private static final String BEFORE_THE_SERVER_STARTED =
            "UPDATE heartbeats SET at = FROM_UNIXTIME(" + Witnesses.SERVER_START + " - 5)";

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final Owner.Registry temporal = new Owner.InMemory();
    private final DatabaseWatch first = instance(temporal, Duration.ofHours(1));

    private DatabaseWatch instance(Owner.Registry registry, Duration longestSilence) {
        return new DatabaseWatch(
                new Transactions(store.pool),
                registry,
                new DatabaseWatch.Settings(Duration.ofSeconds(20), Duration.ofDays(30), longestSilence, false));
    }

    @BeforeEach
    void start() {
        assertThat(first.check().state()).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @CsvSource({"50, PT1H, INTACT", "70, PT1H, UNADOPTED", "70, PT2H, INTACT", "70, PT0S, INTACT"})
    void long_silence_counts_as_a_loss_even_after_an_orderly_stop(
            int minutes, Duration allowed, DatabaseWatch.State found) {
        first.leave();
        store.rows.execute("UPDATE heartbeats SET at = at - INTERVAL " + minutes + " MINUTE");

        assertThat(instance(temporal, allowed).check().state()).isEqualTo(found);
    }

    @Test
    void instance_that_was_cut_off_since_the_backup_does_not_vouch_for_it() {
        instance(temporal, Duration.ofHours(1)).check();
        store.rows.execute("UPDATE heartbeats SET at = at - INTERVAL 70 MINUTE");

        assertThat(first.check().state()).isEqualTo(DatabaseWatch.State.UNADOPTED);
    }

    @Test
    void adoption_needs_a_check_of_the_transfers_even_where_a_survivor_and_temporal_know_of_none() {
        store.rows.execute(PROMOTE);

        assertThatThrownBy(() -> first.adopt(ANN, false)).hasMessageContaining("may lack some of the bank transfers");
        assertThatThrownBy(() -> first.adopt(ANN, false))
                .as("a second command")
                .hasMessageContaining("--transfers-checked");
        assertThat(first.isUnadopted()).isTrue();

        first.adopt(ANN, true);
        assertThat(first.isUnadopted()).isFalse();
    }

    @Test
    void old_heartbeats_of_others_mean_nothing_while_one_instance_beats() {
        store.rows.execute("INSERT INTO heartbeats VALUES ('other', 1, '2000-01-01', TRUE)");

        assertThat(first.check().state()).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @CsvSource({"true, true, UNADOPTED", "true, false, INTACT", "false, true, INTACT"})
    void restarted_server_beside_an_empty_temporal_counts_as_a_loss(
            boolean restarted, boolean emptied, DatabaseWatch.State found) {
        first.leave();
        if (restarted) {
            store.rows.execute(BEFORE_THE_SERVER_STARTED);
        }

        DatabaseWatch next = instance(emptied ? new Owner.InMemory() : temporal, Duration.ofDays(3_650));

        assertThat(next.check().state()).isEqualTo(found);
    }
}
