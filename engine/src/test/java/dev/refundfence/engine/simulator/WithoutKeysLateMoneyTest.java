package dev.refundfence.engine.simulator;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payments;
import dev.refundfence.engine.simulator.Line.Fault;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Money that shows only after operators have decided, at providers without keys. The payment is NT$1,000. */
@Tag("service")
@Tag("slow")
class WithoutKeysLateMoneyTest extends OnePaymentWithoutKeys {

    private void carryOutHoursAfter(String provider, Resolution decision) {
        at(provider, false, Fault.REQUEST_IS_DELAYED);
        refund("a", 300, ofHours(3));
        till.decide("a", decision);
        passHours(6);
        assertThat(till.rows.openCases(Till.PAYMENT)).isEmpty();
        till.line.deliverDelayed();
        passHours(12);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ecpay", "linepay"})
    void a_request_that_is_carried_out_hours_after_a_transfer_becomes_a_case(String provider) {
        carryOutHoursAfter(provider, Resolution.PAID_ANOTHER_WAY);

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void a_request_that_is_carried_out_hours_after_it_was_called_unpaid_is_counted() {
        carryOutHoursAfter("tappay", Resolution.CONFIRM_NOTHING_MOVED);

        assertThat(till.rows.paymentOf(till.row("a").getId()).getOutsideMinor()).isEqualTo(30_000);
    }

    @Test
    void a_dashboard_refund_that_shows_only_after_a_transfer_becomes_a_case() {
        at("tappay", false);
        account.provider.setPendingAndInvisibleTimes(Duration.ZERO, ofMinutes(15));
        till.refundByHand(300);
        till.recordTransfer(300);
        till.pass(ofMinutes(1));

        passHours(3);

        assertThat(till.rows.openCases(Till.PAYMENT)).containsExactly("paid_twice");
    }

    @Test
    void so_does_one_beside_a_transfer_for_a_refund_that_was_never_sent() {
        at("tappay", false);
        account.provider.capture(till.payment, 200_000, "TWD");
        refund("a", 300, ofMinutes(10));
        account.provider.setPendingAndInvisibleTimes(Duration.ZERO, ofMinutes(15));
        till.refundByHand(300);
        till.decide("a", Resolution.PAID_ANOTHER_WAY);
        till.pass(ofMinutes(1));

        passHours(3);

        assertThat(till.line.sends).isEmpty();
        assertThat(till.rows.openCases(Till.PAYMENT)).contains("paid_twice");
    }

    @Test
    void the_reads_after_a_transfer_end() {
        at("linepay", false);
        till.recordTransfer(300);

        passHours(48);
        int reads = till.line.reads;

        till.pass(ofDays(30));

        assertThat(till.line.reads).isEqualTo(reads).isBetween(3, 12);
    }

    @Test
    void the_caller_sees_its_transfer_but_not_our_polling() {
        at("linepay", false);
        till.recordTransfer(300);

        assertThat(new Payments(till.transactions).outsideMoney(StoreFixture.SHOP, Till.PAYMENT, 10))
                .extracting(entry -> entry.outflow().kind())
                .containsExactly(OutflowKind.TRANSFER);
    }

    @Test
    void a_second_transfer_prolongs_the_reads() {
        at("ecpay", false);
        account.provider.setPendingAndInvisibleTimes(ofDays(20), Duration.ZERO);
        till.refundByHand(100);
        till.recordTransfer(300);
        till.pass(ofDays(15));
        till.recordTransfer(50);

        till.pass(ofDays(6));

        assertThat(till.rows.nextRead(Till.PAYMENT)).isNotNull();
    }
}
