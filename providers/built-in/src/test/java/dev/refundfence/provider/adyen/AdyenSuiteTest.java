package dev.refundfence.provider.adyen;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.fake.FakeAdyen;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** Runs the provider suite against Adyen's adapter. */
class AdyenSuiteTest extends ProviderSuite {

    private static final String PAYMENT = "P000000000000001";

    private static FakeAdyen adyen;

    @BeforeAll
    static void start() throws IOException {
        adyen = new FakeAdyen();
    }

    @AfterAll
    static void stop() {
        adyen.close();
    }

    @Override
    protected ProviderType type() {
        return new AdyenProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        Map<String, String> credentials = new HashMap<>(adyen.settings());
        credentials.remove("account");
        return credentials;
    }

    @Override
    protected String account() {
        return adyen.settings().get("account");
    }

    @Override
    protected String paymentId() {
        return PAYMENT;
    }

    @Override
    protected Reaction response(RefundCase reported) {
        String[] fields = fields(reported);
        return reported == RefundCase.DONE || reported == RefundCase.ENDED
                ? null
                : answering(201, """
                    {"pspReference":"%s","paymentPspReference":"%s","reference":"%s","amount":{"value":%s,"currency":"%s"},\
                    "status":"%s","lineItems":[{"description":"%s"}]}\
                    """.formatted(
                                fields[0],
                                fields[1],
                                fields[3],
                                fields[4],
                                fields[5],
                                reported == RefundCase.IN_A_NEW_STATE ? "en_route" : "received",
                                PERSONAL_DATA));
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(422, "{\"status\":422,\"errorCode\":\"137\",\"errorType\":\"validation\"}");
    }

    @Override
    protected String rejectionBody(int status) {
        return status == 429 ? null : "{\"errorCode\":\"901\",\"errorType\":\"security\"}";
    }

    @Override
    protected String webhookSecret() {
        return adyen.settings().get("webhook-secrets");
    }

    @Override
    protected String event(RefundCase reported) {
        return adyen.signedEventJson(fields(reported))
                .replace("\"reason\":\"\"", "\"reason\":\"" + PERSONAL_DATA + "\"");
    }

    @Override
    protected String tampered(String body) {
        return body.replace("\"value\":1500", "\"value\":1501");
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
        return Map.of(
                "authorization", List.of(adyen.signedWebhook(body).headers().get("authorization")));
    }

    private String[] fields(RefundCase reported) {
        String done =
                "R000000000000001," + PAYMENT + ",ShopECOM," + sendRequest().providerKey() + ",1500,EUR,REFUND,true";
        String fields = switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("REFUND", "POSTPONED_REFUND");
            case ENDED -> done.replace("true", "false");
            case IN_A_NEW_STATE -> done.replace("REFUND", "REFUND_EN_ROUTE");
            case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
            case OTHER_AMOUNT -> done.replace("1500", "1400");
            case OTHER_CURRENCY -> done.replace("EUR", "USD");
            case OTHER_PAYMENT -> done.replace(PAYMENT, "P000000000000002");
        };
        return fields.split(",");
    }
}
