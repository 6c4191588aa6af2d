package dev.refundfence.engine.scenarios;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static dev.refundfence.fake.FakeProvider.Fault.RESPONSE_IS_LOST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.provider.testkit.TestAccount;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.RefundState;
import java.io.IOException;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Stripe rejects a refund of 15.00 for a low balance, and requests or responses are lost. One top-up gets the refund paid once, and no
 * operator decides anything. The real adapter calls the fake, whose records decide.
 */
@Tag("service")
@Tag("slow")
class LostDeclineTest {

    private static final int MOST_CLAIMS = 20;

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @AutoClose
    private FakeProvider stripe;

    private ProviderGateway gateway;
    private String payment;
    private long job;

    @BeforeEach
    void acceptRefundThatTheBalanceDoesNotCover() throws IOException {
        stripe = FakeProvider.start("stripe");
        gateway = new TestAccount(new StripeProvider(), stripe.address(), stripe.settings()).gateway();
        payment = stripe.paymentId(1);
        stripe.capture(payment, 10_000, "EUR");
        stripe.simulateLowBalance(payment);
        var at = new Payment.ProviderRef(LEDGER, gateway.account(), payment);
        store.paymentIntake.register(new Payment(StoreFixture.SHOP, "order", at, new Money(10_000, "EUR")));
        job = store.accepted("order");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RESPONSE_IS_LOST", "REQUEST_IS_LOST", "REQUEST_IS_LOST RESPONSE_IS_LOST"})
    void decline_for_insufficient_funds_is_detected_even_if_the_response_is_lost(String faults) {
        inject(faults);

        work();

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.INSUFFICIENT_BALANCE);
        topUp();
        work();
        isPaidOnce();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RESPONSE_IS_LOST", "REQUEST_IS_LOST", "RESPONSE_IS_LOST REQUEST_IS_LOST"})
    void refund_is_paid_once_if_a_response_is_lost_after_funds_are_added(String faults) {
        work();
        topUp();
        inject(faults);

        work();

        isPaidOnce();
    }

    @Test
    void refund_is_paid_once_if_response_is_lost_after_key_expiry() {
        work();
        topUp();
        stripe.forgetIdempotencyKeys();
        stripe.injectFaults(payment, RESPONSE_IS_LOST);
        stripe.onceBeforeNextResponse(payment, () -> stripe.emptyNextRefundLists(payment, 3));

        work();

        isPaidOnce();
    }

    private void inject(String faults) {
        stripe.injectFaults(
                payment, Stream.of(faults.split(" ")).map(Fault::valueOf).toArray(Fault[]::new));
    }

    /** Makes a call every ten minutes until the refund is closed or in review. */
    private void work() {
        Engine engine = store.engine(gateway, settings -> settings.lease(Duration.ofHours(1)));
        for (int round = 0;
                round < MOST_CLAIMS && store.rows.job(job).getState().equals(RefundState.READY);
                round++) {
            store.rows.advanceTime(job, "10 MINUTE");
            ClaimResult claim = engine.claims.claim(store.rows.key(job), UUID.randomUUID(), UNLIMITED);
            engine.providerCall.make(claim.fence(), claim.refund().nextAction());
            new ClosingSteps(engine.fencedWrites).write(claim.fence());
        }
    }

    private void topUp() {
        stripe.topUp(payment);
        store.engine.providerControls.reportTopUp(
                LEDGER, new ProviderControls.ProviderControl.AuditInfo("ann", "transfer 7"));
        assertThat(store.engine.lowBalances.releaseToppedUp(10)).containsExactly(job);
    }

    private void isPaidOnce() {
        assertThat(stripe.paidOrPendingAmounts(payment))
                .as("what Stripe has paid")
                .containsExactly(1_500L);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
    }
}
