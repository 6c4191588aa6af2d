package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.util.Map;

/** Runs the provider suite against ECPay's adapter. */
class EcPaySuiteTest extends ProviderSuite {

    @Override
    protected ProviderType type() {
        return new EcPayProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of(
                "merchant-id", "3002607",
                "hash-key", "hashKeyOfASuite1",
                "hash-iv", "hashIvOfTheSuite",
                "credit-check-code", "87654321");
    }

    @Override
    protected String account() {
        return "3002607/test";
    }

    @Override
    protected String paymentId() {
        return "A1/2611250000000001/14788440";
    }

    @Override
    protected Map<String, Reaction> sideReplies() {
        return Map.of(
                "POST /Cashier/QueryTradeInfo/V5 ",
                EcPayTest.order(paymentId(), PERSONAL_DATA, "hashKeyOfASuite1", "hashIvOfTheSuite"));
    }

    @Override
    protected Money amount() {
        return new Money(150_000, "TWD");
    }

    @Override
    protected Reaction reply(RefundCase reported) {
        return switch (reported) {
            case PENDING -> form("A1", "1");
            case IN_A_NEW_STATE -> form("A1", "2");
            case OTHER_PAYMENT -> form("A2", "1");
            case DONE, ENDED, HALF_A_CENT_MORE, OTHER_AMOUNT, OTHER_CURRENCY -> null;
        };
    }

    @Override
    protected Reaction refusalReply() {
        return form("A1", "10100027");
    }

    @Override
    protected boolean hasFinalRefusals() {
        return false;
    }

    @Override
    protected Reaction whollyRefunded() {
        return answering(200, """
            {"RtnMsg":"","RtnValue":{"TradeID":14788440,"amount":1500,"clsamt":0,"authtime":"%s","status":"已關帳",\
            "close_data":[{"status":"已關帳","amount":1500},{"status":"已關帳","amount":-1500}]}}""".formatted(PERSONAL_DATA));
    }

    private static Reaction form(String order, String code) {
        return answering(
                200,
                "MerchantID=3002607&MerchantTradeNo=%s&TradeNo=2611250000000001&RtnCode=%s&RtnMsg=%s"
                        .formatted(order, code, PERSONAL_DATA));
    }
}
