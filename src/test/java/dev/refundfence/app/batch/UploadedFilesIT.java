package dev.refundfence.app.batch;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file goes from the command line or the callers' API to its result. What was paid is read at the provider. */
@EndToEndTest
@Tag("slow")
class UploadedFilesIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String CALLER = STACK.caller().caller();
    private static final IntakeClient API = IntakeClient.of(STACK);
    private static final String HEADER =
            "operation_key;provider;provider_payment_id;captured;amount;reason;currency\r\n";

    @TempDir
    private Path folder;

    @AutoClose
    private final Shop shop = Shop.at(STACK, CALLER);

    @AutoClose
    @SuppressWarnings("UnusedVariable") // While it is open, commands find the stack.
    private final CommandFixture commands = new CommandFixture(SharedStack.HOME, STACK.addresses());

    @Test
    void valid_rows_are_paid_and_invalid_rows_can_be_corrected_and_resubmitted() throws IOException {
        Path file = file(
                line("upload_1", "all", "=1+1"), line("upload_2", "12,50", "late,=2+2"), line("upload_3", "1.500", ""));

        assertThat(refunds("submit", file))
                .contains(
                        "to pay at stripe: 57.50 EUR in 2 refunds",
                        "line 4 upload_3 amount_unreadable",
                        "nothing was paid")
                .endsWith("exit 4");
        assertThat(shop.storedRefunds("upload_")).isZero();
        String paid = refunds("submit", "--yes", file);
        assertThat(paid)
                .contains("uploaded before", "finished: 2 paid, 1 rejected")
                .endsWith("exit 1");

        String result = Files.readString(folder.resolve("refunds.batch-" + id(paid) + ".result.csv"));
        assertThat(result)
                .contains(";all;'=1+1;EUR;paid;succeeded;45,00;45,00;EUR;re_", ";late,'=2+2;", ";EUR;rejected;");
        Files.writeString(file, result.replace(";1.500;", ";1,50;"));
        assertThat(refunds("submit", "--yes", file))
                .contains("finished: 1 paid, 2 skipped", "every line is paid")
                .endsWith("exit 0");

        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_upload_1")).containsExactly(4_500L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_upload_2")).containsExactly(1_250L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_upload_3")).containsExactly(150L);
        assertThat(API.get("/v1/refunds?batch_id=" + id(paid)).raw().body())
                .contains("upload_1", "upload_2")
                .doesNotContain("upload_3");
        assertThat(API.get("/v1/refunds/upload_1").text("batch_id")).isEqualTo(id(paid));
    }

    @Test
    void resubmitting_payments_with_new_operation_keys_needs_confirmation() throws IOException {
        Path file = file(line("exported", "5", ""));
        assertThat(refunds("submit", "--yes", file)).endsWith("exit 0");
        Files.writeString(file, Files.readString(file).replace("\nexported;", "\nexported_again;"));

        assertThat(refunds("submit", "--yes", file))
                .contains(
                        "warning may_be_paid, 5.00 EUR in 1 refund:",
                        "line 2 exported_again may_be_paid",
                        "--confirm=none")
                .endsWith("exit 4");
        assertThat(refunds("submit", "--yes", "--confirm=none", file))
                .contains("1 rejected")
                .endsWith("exit 1");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_exported")).containsExactly(500L);

        assertThat(refunds("submit", "--yes", "--check-again", "--confirm=may_be_paid", file))
                .endsWith("exit 0");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_exported")).containsExactly(500L, 500L);
    }

    @Test
    @Tag("long")
    @Tag("files")
    void row_with_a_warning_is_not_paid_unless_that_warning_is_confirmed() throws IOException {
        assertThat(refunds("submit", "--yes", file(line("has_money", "20", ""))))
                .endsWith("exit 0");
        Path file = file(
                line("two_tickets", "20", ""),
                "second_ticket;stripe;pi_two_tickets;45;20;;EUR\r\n",
                "has_money_again;stripe;pi_has_money;45;20;;EUR\r\n");

        String output = refunds("submit", "--yes", "--confirm=repeats_line,key_used", file);

        assertThat(output)
                .contains("60.00 EUR in 3 refunds", "will not be paid: 20.00 EUR in 1 refund")
                .contains("finished: 2 paid, 1 rejected")
                .endsWith("exit 1");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_two_tickets")).containsExactly(2_000L, 2_000L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_has_money")).containsExactly(2_000L);
        List<String> result = Files.readAllLines(folder.resolve("refunds.batch-" + id(output) + ".result.csv"));
        assertThat(result.get(0)).endsWith(";warnings");
        assertThat(result.get(2)).contains(";paid;").endsWith(";repeats_line");
        assertThat(result.get(3)).contains(";not_confirmed;").endsWith(";may_be_paid");
    }

    @Test
    @Tag("long")
    @Tag("files")
    void outdated_preview_cannot_be_started() throws IOException {
        Path old =
                Files.move(file(line("outdated_1", "40", ""), line("outdated_2", "5", "")), folder.resolve("old.csv"));
        String path = "/v1/batches/" + id(refunds("submit", old));
        assertThat(refunds("submit", "--yes", file("outdated_1;stripe;pi_outdated_1;45;4;;EUR\r\n")))
                .endsWith("exit 0");

        assertThat(start(path, API.get(path).text("digest")).brief()).isEqualTo("409 preview_outdated");
        assertThat(refunds("submit", "--yes", old))
                .contains("nothing was paid, because the newer batch")
                .endsWith("exit 4");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_outdated_2")).isEmpty();

        assertThat(refunds("submit", "--yes", "--check-again", old)).endsWith("exit 0");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_outdated_1")).containsExactly(400L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_outdated_2")).containsExactly(500L);
    }

    @Test
    @Tag("long")
    @Tag("files")
    void cancelled_refund_does_not_make_the_submit_command_fail() throws IOException {
        Path file = file(line("kept", "5", ""), line("voucher", "5", ""));
        refunds("submit", file);

        assertThat(refunds("cancel", "voucher")).endsWith("exit 0");

        assertThat(refunds("submit", "--yes", file))
                .contains("5.00 EUR in 1 refund", "lines withdrawn: 1; every other line is paid")
                .endsWith("exit 0");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_kept")).containsExactly(500L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_voucher")).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("files")
    void retrying_unpaid_rows_does_not_overwrite_the_results_of_the_first_run() throws IOException {
        Path file =
                file(line("again_1", "5", ""), line("again_2", "1.500", ""), "again_3;stripe;pi_again_3;;5;;EUR\r\n");
        String first = refunds("submit", "--yes", file);
        Path result = folder.resolve("refunds.batch-" + id(first) + ".result.csv");
        String saved = Files.readString(result);
        assertThat(first).contains("lines not paid: 2");
        SharedStack.STRIPE.capture("pi_again_3", 4_500, "eur");

        String preview = refunds("submit", "--check-again", file);
        String started = refunds("submit", "--check-again", "--yes", file);

        assertThat(preview).contains("batch " + id(started) + " contains the unpaid lines");
        assertThat(started)
                .contains("batch " + id(started) + " contains the unpaid lines", "finished: 1 paid, 1 rejected");
        assertThat(result).hasContent(saved);
    }

    @Test
    @Tag("long")
    @Tag("files")
    void preview_reports_repeated_rows_of_same_payment() throws IOException {
        SharedStack.STRIPE.capture("pi_tickets", 9_000, "eur");
        Path export = Files.writeString(folder.resolve("tickets.csv"), "id,Price\npi_tickets,45\npi_tickets,45\n");
        Function<String, String> preview = amount -> refunds(
                "submit",
                "--map=provider=stripe",
                "--map=provider_payment_id_column=id",
                "--map=currency=EUR",
                "--map=occasion=Tickets",
                amount,
                export);

        assertThat(preview.apply("--map=amount_column=Price")).contains("2 rejected", "key_repeated", "item_column");
        assertThat(preview.apply("--map=amount=45")).contains("1 duplicate", "REFUNDED ONCE");
    }

    @Test
    void payment_listed_in_two_files_is_refunded_only_once() throws IOException {
        List.of("pi_export_1", "pi_export_2").forEach(payment -> SharedStack.STRIPE.capture(payment, 8_000, "eur"));
        String declined = SharedStack.STRIPE.addFailedCharge("pi_export_1");
        Path export = Files.writeString(folder.resolve("export.csv"), """
                id,Amount,PaymentIntent ID,Status
                %s,80.00,pi_export_1,Failed
                ch_export_1,80.00,pi_export_1,Paid
                ch_export_2,80.00,pi_export_2,Paid
                """.formatted(declined));

        String paid = refunds(
                "submit",
                "--yes",
                "--map=provider=stripe",
                "--map=provider_payment_id_column=id",
                "--map=amount=20.00",
                "--map=currency=EUR",
                "--map=occasion=Late show",
                export);
        assertThat(paid)
                .contains("40.00 EUR in 2 refunds", "by their status: 1; every other line is paid")
                .endsWith("exit 0");
        assertThat(refunds("submit", "--yes", folder.resolve("export.batch-" + id(paid) + ".result.csv")))
                .contains("2 known, 1 left_out", "every other line is paid");

        byte[] workbook = new Workbook(
                        Workbook.row(1, "PaymentIntent ID", "id"),
                        Workbook.row(2, "pi_export_2", "ch_export_2"),
                        Workbook.row(3, "pi_export_1", "ch_export_1"))
                .bytes();
        Path second = Files.write(folder.resolve("second.xlsx"), workbook);
        assertThat(checkedResult(second, "id", "20.00"))
                .allMatch(line -> line.contains(",skipped,succeeded,20.00,20.00,EUR,re_"));
        assertThat(checkedResult(second, "PaymentIntent ID", "25.00"))
                .allMatch(line -> line.contains(",occasion_refunded,"));

        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_export_1")).containsExactly(2_000L);
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_export_2")).containsExactly(2_000L);
    }

    /** The two lines of the export's result after its check. The batch is then cancelled. */
    private List<String> checkedResult(Path file, String idColumn, String amount) throws IOException {
        Path result = folder.resolve("checked.csv");
        String preview = refunds(
                "submit",
                "--map=provider=stripe",
                "--map=provider_payment_id_column=" + idColumn,
                "--map=amount=" + amount,
                "--map=currency=EUR",
                "--map=occasion=late-show",
                "--result=" + result,
                file);
        assertThat(API.post("/v1/batches/" + id(preview) + "/cancel", null, "").brief())
                .isEqualTo("200 cancelled");
        return Files.readAllLines(result).subList(1, 3);
    }

    @Test
    void large_refund_waits_for_desk_approval() throws IOException {
        // The shared stack needs an approval above 50.00 CHF.
        SharedStack.STRIPE.capture("pi_needs_approval", 6_000, "chf");
        Path file = file("needs_approval;stripe;pi_needs_approval;60;60;;CHF\r\n");

        String uploaded = refunds("submit", "--yes", file);

        assertThat(uploaded).contains("must approve", "at the desk").endsWith("exit 4");
        String path = "/v1/batches/" + id(uploaded);
        assertThat(start(path, API.get(path).text("digest")).brief()).isEqualTo("403 approval_required");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_needs_approval")).isEmpty();

        DeskClient.of(STACK, SharedStack.APPROVER)
                .open("/desk/batch?id=" + id(uploaded))
                .send("/desk/batch/approve");

        assertThat(refunds("submit", file)).endsWith("exit 0");
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_needs_approval")).containsExactly(6_000L);
    }

    @Test
    void caller_can_pause_and_resume_and_cancel_a_batch() throws IOException {
        Path file = file(line("by_api", "5", ""));
        String path = "/v1/batches/" + id(refunds("submit", file));

        assertThat(start(path, "another").brief()).isEqualTo("409 digest_mismatch");
        shop.allowSendsTo("stripe", false);
        try {
            assertThat(start(path, API.get(path).text("digest")).brief()).isEqualTo("200 running");
            assertThat(API.post(path + "/pause", null, "").text("pause")).isEqualTo("caller");
            assertThat(API.post(path + "/resume", null, "").brief()).isEqualTo("200 running");
            assertThat(API.post(path + "/cancel", null, "").brief()).isEqualTo("200 cancelled");
        } finally {
            shop.allowSendsTo("stripe", true);
        }
        shop.awaitZero("open batches", () -> API.get(path).body().hasNonNull("ended_at") ? 0 : 1);

        assertThat(API.get(path).body().at("/progress/outcomes/cancelled").asInt())
                .isOne();
        assertThat(SharedStack.STRIPE.paidOrPendingAmounts("pi_by_api")).isEmpty();
    }

    private static Http.Response start(String batchPath, String digest) {
        return API.post(batchPath + "/start", null, "{\"digest\":\"" + digest + "\"}");
    }

    private static String id(String output) {
        return output.replaceFirst("(?s).*?batch (\\d+):.*", "$1");
    }

    /** A line for a new payment of 45.00 EUR. */
    private static String line(String key, String amount, String reason) {
        SharedStack.STRIPE.capture("pi_" + key, 4_500, "eur");
        return key + ";stripe;pi_" + key + ";45;" + amount + ";" + reason + ";EUR\r\n";
    }

    private Path file(String... lines) throws IOException {
        return Files.writeString(folder.resolve("refunds.csv"), HEADER + String.join("", lines));
    }
}
