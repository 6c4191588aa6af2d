package dev.refundfence.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A destination charge is refunded only as the account's settings say, and no other payment is affected by them. */
class DestinationChargeTest {

    private static final Money TEN = new Money(1_000, "EUR");

    private static FakeStripe stripe;

    @BeforeAll
    static void start() throws IOException {
        stripe = new FakeStripe();
        stripe.capture("pi_plain", 10_000, "EUR");
        stripe.captureDestinationCharge("pi_nofee", 10_000, "EUR", 0);
        stripe.captureDestinationCharge("pi_fee", 10_000, "EUR", 500);
    }

    @AfterAll
    static void stop() {
        stripe.close();
    }

    @ParameterizedTest
    @CsvSource({
        "pi_fee, true, true, true, true",
        "pi_fee, true, false, true, false",
        "pi_fee, false, false, false, false",
        "pi_fee, false, true, false, false",
        "pi_nofee, true, true, true, false",
        "pi_plain, true, false, false, false",
        "pi_plain, true, true, false, false"
    })
    void refund_can_take_back_the_money_that_went_to_the_seller_and_the_platform(
            String payment, String transfer, String fee, boolean reversed, boolean feeRefunded) {
        TestAccount account = account(transfer, fee);
        SendRequest send = account.newSendRequest(payment, TEN);
        var read = (PaymentRead.Described) account.readPayment(send).read();
        String request = account.gateway().render(send, read);
        var rendered = new SendRequest(send.key(), "stripe", send.providerKey(), payment, TEN, null, request, null);

        assertThat(read.unsupportedReason()).isNull();
        assertThat(account.gateway().send(rendered).outcome()).isInstanceOf(Succeeded.class);
        assertThat(request.contains("reverse_transfer=true")).isEqualTo(reversed);
        assertThat(request.contains("refund_application_fee=true")).isEqualTo(feeRefunded);
        assertThat(account("false", "false").gateway().isRequestFor(send, request))
                .as("a resend after the settings have changed")
                .isTrue();
    }

    @Test
    void error_message_lists_the_missing_settings_for_stripe_connect() {
        TestAccount account = account("", "");

        assertThat(((PaymentRead.Described) account.readPayment("pi_fee", TEN)).unsupportedReason())
                .contains("reverse-transfer", "refund-application-fee");
        assertThat(((PaymentRead.Described) account.readPayment("pi_fee", TEN)).split())
                .as("what keeps operators from overruling that")
                .isEqualTo(PaymentRead.Split.TRANSFER_AND_FEE);
        assertThat(((PaymentRead.Described) account.readPayment("pi_plain", TEN)).unsupportedReason())
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({"true, ''", "'', no", "yes, true"})
    void rejects_invalid_settings_for_stripe_connect(String transfer, String fee) {
        assertThat(new StripeProvider().validate(account(transfer, fee).settings()))
                .singleElement()
                .asString()
                .contains("reverse-transfer", "refund-application-fee");
    }

    private static TestAccount account(String transfer, String fee) {
        Map<String, String> settings = new HashMap<>(stripe.settings());
        settings.put("reverse-transfer", transfer);
        settings.put("refund-application-fee", fee);
        return new TestAccount(new StripeProvider(), stripe.address(), settings);
    }
}
