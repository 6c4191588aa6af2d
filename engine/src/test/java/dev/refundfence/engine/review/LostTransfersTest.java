package dev.refundfence.engine.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.engine.intake.DeclaredHistory;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.sql.CommitUnknownException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No provider knows of a bank transfer, so Temporal counts their records. */
@Tag("service")
@Tag("slow")
class LostTransfersTest {

    private static final AuditInfo ANN = new AuditInfo("ann", "the replica was behind");
    private static final FailoverMonitor.Settings SETTINGS =
            new FailoverMonitor.Settings(Duration.ofHours(1), Duration.ofDays(30), Duration.ZERO, false);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture review = new ReviewFixture(store);
    private final InMemoryBindingStore record = new InMemoryBindingStore();
    private final FailoverMonitor watch = new FailoverMonitor(store.transactions, record, SETTINGS);

    @BeforeEach
    void start() {
        watch.check();
    }

    private Proposal transfer(String payment) {
        return review.proposal(payment, Resolution.RECORD_TRANSFER, new Details(null, 1_500L, null, null, null, null));
    }

    private void loseATransfer(String payment) {
        review.waiting(transfer(payment));
        store.asOwner("DELETE FROM outflows");
        store.asOwner("DELETE FROM review_resolutions");
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
    }

    @Test
    void database_that_has_lost_a_transfer_is_adopted_only_when_that_is_recorded_again() {
        String payment = store.payment();
        loseATransfer(payment);

        assertThatThrownBy(() -> watch.adopt(ANN, false)).hasMessageContaining("has lost 1 of the bank transfers");
        assertThatThrownBy(() -> watch.adopt(ANN, true)).hasMessageContaining("has lost 1 of the bank transfers");
        review.waiting(transfer(payment));

        assertThat(watch.adopt(ANN, true)).isEqualTo(FailoverMonitor.State.UNADOPTED);
    }

    @Test
    void transfer_that_is_recorded_before_the_adoption_is_counted_in_temporal() {
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.check();

        review.waiting(transfer(store.payment()));

        assertThat(record.read().owner().transfers()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void another_transfer_does_not_hide_the_loss(boolean isNoticedFirst) {
        loseATransfer(store.payment());
        if (isNoticedFirst) {
            watch.check();
        }
        review.waiting(transfer(store.payment()));

        assertThatThrownBy(() -> watch.adopt(ANN, false)).hasMessageContaining("may lack some of the bank transfers");
        assertThatThrownBy(() -> watch.adopt(ANN, false)).as("a second command").hasMessageContaining("may lack");
        assertThat(watch.adopt(ANN, true)).isEqualTo(FailoverMonitor.State.UNADOPTED);
    }

    @Test
    void running_instance_remembers_the_count_that_temporal_has_lost_too() {
        NamespaceBinding backup = record.read().owner();
        loseATransfer(store.payment());
        record.replace(record.read(), backup);

        assertThatThrownBy(() -> watch.adopt(ANN, false)).hasMessageContaining("has lost 1 of the bank transfers");
    }

    @Test
    void running_instance_restores_the_count_that_temporal_has_lost_too() {
        var other = new FailoverMonitor(new Transactions(store.pool), record, SETTINGS);
        other.check();
        NamespaceBinding backup = record.read().owner();
        loseATransfer(store.payment());
        record.replace(record.read(), backup);
        other.check();

        watch.check();

        assertThatThrownBy(() -> other.adopt(ANN, false)).hasMessageContaining("has lost 1 of the bank transfers");
    }

    @Test
    void transfer_is_not_confirmed_to_its_operator_until_temporal_has_counted_it() {
        Proposal proposal = transfer(store.payment());
        record.isReadOnly = true;

        assertThatThrownBy(() -> review.propose(proposal)).isInstanceOf(CommitUnknownException.class);
        record.isReadOnly = false;
        review.waiting(proposal);

        assertThat(record.read().owner().transfers()).isEqualTo(1);
    }

    @Test
    void database_that_has_lost_a_declared_transfer_is_adopted_only_when_that_is_declared_again() {
        var payment = store.payments
                .find(StoreFixture.SHOP, store.payment())
                .orElseThrow()
                .payment();
        var history = new DeclaredHistory(
                List.of(new EarlierRefund(1_500, null, null, null, true)),
                StoreFixture.contract(StoreFixture.LEDGER),
                null,
                List.of(),
                null);
        store.paymentIntake.register(payment, history);
        store.asOwner("DELETE FROM outflows");
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");

        assertThatThrownBy(() -> watch.adopt(ANN, true)).hasMessageContaining("has lost 1 of the bank transfers");
        store.paymentIntake.register(payment, history);

        assertThat(watch.adopt(ANN, true)).isEqualTo(FailoverMonitor.State.UNADOPTED);
    }
}
