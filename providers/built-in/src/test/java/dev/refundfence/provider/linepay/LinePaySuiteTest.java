package dev.refundfence.provider.linepay;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.util.Map;

/** Runs the provider suite against LINE Pay's adapter. */
class LinePaySuiteTest extends ProviderSuite {

    @Override
    protected ProviderType type() {
        return new LinePayProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("channel-id", "1657777777", "channel-secret", "secretOfTheSuite");
    }

    @Override
    protected String account() {
        return "1657777777/test";
    }

    @Override
    protected String paymentId() {
        return "2026010100000000001";
    }

    @Override
    protected Money amount() {
        return new Money(150_000, "TWD");
    }

    @Override
    protected Reaction reply(RefundCase reported) {
        return switch (reported) {
            case PENDING -> withCode("0000");
            case IN_A_NEW_STATE -> withCode("0777");
            default -> null;
        };
    }

    @Override
    protected Reaction refusalReply() {
        return answering(200, "{\"returnCode\":\"1163\",\"returnMessage\":\"Too late.\"}");
    }

    @Override
    protected Reaction whollyRefunded() {
        return answering(200, """
            {"returnCode":"0000","info":[{"transactionId":%s,"transactionType":"PAYMENT","productName":"For %s",
            "currency":"TWD","payStatus":"CAPTURE","payInfo":[{"method":"CREDIT_CARD","amount":1500}],
            "refundList":[{"refundTransactionId":2026010200000000001,"transactionType":"PAYMENT_REFUND","refundAmount":-1500}]}]}
            """.formatted(paymentId(), PERSONAL_DATA));
    }

    private static Reaction withCode(String code) {
        return answering(200, """
            {"returnCode":"%s","returnMessage":"For %s","info":{"refundTransactionId":2026010200000000001}}
            """.formatted(code, PERSONAL_DATA));
    }
}
