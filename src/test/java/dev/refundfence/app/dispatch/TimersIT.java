package dev.refundfence.app.dispatch;

import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_TIMER_FIRED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED;
import static io.temporal.api.enums.v1.EventType.EVENT_TYPE_WORKFLOW_EXECUTION_SIGNALED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.services.Waits;
import io.temporal.api.enums.v1.EventType;
import io.temporal.api.history.v1.HistoryEvent;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A run's own timer starts its lookup (after a lost response) or its retry (after a 429). The dispatcher takes no part. */
@EndToEndTest
@Tag("slow")
class TimersIT {

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @ParameterizedTest
    @EnumSource(names = {"BAD_GATEWAY", "TOO_MANY_REQUESTS"})
    void workflow_retries_a_failed_provider_call_without_needing_a_signal(Fault fault) {
        // The dispatcher rightly signals a run that a busy machine has delayed, so the test then tries another refund.
        Waits.await()
                .untilAsserted(() -> assertThat(historyOfRefundWith(fault))
                        .contains(EVENT_TYPE_TIMER_FIRED)
                        .doesNotContain(EVENT_TYPE_WORKFLOW_EXECUTION_SIGNALED));
    }

    private static List<EventType> historyOfRefundWith(Fault fault) {
        Purchase purchase = Purchase.at("stripe");
        purchase.fake().injectFaults(purchase.id(), fault);
        purchase.ask("refund", 3_000);
        purchase.awaitDecision("refund");
        if (purchase.paid() != 3_000) {
            // Not an AssertionError, which the test would retry.
            throw new IllegalStateException("not paid once: " + purchase.summary());
        }
        String workflowId = "refund/" + Purchase.CALLER + "/" + purchase.key("refund");
        return Waits.await()
                .until(() -> history(workflowId), events -> events.contains(EVENT_TYPE_WORKFLOW_EXECUTION_COMPLETED));
    }

    private static List<EventType> history(String workflowId) {
        return SHOP.temporal.fetchHistory(workflowId).getEvents().stream()
                .map(HistoryEvent::getEventType)
                .toList();
    }
}
