package dev.refundfence.app.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * End-to-end refunds against a faulty ledger. Each ends either in review with a reason, or with three amounts that agree: the requested
 * one, the one that moved at the ledger, and the one in our records.
 */
@EndToEndTest
@Tag("slow")
class LyingLedgerIT {

    private static final String CALLER = "it-misled";
    private static final long AMOUNT = 1500;
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static Shop shop;

    @BeforeAll
    static void start() {
        shop = Shop.at(SharedStack.STACK, CALLER);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void refund_is_not_resent_if_the_provider_has_refunded_more_than_we_can_account_for() {
        String key = "hidden";
        asked(key, "webhook_never", "answer_500 times=1", "hide");
        shop.await("the stop", key, () -> shop.rejectedCalls(key).contains("send refunds_unexplained"));

        shop.ledger().clearFaults();

        succeeds(key);
        assertThat(shop.attempts(key)).startsWith("send unknown", "reconcile not_found");
        assertThat(sends(key)).containsExactly("send unknown");
    }

    @Test
    void refund_confirmed_by_webhook_is_not_resent_when_lookup_misses_it() {
        asked("told", "webhook_first", "cut_response times=1", "hide");
        shop.awaitAttempt("told", "reconcile not_found");

        shop.ledger().clearFaults();

        succeeds("told");

        assertThat(shop.attempts("told")).startsWith("send unknown", "reconcile not_found");
        assertThat(sends("told")).containsExactly("send unknown");
    }

    @Test
    void refund_needs_review_if_webhook_reports_success_but_lookups_find_nothing() {
        asked("never-shown", "webhook_first", "cut_response times=1", "hide", "forget_key");
        shop.awaitAttempt("never-shown", "reconcile not_found");

        shop.backdateSends("never-shown", "2 DAY");

        isReviewed("never-shown", "outcome_unknown", "REFUND 1 x 1500");
        assertThat(shop.attempts("never-shown")).containsOnly("send unknown", "reconcile not_found");
    }

    @Test
    void rate_limited_lookup_does_not_cause_resend() {
        asked("asked-much", "webhook_never", "cut_response times=1", "answer_429 on=lookup times=1");

        succeeds("asked-much");

        assertThat(shop.attempts("asked-much"))
                .containsExactly("send unknown", "reconcile not_sent", "reconcile succeeded");
    }

    @Test
    void refund_needs_review_if_provider_response_shows_different_amount() {
        asked("amount", "webhook_never", "wrong_amount by_minor=-500", "wrong_amount on=lookup by_minor=-500");

        isReviewed("amount", "amount_mismatch", "REFUND 1 x 1500");

        assertThat(shop.attempts("amount")).containsExactly("send mismatch");
    }

    @Test
    void refund_needs_review_if_provider_lookup_shows_different_amount() {
        asked("found-amount", "webhook_never", "cut_response times=1", "wrong_amount on=lookup by_minor=1");
        shop.awaitAttempt("found-amount", "reconcile mismatch");

        // The review waits until the unanswered send can no longer arrive.
        String payment = "misled-found-amount";
        new PaymentRows(CALLER, payment, "wallet-" + payment + "/" + payment).age(Duration.ofMinutes(11));

        isReviewed("found-amount", "amount_mismatch", "REFUND 1 x 1500");

        assertThat(shop.attempts("found-amount")).containsOnly("send unknown", "reconcile mismatch");
    }

    @Test
    void refund_found_at_provider_is_not_resent_after_idempotency_key_expires() {
        asked("forgotten", "webhook_never", "cut_response times=1", "forget_key");

        succeeds("forgotten");

        assertThat(shop.attempts("forgotten")).containsExactly("send unknown", "reconcile succeeded");
        assertThat(shop.evidence("forgotten")).as("no webhook came").containsExactly("lookup succeeded");
    }

    @Test
    void refund_is_paid_once_even_if_a_delayed_request_arrives_after_the_retry() {
        asked("slow", "delay_before ms=60000 times=1");
        shop.awaitAttempt("slow", "send succeeded");

        shop.ledger().releaseDelayedRequest("slow");

        succeeds("slow");
        assertThat(shop.attempts("slow")).containsExactly("send unknown", "reconcile not_found", "send succeeded");
    }

    @Test
    void refund_that_fails_at_the_provider_is_marked_failed_despite_a_lost_response() {
        asked("pends-cut", "webhook_never", "cut_response times=1", "pend");
        shop.awaitAttempt("pends-cut", "reconcile pending");

        shop.ledger().changeRefund("pends-cut", "failed");

        fails("pends-cut", "failed");
        assertThat(shop.attempts("pends-cut")).startsWith("send unknown", "reconcile pending");
    }

    @Test
    void webhook_delivered_twice_before_provider_responds_is_stored_once() {
        asked("twice", "webhook_twice", "webhook_first", "cut_response times=1");

        succeeds("twice");

        assertThat(sends("twice")).containsExactly("send unknown");
        assertOneEventAndThenLookups("twice");
    }

    @Test
    void webhook_for_finished_refund_changes_nothing() {
        asked("late", "webhook_held", "cut_response times=1");
        succeeds("late");
        assertThat(shop.evidence("late")).containsExactly("lookup succeeded");

        shop.ledger().clearFaults();
        shop.awaitEvent("late");

        succeeds("late");
        assertThat(shop.events("late")).containsExactly("refund.accepted", "refund.succeeded");
    }

    @Test
    void refund_returned_by_the_bank_restores_the_refundable_balance() {
        asked("bounces", "cut_response times=1");
        succeeds("bounces");

        // The webhook of the success must not arrive after that of the return.
        shop.awaitEvent("bounces");
        shop.ledger().changeRefund("bounces", "return");

        shop.awaitState("bounces", "returned");
        assertThat(shop.ledger().moved("bounces")).isEqualTo("REFUND 1 x 1500, RETURN 1 x 1500");
        assertThat(shop.booked("bounces")).isEqualTo("0, reserved 0");
        assertThat(shop.events("bounces")).endsWith("refund.succeeded", "refund.returned");
        assertThat(shop.evidence("bounces")).contains("lookup failed");
        assertThat(shop.differences()).isEmpty();

        // A retry waits while the send that lost its response may still arrive.
        shop.updates
                .sql("UPDATE refund_attempts SET called_at = called_at - INTERVAL 1 HOUR"
                        + " WHERE job_id = (SELECT id FROM refund_jobs WHERE caller = ? AND operation_key = 'bounces')")
                .param(CALLER)
                .update();
        assertThat(shop.refunds().request(new NewRefund("again", "misled-bounces", new Money(AMOUNT, "TWD"))))
                .isEqualTo(new Acceptance.Accepted());

        succeeds("again");
        assertThat(shop.stateAndReason("bounces")).startsWith("returned");
    }

    @Test
    void refund_leaves_review_automatically_when_provider_confirms_requested_amount() {
        asked("reopened", "webhook_held", "wrong_amount by_minor=1", "wrong_amount on=lookup by_minor=1");
        shop.awaitState("reopened", "manual_review");

        shop.ledger().clearFaults();

        succeeds("reopened");

        assertThat(sends("reopened")).containsExactly("send mismatch");
        assertThat(shop.events("reopened")).containsSubsequence("refund.manual_review", "refund.succeeded");
    }

    private static List<String> sends(String key) {
        return shop.attempts(key).stream()
                .filter(attempt -> attempt != null && attempt.startsWith("send"))
                .toList();
    }

    /** Both the refund's claim and its outflow may look it up. */
    private static void assertOneEventAndThenLookups(String key) {
        assertThat(shop.evidence(key))
                .startsWith("event succeeded", "lookup succeeded")
                .containsOnlyOnce("event succeeded")
                .containsOnly("event succeeded", "lookup succeeded");
    }

    /** Captures a payment of {@link #AMOUNT} and requests its full refund, with these ledger faults. */
    private static void asked(String key, String... faults) {
        askedOf("ledger", key, faults);
    }

    private static void askedOf(String provider, String key, String... faults) {
        shop.capture(provider, "misled-" + key, AMOUNT, "TWD");
        shop.ledger().inject(key, faults);
        assertThat(shop.refunds().request(new NewRefund(key, "misled-" + key, new Money(AMOUNT, "TWD"))))
                .isEqualTo(new Acceptance.Accepted());
    }

    /** Asserts that the requested amount moved once and is booked once. */
    private static void succeeds(String key) {
        ends(key, "succeeded");
        assertThat(shop.ledger().moved(key)).isEqualTo("REFUND 1 x 1500");
        assertThat(shop.booked(key)).isEqualTo("1500, reserved 0");
    }

    private static void fails(String key, String code) {
        ends(key, "failed " + code);
        assertThat(shop.ledger().moved(key)).isEmpty();
        assertThat(shop.booked(key)).isEqualTo("0, reserved 0");
    }

    private static void ends(String key, String standing) {
        try {
            shop.refunds().await(key, PATIENCE);
        } catch (TimeoutException | InterruptedException open) {
            throw new AssertionError(key + " is " + shop.stateAndReason(key) + " after " + shop.attempts(key), open);
        }
        assertThat(shop.stateAndReason(key)).isEqualTo(standing);
        assertThat(shop.differences()).isEmpty();
    }

    /** Asserts that the refund is in review, with its amount still reserved and nothing booked. */
    private static void isReviewed(String key, String reason, String moved) {
        shop.awaitState(key, "manual_review");
        assertThat(shop.stateAndReason(key)).isEqualTo("manual_review " + reason);
        assertThat(shop.ledger().moved(key)).isEqualTo(moved);
        assertThat(shop.booked(key)).isEqualTo("0, reserved 1500");
        assertThat(shop.differences()).isEmpty();
    }
}
