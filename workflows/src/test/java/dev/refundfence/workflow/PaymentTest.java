package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.activity.Activity;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An order service registers its payments. */
@Timeout(60)
class PaymentTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.skippingTime(script);

    private final NewPayment payment =
            new NewPayment(fixture.key, "ledger", "wallet-1/debit-1", new Money(5000, "EUR"));

    @Test
    void each_registration_is_answered_by_the_database_and_not_by_an_older_run() {
        script.on("register", RegisterResult.of(RegisterResult.REGISTERED), RegisterResult.of(RegisterResult.SAME))
                .on("register", RegisterResult.refused(RefusalCode.PAYMENT_CONFLICT, "another payment"));

        assertThat(fixture.refunds.register(payment)).isEqualTo(new Registration.Registered());
        assertThat(fixture.refunds.register(payment)).isEqualTo(new Registration.AlreadyRegistered());
        assertThat(fixture.refunds.register(payment))
                .isEqualTo(new Registration.Refused("payment_conflict", "another payment"));
        assertThat(script.asked("register")).extracting("paymentId").containsOnly(fixture.key);
    }

    @Test
    void a_refusal_says_why() {
        script.on("register", RegisterResult.refused(RefusalCode.PROVIDER_UNKNOWN, "provider: none"));

        assertThat(fixture.refunds.register(payment))
                .isEqualTo(new Registration.Refused("provider_unknown", "provider: none"));
    }

    @Test
    void an_outage_of_the_provider_is_no_refusal() {
        script.on("register", RegisterResult.refused(RefusalCode.PROVIDER_UNAVAILABLE, "stripe has not answered"));

        assertThatThrownBy(() -> fixture.refunds.register(payment)).isInstanceOf(NoAnswerException.class);
    }

    @Test
    void a_step_that_asks_the_provider_outlasts_the_providers_own_time_outs() {
        var unpriced = new NewPayment("stripe", fixture.key);
        List<Duration> limits = new CopyOnWriteArrayList<>();
        Function<Object, Object> recordLimit = request -> {
            limits.add(Activity.getExecutionContext().getInfo().getStartToCloseTimeout());
            return request instanceof PaymentRequest
                    ? RegisterResult.of(RegisterResult.REGISTERED)
                    : new AcceptAnswer.Refused(RefusalCode.PROVIDER_UNAVAILABLE, "no answer");
        };
        script.on("register", recordLimit).on("accept", recordLimit, recordLimit);

        fixture.refunds.register(unpriced);
        assertThat(fixture.refunds.request(new NewRefund(fixture.key, unpriced, payment.captured())))
                .isEqualTo(new Acceptance.Deferred("provider_unavailable", "no answer"));

        assertThat(limits).hasSizeGreaterThan(1).containsOnly(RefundSteps.PAYMENT_READ_TIMEOUT);
    }

    @Test
    void a_malformed_payment_is_refused_without_a_call() {
        assertThat(fixture.refunds.register(new NewPayment("pay", "Ledger", "debit", payment.captured())))
                .isInstanceOfSatisfying(
                        Registration.Refused.class, r -> assertThat(r.code()).isEqualTo("body_invalid"));
    }

    @Test
    void a_payment_that_cannot_be_read_is_refused_by_its_run() {
        WorkflowStub run = fixture.client.newUntypedWorkflowStub(
                "PaymentWorkflow",
                WorkflowOptions.newBuilder().setTaskQueue(TaskQueues.REFUNDS).build());
        run.start(Map.of("capturedMinor", 12.5));
        assertThat(run.getResult(RegisterResult.class).code()).isEqualTo("body_invalid");
    }
}
