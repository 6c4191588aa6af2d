package dev.refundfence.provider.newebpay;

import static dev.refundfence.provider.newebpay.NewebPayTest.THIRTY;
import static dev.refundfence.provider.newebpay.NewebPayTest.total;
import static dev.refundfence.provider.newebpay.NewebPayTest.unread;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeNewebPay;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.ProviderOutcome.Mismatch;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.RefundedTotal;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.provider.testkit.TestAccount;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** The adapter against its fake. */
class NewebPayFakeTest {

    @Test
    void a_refund_goes_through_the_fake_once_and_only_while_its_time_is_fresh() throws IOException {
        try (var newebPay = new FakeNewebPay()) {
            var account = new TestAccount(new NewebPayProvider(), newebPay.address(), newebPay.settings());
            String id = newebPay.paymentId(1);
            var whole = new Money(150_000, "TWD");
            SendRequest send = account.newSendRequest(id, whole);
            newebPay.setPendingAndInvisibleTimes(Duration.ofHours(1), Duration.ZERO);
            newebPay.authorise(id, 150_000);
            assertThat(new NewebPayProvider().validate(account.settings())).isEmpty();
            assertThat(total(account.readPayment(id, whole)).capture()).isEqualTo(Capture.AWAITED);
            assertThat(account.gateway().send(send).outcome().text()).isEqualTo("declined: TRA10035");

            newebPay.capture(id, 150_000, "TWD");
            var stalled = new SendContext(Instant.now().minusSeconds(130), 0);
            assertThat(account.gateway().send(send, stalled).outcome().text()).isEqualTo("declined: TRA40014");
            assertThat(account.gateway().send(send).outcome()).isInstanceOf(Pending.class);
            assertThat(account.gateway().send(send).outcome().text()).isEqualTo("declined: TRA10036");
            assertThat(total(account.readPayment(id, whole)).pending()).isTrue();

            newebPay.advanceClock(Duration.ofHours(1));
            assertThat(total(account.readPayment(id, whole)))
                    .extracting(RefundedTotal::capture, RefundedTotal::minor, RefundedTotal::pending)
                    .containsExactly(Capture.DONE, 150_000L, false);
            assertThat(newebPay.paidOrPendingAmounts(id)).containsExactly(150_000L);
        }
    }

    @Test
    void the_fake_misbehaves_on_request() throws IOException {
        try (var newebPay = new FakeNewebPay()) {
            var account = new TestAccount(new NewebPayProvider(), newebPay.address(), newebPay.settings());
            String id = newebPay.paymentId(1);
            assertThat(unread(account.readPayment(id, THIRTY)).reason()).isEqualTo(StopReason.PAYMENT_NOT_FOUND);

            newebPay.capture(id, 3_000, "TWD");
            newebPay.injectFaults(id, FakeProvider.Fault.WRONG_AMOUNT);
            assertThat(account.gateway()
                            .send(account.newSendRequest(id, THIRTY))
                            .outcome())
                    .isInstanceOf(Mismatch.class);

            newebPay.violate(FakeProvider.ContractViolation.REFUSES_CREDENTIALS);
            assertThat(unread(account.readPayment(id, THIRTY)).reason()).isEqualTo(StopReason.CREDENTIALS_REFUSED);

            newebPay.lockOut(Duration.ofHours(1));
            assertThat(unread(account.readPayment(id, THIRTY)).reason()).isEqualTo(StopReason.LOCKED_OUT);
        }
    }
}
