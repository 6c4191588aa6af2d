package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.metrics.StallMonitor;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A batch's page says why the batch waits, and a form that was read before a change does nothing. Ann uploads, and Bob approves. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BatchPagesTest {

    private static final long DAILY_LIMIT = 2_000;

    @AutoClose
    private static final DeskFixture desk =
            new DeskFixture(StoreFixture.POLICY.withDailyLimits(Map.of("shop", Map.of("EUR", DAILY_LIMIT))));

    private final StoreFixture store = desk.store;
    private final DeskClient ann = desk.as("ann");
    private final DeskClient bob = desk.as("bob");

    private final String payment = store.payment();
    private final long id = upload();
    private final String page = "/desk/batch?id=" + id;

    @AfterEach
    void leaveTheInbox() {
        store.rows.execute(
                "UPDATE batches SET ended_at = UTC_TIMESTAMP(6), unhandled_lines = 0, needs_count = FALSE WHERE id >= "
                        + id);
    }

    @Test
    void preview_shows_whether_our_balance_at_provider_covers_batch() {
        assertThat(ann.open(page).text()).contains("0 of 2 lines checked");
        check();
        assertThat(ann.open(page).text())
                .contains("1 refund totaling €15.00", "Check again", "See the provider’s dashboard");
        assertThat(ann.open("/desk/batch/lines?id=" + id).text())
                .contains("€15.00 Will be refunded", "3 pay-typo Rejected operation_key is missing");

        set("totals = JSON_SET(totals, '$[0].balanceMinor', 1000)");
        assertThat(ann.open(page).text()).contains("€10.00 €5.00 less than needed", "does not cover this batch");
        set("totals = JSON_SET(totals, '$[0].balanceMinor', 1500)");
        assertThat(ann.open(page).text()).contains("Enough").doesNotContain("does not cover");
    }

    @Test
    void preview_warns_about_columns_that_provider_does_not_support() {
        var request = new BatchLine.Request(
                new OperationKey("f-" + payment),
                payment,
                100L,
                "EUR",
                null,
                null,
                Map.of(),
                Map.of("reverse_transfer", false),
                BatchLine.ExportFacts.NONE);
        var file = new BatchUploads.FileInfo(
                StoreFixture.SHOP,
                "ann",
                "fields.csv",
                List.of("payment_id", "provider_fields.reverse_transfer", "metadata.guest"),
                ",");
        List<BatchLine> lines = List.of(new BatchLine.Parsed(2, List.of(payment, "FALSE", ""), request));
        long withFields = store.engine
                .batchUploads
                .upload(file, lines.iterator(), Sha256.hex("fields of " + payment))
                .batch()
                .id();
        check();

        assertThat(bob.open("/desk/batch?id=" + withFields).text())
                .contains(
                        "passed to the provider as extra refund parameters",
                        "This file includes metadata: metadata.guest.",
                        "Do not take back the money that was transferred to the seller",
                        "provider_fields.reverse_transfer is not supported by the payment's provider");
    }

    @Test
    void preview_shows_remaining_daily_refund_limit() {
        check();
        assertThat(ann.open(page).text()).contains("the shop shop can refund up to €3.00 more in batches today");

        set("totals = JSON_SET(totals, '$[0].amount.minor', " + (DAILY_LIMIT + 100) + ")");
        assertThat(ann.open(page).text()).contains("€3.00 more than batches can still refund today");
    }

    @Test
    void link_to_unnamed_batch_shows_batch_number() {
        var file = new BatchUploads.FileInfo(StoreFixture.SHOP, null, "", List.of("payment_id"), ",");
        List<BatchLine> lines =
                List.of(new BatchLine.Invalid(2, List.of("pay-typo"), null, "key_invalid", "operation_key is missing"));
        long nameless = store.engine
                .batchUploads
                .upload(file, lines.iterator(), payment + "nameless")
                .batch()
                .id();
        check(nameless);

        assertThat(ann.open("/desk/batches").select("table a").eachText()).contains("Batch " + nameless);
    }

    @Test
    void stuck_batch_is_flagged_on_every_page() {
        var monitor = desk.context.getBean(StallMonitor.class);
        set("changed_at = changed_at - INTERVAL 3 MINUTE");
        try {
            monitor.check();
            assertThat(ann.open("/desk/batches").text()).contains("Batch " + id + " has made no progress");
            assertThat(ann.open("/desk").select(".work a").text()).contains("Batch " + id + " has made no progress");
        } finally {
            check();
            monitor.check();
        }
        assertThat(ann.open("/desk/batches").text()).doesNotContain("Batch " + id + " has made no progress");
    }

    @Test
    void upload_page_rejects_unknown_shop() {
        assertThat(ann.open("/desk/batches/columns?caller=nobody&file=none").text())
                .contains("A value in this link or form is invalid");
    }

    @Test
    void outdated_preview_stays_in_the_inbox_and_cannot_be_approved() {
        check();
        DeskClient.Page preview = bob.open(page);
        var request =
                new BatchLine.Request(new OperationKey("k-" + payment), payment, 100L, "EUR", null, null, Map.of());
        long newer = upload("newer", List.of(new BatchLine.Parsed(2, List.of(payment), request)));
        check(newer);
        bob.open("/desk/batch?id=" + newer).send("/desk/batch/approve");

        assertThat(preview.send("/desk/batch/approve").text())
                .contains("The batch was not approved", "This preview is outdated")
                .doesNotContain("€15.00");
        assertThat(bob.open("/desk").text()).contains("Check Batch " + payment + ".csv is outdated");
    }

    @Test
    void preview_of_a_corrected_file_lists_the_changed_lines() {
        check();
        var request =
                new BatchLine.Request(new OperationKey("k-" + payment), payment, 100L, "EUR", null, null, Map.of());
        List<BatchLine> lines = List.of(new BatchLine.Parsed(2, List.of(payment), request));
        Batch wrong = batch();
        var file = new BatchUploads.FileInfo(
                StoreFixture.SHOP, "ann", "right.csv", wrong.header(), wrong.format(), null, id);
        long corrected = store.engine
                .batchUploads
                .upload(file, lines.iterator(), payment + "corrected")
                .batch()
                .id();
        check(corrected);

        assertThat(bob.open("/desk/batch?id=" + corrected).text())
                .containsSubsequence("Changed lines 1", "Show the changed lines", "€15.00", "€1.00");
    }

    @Test
    void uploader_cannot_approve_own_batch() {
        check();
        assertThat(ann.open(page).send("/desk/batch/approve").text()).contains("The batch was not approved");
        assertThat(batch().state()).isEqualTo(BatchState.CHECKED);
    }

    @Test
    void operator_must_confirm_again_to_cancel_a_batch_that_has_just_started() {
        check();
        DeskClient.Page confirmation = ann.open("/desk/batch/cancel?id=" + id);
        assertThat(bob.open(page).send("/desk/batch/approve").text())
                .contains("0 of 1 refunded", "Sending is expected to finish");

        DeskClient.Page again = confirmation.send("/desk/batch/cancel", "reason", "wrong file");
        assertThat(again.text()).contains("started after you opened the page", "Will not be refunded");
        assertThat(batch().state()).isEqualTo(BatchState.RUNNING);
        assertThat(again.send("/desk/batch/cancel", "reason", "wrong file").text())
                .contains("Cancelled by ann", "wrong file");
    }

    @Test
    void batch_cannot_be_resumed_from_an_outdated_page() {
        check();
        bob.open(page).send("/desk/batch/approve");
        DeskClient.Page first = pauseAs(bob);
        ann.open(page).send("/desk/batch/resume");
        pauseAs(ann);

        assertThat(first.send("/desk/batch/resume").text()).contains("paused again", "Paused by ann");
        assertThat(batch().state()).isEqualTo(BatchState.PAUSED);
    }

    @Test
    void paused_batch_shows_cause_and_next_step() {
        check();
        bob.open(page).send("/desk/batch/approve");
        pauseAs(bob);
        for (BatchPauseReason pause : BatchPauseReason.values()) {
            set("pause = '" + pause.word() + "', note = 'ledger'");

            assertThat(Messages.exists("batch_step." + pause.word()))
                    .as(pause.word())
                    .isTrue();
            assertThat(bob.open(page).text())
                    .contains(Labels.pauseTitle(batch()), message("batch_step." + pause.word()));
            assertThat(bob.open("/desk").text()).contains(payment + ".csv is paused", Labels.pauseTitle(batch()));
        }

        set("pause = 'low_balance'");
        assertThat(bob.open(page).text()).contains("needs another €15.00 to cover the refunds");
    }

    @Test
    void batch_with_unpaid_rows_is_flagged_until_an_operator_handles_it() {
        String alert = payment + ".csv has lines that were not refunded";
        check();
        bob.open(page).send("/desk/batch/approve");
        store.asOwner("UPDATE payments SET captured_minor = 100 WHERE payment_id = '" + payment + "'");
        submitLines();
        assertThat(ann.open("/desk").text()).contains(alert, "Lines not refunded: 2");

        DeskClient.Page outdated = ann.open(page);
        store.engine.withdrawals.withdrawLine(Scope.ALL, id, 1, "bob", "voucher");
        DeskClient.Page current = outdated.send("/desk/batch/handled", "reason", "a typo");
        assertThat(current.text()).contains("Nothing was changed", "Lines not refunded: 1");
        current.send("/desk/batch/handled", "reason", "a typo");
        runner().countUnpaidLines();

        assertThat(ann.open("/desk").text()).doesNotContain(alert);
    }

    @Test
    void unapproved_batch_is_cancelled_after_one_week() {
        check();
        DeskClient.Page preview = bob.open(page);
        set("changed_at = changed_at - INTERVAL 6 DAY");
        runner().checkUploadedBatches();
        assertThat(batch().state()).isEqualTo(BatchState.CHECKED);

        set("changed_at = changed_at - INTERVAL 1 DAY");
        runner().checkUploadedBatches();

        assertThat(preview.send("/desk/batch/approve").text()).contains("Nothing was changed", "within 7 days");
        submitLines();
        assertThat(ann.open("/desk").text())
                .contains(payment + ".csv has lines that were not refunded Lines not refunded: 2");

        assertThat(ann.open(page).send("/desk/batch/check-again").text())
                .contains("retries the lines that batch " + id);
    }

    @Test
    void preview_asks_the_approver_to_confirm_each_type_of_warning() {
        long tickets = uploadWithWarnings();
        DeskClient.Page preview = bob.open("/desk/batch?id=" + tickets);

        assertThat(preview.select("input[type=checkbox]").eachAttr("value"))
                .containsExactly("REFUNDED_IN_FILE", "REPEATS_LINE");
        assertThat(preview.select("input[checked], input[disabled]")).isEmpty();
        assertThat(preview.text())
                .contains(
                        "Up to 4 refunds totaling €37.00",
                        "Excluding the lines that have warnings, this batch has 1 refund totaling €10.00",
                        "3 refunds totaling €27.00 may not be owed",
                        "The file shows a refund or chargeback 2 lines, €17.00",
                        "Same payment and amount as an earlier line 2 lines, €20.00")
                .doesNotContain("Approve and send");
        assertThat(preview.select(".warning a").eachAttr("href"))
                .map(link -> orders(bob.open(link)))
                .containsExactly(List.of("#1003", "#1004"), List.of("#1002", "#1003"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                             | 1 refund totaling €10.00  | 3 lines totaling €27.00 | 1001
            &confirm=REPEATS_LINE                          | 2 refunds totaling €20.00 | 2 lines totaling €17.00 | 1001 1002
            &confirm=REFUNDED_IN_FILE                      | 2 refunds totaling €17.00 | 2 lines totaling €20.00 | 1001 1004
            &confirm=REPEATS_LINE&confirm=REFUNDED_IN_FILE | 4 refunds totaling €37.00 | Refund despite          | 1001 1002 1003 1004
            """)
    void row_is_refunded_only_if_approver_confirmed_all_its_warnings(
            String ticked, String paid, String rest, String orders) {
        long tickets = uploadWithWarnings();

        DeskClient.Page dialog = bob.open("/desk/batch/approve?id=" + tickets + ticked);
        assertThat(dialog.text()).contains("Will be refunded " + paid + " ", rest);
        dialog.send("/desk/batch/approve");
        submitLines();

        List<String> submitted = List.of(orders.split(" "));
        assertThat(submittedOrders(tickets)).isEqualTo(submitted);
        assertThat(batch(tickets).unhandledLines()).isEqualTo(4 - submitted.size());
    }

    @Test
    void rows_skipped_because_of_warnings_can_be_retried_in_new_batch() {
        long tickets = uploadWithWarnings();
        bob.open("/desk/batch/approve?id=" + tickets + "&confirm=REPEATS_LINE").send("/desk/batch/approve");
        submitLines();
        assertThat(ann.open("/desk").text())
                .contains(payment + ".csv has lines that were not refunded Lines not refunded: 2");
        assertThat(ann.open("/desk/batch/lines?verdict=REJECTED&id=" + tickets).text())
                .contains("nobody has confirmed that the refund is owed", "The file shows a refund or chargeback");

        DeskClient.Page filling = ann.open("/desk/batch?id=" + tickets).send("/desk/batch/check-again");
        long again =
                Long.parseLong(filling.select("a[href*=still]").attr("href").replaceAll("\\D", ""));
        check(again);

        assertThat(orders(ann.open("/desk/batch/lines?id=" + again))).containsExactly("#1003", "#1004");
        String ticked = bob.open("/desk/batch?id=" + again).select("input[type=checkbox]").stream()
                .map(box -> "&confirm=" + box.val())
                .collect(Collectors.joining());
        bob.open("/desk/batch/approve?id=" + again + ticked).send("/desk/batch/approve");
        submitLines();
        assertThat(submittedOrders(again)).containsExactly("1003", "1004");
        assertThat(ann.open("/desk").text()).doesNotContain(payment + ".csv has lines that were not refunded");
    }

    @Test
    void each_batch_row_shows_its_order_and_customer() {
        long tickets = uploadExport(List.of(ticket(1001, 1_000, false)));

        DeskClient.Page list = ann.open("/desk/batch/lines?id=" + tickets);

        assertThat(list.text()).contains("#1001 <b>1001@example.com").doesNotContain(key(1001));
        assertThat(list.select("td a").eachAttr("href")).containsOnly("/desk/batch/line?id=" + tickets + "&line=1");
    }

    @Test
    void pause_and_cancel_dialogs_show_how_many_refunds_are_in_progress() {
        long tickets = startTwelveTickets();

        DeskClient.Page pause = bob.open("/desk/batch/pause?id=" + tickets);
        assertThat(pause.text())
                .contains("May still be refunded 10 refunds are in progress", "Will be paused 2 queued refunds");
        assertThat(pause.send("/desk/batch/pause").text())
                .contains("Paused by bob", "10 refunds are still in progress and may go through");
        assertThat(bob.open("/desk/batch/cancel?id=" + tickets).text())
                .contains("May still be refunded 10 refunds are in progress", "Will not be refunded 2 queued refunds");
    }

    @Test
    void batch_page_counts_and_lists_the_cancelled_lines() {
        long tickets = startTwelveTickets();
        var withdrawals = store.engine.withdrawals;
        int submittedLine = 2;
        int waitingLine = 12;
        withdrawals.withdrawLine(Scope.ALL, tickets, submittedLine, "ann", "voucher");
        withdrawals.withdrawLine(Scope.ALL, tickets, waitingLine, "ann", "voucher");

        DeskClient.Page progress = ann.open("/desk/batch?id=" + tickets);
        assertThat(progress.text()).contains("0 of 10 refunded", "Cancelled permanently 2");
        DeskClient.Page list = ann.open(progress.select("#withdrawn").attr("href"));
        assertThat(orders(list)).containsExactly("#1002", "#1012");
        assertThat(list.select("td .badge").eachText()).containsOnly("Cancelled permanently");
    }

    @Test
    void preview_omits_cancelled_lines() {
        long tickets = uploadWithWarnings();
        store.engine.withdrawals.withdrawLine(Scope.ALL, tickets, 4, "ann", "voucher");

        assertThat(bob.open("/desk/batch?id=" + tickets).text())
                .contains(
                        "Up to 3 refunds totaling €30.00",
                        "Cancelled permanently 1",
                        "refund or chargeback 1 line, €10.00");
    }

    /** Order 1002 repeats the first line, 1004 is refunded in the file, and 1003 has both warnings. */
    private long uploadWithWarnings() {
        return uploadExport(List.of(
                ticket(1001, 1_000, false),
                ticket(1002, 1_000, false),
                ticket(1003, 1_000, true),
                ticket(1004, 700, true)));
    }

    /** Nothing sends refunds here, so the first ten stay open and the other two lines wait. */
    private long startTwelveTickets() {
        long tickets = uploadExport(IntStream.rangeClosed(1, 12)
                .mapToObj(line -> ticket(1000 + line, line, false))
                .toList());
        bob.open("/desk/batch?id=" + tickets).send("/desk/batch/approve");
        submitLines();
        return tickets;
    }

    private BatchLine ticket(int order, long minor, boolean showsRefund) {
        var facts = new BatchLine.ExportFacts(false, null, showsRefund);
        var request = new BatchLine.Request(
                new OperationKey(key(order)), payment, minor, "EUR", null, null, Map.of(), Map.of(), facts);
        return new BatchLine.Parsed(order, List.of("" + order, "#" + order, "<b>" + order + "@example.com"), request);
    }

    private String key(int order) {
        return payment + ":" + order;
    }

    private long uploadExport(List<BatchLine> lines) {
        List<String> header = List.of("export.line", BatchLine.ORDER_NUMBER_COLUMN, BatchLine.CUSTOMER_COLUMN);
        var file = new BatchUploads.FileInfo(StoreFixture.SHOP, "ann", payment + ".csv", header, ",");
        long export = store.engine
                .batchUploads
                .upload(file, lines.iterator(), Sha256.hex("export of " + payment))
                .batch()
                .id();
        check(export);
        return export;
    }

    private static List<String> orders(DeskClient.Page list) {
        return list.select("td:nth-child(2)").eachText();
    }

    private List<String> submittedOrders(long batch) {
        return store.transactions.read(sql -> sql.selectFrom(REFUND_JOBS)
                .where(REFUND_JOBS.BATCH_ID.eq(batch))
                .orderBy(REFUND_JOBS.OPERATION_KEY)
                .fetch(refund -> refund.getOperationKey().substring(payment.length() + 1)));
    }

    private DeskClient.Page pauseAs(DeskClient operator) {
        return operator.open("/desk/batch/pause?id=" + id).send("/desk/batch/pause");
    }

    private void submitLines() {
        BatchRunner runner = runner();
        for (int steps = 0; runner.advanceStartedBatches(); steps++) {
            assertThat(steps).isLessThan(100);
        }
        runner.countUnpaidLines();
    }

    private long upload() {
        var request =
                new BatchLine.Request(new OperationKey("k-" + payment), payment, 1_500L, "EUR", null, null, Map.of());
        List<BatchLine> lines = List.of(
                new BatchLine.Parsed(2, List.of(payment), request),
                new BatchLine.Invalid(3, List.of("pay-typo"), null, "key_invalid", "operation_key is missing"));
        return upload("", lines);
    }

    private long upload(String version, List<BatchLine> lines) {
        var file = new BatchUploads.FileInfo(StoreFixture.SHOP, "ann", payment + ".csv", List.of("payment_id"), ",");
        return store.engine
                .batchUploads
                .upload(file, lines.iterator(), payment + version)
                .batch()
                .id();
    }

    private void check() {
        check(id);
    }

    private void check(long batch) {
        while (batch(batch).state() == BatchState.CHECKING) {
            assertThat(runner().checkUploadedBatches()).isTrue();
        }
    }

    private BatchRunner runner() {
        return store.engineWith(settings -> settings.batchLease(Duration.ZERO)).batchRunner;
    }

    private Batch batch() {
        return batch(id);
    }

    private Batch batch(long batch) {
        return store.engine.batches.find(Scope.ALL, batch).orElseThrow();
    }

    private void set(String columns) {
        store.rows.execute("UPDATE batches SET " + columns + " WHERE id = " + id);
    }
}
