package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Webhook;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.PaymentResult;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A payment is found by any form of its id, with all its captures and with the refunds that another system has made. */
class PaymentHistoryReadsTest {

    private static final Money WHOLE = new Money(10_000, "TWD");
    private static final Money PART = new Money(3_000, "TWD");
    private static final Instant LONG_AGO =
            Instant.now().minus(Duration.ofDays(200)).truncatedTo(ChronoUnit.SECONDS);

    private FakeProvider fake;
    private TestAccount account;
    private ProviderGateway gateway;
    private String payment;

    private void start(String name) throws IOException {
        fake = FakeProvider.start(name);
        ProviderType type = ServiceLoader.load(ProviderType.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        account = new TestAccount(type, fake.address(), fake.settings());
        gateway = account.gateway();
        payment = fake.paymentId(1);
        fake.capture(payment, WHOLE.minor(), WHOLE.currency());
    }

    @AfterEach
    void stop() {
        fake.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "paypal", "mollie"})
    void finds_payment_by_id_or_reports_not_found(String name) throws Exception {
        start(name);
        fake.refundByOtherSystem(payment, PART.minor(), LONG_AGO, false);

        // Only PayPal does not show the refunded total with the payment. Mollie lists the refunds too.
        int requests = name.equals("mollie") ? 2 : 1;
        assertThat(gateway.findPayment(payment))
                .isEqualTo(new FoundPayment(payment, WHOLE, name.equals("paypal") ? null : PART.minor(), requests));
        assertThatThrownBy(() -> gateway.findPayment(fake.paymentId(2)))
                .isInstanceOfSatisfying(
                        PaymentReadException.class,
                        unread -> assertThat(unread.notSent().reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "mollie"})
    void refunded_total_is_unknown_while_dashboard_refund_is_pending(String name) throws Exception {
        start(name);
        fake.refundInDashboard(payment, PART.minor());
        fake.setStatusOfAllRefunds(payment, "pending");

        assertThat(gateway.findPayment(payment).refundedMinor()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "mollie"})
    void refunded_total_is_unknown_if_a_refund_fails_while_we_fetch_the_payment(String name) throws Exception {
        start(name);
        fake.refundInDashboard(payment, PART.minor());
        fake.setStatusOfAllRefunds(payment, "pending");
        fake.observeRequestsAndResponses((request, response) -> fake.setStatusOfAllRefunds(payment, "failed"));

        assertThat(gateway.findPayment(payment).refundedMinor()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "mollie"})
    void additional_capture_increases_captured_amount(String name) throws Exception {
        start(name);
        fake.captureFirstPart(payment, PART.minor(), WHOLE.minor(), WHOLE.currency());
        assertThat(gateway.findPayment(payment).captured()).isEqualTo(PART);

        fake.captureMore(payment, WHOLE.minor() - PART.minor());

        assertThat(gateway.findPayment(payment).captured()).isEqualTo(WHOLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "paypal", "mollie"})
    void refund_made_by_another_system_can_be_listed_and_looked_up(String name) throws IOException {
        start(name);
        String id = fake.refundByOtherSystem(payment, PART.minor(), LONG_AGO, false);

        assertThat(fake.events()).isEmpty();
        assertThat(read(payment).refunds())
                .map(ProviderEvent::refund)
                .map(refund -> List.of(refund.providerRefundId(), refund.amount(), refund.createdNoLaterThan()))
                .containsExactly(List.of(id, PART, LONG_AGO));
        fake.failAllRefunds(payment);
        assertThat(gateway.find(id).reports().getFirst().refund().status()).isEqualTo(Status.FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "paypal", "mollie", "adyen"})
    void parses_a_failure_webhook_for_a_refund_made_by_another_system(String name) throws IOException {
        start(name);
        String id = fake.refundByOtherSystem(payment, PART.minor(), LONG_AGO, true);
        fake.failAllRefunds(payment);

        assertThat(fake.events()).hasSize(2);
        Webhook webhook = fake.signedWebhook(fake.events().getLast());
        ProviderEvent event = ((WebhookMessage.Authentic)
                        account.readWebhook(webhook.headers(), webhook.body()).getFirst())
                .event();
        assertThat(event.refundRef()).isEqualTo(new ProviderEvent.RefundRef(null, id));
        assertThat(event.refund().status()).isEqualTo(Status.FAILED);
    }

    @Test
    void stripe_payment_can_be_found_by_its_charge_id() throws Exception {
        start("stripe");
        String charge = FakeStripe.chargeOf(payment);

        assertThat(gateway.isOtherFormOfId(charge)).isTrue();
        assertThat(gateway.isOtherFormOfId(payment)).isFalse();
        assertThat(gateway.findPayment(charge)).isEqualTo(new FoundPayment(payment, WHOLE, 0L));
        assertThat(((PaymentRead.NoResponse) read(charge).read()).notSent().reason())
                .isEqualTo(StopReason.PAYMENT_NOT_FOUND);
    }

    @Test
    void stripe_refunded_total_is_unknown_after_dispute_or_partial_capture() throws Exception {
        start("stripe");
        fake.dispute(payment, "lost");
        ((FakeStripe) fake).capturePartWithRestAsRefund("pi_part", 6_000, 4_000, "eur");

        assertThat(gateway.findPayment(payment).refundedMinor()).isNull();
        assertThat(gateway.findPayment("ch_part").refundedMinor()).isNull();
    }

    @Test
    void stripe_payment_cannot_be_looked_up_by_a_refund_id_or_a_failed_charge() throws IOException {
        start("stripe");
        String attempt = ((FakeStripe) fake).addFailedCharge(payment);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway.findPayment(attempt))
                .withMessageContaining("use the charge that succeeded");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway.findPayment("pyr_1"))
                .withMessageContaining("not the ID of a refund");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ch_old", "py_old"})
    void stripe_charge_can_be_refunded_even_if_it_has_no_payment_intent(String charge) throws Exception {
        start("stripe");
        fake.capture(charge, WHOLE.minor(), WHOLE.currency());
        SendRequest send = account.newSendRequest(charge, PART);

        assertThat(gateway.findPayment(charge)).isEqualTo(new FoundPayment(charge, WHOLE, 0L));
        assertThat(gateway.send(send).outcome()).isInstanceOf(Succeeded.class);
        assertThat(fake.paidOrPendingAmounts(charge)).containsExactly(PART.minor());
        assertThat(gateway.lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome()).isInstanceOf(Succeeded.class);
        fake.dispute(charge, "needs_response");
        var shown = (PaymentRead.Described) account.readPayment(send).read();
        assertThat(shown.coverage()).isEqualTo(PaymentRead.RefundCoverage.CONTAINS_THIS_REFUND);
        assertThat(shown.disputeOpen()).isTrue();
    }

    @Test
    void detects_that_a_legacy_stripe_charge_was_transferred_to_a_seller() throws IOException {
        start("stripe");
        ((FakeStripe) fake).captureDestinationCharge("ch_old", WHOLE.minor(), WHOLE.currency(), 0);

        assertThat(((PaymentRead.Described) read("ch_old").read()).split()).isEqualTo(PaymentRead.Split.TRANSFER);
    }

    @Test
    void paypal_payment_can_be_found_by_order_id_unless_the_order_has_several_payments() throws Exception {
        start("paypal");
        var paypal = (FakePayPal) fake;
        String second = paypal.paymentId(2);
        assertThat(gateway.findPayment(paypal.orderOf(payment))).isEqualTo(new FoundPayment(payment, WHOLE, 0L, 3));

        paypal.captureInSameOrder(payment, second, PART.minor());

        assertThatIllegalArgumentException()
                .isThrownBy(() -> gateway.findPayment(paypal.orderOf(payment)))
                .withMessageContaining(payment + ", " + second);
        assertThat(gateway.findPayment(second)).isEqualTo(new FoundPayment(second, PART, 0L));
    }

    private PaymentResult read(String id) {
        return gateway.readPayment(new PaymentQuery("", gateway.account(), id, new Money(0, "TWD"), null, null));
    }
}
