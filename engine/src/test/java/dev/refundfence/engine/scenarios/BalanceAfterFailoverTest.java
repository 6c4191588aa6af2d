package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.ValidRefundRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lost send has changed the balance that its repeated request finds. Its caller must not be told that it is unpaid. */
@Tag("service")
@Tag("slow")
class BalanceAfterFailoverTest extends PaymentWithAPast {

    @BeforeEach
    void registerAndFailOver() {
        register();
        failOverTwoHoursAgo();
    }

    private String providerKey(String name) {
        var key = new RefundKey(SHOP, new OperationKey(key(name)));
        return provider.contract().key().keyOf(key).value();
    }

    private void lostSend(String name, long minor) {
        webhook(provider.make(providerKey(name), minor));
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
    void a_request_that_fits_a_further_capture_is_paid() {
        work(accepted("first", 8_000));
        captured = 20_000;

        assertThat(work(accepted("second", 3_000))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(8_000L, 3_000L);
    }

    @Test
    void a_request_whose_room_awaits_an_approval_may_be_repeated() {
        var key = new RefundKey(SHOP, new OperationKey(key("operator")));
        job(requests.accept(
                new ValidRefundRequest(key, id, euros(8_000), ValidRefundRequest.Extras.NONE, null), "ann"));

        assertThat(ask("second", 3_000)).hasFieldOrPropertyWithValue("code", RefusalCode.BALANCE_UNDECIDED);
        assertThat(store.acceptances.exists(new RefundKey(SHOP, new OperationKey(key("second")))))
                .isFalse();
    }

    @Test
    void a_request_for_all_whose_lost_send_has_paid_a_returned_refund_again_succeeds() {
        work(accepted("first", 10_000));
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(providerKey("lost"), 10_000);

        assertThat(work(job(askForAll("lost", null)))).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(0L, 10_000L);
    }

    @Test
    void a_request_for_all_is_refused_if_our_own_refunds_explain_all_that_the_provider_shows() {
        work(accepted("first", 10_000));

        assertThat(askForAll("all", null)).hasFieldOrPropertyWithValue("code", RefusalCode.EXCEEDS_REFUNDABLE);
    }

    @Test
    void a_request_for_all_that_only_lost_webhooks_would_show_as_paid_is_undecided_until_they_come_again() {
        work(accepted("first", 10_000));
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(providerKey("lost"), 10_000);
        isReadable = false;
        failOverTwoHoursAgoWithOpenGaps();

        assertThat(askForAll("lost", null)).hasFieldOrPropertyWithValue("code", RefusalCode.BALANCE_UNDECIDED);

        provider.refunds.forEach(this::webhook);
        store.acceptGaps();
        long repeated = job(askForAll("lost", null));

        // The webhook came before the repeat, so it counts as outside money. Operators answer confirm_succeeded.
        assertThat(work(repeated)).isEqualTo("manual_review");
        assertThat(store.rows.job(repeated).getReviewReason()).isEqualTo(ReviewReason.EXCEEDS_REFUNDABLE);
        assertThat(sentTo).as("only the first refund's send").hasSize(1);
        assertThat(paid()).containsExactly(0L, 10_000L);
    }

    @Test
    void a_request_for_all_is_refused_once_the_gap_is_closed_or_a_read_shows_that_nothing_is_left() {
        work(accepted("first", 10_000));
        failOverTwoHoursAgoWithOpenGaps();
        assertThat(askForAll("read", null)).hasFieldOrPropertyWithValue("code", RefusalCode.EXCEEDS_REFUNDABLE);

        isReadable = false;
        store.acceptGaps();

        assertThat(askForAll("unread", null)).hasFieldOrPropertyWithValue("code", RefusalCode.EXCEEDS_REFUNDABLE);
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
