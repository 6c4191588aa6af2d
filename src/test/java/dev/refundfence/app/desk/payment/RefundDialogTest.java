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
    private static final String AT_ONCE = "It goes out at once";
    private static final String MADE = "The refund is recorded, and needs no second person";
    private static final String WAITS = "It is sent once a second person has approved it";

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
    void clicking_twice_or_in_two_tabs_makes_one_refund() {
        Page dialog = dialog(payment, "0.40");
        Page otherTab = dialog(payment, "0.40");
        assertThat(dialog.text()).contains(AT_ONCE);

        assertThat(confirm(dialog)).contains(MADE);

        assertThat(confirm(dialog)).contains("No second refund was made");
        assertThat(confirm(dialog, "minor", "10")).contains("No second refund was made");
        assertThat(confirm(otherTab)).contains("balance has changed meanwhile", "Up to €0.60 goes out");
        assertThat(paymentPage(payment).text()).doesNotContain("Failed");
        assertThat(left()).isEqualTo(9_960);
    }

    @Test
    void a_mistyped_refund_can_be_cancelled_until_it_is_sent() {
        Page made = dialog(payment, "0.90").send(PATH, "reason", "ticket 7");

        Page cancelled = made.send(CANCEL);

        assertThat(cancelled.text()).contains("The refund is cancelled").doesNotContain("Cancel this refund");
        assertThat(left()).isEqualTo(10_000);
        assertThat(ann.open("/desk/audit?action=cancel_refund").text()).contains("ann Cancelled a refund");
    }

    @Test
    void external_money_on_the_page_counts_as_seen() {
        new ReviewFixture(desk.store).outside(payment, 3_000, true);
        long shops = desk.store.accepted(payment);
        Page dialog = dialog(payment, "5");
        assertThat(dialog.text())
                .contains("€30.00 of this payment was given back", "has other refunds", "Money that left")
                .contains(desk.key(shops).operationKey().value());

        Page made = dialog.send(PATH, "reason", "ticket 7");

        assertThat(made.text()).contains(WAITS).doesNotContain("Possibly paid already");
    }

    @Test
    void external_money_after_the_preview_stops_the_refund() {
        Page dialog = dialog(payment, "5");
        new ReviewFixture(desk.store).outside(payment, 3_000, true);

        assertThat(confirm(dialog)).contains("balance has changed meanwhile");
        assertThat(left()).isEqualTo(7_000);
    }

    @Test
    void who_refunds_alone_is_warned_of_other_refunds_whatever_their_amount() {
        assertThat(dialog(payment, "0.30").text()).doesNotContain("has other refunds");
        desk.store.accepted(payment);

        assertThat(dialog(payment, "0.30").text()).contains("has other refunds");
    }

    @Test
    void beside_a_refund_in_review_the_page_promises_nothing_without_a_second_person() {
        desk.store.inReview(payment);

        assertThat(paymentPage(payment).text()).contains("A second person must approve the refund");
        assertThat(dialog(payment, "0.30").text()).doesNotContain(AT_ONCE);
    }

    @Test
    void a_stale_tab_is_rejected_although_the_balance_has_returned_to_what_it_showed() {
        Page first = dialog(payment, "0.20").send(PATH, "reason", "ticket 7");
        Page stale = dialog(payment, "0.20");
        first.send(CANCEL);
        confirm(dialog(payment, "0.20"));

        assertThat(confirm(stale)).contains("so nothing was refunded");
        assertThat(left()).isEqualTo(9_980);
    }

    @Test
    void above_the_limit_it_waits_whatever_the_form_claims() {
        Page dialog = dialog(payment, "1.01");

        assertThat(dialog.text()).contains("It waits until a second person").doesNotContain(AT_ONCE);
        assertThat(confirm(dialog, "alone", "true")).contains(WAITS);
    }

    @Test
    void what_was_announced_as_waiting_waits() {
        assertThat(confirm(dialog(payment, "1.00"), "alone", "false")).contains(WAITS);
    }

    @Test
    void a_small_correction_is_announced_and_made_alone() {
        Page page = paymentPage(payment);
        assertThat(page.text()).contains("at most €1.00 takes effect at once");

        assertThat(page.decide("/desk/payment/decide", "record_transfer", "amount", "1")
                        .text())
                .contains("A second person must approve the refund")
                .doesNotContain("takes effect at once");
        assertThat(ann.open("/desk/audit?action=resolve_alone").text())
                .contains("ann Decided without a second person", payment);
    }

    @Test
    void a_correction_that_was_announced_as_waiting_waits() {
        Page saved = paymentPage(payment)
                .decide("/desk/payment/decide", "record_transfer", "amount", "1", "record_transfer-needs-approval", "");

        assertThat(saved.text()).contains("Nothing happens until a second person approves it");
        assertThat(paymentPage(payment).select("[name=record_transfer-needs-approval]"))
                .isEmpty();
        assertThat(paymentPage(desk.store.payment(100, "JPY")).select("[name=record_transfer-needs-approval]"))
                .hasSize(1);
    }

    @Test
    void who_may_dismiss_money_alone_is_told_that_the_provider_has_confirmed_it() {
        new ReviewFixture(desk.store).outside(payment, 50, true);

        assertThat(paymentPage(payment)
                        .select(".choice:has(#dismiss_outflow) .alarm")
                        .text())
                .contains("speak against this choice", "€0.50");
    }

    @ParameterizedTest
    @CsvSource({"4550, EUR", "150000, TWD", "1500, JPY", "1500, KWD"})
    void the_amount_that_is_offered_is_all_that_is_left(long minor, String currency) {
        String id = desk.store.payment(minor, currency);

        Page dialog = dialog(id, paymentPage(id).select("#refund-amount").val());

        assertThat(dialog.select("[name=minor]").val()).isEqualTo("" + minor);
    }
}
