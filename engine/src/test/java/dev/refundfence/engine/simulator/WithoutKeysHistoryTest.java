package dev.refundfence.engine.simulator;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.engine.intake.RegisterAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.refund.RefusalCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Earlier refunds at a provider that shows only a payment's refunded total. The payment is NT$1,000. */
@Tag("service")
@Tag("slow")
class WithoutKeysHistoryTest extends OnePaymentWithoutKeys {

    private RegisterAnswer declare(long dollars, String key) {
        return till.declare(new EarlierRefund(dollars * 100, account.now, null, key));
    }

    private void assertIsRefused(RegisterAnswer answer, RefusalCode code, String message) {
        assertThat(answer).isInstanceOfSatisfying(RegisterAnswer.Refused.class, refused -> {
            assertThat(refused.message()).contains(message);
            assertThat(refused.code()).isEqualTo(code);
        });
    }

    @Test
    void a_history_that_explains_the_total_needs_nobody() {
        at("tappay", false);
        till.refundByHand(300);
        declare(300, "old");

        refund("new", 300, ofHours(3));

        assertThat(till.state("new")).isEqualTo("succeeded");
    }

    @Test
    void a_rise_of_the_total_is_no_other_id_for_a_refund_that_operators_have_booked() {
        at("tappay", false);
        till.refundByHand(300);
        refund("old", 300, ofHours(3));
        declare(300, "old");
        till.pass(ofHours(3));
        assertThat(till.state("old")).contains("refunded_outside");

        assertThat(till.book("old", "id-in-the-dashboard")).isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(till.rows.openCases(Till.PAYMENT)).isEmpty();
    }

    @Test
    void a_history_above_the_total_is_refused() {
        at("tappay", false);
        till.refundByHand(200);

        assertIsRefused(declare(300, "old"), RefusalCode.HISTORY_INVALID, "the provider shows");
    }

    @Test
    void a_refund_since_the_merchant_is_the_only_refunder_is_refused() {
        at("tappay", true);
        till.refundByHand(300);

        assertIsRefused(declare(300, "old"), RefusalCode.HISTORY_INVALID, "only-refunder-since");
    }

    @Test
    void our_own_unanswered_send_cannot_be_declared_as_an_earlier_refund() {
        at("tappay", false, Line.Fault.REPLY_IS_LOST);
        refund("ours", 300, ofHours(3));

        assertIsRefused(declare(300, "old"), RefusalCode.PROVIDER_UNAVAILABLE, "is being sent");
    }

    @Test
    void a_new_key_is_not_taken_for_a_part_of_an_undeclared_refund() {
        at("tappay", false);
        refund("ours", 300, ofHours(3));
        till.refundByHand(200);

        RegisterAnswer answer = till.declare(
                new EarlierRefund(30_000, null, null, "ours"), new EarlierRefund(10_000, null, null, "new"));

        assertIsRefused(answer, RefusalCode.HISTORY_INVALID, "nothing shows that new was paid");
    }
}
