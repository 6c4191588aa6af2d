package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.LedgerRecord;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import io.temporal.client.WorkflowExecutionDescription;
import io.temporal.client.WorkflowNotFoundException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A backlog of bulk refunds waits in the database, and does not delay single refunds. The order is read at the ledger. */
@EndToEndTest
@Tag("long")
@Tag("instances")
class OvertakingIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final String MASS = "mass-shop";
    private static final String SMALL = "small-shop";
    private static final int BACKLOG = 40;

    @AutoClose
    private final Shop mass = Shop.at(STACK, MASS);

    @AutoClose
    private final Shop small = Shop.at(STACK, SMALL);

    @Test
    void individual_refunds_are_sent_ahead_of_queued_bulk_refunds() {
        mass.capture("backlog", BACKLOG, "TWD");
        mass.capture("own-single", 1, "TWD");
        small.capture("other-single", 1, "TWD");
        String last = "bulk-" + BACKLOG;
        try {
            // Two refunds a second, because each takes three requests with its read.
            limitTo(6);
            mass.allowSends(false);
            for (int i = 1; i <= BACKLOG; i++) {
                ask(MASS, refund("bulk-" + i, "backlog").asBulk());
            }
            // The single refunds come last, but while the backlog stands still, so this thread's speed does not matter.
            ask(MASS, refund("single", "own-single"));
            ask(SMALL, refund("single", "other-single"));

            mass.allowSends(true);
            mass.awaitState("single", "succeeded");
            small.awaitState("single", "succeeded");
            // Before the limit is raised, because the whole backlog may then start at once.
            mass.awaitState("bulk-1", "succeeded");
            assertThatThrownBy(() -> workflow(last)).isInstanceOf(WorkflowNotFoundException.class);
        } finally {
            mass.allowSends(true);
            limitTo(100);
        }
        mass.awaitZero("refunds of the backlog", () -> BACKLOG + 1 - mass.count("succeeded"));

        List<String> paid = LedgerRecord.of(Invariants.asOwner(STACK.ledgerSchema()))
                .debitsInOrderOfRefunds(List.of("backlog", "own-single", "other-single"));
        assertThat(paid).hasSize(BACKLOG + 2);
        assertThat(paid.subList(0, BACKLOG / 2)).containsOnlyOnce("own-single", "other-single");
        assertThat(priorityKey(last)).isEqualTo(5);
        assertThat(priorityKey("single")).as("Temporal's default").isZero();
    }

    private int priorityKey(String key) {
        return mass.temporal
                .fetchHistory("refund/" + MASS + "/" + key)
                .getEvents()
                .getFirst()
                .getWorkflowExecutionStartedEventAttributes()
                .getPriority()
                .getPriorityKey();
    }

    private static void limitTo(int requestsPerSecond) {
        String body = "{\"requests_per_second\":" + requestsPerSecond + ",\"reason\":\"a test\"}";
        assertThat(new OperatorProbe(STACK).put("/providers/ledger", body).status())
                .isEqualTo(200);
    }

    private static NewRefund refund(String key, String payment) {
        return new NewRefund(key, payment, new Money(1, "TWD"));
    }

    // Over HTTP, because a request through Temporal is itself a workflow.
    private static void ask(String caller, NewRefund refund) {
        var client = new HttpRefundClient(URI.create(STACK.applicationUrl()), caller, SharedStack.SECRET + caller);
        assertThat(client.request(refund)).isInstanceOf(Acceptance.Accepted.class);
    }

    private WorkflowExecutionDescription workflow(String key) {
        return mass.temporal
                .newUntypedWorkflowStub("refund/" + MASS + "/" + key)
                .describe();
    }
}
