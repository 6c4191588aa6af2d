package dev.refundfence.engine.batch;

import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.carrying;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch that cannot go on is a stall, blocks no other batch, and goes on by itself when its cause is removed. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class StuckBatchTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void batch_is_stuck_if_its_preview_fails_for_two_minutes() {
        long broken = shop.upload(ANN, tickets(1));
        shop.store.asOwner("UPDATE batch_lines SET request = CONCAT('?', request)");
        shop.checked(ANN, List.of(carrying("other", "order-2", "debit-2", 1_500L)));
        assertThat(stuck()).isEmpty();

        letTimePass();
        shop.runner().checkUploadedBatches();
        assertThat(stuck()).containsExactly(broken);

        shop.store.asOwner("UPDATE batch_lines SET request = TRIM(LEADING '?' FROM request)");
        shop.runner().checkUploadedBatches();
        assertThat(stuck()).isEmpty();
    }

    @Test
    void broken_batch_is_reported_as_stuck_and_does_not_block_other_batches() {
        long broken = shop.approved(tickets(1));
        shop.store.asOwner("UPDATE batch_lines SET request = CONCAT('?', request)");
        shop.approved(List.of(carrying("other", "order-2", "debit-2", 1_500L)));
        letTimePass();
        shop.runAndSend();

        assertThat(stuck()).containsExactly(broken);
        assertThat(List.of(shop.payouts("k-1"), shop.payouts("other"))).containsExactly(0L, 1L);

        shop.store.asOwner("UPDATE batch_lines SET request = TRIM(LEADING '?' FROM request)");
        shop.runAndSend();
        assertThat(shop.payouts("k-1")).isEqualTo(1);
    }

    @Test
    void progressing_or_waiting_batch_is_not_stuck() {
        long id = shop.approved(tickets(11));
        letTimePass();
        shop.runner().advanceStartedBatches();
        assertThat(shop.batch(id).acceptedLines()).isEqualTo(10);
        assertThat(stuck()).isEmpty();

        shop.batches.pause(id, BOB);
        letTimePass();
        assertThat(stuck()).isEmpty();

        shop.batches.resume(id, BOB);
        shop.runWithoutSends();
        letTimePass();
        assertThat(stuck()).isEmpty();
    }

    @Test
    void batch_is_stuck_if_it_stops_submitting_its_remaining_lines() {
        long id = shop.approved(tickets(11));
        shop.runWithoutSends();
        shop.sendRound();
        letTimePass();
        shop.store.asOwner("UPDATE refund_jobs SET closed_at = closed_at - INTERVAL 3 MINUTE");

        assertThat(stuck()).containsExactly(id);
    }

    @Test
    void reports_batch_that_never_finishes() {
        long id = shop.approved(tickets(1));
        shop.runWithoutSends();
        shop.batches.cancel(id, ANN, null);
        letTimePass();
        assertThat(stuck()).as("its last refund has only just ended").isEmpty();
        shop.store.asOwner("UPDATE refund_jobs SET closed_at = closed_at - INTERVAL 3 MINUTE");
        assertThat(stuck()).containsExactly(id);

        shop.runWithoutSends();
        letTimePass();
        assertThat(stuck()).isEmpty();
    }

    @Test
    void another_worker_takes_over_batch_that_makes_no_progress() {
        long id = shop.approved(tickets(11));
        shop.lease = Duration.ofHours(1);
        shop.store.asOwner("UPDATE batch_lines SET request = CONCAT('?', request)");
        assertThat(shop.runner().advanceStartedBatches()).isFalse();

        shop.store.asOwner("UPDATE batch_lines SET request = TRIM(LEADING '?' FROM request)");
        assertThat(shop.runner().advanceStartedBatches()).isTrue();
        assertThat(shop.runner().advanceStartedBatches()).isFalse();
        assertThat(shop.batch(id)).extracting(Batch::acceptedLines).isEqualTo(10);
    }

    private void letTimePass() {
        shop.store.asOwner(
                "UPDATE batches SET changed_at = changed_at - INTERVAL 3 MINUTE, runner_until = runner_until - INTERVAL 3 MINUTE");
    }

    private List<Long> stuck() {
        return StoreFixture.started(shop.store.engine).stalls.check().stuckBatches();
    }
}
