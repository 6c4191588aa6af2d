package dev.refundfence.engine.simulator;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.inbox.EvidenceInbox;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.simulator.Line.Fault;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.fake.FakeEcPay;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.ClaimAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Batches, lock-outs, failovers and late reports at providers without keys. The payment is NT$1,000. */
@Tag("service")
@Tag("slow")
class WithoutKeysTroubleTest extends OnePaymentWithoutKeys {

    private void loseCommits() {
        till.rows.execute(
                "INSERT INTO database_identity (id, server, epoch, lost_from, lost_until, cancels_lost_until, doubt_until)"
                        + " SELECT 1, " + Witnesses.SERVER_NAME_SQL
                        + ", 1, '2027-01-01', '2027-01-02', '2027-01-02', '2027-02-01'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ecpay", "tappay"})
    void a_dashboard_refund_that_showed_only_after_our_answered_send_becomes_a_case(String provider) {
        at(provider, false);
        account.provider.setPendingAndInvisibleTimes(Duration.ZERO, ofMinutes(15));
        till.refundByHand(300);
        till.pass(ofMinutes(8));

        refund("a", 300, ofMinutes(13));
        assertThat(till.state("a")).isEqualTo("succeeded");
        till.pass(ofHours(2));

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void a_send_that_is_carried_out_during_its_review_cannot_be_ended_as_unpaid() {
        at("linepay", false, Fault.REQUEST_IS_DELAYED);
        refund("a", 300, ofHours(3));
        till.line.deliverDelayed();

        assertThat(till.decide("a", Resolution.CONFIRM_NOTHING_MOVED)).isInstanceOf(ResolutionAnswer.Refused.class);

        till.decide("a", Resolution.LOOK_UP_AGAIN);
        till.pass(ofHours(1));
        assertThat(till.state("a")).isEqualTo("difference_unclear");
    }

    @Test
    void nor_can_a_send_beside_a_pending_refund_that_is_not_in_the_total_yet() {
        at("newebpay", false, Fault.REQUEST_IS_LOST);
        till.line.totalLags = true;
        account.provider.setPendingAndInvisibleTimes(ofDays(1), Duration.ZERO);
        refund("a", 1_000, ofHours(3));
        assertThat(till.state("a")).isEqualTo("no_resend_guarantee");
        till.refundByHand(1_000);

        assertThat(till.decide("a", Resolution.CONFIRM_NOTHING_MOVED)).isInstanceOf(ResolutionAnswer.Refused.class);
    }

    @Test
    void a_payment_that_is_registered_with_the_gwsr_of_another_gets_no_refund() {
        at("ecpay", false, Fault.REPLY_IS_LOST);
        String refunded = account.capture(1_000);
        String read = account.capture(1_000);
        String mixed = refunded.substring(0, refunded.lastIndexOf('/')) + read.substring(read.lastIndexOf('/'));
        till.register("mixed", mixed, new Money(100_000, "TWD"));
        StoreFixture.intake(till.transactions, any -> till.line.contract())
                .accept(StoreFixture.request("a", "mixed", new Money(30_000, "TWD")));

        till.pass(ofHours(3));

        assertThat(account.provider.paidOrPendingAmounts(refunded)).isEmpty();
        assertThat(till.line.sends).isEmpty();
        assertThat(till.state("a")).isEqualTo("refused_for_now");
    }

    @Test
    void operators_can_vouch_for_a_gwsr_that_ecpay_does_not_confirm() {
        at("ecpay", false);
        ((FakeEcPay) account.provider).hideCardDetails();
        refund("a", 300, ofHours(1));
        assertThat(till.state("a")).isEqualTo("payment_unsupported");
        assertThat(till.line.sends).isEmpty();

        till.decide("a", Resolution.SEND_AGAIN);
        passHours(2);

        assertThat(till.state("a")).isEqualTo("succeeded");
        assertThat(till.line.sends).hasSize(1);
    }

    @Test
    void a_bulk_decision_makes_no_reads() {
        at("ecpay", false, Fault.REQUEST_IS_LOST);
        refund("a", 300, ofHours(3));
        assertThat(till.state("a")).isEqualTo("no_resend_guarantee");
        int reads = till.line.reads;

        assertThat(till.proposeInBulk("a", Resolution.CONFIRM_NOTHING_MOVED))
                .isInstanceOf(ResolutionAnswer.Refused.class);
        assertThat(till.line.reads).isEqualTo(reads);
    }

    @Test
    void no_send_begins_during_the_daily_batch() {
        at("ecpay", false);
        account.now = Instant.parse("2027-01-04T12:04:40Z");

        refund("a", 300, ofHours(1));

        assertThat(till.line.sends)
                .singleElement()
                .matches(sent -> sent.isAfter(Instant.parse("2027-01-04T12:34:59Z")));
    }

    @Test
    void a_lock_out_stops_every_call_for_its_whole_length() {
        at("ecpay", false);
        till.line.beforeSend = () -> account.provider.lockOut(ofMinutes(30));
        refund("a", 1_000, ofMinutes(29));
        assertThat(till.line.reads).as("only the baseline").isEqualTo(1);
        assertThat(till.decide("a", Resolution.PAID_ANOTHER_WAY)).isInstanceOf(ResolutionAnswer.Refused.class);

        till.pass(ofHours(3));

        assertThat(till.state("a")).as("a bare 403 may have been carried out").isEqualTo("no_resend_guarantee");
    }

    @Test
    void a_lock_out_that_a_read_meets_is_waited_out() {
        at("newebpay", false);
        till.ask("a", 1_000);
        ClaimAnswer early = till.claim("a");
        account.provider.lockOut(ofMinutes(1));
        till.call(early);
        till.pass(ofMinutes(50));

        assertThat(till.line.reads).isEqualTo(1);
        till.pass(ofHours(5));
        assertThat(till.state("a")).isEqualTo("succeeded");
    }

    @Test
    void no_time_limit_ends_during_a_lock_out_or_in_the_hour_after_it() {
        at("ecpay", false);
        account.provider.setPendingAndInvisibleTimes(ofDays(100), Duration.ZERO);
        refund("a", 1_000, Duration.ofSeconds(1));
        new ProviderControls(till.transactions).recordLockOut("ecpay", ofDays(15));

        till.pass(ofDays(15).plusMinutes(50));

        assertThat(till.state("a")).as("pending-for is 14 days").isEqualTo("ready");
        till.pass(ofDays(2));
        assertThat(till.state("a")).isEqualTo("pending_too_long");
    }

    @Test
    void after_a_failover_a_rise_that_may_be_a_lost_send_goes_to_a_person() {
        at("tappay", true);
        till.refundByHand(300);
        loseCommits();

        refund("a", 300, ofHours(3));

        assertThat(till.state("a")).isEqualTo("difference_unclear");
        assertThat(till.line.sends).isEmpty();
    }

    @Test
    void a_refund_in_doubt_is_looked_up_while_another_has_the_turn() {
        at("tappay", false, Fault.REPLY_IS_LOST);
        refund("a", 300, ofHours(2));
        loseCommits();

        refund("b", 200, ofMinutes(10));

        assertThat(till.row("b").getAttempt()).isLessThan(10);
    }

    @Test
    void an_account_that_stays_locked_out_reaches_a_person() {
        at("ecpay", false);
        refund("a", 1_000, Duration.ofSeconds(1));
        account.provider.lockOut(ofDays(100));
        new ProviderControls(till.transactions).recordLockOut("ecpay", ofDays(28));

        till.pass(ofDays(29));

        assertThat(till.state("a")).isEqualTo("pending_too_long");
    }

    @Test
    void a_reply_that_comes_after_its_refund_was_inferred_counts_no_second_time() {
        at("tappay", true);
        till.ask("a", 300);
        till.line.afterSend = () -> till.pass(ofMinutes(10));

        till.call(till.claim("a"));

        assertThat(till.row("a").getProviderRefundId()).startsWith("local:");
        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isZero();
        assertThat(till.rows.openCases(Till.PAYMENT)).isEmpty();
    }

    @Test
    void a_send_that_was_paid_is_counted_after_operators_have_closed_its_refund_with_a_transfer() {
        at("tappay", false, Fault.REPLY_IS_LOST);
        refund("a", 300, ofHours(3));
        till.recordTransfer(300);
        till.decide("a", Resolution.ALREADY_PAID);

        till.pass(ofHours(1));

        assertThat(till.rows.openCases(Till.PAYMENT)).contains("paid_twice");
    }

    @Test
    void a_send_that_was_paid_is_counted_after_operators_have_called_it_unpaid() {
        at("tappay", false, Fault.REPLY_IS_LOST);
        refund("a", 300, ofHours(3));
        till.decide("a", Resolution.CONFIRM_NOTHING_MOVED);

        till.pass(ofHours(1));

        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(30_000);
    }

    @Test
    void a_refund_from_the_dashboard_that_is_pending_beside_a_transfer_is_counted_when_it_has_settled() {
        at("ecpay", false);
        account.provider.setPendingAndInvisibleTimes(ofHours(8), Duration.ZERO);
        till.refundByHand(300);
        till.recordTransfer(300);
        till.pass(ofHours(1));

        till.pass(ofHours(12));

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void a_request_that_is_carried_out_after_its_retry_becomes_a_case() {
        at("tappay", false, Fault.REQUEST_IS_DELAYED);
        refund("a", 300, ofHours(3));
        till.decide("a", Resolution.CONFIRM_NOTHING_MOVED);
        till.pass(ofMinutes(1));
        refund("b", 300, ofMinutes(10));
        till.line.deliverDelayed();

        till.pass(ofHours(2));

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void the_declaration_does_not_reach_back_to_an_earlier_send() {
        at("tappay", false, Fault.REQUEST_IS_LOST);
        refund("a", 300, Duration.ofSeconds(1));
        till.refundByHand(300);
        till.line.declareOnlyRefunder();

        till.pass(ofHours(3));

        assertThat(till.state("a")).isEqualTo("difference_unclear");
    }

    @ParameterizedTest
    @CsvSource({"never, difference_unclear", "before the send, succeeded", "after the send, difference_unclear"})
    void a_dashboard_refund_on_another_payment_ends_the_declaration_until_it_is_renewed(String renewed, String end) {
        at("tappay", true, Fault.REPLY_IS_LOST);
        String other = account.capture(1_000);
        till.register("other", other, new Money(100_000, "TWD"));
        var outside =
                new ReportedRefund("by-hand", List.of(other), new Money(5_000, "TWD"), ReportedRefund.Status.SUCCEEDED);
        till.transactions.write(sql -> {
            var origin =
                    new Origin(account.name, till.line.account(), ReportSource.LOOKUP, Origin.Grade.LATEST_PROOF, true);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, OutflowKind.REFUND, "by-hand");
            outflow.applyReport(outside, origin, null);
            return outflow.save();
        });
        till.pass(ofHours(1));
        if (!renewed.equals("never")) {
            till.line.declareOnlyRefunderAnew(account.now.plus(ofMinutes(renewed.equals("before the send") ? -1 : 1)));
        }

        refund("a", 300, ofHours(3));

        assertThat(till.state("a")).isEqualTo(end);
    }

    @Test
    void dollars_that_were_registered_as_minor_units_go_to_a_person() {
        at("linepay", false);
        account.provider.capture(till.payment, 10_000_000, "TWD");

        refund("a", 1_000, ofMinutes(1));

        assertThat(till.state("a")).isEqualTo("captured_more");
    }

    @Test
    void a_refund_from_the_dashboard_that_is_cancelled_while_it_is_pending_never_counts() {
        at("ecpay", false);
        account.provider.setPendingAndInvisibleTimes(ofHours(8), Duration.ZERO);
        till.refundByHand(300);
        refund("a", 300, ofHours(1));
        account.provider.failAllRefunds(till.payment);

        till.pass(ofDays(1));

        assertThat(till.state("a")).isEqualTo("succeeded");
    }

    @Test
    void money_that_has_left_the_total_pays_no_debt() {
        at("tappay", false);
        till.refundByHand(300);
        refund("a", 300, ofMinutes(1));
        account.provider.failAllRefunds(till.payment);

        assertThat(till.decide("a", Resolution.ALREADY_PAID)).asString().contains("may have come back");
    }

    @Test
    void a_files_line_is_refuted_by_a_total_that_the_books_account_for() {
        at("ecpay", false);
        refund("a", 300, ofHours(1));
        var line = new SettlementLine(
                1,
                null,
                "their-name",
                new Money(30_000, "TWD"),
                SettlementLine.Status.SUCCEEDED,
                List.of(till.payment),
                "",
                false,
                null);
        new EvidenceInbox(till.transactions).store("ecpay", till.line.account(), line);

        passHours(8);

        assertThat(till.rows.outflow("their-name").getState()).isEqualTo(OutflowState.REVERSED);
    }
}
