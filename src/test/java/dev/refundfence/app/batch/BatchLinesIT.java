package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.ShopBatch.assertPaid;
import static dev.refundfence.app.batch.ShopBatch.captureUnregistered;
import static dev.refundfence.app.batch.ShopBatch.upload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cancelled line is never paid, even if its file is uploaded again. Money is counted at Stripe. */
@EndToEndTest
@Tag("slow")
class BatchLinesIT {
    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);
    private static final String TICKET = "ticket";
    // A batch submits only this many lines until the provider has responded.
    private static final int TRIAL_LINES = 10;

    @Test
    void refunds_cancelled_while_batch_is_paused_are_never_paid() {
        List<Purchase> purchases = captureUnregistered("stripe", 14);
        Purchase submitted = purchases.get(9);
        Purchase waiting = purchases.get(10);
        Purchase waitingForSupport = purchases.get(11);
        ShopBatch batch = upload(purchases, TICKET, "100", "20");

        whileTrialIsUnsent(batch, () -> {
            batch.pause();
            assertThat(waiting.refund(TICKET).status()).isEqualTo(404);
            assertThat(List.of(submitted.cancel(TICKET), waiting.cancel(TICKET), cancelAsOperator(waitingForSupport)))
                    .extracting(Response::brief)
                    .containsOnly("200 cancelled");
        });
        batch.resume();
        batch.awaitEnd();

        assertThat(batch.count("/progress/outcomes/withdrawn")).isEqualTo(3);
        assertThat(batch.checkAgain().count("/lines")).isZero();
        ShopBatch sameKeys = upload(purchases, TICKET, "100", "20");
        assertThat(sameKeys.count("/preview/verdicts/withdrawn")).isEqualTo(3);
        sameKeys.start("key_used", "may_be_paid");
        sameKeys.awaitEnd();
        assertPaid(purchases.subList(0, 9), 2_000L);
        assertPaid(purchases.subList(9, 12));
        assertPaid(purchases.subList(12, 14), 2_000L);
    }

    /** Starts the batch while Stripe is paused, and runs the action once the first lines have become refunds. */
    private static void whileTrialIsUnsent(ShopBatch batch, Runnable action) {
        OPERATORS.pause("stripe");
        try {
            batch.start();
            batch.awaitOpenRefunds(TRIAL_LINES);
            action.run();
        } finally {
            OPERATORS.resume("stripe");
        }
    }

    private static Response cancelAsOperator(Purchase purchase) {
        return OPERATORS.post(
                SharedStack.REVIEWER, "/refunds/" + Purchase.CALLER + "/" + purchase.key(TICKET) + "/cancel", "");
    }
}
