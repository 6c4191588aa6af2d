package dev.refundfence.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.fake.Webhook;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A direct charge exists only in its seller's account, so every request must name that. */
class DirectChargeTest {

    private static final Money TEN = new Money(1_000, "EUR");
    private static final String SELLER = "acct_club";

    @AutoClose
    private final FakeStripe stripe = new FakeStripe();

    private final TestAccount account = account("", "");
    private final ProviderGateway gateway = account.gateway();

    DirectChargeTest() throws IOException {
        stripe.captureDirectCharge(SELLER, "pi_fee", 10_000, "EUR", 500);
        stripe.captureDirectCharge(SELLER, "pi_nofee", 10_000, "EUR", 0);
        stripe.captureDirectCharge("acct_other", "pi_other", 10_000, "EUR", 0);
    }

    @Test
    void refunds_and_lookups_use_the_stripe_account_of_the_seller() throws Exception {
        SendRequest send = rendered(account, "pi_fee", SELLER);

        var paid = (Succeeded) gateway.send(send).outcome();

        assertThat(gateway.findPayment("ch_fee", SELLER).refundedMinor()).isEqualTo(1_000);
        assertThat(gateway.lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome()).isEqualTo(paid);
        assertThat(gateway.lookUp(copy(send, SELLER, paid.providerRefundId(), null), LookupWay.PROVIDER_ID)
                        .outcome())
                .isEqualTo(paid);
        assertThat(gateway.find(paid.providerRefundId(), query("pi_fee", SELLER))
                        .outcome())
                .isEqualTo(paid);
        assertThat(gateway.find(paid.providerRefundId()).outcome()).isInstanceOf(ProviderOutcome.NotFound.class);
    }

    @ParameterizedTest
    @CsvSource({", seller is missing", "acct_other, correct the seller"})
    void nothing_is_refunded_if_seller_account_is_wrong_or_missing(String seller, String fix) {
        var read = (PaymentRead.NoResponse)
                gateway.readPayment(query("pi_fee", seller)).read();

        assertThat(read.notSent().reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);
        assertThat(read.notSent().why()).contains(fix);
        assertThat(gateway.send(rendered(account, "pi_fee", seller)).outcome())
                .isInstanceOf(ProviderOutcome.Declined.class);
        assertThat(stripe.paidOrPendingAmounts("pi_fee")).isEmpty();
    }

    @Test
    void stored_request_cannot_be_reused_for_a_different_seller() {
        SendRequest right = rendered(account, "pi_fee", SELLER);
        SendRequest wrong = copy(right, "acct_other", null, null);
        gateway.send(copy(wrong, "acct_other", null, gateway.render(wrong)));

        assertThat(gateway.send(right).outcome()).isInstanceOf(Succeeded.class);
        assertThat(gateway.isRequestFor(right, right.sentRequest())).isTrue();
        assertThat(gateway.isRequestFor(wrong, right.sentRequest())).isFalse();
        assertThat(gateway.isRequestFor(copy(right, null, null, null), right.sentRequest()))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "pi_fee, '', '', false",
        "pi_fee, '', true, true",
        "pi_fee, false, true, true",
        "pi_fee, true, true, true",
        "pi_fee, true, false, false",
        "pi_nofee, '', true, false"
    })
    void platform_fee_is_refunded_only_if_configured(String payment, String transfer, String fee, boolean feeRefunded) {
        TestAccount platform = account(transfer, fee);
        var read = (PaymentRead.Described)
                platform.gateway().readPayment(query(payment, SELLER)).read();
        SendRequest send = rendered(platform, payment, SELLER);

        assertThat(new StripeProvider().validate(platform.settings())).isEmpty();
        assertThat(read.unsupportedReason()).isNull();
        assertThat(send.sentRequest().contains("refund_application_fee=true")).isEqualTo(feeRefunded);
        assertThat(platform.gateway().send(send).outcome()).isInstanceOf(Succeeded.class);
    }

    @Test
    void disconnected_seller_account_is_not_reported_as_invalid_api_key() {
        SendRequest send = rendered(account, "pi_fee", SELLER);
        stripe.disconnect(SELLER);

        ProviderResult sent = gateway.send(send);
        var read = (PaymentRead.NoResponse)
                gateway.readPayment(query("pi_fee", SELLER)).read();

        assertThat(List.of(
                        sent.outcome(),
                        gateway.lookUp(send, LookupWay.LIST_BY_PAYMENT).outcome(),
                        read.notSent()))
                .extracting(outcome -> ((NotSent) outcome).reason())
                .containsOnly(StopReason.SELLER_DISCONNECTED);
        assertThat(sent.response().reason())
                .as("Stripe's message, which quotes the API key")
                .isNull();
    }

    @Test
    void webhooks_about_sellers_are_verified_with_their_own_secret() {
        stripe.refundInDashboard("pi_fee", 100);
        Webhook webhook = stripe.signedWebhook(stripe.events().getFirst());
        var both = new StripeWebhooks(
                "acct_1/test",
                List.of(stripe.environment("s")
                        .get("REFUNDS_PROVIDERS_S_WEBHOOK_SECRETS")
                        .split(",")));
        String thin =
                "{\"id\":\"evt_9\",\"type\":\"v1.refund.updated\",\"context\":\"%s\",\"related_object\":{\"id\":\"re_9\"}}";

        var message = (WebhookMessage.OfSeller) both.read(
                Map.of("stripe-signature", List.of(webhook.headers().get("stripe-signature"))),
                webhook.body().getBytes(StandardCharsets.UTF_8));

        assertThat(message.seller()).isEqualTo(SELLER);
        assertThat(message.providerPaymentIds()).containsExactly("pi_fee", "ch_fee");
        assertThat(account.readWebhook(webhook.headers(), webhook.body()))
                .singleElement()
                .isInstanceOf(WebhookMessage.Forged.class);
        assertThat(StripeWebhooks.StripeEvents.read("acct_1/test", thin.formatted(SELLER)))
                .isInstanceOfSatisfying(WebhookMessage.OfSeller.class, ofSeller -> {
                    assertThat(ofSeller.seller()).isEqualTo(SELLER);
                    assertThat(ofSeller.providerPaymentIds()).isEmpty();
                });
        for (String type : List.of("charge.dispute.created", "charge.refunded")) {
            String event = thin.formatted(SELLER).replace("refund.updated", type);
            assertThat(StripeWebhooks.StripeEvents.read("acct_1/test", event))
                    .isInstanceOfSatisfying(WebhookMessage.OfSeller.class, ofSeller -> {
                        var kept = (WebhookMessage.Authentic) ofSeller.message();
                        assertThat(kept.event().isUnreadable()).isTrue();
                        assertThat(kept.event().response().payload()).isEqualTo(event);
                    });
        }
        assertThat(StripeWebhooks.StripeEvents.read("acct_1/test", thin.formatted("acct_1")))
                .isInstanceOf(WebhookMessage.Authentic.class);
    }

    private static SendRequest rendered(TestAccount platform, String payment, String seller) {
        SendRequest send = copy(platform.newSendRequest(payment, TEN), seller, null, null);
        PaymentRead read =
                platform.gateway().readPayment(query(payment, seller)).read();
        return copy(send, seller, null, platform.gateway().render(send, read));
    }

    private static SendRequest copy(SendRequest send, String seller, String refundId, String request) {
        return new SendRequest(
                send.key(),
                "stripe",
                send.providerKey(),
                send.providerPaymentId(),
                TEN,
                refundId,
                request,
                null,
                send.callerFields(),
                seller);
    }

    private static PaymentQuery query(String payment, String seller) {
        return new PaymentQuery("stripe", "acct_1/test", payment, TEN, null, 0L, seller, SendRequest.CallerFields.NONE);
    }

    private TestAccount account(String transfer, String fee) {
        Map<String, String> settings = new HashMap<>(stripe.settings());
        settings.put("reverse-transfer", transfer);
        settings.put("refund-application-fee", fee);
        return new TestAccount(new StripeProvider(), stripe.address(), settings);
    }
}
