package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pages about decisions say and offer. Each refund is of €15.00, from a payment of €100.00. */
@Tag("service")
@Tag("slow")
class DecisionPagesTest {

    private static final String DECIDE = "/desk/decide";
    private static final String CORRECT = "/desk/payment/decide";
    private static final String APPROVE = "/desk/approve";
    private static final String CANCEL = "/desk/refund/cancel";
    private static final String APPLIED = "approved and applied";
    private static final String TRANSFER = "Record a manual payout";

    private final DeskFixture desk = DeskFixture.shared();
    private final StoreFixture store = desk.store;
    private final DeskClient ann = desk.as("ann");
    private final DeskClient bob = desk.as("bob");

    @Test
    void manual_payout_is_not_offered_while_the_payment_is_disputed() {
        long refund = store.returned(store.closedAsSucceeded().jobId());
        store.rows.backdateSends(refund, "2 HOUR");
        assertThat(ann.open(desk.page("refund", refund)).text()).contains("you do not have the money", TRANSFER);

        desk.dispute(refund, Dispute.Status.OPEN);

        assertThat(ann.open(desk.page("refund", refund)).text())
                .contains("This payment is disputed. The customer may have received the money", "Create a new refund")
                .doesNotContain("do not have the money", "may be closed", TRANSFER);
        Page form = ann.open(desk.page("refund", refund));
        assertThat(form.offered()).isEmpty();
        assertThat(form.text()).contains("Unavailable options Refund by manual payout The payment is disputed");

        desk.dispute(refund, Dispute.Status.WON);
        assertThat(ann.open(desk.page("refund", refund)).offered()).containsExactly("paid_another_way");
        assertThat(desk.as("vera").open(desk.page("refund", refund)).offered()).isEmpty();
    }

    @Test
    void page_of_a_failed_refund_warns_if_the_customer_may_already_have_been_paid() {
        long refund = desk.failed();
        assertThat(ann.open(desk.page("refund", refund)).text()).contains("failed because", TRANSFER);

        store.engine.evidenceInbox.store(
                Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true),
                new PaymentHint(List.of("debit-" + desk.payment(refund)), null));

        assertThat(ann.open(desk.page("refund", refund)).text())
                .contains("Possibly refunded already", "Unconfirmed, subtracted from balance")
                .doesNotContain("failed because", TRANSFER, "Create a new refund");
        assertThat(ann.open(desk.paymentPage(refund)).text())
                .contains("Pending or unconfirmed €100.00 Refundable balance €0.00");
    }

    @Test
    void whole_balance_is_not_suggested_after_a_manual_payout_has_bounced() {
        long refund = desk.failed();
        var review = new ReviewFixture(store);
        review.apply(review.proposal(refund, Resolution.PAID_ANOTHER_WAY));
        long payout = store.reviewState(refund).outflows().getLast().id();
        review.apply(
                review.proposal(desk.payment(refund), Resolution.DISMISS_OUTFLOW, ProposalDetails.ofOutflow(payout)));

        assertThat(ann.get(desk.paymentPage(refund)).body())
                .contains("Needs review")
                .doesNotContain("value=\"100\"");
        assertThat(ann.open(desk.page("refund", refund)).offered()).contains("confirm_nothing_moved");
    }

    @Test
    void operators_can_close_a_failed_refund_if_a_chargeback_paid_the_customer() {
        long refund = desk.failed();
        desk.dispute(refund, Dispute.Status.LOST);
        Page form = ann.open(desk.page("refund", refund));
        assertThat(form.offered()).containsExactly("already_paid", "both_owed");
        assertThat(form.text()).doesNotContain("payouts do not cover");

        form.decide(DECIDE, "already_paid");

        Page proposal = bob.open(desk.page("refund", refund));
        assertThat(proposal.text())
                .contains("already received €15.00 back from this payment", "Chargeback dp-" + refund);
        assertThat(proposal.send(APPROVE).text())
                .contains(
                        APPLIED,
                        "payouts for the same purchase covered it",
                        "Closed, because the customer was refunded")
                .doesNotContain("Refund the difference");
        String key = desk.key(refund).operationKey().value();
        assertThat(ann.open("/desk/find?state=paid_another_way&sums=all").text())
                .contains(key + " " + desk.payment(refund) + " €15.00 Refunded another way")
                .contains("Paid for these refunds in EUR");
        assertThat(ann.open("/desk/find?state=failed").text()).doesNotContain(key + " ");
    }

    @Test
    void desk_offers_to_refund_remainder_of_partly_paid_refund() {
        long refund = store.accepted();
        // The shop's own other refund pays nothing of this one.
        store.accepted(desk.payment(refund));
        stopByDashboardRefunds(refund, 1_010);
        String page = desk.page("refund", refund);
        assertThat(ann.open(page).text())
                .contains("refunds, chargebacks and payouts do not cover €4.90 of this refund");
        ann.open(page).decide(DECIDE, "already_paid");
        assertThat(bob.open(page).text())
                .contains("refunds, chargebacks and payouts do not cover €4.90 of this refund");

        Page ended = bob.open(page).send(APPROVE);

        assertThat(ended.text())
                .contains(
                        "Partly refunded another way",
                        "€4.90 of the requested amount has not been refunded",
                        "Mark as handled");
        Page form = ann.open(ended.select("a:contains(Refund the difference)").attr("href"));
        assertThat(form.select("#refund-amount").val()).isEqualTo("4.90");
        ann.open("/desk/payment/refund?caller=shop&amount=4.90&id=" + desk.payment(refund) + "&key="
                        + form.valueStartingWith("desk-"))
                .send("/desk/payment/refund", "reason", "shipping");
        assertThat(ann.open(page).text())
                .as("the difference awaits approval")
                .contains("Refund in progress: desk-")
                .doesNotContain("covered it", "Refund the difference");
    }

    @Test
    void second_refund_that_a_shop_requests_is_not_flagged_as_a_duplicate() {
        long second = store.accepted(desk.payment(store.closedAsSucceeded().jobId()));

        assertThat(ann.open(desk.page("refund", second)).text()).contains("€15.00 Scheduled Original payment");
    }

    @Test
    void operator_can_cancel_refund_waiting_for_dispute_to_end() {
        long refund = store.accepted();
        desk.dispute(refund, Dispute.Status.OPEN);
        String page = desk.page("refund", refund);
        assertThat(desk.as("vera").open(page).text()).doesNotContain("Cancel this refund");
        assertThat(ann.open(page).text()).contains("On hold during a dispute", "This cannot be undone");

        assertThat(ann.open(page).send(CANCEL, "reason", "took a voucher").text())
                .contains("The refund has been cancelled", "Cancelled by ann took a voucher")
                .doesNotContain("Cancel this refund");
    }

    @Test
    void refund_in_review_can_be_cancelled_only_if_nothing_was_paid() {
        long unsent = stopByDashboardRefunds(store.accepted(), 1_500);
        long unanswered = store.inReview().jobId();

        assertThat(ann.open(desk.page("refund", unsent))
                        .send(CANCEL, "reason", "took a voucher")
                        .text())
                .contains("The refund has been cancelled");
        Page page = ann.open(desk.page("refund", unanswered));
        assertThat(page.text()).doesNotContain("Cancel this refund");
        assertThat(page.send(
                                CANCEL,
                                "reason",
                                "voucher",
                                "caller",
                                "shop",
                                "key",
                                desk.key(unanswered).operationKey().value())
                        .text())
                .contains("It was already sent to the provider", "Needs review, outcome unknown");
    }

    @Test
    void proposed_manual_payout_cannot_be_approved_once_payment_is_disputed() {
        long refund = desk.failed();
        ann.open(desk.page("refund", refund)).decide(DECIDE, "paid_another_way");
        assertThat(bob.open(desk.page("refund", refund)).text())
                .contains("Approve: mark €15.00 as refunded another way");

        desk.dispute(refund, Dispute.Status.OPEN);

        Page page = bob.open(desk.page("refund", refund));
        assertThat(page.text())
                .contains("This decision cannot be approved", "is disputed")
                .doesNotContain("Approve:");
        assertThat(page.send("/desk/reject", "rejection", "disputed").text())
                .contains("Decision rejected", "Do not send the money again", "Continue on the payment page")
                .doesNotContain("ann proposes");
        assertThat(ann.open("/desk").text()).contains("bob rejected “Refund by manual payout”. disputed");
    }

    @Test
    void operator_does_not_lose_typed_text_when_a_form_is_rejected_as_outdated() {
        long refund = desk.failed();
        Page form = ann.open(desk.page("refund", refund));
        long later = store.accepted(desk.payment(refund));

        Page again = form.decide(DECIDE, "paid_another_way");

        assertThat(again.text())
                .contains(
                        "What changed",
                        "Refund in progress: " + desk.key(later).operationKey().value());
        assertThat(again.offered()).containsExactly("both_owed");
        assertThat(again.select("[name=evidence]").eachAttr("value")).containsExactly("ticket 7");
    }

    @Test
    void proposal_cannot_be_approved_from_an_outdated_page() {
        long refund = desk.failed();
        ann.open(desk.page("refund", refund)).decide(DECIDE, "paid_another_way");
        Page outdated = bob.open(desk.page("refund", refund));
        store.accepted(desk.payment(refund));

        assertThat(outdated.send(APPROVE).text()).contains("Nothing was approved");
        assertThat(store.rows.job(refund).getState()).isEqualTo(RefundState.FAILED);
    }

    @Test
    void operators_can_mark_failed_refund_as_paid_after_provider_pays_it() {
        long refund = desk.failed();
        desk.paid(refund, "late-" + refund);
        assertThat(ann.open(desk.page("refund", refund)).text())
                .contains("Refunded, but recorded as failed", "Money sent for this refund", "late-" + refund);

        ann.open(desk.page("refund", refund))
                .decide(DECIDE, "confirm_succeeded", "providerRefundId", "late-" + refund, "amount", "15");
        bob.open(desk.page("refund", refund)).send(APPROVE);

        assertThat(bob.open(desk.page("refund", refund)).text()).contains("€15.00 was refunded");
    }

    @Test
    void manual_payout_above_payment_amount_can_be_recorded() {
        long refund = store.closedAsSucceeded().jobId();
        String page = desk.paymentPage(refund);
        String entry = "payment " + desk.payment(refund);
        assertThat(desk.as("vera").open(page).offered()).isEmpty();
        assertThat(ann.open(page)
                        .decide(CORRECT, "record_transfer", "amount", "9,000")
                        .text())
                .contains("Nothing was saved. Enter an amount greater than zero");

        assertThat(ann.open(page)
                        .decide(CORRECT, "record_transfer", "amount", "90")
                        .text())
                .contains("Manual payout is not approved: €90.00")
                .doesNotContain("Approve:");
        assertThat(ann.open("/desk").text())
                .contains("Order " + desk.payment(refund) + " · shop · Ledger · proposed by you");
        assertThat(bob.open("/desk").select("a").eachAttr("href")).contains(page);
        assertThat(bob.open("/desk/many?cause=proposed").text())
                .containsPattern(entry + " .*Open this decision to approve it");
        Page difference = bob.open(page).send(APPROVE);
        assertThat(difference.text()).contains(APPLIED, "Refunded more than the customer paid: €5.00");

        difference.decide(CORRECT, "accept_difference", "accept_difference", option(difference, "Refunded more than"));
        assertThat(ann.open(page).send(APPROVE).text()).contains(APPLIED, "€5.00 Accepted");
        assertThat(ann.open("/desk").text()).doesNotContain(entry + " ");
    }

    @Test
    void two_operators_close_dispute_as_lost() {
        long refund = desk.failed();
        desk.dispute(refund, Dispute.Status.OPEN);
        String page = desk.paymentPage(refund);

        String id = "dp-" + refund;
        ann.open(page).decide(CORRECT, "close_dispute", "close_dispute", id, "lost", "15");

        assertThat(bob.open(page).text()).contains("Close the dispute with a loss of €15.00", "Applies to " + id);
        assertThat(bob.open(page).send(APPROVE).text()).contains(APPLIED, "Chargebacks €15.00", "Closed by our staff");
    }

    @Test
    void approver_is_warned_if_the_provider_has_not_confirmed_a_chargeback() {
        long refund = desk.failed();
        desk.store.disputes.reportLoss(StoreFixture.SHOP, desk.payment(refund), "cb", 1_500L, false);
        desk.dispute(refund, Dispute.Status.LOST);
        String page = desk.paymentPage(refund);

        ann.open(page).decide(CORRECT, "confirm_outflow", "confirm_outflow", option(ann.open(page), "caller:cb"));

        assertThat(bob.open(page).text()).contains("This chargeback was reported by the shop, but not");
    }

    @Test
    void operators_can_exclude_chargeback_from_balance_and_include_it_again() {
        long refund = desk.failed();
        desk.dispute(refund, Dispute.Status.LOST);
        String page = desk.paymentPage(refund);
        String dispute = option(ann.open(page), "Chargeback");

        ann.open(page).decide(CORRECT, "dismiss_outflow", "dismiss_outflow", dispute);
        assertThat(bob.open(page).text()).contains("conflicts with the provider’s latest report");
        assertThat(bob.open(page).send(APPROVE).text())
                .contains("Not subtracted from balance", "Refundable balance €100.00");

        ann.open(page).decide(CORRECT, "confirm_outflow", "confirm_outflow", dispute);
        assertThat(bob.open(page).send(APPROVE).text()).contains("Chargebacks €15.00 Refundable balance €85.00");
    }

    @Test
    void marking_refunds_as_failed_in_bulk_requires_approval() {
        long refund = store.inReview().jobId();
        long secondOfPayment =
                store.inReview(desk.payment(store.closedAsSucceeded().jobId())).jobId();
        String key = desk.key(refund).operationKey().value();
        Page list = ann.open("/desk/many?cause=outcome_unknown");
        assertThat(list.offered()).containsExactly("send_again", "confirm_nothing_moved", "look_up_again");

        assertThat(list.text()).contains("Nobody knows", "“Mark as refunded” is not available in bulk");

        String row = row(list, refund);
        assertThat(ticked(list)).contains(row).doesNotContain(row(list, secondOfPayment));
        assertThat(list.decide("/desk/many/decide", "confirm_nothing_moved", "selected", row)
                        .text())
                .contains("1 of 1 decisions saved", "Decision awaiting approval.");

        Page proposals = bob.open("/desk/many?cause=proposed");
        String proposal = proposals.valueStartingWith(store.reviewState(refund).proposal() + "/");
        assertThat(ticked(proposals)).as("the provider may have paid it").doesNotContain(proposal);
        assertThat(proposals.send("/desk/many/approve", "selected", proposal).text())
                .contains(key + " Decision applied. Failed");
    }

    @Test
    void manual_payout_cannot_be_recorded_through_the_bulk_form() {
        long refund = store.inReview().jobId();
        Page list = ann.open("/desk/many?cause=outcome_unknown");

        assertThat(list.decide("/desk/many/decide", "paid_another_way", "selected", row(list, refund))
                        .text())
                .contains(key(refund) + " Not saved This item cannot be decided in bulk");
    }

    @Test
    void operators_can_mark_suspected_duplicates_as_not_duplicates_in_bulk() {
        long refund = stopByDashboardRefunds(store.accepted(), 700, 800);
        assertThat(ann.open(desk.page("refund", refund)).offered()).startsWith("already_paid", "both_owed");
        Page list = ann.open("/desk/many?cause=possible_duplicate");
        String row =
                list.valueStartingWith("shop/" + desk.key(refund).operationKey().value() + "/");
        String[] externalMoney = {
            "already received €15.00 back from this payment", "€8.00 · Provider refund", "€7.00 · Provider refund"
        };

        assertThat(list.offered()).startsWith("already_paid", "both_owed");
        assertThat(list.text()).contains(externalMoney);
        assertThat(ticked(list)).doesNotContain(row);
        Page all = list.decide("/desk/many", "both_owed", "cause", "possible_duplicate", "all", "true");
        assertThat(ticked(all)).contains(row);
        assertThat(all.select("#evidence, #reason, [type=radio][checked]").eachAttr("value"))
                .containsExactly("both_owed", "ticket 7", "checked");
        assertThat(list.decide("/desk/many/decide", "both_owed", "selected", row)
                        .text())
                .contains("Decision awaiting approval.");

        Page proposals = bob.open("/desk/many?cause=proposed");
        String proposal = proposals.valueStartingWith(store.reviewState(refund).proposal() + "/");
        assertThat(proposals.text()).contains(externalMoney);
        assertThat(ticked(proposals)).doesNotContain(proposal);
        assertThat(proposals.send("/desk/many/approve", "selected", proposal).text())
                .contains("Decision applied. Scheduled or pending");
    }

    @Test
    void resolving_amount_mismatches_in_bulk_skips_refunds_that_changed() {
        var reviews = new ReviewFixture(store);
        long more = reviews.provenWrongAmount(1_501);
        long less = reviews.provenWrongAmount(1_400, ReportedRefund.Status.PENDING);
        long changesEarly = reviews.provenWrongAmount(1_600);
        long changesLate = reviews.provenWrongAmount(1_700);
        long unproven = reviews.wrongAmount(1_800);
        Page list = selectAll(ann, "amount_mismatch");
        assertThat(list.text())
                .contains(
                        "Amount to record as refunded: €15.01, which is €0.01 more than requested. pr-" + more
                                + " · refunded",
                        "Amount to record as refunded: €14.00, which is €1.00 less",
                        "pr-" + less + " · pending",
                        "has not confirmed how much it refunded")
                .doesNotContain("€18.00");
        assertThat(ticked(list)).contains(row(list, more), row(list, less)).doesNotContain(row(list, unproven));

        reviews.outside(desk.payment(changesEarly), 100, true);
        String[] rows = selected(
                Stream.of(more, less, changesEarly, changesLate, unproven).map(refund -> row(list, refund)));
        assertThat(list.decide("/desk/many/decide", "confirm_succeeded", rows).text())
                .contains(
                        "3 of 5 decisions saved",
                        key(changesEarly) + " Not saved The refund or payment changed",
                        key(unproven) + " Not saved This item cannot be decided in bulk");
        assertThat(ann.open("/desk/many?cause=amount_mismatch").text()).contains("the payment has other refunds");

        Page proposals = selectAll(bob, "proposed");
        List<String> approvals = Stream.of(more, less, changesLate)
                .map(refund ->
                        proposals.valueStartingWith(store.reviewState(refund).proposal() + "/"))
                .toList();
        assertThat(ticked(proposals)).containsAll(approvals);
        reviews.outside(desk.payment(changesLate), 100, true);
        assertThat(proposals
                        .send("/desk/many/approve", selected(approvals.stream()))
                        .text())
                .contains(
                        "2 of 3 decisions saved",
                        key(changesLate) + " Not saved The refund or payment changed",
                        "€15.01");
        assertThat(Stream.of(more, less).map(store.rows::job))
                .extracting(job -> job.getState().word() + " " + job.getProviderRefundId() + " " + job.getMovedMinor())
                .containsExactly("succeeded pr-" + more + " 1501", "succeeded pr-" + less + " 1400");
    }

    @Test
    void bulk_form_can_mark_refunds_as_already_paid() {
        long refund = store.accepted(store.payment(1_500, "EUR"));
        stopByDashboardRefunds(refund, 500);
        Page list = selectAll(ann, "exceeds_refundable");
        String[] money = {"already received €5.00 back from this payment", "do not cover €10.00 of this refund"};
        assertThat(list.text()).contains(money);
        assertThat(list.offered()).startsWith("already_paid", "confirm_nothing_moved");
        assertThat(ticked(list)).contains(row(list, refund));

        list.decide("/desk/many/decide", "already_paid", "selected", row(list, refund));

        Page proposals = selectAll(bob, "proposed");
        String proposal = proposals.valueStartingWith(store.reviewState(refund).proposal() + "/");
        assertThat(proposals.text()).contains(money);
        assertThat(ticked(proposals)).contains(proposal);
        assertThat(proposals.send("/desk/many/approve", "selected", proposal).text())
                .contains("1 of 1 decisions saved");
        assertThat(ann.open(desk.page("refund", refund)).text())
                .contains("€10.00 of the requested amount has not been refunded");
    }

    private String key(long refund) {
        return desk.key(refund).operationKey().value();
    }

    private String row(Page list, long refund) {
        return list.valueStartingWith("shop/" + key(refund) + "/");
    }

    private static String[] selected(Stream<String> rows) {
        return rows.flatMap(row -> Stream.of("selected", row)).toArray(String[]::new);
    }

    private long stopByDashboardRefunds(long refund, long... amounts) {
        for (long minor : amounts) {
            new ReviewFixture(store).outside(desk.payment(refund), minor, true);
        }
        Fence fence = store.claimed(refund);
        store.begin(fence, NextAction.SEND);
        store.writes.write(fence);
        return refund;
    }

    private static List<String> ticked(Page page) {
        return page.select("input[name=selected][checked]").eachAttr("value");
    }

    private static String option(Page page, String text) {
        return page.select("option:containsOwn(" + text + ")").getFirst().val();
    }

    private static Page selectAll(DeskClient operator, String cause) {
        return operator.open("/desk/many?cause=" + cause).send("/desk/many", "cause", cause, "all", "true");
    }
}
