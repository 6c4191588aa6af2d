package com.example.paper;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs the provider test kit against the Paper adapter. The kit defines the tests, and this class supplies Paper's sample messages. */
class PaperSuiteTest extends ProviderSuite {

    @Override
    protected ProviderType type() {
        return new PaperProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("api-key", "paper_sesame");
    }

    @Override
    protected String paymentId() {
        return "pay-1";
    }

    @Override
    protected Reaction response(RefundCase reported) {
        return answering(200, refund(reported));
    }

    @Override
    protected Reaction rejectionResponse() {
        return answering(422, "{\"error\":\"rejected\"}");
    }

    @Override
    protected String webhookSecret() {
        return "a secret";
    }

    @Override
    protected String event(RefundCase reported) {
        return "{\"refunds\":[" + refund(reported) + "]}";
    }

    @Override
    protected Map<String, List<String>> signed(String body, Instant at) {
        return Map.of(
                "paper-signature", List.of(PaperWebhooks.sign(webhookSecret(), body.getBytes(StandardCharsets.UTF_8))));
    }

    private String refund(RefundCase reported) {
        String done = """
                {"id":"r7","payment":"pay-1","cents":1500,"currency":"EUR","state":"paid","to":"%s"}""".formatted(PERSONAL_DATA);
        return switch (reported) {
            case DONE -> done;
            case PENDING -> done.replace("paid", "in_the_tray");
            case ENDED -> done.replace("paid", "torn");
            case IN_A_NEW_STATE -> done.replace("paid", "folded");
            case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
            case OTHER_AMOUNT -> done.replace("1500", "1400");
            case OTHER_CURRENCY -> done.replace("EUR", "USD");
            case OTHER_PAYMENT -> done.replace("pay-1", "pay-2");
        };
    }
}
