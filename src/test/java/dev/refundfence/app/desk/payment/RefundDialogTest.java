package dev.refundfence.app.desk.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.ReviewFixture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The dialog says beforehand whether a refund goes out at once. One person may refund 1.00 EUR of a payment. */
@Tag("service")
@Tag("slow")
class RefundDialogTest {

    private static final String PATH = "/desk/payment/refund";
    private static final String CANCEL = "/desk/refund/cancel";
    private static final String AT_ONCE = "This refund is sent immediately";
    private static final String MADE = "Refund created. It does not need a second approval";
    private static final String WAITS = "It will be sent after someone else approves it";

    private final DeskFixture desk = DeskFixture.shared();
    private final DeskClient ann = desk.as("ann");
    private final String payment = desk.store.payment();

    private Page paymentPage(String id) {
        return ann.open("/desk/payment?caller=shop&id=" + id);
    }

    private Page dialog(String id, String amount) {
        String key = paymentPage(id).valueStartingWith("desk-");
        return ann.open(PATH + "?caller=shop&id=" + id + "&key=" + key + "&amount=" + amount);
    }

    private static String confirm(Page dialog, String... forged) {
        return dialog.send(
                        PATH,
                        Stream.concat(Stream.of("reason", "ticket 7"), Stream.of(forged))
                                .toArray(String[]::new))
                .text();
    }

    private long left() {
        return desk.store
                .payments
                .find(StoreFixture.SHOP, payment)
                .orElseThrow()
                .refundableMinor();
    }

    @Test
    void double_click_or_two_tabs_create_one_refund() {
        Page dialog = dialog(payment, "0.40");
        Page otherTab = dialog(payment, "0.40");
        assertThat(dialog.text()).contains(AT_ONCE);

        assertThat(confirm(dialog)).contains(MADE);

        assertThat(confirm(dialog)).contains(MADE);
        assertThat(confirm(dialog, "minor", "10")).contains("No second refund was created");
        assertThat(confirm(otherTab))
                .contains(
                        "balance changed after you opened the page",
                        "Refunds of up to €0.60 do not need a second approval");
        assertThat(paymentPage(payment).text()).doesNotContain("Failed");
        assertThat(left()).isEqualTo(9_960);
    }

    @Test
    void mistyped_refund_can_be_cancelled_until_sent() {
        Page made = dialog(payment, "0.90").send(PATH, "reason", "ticket 7");

        assertThat(made.send(CANCEL, "reason", " ").text()).contains("Enter a reason for cancelling");
        Page cancelled = made.send(CANCEL, "reason", "mistyped");

        assertThat(cancelled.text()).contains("The refund has been cancelled").doesNotContain("Cancel this refund");
        assertThat(left()).isEqualTo(10_000);
        assertThat(ann.open("/desk/audit?action=cancel_refund").text()).contains("ann Cancelled a refund");
    }

    @Test
    void refunds_that_the_operator_has_already_seen_cause_no_duplicate_warning() {
        new ReviewFixture(desk.store).outside(payment, 3_000, true);
        long shops = desk.store.accepted(payment);
        Page dialog = dialog(payment, "5");
        assertThat(dialog.text())
                .contains(
                        "already received €30.00 of this payment",
                        "has other refunds",
                        "Money sent back to the customer")
                .contains(desk.key(shops).operationKey().value());

        Page made = dialog.send(PATH, "reason", "ticket 7");

        assertThat(made.text()).contains(WAITS).doesNotContain("Possibly refunded already");
    }

    @Test
    void refund_is_rejected_if_a_dashboard_refund_is_made_while_the_dialog_is_open() {
        Page dialog = dialog(payment, "5");
        new ReviewFixture(desk.store).outside(payment, 3_000, true);

        assertThat(confirm(dialog)).contains("balance changed after you opened the page");
        assertThat(left()).isEqualTo(7_000);
    }

    @Test
    void dialog_warns_if_payment_already_has_other_refunds() {
        assertThat(dialog(payment, "0.30").text()).doesNotContain("has other refunds");
        desk.store.accepted(payment);

        assertThat(dialog(payment, "0.30").text()).contains("has other refunds");
    }

    @Test
    void small_refund_needs_approval_if_payment_has_another_refund_in_review() {
        desk.store.inReview(payment);

        assertThat(paymentPage(payment).text()).contains("This refund will need a second approval");
        assertThat(dialog(payment, "0.30").text()).doesNotContain(AT_ONCE);
    }

    @Test
    void dialog_creates_no_refund_if_payment_changed_since_it_opened() {
        Page first = dialog(payment, "0.20").send(PATH, "reason", "ticket 7");
        Page stale = dialog(payment, "0.20");
        first.send(CANCEL, "reason", "mistyped");
        confirm(dialog(payment, "0.20"));

        assertThat(confirm(stale)).contains("No refund was created");
        assertThat(left()).isEqualTo(9_980);
    }

    @Test
    void tampering_with_form_cannot_skip_approval_of_large_refund() {
        Page dialog = dialog(payment, "1.01");

        assertThat(dialog.text())
                .contains("sent only after someone else approves it")
                .doesNotContain(AT_ONCE);
        assertThat(confirm(dialog, "alone", "true")).contains(WAITS);
    }

    @Test
    void small_refund_is_not_sent_at_once_if_the_dialog_said_it_needs_approval() {
        assertThat(confirm(dialog(payment, "1.00"), "alone", "false")).contains(WAITS);
    }

    @Test
    void approver_must_have_seen_the_payments_other_refunds() {
        DeskClient bob = desk.as("bob");
        Page dialog = dialog(payment, "40");
        String key = dialog.valueStartingWith("desk-");
        String approval = "/desk/approval?caller=shop&key=" + key;
        // This character would reverse the text that follows it.
        dialog.send(PATH, "reason", "0001 \u202E");
        Page outdated = bob.open(approval);
        assertThat(outdated.text()).contains("0001 \uFFFD").doesNotContain("has other refunds");

        desk.store.accepted(payment);

        assertThat(outdated.send("/desk/approvals/approve", "alone", "").text())
                .contains("was not approved: The refund or payment changed");
        assertThat(bob.open(approval).text()).contains("has other refunds");
        Page waiting = bob.open("/desk?cause=held_approval");
        assertThat(waiting.text()).contains("€40.00 Payment’s other refunds: €15.00");
        assertThat(waiting.select("[name=listed][value*=" + key + "]"))
                .as("in “Approve all”")
                .isEmpty();
    }

    @Test
    void recording_small_manual_payout_needs_no_second_approval() {
        Page page = paymentPage(payment);
        assertThat(page.text()).contains("Corrections of up to €1.00 take effect immediately");

        assertThat(page.decide("/desk/payment/decide", "record_transfer", "amount", "1")
                        .text())
                .contains("This refund will need a second approval")
                .doesNotContain("take effect immediately");
        assertThat(ann.open("/desk/audit?action=resolve_alone").text())
                .contains("ann Made a decision without a second approval", payment);
    }

    @Test
    void small_manual_payout_awaits_approval_if_the_form_said_that_approval_is_needed() {
        Page saved = paymentPage(payment)
                .decide("/desk/payment/decide", "record_transfer", "amount", "1", "record_transfer-needs-approval", "");

        assertThat(saved.text()).contains("It takes effect when someone else approves it");
        assertThat(paymentPage(payment).select("[name=record_transfer-needs-approval]"))
                .isEmpty();
        assertThat(paymentPage(desk.store.payment(100, "JPY")).select("[name=record_transfer-needs-approval]"))
                .hasSize(1);
    }

    @Test
    void desk_warns_against_marking_a_confirmed_dashboard_refund_as_not_received() {
        new ReviewFixture(desk.store).outside(payment, 50, true);

        assertThat(paymentPage(payment)
                        .select(".choice:has(#dismiss_outflow) .alarm")
                        .text())
                .contains("report contradicts this decision", "€0.50");
    }

    @ParameterizedTest
    @CsvSource({"4550, EUR", "150000, TWD", "1500, JPY", "1500, KWD"})
    void amount_defaults_to_refundable_balance(long minor, String currency) {
        String id = desk.store.payment(minor, currency);

        Page dialog = dialog(id, paymentPage(id).select("#refund-amount").val());

        assertThat(dialog.select("[name=minor]").val()).isEqualTo("" + minor);
    }
}
