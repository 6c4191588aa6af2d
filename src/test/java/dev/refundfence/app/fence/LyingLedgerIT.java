package dev.refundfence.app.fence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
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

/** End-to-end refunds against a faulty ledger. What was requested, what the ledger has paid and what we have recorded must agree. */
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
    void refund_is_paid_once_even_if_a_delayed_request_arrives_after_the_retry() {
        asked("slow", "delay_before ms=60000 times=1");
        shop.awaitAttempt("slow", "send succeeded");

        shop.ledger().releaseDelayedRequest("slow");

        succeeds("slow");
        assertThat(shop.attempts("slow")).containsExactly("send unknown", "reconcile not_found", "send succeeded");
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

    private static void ends(String key, String standing) {
        try {
            shop.refunds().await(key, PATIENCE);
        } catch (TimeoutException | InterruptedException open) {
            throw new AssertionError(key + " is " + shop.stateAndReason(key) + " after " + shop.attempts(key), open);
        }
        assertThat(shop.stateAndReason(key)).isEqualTo(standing);
        assertThat(shop.differences()).isEmpty();
    }
}
