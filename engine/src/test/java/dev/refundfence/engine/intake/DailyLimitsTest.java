package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.report.ConsistencyCheck;
import dev.refundfence.engine.types.Policy;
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

    private String submit(ValidRefundRequest request) {
        Policy limits = StoreFixture.POLICY.withDailyLimits(Map.of("shop", Map.of("EUR", 1000L)));
        IntakeResult result = new DirectIntake(store.engine(limits)).accept(request);
        return result instanceof IntakeResult.Rejected rejected
                ? rejected.code().word()
                : result.getClass().getSimpleName();
    }

    @Test
    void concurrent_refunds_share_one_daily_limit() {
        List<String> results = Concurrently.run(Stream.generate(() -> StoreFixture.request(store.payment(), 250))
                .limit(12)
                .map(request -> Concurrently.call(() -> submit(request)))
                .toList());

        assertThat(results)
                .containsOnly("Accepted", "daily_limit_exceeded")
                .filteredOn("Accepted"::equals)
                .hasSize(4);
        assertThat(new ConsistencyCheck(store.transactions).findInconsistencies())
                .isEmpty();
    }

    @Test
    void last_tenth_of_the_daily_limit_is_reserved_for_individual_refunds() {
        assertThat(submit(bulk(900))).isEqualTo("Accepted");
        assertThat(submit(bulk(1))).isEqualTo("daily_limit_exceeded");
        assertThat(submit(StoreFixture.request(store.payment(), 100))).isEqualTo("Accepted");
        assertThat(submit(StoreFixture.request(store.payment(), 1))).isEqualTo("daily_limit_exceeded");
    }

    @Test
    void single_large_bulk_refund_may_use_the_reserved_part_of_the_daily_limit() {
        assertThat(submit(bulk(1_001))).isEqualTo("daily_limit_exceeded");
        assertThat(submit(bulk(901))).isEqualTo("Accepted");
    }

    private ValidRefundRequest bulk(long minor) {
        ValidRefundRequest single = StoreFixture.request(store.payment(), minor);
        return new ValidRefundRequest(
                single.key(),
                single.paymentId(),
                single.amount(),
                new ValidRefundRequest.Extras(null, Map.of(), true, Map.of()),
                null,
                false,
                null);
    }

    @Test
    void daily_limit_counts_only_accepted_refunds_and_resets_next_day() {
        String payment = store.payment();
        ValidRefundRequest first = StoreFixture.request(payment, 900);
        ValidRefundRequest over = StoreFixture.request(payment, 101);

        assertThat(submit(StoreFixture.request(store.payment(100, "EUR"), 500))).isEqualTo("exceeds_refundable");
        assertThat(submit(first)).isEqualTo("Accepted");
        assertThat(submit(first)).isEqualTo("AlreadyAccepted");
        assertThat(submit(over)).isEqualTo("daily_limit_exceeded");
        assertThat(submit(StoreFixture.request(payment, 100))).isEqualTo("Accepted");
        assertThat(submit(StoreFixture.request("in-dollars", store.payment(100, "USD"), new Money(1, "USD"))))
                .isEqualTo("daily_limit_exceeded");

        store.asOwner("UPDATE daily_totals SET utc_day = utc_day - INTERVAL 1 DAY");
        assertThat(submit(over)).isEqualTo("Accepted");
    }
}
