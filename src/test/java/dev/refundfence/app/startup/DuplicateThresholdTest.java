package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.FencedCalls;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** An operator has requested 1.00, and the shop then requests 20.00 without having seen that. */
@Tag("service")
@Tag("slow")
class DuplicateThresholdTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void by_default_a_large_refund_is_not_a_duplicate_of_a_small_one() {
        assertThat(beginSend(Map.of())).isInstanceOf(BeginCallResult.Begun.class);
    }

    @Test
    void lowering_the_threshold_flags_more_refunds_as_possible_duplicates() {
        assertThat(beginSend(Map.of("refunds.duplicate-threshold-percent", "5")))
                .satisfies(ResultCode.stoppedBy(StopReason.POSSIBLE_DUPLICATE));
    }

    private BeginCallResult beginSend(Map<String, String> settings) {
        RefundsProperties properties = new Binder(new MapConfigurationPropertySource(settings))
                .bindOrCreate("refunds", RefundsProperties.class);
        Transactions transactions = new StoreConfiguration().transactions(store.pool, event -> {}, properties);
        String payment = store.payment(10_000, "EUR");
        store.refundIntake.accept(StoreFixture.request(payment, 100), new Requester.Operator("ann"));
        var accepted = (IntakeResult.Accepted) store.refundIntake.accept(StoreFixture.request(payment, 2_000));
        Fence fence = store.claimed(accepted.refund().jobId());
        var calls =
                new FencedCalls(transactions, StoreFixture::contract, StoreFixture::account, StoreFixture.BEGIN_WITHIN);
        return StoreFixture.begin(calls, fence, NextAction.SEND);
    }
}
