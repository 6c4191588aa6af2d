package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.ecpay.EcPayTest.total;
import static dev.refundfence.provider.ecpay.EcPayTest.twd;
import static dev.refundfence.provider.ecpay.EcPayTest.unread;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.fake.FakeEcPay;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** The adapter against its fake. */
class EcPayFakeTest {

    private static final Map<String, String> NAMES = Map.of(
            "/CreditDetail/QueryTrade/V2", "card",
            "/Cashier/QueryTradeInfo/V5", "order",
            "/1.0.0/CreditDetail/QueryTrade", "gwsr");

    @Test
    void refunds_go_through_the_fake_up_to_the_captured_amount() throws IOException {
        try (var ecPay = new FakeEcPay()) {
            var account = new TestAccount(new EcPayProvider(), ecPay.address(), ecPay.settings());
            String id = ecPay.paymentId(1);
            ecPay.setPendingAndInvisibleTimes(Duration.ofHours(1), Duration.ZERO);
            ecPay.authorise(id, 150_000);
            assertThat(new EcPayProvider().validate(account.settings())).isEmpty();
            assertThat(total(account.readPayment(id, twd(150_000))).capture()).isEqualTo(Capture.AWAITED);
            assertThat(refund(account, id, 50_000)).isInstanceOf(Declined.class);

            ecPay.capture(id, 150_000, "TWD");
            assertThat(refund(account, id, 50_000)).isInstanceOf(Pending.class);
            ecPay.refundInDashboard(id, 20_000);
            assertThat(refund(account, id, 80_100)).isInstanceOf(Declined.class);
            assertThat(total(account.readPayment(id, twd(150_000))).pending()).isTrue();

            ecPay.advanceClock(Duration.ofHours(1));
            assertThat(total(account.readPayment(id, twd(150_000))))
                    .extracting(RefundedTotal::capture, RefundedTotal::minor, RefundedTotal::pending)
                    .containsExactly(Capture.DONE, 70_000L, false);
            assertThat(ecPay.paidOrPendingAmounts(id)).containsExactly(50_000L, 20_000L);
        }
    }

    @Test
    void the_fake_refuses_unknown_payments_wrong_credentials_and_calls_during_a_lock_out() throws IOException {
        try (var ecPay = new FakeEcPay()) {
            var account = new TestAccount(new EcPayProvider(), ecPay.address(), ecPay.settings());
            String id = ecPay.paymentId(1);
            assertThat(unread(account.readPayment(id, twd(100))).reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);

            ecPay.violate(FakeProvider.ContractViolation.REFUSES_CREDENTIALS);
            assertThat(unread(account.readPayment(id, twd(100))).reason()).isEqualTo(StopReason.CREDENTIALS_REFUSED);

            ecPay.lockOut(Duration.ofMinutes(30));
            assertThat(unread(account.readPayment(id, twd(100))).reason()).isEqualTo(StopReason.LOCKED_OUT);
        }
    }

    @Test
    void the_order_is_asked_for_after_a_payment_was_shown_and_only_until_it_is_confirmed() throws IOException {
        try (var ecPay = new FakeEcPay()) {
            var account = new TestAccount(new EcPayProvider(), ecPay.address(), ecPay.settings());
            List<String> asked = new CopyOnWriteArrayList<>();
            ecPay.observeRequestsAndReplies((request, reply) -> asked.add(NAMES.get(request.path())));
            String id = ecPay.paymentId(1);
            account.readPayment(id, twd(100));
            ecPay.capture(id, 100, "TWD");
            account.readPayment(id, twd(100));
            account.readPayment(id, twd(100));
            assertThat(asked).containsExactly("card", "card", "order", "gwsr", "card");

            String other = ecPay.paymentId(3);
            ecPay.capture(other, 100, "TWD");
            String withOthersGwsr = id.substring(0, id.lastIndexOf('/')) + other.substring(other.lastIndexOf('/'));
            for (String wrong : List.of(id.replace("A1/", "A2/"), id.replace("/26", "/27"), withOthersGwsr)) {
                assertThat(List.of(account.readPayment(wrong, twd(100)), account.readPayment(wrong, twd(100))))
                        .allMatch(read -> unread(read).reason() == StopReason.PAYMENT_NOT_FOUND);
            }
        }
    }

    private static ProviderOutcome refund(TestAccount account, String payment, long minor) {
        return account.gateway()
                .send(account.newSendRequest(payment, twd(minor)))
                .outcome();
    }
}
