package dev.refundfence.app.batch;

import static dev.refundfence.app.batch.ShopBatch.assertPaid;
import static dev.refundfence.app.batch.ShopBatch.captureUnregistered;
import static dev.refundfence.app.batch.ShopBatch.upload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.TestSql;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every line of a started file is paid, withdrawn, or in the inbox. Money is counted at Stripe. */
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

    @Test
    void retrying_cancelled_batch_skips_refunds_that_were_cancelled_individually() {
        List<Purchase> purchases = captureUnregistered("stripe", 12);
        ShopBatch batch = upload(purchases, TICKET, "100", "20");
        whileTrialIsUnsent(batch, () -> {
            batch.pause();
            assertThat(purchases.get(10).cancel(TICKET).brief()).isEqualTo("200 cancelled");
            batch.cancel();
            batch.awaitEnd();
        });
        // The batch has used up this key, so the line would be paid under its successor.
        assertThat(purchases.get(9).cancel(TICKET).brief()).isEqualTo("200 cancelled");

        ShopBatch again = batch.checkAgain();
        again.start();
        again.awaitEnd();

        assertPaid(purchases.subList(0, 9), 2_000L);
        assertPaid(purchases.subList(9, 11));
        assertPaid(purchases.subList(11, 12), 2_000L);
    }

    @Test
    void cancelled_batch_can_be_corrected_and_resubmitted() {
        Purchase rejected = Purchase.at("stripe");
        requestAndReject(rejected);
        List<Purchase> others = captureUnregistered("stripe", 79);
        List<Purchase> all = Stream.concat(others.stream(), Stream.of(rejected)).toList();
        ShopBatch wrong = upload(all, TICKET, "100", "4.50");
        whileTrialIsUnsent(wrong, () -> {
            wrong.cancel();
            wrong.awaitEnd();
        });
        awaitInInbox(wrong, 80);
        desk().open("/desk/batch?id=" + wrong.id()).send("/desk/batch/handled", "reason", "wrong amounts");
        assertThat(isInInbox(wrong)).isFalse();

        ShopBatch corrected = upload(all, TICKET, "100", "45");
        corrected.start("line_withdrawn");
        corrected.awaitEnd();

        assertPaid(others, 4_500L);
        assertPaid(List.of(rejected));
        awaitInInbox(corrected, 1);

        ShopBatch rest = corrected.checkAgain();
        rest.start("key_used", "line_withdrawn");
        rest.awaitEnd();

        assertPaid(all, 4_500L);
        awaitUnhandledLines(corrected, 0);
        assertThat(List.of(wrong, corrected, rest)).noneMatch(BatchLinesIT::isInInbox);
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

    private static void requestAndReject(Purchase purchase) {
        String body = """
                {"dry_run":false,"caller":"%s","operation_key":"%s","payment_id":"%s","amount_minor":4500,"currency":"EUR"}""";
        OPERATORS.post(
                SharedStack.REVIEWER, "/refunds", body.formatted(Purchase.CALLER, purchase.key(TICKET), purchase.id()));
        String proposal = purchase.refundForOperators(TICKET).text("proposal");
        OPERATORS.post(SharedStack.APPROVER, "/resolutions/" + proposal + "/reject", "{\"reason\":\"not yet\"}");
        assertThat(purchase.state(TICKET)).isEqualTo("cancelled");
    }

    private static void awaitInInbox(ShopBatch batch, int lines) {
        awaitUnhandledLines(batch, lines);
        assertThat(isInInbox(batch)).isTrue();
    }

    private static void awaitUnhandledLines(ShopBatch batch, int lines) {
        PaymentRows.await(
                () -> lines + " unpaid lines instead of " + countUnhandledLines(batch),
                () -> countUnhandledLines(batch) == lines);
    }

    private static int countUnhandledLines(ShopBatch batch) {
        return TestSql.owner(SharedStack.STACK)
                .sql("SELECT unhandled_lines FROM batches WHERE id = " + batch.id())
                .query(Integer.class)
                .single();
    }

    private static boolean isInInbox(ShopBatch batch) {
        return desk().open("/desk").select("main a").eachAttr("href").contains("/desk/batch?id=" + batch.id());
    }

    private static DeskClient desk() {
        return DeskClient.of(SharedStack.STACK, SharedStack.REVIEWER);
    }
}
