package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.dispatch.Dispatcher;
import dev.refundfence.app.operator.SingleSignOn;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.temporal.NamespaceGuard;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.PermitBalances;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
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
        var none = new StaticListableBeanFactory();
        Engine configured = new StoreConfiguration()
                .engine(
                        store.pool,
                        new ScriptedGateway().alone(),
                        new PermitBalances(),
                        event -> {},
                        properties,
                        none.getBeanProvider(Dispatcher.class),
                        none.getBeanProvider(SingleSignOn.class),
                        none.getBeanProvider(NamespaceGuard.class));
        String payment = store.payment(10_000, "EUR");
        store.refundIntake.accept(StoreFixture.request(payment, 100), new Requester.Operator("ann"));
        var accepted = (IntakeResult.Accepted) store.refundIntake.accept(StoreFixture.request(payment, 2_000));
        Fence fence = store.claimed(accepted.refund().jobId());
        // The application would reject the call as stalled on a slow machine, so take only its policy.
        var calls = store.engine(configured.transactions.policy()).fencedCalls;
        return StoreFixture.begin(calls, fence, NextAction.SEND);
    }
}
