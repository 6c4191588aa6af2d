package dev.refundfence.provider.newebpay;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.core.Money;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.util.Map;

/** Runs the provider suite against NewebPay's adapter, with the shop and the payment of its manual. */
class NewebPaySuiteTest extends ProviderSuite {

    private static final String ACCEPTED = """
        {"Status":"SUCCESS","Message":"%s","Result":{"MerchantID":"MS127874575","Amt":30,\
        "MerchantOrderNo":"Vanespl_ec_1695795668","TradeNo":"23092714215835071"}}""".formatted(PERSONAL_DATA);

    @Override
    protected ProviderType type() {
        return new NewebPayProvider();
    }

    @Override
    protected Map<String, String> credentials() {
        return Map.of("merchant-id", "MS127874575", "hash-key", NewebPayTest.KEY, "hash-iv", NewebPayTest.IV);
    }

    @Override
    protected String account() {
        return "MS127874575/test";
    }

    @Override
    protected String paymentId() {
        return NewebPayTest.PAYMENT;
    }

    @Override
    protected Money amount() {
        return new Money(3_000, "TWD");
    }

    @Override
    protected Reaction reply(RefundCase reported) {
        return switch (reported) {
            case PENDING -> answering(200, ACCEPTED);
            case IN_A_NEW_STATE -> answering(200, ACCEPTED.replace("SUCCESS", "TRA99999"));
            case HALF_A_CENT_MORE -> answering(200, ACCEPTED.replace(":30,", ":30.005,"));
            case OTHER_AMOUNT -> answering(200, ACCEPTED.replace(":30,", ":29,"));
            case OTHER_PAYMENT -> answering(200, ACCEPTED.replace("Vanespl", "Another"));
            case DONE, ENDED, OTHER_CURRENCY -> null;
        };
    }

    @Override
    protected Reaction refusalReply() {
        return answering(200, ACCEPTED.replace("SUCCESS", "TRA10029"));
    }

    @Override
    protected Reaction whollyRefunded() {
        return answering(200, NewebPayTest.payment("6", "3", "3", "0").replace("授權成功", PERSONAL_DATA));
    }
}
