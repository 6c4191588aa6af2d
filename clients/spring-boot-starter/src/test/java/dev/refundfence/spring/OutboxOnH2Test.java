package dev.refundfence.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.TraceParent;
import dev.refundfence.client.testkit.FakeRefundClient;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the suite on H2, which applications use in their own tests, and adds the cases that do not depend on the database. */
@Tag("slow")
class OutboxOnH2Test extends OutboxSuite {

    @Override
    List<String> database() {
        return List.of("jdbc:h2:mem:shop", "sa", "");
    }

    @Test
    void refund_is_sent_with_trace_id_of_original_request() {
        String trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        TraceParent.runIn(trace, () -> commit(() -> refunds.request("traced", "pay", euros(30))));

        relay.drain();

        assertThat(traceOfRequest).isEqualTo(trace);
    }

    @Test
    void health_check_reports_rejected_credentials_until_they_are_fixed() {
        service.rejectCredentials(true);
        request("one", 30);
        relay.drain();
        assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");
        assertThat(problems()).asString().contains("rejected the signature");

        service.rejectCredentials(false);
        relay.drain();

        assertThat(notified()).containsExactly("one SUCCEEDED");
        assertThat(health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void immediately_paid_refund_needs_three_api_calls() {
        relay.drain();
        requests.clear();
        request("one", 30);

        runRelayFor(Duration.ofDays(400));

        assertThat(requests.size()).as("%s", requests).isEqualTo(3);
    }

    @Test
    void refund_in_review_is_rarely_polled() {
        relay.drain();
        requests.clear();
        service.sendToReview("one");
        request("one", 30);

        runRelayFor(Duration.ofDays(1));

        assertThat(requests.size()).isBetween(2, 12);
    }

    @Test
    void refund_that_waited_in_the_outbox_is_polled_within_ten_seconds() {
        service.sendToReview("one");
        request("one", 30);
        advanceTime(Duration.ofSeconds(25));
        processDueRows();
        service.succeed("one");

        advanceTime(Duration.ofSeconds(10));
        processDueRows();

        assertThat(calls).map(Refund::state).containsExactly(Refund.State.SUCCEEDED);
    }

    @Test
    void outbox_does_not_fetch_status_again_after_notifying_listeners() {
        startFeed();
        request("one", 30);
        processDueRows();
        requests.clear();

        advanceTime(Duration.ofMinutes(1));
        processDueRows();

        assertThat(requests).containsOnly("outcomes");
    }

    @Test
    void listeners_are_notified_once_outcomes_endpoint_is_available_again() {
        startFeed();
        request("one", 30);
        processDueRows();
        service.returnRefund("one");
        service.rejectCredentials(true);
        advanceTime(Duration.ofMinutes(1));
        processDueRows();
        assertThat(problems()).singleElement().asString().contains("feed outcomes", "rejected the signature");

        service.rejectCredentials(false);
        service.loseNextResponse();
        runRelayFor(Duration.ofMinutes(6));

        assertThat(notified()).containsExactly("one SUCCEEDED", "one RETURNED");
        assertThat(health().getStatus().getCode()).isEqualTo("UP");
    }

    @Test
    void after_missed_events_old_refunds_are_rechecked_after_new_refunds() {
        request("one", 30);
        processDueRows();
        service.returnRefund("one");
        Outbox outbox = shop.getBean(Outbox.class);
        outbox.addFeedIfMissing();
        shop.getBean(Delivery.class).processRow(outbox.claim(Long.MAX_VALUE, Duration.ZERO));
        advanceTime(Duration.ofSeconds(1));
        request("two", 30);

        processDueRows();

        assertThat(notified()).containsExactly("one SUCCEEDED", "two SUCCEEDED", "one RETURNED");
    }

    @Test
    void listener_receives_every_change_of_final_state() {
        service.sendToReview("one");
        request("one", 30);
        relay.drain();
        assertThat(notified()).isEmpty();

        for (Consumer<String> change :
                List.<Consumer<String>>of(service::succeed, service::returnRefund, service::payAnotherWay)) {
            change.accept("one");
            relay.drain();
        }

        assertThat(notified()).containsExactly("one SUCCEEDED", "one RETURNED", "one PAID_ANOTHER_WAY");
    }

    @Test
    void refund_can_be_cancelled_while_in_outbox() {
        request("one", 30);

        assertThat(service.cancel("one")).isEqualTo(Cancellation.CANCELLED);
        relay.drain();

        assertThat(notified()).containsExactly("one CANCELLED");
        assertThat(service.paidRefunds()).isEmpty();
    }

    @Test
    void excessive_amount_fails_refund_but_invalid_request_stays_in_outbox() {
        request("too-much", 101);
        commit(() -> refunds.request("dollars", "pay", new Money(100, "USD")));
        commit(() -> refunds.request("early", "unregistered", euros(1)));

        relay.drain();
        relay.drain();

        assertThat(calls).map(Refund::failureCode).containsExactly("exceeds_refundable");
        assertThat(problems()).hasSize(2).asString().contains("dollars: currency_mismatch", "early: payment_unknown");
    }

    @Test
    void rejection_listener_is_retried_and_can_correct_the_request() {
        commit(() -> refunds.request("one", "pay", new Money(3_000, "USD")));
        inRejectionListener = rejection -> {
            throw new IllegalStateException("not now");
        };
        relay.drain();

        inRejectionListener = rejection -> refunds.request("one", "pay", euros(30));
        relay.drain();
        processDueRows();

        assertThat(rejections).containsExactly("one currency_mismatch");
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void rejected_request_that_is_then_cancelled_is_reported_as_cancelled() {
        commit(() -> refunds.request(NewRefund.remainingBalance("one", "unregistered", "EUR")));
        relay.drain();

        service.cancel("one");
        relay.drain();
        relay.recheck("one");
        relay.drain();

        assertThat(rejections).containsExactly("one payment_unknown");
        assertThat(notified()).containsExactly("one CANCELLED");
        assertThat(problems()).isEmpty();
        requests.clear();
        relay.drain();
        assertThat(requests).isEmpty();
    }

    @Test
    void rejected_request_is_retried_with_backoff_until_corrected() {
        commit(() -> refunds.request("one", "pay", new Money(3_000, "USD")));

        runRelayFor(Duration.ofMinutes(11));
        assertThat(requests).filteredOn("request"::equals).hasSize(5);

        request("one", 30);
        processDueRows();
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void refund_for_unregistered_payment_is_retried_hourly() {
        commit(() -> refunds.request("one", "late", euros(30)));
        processDueRows();
        advanceTime(Duration.ofDays(30));
        requests.clear();

        runRelayFor(Duration.ofMinutes(150));
        assertThat(requests).filteredOn("request"::equals).hasSize(3);

        service.register(new NewPayment("late", "stripe", "pi_late", euros(100)));
        runRelayFor(Duration.ofHours(1));
        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void manual_recheck_retries_request_without_waiting_for_backoff() {
        commit(() -> refunds.request("one", "late", euros(30)));
        processDueRows();
        service.register(new NewPayment("late", "stripe", "pi_late", euros(100)));

        relay.recheck("one");
        processDueRows();

        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void outbox_retries_with_backoff_when_its_secret_is_wrong() {
        processDueRows();
        service.rejectCredentials(true);
        request("one", 30);

        runRelayFor(Duration.ofMinutes(11));

        assertThat(requests).filteredOn("request"::equals).hasSize(5);
    }

    @Test
    void outbox_retries_with_backoff_when_refund_status_is_unreadable() {
        isStatusUnreachable = true;
        request("one", 30);

        runRelayFor(Duration.ofMinutes(11));
        assertThat(requests).filteredOn("request"::equals).hasSize(5);

        isStatusUnreachable = false;
        runRelayFor(Duration.ofHours(1));
        assertThat(notified()).containsExactly("one SUCCEEDED");
        assertThat(service.paidRefunds()).hasSize(1);
    }

    @Test
    void double_click_refunds_once_and_remaining_balance_stays_refundable() {
        for (String click : List.of("first", "second")) {
            commit(() -> refunds.request(new NewRefund(click, PAYMENT, euros(30)).ifRefundableIs(euros(100))));
            relay.drain();
        }
        commit(() -> refunds.request(NewRefund.remainingBalance("rest", "pay", "EUR")));
        commit(() -> refunds.request(NewRefund.remainingBalance("rest", "pay", "EUR")));
        relay.drain();

        assertThat(notified()).containsExactly("first SUCCEEDED", "second FAILED", "rest SUCCEEDED");
        assertThat(service.paidRefunds()).map(NewRefund::amount).containsExactly(euros(30), euros(70));
        assertThat(problems()).isEmpty();
    }

    @Test
    void provider_specific_fields_are_sent_and_cannot_be_changed_later() {
        var request = new NewRefund("one", "pay", euros(30))
                .withProviderFields(Map.of("lineItems", List.of(Map.of("quantity", 1))));
        commit(() -> refunds.request(request));
        commit(() -> refunds.request(request));
        assertThatThrownBy(() -> request("one", 30)).isInstanceOf(KeyReusedException.class);

        relay.drain();

        assertThat(service.paidRefunds()).containsExactly(request);
    }

    @Test
    void operation_key_can_be_reused_only_to_correct_invalid_request() {
        commit(() -> refunds.request("dollars", "pay", new Money(100, "USD")));
        commit(() -> refunds.request("early", "unregistered", euros(1)));
        relay.drain();

        assertThatThrownBy(() -> request("early", 1)).isInstanceOf(KeyReusedException.class);
        request("dollars", 1);
        relay.drain();

        assertThat(notified()).containsExactly("dollars SUCCEEDED");
        assertThatThrownBy(() -> request("dollars", 2)).isInstanceOf(KeyReusedException.class);
    }

    static List<NewRefund> otherRequestsWithTheKey() {
        return List.of(
                new NewRefund("one", "pay", euros(29)),
                new NewRefund("one", "pay", euros(30)).withProviderFields(Map.of("reverse_transfer", true)),
                new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_2", euros(50)), euros(30)));
    }

    @ParameterizedTest
    @MethodSource("otherRequestsWithTheKey")
    void key_that_refund_fence_has_for_another_request_conflicts(NewRefund other) {
        service.register(PAYMENT);
        service.request(new NewRefund("one", "pay", euros(30)));
        commit(() -> refunds.request(other));

        relay.drain();

        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().contains("operation_key_conflict");
    }

    @Test
    void refund_waits_for_pending_payment_registrations() {
        relay.drain();
        commit(() -> {
            refunds.request("old", "pay", euros(30));
            refunds.request("large", "pay", euros(120));
            refunds.register(withEarlier("old", 30));
            refunds.register(new NewPayment("pay", "stripe", "pi_1", euros(150)));
            refunds.register(PAYMENT);
        });
        service.setProviderDown(true);
        relay.drain();
        assertThat(notified()).isEmpty();
        assertThat(problems()).singleElement().asString().startsWith("payment pay: provider_unavailable");

        service.setProviderDown(false);
        relay.drain();

        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactly("large");
        assertThat(notified()).containsExactlyInAnyOrder("old SUCCEEDED", "large SUCCEEDED");
    }

    @Test
    void refund_by_provider_payment_id_survives_provider_outage() {
        var byProvidersId = new NewPayment("stripe", "pi_1");
        service.setCapturedTotal("pi_1", euros(100));
        relay.drain();
        commit(() -> {
            refunds.request(new NewRefund("fits", byProvidersId, euros(30)));
            refunds.request(new NewRefund("too-much", byProvidersId, euros(101)));
        });
        service.setProviderDown(true);
        relay.drain();
        assertThat(problems()).hasSize(2).asString().contains("fits: provider_unavailable");

        service.setProviderDown(false);
        relay.drain();

        assertThat(service.paidRefunds()).containsExactly(new NewRefund("fits", "pay", euros(30)));
        assertThat(notified()).containsExactlyInAnyOrder("fits SUCCEEDED", "too-much FAILED");
        assertThat(problems()).isEmpty();
    }

    @Test
    void mistyped_payment_can_be_corrected_only_after_rejection() {
        service.setCapturedTotal("pi_2", euros(50));
        var right = new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_2", null), euros(30));
        commit(() ->
                refunds.request(new NewRefund("one", new NewPayment("pay-2", "stripe", "pi_typo", null), euros(30))));
        assertThatThrownBy(() -> commit(() -> refunds.request(right))).isInstanceOf(KeyReusedException.class);
        relay.drain();

        commit(() -> refunds.request(right));
        relay.drain();

        assertThat(notified()).containsExactly("one SUCCEEDED");
    }

    @Test
    void repeated_request_can_declare_that_refund_was_already_paid() {
        commit(() -> refunds.request(new NewRefund("old", PAYMENT, euros(30))));
        commit(() -> refunds.request(new NewRefund("old", withEarlier("old", 30), euros(30))));

        relay.drain();

        assertThat(service.paidRefunds()).isEmpty();
        assertThat(notified()).containsExactly("old SUCCEEDED");
    }

    @Test
    void outbox_row_keeps_all_payment_fields() {
        var payment = new NewPayment(
                "pay",
                "stripe",
                "acct_1",
                "pi_1",
                null,
                List.of(
                        new EarlierRefund(3_000, Instant.parse("2026-06-14T09:30:00Z"), "re_1", "old"),
                        new EarlierRefund(1, null, null, null),
                        new EarlierRefund(2, null, null, null, true)),
                "acct_seller");
        var request = new NewRefund("one", payment, euros(30))
                .withReason("broken", Map.of("ticket", "7"))
                .asBulk();

        assertThat(OutboxJson.parseRefund(OutboxJson.toJson(request)))
                .isEqualTo(request)
                .extracting(NewRefund::payment)
                .isEqualTo(payment);
    }

    @Test
    void corrupt_row_or_failing_listener_does_not_block_other_refunds() {
        List.of("damaged", "unwelcome", "fine").forEach(key -> request(key, 10));
        jdbc.update("UPDATE refund_outbox SET body = '{' WHERE name = 'damaged'");
        inListener = refund -> {
            if (refund.key().equals("unwelcome")) {
                throw new IllegalStateException("about Miller");
            }
        };
        relay.drain();
        assertThat(notified()).containsExactly("fine SUCCEEDED");
        assertThat(problems()).hasSize(2).asString().doesNotContain("Miller");

        inListener = refund -> {};
        requests.clear();
        relay.drain();

        assertThat(notified()).containsExactly("fine SUCCEEDED", "unwelcome SUCCEEDED");
        assertThat(requests).doesNotContain("request");
    }

    @Test
    void refund_lost_by_service_is_not_resent_automatically() {
        service.sendToReview("open");
        service.fail("ended", "declined");
        request("open", 30);
        request("ended", 20);
        relay.drain();
        service = new FakeRefundClient();
        relay.drain();
        assertThat(service.paidRefunds()).as("it may have been cancelled").isEmpty();
        jdbc.update("UPDATE refund_outbox SET delivered = FALSE WHERE name = 'open'");
        relay.drain();
        relay.drain();
        assertThat(service.paidRefunds()).map(NewRefund::key).containsExactly("open");
        assertThat(problems()).singleElement().asString().contains("refund ended", "no longer has this refund");
    }

    @Test
    void health_check_reports_outbox_row_that_waits_too_long() {
        assertThat(health().getStatus().getCode()).isEqualTo("UP");

        age("waiting_since", Duration.ofMinutes(6));

        assertThat(health().getStatus().getCode()).isEqualTo("UNDELIVERED");
    }

    @Test
    void another_application_instance_can_send_refund_and_receive_its_webhook() throws Exception {
        request("one", 30);
        try (var other = start(database)) {
            assertThat(calls.take().state()).isEqualTo(Refund.State.SUCCEEDED);
            // Stop polling, so that only the event can cause the next read.
            jdbc.update("UPDATE refund_outbox SET due_at = NULL");
            service.returnRefund("one");

            assertThat(post(other, "whsec_" + "B".repeat(32))).isEqualTo(401);
            assertThat(post(other, EVENTS_SECRET)).isEqualTo(204);

            assertThat(calls.take().state()).isEqualTo(Refund.State.RETURNED);
        }
    }

    private static int post(ConfigurableApplicationContext shop, String secret) throws Exception {
        String event = "{\"type\":\"refund.returned\",\"data\":{\"operation_key\":\"one\"}}";
        long now = Instant.now().getEpochSecond();
        String port = shop.getEnvironment().getProperty("local.server.port");
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + EventEndpoint.PATH))
                                    .headers("webhook-id", "e1", "webhook-timestamp", "" + now)
                                    .header("webhook-signature", new Webhook(secret).sign("e1", now, event))
                                    .header("Content-Type", "application/json")
                                    .POST(HttpRequest.BodyPublishers.ofString(event))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }

    /** Simulates the passage of time, and processes each row when it becomes due. */
    private void runRelayFor(Duration time) {
        for (Duration left = time; !left.isZero(); ) {
            processDueRows();
            Long next = jdbc.queryForObject("SELECT MIN(due_at) FROM refund_outbox", Long.class);
            long untilNext = next == null
                    ? Long.MAX_VALUE
                    : Math.max(0, next - shop.getBean(Outbox.class).now());
            Duration step = Duration.ofMillis(Math.min(untilNext, left.toMillis()));
            advanceTime(step);
            left = left.minus(step);
        }
    }
}
