package dev.refundfence.app.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Both transports pass the suite, against the running application with the ledger and a fake Stripe. */
@EndToEndTest
@Tag("slow")
class RefundClientsIT {

    private static final String CALLER = "clients";
    private static final String SECRET = SharedStack.SECRET + CALLER;

    @AutoClose
    private final Shop shop = Shop.at(SharedStack.STACK, CALLER);

    @Nested
    class OverHttp extends AtLedger {
        @Override
        RefundClient client(String secret) {
            return new HttpRefundClient(URI.create(SharedStack.STACK.applicationUrl()), CALLER, secret);
        }
    }

    @Nested
    class ThroughTemporal extends AtLedger {
        @Override
        RefundClient client(String secret) {
            return new TemporalRefundClient(
                    shop.temporal, URI.create(SharedStack.STACK.applicationUrl()), CALLER, secret);
        }
    }

    abstract class AtLedger extends RefundClientSuite {

        private final String debit = id.substring(0, id.indexOf(':'));

        private long capturedAtStripe;
        private int refundsElsewhere;

        abstract RefundClient client(String secret);

        @Override
        void captureAtStripe(Money total) {
            if (capturedAtStripe == 0) {
                SharedStack.STRIPE.captureFirstPart(intent, total.minor(), 10_000, total.currency());
            } else {
                SharedStack.STRIPE.captureMore(intent, total.minor() - capturedAtStripe);
            }
            capturedAtStripe = total.minor();
        }

        @Override
        void refundElsewhere(Money amount, Instant at) {
            SharedStack.STRIPE.refundByOtherSystem(intent, amount.minor(), at, false);
            refundsElsewhere++;
        }

        @Override
        List<Long> paidAtStripe() {
            return SharedStack.STRIPE.paidOrPendingAmounts(intent).stream()
                    .skip(refundsElsewhere)
                    .toList();
        }

        @Override
        RefundClient client() {
            return client(SECRET);
        }

        @Override
        RefundClient clientWithAWrongSecret() {
            return client(SECRET + "-wrong");
        }

        @Override
        String capture(Money amount) {
            shop.captureAtLedger(debit, amount.minor(), amount.currency());
            return "wallet-" + debit + "/" + debit;
        }

        @Override
        List<Long> paid() {
            // The ledger lists a declined refund with zero.
            return shop.movedAtLedger(debit).stream().filter(minor -> minor > 0).toList();
        }

        @Override
        void pauseSends(boolean paused) {
            shop.allowSends(!paused);
        }

        @Override
        void declineAtProvider(String key) {
            shop.settle(debit);
        }

        @Override
        void comeBack(String key) {
            // The webhook of the success must not arrive after that of the return.
            shop.awaitEvent(key);
            shop.ledger().changeRefund(key, "return");
            shop.awaitState(key, "returned");
        }

        @Override
        void ageEvents(String key) {
            SchemaAccess schema = SharedStack.STACK.applicationSchema();
            TestSql.client(new DriverManagerDataSource(schema.url(), schema.user(), schema.password()))
                    .sql("UPDATE outbox_events SET created_at = UTC_TIMESTAMP(6) - INTERVAL 1 MINUTE"
                            + " WHERE job_id = (SELECT id FROM refund_jobs WHERE caller = ? AND operation_key = ?)")
                    .params(CALLER, key)
                    .update();
        }

        @Override
        void dispute() {
            var caller = new IntakeClient(SharedStack.STACK.applicationUrl(), CALLER, SECRET);
            assertThat(caller.markDisputed(id, true).status()).isEqualTo(200);
        }
    }
}
