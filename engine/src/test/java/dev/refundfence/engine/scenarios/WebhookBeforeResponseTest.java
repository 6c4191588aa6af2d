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
    void webhooks_that_the_response_confirms_cost_no_request() {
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
        assertThat(store.rows.paymentOf(job).getPlain()).isTrue();
        assertThat(turn(books.accept(2_000))).isEqualTo("succeeded");
    }

    @Test
    void a_webhook_that_repeats_the_stored_response_is_counted_once() {
        books.turn(job, () -> books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL)));

        assertThat(books.balance().refundedMinor()).isEqualTo(3_000);
        assertThat(books.entries()).isEmpty();
        assertThat(books.lookUp()).as("a lookup or a read is planned").isFalse();
    }

    @Test
    void the_total_is_read_at_once_if_the_response_is_lost() {
        rejection = new Unknown("timeout");
        duringSend = () -> hint(3_000);

        assertThat(turn(job)).isEqualTo("ready");

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void a_total_that_our_send_does_not_explain_is_read_at_once() {
        books.turn(job, () -> {
            hint(1_000);

            assertThat(readsAfter(0)).isEqualTo(2);
        });
    }

    @Test
    void the_response_drops_no_read_that_an_earlier_report_has_asked_for() {
        books.turn(job, () -> {
            hint(1_000);
            hint(3_000);
        });

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void nor_one_that_a_later_report_has_asked_for() {
        books.turn(job, () -> {
            hint(3_000);
            hint(1_000);
        });

        assertThat(readsAfter(0)).isEqualTo(2);
    }

    @Test
    void nor_one_whose_total_may_be_that_of_a_reported_dashboard_refund() {
        books.turn(job, () -> {
            books.tell(provider.event(provider.make(null, 3_000), DashboardProvider.Form.FULL));
            hint(3_000);
        });

        assertThat(store.rows.paymentOf(job).getReadDueAt()).isNotNull();
    }
}
