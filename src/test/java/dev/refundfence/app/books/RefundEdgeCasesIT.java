package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import dev.refundfence.services.TemporalServer;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowTargetOptions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Cases that shops and operators have reported, reproduced on a running stack. */
@EndToEndTest
@Tag("slow")
class RefundEdgeCasesIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);
    private static final String CALLER = "cases";
    private static final String NO_MONEY = "\"message_code\":\"insufficient_balance_for_refund\"";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final IntakeClient caller = IntakeClient.of(STACK, CALLER);

    @Test
    void refund_can_be_found_by_bank_reference_from_stripe_webhook() {
        refund("thin", "succeeded");
        tell(STRIPE.latestRefundEventJson("evt_arn", "refund.updated", "pi_thin")
                .replace(
                        "\"status\"",
                        "\"destination_details\":{\"type\":\"card\",\"card\":{\"reference\":\"7401\"}},\"status\""));
        String thin = "{\"id\":\"evt_thin\",\"type\":\"v1.refund.updated\",\"related_object\":{\"id\":\""
                + caller.get("/v1/refunds/thin").text("provider_refund_id") + "\"}}";

        tell(thin);
        OPERATORS.awaitRest(SHOP, CALLER, "thin");
        assertThat(SHOP.state("thin")).isEqualTo("succeeded");
        STRIPE.setStatusOfAllRefunds("pi_thin", "failed");
        tell(thin.replace("evt_thin", "evt_thin_2"));

        SHOP.awaitState("thin", "returned");
        assertThat(caller.get("/v1/refunds/thin").text("bank_reference")).isEqualTo("7401");
        assertThat(caller.get("/v1/refunds?bank_reference=7401").body().findValuesAsString("operation_key"))
                .containsExactly("thin");
        assertThat(caller.get("/v1/refunds?bank_reference=7402").body().get("items"))
                .isEmpty();
    }

    @Test
    void refund_paid_in_an_unexpected_currency_is_recorded_in_that_currency() {
        STRIPE.showRefundsInCurrency("pi_rupees", "inr");
        refund("rupees", "manual_review");
        OPERATORS.awaitRest(SHOP, CALLER, "rupees");
        String id = caller.get("/v1/refunds/rupees/history")
                .body()
                .at("/observations/0/provider_refund_id")
                .asString();
        assertThat(caller.get("/v1/refunds/rupees").text("pending_reason")).contains(id, "15.00 INR");
        String moved = ",\"provider_refund_id\":\"" + id + "\",\"moved_minor\":1500";

        assertThat(OPERATORS
                        .propose(CALLER, "rupees", "confirm_succeeded", moved)
                        .text("detail"))
                .contains("refunded 15.00 INR");
        resolve("rupees", "confirm_succeeded", moved + ",\"moved_currency\":\"INR\"", "book 15.00 INR");

        assertThat(caller.get("/v1/refunds/rupees").text("moved_currency")).isEqualTo("INR");
        assertThat(SHOP.differences()).isEmpty();
    }

    @Test
    void cancelled_workflow_never_reports_paid_refund_as_cancelled() throws Exception {
        assumeFalse(STACK.temporal().isEmbedded(), "needs a real Temporal server");
        STRIPE.setInitialStatus("pi_button", "pending");
        refund("button", "ready");
        SHOP.awaitAttempt("button", "send pending");
        WorkflowExecution cancelled = run("button").describe().getExecution();

        run("button").cancel();

        SHOP.await(
                "the next run",
                "button",
                () -> !run("button").describe().getExecution().equals(cancelled));
        assertThat(SHOP.temporal
                        .fetchHistory(cancelled.getWorkflowId(), cancelled.getRunId())
                        .getLastEvent()
                        .getWorkflowExecutionTerminatedEventAttributes()
                        .getReason())
                .isEqualTo(RefundStarts.TOO_LATE_TO_CANCEL);
        STRIPE.setStatusOfAllRefunds("pi_button", "succeeded");
        assertThat(SHOP.refunds().await("button", Duration.ofMinutes(1)).state())
                .isEqualTo(State.SUCCEEDED);
        assertThat(STRIPE.paidOrPendingAmounts("pi_button")).containsExactly(1500L);
    }

    @Test
    void free_text_from_caller_stays_out_of_temporal_history() {
        takes("text");
        SHOP.refunds()
                .request(new NewRefund(
                        "by-client", "text", new Money(100, "EUR"), "for Miller", Map.of("name", "Miller")));
        caller.post(
                "/v1/refunds",
                "by-http",
                IntakeClient.refundBody("text", 100, "EUR")
                        .replace("}", ",\"reason\":\"for Miller\",\"metadata\":{\"name\":\"Miller\"}}"));

        for (String key : List.of("by-client", "by-http")) {
            SHOP.awaitState(key, "succeeded");
            assertThat(SHOP.temporal
                            .fetchHistory("refund/cases/" + key)
                            .getHistory()
                            .toString())
                    .contains("paymentId")
                    .doesNotContain("Miller");
        }
        assertThat(TestSql.owner(STACK)
                        .sql(
                                "SELECT operation_key FROM refund_jobs WHERE reason = 'for Miller' AND metadata LIKE '%Miller%'")
                        .query(String.class)
                        .list())
                .containsExactlyInAnyOrder("by-client", "by-http");
    }

    @Test
    void workflow_fails_if_it_cannot_find_its_refund_in_the_database() throws Exception {
        STRIPE.rejectNext("pi_before", NO_MONEY);
        refund("before", "manual_review");
        TestSql.owner(STACK)
                .sql(
                        "UPDATE refund_jobs SET operation_key = 'after' WHERE caller = 'cases' AND operation_key = 'before'")
                .update();
        resolve("after", "confirm_nothing_moved", "", "release 15.00 EUR");
        WorkflowStub stale = SHOP.temporal.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                .setWorkflowExecution(run("before").describe().getExecution())
                .build());

        stale.signal("wake");

        assertThatThrownBy(() -> stale.getResult(1, TimeUnit.MINUTES, RefundResult.class))
                .cause()
                .hasFieldOrPropertyWithValue("type", "not_found");
    }

    @Test
    void get_request_succeeds_while_database_backup_locks_tables() throws SQLException {
        takes("backup");
        try (var backup = Invariants.asOwner(STACK.applicationSchema()).getConnection();
                var statement = backup.createStatement()) {
            statement.execute("LOCK TABLES request_nonces READ, payments READ");

            assertThat(caller.get("/v1/payments/backup").status()).isEqualTo(200);
        }
    }

    @Test
    void id_of_our_database_is_recorded_in_temporal() {
        assertThat(SHOP.temporal
                        .newUntypedWorkflowStub(TemporalServer.DATABASE_BINDING_WORKFLOW_ID)
                        .describe()
                        .getWorkflowExecutionInfo()
                        .getMemo()
                        .getFieldsOrThrow("database")
                        .getData()
                        .toStringUtf8())
                .contains(TestSql.owner(STACK)
                        .sql("SELECT CONCAT(DATABASE(), ' (id ', id, ')') FROM database_id")
                        .query(String.class)
                        .single());
    }

    private static void takes(String payment) {
        STRIPE.capture("pi_" + payment, 3000, "eur");
        SHOP.register(
                payment,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + payment),
                new Money(3000, "EUR"));
    }

    private static void refund(String key, String until) {
        takes(key);
        SHOP.refunds().request(new NewRefund(key, key, new Money(1500, "EUR")));
        SHOP.awaitState(key, until);
    }

    private static void resolve(String key, String resolution, String moreFields, String effect) {
        OPERATORS.approve(OPERATORS.propose(CALLER, key, resolution, moreFields), effect);
    }

    private static void tell(String event) {
        assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), event)).isEqualTo(204);
    }

    private static WorkflowStub run(String key) {
        return SHOP.temporal.newUntypedWorkflowStub("refund/cases/" + key);
    }
}
