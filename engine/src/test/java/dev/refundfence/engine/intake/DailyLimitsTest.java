package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class DailyLimitsTest {

    private final StoreFixture store = StoreFixture.shared();

    @AfterEach
    void close() {
        store.close();
    }

    private String ask(ValidRefundRequest request) {
        DailyLimits limits = new DailyLimits(Map.of("shop", Map.of("EUR", 1000L)));
        IntakeResult answer = StoreFixture.intake(store.transactions, StoreFixture::contract, limits, Map.of())
                .accept(request);
        return answer instanceof IntakeResult.Rejected rejected
                ? rejected.code().word()
                : answer.getClass().getSimpleName();
    }

    @Test
    void refunds_of_many_payments_at_once_share_one_limit() {
        List<String> answers = Together.run(Stream.generate(() -> StoreFixture.request(store.payment(), 250))
                .limit(12)
                .map(request -> Together.call(() -> ask(request)))
                .toList());

        assertThat(answers)
                .containsOnly("Accepted", "daily_limit_exceeded")
                .filteredOn("Accepted"::equals)
                .hasSize(4);
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    @Test
    void bulk_refunds_leave_the_last_tenth_to_single_refunds() {
        assertThat(ask(bulk(900))).isEqualTo("Accepted");
        assertThat(ask(bulk(1))).isEqualTo("daily_limit_exceeded");
        assertThat(ask(StoreFixture.request(store.payment(), 100))).isEqualTo("Accepted");
        assertThat(ask(StoreFixture.request(store.payment(), 1))).isEqualTo("daily_limit_exceeded");
    }

    @Test
    void a_bulk_refund_that_would_never_fit_into_nine_tenths_may_use_the_whole_limit() {
        assertThat(ask(bulk(1_001))).isEqualTo("daily_limit_exceeded");
        assertThat(ask(bulk(901))).isEqualTo("Accepted");
    }

    private ValidRefundRequest bulk(long minor) {
        ValidRefundRequest single = StoreFixture.request(store.payment(), minor);
        return new ValidRefundRequest(
                single.key(), single.paymentId(), single.amount(), new ValidRefundRequest.Extras(null, Map.of(), true));
    }

    @Test
    void repeats_and_rejections_use_nothing_up_and_a_rejected_key_is_accepted_on_the_next_day() {
        String payment = store.payment();
        ValidRefundRequest first = StoreFixture.request(payment, 900);
        ValidRefundRequest over = StoreFixture.request(payment, 101);

        assertThat(ask(StoreFixture.request(store.payment(100, "EUR"), 500))).isEqualTo("exceeds_refundable");
        assertThat(ask(first)).isEqualTo("Accepted");
        assertThat(ask(first)).isEqualTo("AlreadyAccepted");
        assertThat(ask(over)).isEqualTo("daily_limit_exceeded");
        assertThat(ask(StoreFixture.request(payment, 100))).isEqualTo("Accepted");
        assertThat(ask(StoreFixture.request("in-dollars", store.payment(100, "USD"), new Money(1, "USD"))))
                .isEqualTo("daily_limit_exceeded");

        store.asOwner("UPDATE daily_totals SET utc_day = utc_day - INTERVAL 1 DAY");
        assertThat(ask(over)).isEqualTo("Accepted");
    }
}
