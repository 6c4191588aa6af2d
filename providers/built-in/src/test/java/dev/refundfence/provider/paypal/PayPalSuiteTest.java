package dev.refundfence.provider.paypal;

import static dev.refundfence.provider.testkit.RawServer.answering;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.fake.FakePayPal;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs the provider suite against PayPal's adapter. */
class PayPalSuiteTest extends ProviderSuite {

    private static final String CAPTURE = "C0000000000000001";

    @Override
    protected ProviderType type() {
        return new PayPalProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of(
                "client-id", "the-suites-client",
                "client-secret", "the-suites-secret");
    }

    @Override
    protected String account() {
        return "MERCHANT1/test";
    }

    @Override
    protected String paymentId() {
        return CAPTURE;
    }

    @Override
    protected Map<String, Reaction> sideResponses() {
        return Map.of(
                "POST /v1/oauth2/token",
                answering(200, "{\"access_token\":\"token\",\"expires_in\":32400}"),
                "GET " + FakePayPal.CERTIFICATE_PATH,
                answering(200, FakePayPal.SIGNING_KEY.certificate()),
                "GET /v2/payments/captures/" + CAPTURE + " ",
                answering(200, """
                    {"id":"%s","status":"COMPLETED","amount":{"currency_code":"EUR","value":"15.00"},\
                    "supplementary_data":{"related_ids":{"order_id":"O1"}}}""".formatted(CAPTURE)));
    }

    @Override
    protected void prepare(ProviderGateway gateway) {
        assertThat(((PayPalGateway) gateway).api.renewTokenIfDue()).isNull();
    }

    @Override
    protected Reaction response(RefundCase reported) {
        return answering(201, refund(reported));
    }

    @Override
    protected List<Reaction> payment() {
        return List.of(order(""), answering(200, "{\"items\":[]}"));
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(
                422, "{\"name\":\"UNPROCESSABLE_ENTITY\",\"details\":[{\"issue\":\"CAPTURE_FULLY_REFUNDED\"}]}");
    }

    @Override
    protected String rejectionBody(int status) {
        return switch (status) {
            case 401 -> "{\"name\":\"AUTHENTICATION_FAILURE\",\"details\":[{\"issue\":\"INVALID_ACCOUNT_STATUS\"}]}";
            case 429 -> "{\"name\":\"RATE_LIMIT_REACHED\"}";
            default -> null;
        };
    }

    @Override
    protected Reaction found(LookupWay way, RefundCase reported) {
        return way == LookupWay.PROVIDER_ID ? answering(200, refund(reported)) : order(refund(reported));
    }

    @Override
    protected Reaction notFound(LookupWay way) {
        return order("");
    }

    @Override
    protected String webhookSecret() {
        return FakePayPal.WEBHOOK_ID;
    }

    @Override
    protected String event(RefundCase reported) {
        return "{\"id\":\"WH-1\",\"event_type\":\"PAYMENT.CAPTURE.REFUNDED\",\"resource\":" + refund(reported) + "}";
    }

    @Override
    protected Duration expiredSignatureAge() {
        return PayPalWebhooks.MAX_SIGNATURE_AGE.plusMinutes(1);
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
        return FakePayPal.signed(body, FakePayPal.WEBHOOK_ID, at).headers().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, header -> List.of(header.getValue())));
    }

    private static Reaction order(String refunds) {
        return answering(
                200,
                "{\"purchase_units\":[{\"payments\":{\"captures\":[{\"id\":\"%s\"}],\"refunds\":[%s]}}]}"
                        .formatted(CAPTURE, refunds));
    }

    private String refund(RefundCase reported) {
        String done = """
            {"id":"R1","status":"COMPLETED","amount":{"currency_code":"EUR","value":"15.00"},"note_to_payer":"%s",\
            "invoice_id":"%s","links":[{"rel":"up","href":"https://api.paypal.com/v2/payments/captures/%s"}]}\
            """.formatted(PERSONAL_DATA, sendRequest().providerKey(), CAPTURE);
        return switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("COMPLETED", "PENDING");
            case ENDED -> done.replace("COMPLETED", "CANCELLED");
            case IN_A_NEW_STATE -> done.replace("COMPLETED", "EN_ROUTE");
            case HALF_A_CENT_MORE -> done.replace("15.00", "15.005");
            case OTHER_AMOUNT -> done.replace("15.00", "14.00");
            case OTHER_CURRENCY -> done.replace("EUR", "USD");
            case OTHER_PAYMENT -> done.replace(CAPTURE, "C0000000000000002");
        };
    }
}
