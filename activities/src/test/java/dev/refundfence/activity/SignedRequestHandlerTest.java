package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.calls.ScriptedGateway;
import dev.refundfence.engine.intake.Registrations;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.PaymentActivity;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundDataConverter;
import dev.refundfence.workflow.contract.RefundRequest;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.testing.TestActivityEnvironment;
import io.temporal.testing.TestEnvironmentOptions;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An order service's requests through Temporal, against a real database. */
@Tag("service")
class SignedRequestHandlerTest {
    private static StoreFixture store;
    private static TestActivityEnvironment temporal;
    private static RefundActivities steps;
    private static PaymentActivity payments;

    @BeforeAll
    static void register() {
        store = StoreFixture.shared();
        temporal = TestActivityEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                        .setDataConverter(RefundDataConverter.create())
                        .build())
                .build());
        temporal.registerActivitiesImplementations(
                RealActivities.over(store.pool, new ScriptedGateway()),
                new PaymentActivityImpl(
                        new RequestVerifier(Map.of(), true),
                        new Registrations(store.transactions, new ScriptedGateway().alone())));
        steps = temporal.newActivityStub(RefundActivities.class);
        payments = temporal.newActivityStub(PaymentActivity.class);
    }

    @AfterAll
    static void close() {
        temporal.close();
        store.close();
    }

    private static PaymentRequest at(String id, String providerPaymentId) {
        return new PaymentRequest("shop", id, "ledger", null, providerPaymentId, 5000, "EUR");
    }

    private static PaymentRequest payment(String id, String provider, long capturedMinor) {
        return new PaymentRequest("shop", id, provider, null, "wallet/" + id, capturedMinor, "EUR");
    }

    private static RefundRequest refundRequest(String key, String paymentId, long amountMinor) {
        return new RefundRequest("shop", key, paymentId, amountMinor, "EUR", "broken", null);
    }

    @Test
    void a_payment_is_registered_once_and_its_id_stands_for_it() {
        assertThat(payments.register(payment("paid", "ledger", 5000)))
                .isEqualTo(RegisterResult.of(RegisterResult.REGISTERED));
        assertThat(payments.register(payment("paid", "ledger", 5000)))
                .isEqualTo(RegisterResult.of(RegisterResult.SAME));
        assertThat(payments.register(at("paid", "wallet/another")))
                .isEqualTo(
                        new RegisterResult(
                                "refused",
                                "payment_conflict",
                                "payment_id stands for another payment: 50.00 EUR, taken with ledger as wallet/paid; if that was a mistake, send a correction"));
        assertThat(payments.register(at("again", "wallet/paid")))
                .isEqualTo(new RegisterResult(
                        "refused",
                        "payment_conflict",
                        "provider_payment_id is registered already, as payment_id paid; one payment has one balance: register further"
                                + " captures and ask for refunds under that id"));
        assertThat(payments.register(at("formless", "no-slash")).code()).isEqualTo("body_invalid");
        assertThat(payments.register(payment("other", "nobody", 5000)).code()).isEqualTo("provider_unknown");
        assertThat(payments.register(payment("wrong", "ledger", 0)).code()).isEqualTo("amount_invalid");
    }

    @Test
    void an_unknown_key_is_refused_and_leaves_no_row() {
        RefundRequest nobody = RefundRequest.keyOnly("shop", "nobody");

        for (int asked = 0; asked < 2; asked++) {
            assertThat(steps.accept(nobody, false))
                    .isInstanceOfSatisfying(
                            AcceptAnswer.Refused.class,
                            r -> assertThat(r.code()).isEqualTo(RefusalCode.BODY_INVALID));
        }
    }

    @Test
    void a_refund_that_was_never_sent_is_cancelled_by_its_name() {
        payments.register(payment("back", "ledger", 500));
        steps.accept(refundRequest("back-1", "back", 500), false);

        assertThat(steps.cancel(RefundRequest.keyOnly("shop", "back-1"))).isInstanceOf(CancelAnswer.Cancelled.class);

        assertThat(steps.accept(refundRequest("back-2", "back", 500), false)).isInstanceOf(AcceptAnswer.Accepted.class);
    }

    @Test
    void a_request_after_its_cancel_is_cancelled() {
        payments.register(payment("late", "ledger", 500));

        assertThat(steps.cancel(RefundRequest.keyOnly("shop", "late-1")))
                .isEqualTo(new CancelAnswer.CancelledBeforeRequest());

        assertThat(steps.accept(refundRequest("late-1", "late", 500), false))
                .isInstanceOfSatisfying(
                        AcceptAnswer.AlreadyAccepted.class,
                        late -> assertThat(late.refund().state()).isEqualTo(RefundState.CANCELLED));
    }

    @Test
    void a_forged_cancel_leaves_no_tombstone() {
        payments.register(payment("forged", "ledger", 500));

        assertThat(steps.cancel(RefundRequest.keyOnly("shop", "forged-1").signed("forged")))
                .isEqualTo(new CancelAnswer.SignatureInvalid());

        assertThat(steps.accept(refundRequest("forged-1", "forged", 500), false))
                .isInstanceOf(AcceptAnswer.Accepted.class);
    }

    @Test
    void a_request_whose_text_cannot_be_decrypted_is_refused() {
        payments.register(payment("garbled", "ledger", 5000));
        assertThat(steps.accept(
                        new RefundRequest(
                                "shop",
                                "garbled-1",
                                "garbled",
                                600,
                                "EUR",
                                null,
                                null,
                                false,
                                null,
                                null,
                                "AAAA",
                                null,
                                null,
                                null),
                        false))
                .extracting("code")
                .isEqualTo(RefusalCode.SIGNATURE_INVALID);
    }

    @Test
    void on_mysql_a_plain_start_stores_nothing_and_names_the_fix() {
        payments.register(payment("plain", "ledger", 500));
        RefundRequest request = refundRequest("plain-1", "plain", 500);

        assertThat(steps.accept(request, true)).isInstanceOfSatisfying(AcceptAnswer.Refused.class, refused -> {
            assertThat(refused.code()).isEqualTo(RefusalCode.ACCEPT_MISSING);
            assertThat(refused.message()).contains("update-with-start");
        });
        assertThat(steps.accept(request, false)).isInstanceOf(AcceptAnswer.Accepted.class);
    }
}
