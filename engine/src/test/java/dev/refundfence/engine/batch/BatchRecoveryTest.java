package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.CALLER;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.provider.ReportedRefund;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Batches in recovery mode, and after a data loss. */
@Tag("service")
class BatchRecoveryTest {
    private static final AuditInfo APPROVER = new AuditInfo("bob", "ticket 7");

    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    private final Recovery recovery = shop.store.engine.recovery;

    @Test
    void batch_waits_until_recovery_mode_ends() {
        long id = shop.approved(tickets(2));
        recovery.start(APPROVER);

        shop.runAndSend();
        assertThat(shop.store.transactions.<Integer>read(sql -> sql.fetchCount(REFUND_JOBS)))
                .isZero();

        recovery.endWithNothingLost(APPROVER);
        shop.runAndSend();
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2));
    }

    @Test
    void recovery_mode_only_allows_uploading_and_pausing_batches() {
        long started = shop.approved(tickets(1));
        recovery.start(APPROVER);

        long uploaded = shop.checked(ANN, List.of(line("other", shop.store.payment(), 500L)));
        shop.batches.pause(started, ANN);

        assertThatThrownBy(() -> shop.start(uploaded, BOB)).isInstanceOf(RecoveryModeException.class);
        assertThatThrownBy(() -> shop.batches.checkAgain(uploaded, ANN)).isInstanceOf(RecoveryModeException.class);
        assertThatThrownBy(() -> shop.batches.resume(started, ANN)).isInstanceOf(RecoveryModeException.class);
        assertThatThrownBy(() -> shop.batches.cancel(started, ANN, null)).isInstanceOf(RecoveryModeException.class);
        assertThat(shop.batch(started).state()).isEqualTo(BatchState.PAUSED);
    }

    @Test
    void data_loss_pauses_a_batch_until_an_operator_resumes_it() {
        long id = shop.checked(CALLER, tickets(2));
        shop.start(id, CALLER);
        long notStarted = shop.checked(CALLER, List.of(line("other", shop.store.payment(), 500L)));

        shop.store.recoverFromDataLoss();
        shop.runAndSend();

        assertThat(shop.sends()).isZero();
        assertThat(shop.batch(notStarted).state()).isEqualTo(BatchState.CHECKED);
        assertThat(shop.batches.resume(id, CALLER)).isInstanceOf(Batches.CommandResult.Rejected.class);

        shop.batches.resume(id, ANN);
        shop.runAndSend();
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2));
    }

    @Test
    void reviews_after_data_loss_do_not_pause_the_batch_again() {
        long id = shop.approved(tickets(15));
        shop.runWithoutSends();

        shop.store.recoverFromDataLoss();
        shop.batches.resume(id, ANN);
        shop.runAndSend();

        assertThat(shop.batch(id).pause()).isNull();
        assertThat(shop.sends()).isEqualTo(5);
    }

    @Test
    void refund_sent_before_data_loss_is_recorded_as_paid() {
        String payment = shop.store.payment();
        long id = shop.approved(List.of(line("k-1", payment, 6_000L)));
        reportLostSend(payment);

        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1));
    }

    @Test
    void refund_sent_before_data_loss_shows_as_paid_when_its_csv_is_uploaded_again() {
        String payment = shop.store.payment();
        reportLostSend(payment);
        long id = shop.checked(ANN, List.of(line("k-1", payment, 6_000L)));

        shop.confirm(id, BOB);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1));
    }

    /** The provider's webhook says that it has refunded 60.00 of the 100.00 under the key of k-1. */
    private void reportLostSend(String payment) {
        ReportedRefund paid = shop.provider.payLostSend(key("k-1"), payment, 6_000);
        Reports.deliver(
                shop.store, StoreFixture.CONTRACT.key().keyOf(key("k-1")).value(), paid, true);
    }
}
