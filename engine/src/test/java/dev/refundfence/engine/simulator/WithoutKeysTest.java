package dev.refundfence.engine.simulator;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.schema.tables.records.RefundAttemptsRecord;
import dev.refundfence.engine.simulator.Line.Fault;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.ClaimAnswer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One story for each rule of docs/explanation/providers-without-keys.md. The payment is NT$1,000. */
@Tag("service")
@Tag("slow")
class WithoutKeysTest extends OnePaymentWithoutKeys {

    private void byHandJustBeforeTheSend(long dollars) {
        till.line.beforeSend = () -> {
            till.line.beforeSend = () -> {};
            till.refundByHand(dollars);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "linepay, false, 1000, REPLY_IS_LOST, succeeded",
        "linepay, false, 300, REPLY_IS_LOST, difference_unclear",
        "linepay, true, 300, REPLY_IS_LOST, succeeded",
        "linepay, true, 300, REQUEST_IS_LOST, no_resend_guarantee",
        "ecpay, false, 300, NONE, succeeded",
        "ecpay, true, 300, KILL_AFTER_REPLY, succeeded",
        "tappay, false, 1000, REQUEST_IS_LOST, no_resend_guarantee",
        "newebpay, false, 1000, REPLY_IS_LOST, succeeded"
    })
    void a_refund_is_sent_once_and_decided_by_the_difference_or_by_a_person(
            String provider, boolean onlyRefunder, long dollars, Fault fault, String end) {
        at(provider, onlyRefunder, fault);

        refund("a", dollars, ofHours(3));

        assertThat(till.state("a")).isEqualTo(end);
        assertThat(till.line.sends).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "linepay, 150050, TWD, captured_minor: ",
        "ecpay, 150001, TWD, captured_minor: ",
        "tappay, 1599, TWD, captured_minor: ",
        "newebpay, 15, TWD, captured_minor: ",
        "ecpay, 150000, EUR, currency: "
    })
    void a_payment_with_cents_or_in_another_currency_is_refused_at_registration(
            String provider, long minor, String currency, String field) {
        at(provider, false);

        assertThat(till.register("another", account.capture(1_500), new Money(minor, currency)))
                .isInstanceOfSatisfying(
                        RegisterAnswer.Refused.class,
                        refused -> assertThat(refused.message()).startsWith(field));
    }

    @Test
    void a_review_keeps_the_turn_and_both_reads_and_the_next_refund_waits_without_a_time_limit() {
        at("linepay", false, Fault.REPLY_IS_LOST);
        till.ask("a", 300);
        refund("b", 300, ofDays(30));
        assertThat(till.state("b")).isEqualTo("held: turn");
        List<RefundAttemptsRecord> claims = till.rows.attempts(till.row("a").getId());
        assertThat(List.of(
                        claims.getFirst().getRefundedMinor(), claims.getLast().getRefundedMinor()))
                .containsExactly(0L, 30_000L);

        assertThat(till.decide("a", Resolution.SEND_AGAIN)).isInstanceOf(ResolutionAnswer.Refused.class);
        assertThat(till.decide("a", Resolution.CONFIRM_SUCCEEDED)).isInstanceOf(ResolutionAnswer.Applied.class);
        till.pass(ofHours(1));

        assertThat(till.row("a").getProviderRefundId())
                .as("the id of the one new refund")
                .matches("\\d{19}");
        assertThat(till.state("b")).isEqualTo("succeeded");
    }

    @Test
    void of_two_refunds_that_were_claimed_together_only_one_is_sent() {
        at("linepay", true, Fault.REQUEST_IS_LOST);
        till.ask("a", 300);
        till.ask("b", 300);
        List<ClaimAnswer> both = List.of(till.claim("a"), till.claim("b"));

        both.forEach(till::call);

        assertThat(till.line.sends).hasSize(1);
    }

    @Test
    void a_baseline_that_lacks_our_last_refund_is_not_taken() {
        at("tappay", true, Fault.NONE, Fault.REQUEST_IS_LOST);
        account.provider.setPendingAndInvisibleTimes(Duration.ZERO, ofMinutes(20));
        till.ask("a", 300);

        refund("b", 300, ofHours(3));

        assertThat(till.state("b")).isEqualTo("no_resend_guarantee");
    }

    @Test
    void a_total_that_stays_below_our_books_goes_to_a_person_in_spite_of_the_daily_batch() {
        at("ecpay", false);
        refund("a", 300, ofHours(1));
        account.provider.failAllRefunds(till.payment);

        refund("b", 200, ofHours(31));

        assertThat(till.state("b")).isEqualTo("total_differs");
    }

    @ParameterizedTest
    @CsvSource({"linepay", "ecpay", "tappay"})
    void a_refund_from_the_dashboard_is_recorded_and_may_be_the_same_debt(String provider) {
        at(provider, true);
        till.refundByHand(300);

        refund("a", 300, ofHours(1));

        assertThat(till.state("a")).isEqualTo("refunded_outside");
        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(30_000);
        assertThat(till.line.sends).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "100, 10000"})
    void a_dashboard_refund_that_is_booked_by_its_id_is_taken_out_of_its_rise(long otherDollars, long outsideMinor) {
        at("tappay", false);
        till.refundByHand(300 + otherDollars);
        refund("a", 300, ofHours(1));

        till.book("a", "id-in-the-dashboard");

        PaymentsRecord payment = till.rows.paymentOf(till.row("a").getId());
        assertThat(List.of(payment.getRefundedMinor(), payment.getOutsideMinor()))
                .containsExactly(30_000L, outsideMinor);
        passHours(26);
        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(outsideMinor);
        assertThat(till.rows.openCases(Till.PAYMENT)).doesNotContain("hint_unproven");
        boolean endsOnlyRefunder = till.transactions.read(
                sql -> Outflows.newestRefundNotSentByUs(sql, account.name, till.line.account(), Instant.EPOCH) != null);
        assertThat(endsOnlyRefunder).isTrue();
    }

    @Test
    void a_rise_that_was_another_refund_than_the_booked_one_is_recorded_again_at_once() {
        at("tappay", false);
        till.refundByHand(300);
        refund("a", 300, ofHours(1));
        till.refundByHand(300);

        till.book("a", "id-of-the-second");
        till.pass(Duration.ofSeconds(1));

        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(30_000);
        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void our_own_send_that_is_booked_by_its_id_leaves_an_older_rise_alone() {
        at("tappay", false, Fault.REPLY_IS_LOST);
        till.refundByHand(300);
        refund("a", 300, ofHours(1));
        till.decide("a", Resolution.BOTH_OWED);
        till.pass(ofHours(3));

        assertThat(till.book("a", "id-of-our-send")).isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(30_000);
    }

    @Test
    void two_refunds_from_the_dashboard_that_one_read_shows_together_hide_no_debt() {
        at("tappay", false);
        till.refundByHand(300);
        till.refundByHand(100);
        refund("a", 50, ofMinutes(1));
        till.decide("a", Resolution.BOTH_OWED);
        till.pass(ofMinutes(1));

        refund("b", 300, ofMinutes(1));

        assertThat(List.of(till.state("a"), till.state("b"))).containsExactly("succeeded", "refunded_outside");
    }

    @Test
    void the_declaration_lapses_when_a_person_has_closed_a_send_that_may_still_arrive() {
        at("tappay", true, Fault.REQUEST_IS_DELAYED, Fault.REQUEST_IS_LOST);
        refund("a", 300, ofHours(3));
        till.decide("a", Resolution.CONFIRM_NOTHING_MOVED);
        till.pass(ofMinutes(1));
        till.line.beforeSend = till.line::deliverDelayed;

        refund("b", 300, ofHours(3));

        assertThat(till.state("b")).isEqualTo("difference_unclear");
    }

    @Test
    void an_untrue_declaration_books_other_money_and_a_later_read_finds_our_own() {
        at("tappay", true, Fault.REQUEST_IS_DELAYED);
        byHandJustBeforeTheSend(300);
        refund("a", 300, ofMinutes(10));
        assertThat(till.rows.outflow(till.row("a").getProviderRefundId()).getSource())
                .isEqualTo(ReportSource.INFERRED);

        till.line.deliverDelayed();
        till.pass(ofHours(2));

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void an_inferred_refund_that_leaves_the_total_becomes_a_case() {
        at("tappay", true, Fault.REPLY_IS_LOST);
        refund("a", 300, ofMinutes(10));
        account.provider.failAllRefunds(till.payment);

        till.pass(ofHours(2));
        till.pass(ofHours(25));

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("hint_unproven");
    }

    @Test
    void a_pending_refund_that_is_cancelled_in_the_dashboard_is_never_booked() {
        at("ecpay", true);
        account.provider.setPendingAndInvisibleTimes(ofHours(8), Duration.ZERO);
        refund("a", 300, ofHours(2));
        account.provider.failAllRefunds(till.payment);

        till.pass(ofHours(12));

        assertThat(till.state("a")).isEqualTo("difference_unclear");
    }

    @ParameterizedTest
    @CsvSource({"true, succeeded", "false, not_captured"})
    void a_payment_that_is_not_captured_waits_for_25_days(boolean isCapturedInTime, String end) {
        at("ecpay", false);
        account.provider.authorise(till.payment, 100_000);
        refund("a", 1_000, ofHours(60));
        assertThat(till.row("a").getPendingReason()).contains("not captured yet");
        assertThat(till.line.sends).isEmpty();

        if (isCapturedInTime) {
            account.provider.capture(till.payment, 100_000, "TWD");
        }
        till.pass(ofHours(isCapturedInTime ? 20 : 23 * 24));

        assertThat(till.state("a")).isEqualTo(end);
    }

    @Test
    void a_refusal_that_the_next_read_explains_is_waited_out_and_the_next_send_has_a_new_key() {
        at("tappay", false);
        till.line.beforeSend = () -> {
            till.line.beforeSend = () -> {};
            account.provider.authorise(till.payment, 100_000);
        };
        refund("a", 300, ofHours(1));
        account.provider.capture(till.payment, 100_000, "TWD");

        till.pass(ofHours(1));

        assertThat(till.state("a")).isEqualTo("succeeded");
        assertThat(account.provider.paidOrPendingAmounts(till.payment)).containsExactly(30_000L);
    }

    @Test
    void a_refusal_that_no_read_explains_goes_to_a_person_and_frees_the_turn() {
        at("tappay", false);
        till.line.beforeSend = () -> account.provider.authorise(till.payment, 100_000);
        refund("a", 300, Duration.ofSeconds(1));
        till.line.beforeSend = () -> {};
        account.provider.capture(till.payment, 100_000, "TWD");

        refund("b", 200, ofHours(1));

        assertThat(List.of(till.state("a"), till.state("b"))).containsExactly("refusal_unclear", "succeeded");
    }
}
