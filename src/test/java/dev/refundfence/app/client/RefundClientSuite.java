package dev.refundfence.app.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.RefundOutcome;
import dev.refundfence.client.Registration;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.UUID;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every {@link RefundClient} does: both transports, and the fake. */
abstract class RefundClientSuite {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** Of a payment of 100.00 EUR. It has a capital and signs that a path or a workflow id might change. */
    final String id = UUID.randomUUID() + ":A@b";

    /** Stripe's id of a second payment, which is not registered yet. */
    final String intent = "pi_" + UUID.randomUUID().toString().replace("-", "");

    private RefundClient refunds;
    private NewPayment payment;

    abstract RefundClient client();

    abstract RefundClient clientWithAWrongSecret();

    /** Captures the payment {@link #id} at the provider, and returns the provider's id of it. */
    abstract String capture(Money amount);

    /** What the provider has paid out for that payment, in minor units. */
    abstract List<Long> paid();

    abstract void pauseSends(boolean paused);

    abstract void declineAtProvider(String key);

    /** Returns when the service knows of it. */
    abstract void comeBack(String key);

    abstract void dispute();

    /** Makes the refund's events old enough for the feed of outcomes. */
    abstract void ageEvents(String key);

    /** Captures {@link #intent} at Stripe, or more of it; {@code total} includes what was captured before. */
    abstract void captureAtStripe(Money total);

    /** Another system refunds that much of {@link #intent}. */
    abstract void refundElsewhere(Money amount, Instant at);

    /** What Stripe has paid out for {@link #intent} at our request, in minor units. */
    abstract List<Long> paidAtStripe();

    @BeforeEach
    void register() {
        refunds = client();
        payment = new NewPayment(id, "ledger", capture(euros(100)), euros(100));
        assertThat(refunds.register(payment)).isEqualTo(new Registration.Registered());
    }

    @Test
    void provider_specific_fields_are_returned_and_cannot_change_on_retry() throws Exception {
        captureAtStripe(euros(100));
        var plain = new NewRefund(id, new NewPayment(intent, "stripe", intent, euros(100)), euros(30));
        NewRefund request = plain.withProviderFields(Map.of("reverse_transfer", false));

        assertThat(refunds.request(request)).isEqualTo(new Acceptance.Accepted());
        assertThat(refunds.await(id, PATIENCE).request().providerFields()).isEqualTo(request.providerFields());
        assertThat(refunds.request(request)).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(refunds.request(plain)).isInstanceOf(Acceptance.Conflict.class);
        assertThat(paidAtStripe()).containsExactly(3_000L);
    }

    @Test
    void refund_is_paid_once_and_returns_its_details() throws Exception {
        var request = new NewRefund(id, id, euros(30), "for Müller", Map.of("ticket", "7 \"urgent\"")).asBulk();

        assertThat(refunds.request(request)).isEqualTo(new Acceptance.Accepted());
        Refund refund = refunds.await(id, PATIENCE);
        assertThat(refunds.request(new NewRefund(id, id, euros(30)))).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(refunds.request(new NewRefund(id, id, euros(31)))).isInstanceOf(Acceptance.Conflict.class);

        assertThat(refund)
                .isEqualTo(new Refund(request, State.SUCCEEDED, euros(30), refund.providerRefundId(), null, null));
        assertThat(refund.providerRefundId()).isNotEmpty();
        assertThat(refunds.status(id)).contains(refund);
        assertThat(refunds.cancel(id)).isEqualTo(Cancellation.ALREADY_CLOSED);
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void rejects_refund_if_balance_changed_since_caller_read_it() throws Exception {
        var first = new NewRefund(id, id, euros(30)).ifRefundableIs(euros(100));
        var rest = NewRefund.remainingBalance(id + 3, id, "EUR").withReason("cancelled", Map.of());
        assertThat(refunds.request(first)).isEqualTo(new Acceptance.Accepted());
        refunds.await(id, PATIENCE);

        assertThat(rejection(new NewRefund(id + 2, id, euros(30)).ifRefundableIs(euros(100))))
                .isEqualTo("balance_changed");
        assertThat(refunds.await(id + 2, PATIENCE).failureCode()).isEqualTo("balance_changed");
        assertThat(refunds.request(rest)).isEqualTo(new Acceptance.Accepted());
        assertThat(refunds.await(rest.key(), PATIENCE).request().amount()).isEqualTo(euros(70));

        assertThat(List.of(refunds.request(first), refunds.request(rest)))
                .containsOnly(new Acceptance.AlreadyAccepted());
        assertThat(paid()).containsExactlyInAnyOrder(3_000L, 7_000L);
    }

    @Test
    void refund_requested_while_provider_is_paused_completes_later() throws Exception {
        var request = new NewRefund(id, id, euros(30));
        pauseSends(true);
        RefundOutcome early;
        try {
            early = refunds.requestAndWait(request, Duration.ofSeconds(1));
        } finally {
            pauseSends(false);
        }
        Refund paid = refunds.await(id, PATIENCE);

        assertThat(early.acceptance()).isEqualTo(new Acceptance.Accepted());
        assertThat(early.refund().state()).isEqualTo(State.READY);
        assertThat(refunds.requestAndWait(request, PATIENCE))
                .isEqualTo(new RefundOutcome(new Acceptance.AlreadyAccepted(), paid));
        assertThat(refunds.requestAndWait(new NewRefund(id, id, euros(31)), PATIENCE)
                        .refund())
                .as("another refund's state")
                .isNull();
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void returned_refund_appears_in_outcome_feed() throws Exception {
        OutcomePage start = refunds.outcomes(null);
        refunds.request(new NewRefund(id, id, euros(30)));
        refunds.await(id, PATIENCE);
        comeBack(id);
        ageEvents(id);

        OutcomePage page = refunds.outcomes(start.nextCursor());
        List<Refund> listed = new ArrayList<>(page.refunds());
        while (page.hasMore()) {
            page = refunds.outcomes(page.nextCursor());
            listed.addAll(page.refunds());
        }

        assertThat(List.of(start.gap(), page.gap())).containsExactly(true, false);
        assertThat(listed)
                .filteredOn(refund -> refund.key().equals(id))
                .map(Refund::state)
                .containsOnly(State.RETURNED);
        assertThat(refunds.outcomes(page.nextCursor()).refunds())
                .map(Refund::key)
                .doesNotContain(id);
        assertThatThrownBy(() -> clientWithAWrongSecret().outcomes(null))
                .isInstanceOf(CredentialsRejectedException.class);
    }

    @Test
    void shop_and_provider_payment_ids_map_one_to_one() {
        assertThat(refunds.register(payment)).isEqualTo(new Registration.AlreadyRegistered());
        assertThat(List.of(
                        refunds.register(new NewPayment(id, "ledger", payment.providerPaymentId() + 2, euros(100))),
                        refunds.register(new NewPayment(id + 2, "ledger", payment.providerPaymentId(), euros(100)))))
                .extracting("code")
                .containsOnly("payment_conflict");
    }

    @Test
    void registering_payment_again_does_not_undo_additional_capture() {
        var first = new NewPayment(id + 2, "ledger", payment.providerPaymentId() + 2, euros(40));
        var both = new NewPayment(id + 2, "ledger", first.providerPaymentId(), euros(100));
        refunds.register(first);

        assertThat(List.of(refunds.register(both), refunds.register(first)))
                .containsOnly(new Registration.AlreadyRegistered());

        assertThat(rejection(new NewRefund(id, first, euros(101)))).isEqualTo("exceeds_refundable");
        assertThat(refunds.request(new NewRefund(id + 2, first, euros(100)))).isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void refund_imported_from_previous_system_is_not_paid_again() throws Exception {
        Instant then = Instant.now().minus(Duration.ofDays(200));
        captureAtStripe(euros(100));
        refundElsewhere(euros(30), then);
        var old = new NewPayment(id + 2, "stripe", intent, euros(100));
        var wrong = old.withEarlierRefunds(List.of(new EarlierRefund(10_001, then, null, id)));
        var right = old.withEarlierRefunds(
                List.of(new EarlierRefund(3_000, then, null, id), new EarlierRefund(1_000, null, null, null, true)));

        assertThat(refunds.register(wrong)).hasFieldOrPropertyWithValue("code", "history_invalid");
        assertThat(rejection(new NewRefund(id, wrong, euros(30)))).isEqualTo("history_invalid");
        var unpaid = old.withEarlierRefunds(List.of(new EarlierRefund(2_000, null, null, id)));
        assertThat(rejection(new NewRefund(id, unpaid, euros(20)))).isEqualTo("history_invalid");
        refunds.register(right);
        assertThat(refunds.request(new NewRefund(id, right, euros(30)))).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(refunds.register(right)).isEqualTo(new Registration.AlreadyRegistered());

        assertThat(refunds.await(id, PATIENCE))
                .extracting(Refund::state, Refund::paidAmount)
                .containsExactly(State.SUCCEEDED, euros(30));
        assertThat(rejection(new NewRefund(id + 2, old, euros(61)))).isEqualTo("exceeds_refundable");
        refunds.request(new NewRefund(id + 3, old, euros(60)));
        assertThat(refunds.await(id + 3, PATIENCE).state()).isEqualTo(State.SUCCEEDED);
        assertThat(paidAtStripe()).containsExactly(6_000L);
    }

    @Test
    void refund_needs_only_provider_payment_id() throws Exception {
        captureAtStripe(euros(40));
        var request = new NewRefund(id, new NewPayment("stripe", intent), euros(30));
        assertThat(refunds.request(request)).isEqualTo(new Acceptance.Accepted());
        assertThat(refunds.request(request)).isEqualTo(new Acceptance.AlreadyAccepted());
        refunds.await(id, PATIENCE);

        captureAtStripe(euros(100));
        var underOwnId = new NewPayment(id + 2, "stripe", intent, euros(40));
        assertThat(refunds.request(new NewRefund(id + 2, underOwnId, euros(70))))
                .isEqualTo(new Acceptance.Accepted());

        assertThat(refunds.await(id + 2, PATIENCE).request().paymentId()).isEqualTo(intent);
        assertThat(paidAtStripe()).containsExactly(3_000L, 7_000L);
    }

    @Test
    void shop_can_add_its_own_payment_id_later() throws Exception {
        captureAtStripe(euros(100));
        refunds.request(new NewRefund(id, new NewPayment("stripe", intent), euros(30)));
        refunds.await(id, PATIENCE);
        String order = "#" + id;

        assertThat(refunds.register(new NewPayment(order, "stripe", intent, euros(100))))
                .isEqualTo(new Registration.AlreadyRegistered());

        assertThat(refunds.request(new NewRefund(id, order, euros(30)))).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(rejection(new NewRefund(id + 2, order, euros(71)))).isEqualTo("exceeds_refundable");
        assertThat(refunds.request(new NewRefund(id + 3, order, euros(70)))).isEqualTo(new Acceptance.Accepted());
        refunds.await(id + 3, PATIENCE);
        assertThat(paidAtStripe()).containsExactly(3_000L, 7_000L);
    }

    @Test
    void rejects_refund_whose_payment_details_contradict_registered_payment() {
        var other = new NewPayment(id, "ledger", payment.providerPaymentId() + 2, euros(100));

        assertThat(rejection(new NewRefund(id, other, euros(30)))).isEqualTo("payment_conflict");
        assertThat(refunds.status(id)).isEmpty();
    }

    @Test
    void invalid_request_leaves_operation_key_unused() {
        assertThat(refunds.request(new NewRefund(id, "unknown", euros(30))))
                .isInstanceOf(Acceptance.Deferred.class)
                .hasFieldOrPropertyWithValue("code", "payment_unknown");
        assertThat(rejection(new NewRefund(id, id, new Money(3_000, "USD")))).isEqualTo("currency_mismatch");

        assertThat(refunds.status(id)).isEmpty();

        assertThatThrownBy(() -> refunds.await(id, PATIENCE)).isInstanceOf(NoSuchElementException.class);
        assertThatThrownBy(() -> refunds.status("../payments")).isInstanceOf(IllegalArgumentException.class);
        assertThat(refunds.request(new NewRefund(id, id, euros(30)))).isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void refund_exceeding_balance_stays_rejected_after_balance_is_restored() throws Exception {
        refunds.request(new NewRefund(id, id, euros(70)));
        refunds.await(id, PATIENCE);
        var more = new NewRefund(id + 2, id, euros(31));
        Acceptance rejection = refunds.request(more);
        assertThat(rejection)
                .isInstanceOfSatisfying(
                        Acceptance.Rejected.class,
                        rejected -> assertThat(rejected.refundable()).isEqualTo(euros(30)));

        comeBack(id);

        assertThat(refunds.status(id).orElseThrow())
                .extracting(Refund::state, Refund::paidAmount)
                .containsExactly(State.RETURNED, null);
        assertThat(refunds.request(more)).isEqualTo(rejection);
        assertThat(refunds.await(more.key(), PATIENCE))
                .isEqualTo(new Refund(more, State.FAILED, null, null, "exceeds_refundable", null, false, euros(30)));
        assertThat(refunds.request(new NewRefund(id + 3, id, euros(100)))).isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void refund_of_disputed_payment_is_put_on_hold() {
        dispute();

        assertThat(refunds.request(new NewRefund(id, id, euros(30)))).isEqualTo(new Acceptance.Accepted());
        assertThat(refunds.cancel(id)).isEqualTo(Cancellation.CANCELLED);
    }

    @Test
    void declined_refund_fails_and_releases_its_amount() throws Exception {
        declineAtProvider(id);
        refunds.request(new NewRefund(id, id, euros(100)));

        assertThat(refunds.await(id, PATIENCE).state()).isEqualTo(State.FAILED);
        assertThat(paid()).isEmpty();
        assertThat(refunds.request(new NewRefund(id + 2, id, euros(100)))).isEqualTo(new Acceptance.Accepted());
    }

    @Test
    void unsent_refund_can_be_cancelled() throws Exception {
        pauseSends(true);
        try {
            refunds.request(new NewRefund(id, id, euros(30)));
            assertThatThrownBy(() -> refunds.await(id, Duration.ofMillis(200))).isInstanceOf(TimeoutException.class);

            assertThat(List.of(refunds.cancel(id), refunds.cancel(id))).containsOnly(Cancellation.CANCELLED);
        } finally {
            pauseSends(false);
        }

        assertThat(refunds.await(id, PATIENCE).state()).isEqualTo(State.CANCELLED);
        assertThat(paid()).isEmpty();
    }

    @Test
    void request_arriving_after_its_cancel_is_never_paid() throws Exception {
        assertThat(List.of(refunds.cancel(id), refunds.cancel(id))).containsOnly(Cancellation.CANCELLED);
        assertThat(refunds.status(id)).isEmpty();

        RefundOutcome late = refunds.requestAndWait(new NewRefund(id, id, euros(30)), PATIENCE);

        assertThat(late.acceptance()).isEqualTo(new Acceptance.AlreadyAccepted());
        assertThat(late.refund().state()).isEqualTo(State.CANCELLED);
        assertThat(refunds.request(new NewRefund(id + 2, id, euros(100)))).isEqualTo(new Acceptance.Accepted());
        refunds.await(id + 2, PATIENCE);
        assertThat(paid()).containsExactly(10_000L);
    }

    @Test
    void repeating_cancelled_request_reports_that_it_was_cancelled() {
        var request = new NewRefund(id, "unknown-" + id, euros(30));
        assertThat(refunds.request(request)).isInstanceOf(Acceptance.Deferred.class);

        refunds.cancel(id);

        assertThat(refunds.request(request))
                .isInstanceOfSatisfying(
                        Acceptance.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo("operation_key_cancelled"));
        assertThat(refunds.status(id)).isEmpty();
    }

    @Test
    void wrong_secret_makes_every_method_throw() {
        RefundClient wrong = clientWithAWrongSecret();

        assertThat(List.<Runnable>of(
                        () -> wrong.register(payment),
                        () -> wrong.request(new NewRefund(id, id, euros(30))),
                        () -> wrong.status(id),
                        () -> wrong.cancel(id)))
                .allSatisfy(call -> assertThatThrownBy(call::run).isInstanceOf(CredentialsRejectedException.class));
        assertThat(paid()).isEmpty();
    }

    private String rejection(NewRefund request) {
        Acceptance answer = refunds.request(request);
        assertThat(answer).isInstanceOf(Acceptance.Rejected.class);
        return ((Acceptance.Rejected) answer).code();
    }

    private static Money euros(long euros) {
        return new Money(100 * euros, "EUR");
    }
}
