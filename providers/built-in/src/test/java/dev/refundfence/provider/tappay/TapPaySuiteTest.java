package dev.refundfence.provider.tappay;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.util.Map;

/** Runs the provider suite against TapPay's adapter. */
class TapPaySuiteTest extends ProviderSuite {

    @Override
    protected ProviderType type() {
        return new TapPayProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("merchant-id", "suite_CTBC", "partner-key", "partner_secretOfTheSuite");
    }

    @Override
    protected String account() {
        return "suite_CTBC/test";
    }

    @Override
    protected String paymentId() {
        return "D20260101aBcDeF";
    }

    @Override
    protected Money amount() {
        return new Money(150_000, "TWD");
    }

    @Override
    protected Reaction reply(RefundCase reported) {
        String done = """
            {"status":0,"msg":"Success","refund_id":"DR20260102gHiJkL","refund_amount":1500,"currency":"TWD",
            "is_captured":true,"bank_result_msg":"For %s"}
            """.formatted(PERSONAL_DATA);
        return switch (reported) {
            case DONE -> answering(200, done);
            case IN_A_NEW_STATE -> answering(200, done.replace("\"status\":0", "\"status\":777"));
            case HALF_A_CENT_MORE -> answering(200, done.replace("1500", "1500.005"));
            case OTHER_AMOUNT -> answering(200, done.replace("1500", "150000"));
            case OTHER_CURRENCY -> answering(200, done.replace("TWD", "USD"));
            case OTHER_PAYMENT -> answering(200, done.replace("{", "{\"rec_trade_id\":\"D20260101other\","));
            case PENDING, ENDED -> null;
        };
    }

    @Override
    protected Reaction refusalReply() {
        return answering(200, "{\"status\":11000,\"msg\":\"No such record\"}");
    }

    @Override
    protected Reaction whollyRefunded() {
        return answering(200, """
            {"status":2,"msg":"End of list","trade_records":[{"rec_trade_id":"%s","merchant_id":"suite_CTBC","currency":"TWD",
            "original_amount":1500,"amount":0,"refunded_amount":1500,"record_status":3,"is_captured":true,"cardholder":{"name":"%s"}}]}
            """.formatted(paymentId(), PERSONAL_DATA));
    }
}
