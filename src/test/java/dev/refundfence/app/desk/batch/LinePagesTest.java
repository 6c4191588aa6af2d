package dev.refundfence.app.desk.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.desk.SampleBatch;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.refund.Fence;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What support sees of a batch line. It has its own fixture, because it leaves running batches and open refunds. */
@Tag("service")
@Tag("slow")
class LinePagesTest {

    private static final String WITHDRAW = "/desk/batch/line/withdraw";
    private static final Batches.Actor ANN = Batches.Actor.operator(Scope.ALL, "ann");

    private static DeskFixture desk;

    private final StoreFixture store = desk.store;
    private final Batches batches = desk.context.getBean(Batches.class);
    private final DeskClient ann = desk.as("ann");

    private final String payment = store.payment();
    private final String key = "hashed-" + payment;
    private final String email = "jane." + payment + "@example.com";
    private final String name = "#A-" + payment + " · " + email;
    private final SampleBatch file = new SampleBatch(store).line(key, payment, "#A-" + payment, email);

    @BeforeAll
    static void start() {
        desk = new DeskFixture();
    }

    @AfterAll
    static void stop() {
        desk.close();
    }

    @Test
    void search_with_one_match_opens_that_batch_line() {
        long id = file.start();
        assertThat(search(email).text()).contains(name, "€15.00", "is approved, but has not been sent yet.");

        batches.pause(id, ANN);
        assertThat(search("A-" + payment).text()).contains("we have temporarily paused this group of refunds");

        batches.cancel(id, ANN, "wrong file");
        assertThat(search(key).text()).contains("was cancelled before we sent it", "Cancel this line");
    }

    @Test
    void links_in_search_results_contain_no_customer_name_or_email() {
        file.line("second-" + key, store.payment(), "<b>7</b>", email).start();

        Page found = search(email);

        assertThat(found.select("a[href^=/desk/batch/line]").eachText()).containsExactly(name, "<b>7</b> · " + email);
        assertThat(found.select(".empty, [href*=jane]")).isEmpty();
        assertThat(search("Smith").select("[href*=Smith]")).isEmpty();
    }

    @Test
    void payment_page_warns_of_refund_waiting_in_batch() {
        file.start();

        Page page = search(payment);

        assertThat(page.text())
                .contains("Payment " + payment, "What you can tell the customer", "Your refund of €15.00 is approved")
                .contains("do not refund it manually", name)
                .doesNotContain("No refunds have been requested");
        String refundKey = page.select("input[name=key]").val();
        assertThat(ann.open("/desk/payment/refund?caller=shop&id=" + payment + "&amount=15&key=" + refundKey)
                        .text())
                .contains("A batch is already scheduled to refund €15.00");
    }

    @Test
    void refund_page_warns_if_a_batch_will_also_refund_the_payment() {
        long refund = store.accepted(payment);
        assertThat(ann.open(desk.page("refund", refund)).text()).doesNotContain("Another refund of");
        store.cancel(desk.key(refund));

        file.start();

        assertThat(ann.open(desk.page("refund", refund)).text())
                .contains("Another refund of €15.00 for this payment is approved");
    }

    @Test
    void lists_of_refunds_show_the_order_and_the_customer() {
        file.start();
        file.submitLines();
        long refund = refundId();
        store.moveToReview(store.claimed(refund));
        String cause = store.rows.job(refund).getReviewReason().word();

        for (String list :
                new String[] {"/desk", "/desk/find", "/desk/many?cause=" + cause, desk.paymentPage(refund)}) {
            assertThat(ann.open(list).text()).as(list).contains(name).doesNotContain(key);
        }
        Page page = ann.open(desk.page("refund", refund));
        assertThat(page.text()).contains("Refund " + name);
        assertThat(page.select("title").text()).doesNotContain(email);
    }

    @Test
    void cancelling_batch_line_appears_in_audit_log() {
        Page withdrawn = ann.open(pageOf(file.start(), 1)).send(WITHDRAW, "reason", "voucher for " + payment);

        assertThat(withdrawn.text())
                .contains("The line was cancelled permanently", "This refund was cancelled")
                .doesNotContain("Cancel this line");
        assertThat(ann.open("/desk/audit?who=ANN&key=" + key).select("tbody").text())
                .contains("#A-" + payment + " · Line 2 of batch", "€15.00 voucher for " + payment)
                .doesNotContain(key);
        assertThat(ann.get("/desk/audit.csv?key=" + key).body()).contains("line 2, order #A-" + payment, "15.00,EUR");
        assertThat(search(payment).text())
                .contains("Cancelled permanently")
                .doesNotContain("do not refund it manually");
    }

    @Test
    void batch_line_can_be_cancelled_before_batch_starts() {
        Page line = ann.open(pageOf(file.check(), 1));

        assertThat(line.text()).contains("It has not been approved or sent", "Cancel this line");
        assertThat(line.send(WITHDRAW, "reason", "voucher").text()).contains("This refund was cancelled");
    }

    @Test
    void line_with_a_mistyped_id_cannot_be_cancelled_after_a_newer_file_has_started_with_the_right_one() {
        long wrong = new SampleBatch(store)
                .line("typo-" + key, "typo-" + payment, "#A-" + payment, email)
                .check();
        Page stale = ann.open(pageOf(wrong, 1));
        file.start();

        assertThat(stale.send(WITHDRAW, "reason", "voucher").text())
                .contains("Nothing was changed, because a newer file", "A newer file has a similar line")
                .doesNotContain("Cancel this line", "Cancelled permanently");
    }

    @Test
    void refunded_batch_line_cannot_be_cancelled() {
        Page waiting = ann.open(pageOf(file.start(), 1));
        file.submitLines();
        Fence fence = store.claimed(refundId());
        store.callAndWrite(fence, NextAction.SEND, StoreFixture.succeeded(fence));

        assertThat(waiting.send(WITHDRAW, "reason", "voucher").text())
                .contains(
                        "too late to cancel this line",
                        "€15.00 was refunded to your original payment method",
                        "Open the refund")
                .doesNotContain("Cancel this line");
    }

    @Test
    void cancelling_a_batch_line_requires_permission_and_a_reason() {
        long id = file.start();
        String form = "id=" + id + "&line=1&reason=";
        DeskClient reviewer = new DeskClient(desk).logIn("ann");

        assertThat(desk.as("vera").open(pageOf(id, 1)).text()).contains(name).doesNotContain("Cancel this line");
        assertThat(new DeskClient(desk)
                        .logIn("vera")
                        .post(WITHDRAW, form + "voucher")
                        .status())
                .isEqualTo(403);
        assertThat(ann.open(pageOf(id, 1))
                        .send(WITHDRAW, "reason", "voucher", "_csrf", "forged")
                        .text())
                .contains("This form has expired");
        assertThat(reviewer.post(WITHDRAW, form + "+").status()).isEqualTo(422);
        assertThat(reviewer.get(pageOf(id, 2)).status()).isEqualTo(404);
        assertThat(ann.open(pageOf(id, 1)).text()).contains("Scheduled in a batch");
    }

    @Test
    void unpaid_batch_lines_show_why_they_were_not_paid() {
        long id = file.line("again-" + key, payment, "", "")
                .line("typo-" + key, "no-such-payment", "", "")
                .line(key, payment, "", "")
                .start();

        assertThat(ann.open(pageOf(id, 2)).text()).contains("we must first check that it is owed");
        assertThat(ann.open(pageOf(id, 3)).text()).contains("We cannot find this payment", "no-such-payment");
        assertThat(ann.open(pageOf(id, 4)).select("a.primary").attr("href")).isEqualTo(pageOf(id, 1));
    }

    @Test
    void batch_page_cannot_cancel_a_refund_that_the_batch_did_not_create() {
        long other = store.accepted();
        long id = file.line(desk.key(other).operationKey().value(), payment, "", "")
                .start();
        Page line = ann.open(pageOf(id, 2));

        assertThat(line.text()).doesNotContain("Cancel this line");
        assertThat(line.send(WITHDRAW, "id", "" + id, "line", "2", "reason", "voucher")
                        .text())
                .contains("This line of the batch file cannot be cancelled");
        assertThat(store.rows.job(other).getClosedAt()).isNull();
    }

    private long refundId() {
        return store.rows.jobId(new RefundKey(StoreFixture.SHOP, new OperationKey(key)));
    }

    private Page search(String text) {
        return ann.open("/desk/find").send("/desk/find", "q", text);
    }

    private static String pageOf(long batch, int line) {
        return "/desk/batch/line?id=" + batch + "&line=" + line;
    }
}
