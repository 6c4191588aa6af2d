package dev.refundfence.provider.newebpay;

import static dev.refundfence.provider.newebpay.NewebPayTest.THIRTY;
import static dev.refundfence.provider.newebpay.NewebPayTest.total;
import static dev.refundfence.provider.newebpay.NewebPayTest.unread;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.RefundedTotal.Capture;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.standin.StandIn;
import dev.refundfence.standin.StandInNewebPay;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The adapter against its stand-in. */
class NewebPayStandInTest {

    @Test
    void a_refund_goes_through_the_stand_in_once_and_only_while_its_time_is_fresh() throws IOException {
        try (var newebPay = new StandInNewebPay()) {
            var account = new TestAccount(new NewebPayProvider(), newebPay.address(), newebPay.settings());
            String id = newebPay.paymentId(1);
            var whole = new Money(150_000, "TWD");
            CallOrder order = account.order(id, whole);
            newebPay.setDelays(Duration.ofHours(1), Duration.ZERO);
            newebPay.authorise(id, 150_000);
            assertThat(new NewebPayProvider().validate(account.settings())).isEmpty();
            assertThat(total(account.read(id, whole)).capture()).isEqualTo(Capture.AWAITED);
            assertThat(account.gateway().send(order).outcome().text()).isEqualTo("declined: TRA10035");

            newebPay.capture(id, 150_000, "TWD");
            var stalled = new SendContext(Instant.now().minusSeconds(130), 0);
            assertThat(account.gateway().send(order, stalled).outcome().text()).isEqualTo("declined: TRA40014");
            assertThat(account.gateway().send(order).outcome()).isInstanceOf(Pending.class);
            assertThat(account.gateway().send(order).outcome().text()).isEqualTo("declined: TRA10036");
            assertThat(total(account.read(id, whole)).pending()).isTrue();

            newebPay.advanceClock(Duration.ofHours(1));
            assertThat(total(account.read(id, whole)))
                    .extracting(RefundedTotal::capture, RefundedTotal::minor, RefundedTotal::pending)
                    .containsExactly(Capture.DONE, 150_000L, false);
            assertThat(newebPay.moved(id)).containsExactly(150_000L);
        }
    }

    @Test
    void the_stand_in_misbehaves_on_request() throws IOException {
        try (var newebPay = new StandInNewebPay()) {
            var account = new TestAccount(new NewebPayProvider(), newebPay.address(), newebPay.settings());
            String id = newebPay.paymentId(1);
            assertThat(unread(account.read(id, THIRTY)).reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);

            newebPay.capture(id, 3_000, "TWD");
            newebPay.injectFaults(id, StandIn.Fault.WRONG_AMOUNT);
            assertThat(account.gateway().send(account.order(id, THIRTY)).outcome())
                    .isInstanceOf(Mismatch.class);

            newebPay.violate(StandIn.ContractViolation.REFUSES_CREDENTIALS);
            assertThat(unread(account.read(id, THIRTY)).reason()).isEqualTo(StopReason.CREDENTIALS_REFUSED);

            newebPay.lockOut(Duration.ofHours(1));
            assertThat(unread(account.read(id, THIRTY)).reason()).isEqualTo(StopReason.LOCKED_OUT);
        }
    }
}
