package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A provider's webhooks about our refund of 30.00 arrive before its response. Each payment is read once before its send. */
@Tag("service")
@Tag("slow")
class WebhookBeforeResponseTest extends ReadablePayment {

    private final long job = books.accept(3_000);

    @Test
    void webhooks_that_agree_with_the_response_cause_no_extra_provider_call() {
        duringSend = () -> {
            DashboardProvider.Refund sent = provider.refunds.getFirst();
            books.tell(provider.event(sent, DashboardProvider.Form.FULL));
            hint(3_000);

            assertThat(readsAfter(0)).isOne();
            assertThat(store.rows.outflow(sent.id).getState()).isEqualTo(OutflowState.REPORTED);
        };
        books.turn(job);
        duringSend = () -> {};

        assertThat(books.lookUp()).as("a lookup or a read is planned").isFalse();
        assertThat(store.rows.paymentOf(job).getOnlyOrdinaryRefunds()).isTrue();
        assertThat(turn(books.accept(2_000))).isEqualTo("succeeded");
    }

    @Test
    void refund_reported_by_webhook_and_response_is_counted_once() {
        books.turn(job, () -> books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL)));

        assertThat(books.balance().refundedMinor()).isEqualTo(3_000);
        assertThat(books.entries()).isEmpty();
        assertThat(books.lookUp()).as("a lookup or a read is planned").isFalse();
    }

    @Test
    void payment_is_fetched_immediately_if_webhook_arrives_but_request_times_out() {
        rejection = new Unknown("timeout");
        duringSend = () -> hint(3_000);

        assertThat(turn(job)).isEqualTo("ready");

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void payment_is_fetched_immediately_if_webhook_shows_unexpected_refunded_total() {
        books.turn(job, () -> {
            hint(1_000);

            assertThat(readsAfter(0)).isEqualTo(2);
        });
    }

    @Test
    void payment_is_fetched_if_first_of_two_webhooks_shows_unexpected_refunded_total() {
        books.turn(job, () -> {
            hint(1_000);
            hint(3_000);
        });

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void payment_is_fetched_if_second_of_two_webhooks_shows_unexpected_refunded_total() {
        books.turn(job, () -> {
            hint(3_000);
            hint(1_000);
        });

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void webhook_about_a_dashboard_refund_is_not_missed_while_we_send_our_refund() {
        books.turn(job, () -> {
            books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
            hint(3_000);
        });

        assertThat(store.rows.paymentOf(job).getReadDueAt()).isNotNull();
    }
}
