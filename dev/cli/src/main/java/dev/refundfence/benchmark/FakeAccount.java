package dev.refundfence.benchmark;

import dev.refundfence.fake.FakeProvider;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** A fake provider with the adapter's default contract, and refunds of its payments. A refund's key is its payment's ID. */
record FakeAccount(String provider, FakeProvider fake) {

    /** Requests a second. */
    static final int DEFAULT_STRIPE_LIMIT = 25;

    private static final long MINOR = BenchDatabase.CAPTURED_MINOR;

    static FakeAccount start(String provider) throws IOException {
        return new FakeAccount(provider, FakeProvider.start(provider));
    }

    /** The application's environment variables for this account, at that rate limit. */
    Map<String, String> settings(int requestsPerSecond) {
        Map<String, String> keys = new HashMap<>(fake.settings());
        keys.put("base-url", "" + fake.address());
        keys.put("requests-per-second", "" + requestsPerSecond);
        Map<String, String> variables = new HashMap<>();
        keys.forEach((key, value) -> variables.put(
                ("refunds-providers-" + provider + "-" + key).replace('-', '_').toUpperCase(Locale.ROOT), value));
        return variables;
    }

    String capture(int number) {
        String payment = fake.paymentId(number);
        fake.capture(payment, MINOR, "EUR");
        return payment;
    }

    /** Refunds half of the payment, so that the provider would not reject a duplicate. */
    void startWorkflow(Contender application, String payment) {
        application.temporal.startWorkflow(
                RefundWorkflow.class,
                payment,
                RefundRequest.of(BenchHttp.CALLER, payment, payment, MINOR / 2, "EUR")
                        .withPayment(PaymentRequest.of(provider, payment, MINOR, "EUR")));
    }

    /** Like {@link #startWorkflow}, over HTTP. */
    void post(BenchHttp http, Contender application, String payment) throws Exception {
        String json = """
                {"payment_id":"%s","amount_minor":%s,"currency":"EUR",
                 "payment":{"provider":"%s","provider_payment_id":"%s","captured_minor":%s,"currency":"EUR"}}""".formatted(payment, MINOR / 2, provider, payment, MINOR);
        http.call("POST", application.worker.url() + "/v1/refunds", payment, BenchHttp.JSON_TYPE, json);
    }

    int timesPaid(String payment) {
        return fake.paidOrPendingAmounts(payment).size();
    }
}
