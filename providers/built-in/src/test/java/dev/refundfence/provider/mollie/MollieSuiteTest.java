package dev.refundfence.provider.mollie;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.fake.Webhook;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs the provider suite against Mollie's adapter. */
class MollieSuiteTest extends ProviderSuite {

    private static final String SECRET = "a webhook secret for the suite";

    @Override
    protected ProviderType type() {
        return new MollieProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("api-key", "test_secretOfTheSuite");
    }

    @Override
    protected String account() {
        return "pfl_1/test";
    }

    @Override
    protected String paymentId() {
        return "tr_1";
    }

    @Override
    protected Reaction response(RefundCase reported) {
        return answering(201, refund(reported));
    }

    @Override
    protected List<Reaction> payment() {
        return List.of(answering(200, """
            {"id":"tr_1","status":"authorized","amount":{"currency":"EUR","value":"40.00"},\
            "amountCaptured":{"currency":"EUR","value":"15.00"}}"""), page(""));
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(422, rejectionOf(422));
    }

    @Override
    protected boolean hasFinalRejections() {
        return false;
    }

    @Override
    protected String rejectionBody(int status) {
        return status == 403 ? null : rejectionOf(status);
    }

    @Override
    protected Reaction found(LookupWay way, RefundCase reported) {
        return way == LookupWay.PROVIDER_ID ? answering(200, refund(reported)) : page(refund(reported));
    }

    @Override
    protected Reaction foundByIdAloneResponse() {
        return page(refund(RefundCase.DONE));
    }

    @Override
    protected Reaction notFound(LookupWay way) {
        return page("");
    }

    @Override
    protected String webhookSecret() {
        return SECRET;
    }

    @Override
    protected String event(RefundCase reported) {
        return "{\"id\":\"event_1\",\"type\":\"refund.refunded\",\"entityId\":\"re_1\",\"_embedded\":{\"entity\":"
                + refund(reported) + "}}";
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
        return Map.of("x-mollie-signature", List.of("sha256=00", "sha256=" + Webhook.hexHmac(SECRET, body)));
    }

    private static String rejectionOf(int status) {
        return """
            {"status":%d,"title":"No","detail":"No","_links":{"documentation":{"href":"https://docs.mollie.com/errors"}}}\
            """.formatted(status);
    }

    private static Reaction page(String refunds) {
        return answering(200, "{\"_embedded\":{\"refunds\":[" + refunds + "]},\"_links\":{\"next\":null}}");
    }

    private String refund(RefundCase reported) {
        String done = """
            {"id":"re_1","paymentId":"tr_1","amount":{"currency":"EUR","value":"15.00"},"status":"refunded",\
            "description":"%s","metadata":{"provider_key":"%s"}}""".formatted(PERSONAL_DATA, sendRequest().providerKey());
        return switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("refunded", "queued");
            case ENDED -> done.replace("refunded", "canceled");
            case IN_A_NEW_STATE -> done.replace("refunded", "en_route");
            case HALF_A_CENT_MORE -> done.replace("15.00", "15.005");
            case OTHER_AMOUNT -> done.replace("15.00", "14.00");
            case OTHER_CURRENCY -> done.replace("EUR", "USD");
            case OTHER_PAYMENT -> done.replace("tr_1", "tr_2");
        };
    }
}
