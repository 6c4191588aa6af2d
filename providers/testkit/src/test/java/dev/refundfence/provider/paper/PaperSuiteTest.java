package dev.refundfence.provider.paper;

import static dev.refundfence.provider.testkit.RawServer.answering;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.testkit.ProviderFixture;
import dev.refundfence.provider.testkit.ProviderSuite;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.net.URI;
import java.time.Duration;

/** Runs the provider suite against the toy provider. */
class PaperSuiteTest extends ProviderSuite {

    PaperSuiteTest() {
        super(new Fixture());
    }

    private static final class Fixture implements ProviderFixture {

        private static final RefundKey KEY = new RefundKey(new Scope("shop"), new OperationKey("refund-1"));

        @Override
        public ProviderGateway gateway(URI address, Duration readTimeout) {
            return new PaperGateway(new PaperSettings(address, secret(), Duration.ofSeconds(3), readTimeout));
        }

        @Override
        public CallOrder order() {
            return new CallOrder(
                    KEY,
                    "paper",
                    PaperContract.USUAL.key().keyOf(KEY),
                    "slip-1",
                    new Money(1500, "EUR"),
                    null,
                    null,
                    null);
        }

        @Override
        public String secret() {
            return "open sesame";
        }

        @Override
        public Way way() {
            return Way.MERCHANT_REFERENCE;
        }

        @Override
        public Reaction reply(RefundCase reported) {
            String done =
                    "{\"no\":\"7\",\"slip\":\"slip-1\",\"cents\":1500,\"currency\":\"EUR\",\"state\":\"paid\",\"to\":\""
                            + PRIVATE + "\"}";
            return answering(
                    200,
                    switch (reported) {
                        case DONE -> done;
                        case PENDING -> done.replace("paid", "in the tray");
                        case ENDED -> done.replace("paid", "torn");
                        case IN_A_NEW_STATE -> done.replace("paid", "folded");
                        case HALF_A_CENT_MORE -> done.replace("1500", "1500.5");
                        case OTHER_AMOUNT -> done.replace("1500", "1400");
                        case OTHER_CURRENCY -> done.replace("EUR", "USD");
                        case OTHER_PAYMENT -> done.replace("slip-1", "slip-2");
                    });
        }

        @Override
        public Reaction found(RefundCase reported) {
            return reply(reported);
        }

        @Override
        public Reaction nothing() {
            return answering(404, "{\"error\":\"no such slip\"}");
        }

        @Override
        public String rejectionBody() {
            return "{\"error\":\"not today\"}";
        }

        @Override
        public Reaction refusal() {
            return answering(422, "{\"error\":\"refused\"}");
        }
    }
}
