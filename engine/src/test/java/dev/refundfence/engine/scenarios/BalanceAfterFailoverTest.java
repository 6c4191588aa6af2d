package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RefusalCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lost send has changed the balance that its repeated request finds. Its caller must not be told that it is unpaid. */
@Tag("service")
class BalanceAfterFailoverTest extends PaymentWithAPast {

    @BeforeEach
    void registerAndFailOver() {
        register();
        failOverTwoHoursAgo();
    }

    private void lostSend(String name, long minor) {
        var key = new RefundKey(SHOP, new OperationKey(key(name)));
        webhook(provider.make(provider.contract().key().keyOf(key).value(), minor));
        books.lookUpDue();
    }

    @Test
    void a_request_whose_lost_send_has_changed_the_seen_balance_succeeds() {
        lostSend("lost", 3_000);

        assertThat(work(job(askHavingSeen("lost", 3_000, 10_000)))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void a_request_whose_lost_send_has_paid_succeeds_although_a_new_request_has_taken_its_room() {
        long newer = accepted("new", 10_000);
        lostSend("lost", 3_000);

        assertThat(work(accepted("lost", 3_000))).isEqualTo("succeeded");
        assertThat(work(newer)).isEqualTo("manual_review");
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void a_request_without_room_is_looked_up_and_never_sent() {
        long first = accepted("first", 8_000);

        assertThat(work(accepted("second", 3_000))).isEqualTo("cancelled");
        assertThat(work(first)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(8_000L);
    }

    @Test
    void a_request_for_more_than_the_payment_is_refused() {
        assertThat(ask("large", 10_001)).hasFieldOrPropertyWithValue("code", RefusalCode.EXCEEDS_REFUNDABLE);
    }

    @Test
    void a_second_click_is_looked_up_and_never_sent() {
        work(job(askHavingSeen("first", 3_000, 10_000)));

        assertThat(work(job(askHavingSeen("second", 2_500, 10_000)))).isEqualTo("cancelled");
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void a_request_for_all_whose_lost_send_has_left_nothing_succeeds() {
        webhook(provider.make(null, 3_000));
        lostSend("lost", 7_000);

        assertThat(work(job(askForAll("lost", null)))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(3_000L, 7_000L);
    }
}
