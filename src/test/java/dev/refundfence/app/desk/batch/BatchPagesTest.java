package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.metrics.StandstillMonitor;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchLine;
import dev.refundfence.engine.batch.BatchProviders;
import dev.refundfence.engine.batch.BatchRunner;
import dev.refundfence.engine.batch.BatchUploads;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.calls.Providers;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.intake.PaymentPreviews;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A batch's page says why the batch waits, and a form that was read before a change does nothing. Ann uploads, and Bob approves. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BatchPagesTest {

    private final DeskFixture desk = DeskFixture.shared();
    private final StoreFixture store = desk.store;
    private final DeskClient ann = desk.as("ann");
    private final DeskClient bob = desk.as("bob");

    private final String payment = store.payment();
    private final long id = upload();
    private final String page = "/desk/batch?id=" + id;

    @AfterEach
    void leaveTheInbox() {
        store.rows.execute("UPDATE batches SET ended_at = UTC_TIMESTAMP(6), unhandled_lines = 0 WHERE id >= " + id);
    }

    @Test
    void the_preview_follows_the_check_and_says_whether_the_balance_covers_the_batch() {
        assertThat(ann.open(page).text()).contains("0 of 2 lines checked");
        check();
        assertThat(ann.open(page).text())
                .contains("1 refund for €15.00", "Check again", "look in the provider’s dashboard");
        assertThat(ann.open("/desk/batch/lines?id=" + id).text())
                .contains("€15.00 Will be paid", "3 pay-typo Refused operation_key is missing");

        set("totals = JSON_SET(totals, '$[0].balanceMinor', 1000)");
        assertThat(ann.open(page).text()).contains("€10.00 €5.00 short", "does not cover this batch");
        set("totals = JSON_SET(totals, '$[0].balanceMinor', 1500)");
        assertThat(ann.open(page).text()).contains("Enough").doesNotContain("does not cover");
    }

    @Test
    void the_preview_shows_each_lines_provider_fields_and_refuses_those_that_the_provider_lacks() {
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
        long withFields = new BatchUploads(store.transactions)
                .upload(file, lines.iterator(), Sha256.hex("fields of " + payment))
                .batch()
                .id();
        check();

        assertThat(bob.open("/desk/batch?id=" + withFields).text())
                .contains(
                        "This file has fields for the provider",
                        "This file has metadata: metadata.guest.",
                        "Let the seller keep the transfer",
                        "provider_fields.reverse_transfer is not known at the payment's provider");
    }

    @Test
    void the_preview_says_what_the_batch_leaves_of_the_daily_limit() {
        check();
        assertThat(ann.open(page).text()).contains("batches of shop can still refund €3.00 today");

        set("totals = JSON_SET(totals, '$[0].amount.minor', " + (DeskFixture.DAILY_LIMIT + 100) + ")");
        assertThat(ann.open(page).text()).contains("exceeds what the daily limit of shop leaves for batches by €3.00");
    }

    @Test
    void a_stuck_batch_is_named_on_every_page_until_it_moves() {
        var monitor = desk.context.getBean(StandstillMonitor.class);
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
    void an_unknown_caller_is_rejected() {
        assertThat(ann.open("/desk/batches/columns?caller=nobody&file=none").text())
                .contains("must be one of refunds.callers");
    }

    @Test
    void the_uploader_cannot_approve() {
        check();
        assertThat(ann.open(page).send("/desk/batch/approve").text()).contains("The batch was not approved");
        assertThat(batch().state()).isEqualTo(BatchState.CHECKED);
    }

    @Test
    void a_cancel_that_was_confirmed_before_the_approval_is_asked_again() {
        check();
        DeskClient.Page confirmation = ann.open("/desk/batch/cancel?id=" + id);
        assertThat(bob.open(page).send("/desk/batch/approve").text())
                .contains("0 of 1 refunds paid", "Expected to end");

        DeskClient.Page again = confirmation.send("/desk/batch/cancel", "reason", "wrong file");
        assertThat(again.text()).contains("started meanwhile", "Will not be paid");
        assertThat(batch().state()).isEqualTo(BatchState.RUNNING);
        assertThat(again.send("/desk/batch/cancel", "reason", "wrong file").text())
                .contains("Cancelled by ann", "wrong file");
    }

    @Test
    void a_resume_does_not_end_a_pause_that_its_page_did_not_show() {
        check();
        DeskClient.Page first = bob.open(page).send("/desk/batch/approve").send("/desk/batch/pause");
        ann.open(page).send("/desk/batch/resume").send("/desk/batch/pause");

        assertThat(first.send("/desk/batch/resume").text()).contains("paused again", "Paused by ann");
        assertThat(batch().state()).isEqualTo(BatchState.PAUSED);
    }

    @Test
    void every_pause_has_its_cause_and_its_next_step_and_is_in_the_inbox() {
        check();
        bob.open(page).send("/desk/batch/approve").send("/desk/batch/pause");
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
        assertThat(bob.open(page).text()).contains("has not come yet need another €15.00");
    }

    @Test
    void lines_that_are_refused_before_or_after_the_approval_stay_in_the_inbox_until_they_are_handled() {
        String alert = payment + ".csv has left lines unpaid";
        check();
        bob.open(page).send("/desk/batch/approve");
        store.asOwner("UPDATE payments SET captured_minor = 100 WHERE payment_id = '" + payment + "'");
        while (batch().endedAt() == null) {
            assertThat(runner().advanceStartedBatches()).isTrue();
        }
        assertThat(ann.open("/desk").text()).contains(alert, "Lines not paid: 2");

        DeskClient.Page outdated = ann.open(page);
        set("unhandled_lines = 3");
        assertThat(outdated.send("/desk/batch/handled", "reason", "voucher").text())
                .contains("Nothing was changed");
        ann.open(page).send("/desk/batch/handled", "reason", "voucher");

        assertThat(ann.open("/desk").text()).doesNotContain(alert);
    }

    @Test
    void a_preview_that_nobody_approves_is_cancelled_after_a_week_and_stays_in_the_inbox() {
        check();
        DeskClient.Page preview = bob.open(page);
        set("changed_at = changed_at - INTERVAL 6 DAY");
        runner().checkUploadedBatches();
        assertThat(batch().state()).isEqualTo(BatchState.CHECKED);

        set("changed_at = changed_at - INTERVAL 1 DAY");
        runner().checkUploadedBatches();

        assertThat(preview.send("/desk/batch/approve").text()).contains("Nothing was changed", "within 7 days");
        runner().advanceStartedBatches();
        assertThat(ann.open("/desk").text()).contains(payment + ".csv has left lines unpaid Lines not paid: 2");

        assertThat(ann.open(page).send("/desk/batch/check-again").text()).contains("The unpaid lines of batch " + id);
        assertThat(ann.open("/desk").text()).doesNotContain(payment + ".csv");
    }

    @Test
    void the_preview_shows_both_sums_and_only_a_confirmation_approves_the_lines_that_look_repeated() {
        long tickets = upload("tickets", List.of(ticket("a-"), ticket("b-"), ticket("c-")));
        check();
        DeskClient.Page preview = bob.open("/desk/batch?id=" + tickets);
        assertThat(preview.text())
                .contains(
                        "3 refunds for €60.00",
                        "Payments 1",
                        "2 lines have the payment and amount of an earlier line",
                        "Needs a confirmation An earlier line has",
                        "Approve and send €20.00, without those 2 lines",
                        "Approve and send €60.00, with those 2 lines");

        assertThat(preview.send("/desk/batch/approve", "payRepeats", "true").text())
                .contains("The batch was not approved");
        assertThat(preview.send("/desk/batch/approve").text())
                .contains("€20.00")
                .doesNotContain("€60.00");
    }

    private BatchLine ticket(String prefix) {
        var request =
                new BatchLine.Request(new OperationKey(prefix + payment), payment, 2_000L, "EUR", null, null, Map.of());
        return new BatchLine.Parsed(2, List.of(payment), request);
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
        return new BatchUploads(store.transactions)
                .upload(file, lines.iterator(), payment + version)
                .batch()
                .id();
    }

    private void check() {
        while (batch().state() == BatchState.CHECKING) {
            assertThat(runner().checkUploadedBatches()).isTrue();
        }
    }

    private BatchRunner runner() {
        var none = new Providers(Map.of());
        var providers = new BatchProviders(
                new PaymentPreviews(new Registrations(store.transactions, none), Runnable::run),
                none,
                new ProviderControls(store.transactions));
        return new BatchRunner(
                store.transactions,
                StoreFixture.intake(store.transactions, StoreFixture::contract),
                providers,
                Duration.ZERO);
    }

    private Batch batch() {
        return new Batches(store.transactions, StoreFixture.STAFF).find(id).orElseThrow();
    }

    private void set(String columns) {
        store.rows.execute("UPDATE batches SET " + columns + " WHERE id = " + id);
    }
}
