package dev.refundfence.provider.ecpay;

import static dev.refundfence.provider.ecpay.EcPayTest.total;
import static dev.refundfence.provider.ecpay.EcPayTest.twd;
import static dev.refundfence.provider.ecpay.EcPayTest.unread;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.RefundedTotal.Capture;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.standin.StandIn;
import dev.refundfence.standin.StandInEcPay;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The adapter against its stand-in. */
class EcPayStandInTest {

    @Test
    void refunds_go_through_the_stand_in_up_to_the_captured_amount() throws IOException {
        try (var ecPay = new StandInEcPay()) {
            var account = new TestAccount(new EcPayProvider(), ecPay.address(), ecPay.settings());
            String id = ecPay.paymentId(1);
            ecPay.takeTime(Duration.ofHours(1), Duration.ZERO);
            ecPay.authorise(id, 150_000);
            assertThat(new EcPayProvider().faults(account.settings())).isEmpty();
            assertThat(total(account.read(id, twd(150_000))).capture()).isEqualTo(Capture.AWAITED);
            assertThat(refund(account, id, 50_000)).isInstanceOf(Declined.class);

            ecPay.capture(id, 150_000, "TWD");
            assertThat(refund(account, id, 50_000)).isInstanceOf(Pending.class);
            ecPay.refundByHand(id, 20_000);
            assertThat(refund(account, id, 80_100)).isInstanceOf(Declined.class);
            assertThat(total(account.read(id, twd(150_000))).pending()).isTrue();

            ecPay.passTime(Duration.ofHours(1));
            assertThat(total(account.read(id, twd(150_000))))
                    .extracting(RefundedTotal::capture, RefundedTotal::minor, RefundedTotal::pending)
                    .containsExactly(Capture.DONE, 70_000L, false);
            assertThat(ecPay.moved(id)).containsExactly(50_000L, 20_000L);
        }
    }

    @Test
    void the_stand_in_refuses_unknown_payments_wrong_credentials_and_calls_during_a_lock_out() throws IOException {
        try (var ecPay = new StandInEcPay()) {
            var account = new TestAccount(new EcPayProvider(), ecPay.address(), ecPay.settings());
            String id = ecPay.paymentId(1);
            assertThat(unread(account.read(id, twd(100))).reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);

            ecPay.commit(StandIn.Breach.REFUSES_CREDENTIALS);
            assertThat(unread(account.read(id, twd(100))).reason()).isEqualTo(StopReason.CREDENTIALS_REFUSED);

            ecPay.lockOut(Duration.ofMinutes(30));
            assertThat(unread(account.read(id, twd(100))).reason()).isEqualTo(StopReason.LOCKED_OUT);
        }
    }

    private static ProviderOutcome refund(TestAccount account, String payment, long minor) {
        return account.gateway().send(account.order(payment, twd(minor))).outcome();
    }
}
