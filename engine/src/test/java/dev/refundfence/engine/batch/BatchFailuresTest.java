package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch pauses itself when most of its refunds fail for one cause, wherever in the file and however late the answers come. */
@Tag("service")
@Tag("slow")
class BatchFailuresTest {
    private static final IntFunction<ProviderOutcome> PAID = line -> new ProviderOutcome.Succeeded("pr-" + line);
    private static final IntFunction<ProviderOutcome> RECEIVED =
            line -> new ProviderOutcome.Pending("pr-" + line, "received");
    private static final IntFunction<ProviderOutcome> DECLINED = line -> new ProviderOutcome.Declined("account_closed");

    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @BeforeEach
    void queueTenLines() {
        shop.controls.change(LEDGER, new Change(null, 1.0, null), new AuditInfo("ann", "a real limit"));
    }

    @Test
    void batch_pauses_when_six_of_first_ten_refunds_are_declined() {
        long id = shop.approved(tickets(11));
        send(1, 10, RECEIVED);
        rejectByWebhook(1, 5);
        assertThat(shop.batch(id))
                .extracting(Batch::pause, Batch::acceptedLines)
                .containsExactly(null, 10);

        rejectByWebhook(6, 6);

        assertThat(shop.batch(id))
                .extracting(Batch::pause, Batch::note, Batch::acceptedLines)
                .containsExactly(BatchPauseReason.MANY_FAILURES, "decline_unclear", 10);
    }

    @Test
    void batch_pauses_when_its_sends_get_an_unknown_refusal() {
        long id = shop.approved(tickets(11));

        send(1, 6, line -> new ProviderOutcome.Declined("new_code", ReviewReason.DECLINE_UNCLEAR, false));

        assertThat(shop.batch(id))
                .extracting(Batch::pause, Batch::note)
                .containsExactly(BatchPauseReason.MANY_FAILURES, "decline_unclear");
    }

    @Test
    void batch_waits_up_to_five_minutes_for_first_refunds_to_finish() {
        long id = shop.approved(tickets(11));
        send(1, 10, RECEIVED);
        shop.store.asOwner("UPDATE batches SET changed_at = changed_at - INTERVAL 1 HOUR, runner_until = changed_at");
        List<Long> stuck = shop.store.transactions.read(
                sql -> BatchReports.stuckBatchIds(sql, DatabaseClock.read(sql).minusSeconds(120)));
        assertThat(stuck).isEmpty();

        shop.store.rows.execute("UPDATE refund_jobs SET first_sent_at = first_sent_at - INTERVAL 5 MINUTE");
        shop.runWithoutSends();

        assertThat(shop.batch(id).acceptedLines()).isEqualTo(11);
    }

    @Test
    void batch_continues_once_five_of_its_first_refunds_succeed() {
        long id = shop.approved(tickets(11));
        send(1, 4, PAID);
        assertThat(shop.batch(id).acceptedLines()).isEqualTo(10);

        send(5, 5, PAID);

        assertThat(shop.batch(id).acceptedLines()).isEqualTo(11);
    }

    @Test
    void batch_pauses_when_more_than_half_of_its_recent_refunds_are_declined() {
        long id = shop.approved(tickets(95));
        send(1, 30, PAID);
        send(31, 80, RECEIVED);
        rejectByWebhook(31, 55);
        assertThat(shop.batch(id).pause()).isNull();

        rejectByWebhook(56, 56);

        assertThat(shop.batch(id).pause()).isEqualTo(BatchPauseReason.MANY_FAILURES);
    }

    @Test
    void failures_with_different_causes_do_not_pause_batch() {
        long id = shop.approved(tickets(25));

        send(1, 10, line -> new ProviderOutcome.Declined("cause_" + line % 2));

        assertThat(shop.batch(id))
                .extracting(Batch::pause, Batch::acceptedLines)
                .containsExactly(null, 20);
    }

    @Test
    void resumed_batch_pauses_again_if_refunds_keep_being_declined() {
        long id = shop.approved(tickets(35));
        send(1, 10, DECLINED);
        assertThat(shop.batch(id))
                .extracting(Batch::pause, Batch::note)
                .containsExactly(BatchPauseReason.MANY_FAILURES, "account_closed");

        shop.batches.resume(id, ANN);
        send(11, 20, DECLINED);
        assertThat(shop.batch(id).pause()).isNull();

        send(21, 21, DECLINED);
        assertThat(shop.batch(id).pause()).isEqualTo(BatchPauseReason.MANY_FAILURES);
    }

    /** Sends these lines. The runner works before every ten of them, and afterwards. */
    private void send(int firstLine, int lastLine, IntFunction<ProviderOutcome> answer) {
        for (int line = firstLine; line <= lastLine; line++) {
            if (line % 10 == 1) {
                shop.runWithoutSends();
            }
            ProviderOutcome outcome = answer.apply(line);
            shop.provider.onNextCall(send -> new ProviderResult(outcome, new Response(outcome.word(), null, "{}")));
            shop.finish(shop.store.claim(shop.job("k-" + line)));
        }
        shop.runWithoutSends();
    }

    private void rejectByWebhook(int firstLine, int lastLine) {
        for (int line = firstLine; line <= lastLine; line++) {
            long job = shop.job("k-" + line);
            shop.store.storeWebhook(
                    job, new ProviderOutcome.Failed("pr-" + line, "not_found", ReviewReason.DECLINE_UNCLEAR), true);
            shop.finish(shop.store.claim(job));
        }
        shop.runWithoutSends();
    }
}
