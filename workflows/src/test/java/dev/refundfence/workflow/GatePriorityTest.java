package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.workflow.RefundSteps.GatePriority;
import org.junit.jupiter.api.Test;

class GatePriorityTest {

    @Test
    void lost_calls_are_asked_about_first_and_what_was_never_sent_goes_last() {
        assertThat(key(RefundState.RUNNING, 3)).isLessThan(key(RefundState.READY, 1));
        assertThat(key(RefundState.READY, 1)).isLessThan(key(RefundState.READY, 0));
    }

    @Test
    void what_the_provider_takes_days_for_does_not_keep_new_refunds_from_being_sent() {
        assertThat(key(RefundState.READY, 7, "re_1")).isEqualTo(key(RefundState.READY, 0));
    }

    @Test
    void callers_take_turns() {
        assertThat(GatePriority.of(ActivityResults.due(), "shop").getFairnessKey())
                .isEqualTo("shop");
    }

    private static int key(RefundState state, long attempt) {
        return key(state, attempt, null);
    }

    private static int key(RefundState state, long attempt, String providerRefundId) {
        RefundStatus status = new RefundStatus(
                1,
                "ledger",
                "pay-1",
                new Money(1, "EUR"),
                state,
                NextAction.SEND,
                new Attempt(attempt),
                null,
                null,
                providerRefundId);
        return GatePriority.of(status, "shop").getPriorityKey();
    }
}
